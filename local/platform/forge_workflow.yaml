# The image of these jobs does not have Node.js, which actions/checkout needs, so the first step checks out the code itself.
on: push
jobs:
  build:
    runs-on: linux
    outputs:
      commit: ${{ steps.clone.outputs.commit }}
    steps:
    - id: clone
      run: |
        login=$(printf 'x:%s' '${{ github.token }}' | base64 -w0)
        git -c http.extraHeader="Authorization: Basic $login" clone --quiet --template= "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
        echo "commit=$(git rev-parse HEAD)" >>"$GITHUB_OUTPUT"
    - run: echo "cloned $(git ls-files) in pod $(hostname)"
  test:
    needs: build
    runs-on: linux
    steps:
    - run: test '${{ needs.build.outputs.commit }}' = "$GITHUB_SHA" && echo "tested in pod $(hostname)"
