#!/bin/bash
# Checks whether this system can build the programs. This file must also run in Bash 3.2 on a Mac.

suggest_container() {
    cat >&2 <<'TEXT'
These scripts are designed for Debian 12 or later. On other systems, run the demo in Docker or Podman. From your clone, run:

    docker run --rm -it -p 127.0.0.1:8080:8080 -e SB_DEMO_LISTEN=0.0.0.0:8080 -v "$PWD":/src:ro,z debian:testing \
        /src/scripts/demo-in-container

TEXT
}

refuse_system() { # CAUSE
    echo "This system cannot build Secret Broker: $1." >&2
    suggest_container
    exit 1
}

is_installed() { # PACKAGE
    [[ $(dpkg-query --show --showformat='${db:Status-Abbrev}' "$1" 2>/dev/null) == ii* ]]
}

check_system() {
    [[ $OSTYPE == linux* ]] || refuse_system "it is not Linux"
    # Before its first update, apt doesn't know any packages, so only refuse if it knows ninja-build.
    if command -v apt-get >/dev/null && ! is_installed qt6-httpserver-dev &&
        [[ $(apt-cache madison ninja-build) && ! $(apt-cache madison qt6-httpserver-dev) ]]; then
        refuse_system "qt6-httpserver-dev is not available from apt"
    fi
}

# Succeeds if the command on the PATH is recent enough. Otherwise, prints what's wrong.
has_tool() { # NAME COMMAND VERSION
    local output problem pattern='(^|[ v])([0-9]+(\.[0-9]+)+)'
    if ! command -v "$2" >/dev/null; then
        problem="$2 is not on your PATH"
    elif ! output=$("$2" --version 2>&1) || ! [[ $output =~ $pattern ]]; then
        problem="$2 didn't report its version: ${output%%$'\n'*}"
    elif printf '%s\n' "$3" "${BASH_REMATCH[2]}" | sort --version-sort --check=quiet; then
        return
    else
        problem="$(command -v "$2") is version ${BASH_REMATCH[2]}"
    fi
    echo "$1 $3 or later is required, but $problem." >&2
    return 1
}

# Debian 12 and 13 don't have these versions, so apt can't install them. Every missing tool is reported at once.
check_toolchain() {
    local is_complete=yes
    has_tool GCC g++ 16 || is_complete=no
    has_tool CMake cmake 4.4 || is_complete=no
    has_tool Python python3 3.15 || is_complete=no
    [ $is_complete = yes ] || refuse_tools
}

refuse_tools() {
    echo "See docs/reference/trial.md#build-requirements for how to install what's missing." >&2
    exit 1
}

require_node() {
    has_tool Node.js node 26 || refuse_tools
    has_tool npm npm 11 || refuse_tools
}

require_pip() {
    python3 -c 'import ensurepip, pip' 2>/dev/null && return
    echo "Python's pip and venv modules are required, but $(command -v python3) lacks one of them." >&2
    refuse_tools
}

require_micromamba() { # COMMAND
    if [ "$(uname -m)" != x86_64 ]; then
        echo "$1 requires an x86-64 machine." >&2
        exit 1
    elif ! command -v micromamba >/dev/null; then
        echo "$1 requires micromamba, which fetches the compiler from conda-forge." >&2
        echo "Install it on your PATH: https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html" >&2
        exit 1
    fi
}
