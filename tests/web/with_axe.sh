#!/bin/bash
# with_axe.sh COMMAND…: runs a test of the pages so that axe-core checks each page that it looks at.
# Without npm or its registry, the test counts as skipped.
set -euo pipefail

version=4.14.2
sha512=POyDiMUcBlYvKLxbdT37keTrHmXPypL5mdSbI3teL1D0hVD4WyRkz/qSZ8xgS+xnHf10W2cd1Ss6VzMWX7cVWA==

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
if ! (cd "$folder" && npm pack --silent --ignore-scripts "axe-core@$version"); then
    echo "axe-core cannot be downloaded. This needs npm and its registry."
    exit 77
fi
archive=$folder/axe-core-$version.tgz
if [ "$(openssl dgst -sha512 -binary "$archive" | base64 -w0)" != $sha512 ]; then
    echo "axe-core $version has another checksum than expected."
    exit 1
fi
tar -xzf "$archive" -C "$folder" package/axe.min.js
SB_TEST_AXE=$folder/package/axe.min.js "$@"
