#!/bin/bash
# Tests scripts/test: which tests each mode runs, what it installs and builds for them, and the stages of --all.
# The real ctest runs sample tests. Nothing is installed or built.
# scripts/test calls the functions that replace its own.
# shellcheck disable=SC2317
set -euo pipefail

source "$(dirname "${BASH_SOURCE[0]}")/../../scripts/test"
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"
unset SB_TEST_ALL
export CI=true GIT_CONFIG_GLOBAL=/dev/null

mkdir scripts tests
echo elsewhere >tests/rotating.txt
ln -s /bin/true scripts/install-clang
ln -s /bin/true scripts/unpack-sk-dummy
install() { echo "install $*"; }
lint() { :; }
configure() { :; }
build() { echo "build $*"; }
run_ctest() { ctest "$@"; }
ctest() { # --preset PRESET CTEST-ARGUMENTS…
    command ctest --test-dir "build/$2" --no-tests=error --output-on-failure "${@:3}"
}

# A sample test adds PRESET:NAME to build/ran. The files build/NAME.* say how it ends.
cat >sample <<'SAMPLE'
#!/bin/sh
echo "${PWD##*/}:$1" >>../ran
echo "${SB_TEST_ALL:-0}" >long-form
[ ! -e "../$1.skips" ] || exit 77
[ ! -e "../$1.fails" ] || exit 1
[ ! -e "../$1.fails-once" ] || { rm "../$1.fails-once" && echo "FAIL!  : $1" && exit 1; }
SAMPLE
chmod +x sample

add_sample() { # NAME LABELS
    local preset
    for preset in quick release asan tsan; do
        mkdir -p "build/$preset"
        cat >>"build/$preset/CTestTestfile.cmake" <<CMAKE
add_test($1 $directory/sample $1)
set_tests_properties($1 PROPERTIES LABELS "$1;$2" SKIP_RETURN_CODE 77)
CMAKE
    done
}

add_sample plain 'core;full;threads;server'
add_sample guard 'core;full;shared'
add_sample slowish 'full;server;server/audit'
add_sample lengthy 'full;long;cli'
add_sample fuzz_http 'all-only;fuzz'
all_only=(tst_racers_1000 test_rolling_upgrade test_image test_trial test_released_packages test_bundle test_reproducible_build test_debian13
    test_debian_testing test_macos test_windows test_windows_new)
for name in "${all_only[@]}"; do
    add_sample "$name" all-only
done

commit() {
    git add --all
    git -c user.name=Test -c user.email=test@example.org commit --quiet --allow-empty --message sample
}

fail() {
    printf '%s\n' "line ${BASH_LINENO[-2]}: $1" "--- output:" "$output"
    exit 1
}

