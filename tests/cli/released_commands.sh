#!/bin/bash
# A script as users of version 0.1.0 have it in a cron job or a pipeline: their options, complete
# ids, the texts that they match and exit codes. It must work with every later version.
#
# SBCTL is the program, KEYS has the users' passwords, and PLACE is an empty directory.
set -euo pipefail
trap 'echo "failed in line $LINENO: $BASH_COMMAND"' ERR

cd "$PLACE"
as() { # ROLE COMMAND…
    mkdir -p "$1"
    chmod 700 "$1"
    XDG_RUNTIME_DIR=$PLACE/$1 "$SBCTL" "${@:2}"
}
is() { # EXPECTED ACTUAL, where the first is a pattern
    # shellcheck disable=SC2053
    [[ $2 == $1 ]] || { echo "expected: $1"$'\n'"actual: $2"; return 1; }
}
ends() { # CODE COMMAND…
    local code=0
    "${@:2}" >out 2>err || code=$?
    [ $code = "$1" ] || { echo "exit code $code instead of $1: ${*:2}" && cat out err; return 1; }
}
field() { sed -n "s/^$1: *//p"; }
column() { awk -v name="$1" 'NR == 1 { at = index($0, name) } NR > 1 { split(substr($0, at), word, " "); print word[1] }'; }

# Logins
ends 3 as admin whoami
for role in admin approver developer; do
    said=$(as $role login $role@secret-broker.dev --password-stdin <"$KEYS/password-$role")
    is "logged in as $role@secret-broker.dev until 20??-??-??T??:??:??Z" "$said"
done
is approver@secret-broker.dev "$(as approver whoami | field e-mail)"
me=$(as developer whoami -o json | jq -r .id)

# A new value
id=$(printf s3cret | as developer request patch file script/db --value-stdin PASSWORD --justification rotation | field id)
is "$id" "$(as approver request list --inbox --status pending --type patch --limit 1 | column ID)"
is patch "$(as approver request list --limit 1 | column TYPE)"
is approved "$(as approver request approve "$id" --comment 'by the script' | field status)"
is executed "$(as developer request watch "$id" | tail -n 1)"
is '*approve *by the script' "$(as developer request show "$id" | tail -n 1)"
is standard "$(as developer request explain "$id" | field workflow)"
is request.submit "$(as developer request timeline "$id" | column WHAT | head -n 1)"
is succeeded "$(as admin job list --request-id "$id" --status succeeded | column STATUS)"

# A look at it, once
id=$(as developer -o json request read file script/db --key PASSWORD --justification incident | jq -r .id)
ends 6 as developer reveal "$id" --key PASSWORD
ends 0 as approver request approve "$id"
ends 0 as developer request watch "$id"
ends 4 as approver reveal "$id" --key PASSWORD
is s3cret "$(as developer reveal "$id" --key PASSWORD)"
ends 6 as developer reveal "$id" --key PASSWORD

# Requests that end otherwise
id=$(as developer request read file script/db --justification no -o json | jq -r .id)
ends 2 as approver request reject "$id"
ends 4 as developer request approve "$id"
is rejected "$(as approver request reject "$id" --reason 'not now' | field status)"
ends 1 as developer request watch "$id"
id=$(as developer request read file script/db --justification no -o json | jq -r .id)
is cancelled "$(as developer request cancel "$id" | field status)"
ends 6 as developer request cancel "$id"

# People, roles and tokens
ci=$(as admin user add script@example.org --service | awk '$1 == "id" { print $2 }')
role=$(as admin role create script --permission secret.request | field id)
is set "$(as admin role set-permissions "$role" --permission secret.request --permission secret.list)"
grant=$(as admin grant add "$ci" "$role" --scope environment=dev | field id)
is "$grant" "$(as admin grant list --user "$ci" | column ID)"
is "$role" "$(as admin grant list --user "$ci" | column ROLE)"
token=$(as admin token create "$ci" nightly --days 1 --token-file token | awk '$1 == "id" { print $2 }')
is "$ci" "$(SB_TOKEN_FILE=$PLACE/token as nobody whoami | field id)"
is revoked "$(as admin token revoke "$ci" "$token")"
SB_TOKEN_FILE=$PLACE/token ends 3 as nobody whoami
is removed "$(as admin grant remove "$grant")"
is deleted "$(as admin role delete "$role")"
is disabled "$(as admin user disable "$ci")"
is enabled "$(as admin user enable "$ci")"
is '*yes*' "$(as admin user list -o json | jq -r ".[] | select(.id == \"$me\") | if .enabled then \"yes\" else \"no\" end")"

# Configuration
as admin export >broker.yaml
is 'nothing to do' "$(as admin diff -f broker.yaml)"
as admin export -o json | jq '.workflows += [{name: "script", min_approvers: 2}]' >broker.json
ends 1 as admin diff -f broker.json
is '+ workflow script' "$(head -n 1 out)"
ends 6 as admin apply -f broker.json </dev/null
is '+ workflow script' "$(as admin apply --yes -f broker.json | tail -n 1)"
ends 0 as admin diff -f broker.json
ends 1 as admin diff --prune -f broker.yaml
ends 0 as admin apply --yes --prune -f - <broker.yaml
echo 'workflows: [{name: x, min_aprovers: 2}]' >wrong.yaml
ends 2 as admin diff -f wrong.yaml
project=$(as admin project create script | field id)
policy=$(as admin policy create script --workflow standard --match "project_id=$project" | field id)
is updated "$(as admin policy update "$policy" --priority 7)"
is 7 "$(as admin policy show "$policy" | field priority)"
is deleted "$(as admin policy delete script)"
is archived "$(as admin project archive "$project")"
is standard "$(as admin policy simulate file script/db --justification x | field workflow)"

# Agents, discovery and the audit trail
agent=$(as admin agent mint script --provider file --cluster nowhere --identity-file identity.json)
is "$agent" "$(jq -r .agent_id identity.json)"
is revoked "$(as admin agent revoke "$agent" --reason 'no longer needed')"
is revoked "$(as admin agent list -o json | jq -r ".[] | select(.id == \"$agent\").status")"
is '????????-????-????-????-????????????' "$(as admin job discover file --cluster nowhere)"
is '[0-9]*' "$(as admin secret list --provider file --status present -o json | jq .total)"
is "user:$me" "$(as admin audit --actor "user:$me" --action request.submit --since 2020-01-01T00:00:00Z --limit 1 | column ACTOR)"
is request.submit "$(as admin audit export --actor "user:$me" --action request.submit | jq -r .action | sort -u)"
is 'moved * values and * tokens to the current key*' "$(as admin kms rewrap)"

# Faults
ends 2 as admin request lst
ends 2 as admin request list --statsu pending
ends 5 as admin request show 00000000-0000-4000-8000-00000000000a
ends 4 as developer user list
ends 7 as admin --server http://127.0.0.1:1 doctor
is 'logged out' "$(as developer logout)"
ends 3 as developer request list
