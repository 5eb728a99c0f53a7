#!/bin/bash
# Functions for the scripts that build. Source this file, and call the functions from the repository's root.

source "$(dirname "${BASH_SOURCE[0]}")/system.sh"
# Check now, before the script reaches anything that an old Bash doesn't support.
check_system

# Prints the available memory in KiB, taking a container's limit into account.
available_memory() {
    local limit
    {
        awk '$1 == "MemAvailable:" { print $2 }' /proc/meminfo
        for limit in /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes; do
            [[ ! -r $limit || $(<"$limit") == max ]] || echo $(($(<"$limit") / 1024))
        done
    } | sort --numeric-sort | sed -n 1p
}

# Prints how many compilers may run at once: each needs a core and 2 GiB. CMAKE_BUILD_PARALLEL_LEVEL overrides that.
max_jobs() {
    local cores jobs
    cores=$(nproc)
    jobs=$(($(available_memory) / (2 * 1024 * 1024)))
    [ "$jobs" -le "$cores" ] || jobs=$cores
    [ "$jobs" -ge 1 ] || jobs=1
    echo "${CMAKE_BUILD_PARALLEL_LEVEL:-$jobs}"
}

# Reads Ninja's output, and prints a progress line at most every 15 seconds.
show_progress() {
    local line shown=$SECONDS
    while IFS= read -r line; do
        if [[ $line =~ ^\[([0-9]+)/([0-9]+)\] ]] && ((SECONDS - shown >= 15)); then
            echo "   step ${BASH_REMATCH[1]} of ${BASH_REMATCH[2]}"
            shown=$SECONDS
        fi
    done
}

fail_build() { # PRESET
    local log=$PWD/build/$1.log
    grep -E -m 12 -A 4 'error:|FAILED:|CMake Error|undefined reference' "$log" >&2 || tail -n 40 "$log" >&2
    echo "== the build failed; full log: $log" >&2
    command -v apt-get >/dev/null || suggest_container
    return 1
}

configure() { # PRESET
    mkdir -p build
    cmake --preset "$1" >"build/$1.log" 2>&1 || fail_build "$1"
}

compile() { # PRESET TARGET…
    local jobs
    jobs=$(max_jobs)
    echo "== building in build/$1, parallel jobs: $jobs"
    # With nice, any work running alongside the build finishes first, so no core sits idle waiting for it.
    NINJA_STATUS='[%f/%t] ' nice cmake --build --preset "$1" --parallel "$jobs" --target "${@:2}" 2>&1 |
        tee --append "build/$1.log" | show_progress
}

# Requires `set -o pipefail` and an earlier call to `configure`.
build() { # PRESET TARGET…
    compile "$@" && return
    # Packages keep their files' old timestamps, so Ninja misses updates to system headers. Clang notices them, so delete the precompiled
    # headers and retry.
    if grep -q 'error: file .* has been modified since' "build/$1.log"; then
        echo "== the system's headers have changed since the last build"
        find "build/$1/" -name '*.pch' -delete
        : >"build/$1.log"
        compile "$@" && return
    fi
    fail_build "$1"
}

# Prints the current commit, or nothing if the tree has changes or isn't a Git clone.
clean_commit() {
    local changes
    if [ -e .git ] && changes=$(git status --porcelain --untracked-files=normal) && [ -z "$changes" ]; then
        git rev-parse HEAD
    fi
}