# Runs the script. It must end with STATUS after running exactly the given tests, in any order.
check() { # OPTIONS STATUS PRESET:TEST…
    local status ran
    : >build/ran
    # A subshell, because main() exits. Behind "||", set -e would not work in it. No options must be no argument.
    set +e
    # shellcheck disable=SC2086
    output=$(set -e && main $1 2>&1)
    status=$?
    set -e
    [ "$status" = "$2" ] || fail "scripts/test $1 exits with $status, not $2"
    ran=$(sort build/ran)
    [ "$ran" = "$(printf '%s\n' "${@:3}" | sort)" ] || fail "scripts/test $1 runs: ${ran//$'\n'/ }"
    rm -f build/*.fails* build/*.skips
}

says() { # REGULAR-EXPRESSION
    grep -qxE "$1" <<<"$output" || fail "no line matches: $1"
}

echo "each mode runs its tests"
check "" 0 quick:{plain,guard}
says 'build quick plain guard'
says '== the tests took [0-9]+ s. CPU: [0-9]+ s user, [0-9]+ s system'
says '== passed after .*\. Use --full to run 2 more tests'
check --fast 0 quick:{plain,guard}
for option in --full --long --with-long; do
    check $option 0 quick:{plain,guard,slowish,lengthy}
    says 'build quick all'
done
check "--full -- -LE ^long$" 0 quick:{plain,guard,slowish}
check --asan 0 asan:{plain,guard,slowish,lengthy}
check --tsan 0 tsan:plain
check "-- -R lengthy" 0 quick:lengthy
check "-- -R nothing" 2
check "--all nothing" 2

echo "--full runs a quarter of the rotating tests, and names the others"
printf '%s\n' '# A comment.' plain guard '' slowish lengthy >tests/rotating.txt
SB_TEST_SEED=3 check --full 0 quick:plain
says '== passed after .*\. Not run with this seed: guard slowish lengthy'
SB_TEST_SEED=4 check --full 0 quick:lengthy
check "--full -- -R ^(plain|guard)$" 0 quick:{plain,guard}
check full 0 quick:{plain,guard,slowish,lengthy}
check --asan 0 asan:{plain,guard,slowish,lengthy}

echo "a name runs just that test or folder"
check slowish 0 quick:slowish
says 'build quick slowish'
check "server lengthy" 0 quick:{plain,slowish,lengthy}
check "tests/server/audit/ tests/shared/guard.cpp" 0 quick:{slowish,guard}
check "plain slow" 2
says 'scripts/test: no test or folder is named slow .*'
check "plain test_image" 2
says 'scripts/test: test_image runs only with --all .*'
check "--full plain" 2

echo "a failed test gets no second try, and its failed check is repeated at the end"
touch build/plain.fails-once
check "" 1 quick:{plain,guard}
output=${output#*The following tests FAILED} says 'FAIL!  : plain'

echo "no test runs after a failed installation or build, or after a finding of the linters. The core needs fewer packages"
lint() { false; }
check --full 1
check "" 0 quick:{plain,guard}
lint() { :; }
install() { [[ $* != *chromium* ]]; }
check "" 0 quick:{plain,guard}
check cli 1
check --full 1
check --all 1
install() { [[ $* != *xvfb* ]]; }
check "" 1
install() { :; }
build() { false; }
check --full 1
check "" 1
check --all 1
check "--all dev" 1
check "--all lint" 0

echo "the preset dev is built only when its stage is named"
build() { [ "$1" != dev ]; }
check "--all -- -R plain" 0 {release,asan,tsan}:plain
check "--all extra" 1
says 'extra +dev +FAILED, see build/stages/dev.log'
build() { :; }

echo "--all runs every test once, goes on after a failure, and resumes"
git init --quiet
echo build/ >.gitignore
commit
touch build/test_bundle.fails build/test_image.fails-once build/test_trial.skips
check --all 1 {release,asan}:{plain,guard,slowish,lengthy} "${all_only[@]/#/release:}" tsan:plain asan:fuzz_http
output=$(grep . build/{release,asan}/long-form; echo "$output")
says 'build/release/long-form:1'
says 'build/asan/long-form:0'
says 'ports +bundle +FAILED, see build/stages/bundle.log'
says 'code +containers +FAILED, see build/stages/containers.log'
says 'code +packages +passed, but skipped: test_trial'
says 'extra +dev +not run'
says "code +tsan +$(git rev-parse --short=12 HEAD) +[0-9]+  passed"
check --all 0 release:{test_bundle,test_image,test_trial}
check --all 0
says 'code +tsan .* passed earlier'

change() { # FILE
    mkdir -p "$(dirname "$1")"
    echo changed >>"$1"
    commit
}

echo "a stage runs again only if a file that it reads has changed, and a group has its stages"
commit
check --all 0
change docs/access.md
check --all 0 release:{plain,guard,slowish,lengthy,test_windows_new,test_trial}
change tests/web/tst_page.cpp
check "--all ports" 0 release:{test_debian13,test_debian_testing}
check "--all code" 0 {release,asan}:{plain,guard,slowish,lengthy} tsan:plain release:{tst_racers_1000,test_windows_new}
change shared/core/text.cpp
check "--all ports" 0 release:{test_released_packages,test_bundle,test_reproducible_build,test_debian13,test_debian_testing,test_macos,test_windows}

echo "a note counts only for a clean tree and all tests of the stage"
change server/main.cpp
check "--all bundle tsan" 0 release:test_bundle tsan:plain
says 'ports +windows .* not run'
touch change
check "--all bundle windows" 0 release:{test_bundle,test_windows}
rm change
check "--all bundle windows" 0 release:test_windows
check "--all -- -R plain" 0 {release,asan,tsan}:plain
check "--all release" 0 release:{plain,guard,slowish,lengthy}
lint() { touch change; }
check "--all lint" 0
says 'code +lint .* passed, not recorded'
