#!/bin/bash
# Shared by scripts/demo and scripts/try: starts a server and an agent, and sets up Ada, Ben and Dora. Nothing here approves a request. The
# caller must define `fail`, set `root` before sourcing this file, and set `data` to a private folder before starting anything.
# shellcheck disable=SC2154

source "$root/scripts/build.sh"
preset=${SB_DEMO_PRESET:-quick}
bin=$root/build/$preset/bin
pids=()

random_text() {
    od --address-radix n --format x2 --read-bytes 8 /dev/urandom | cut -c 2- | tr ' ' -
}

build_programs() ( # PROGRAM…
    cd "$root" && scripts/install-packages && scripts/install-clang &&
        configure "$preset" && build "$preset" "$@"
)

# Starts a program in the background. The settings never appear on a command line, where other users could read them. Ctrl+C doesn't reach
# the program, so `stop_last` controls the shutdown order. If the script is killed, the kernel ends the program.
start() { # NAME [SETTING=VALUE…] /PROGRAM…
    (
        # The programs refuse names that they don't know, such as SB_DEMO_DIR.
        unset "${!SB_@}"
        while shift && [[ $1 != /* ]]; do
            export "${1?}"
        done
        # Unset exported functions and names such as “a.b”, which Bash passes on even though it doesn't list them as variables.
        mapfile -d '' unlisted < <(env -0 | cut -z -d = -f 1 | sed -zE '/^[A-Za-z_][A-Za-z0-9_]*$/d')
        exec env "${unlisted[@]/#/--unset=}" setpriv --pdeathsig TERM setsid "$@"
    ) </dev/null >"$data/$1.out" 2>"$data/$1.log" &
    pids+=($!)
}

stop_last() {
    kill -TERM "${pids[-1]}" 2>/dev/null || true
    wait "${pids[-1]}" 2>/dev/null || true
    unset 'pids[-1]'
}

# The agent stops first, so that the server can still accept its returned jobs.
stop_programs() {
    while [ ${#pids[@]} -gt 0 ]; do
        stop_last
    done
}

# Starts the server, and sets `url` and the `password` that all users share.
start_server() { # ADDRESS:PORT [SETTING=VALUE…]
    # Links need the public address, which isn't known yet with port 0. In a container, 0.0.0.0 is reached through the host's loopback.
    local public=${SB_PUBLIC_URL:-} mail=() name
    [ -n "$public" ] || [ "${1##*:}" = 0 ] || public=http://${1/#0.0.0.0:/127.0.0.1:}
    password=$(random_text)
    for name in $(compgen -e SB_SMTP_); do
        mail+=("$name=${!name}")
    done
    start server "SB_PUBLIC_URL=$public" "SB_DEV_SEED_PASSWORD=$password" "${mail[@]}" "${@:2}" \
        "$bin/sb-server" dev --data-dir "$data/server" --listen "$1" --ready-file "$data/ready.json"
    until [ -s "$data/ready.json" ]; do
        kill -0 "${pids[-1]}" 2>/dev/null || fail "The server does not start."
        sleep 0.1
    done
    url=$(jq -r '.url | sub("//0[.]0[.]0[.]0:"; "//127.0.0.1:")' "$data/ready.json")
}

# Each person has a separate login and separate lock files, as on separate machines.
with_login() { # PERSON PROGRAM…
    XDG_RUNTIME_DIR=$data/$1 XDG_CONFIG_HOME=$data/$1 SB_SERVER=$url "${@:2}"
}

as() { # PERSON COMMAND…
    with_login "$1" "$bin/sbctl" "${@:2}"
}

quietly() { # PERSON COMMAND…
    as "$@" >"$data/sbctl.log" 2>&1 || { cat "$data/sbctl.log" >&2 && fail "sbctl ${*:2} has failed."; }
}

log_in() { # PERSON [EMAIL [PASSWORD]]
    [ -d "$data/$1" ] || mkdir --mode 0700 "$data/$1"
    quietly "$1" login "${2:-$1@example.org}" --password-stdin <<<"${3:-$password}"
}

# Renames the server's three users to Ada, Ben and Dora.
name_people() {
    log_in ada admin@secret-broker.dev
    quietly ada user update approver@secret-broker.dev --email ben@example.org --name 'Ben Okafor'
    quietly ada user update developer@secret-broker.dev --email dora@example.org --name 'Dora Novak'
    quietly ada user update me --email ada@example.org --name 'Ada Lindqvist'
    log_in ada
}

# Starts an agent, and waits until the server knows its store.
start_agent() { # PROVIDER STORE SETTING=VALUE…
    quietly ada agent create "$2-1" --provider "$1" --store "$2" --identity-file "$data/identity.json"
    start agent "${@:3}" "SB_CP_ENDPOINT=$url" SB_INSECURE_TRANSPORT=true "SB_IDENTITY_FILE=$data/identity.json" "SB_CLUSTER_NAME=$2" \
        "SB_AGENT_PRIVATE_KEY_FILE=$data/agent.key" SB_LOCAL_ADDR=127.0.0.1:0 "$bin/sb-agent"
    until [ "$(as ada -o json store list | jq length)" != 0 ]; do
        kill -0 "${pids[-1]}" 2>/dev/null || fail "The agent does not start."
        sleep 0.1
    done
}
