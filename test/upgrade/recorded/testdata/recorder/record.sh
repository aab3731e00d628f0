#!/bin/sh
# record.sh VERSION TREE runs the code of a release, which is checked out in TREE, and saves the data that it writes in testdata/VERSION.
# It adds two tests to TREE, which use the helpers of that release's own tests. The keys that it saves protect nothing else.
set -eu
recorder=$(cd "$(dirname "$0")" && pwd)
export RECORD_DIR="${recorder%/*}/$1"
mkdir -p "$RECORD_DIR"
cd "$2"

for file in $(grep -rl --include='*.yaml' '^apiVersion: steading.dev/' cluster/examples docs | sort); do
  echo ---
  sed -e '/^ *#/d' -e 's/${EDGE_CA}/Q0E=/' -e 's/${STEADING_REGISTRY}/registry.example/' "$file"
done >"$RECORD_DIR/claims.yaml"

# record PACKAGE RECORDER [SED_SCRIPT]
record() {
  [ -d "providers/backup/$1" ] || return 0
  harness=$(ls -d test/harness/bundles test/bundles 2>/dev/null || true)
  sed -e "s|test/harness/bundles|$harness|" -e "${3:-}" "$recorder/$2" >"providers/backup/$1/record_test.go"
  go test -vet=off -count=1 -run '^TestRecord$' "./providers/backup/$1"
}
record mover bundles.go
if grep -qs AsAdministrator providers/backup/recovery/*.go; then
  record recovery kit.go
else
  record recovery kit.go 's/, AsAdministrator//'
fi
