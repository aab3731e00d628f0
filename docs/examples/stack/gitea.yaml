# .gitea/workflows/preview.yaml
on:
  pull_request_target: {types: [opened, reopened, synchronize, closed]}
# On Gitea, a commit status needs write access to the contents.
permissions: {contents: write, pull-requests: write}
jobs:
  preview:
    runs-on: linux
    steps:
    - run: curl -fsSL '${{ vars.STEADING_PLUGIN_URL }}' | tar -xz kubectl-steading
    - run: ./kubectl-steading preview --data-from shop-main --memory 2Gi
      env:
        GITEA_TOKEN: ${{ github.token }}
        STEADING_LOGIN: ${{ secrets.STEADING_LOGIN }}
