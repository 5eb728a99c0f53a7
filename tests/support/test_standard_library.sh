#!/bin/bash
# Every compiler uses the standard library of the g++ on the PATH, and the programs don't depend on the system's version.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
unset CXX
# A configuration file on this machine might already point Clang to the right library.
export CLANG_NO_DEFAULT_CONFIG=1

cat >CMakeLists.txt <<TEXT
cmake_minimum_required(VERSION 4.4)
project(tiny CXX)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
include("$root/cmake/standard_library.cmake")
add_executable(release release.cpp)
TEXT
printf '#include <print>\nint main() { std::println("{}", _GLIBCXX_RELEASE); }\n' >release.cpp
release=$(g++ -dumpfullversion | cut -d . -f 1)

for toolchain in gcc newest_clang; do
    cmake -G Ninja -B $toolchain --toolchain "$root/cmake/$toolchain.cmake"
    cmake --build $toolchain
    [ "$($toolchain/release)" = "$release" ]
    [[ $(readelf --dynamic $toolchain/release) != *libstdc++* ]]
done

echo "an older library is refused"
mkdir old
printf '#include_next <expected>\n#undef _GLIBCXX_RELEASE\n#define _GLIBCXX_RELEASE 15\n' >old/expected
if CXXFLAGS="-isystem $work/old" cmake -G Ninja -B refused --toolchain "$root/cmake/gcc.cmake" 2>errors; then
    exit 1
fi
tr -s ' \n' ' ' <errors | grep 'Put g++ 16 or later first on your PATH'
