#!/bin/sh
# Pushes the release in this directory to a registry, using crane and Docker's credentials. The digests stay the same.
set -eu
if [ $# != 1 ]; then
  echo "usage: sh push.sh REGISTRY/PATH, such as registry.example.com/steading" >&2
  exit 2
fi
if ! command -v crane >/dev/null; then
  echo "install crane first: https://github.com/google/go-containerregistry/tree/main/cmd/crane" >&2
  exit 1
fi
registry=${1%/}
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

while read -r file repository tag _; do
  mkdir "$work/layout"
  tar -xf "$file" -C "$work/layout"
  crane push "$work/layout" "$registry/$repository:$tag"
  rm -r "$work/layout"
done <artifacts.txt
