"""What the tests in this folder accept, and why."""

from plan_judge import ACCESS, HISTORY, Excuse

TOTAL = "A total for the metrics, every ten minutes."
LINT = "The lint checks the scope of every grant."
MERGE = "A merge looks once for the rows of the store that goes. An index would slow down every request."
SMALL = "The table has a few pages here, so PostgreSQL rightly reads it whole."

EXCUSES = [
    Excuse("count(*) AS how_many FROM access_requests WHERE status NOT IN", "access_requests", TOTAL),
    Excuse("count(*) AS how_many FROM sync_jobs WHERE status NOT IN", "sync_jobs", TOTAL),
    Excuse("AS requester, r.type,", "access_requests", "A report for an environment type that no request has."),
    Excuse("UPDATE access_requests SET store_id = $1 WHERE store_id = $2", "access_requests, sync_jobs", MERGE),
    Excuse('OPERATOR(pg_catalog.=) "store_id" FOR KEY SHARE', "access_requests, sync_jobs", MERGE),
    Excuse("SELECT e.xid::text AS xid, e.seq FROM audit_events e WHERE e.occurred_at <", "audit_events", "An archive finds its last position once."),
    Excuse('SELECT fk."', ", ".join(HISTORY | ACCESS), "A restore checks each foreign key."),
    Excuse("^SELECT count(*) FROM access_requests$", "access_requests", "A restore says how many rows it has loaded."),
    Excuse("^SELECT count(*) FROM audit_events$", "audit_events", "A restore says how many rows it has loaded."),

    Excuse("count(DISTINCT g.user_id) AS holders", "user_roles", "A total: the holders of each role."),
    Excuse("SELECT r.name, g.scope, g.holder, g.holders FROM", "user_roles", "The coverage and the effect of a change need every scope."),
    Excuse("SELECT DISTINCT r.name, g.scope ->> 'provider_type'", "user_roles", LINT),
    Excuse("SELECT DISTINCT r.name, r.permissions, g.scope", "user_roles", LINT),
    Excuse("WITH mounts AS MATERIALIZED", "user_roles", LINT),
    Excuse("SELECT DISTINCT rank, kind, name, scope", "user_roles", LINT),
    Excuse("SELECT 'a grant of the role', r.name, g.scope", "user_roles", "Renaming or forgetting a store looks for its name in all rules."),
    Excuse("SELECT DISTINCT provider_type, name FROM store_rules", "user_roles", "The list of stores looks once for the rules that name a store."),
    Excuse("SELECT e.email, e.display_name AS name, e.kind", "user_roles", "The report of all grants, with a filter."),
    Excuse("AS with_too_many_groups,", "user_roles, scim_members", "That report warns of accounts in the whole company."),
    Excuse("count(*) AS group_size", "scim_members", "A total: the members of each group."),
    Excuse("SELECT held.*, r.name AS role FROM", ", ".join(ACCESS), "A dry run that removes something compares all grants, before and after."),
    Excuse("JOIN group_roles USING (group_name) WHERE true", "user_roles, scim_members", "A change of a group checks the whole company."),

    Excuse("SELECT s.id, winner.environment_id", "environment_targets", SMALL, 300_000),
    Excuse("INSERT INTO outside_changes", "environment_watches", SMALL, 1_000_000),
    Excuse("FROM gitops_observations due JOIN waiting", "Nested Loop",
           "After a burst, each open rollout is compared with each other one, until autovacuum has counted them.", 300_000),
]

NOT_PLAYED = {
    "GET /api/v1/argocd-endpoints/{id}/discovered-apps": "It needs an Argo CD, and reads only the endpoint's row.",
    "POST /api/v1/auth/second-factor/security-keys/confirm": "It needs a security key, and touches only the rows of one user.",
    "POST /api/v1/auth/second-factor/security-keys/code": "It needs a security key, and touches only the rows of one user.",
}

COMMANDS_NOT_PLAYED = {
    "init": "It creates an empty database.",
    "openapi": "It uses no database.",
    "webhook-secret": "It uses no database.",
}

# For test_input_growth.py, in MiB: the memory that a call may use regardless of its size, and the size of the rows that it may create.
# An environment can have 1,000 targets. Computing the effect takes about 20 kB for each, and each can have almost 2 kB of text.
MEMORY_EXCUSES = {"PUT /api/v1/environments/{id}/targets: body": 32, "POST /api/v1/environments: body": 32}
ROW_EXCUSES = {"PUT /api/v1/environments/{id}/targets: body": 4, "POST /api/v1/environments: body": 4}
