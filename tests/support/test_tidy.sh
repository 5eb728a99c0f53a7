#!/bin/bash
# Tests which files scripts/tidy gives to clang-tidy, in a sample repository. No linter runs.
set -euo pipefail

directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
export XDG_CACHE_HOME=$directory/cache GIT_CONFIG_GLOBAL=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/../../scripts/tidy"
git init --quiet "$directory/clone"
cd "$directory/clone"

run_fast_linters() { :; }
last_release() { echo release; }
run_clang_tidy() {
    echo "<$*>"
    ! git grep --quiet finding
}

commit() { # TEXT FILE…
    echo "$1" | tee --append "${@:2}" >/dev/null
    git add --all
    git -c user.name=Test -c user.email=test@example.org commit --quiet --message sample
}

check() { # OUTPUT [OPTION]
    local output
    # Behind "||", set -e would not work in the subshell.
    set +e
    output=$(set -e && main "${@:2}")
    set -e
    output=${output/format and lint are /}
    if [ "${output//$'\n'/ }" != "$1" ]; then
        echo "line ${BASH_LINENO[0]}: expected $1, but got: $output"
        exit 1
    fi
}

mkdir tests
touch a.cpp b.cpp shared.h .clang-tidy
GIT_COMMITTER_DATE=2020-01-01T00:00:00Z commit '#include "shared.h"' c.cpp d.cpp tests/t.cpp
git tag release

echo "each change is read once"
commit change a.cpp
check clean --quick
check '<--no-analyzer a.cpp> clean'
check clean
commit change shared.h
check '<--no-analyzer c.cpp> clean'

echo "the analyzer reads the product's changes since the release"
check '<--no-analyzer b.cpp tests/t.cpp> <a.cpp c.cpp d.cpp> clean' --all

echo "a commit with a finding is read again, even after its tree has passed with a repair"
commit finding b.cpp
check '<--no-analyzer b.cpp>'
echo repaired >b.cpp
check '<--no-analyzer b.cpp> clean'
git checkout --quiet b.cpp
check '<--no-analyzer b.cpp>'
git reset --quiet --hard HEAD~

echo "the last day is read with other settings, or if the noted commit is unknown"
commit change .clang-tidy
check '<--no-analyzer a.cpp c.cpp> clean'
printf '%040d\n' 1 >"$XDG_CACHE_HOME/secret-broker/linted-commit"
check '<--no-analyzer a.cpp c.cpp> clean'

echo "nothing counts as clean if the history can't be read"
rm "$XDG_CACHE_HOME/secret-broker/linted-commit"
rm --force ".git/objects/$(git rev-parse HEAD~ | sed 's|^..|&/|')"
check ''
