#!/bin/bash
# Checks whether this system can build the programs. This file must also run in Bash 3.2 on a Mac.

suggest_container() {
    cat >&2 <<'TEXT'
These scripts are designed for Debian 12 or later. On other systems, run the demo in Docker or Podman. From your clone, run:

    docker run --rm -it -p 127.0.0.1:8080:8080 -e SB_DEMO_LISTEN=0.0.0.0:8080 -v "$PWD":/src:ro,z debian:13 \
        sh -c 'cp -r /src /demo && rm -rf /demo/build && exec /demo/scripts/demo'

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
    if ! command -v apt-get >/dev/null; then
        command -v cmake >/dev/null || refuse_system "it has neither apt nor cmake. See scripts/packages.txt for the dependencies"
    # Before its first update, apt doesn't know any packages, so only refuse if it knows ninja-build.
    elif ! is_installed qt6-httpserver-dev && [[ $(apt-cache madison ninja-build) && ! $(apt-cache madison qt6-httpserver-dev) ]]; then
        refuse_system "qt6-httpserver-dev is not available from apt"
    fi
}
