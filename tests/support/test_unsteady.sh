#!/bin/bash
# A test that needs a second try: scripts/test names it, and `scripts/test --all` fails because of it after all parts have run.
# A package that cannot be installed ends the run before the tests. In CI, so does a finding of the linters.
# Runs the real ctest on sample tests instead of a build.
set -euo pipefail

source "$(dirname "${BASH_SOURCE[0]}")/../../scripts/test"
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"

fail() {
    printf '%s\n' "$1" "--- output:" "$output"
    exit 1
}

install() { :; }
lint() { :; }
build() { :; }
run_ctest() { # --preset PRESET CTEST-ARGUMENTS…
    rm -f tried
    shift 2
    ctest --test-dir "$directory" "$@"
}

sample() { # SECOND-TRY STATUS-OF-SKIPPED
    cat >CTestTestfile.cmake <<CMAKE
add_test(steady true)
add_test(sometimes sh -c "$1")
add_test(absent sh -c "exit 77")
set_tests_properties(absent PROPERTIES SKIP_RETURN_CODE 77)
foreach(name steady sometimes absent)
    set_tests_properties(\${name} PROPERTIES LABELS threads)
endforeach()
CMAKE
}

check() { # OPTIONS, EXPECTED STATUS, EXPECTED PARTS
    local status=0
    # A subshell, because main() exits. No options must be no argument.
    # shellcheck disable=SC2086
    output=$(main $1 2>&1) || status=$?
    [ "$status" = "$2" ] || fail "scripts/test $1 exits with $status, not $2"
    [ "$(grep -c '^== tested ' <<<"$output")" = "$3" ] || fail "scripts/test $1 does not run $3 parts"
}

sample "test -e $directory/tried || { touch $directory/tried; exit 1; }"
check "" 0 1
grep -qx '== passed at the second try only: sometimes' <<<"$output" || fail "the test is not named"
check --all 1 3
grep -qx '== these tests are unsteady: release:sometimes asan:sometimes tsan:sometimes' <<<"$output" ||
    fail "the tests are not named at the end"

sample "true"
check --all 0 3
! grep -q 'second try' <<<"$output" || fail "a skipped test counts as unsteady"

lint() { false; }
CI=1 check "" 1 0
CI="" check "" 0 1
lint() { :; }

install() { [[ $* != *chromium* ]]; }
check "" 1 0
install() { :; }

sample "false"
check "" 1 0
