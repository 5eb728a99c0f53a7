#!/bin/bash
# Tests what the scripts install, and how they build. apt and the compilers are imitations, so nothing is installed.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
bin=$(mktemp -d)
trap 'rm -rf "$bin"' EXIT
cd "$bin"
for program in awk cat cmake cut dirname env fold grep mkdir mktemp nice od rm sed sort tail tee tr; do
    ln -s "$(command -v "$program")" "$bin"
done

imitate() { # PROGRAM SCRIPT
    # Don't write through a link to the real program.
    rm -f "$bin/$1"
    printf '#!/bin/sh\n%s\n' "$2" >"$bin/$1"
    chmod +x "$bin/$1"
}

# The command must succeed, and its output must match.
says() { # PATTERN COMMAND…
    local output
    if ! output=$(PATH=$bin "${@:2}" 2>&1) || ! [[ $output =~ $1 ]]; then
        printf '%s\n' "line ${BASH_LINENO[0]}: no success with <$1> in:" "$output"
        exit 1
    fi
}

imitate_toolchain() {
    imitate g++ 'echo "x86_64-linux-gnu-g++-16 (GCC) 16.1.0 20260430"'
    imitate python3 'echo "Python 3.15.0"'
}
imitate_toolchain

echo "a system without apt learns what is needed"
says 'apt is not available.*qt6-httpserver-dev.*postgresql' "$root/scripts/install-packages"
says 'apt is not available.*xvfb' "$root/scripts/install-packages" xvfb
says 'or else g\+\+.*compiler-rt' "$root/scripts/install-clang" --sanitizers

echo "the newest Clang of the archive is installed"
imitate id 'echo 0'
imitate dpkg-query 'exit 1'
imitate apt-get 'exit 0'
imitate apt-cache 'printf "%s\n" clang-9 clang-21 clang-tidy-23 clang-23-doc clang-19'
says 'installing 1 Debian packages: clang-21$' "$root/scripts/install-clang"
says ': clang-21 libclang-rt-21-dev llvm-21$' "$root/scripts/install-clang" --sanitizers
imitate apt-cache 'echo clang-format'
says 'or else g\+\+$' "$root/scripts/install-clang"

echo "the presets take the newest installed Clang, and otherwise the g++ on the PATH"
# shellcheck disable=SC2016
printf 'include(%s)\nmessage("<${CMAKE_CXX_COMPILER}>")\n' "$root/cmake/newest_clang.cmake" >"$bin/choose.cmake"
unset CXX
imitate clang++-18 ''
says '<g\+\+>' cmake -P "$bin/choose.cmake"
imitate clang++-19 ''
imitate clang++-21 ''
says '/clang\+\+-21>' cmake -P "$bin/choose.cmake"
CXX=g++ says '<>' cmake -P "$bin/choose.cmake"
says '<g\+\+>' cmake -DCMAKE_CXX_COMPILER=g++ -P "$bin/choose.cmake"

echo "a Clang that cannot link is not taken"
imitate clang++-21 'echo "cannot find -lstdc++" >&2; exit 1'
says 'cannot find -lstdc.*/clang\+\+-19>' cmake -P "$bin/choose.cmake"
imitate clang++-19 'exit 1'
says '<g\+\+>' cmake -P "$bin/choose.cmake"

fails() { # COMMAND…
    ! "$@"
}

echo "an installation waits for the locks of apt, and says so once"
imitate sleep ''
# shellcheck disable=SC2016
imitate apt-get 'mkdir "$1" || mkdir "$1/again" || exit 0; echo "E: Could not get lock /$1. It is held by process 7"; exit 100'
says '^[^/]*waiting[^/]*/update[^/]*/install. It is held by process 7$' "$root/scripts/install-packages" jq
imitate apt-get 'echo "E: Could not get lock /lists"; exit 100'
says 'waiting.*Could not install the packages' fails "$root/scripts/install-packages" jq
imitate apt-get 'echo "E: No space left"; exit 100'
says 'jq.E: No space left' fails "$root/scripts/install-packages" jq

