# Use this file in place of the workflow preview.yaml. On GitHub, set runs-on to ubuntu-24.04. On Gitea, set contents to write.
# It deploys the preview, and then sends a request to the preview's URL, which requires sign-in.
on:
  pull_request_target: {types: [opened, reopened, synchronize, closed]}
permissions: {contents: read, pull-requests: write, statuses: write}
concurrency: preview-${{ github.event.number }}
jobs:
  preview:
    runs-on: linux
    steps:
    - run: curl -fsSL '${{ vars.STEADING_PLUGIN_URL }}' | tar -xz kubectl-steading
    - run: |
        url=$(./kubectl-steading preview --data-from shop-main --memory 2Gi)
        test -n "$url" || exit 0 # The pull request is closed, comes from a fork, or has a newer commit.
        export KUBECONFIG="$(mktemp -d)/config"
        ./kubectl-steading login
        trap './kubectl-steading logout --yes' EXIT
        token=$(./kubectl-steading token 'shop-pr-${{ github.event.number }}')
        status=$(curl -sS -o /dev/null -w '%{http_code}' -H "Steading-Token: $token" "$url/healthz")
        echo "$url/healthz returned $status"
        test "$status" = 200
      env:
        GITHUB_TOKEN: ${{ github.token }}
        STEADING_LOGIN: ${{ secrets.STEADING_LOGIN }}
