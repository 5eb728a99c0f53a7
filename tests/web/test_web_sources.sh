#!/bin/bash
# Checks the scripts of resources/web: their types in JSDoc with tsc, the rest with eslint.
# Without these programs, the test counts as skipped. scripts/test installs them.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
for program in /usr/bin/tsc /usr/bin/eslint; do
    if [ ! -x $program ]; then
        echo "$program is missing. Install the packages node-typescript and eslint."
        exit 77
    fi
done

# Only Debian's own build of Node.js looks here by itself.
export NODE_PATH=/usr/share/nodejs
/usr/bin/tsc --project tests/web/tsconfig.json
# The default format needs packages that eslint only recommends.
/usr/bin/eslint --no-eslintrc --config tests/web/eslintrc.json --format unix resources/web