echo "a system that cannot build is told so first, with the line for a container"
mkdir clone
cp -r "$root/scripts" clone
all_refuse() { # CAUSE
    for script in demo try test; do
        says "^This system cannot build[^=]*$1.*docker run" fails "clone/scripts/$script"
    done
}
OSTYPE=darwin24 all_refuse 'not Linux'

echo "every missing or old tool is named before anything is installed"
imitate g++ 'echo "g++ (Debian 12.2.0-14) 12.2.0"'
imitate cmake 'echo "cmake version 3.25.1"'
rm "$bin/python3"
for command in demo 'try vault secret' test 'package out' tidy; do
    # shellcheck disable=SC2086
    says '^GCC 16 or later is required, but [^=]*/g\+\+ is version 12\.2\.0\..CMake 4\.4 [^=]* 3\.25\.1\..Python 3\.15 [^=]*not on your PATH[^=]*trial.md' \
        fails clone/scripts/$command
done
says 'Groups and stages' clone/scripts/test --help
imitate_toolchain
imitate cmake 'echo "cmake version 4.10.0"'
imitate python3 'echo "Python 3.9.2"'
says '^Python 3\.15 or later is required, but [^=]* is version 3\.9\.2\.' fails clone/scripts/demo
imitate python3 'echo "pyenv: version 3.15 is not installed" >&2; exit 1'
says '^Python 3\.15 [^=]*: pyenv: version 3\.15 is not installed' fails clone/scripts/demo
# shellcheck disable=SC2016
imitate python3 '[ "$1" = --version ] && echo "Python 3.15.0"'
imitate apt-get 'exit 0'
says "pip and venv modules are required[^=]*$" fails clone/scripts/demo --provider vault
imitate_toolchain
imitate node 'echo v20.19.0'
CI=true says 'Node\.js 26 or later is required, but [^=]* is version 20\.19\.0\.[^=]*$' fails clone/scripts/test --full
imitate node 'echo v26.0.0'
says 'npm is not on your PATH[^=]*$' fails clone/scripts/tidy

echo "a system whose apt lacks Qt HTTP Server is refused too"
# shellcheck disable=SC2016
imitate apt-cache '[ ! -d "$PATH/lists" ] || [ "$2" = qt6-httpserver-dev ] || echo "$2 | 1.0"'
imitate apt-get "mkdir $bin/lists"
says '^== installing.*is not available from apt.*docker run' fails clone/scripts/demo
all_refuse 'qt6-httpserver-dev is not available from apt'
rm "$bin/apt-get"
# shellcheck disable=SC2016
imitate cmake '[ "$1" != --version ] || { echo "cmake version 4.4.0" && exit; }; echo "CMake Error: no Qt"; exit 1'
for script in demo test; do
    says 'no Qt.*the build failed; full log.*docker run' fails "clone/scripts/$script"
done

echo "docs/try.md has the same line"
line=$(sed -n '/^    docker run/,/^$/p' "$root/scripts/system.sh")
[[ $line && $(<"$root/docs/try.md") == *"$line"* ]]

echo "Git for Windows leaves the scripts' line ends alone"
cp "$root/.gitattributes" clone
git -C clone init --quiet
git -C clone add .
git -C clone -c core.autocrlf=true checkout-index --prefix windows/ scripts/demo
cmp clone/scripts/demo clone/windows/scripts/demo

echo "cores and memory limit the jobs"
source "$root/scripts/build.sh"
unset CMAKE_BUILD_PARALLEL_LEVEL
says '^[1-9][0-9]+$' available_memory
imitate nproc 'echo 16'
available_memory() { echo $((${gib:-4} * 1024 * 1024)); }
gib=64 says '^16$' max_jobs
gib=7 says '^3$' max_jobs
gib=1 says '^1$' max_jobs
CMAKE_BUILD_PARALLEL_LEVEL=9 says '^9$' max_jobs

echo "a build shows its progress, and its error"
mkdir build
imitate cmake 'printf "%s\n" "[1/3] a" "[2/3] b" "b.cpp:1: error: no"; exit 1'
# Each line takes a minute.
read() { SECONDS=$((SECONDS + 60)) && builtin read -r "$@"; }
says 'step 1 of 3.*step 2 of 3.*b.cpp:1: error: no.*the build failed' fails build quick all
