# Use this file in place of the workflow preview.yaml. On GitHub, set runs-on to ubuntu-24.04. On Gitea, set contents to write.
# Only pull requests with the label "preview" get a preview.
on:
  pull_request_target: {types: [opened, reopened, synchronize, closed, labeled, unlabeled]}
permissions: {contents: read, pull-requests: write, statuses: write}
concurrency: preview-${{ github.event.number }}
jobs:
  preview:
    runs-on: linux
    steps:
    - run: curl -fsSL '${{ vars.STEADING_PLUGIN_URL }}' | tar -xz kubectl-steading
    - run: ./kubectl-steading preview --data-from shop-main --memory 2Gi --remove="$UNLABELED"
      env:
        UNLABELED: ${{ !contains(github.event.pull_request.labels.*.name, 'preview') }}
        GITHUB_TOKEN: ${{ github.token }}
        STEADING_LOGIN: ${{ secrets.STEADING_LOGIN }}
