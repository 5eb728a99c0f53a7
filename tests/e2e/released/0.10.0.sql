-- Written by the server of version 0.10.0 with make_dump.py. Later versions must open it, so it never changes.

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE FUNCTION public.sb_access_end(first_id uuid) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (SELECT a.ends_at FROM request_accesses a WHERE a.request_id = first_id);
    END $$;
COMMENT ON FUNCTION public.sb_access_end(first_id uuid) IS 'When a timed access ends or has ended. `first_id` is the request that has asked for the access. NULL until the first reveal starts
the access.';
CREATE FUNCTION public.sb_access_runs(first_id uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (SELECT NOT a.is_stopped AND a.ends_at > clock_timestamp() FROM request_accesses a WHERE a.request_id = first_id);
    END $$;
COMMENT ON FUNCTION public.sb_access_runs(first_id uuid) IS 'Whether a timed access runs at this moment. `first_id` is the request that has asked for the access. NULL until the first reveal
starts the access. False once the access has expired or was stopped.';
CREATE FUNCTION public.sb_agents_at(store uuid, provider text) RETURNS TABLE(id uuid, abilities jsonb, is_online boolean, last_seen_at timestamp with time zone, trouble text)
    LANGUAGE sql STABLE ROWS 2
    AS $$
    SELECT a.id, a.abilities, sb_is_online(a), a.last_seen_at, told.report ->> 'trouble'
    FROM store_agents l JOIN agents a ON a.id = l.agent_id
    -- The heartbeat has the health.
    CROSS JOIN LATERAL (SELECT sb_report_of(a.stores, provider, l.reported_name) OFFSET 0) AS told (report)
    WHERE l.store_id = store AND l.is_current AND a.status <> 'revoked' AND coalesce(told.report ->> 'paused', 'patches') = 'patches'
$$;
COMMENT ON FUNCTION public.sb_agents_at(store uuid, provider text) IS 'The agents that serve a store, online or not, with the trouble that each agent reports for the store. `provider` is the store''s type.
Leaves out revoked agents, and agents whose last heartbeat has paused all jobs of the store.';
CREATE FUNCTION public.sb_agents_for(store uuid, provider text, wanted text, in_detail boolean) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    live jsonb;
BEGIN
    IF NOT in_detail THEN
        PERFORM FROM sb_agents_at(store, provider) WHERE is_online LIMIT 1;
        IF FOUND THEN
            RETURN '{"live": true}';
        END IF;
    END IF;
    SELECT jsonb_build_object('live', true, 'generate', bool_or(abilities ? 'generate'), 'remove', bool_or(abilities ? 'remove'),
                              'undo', bool_or(abilities ? 'undo'), 'any_names', bool_or(abilities ? 'any_names'),
                              'delete', bool_or(abilities ? 'delete'), 'delete any_names', bool_or(abilities ?& '{delete,any_names}'),
                              'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
    INTO live FROM sb_agents_of(store, provider, wanted) WHERE is_online HAVING count(*) > 0;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM sb_agents_of(store, provider, wanted)));
END $$;
COMMENT ON FUNCTION public.sb_agents_for(store uuid, provider text, wanted text, in_detail boolean) IS 'Sums up sb_agents_of as a JSON object, for the warnings of a request.
If an agent is online, `live` is true. With `in_detail`, further members say which abilities at least one online agent has. `trouble`
is then set if every online agent reports trouble with the store.
If no agent is online, `unserved` says whether agents exist, but none for this request.';
CREATE FUNCTION public.sb_agents_of(store uuid, provider text, wanted text) RETURNS TABLE(id uuid, abilities jsonb, is_online boolean, last_seen_at timestamp with time zone, trouble text)
    LANGUAGE sql STABLE ROWS 2
    AS $$
    SELECT * FROM sb_agents_at(coalesce(store, sb_store_called(provider, wanted)), provider)
    UNION ALL
    SELECT a.id, a.abilities, sb_is_online(a), a.last_seen_at, NULL FROM agents a
    WHERE store IS NULL AND a.linked_stores IS NULL AND sb_serves_unknown_store(a, provider, wanted)
$$;
COMMENT ON FUNCTION public.sb_agents_of(store uuid, provider text, wanted text) IS 'The agents that could carry out a request, online or not: the sb_agents_at of the request''s store. While the request has no `store`,
the function takes the store that the name `wanted` means, and adds the agents that sb_serves_unknown_store allows.';
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.access_requests (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    requester_id uuid NOT NULL,
    type text NOT NULL,
    justification text DEFAULT ''::text NOT NULL,
    status text DEFAULT 'pending'::text NOT NULL,
    target_provider_type text NOT NULL,
    target_provider_config jsonb DEFAULT '{}'::jsonb NOT NULL,
    target_secret_ref text NOT NULL,
    target_keys jsonb DEFAULT '[]'::jsonb NOT NULL,
    effective_ref text NOT NULL,
    kv_mount text,
    cluster_name text,
    project_id uuid,
    environment text,
    policy_id uuid,
    policy_name text,
    workflow_id uuid NOT NULL,
    workflow_name text NOT NULL,
    min_approvers integer NOT NULL,
    approver_role_id uuid,
    approver_role_name text,
    allow_self_approval boolean NOT NULL,
    require_justification boolean NOT NULL,
    wrap_ttl_created_seconds bigint NOT NULL,
    wrap_ttl_approved_seconds bigint NOT NULL,
    wrap_ttl_claimed_seconds bigint NOT NULL,
    request_ttl_seconds bigint NOT NULL,
    notification_channels jsonb DEFAULT '[]'::jsonb NOT NULL,
    job_id uuid,
    reject_reason text,
    failure_reason text,
    expires_at timestamp with time zone NOT NULL,
    decided_at timestamp with time zone,
    finished_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    generated_values jsonb DEFAULT '{}'::jsonb NOT NULL,
    outcome text,
    version_before text,
    version_after text,
    fresh_login_seconds bigint DEFAULT 0 NOT NULL,
    is_owned boolean DEFAULT false NOT NULL,
    reveal_ttl_seconds bigint,
    environment_type text,
    further_groups jsonb,
    not_before timestamp with time zone,
    corrects_id uuid,
    corrected_by_id uuid,
    comment_count integer DEFAULT 0 NOT NULL,
    remind_after_seconds bigint DEFAULT 0 NOT NULL,
    emergency_role_id uuid,
    emergency_role_name text DEFAULT ''::text NOT NULL,
    is_emergency boolean DEFAULT false NOT NULL,
    asked_values jsonb DEFAULT '[]'::jsonb NOT NULL,
    max_access_seconds bigint DEFAULT 0 NOT NULL,
    access_seconds bigint,
    access_request_id uuid,
    removed_keys jsonb DEFAULT '[]'::jsonb NOT NULL,
    undoes_id uuid,
    undone jsonb DEFAULT '{}'::jsonb NOT NULL,
    secret_id uuid NOT NULL,
    is_default_mount boolean DEFAULT false NOT NULL,
    undone_by_id uuid,
    due_at timestamp with time zone,
    key_results jsonb,
    ticket text DEFAULT ''::text NOT NULL,
    pipeline_run jsonb DEFAULT '{}'::jsonb NOT NULL,
    justification_pattern text DEFAULT ''::text NOT NULL,
    justification_hint text DEFAULT ''::text NOT NULL,
    order_text text DEFAULT ''::text NOT NULL,
    order_agent_id uuid,
    signatures jsonb DEFAULT '[]'::jsonb NOT NULL,
    receipt text DEFAULT ''::text NOT NULL,
    store_id uuid,
    version_read text,
    overwrite_newer boolean,
    replaced_dates jsonb,
    deletes_secret boolean DEFAULT false NOT NULL,
    restores_secret boolean DEFAULT false NOT NULL,
    target_version text,
    target_version_created_at timestamp with time zone,
    has_weaker_rule boolean DEFAULT false NOT NULL,
    set_id uuid,
    set_size bigint,
    is_released boolean DEFAULT false NOT NULL,
    CONSTRAINT access_requests_generated_values_check CHECK ((jsonb_typeof(generated_values) = 'object'::text)),
    CONSTRAINT access_requests_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'approved'::text, 'rejected'::text, 'cancelled'::text, 'executed'::text, 'failed'::text, 'expired'::text]))),
    CONSTRAINT access_requests_target_keys_check CHECK ((jsonb_typeof(target_keys) = 'array'::text)),
    CONSTRAINT access_requests_type_check CHECK ((type = ANY (ARRAY['patch'::text, 'read'::text])))
);
ALTER TABLE ONLY public.access_requests ALTER COLUMN effective_ref SET (n_distinct=-0.1);
ALTER TABLE ONLY public.access_requests ALTER COLUMN secret_id SET (n_distinct=-0.1);
CREATE FUNCTION public.sb_all_voters(request public.access_requests) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN QUERY
        SELECT h.user_id
        FROM (SELECT DISTINCT each.user_id FROM sb_groups(request) g, sb_role_holders(request, g.role_id) AS each) AS h
        WHERE sb_may_vote(request, h.user_id);
    END $$;
COMMENT ON FUNCTION public.sb_all_voters(request public.access_requests) IS 'All users who may vote on the request (sb_may_vote), including those who have voted.';
CREATE FUNCTION public.sb_approvals(request public.access_requests) RETURNS integer[]
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN ARRAY(
            SELECT CASE WHEN request.status = 'pending' THEN sb_voter_groups(request, a.approver_id)
                        ELSE coalesce(a.counted_for, a.counted::integer) END
            FROM approvals a WHERE a.request_id = request.id AND a.decision = 'approve');
    END $$;
COMMENT ON FUNCTION public.sb_approvals(request public.access_requests) IS 'One number for each approval of the request: the groups for which the approval counts, as a sum of the flags of sb_groups.
0 is an approval that does not count. For a pending request, the voters'' rights of now decide. Afterwards, the result is what
sb_keep_which_votes_counted has recorded.';
CREATE FUNCTION public.sb_changed_since(r public.access_requests, left_version text, left_at timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO '$user', 'public'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(r.secret_id);
BEGIN
    RETURN (
        WITH later AS (
            SELECT n.target_keys, n.target_provider_config, n.version_before, n.version_after, n.deletes_secret FROM access_requests n
            WHERE n.secret_id = ANY (same) AND n.type = 'patch' AND NOT n.restores_secret AND n.finished_at > left_at
              AND (n.status = 'executed' OR n.outcome = 'unknown')),
        writes AS (SELECT * FROM later WHERE (version_before = version_after) IS NOT TRUE AND NOT deletes_secret),
        seen (version) AS (
            SELECT version_before FROM later
            UNION
            SELECT s.version FROM secrets s WHERE s.id = ANY (same) AND s.known_since > left_at)
        SELECT EXISTS (SELECT FROM writes w
                       WHERE jsonb_exists_any(w.target_keys, ARRAY(SELECT jsonb_array_elements_text(r.target_keys)))
                          OR w.target_provider_config @> '{"wholeValue": true}'
                          OR r.target_provider_config @> '{"wholeValue": true}')
            OR EXISTS (SELECT FROM seen
                       WHERE seen.version NOT IN ('', left_version)
                         AND NOT EXISTS (SELECT FROM writes w WHERE w.version_after = seen.version))
            OR EXISTS (SELECT FROM access_requests n
                       WHERE n.secret_id = ANY (same) AND n.undoes_id IN (r.id, r.undoes_id)
                         AND n.undone ->> 'version_after' = left_version
                         AND starts_with(n.failure_reason, 'The undo would overwrite newer values')));
END $$;
COMMENT ON FUNCTION public.sb_changed_since(r public.access_requests, left_version text, left_at timestamp with time zone) IS 'Whether the keys of the request `r` may have changed since a change has left the secret with `left_version` at `left_at`. An undo
would then overwrite newer values. True in each of these cases:
1. A later change has or may have written one of the keys. A change of the whole value has every key.
2. An agent has since seen another version, which no later change has written. Deletes and restores write no version.
3. An undo of the same change has failed because the agent has found newer values.';
CREATE FUNCTION public.sb_clear_check_result() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    NEW.check_result := NULL;
    RETURN NEW;
END $$;
COMMENT ON FUNCTION public.sb_clear_check_result() IS 'Deletes the result of the value checks together with the value, whichever statement or server version deletes the value.';
CREATE TABLE public.database_users (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid NOT NULL,
    access_id uuid NOT NULL,
    claim_id uuid NOT NULL,
    store_id uuid NOT NULL,
    username text NOT NULL,
    lease_id text NOT NULL,
    issuer text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    removal_started_at timestamp with time zone,
    failed_removals integer DEFAULT 0 NOT NULL,
    removal_error text,
    retry_at timestamp with time zone,
    found_by_claim uuid,
    is_lease_lost boolean DEFAULT false NOT NULL,
    removed_at timestamp with time zone,
    lead_seconds integer DEFAULT 15 NOT NULL,
    is_expired_unconfirmed boolean DEFAULT false NOT NULL,
    confirmed_by uuid,
    awaits_revocation boolean DEFAULT false NOT NULL
);
CREATE FUNCTION public.sb_database_user_has_ended(u public.database_users) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN u.removal_started_at IS NOT NULL OR u.ends_at - u.lead_seconds * interval '1 second' <= now() OR sb_access_runs(u.access_id) IS FALSE
        OR NOT EXISTS (SELECT FROM access_requests r JOIN sync_jobs j ON j.id = r.job_id
                       WHERE r.id = u.request_id AND j.claim_id = u.claim_id
                         AND CASE r.status
                             WHEN 'approved' THEN j.status = 'claimed'
                             WHEN 'executed' THEN EXISTS (
                                 SELECT FROM secret_wraps w
                                 WHERE w.request_id = r.id AND w.key_name = 'password'
                                   AND (w.consumed_by_user IS NOT NULL OR w.encrypted_value IS NOT NULL AND w.expires_at > now())) END);
END $$;
COMMENT ON FUNCTION public.sb_database_user_has_ended(u public.database_users) IS 'Whether a temporary database user must be removed: its time is up, its access or request has ended, the claim that created it ended
without success, or its password was deleted before anybody revealed it.';
CREATE FUNCTION public.sb_decided_at(request uuid) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT decided_at FROM access_requests WHERE id = request);
END $$;
COMMENT ON FUNCTION public.sb_decided_at(request uuid) IS 'When the request was decided, or NULL. Of two changes of a secret that become due at the same time, the one approved first runs first.';
CREATE TABLE public.secrets (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    cluster_name text NOT NULL,
    provider_type text NOT NULL,
    secret_ref text NOT NULL,
    provider_config jsonb DEFAULT '{}'::jsonb NOT NULL,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL,
    version text,
    checksum text,
    created_at_source timestamp with time zone,
    updated_at_source timestamp with time zone,
    status text DEFAULT 'present'::text NOT NULL,
    first_seen_at timestamp with time zone DEFAULT now() NOT NULL,
    last_seen_at timestamp with time zone DEFAULT now() NOT NULL,
    kv_mount text GENERATED ALWAYS AS (NULLIF((provider_config ->> 'kvMount'::text), ''::text)) STORED,
    excused_at timestamp with time zone,
    merged_into uuid,
    is_discovered boolean DEFAULT true NOT NULL,
    known_since timestamp with time zone DEFAULT now() NOT NULL,
    known_until timestamp with time zone DEFAULT now() NOT NULL,
    missing_at timestamp with time zone,
    changed_at timestamp with time zone,
    own_due_at timestamp with time zone,
    never_due boolean DEFAULT false NOT NULL,
    expires_at_source timestamp with time zone,
    outside_changes boolean DEFAULT true NOT NULL,
    changed_outside_at timestamp with time zone,
    form text,
    key_names text,
    key_count integer,
    keys_known_at timestamp with time zone,
    search_text text GENERATED ALWAYS AS (lower(((((((secret_ref || ' '::text) || cluster_name) || ' '::text) || COALESCE((provider_config ->> 'kvMount'::text), ''::text)) || ' '::text) || provider_type))) STORED,
    search_keys text GENERATED ALWAYS AS (COALESCE((' '::text || lower(key_names)), ''::text)) STORED,
    store_id uuid,
    version_created_at timestamp with time zone,
    has_older_value boolean DEFAULT false NOT NULL,
    is_age_exact boolean DEFAULT false NOT NULL,
    other_version_at timestamp with time zone,
    json_error text,
    CONSTRAINT secrets_form_check CHECK ((form = ANY (ARRAY['keys'::text, 'text'::text, 'binary'::text]))),
    CONSTRAINT secrets_status_check CHECK ((status = ANY (ARRAY['present'::text, 'missing'::text, 'unknown'::text])))
);
CREATE FUNCTION public.sb_due_at(s public.secrets, max_age bigint) RETURNS timestamp with time zone
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT CASE WHEN s.status = 'present' AND NOT s.never_due THEN
        coalesce(s.own_due_at, CASE WHEN s.provider_type <> 'gcp-sm' THEN s.expires_at_source END,
                 least(s.expires_at_source, CASE WHEN s.provider_type <> 'vault-db' THEN
                     coalesce(s.changed_at, s.first_seen_at) + nullif(max_age, 0) * interval '1 second' END)) END
$$;
COMMENT ON FUNCTION public.sb_due_at(s public.secrets, max_age bigint) IS 'When the secret should get a new value. NULL if the secret is not present, is marked as never due, or has none of these dates:
1. The date that was set for this secret.
2. The expiry in the store. Google deletes a secret at its expiry, so there an earlier date by age comes first.
3. The date by age: `max_age` seconds after the last change, or else after the secret was first seen. 0 and NULL mean no limit.
   A database role has no value that could age.
The first of these dates counts. `max_age` comes from the watch of the secret''s environment. The same rule as domain::dueOf.';
CREATE FUNCTION public.sb_emergency(request public.access_requests, most_named integer) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET "TimeZone" TO 'UTC'
    AS $$ BEGIN
        RETURN (
            SELECT jsonb_strip_nulls(to_jsonb(e) || jsonb_build_object(
                'user_name', coalesce(nullif(u.display_name, ''), u.email), 'user_email', u.email,
                'reviewer_name', coalesce(nullif(v.display_name, ''), v.email), 'reviewer_email', v.email,
                'reviewers', CASE WHEN e.reviewed_at IS NULL THEN ARRAY(
                    SELECT coalesce(nullif(p.display_name, ''), p.email) FROM users p
                    WHERE p.id IN (SELECT sb_some_approvers(request, most_named + 2)) AND sb_may_review(request, p.id)
                    ORDER BY 1 LIMIT most_named) END))
            FROM emergencies e JOIN users u ON u.id = e.user_id LEFT JOIN users v ON v.id = e.reviewer_id
            WHERE e.request_id = request.id);
    END $$;
COMMENT ON FUNCTION public.sb_emergency(request public.access_requests, most_named integer) IS 'The emergency of a request as JSON for the API, or NULL without an emergency. While the review is open, `reviewers` names up to
`most_named` people who may close the review.';
CREATE FUNCTION public.sb_ends_with_delete(same uuid[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (SELECT last.deletes_secret FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
                SELECT n.deletes_secret, n.finished_at FROM access_requests n
                WHERE n.secret_id = one.id AND n.type = 'patch' AND (n.status = 'executed' OR n.outcome = 'unknown' AND n.deletes_secret)
                ORDER BY n.finished_at DESC LIMIT 1) AS last
            ORDER BY last.finished_at DESC LIMIT 1);
END $$;
COMMENT ON FUNCTION public.sb_ends_with_delete(same uuid[]) IS 'Whether a request has or may have deleted the secret, and no request has changed or restored the secret since. `same` is the secret''s
sb_same_secrets. NULL if no request has changed or deleted the secret.';
CREATE FUNCTION public.sb_folded_name(provider_type text, name text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT CASE WHEN provider_type = 'azure-kv' THEN lower(name COLLATE "C") ELSE name END $$;
COMMENT ON FUNCTION public.sb_folded_name(provider_type text, name text) IS 'A secret''s path, or a prefix of paths, in the form in which the server stores and compares paths. Azure ignores case, so its paths
become lower case. Other paths stay as they are. The same rule as api::foldedName.';
CREATE FUNCTION public.sb_foreign_values(request public.access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN jsonb_build_object(
        'requester_has_access', sb_requester_has_access(request, ARRAY(
            SELECT asked ->> 'key_name' FROM jsonb_array_elements(request.asked_values) AS asked
            UNION ALL SELECT jsonb_object_keys(request.generated_values))),
        'colleague_disabled', EXISTS (SELECT FROM users u WHERE NOT u.enabled AND u.id = ANY (ARRAY(
            SELECT (asked ->> 'user_id')::uuid FROM jsonb_array_elements(request.asked_values) AS asked))));
END $$;
COMMENT ON FUNCTION public.sb_foreign_values(request public.access_requests) IS 'Facts for warnings about values that the requester does not supply, because a colleague enters them or an agent generates them.
Returns a JSON object:
- requester_has_access: the requester could see such a value through a timed access.
- colleague_disabled: a colleague who was asked for a value is disabled, whether or not the value has been entered.';
CREATE FUNCTION public.sb_group_roles(first_role uuid, further_groups jsonb) RETURNS text[]
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT ARRAY[coalesce(first_role::text, ''), further_groups -> 0 ->> 'role_id', further_groups -> 1 ->> 'role_id']
$$;
COMMENT ON FUNCTION public.sb_group_roles(first_role uuid, further_groups jsonb) IS 'The role IDs of a request''s groups of approvers, for the index that finds an approver''s inbox. An empty text stands for a first
group without a role. NULL stands for a group that the request does not have.';
CREATE FUNCTION public.sb_groups(request public.access_requests) RETURNS TABLE(flag integer, role_id uuid, role_name text, needed integer)
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT 1, request.approver_role_id, request.approver_role_name, request.min_approvers
    UNION ALL
    SELECT 1 << further.place::integer, (further.one ->> 'role_id')::uuid, further.one ->> 'role_name',
           (further.one ->> 'min_approvers')::integer
    FROM jsonb_array_elements(request.further_groups) WITH ORDINALITY AS further (one, place)
    $$;
COMMENT ON FUNCTION public.sb_groups(request public.access_requests) IS 'The groups of approvers of a request, at most three, with the number of approvals that each group needs. A group without a role is
everybody who may approve. The flags of the groups are 1, 2 and 4. Other functions give a set of groups as the sum of these flags.';
CREATE FUNCTION public.sb_groups_by_grants(request public.access_requests, voter uuid) RETURNS integer
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    AS $$ DECLARE
    role_ids uuid[];
    approves boolean;
BEGIN
    SELECT array_agg(g.role_id), bool_or((SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = g.role_id))
    INTO role_ids, approves
    FROM held_roles g
    WHERE g.user_id = voter AND (request.allow_self_approval OR voter <> request.requester_id) AND sb_scope_covers(g.scope, request)
      AND EXISTS (SELECT FROM users u WHERE u.id = voter AND u.enabled AND u.kind = 'person');
    IF approves IS NOT TRUE THEN
        RETURN 0;
    ELSIF request.approver_role_id IS NULL AND coalesce(request.further_groups, '[]') = '[]' THEN
        RETURN 1;
    END IF;
    RETURN (SELECT coalesce(sum(g.flag), 0) FROM sb_groups(request) g WHERE g.role_id IS NULL OR g.role_id = ANY (role_ids));
END $$;
COMMENT ON FUNCTION public.sb_groups_by_grants(request public.access_requests, voter uuid) IS 'The groups for which the voter''s grants allow a vote on the request, as a sum of the flags of sb_groups. 0 means none.
The voter must be an enabled person, and may be the requester only if the request allows self-approval. Only grants that cover the
request count. One of these grants must give the permission secret.approve. A group with a role also needs a grant of that role.
sb_voter_groups adds the remaining conditions for a vote.';
CREATE FUNCTION public.sb_guard_further_look() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
    ending timestamptz;
BEGIN
    SELECT a.ends_at INTO ending
    FROM request_accesses a JOIN access_requests f ON f.id = a.request_id
    WHERE a.request_id = NEW.access_request_id AND NOT a.is_stopped AND a.ends_at > clock_timestamp()
      AND NEW.type = 'read' AND NEW.access_seconds IS NULL AND sb_secret_id(f.secret_id) = sb_secret_id(NEW.secret_id)
      AND (f.requester_id, f.project_id, f.environment, f.environment_type, f.is_owned) IS NOT DISTINCT FROM
          (NEW.requester_id, NEW.project_id, NEW.environment, NEW.environment_type, NEW.is_owned)
      AND (f.target_keys = '[]' OR (NEW.target_keys <> '[]' AND f.target_keys @> NEW.target_keys))
    FOR SHARE OF a;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    NEW.expires_at := least(NEW.expires_at, ending);
    RETURN NEW;
END $$;
COMMENT ON FUNCTION public.sb_guard_further_look() IS 'Trigger that guards the approval of a repeated read within a timed access, which needs no votes. The access must still run, and the
read must have the same requester, secret, project and environment as the approved request. The read may ask only for approved keys,
and an empty list means all keys. Otherwise the update changes no row. An approved read expires with the access at the latest.
Locks the access, so that this approval and a stop of the access wait for each other.';
CREATE FUNCTION public.sb_has_approvals(request public.access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        IF sb_lacks_values(request) THEN
            RETURN false;
        ELSIF request.is_emergency THEN
            RETURN true;
        ELSIF request.further_groups <> '[]' THEN
            RETURN (sb_shortfall(request, sb_approvals(request))).missing = 0;
        END IF;
        RETURN cardinality(array_remove(sb_approvals(request), 0)) >= request.min_approvers;
    END $$;
COMMENT ON FUNCTION public.sb_has_approvals(request public.access_requests) IS 'Decides whether a pending request has all that its own rule needs. Every value that the request has asked for must be entered.
And the request must be an emergency, or have enough approvals that count now. With one group, the function simply counts these
approvals, which gives the same result as sb_shortfall.';
CREATE FUNCTION public.sb_has_binary_value(request uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT bool_or(w.is_binary) FROM secret_wraps w WHERE w.request_id = request AND w.superseded_at IS NULL);
END $$;
COMMENT ON FUNCTION public.sb_has_binary_value(request uuid) IS 'Whether a value of the request is not UTF-8 text. Values that were replaced do not count. NULL if the request has no values.';
CREATE FUNCTION public.sb_is_being_written(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN EXISTS (SELECT FROM unnest(sb_same_secrets(wanted)) AS one (id) WHERE EXISTS (
        SELECT FROM sync_jobs j WHERE j.secret_id = one.id AND j.finished_at IS NULL AND j.job_type = 'patch'
                                  AND (j.status = 'claimed' OR j.handed_out) OFFSET 0));
END $$;
COMMENT ON FUNCTION public.sb_is_being_written(wanted uuid) IS 'Whether an agent may be writing the secret: an unfinished change is claimed, or an earlier claim of that change may have written.
What another job sees in the store meanwhile can be the state before or after that change.';
CREATE FUNCTION public.sb_is_complete(request public.access_requests) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$ SELECT (request.set_id IS NULL OR request.type = 'read') AND sb_has_approvals(request) $$;
COMMENT ON FUNCTION public.sb_is_complete(request public.access_requests) IS 'Decides whether a pending request can be approved on its own (sb_has_approvals). A member of a set of changes never can, so a server
that doesn''t know about sets can''t approve one. See sb_is_set_approved.';
CREATE FUNCTION public.sb_is_emergency_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM workflow_definitions w WHERE w.emergency_role_id = wanted)
            OR EXISTS (SELECT FROM access_requests r WHERE r.status = 'pending' AND r.emergency_role_id = wanted);
    END $$;
COMMENT ON FUNCTION public.sb_is_emergency_role(wanted uuid) IS 'Whether the role is the emergency role of a workflow or of a pending request.';
CREATE FUNCTION public.sb_is_in_discovered_place(store uuid, mount text, ref text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN EXISTS (
        SELECT FROM discoveries d
        WHERE d.store_id = store AND d.kv_mount IS NOT DISTINCT FROM mount AND d.labels = '{}' AND starts_with(ref, d.prefix)
          AND NOT EXISTS (SELECT FROM jsonb_array_elements_text(d.not_listed) AS closed (place)
                          WHERE closed.place = ref OR right(closed.place, 1) = '/' AND starts_with(ref, closed.place)));
END $$;
COMMENT ON FUNCTION public.sb_is_in_discovered_place(store uuid, mount text, ref text) IS 'Whether a finished discovery would have found a secret with this mount and path. That discovery must have had no filter on labels, and
must have been able to list the secret''s folder.';
CREATE TABLE public.agents (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    name text NOT NULL,
    scope jsonb DEFAULT '{}'::jsonb NOT NULL,
    scope_providers text[],
    scope_clusters text[],
    status text DEFAULT 'active'::text NOT NULL,
    secret_hash bytea NOT NULL,
    public_key bytea,
    public_key_algorithm text,
    agent_version text DEFAULT ''::text NOT NULL,
    last_seen_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    former_secret_hash bytea,
    previous_secret_until timestamp with time zone,
    looks_like_older boolean DEFAULT false NOT NULL,
    stores jsonb,
    abilities jsonb DEFAULT '[]'::jsonb NOT NULL,
    enrollment_hash bytea,
    enrollment_until timestamp with time zone,
    enrolled_at timestamp with time zone,
    public_key_set_with bytea,
    linked_stores jsonb,
    linked_at timestamp with time zone,
    store_note text DEFAULT ''::text NOT NULL,
    types_needing_name text[] DEFAULT '{}'::text[] NOT NULL,
    CONSTRAINT agents_abilities_check CHECK ((jsonb_typeof(abilities) = 'array'::text)),
    CONSTRAINT agents_check CHECK (((former_secret_hash IS NULL) = (previous_secret_until IS NULL))),
    CONSTRAINT agents_check1 CHECK (((enrollment_hash IS NULL) = (enrollment_until IS NULL))),
    CONSTRAINT agents_enrollment_hash_check CHECK ((length(enrollment_hash) = 32)),
    CONSTRAINT agents_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT agents_previous_secret_hash_check CHECK ((length(former_secret_hash) = 32)),
    CONSTRAINT agents_public_key_algorithm_check CHECK ((public_key_algorithm = 'x25519'::text)),
    CONSTRAINT agents_public_key_check CHECK ((length(public_key) = 32)),
    CONSTRAINT agents_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text)),
    CONSTRAINT agents_secret_hash_check CHECK ((length(secret_hash) = 32)),
    CONSTRAINT agents_status_check CHECK ((status = ANY (ARRAY['active'::text, 'stale'::text, 'revoked'::text]))),
    CONSTRAINT agents_stores_check CHECK ((jsonb_typeof(stores) = 'array'::text))
);
CREATE FUNCTION public.sb_is_online(agent public.agents) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT agent.status = 'active' AND agent.last_seen_at IS NOT NULL
$$;
COMMENT ON FUNCTION public.sb_is_online(agent public.agents) IS 'The one definition of "online". A heartbeat makes an agent active, and a sweeper makes the agent stale after
SB_WORKER_AGENTS_STALE_AFTER. A new agent is active too, but is not online before it has connected.';
CREATE FUNCTION public.sb_is_reviewer_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM emergencies e JOIN access_requests r ON r.id = e.request_id
                       WHERE e.reviewed_at IS NULL
                         AND (r.approver_role_id = wanted OR r.further_groups @> jsonb_build_array(jsonb_build_object('role_id', wanted))));
    END $$;
COMMENT ON FUNCTION public.sb_is_reviewer_role(wanted uuid) IS 'Whether the role is an approver role of an emergency that still needs its review. Without the role, nobody might be left to review.';
CREATE FUNCTION public.sb_is_set_approved(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    -- Counting all votes is cheap. The voters are only checked once every member has enough votes.
    IF (SELECT count(*) = max(m.set_size) FROM sb_set_members(wanted) m
        WHERE m.status = 'pending' AND m.expires_at > clock_timestamp()
          AND (m.is_emergency OR m.min_approvers <= (SELECT count(*) FROM approvals a WHERE a.request_id = m.id AND a.decision = 'approve')))
        IS NOT TRUE THEN
        RETURN false;
    END IF;
    RETURN (SELECT bool_and((SELECT u.enabled FROM users u WHERE u.id = m.requester_id) AND sb_has_approvals(m))
            FROM access_requests m WHERE m.set_id = wanted AND m.status = 'pending');
END $$;
COMMENT ON FUNCTION public.sb_is_set_approved(wanted uuid) IS 'Decides whether a set of changes can be released now. The set must be full, and its requester enabled. Every member must be pending,
not overdue, and have its own approvals (sb_has_approvals).';
CREATE FUNCTION public.sb_is_set_full(member public.access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN member.set_size = (SELECT count(*) FROM access_requests m WHERE m.set_id = member.set_id AND m.corrects_id IS NULL);
END $$;
COMMENT ON FUNCTION public.sb_is_set_full(member public.access_requests) IS 'Whether all requests of the member''s set have been submitted.';
CREATE FUNCTION public.sb_is_signed_with(signatures jsonb, keys jsonb) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE
    AS $_$ BEGIN
    RETURN EXISTS (
        SELECT FROM jsonb_array_elements_text(signatures) AS signature, jsonb_path_query(keys, 'lax $[*]') AS line
        WHERE position(decode(substring(line #>> '{}' FROM 'AAAA[A-Za-z0-9+/=]+'), 'base64')
                       IN decode(regexp_replace(signature, '-----[A-Z ]+-----', '', 'g'), 'base64')) > 0);
END $_$;
COMMENT ON FUNCTION public.sb_is_signed_with(signatures jsonb, keys jsonb) IS 'Whether one of the SSH signatures contains one of the public keys. `keys` is a line of a lock file, or a list of such lines.
Does not verify a signature: the server has done that before storing the signature.';
CREATE FUNCTION public.sb_job_facts(job uuid, same uuid[]) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (
        SELECT jsonb_build_object(
            'note', CASE WHEN c.status IN ('queued', 'succeeded') THEN c.note END, 'passed_change', c.has_passed_change,
            'untaken', c.status = 'queued' AND c.created_at < now() - interval '30 seconds',
            'abandoned', c.status = 'claimed' AND c.claim_expires_at <= now(),
            'held_up', CASE WHEN c.status <> 'queued' THEN false
                            WHEN c.job_type = 'read' THEN sb_waits_for_change(c.secret_id, c.created_at)
                            ELSE EXISTS (SELECT FROM sync_jobs other
                                         WHERE other.secret_id = ANY (same) AND other.finished_at IS NULL AND other.job_type = 'patch'
                                           AND other.created_at < least(c.created_at, now() - interval '1 minute')) END)
        FROM sync_jobs c WHERE c.id = job);
END $$;
COMMENT ON FUNCTION public.sb_job_facts(job uuid, same uuid[]) IS 'What a request shows of its job. `same` is the sb_same_secrets of the job''s secret. Returns a JSON object:
- note: the note of a job that is queued or has succeeded.
- passed_change: the job is a read, and was claimed while an earlier change of the secret was unfinished.
- untaken: the job is still queued, and has been due for more than 30 seconds.
- abandoned: the job''s claim has lapsed.
- held_up: a queued read waits for a change, or a queued change is behind a change that has been due for more than a minute.';
CREATE FUNCTION public.sb_job_lane(store uuid, provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean, write_version text, required_ability text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$ BEGIN
    RETURN encode(sha256(convert_to(
        ROW(store, provider, payload ->> 'target_provider_type', cluster, payload ->> 'cluster_name', agent, job_type, generates,
            write_version IS NULL, required_ability)::text, 'UTF8')), 'hex');
END $$;
COMMENT ON FUNCTION public.sb_job_lane(store uuid, provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean, write_version text, required_ability text) IS 'The lane of a job: a digest of all that decides which agents may run the job. All jobs of a lane are for the same agents, so a claim
can skip a whole lane after looking at one job. The values themselves could be too long for the index sync_jobs_lanes.';
CREATE FUNCTION public.sb_keep_value_within_access() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        first_id uuid;
        seconds bigint;
        is_reveal boolean := TG_OP = 'UPDATE' AND NEW.consumed_by_user IS NOT NULL AND OLD.consumed_by_user IS NULL;
    BEGIN
        SELECT coalesce(r.access_request_id, r.id), r.access_seconds INTO first_id, seconds
        FROM access_requests r WHERE r.id = NEW.request_id AND (r.access_seconds IS NOT NULL OR r.access_request_id IS NOT NULL);
        IF NOT FOUND THEN
            RETURN NEW;
        END IF;
        IF is_reveal AND seconds IS NOT NULL AND sb_access_end(first_id) IS NULL THEN
            INSERT INTO request_accesses (request_id, started_at, ends_at)
            VALUES (first_id, NEW.consumed_at, NEW.consumed_at + seconds * interval '1 second') ON CONFLICT DO NOTHING;
            -- A locked value is being revealed or deleted. To wait for it could be a deadlock.
            UPDATE secret_wraps SET expires_at = least(expires_at, sb_access_end(first_id))
            WHERE id IN (SELECT w.id FROM secret_wraps w WHERE w.request_id = first_id AND w.id <> NEW.id AND w.shredded_at IS NULL
                         FOR UPDATE SKIP LOCKED);
        END IF;
        IF is_reveal AND sb_access_runs(first_id) IS NOT TRUE THEN
            RETURN NULL;
        END IF;
        NEW.expires_at := least(NEW.expires_at, sb_access_end(first_id));
        RETURN NEW;
    END $$;
COMMENT ON FUNCTION public.sb_keep_value_within_access() IS 'Trigger on the values of a timed access. It does three things:
1. The first reveal starts the access, by adding the row in request_accesses.
2. No value expires later than the access.
3. A reveal after the end of the access changes no row. The server treats that like the reveal of an expired value.';
CREATE FUNCTION public.sb_keep_which_votes_counted() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    UPDATE approvals a SET counted = false
    WHERE a.request_id = NEW.id
      AND NOT CASE WHEN a.decision = 'approve' THEN sb_may_vote(OLD, a.approver_id) ELSE sb_may_reject(OLD, a.approver_id) END;
    IF NEW.further_groups <> '[]' THEN
        UPDATE approvals a SET counted_for = sb_voter_groups(OLD, a.approver_id) WHERE a.request_id = NEW.id;
    END IF;
    RETURN NULL;
END $$;
COMMENT ON FUNCTION public.sb_keep_which_votes_counted() IS 'Trigger for a request that stops being pending. Records which votes count at that moment, and for which groups. So later changes of
grants do not change the request''s history. Judges by the old row, because only a pending order requires that its voters can sign.';
CREATE FUNCTION public.sb_key_times(same uuid[], keys jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    IF keys = '[]' THEN
        RETURN NULL;
    END IF;
    RETURN (
        SELECT jsonb_object_agg(name, sb_us(set_at))
        FROM (SELECT named.name, max(n.finished_at) AS set_at
              FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
                  SELECT r.target_keys, r.removed_keys, r.finished_at FROM access_requests r
                  WHERE r.secret_id = one.id AND r.status = 'executed' AND r.type = 'patch' ORDER BY r.finished_at DESC LIMIT 200) AS n
              CROSS JOIN LATERAL jsonb_array_elements_text(n.target_keys) AS named (name)
              WHERE (keys IS NULL OR jsonb_exists(keys, named.name)) AND NOT jsonb_exists(n.removed_keys, named.name)
              GROUP BY named.name) AS times);
END $$;
COMMENT ON FUNCTION public.sb_key_times(same uuid[], keys jsonb) IS 'When a request has last set each of the `keys` of a secret, as a JSON object with the microseconds of sb_us. `same` is the secret''s
sb_same_secrets. NULL as `keys` means all keys. Looks only at the last 200 executed changes of each row. NULL if no key has a time.';
CREATE FUNCTION public.sb_known_facts(s public.secrets, same uuid[], keys jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    facts jsonb := '{}';
BEGIN
    IF s.status <> 'present' AND (s.missing_at IS NOT NULL OR sb_is_in_discovered_place(s.store_id, s.kv_mount, s.secret_ref)) THEN
        same := coalesce(same, sb_same_secrets(s.id));
        facts := jsonb_build_object('is_unseen', NOT EXISTS (SELECT FROM secrets o WHERE o.id = ANY (same) AND o.status = 'present'));
    END IF;
    IF num_nonnulls(s.key_names, s.missing_at, s.changed_outside_at) = 0 THEN
        RETURN facts;
    END IF;
    same := coalesce(same, sb_same_secrets(s.id));
    IF s.changed_outside_at IS NOT NULL THEN
        facts := facts || jsonb_build_object('is_changed_outside', NOT EXISTS (SELECT FROM unnest(same) AS one (id) WHERE EXISTS (
            SELECT FROM access_requests n WHERE n.secret_id = one.id AND n.created_at > s.changed_outside_at AND n.status = 'executed'
                                            AND NOT n.deletes_secret AND NOT n.restores_secret OFFSET 0)));
    END IF;
    -- A write whose result no agent has told makes the knowledge worthless.
    IF EXISTS (SELECT FROM unnest(same) AS one (id) WHERE EXISTS (
                   SELECT FROM access_requests n WHERE n.secret_id = one.id AND n.type = 'patch' AND n.finished_at > s.known_since
                                                   AND (n.status = 'executed' OR n.outcome = 'unknown') OFFSET 0)) THEN
        RETURN facts;
    ELSIF s.missing_at IS NOT NULL THEN
        RETURN facts || jsonb_build_object('is_absent', true, 'known_at', sb_us(s.known_until),
                                           'gone_at', CASE WHEN s.status = 'missing' THEN sb_us(s.missing_at) END,
                                           'is_deleted', CASE WHEN s.status = 'missing' THEN sb_ends_with_delete(same) END);
    ELSIF s.key_names IS NULL THEN
        RETURN facts;
    END IF;
    RETURN facts || jsonb_build_object('form', s.form, 'key_names', s.key_names, 'key_count', s.key_count,
                                       'json_error', CASE WHEN s.form <> 'keys' THEN s.json_error END,
                                       'known_at', sb_us(s.keys_known_at), 'set_at', sb_key_times(same, keys));
END $$;
COMMENT ON FUNCTION public.sb_known_facts(s public.secrets, same uuid[], keys jsonb) IS 'What the server knows of the secret `s`, as JSON for domain::SecretFacts: whether the secret is absent or was changed outside, and
which keys the secret has. Leaves out the keys and `is_absent` if a change may have written since an agent has last seen the secret.
`s` must not be a merged row. `same` is its sb_same_secrets, or NULL to have them read. `keys` is passed to sb_key_times.';
CREATE FUNCTION public.sb_lacks_values(request public.access_requests) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $_$ SELECT request.asked_values <> '[]' AND request.asked_values @? '$[*] ? (!exists(@.entered_at))' $_$;
COMMENT ON FUNCTION public.sb_lacks_values(request public.access_requests) IS 'Whether the request has asked somebody for a value that is not entered yet.';
CREATE FUNCTION public.sb_leave_out_gone_channel() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM gone_channels g WHERE g.channel = NEW.channel) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;
COMMENT ON FUNCTION public.sb_leave_out_gone_channel() IS 'Trigger that drops a new message if the channel is in gone_channels, because its receiver has answered with the status 410.';
CREATE TABLE public.idempotency_keys (
    identity text NOT NULL,
    method text NOT NULL,
    path text NOT NULL,
    key text NOT NULL,
    fingerprint bytea NOT NULL,
    status integer NOT NULL,
    answer text,
    resource_id text DEFAULT ''::text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    entity_tag text DEFAULT ''::text NOT NULL
);
CREATE FUNCTION public.sb_lock_idempotency_key(caller text, call_method text, call_path text, call_key text, wait_ms bigint) RETURNS SETOF public.idempotency_keys
    LANGUAGE plpgsql
    AS $$
DECLARE
    lock_id bigint := hashtextextended(jsonb_build_array(caller, call_method, call_path, call_key)::text, 1);
BEGIN
    IF NOT pg_try_advisory_xact_lock(lock_id) THEN
        PERFORM set_config('lock_timeout', wait_ms::text, true);
        PERFORM pg_advisory_xact_lock(lock_id);
        SET LOCAL lock_timeout TO DEFAULT;
    END IF;
    RETURN QUERY SELECT * FROM idempotency_keys k
                 WHERE k.identity = caller AND k.method = call_method AND k.path = call_path AND k.key = call_key AND k.expires_at > now();
END $$;
COMMENT ON FUNCTION public.sb_lock_idempotency_key(caller text, call_method text, call_path text, call_key text, wait_ms bigint) IS 'Locks a caller''s Idempotency-Key until the end of the transaction. Returns the stored response for that key, unless there is none or
the response has expired. Fails with the SQL state 55P03 if another call holds the lock for longer than `wait_ms`.';
CREATE FUNCTION public.sb_looks(first_id uuid) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN NEXT first_id;
        RETURN QUERY
        SELECT look.id FROM access_requests f JOIN access_requests look ON look.requester_id = f.requester_id AND look.created_at >= f.created_at
        WHERE f.id = first_id AND look.access_request_id = first_id;
    END $$;
COMMENT ON FUNCTION public.sb_looks(first_id uuid) IS 'The IDs of all requests of a timed access: `first_id`, which has asked for the access, and each repeated read ("look") within
the access.';
CREATE FUNCTION public.sb_lookup_key(scope jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT left(coalesce('p' || (scope ->> 'project_id'), 'f' || lower(scope ->> 'secret_ref_prefix' COLLATE "C"),
                         's' || (scope ->> 'cluster_name'), ''), 100)
$$;
COMMENT ON FUNCTION public.sb_lookup_key(scope jsonb) IS 'The key under which an index has a grant''s scope or a policy''s selector: the project, or else the prefix, or else the store, or else
an empty text. Keys only narrow a search, so they may ignore case and are cut to 100 characters. The scope itself decides.';
CREATE FUNCTION public.sb_lookup_keys(project uuid, ref text, store_names jsonb) RETURNS text[]
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$ DECLARE
    folder text := left('f' || lower(ref COLLATE "C"), 100);
    keys text[] := ARRAY['', 'p' || project];
BEGIN
    FOR size IN 2 .. length(folder) LOOP
        keys := array_append(keys, left(folder, size));
    END LOOP;
    FOR place IN 0 .. jsonb_array_length(store_names) - 1 LOOP
        keys := array_append(keys, left('s' || (store_names ->> place), 100));
    END LOOP;
    RETURN keys;
END $$;
COMMENT ON FUNCTION public.sb_lookup_keys(project uuid, ref text, store_names jsonb) IS 'The sb_lookup_key of every scope and selector that could cover a secret. `ref` is the secret''s path. `store_names` is a JSON list
with the name and the aliases of the secret''s store.';
CREATE FUNCTION public.sb_may_reject(request public.access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    SELECT CASE WHEN request.order_agent_id IS NULL THEN sb_may_vote(request, voter) ELSE sb_groups_by_grants(request, voter) <> 0 END
$$;
COMMENT ON FUNCTION public.sb_may_reject(request public.access_requests, voter uuid) IS 'Whether the voter may reject the request. The rule is that of sb_may_vote, except for a locked secret. There the grants are enough,
because a rejection needs no signature.';
CREATE FUNCTION public.sb_may_review(request public.access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
        RETURN person <> request.requester_id
           AND EXISTS (SELECT FROM emergencies e WHERE e.request_id = request.id AND e.reviewed_at IS NULL AND e.user_id <> person)
           AND sb_may_vote(request, person);
    END $$;
COMMENT ON FUNCTION public.sb_may_review(request public.access_requests, person uuid) IS 'Whether the person may close the open review of the request''s emergency. The person must be allowed to vote on the request, and must
be neither the requester nor the user who has approved the emergency.';
CREATE FUNCTION public.sb_may_use_emergency(request public.access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN EXISTS (SELECT FROM held_roles g JOIN users u ON u.id = g.user_id
                   WHERE g.user_id = person AND g.role_id = request.emergency_role_id AND sb_scope_covers(g.scope, request)
                     AND u.enabled AND u.kind = 'person')
       AND (request.order_agent_id IS NULL OR request.status <> 'pending' OR person = ANY (sb_signers(request, 'emergency')));
END $$;
COMMENT ON FUNCTION public.sb_may_use_emergency(request public.access_requests, person uuid) IS 'Whether the person may approve the request as an emergency. The person must be enabled, and have the request''s emergency role in
a scope that covers the request. For a pending request for a locked secret, the lock file must also name the person for emergencies.';
CREATE FUNCTION public.sb_may_vote(request public.access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$ SELECT sb_voter_groups(request, voter) <> 0 $$;
COMMENT ON FUNCTION public.sb_may_vote(request public.access_requests, voter uuid) IS 'Whether the voter''s approval counts for any group of the request (sb_voter_groups). Does not check whether the request is still
pending, or whether the voter has already voted.';
CREATE FUNCTION public.sb_member_needs_votes(member public.access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN sb_is_set_full(member) AND (member.type = 'read' OR NOT sb_has_approvals(member));
END $$;
COMMENT ON FUNCTION public.sb_member_needs_votes(member public.access_requests) IS 'Whether a pending member of a set belongs in inboxes. It doesn''t until the set is full, or while it only waits for other members.';
CREATE FUNCTION public.sb_name_key(name text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
    SELECT btrim(normalize(regexp_replace(regexp_replace(name,
        '[\u00AD\u034F\u061C\u115F\u1160\u17B4\u17B5\u180B-\u180F\u200B-\u200F\u202A-\u202E\u2060-\u206F\u3164\uFE00-\uFE0F\uFEFF\uFFA0\uFFF0-\uFFF8\U0001BCA0-\U0001BCA3\U0001D173-\U0001D17A\U000E0000-\U000E0FFF]',
        '', 'g'),
        '[\u00A0\u1680\u2000-\u200A\u202F\u205F\u2800\u3000]', ' ', 'g'), NFC))
    $$;
COMMENT ON FUNCTION public.sb_name_key(name text) IS 'The form in which unique indexes compare names, so that names which look alike count as one name. Removes invisible characters, turns
each kind of blank into a space, composes accents (NFC), and trims spaces at both ends.';
CREATE FUNCTION public.sb_naming_stores(wanted uuid[]) RETURNS json
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    AS $$ DECLARE
    found_stores json;
BEGIN
    -- A few stores cost less than the choice among them.
    SELECT json_agg(named) INTO found_stores FROM named_stores named
    WHERE array_position(wanted, NULL) IS NOT NULL OR NOT EXISTS (SELECT FROM stores OFFSET 5);
    IF found_stores IS NOT NULL THEN
        RETURN found_stores;
    END IF;
    RETURN (SELECT json_agg(named) FROM named_stores named WHERE named.id = ANY (ARRAY(
                SELECT n.store_id FROM store_names n
                WHERE n.name = ANY (ARRAY(SELECT unnest(ARRAY['', s.name, s.provider_type]) FROM stores s WHERE s.id = ANY (wanted)))
                UNION ALL (SELECT id FROM stores WHERE NOT is_forgotten LIMIT 2))));
END $$;
COMMENT ON FUNCTION public.sb_naming_stores(wanted uuid[]) IS 'The rows of named_stores that the server needs to write the names of secrets in the stores `wanted`, as a JSON list. Such a name
depends on the secret''s store, on the stores that could be mistaken for that store, and on whether any second store exists
(shared/api/secret_name.h). May return more stores. Returns all stores if `wanted` contains a NULL.';
CREATE FUNCTION public.sb_notify_of_request() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        happened text := CASE WHEN TG_OP = 'INSERT' THEN 'submitted' ELSE NEW.status END;
    BEGIN
        -- Approvers are asked only if they can vote. The server asks them when it takes the last missing value, or the last member of a set.
        IF happened = 'submitted' AND (NEW.min_approvers = 0 OR sb_lacks_values(NEW)
                                       OR NEW.set_id IS NOT NULL AND (NEW.corrects_id IS NULL OR NOT sb_is_set_full(NEW))) THEN
            RETURN NULL;
        END IF;
        -- A set that never became full was never announced, so only its requester is told that it has ended.
        IF NEW.set_id IS NULL OR happened NOT IN ('cancelled', 'expired', 'rejected') OR sb_is_set_full(NEW) THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, told.channel
            FROM jsonb_array_elements_text(NEW.notification_channels) AS told (channel)
            WHERE told.channel NOT IN ('email:requester', 'email:approvers')
            ON CONFLICT DO NOTHING;
        END IF;
        -- Requesters know that they have submitted. Service accounts have no mailbox.
        IF happened <> 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:requester') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id = NEW.requester_id AND u.enabled AND u.kind = 'person'
            ON CONFLICT DO NOTHING;
        END IF;
        IF happened = 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:approvers') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id IN (SELECT sb_some_approvers(NEW, 50))
            ON CONFLICT DO NOTHING;
        END IF;
        RETURN NULL;
    END $$;
COMMENT ON FUNCTION public.sb_notify_of_request() IS 'Trigger that queues the messages about a new request or a new status, in the same transaction, so that no service can forget them.
Each channel of the request gets a message. `email:approvers` gets only the submission, for up to 50 people of each group.
`email:requester` gets all but the submission. No submission is announced if the request needs no votes or still lacks a value.
Of the members of a set, only a correction in a full set is announced here. If a set ends before it''s full, only its requester is told.';
CREATE FUNCTION public.sb_notify_of_withdrawal() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        -- Whoever was asked for a decision learns that none is needed. Webhooks are for programs, which know a closed list of events.
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT NEW.id, 'cancelled', o.channel
        FROM notification_outbox o
        WHERE o.request_id = NEW.id AND o.event = 'submitted' AND NOT starts_with(o.channel, 'webhook:')
        ON CONFLICT DO NOTHING;
        RETURN NULL;
    END $$;
COMMENT ON FUNCTION public.sb_notify_of_withdrawal() IS 'Trigger for a withdrawn request. Queues a message for each channel that had a message about the submission, except for webhooks.';
CREATE FUNCTION public.sb_order_signers(request public.access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN jsonb_build_object(
        'approve', ARRAY(SELECT signer FROM unnest(sb_signers(request, 'approve')) AS signer WHERE sb_groups_by_grants(request, signer) <> 0),
        'emergency', sb_signers(request, 'emergency'));
END $$;
COMMENT ON FUNCTION public.sb_order_signers(request public.access_requests) IS 'Who can sign the order of a pending request, as two JSON lists of user IDs. `approve` has the signers whose grants also allow a vote.
`emergency` has all signers that the lock file names for emergencies, whatever their grants.';
CREATE FUNCTION public.sb_pass_on_look() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$ BEGIN
        EXECUTE format('
            UPDATE %1$I SET looks_like_older = false
            WHERE id = (SELECT t.id FROM %1$I t
                        WHERE t.looks_like_older AND sb_name_key(t.name) = sb_name_key($1.name) %2$s
                        ORDER BY t.created_at, t.id LIMIT 1)', TG_TABLE_NAME, TG_ARGV[0]) USING OLD;
        RETURN NULL;
    END $_$;
COMMENT ON FUNCTION public.sb_pass_on_look() IS 'Trigger for a deleted row with a name. Old data can have several names with the same sb_name_key. Only the oldest of these rows is in
the unique index, and the others are marked `looks_like_older`. When the oldest row goes, this trigger clears the mark of the next row,
so that the index still refuses new names that look alike. The trigger''s argument is a further SQL condition on the next row.';
CREATE TABLE public.environment_targets (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    environment_id uuid NOT NULL,
    provider_type text NOT NULL,
    cluster_name text,
    kv_mount text,
    secret_ref_prefix text NOT NULL
);
CREATE TABLE public.environment_watches (
    environment_id uuid NOT NULL,
    max_age_seconds bigint DEFAULT 0 NOT NULL,
    outside_changes boolean DEFAULT false NOT NULL,
    notification_channels jsonb DEFAULT '[]'::jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    told jsonb DEFAULT '{}'::jsonb NOT NULL,
    told_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    is_by_protect boolean DEFAULT false NOT NULL,
    CONSTRAINT environment_watches_max_age_seconds_check CHECK ((max_age_seconds >= 0))
);
CREATE TABLE public.store_aliases (
    provider_type text NOT NULL,
    name text NOT NULL,
    store_id uuid NOT NULL
);
CREATE TABLE public.stores (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    provider_type text NOT NULL,
    name text NOT NULL,
    default_mount text,
    default_mount_since timestamp with time zone,
    auto_discover boolean DEFAULT true NOT NULL,
    last_discovery_at timestamp with time zone,
    discovery_note text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    discover_interval_seconds integer,
    is_forgotten boolean DEFAULT false NOT NULL
);
CREATE VIEW public.store_targets AS
 SELECT t.id,
    t.environment_id,
    t.provider_type,
    COALESCE(s.name, t.cluster_name) AS cluster_name,
    t.kv_mount,
    t.secret_ref_prefix
   FROM (public.environment_targets t
     LEFT JOIN (public.store_aliases a
     JOIN public.stores s ON (((s.id = a.store_id) AND (NOT s.is_forgotten)))) ON (((a.provider_type = t.provider_type) AND (a.name = t.cluster_name))));
COMMENT ON VIEW public.store_targets IS 'The targets of environments, with an alias of a store replaced by the store''s present name. An alias of a forgotten store stays,
because a request for that store has only the name that was typed.';
CREATE VIEW public.secret_claims AS
 SELECT s.id AS secret_id,
    t.environment_id,
    t.secret_ref_prefix,
    (((length(t.secret_ref_prefix) * 4) + (((t.cluster_name IS NOT NULL))::integer * 2)) + ((t.kv_mount IS NOT NULL))::integer) AS claim_rank
   FROM (public.store_targets t
     JOIN public.secrets s ON (((s.secret_ref ~>=~ t.secret_ref_prefix) AND (s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))))))
  WHERE ((s.provider_type = t.provider_type) AND ((t.cluster_name IS NULL) OR (t.cluster_name = s.cluster_name)) AND ((t.kv_mount IS NULL) OR (t.kv_mount = s.kv_mount)) AND (s.status <> 'unknown'::text));
COMMENT ON VIEW public.secret_claims IS 'Each secret with each target that matches the secret. Leaves out rows with the status `unknown`, such as secrets that only a request
has named. The highest `claim_rank` wins: the longest prefix, then a target that names a store, then a target that names a mount.
The same rule as domain::winningClaim.';
CREATE VIEW public.secret_environments AS
 SELECT DISTINCT ON (secret_claims.secret_id) secret_claims.secret_id,
    secret_claims.environment_id
   FROM public.secret_claims
  ORDER BY secret_claims.secret_id, secret_claims.claim_rank DESC;
COMMENT ON VIEW public.secret_environments IS 'The environment of each secret that a target matches: that of the winning target in secret_claims.';
CREATE VIEW public.placed_secrets AS
 SELECT s.id AS secret_id,
    e.environment_id,
    public.sb_due_at(s.*, w.max_age_seconds) AS due_at
   FROM ((public.secrets s
     LEFT JOIN public.secret_environments e ON ((e.secret_id = s.id)))
     LEFT JOIN public.environment_watches w USING (environment_id));
COMMENT ON VIEW public.placed_secrets IS 'Every secret with its environment (secret_environments) and its due date (sb_due_at). Both can be NULL.';
CREATE FUNCTION public.sb_placed_secrets(ids uuid[]) RETURNS SETOF public.placed_secrets
    LANGUAGE plpgsql STABLE ROWS 20
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    sizes integer[];
BEGIN
    IF cardinality(ids) > 1000 AND cardinality(ids) > (SELECT reltuples / 10 FROM pg_class WHERE oid = 'secrets'::regclass) THEN
        RETURN QUERY SELECT * FROM placed_secrets;
    ELSIF cardinality(ids) > 0 THEN
        sizes := sb_prefix_lengths();
        RETURN QUERY
        SELECT s.id, winner.environment_id, sb_due_at(s, winner.max_age_seconds)
        FROM secrets s LEFT JOIN LATERAL (
            SELECT c.environment_id, (SELECT w.max_age_seconds FROM environment_watches w WHERE w.environment_id = c.environment_id)
            FROM secret_claims c
            WHERE c.secret_id = s.id AND c.secret_ref_prefix = ANY (ARRAY(SELECT left(s.secret_ref, size) FROM unnest(sizes) AS size))
            ORDER BY c.claim_rank DESC LIMIT 1) AS winner ON true
        WHERE s.id = ANY (ids);
    END IF;
END $$;
COMMENT ON FUNCTION public.sb_placed_secrets(ids uuid[]) IS 'The rows of placed_secrets for the secrets `ids`, without working out the other secrets. For very many IDs, the function returns
all secrets, so callers must join or filter the result.';
CREATE FUNCTION public.sb_places_at(places jsonb, mount text, ref text) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $$ BEGIN
    RETURN CASE WHEN places IS NOT NULL THEN to_jsonb(ARRAY(
        SELECT place FROM jsonb_array_elements(places) AS place
        WHERE (place ->> 'kv_mount' = mount) IS NOT FALSE
          AND starts_with(ref, sb_folded_name(place ->> 'provider_type', coalesce(place ->> 'secret_ref_prefix', ''))))) END;
END $$;
COMMENT ON FUNCTION public.sb_places_at(places jsonb, mount text, ref text) IS 'The entries in `places` of a lock file that cover the secret with this mount and path, as a JSON list. NULL if `places` is NULL.
Entries do not overlap, so the list has several only if the mount is not known.';
CREATE FUNCTION public.sb_plan_reminder() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        INSERT INTO request_reminders VALUES (NEW.id, now() + NEW.remind_after_seconds * interval '1 second');
        RETURN NULL;
    END $$;
COMMENT ON FUNCTION public.sb_plan_reminder() IS 'Trigger for a new request that needs votes, and whose workflow wants a reminder. Records when the approvers are to be reminded.';
CREATE FUNCTION public.sb_position(transaction_id xid8) RETURNS xid8
    LANGUAGE sql STABLE
    RETURN transaction_id;
COMMENT ON FUNCTION public.sb_position(transaction_id xid8) IS 'The position in the audit trail for the events of a transaction. At first, the position is the transaction''s ID. After a move to
a PostgreSQL with lower IDs, `sb-server migrate` replaces this function by one that adds a constant. So new events still follow old ones.';
CREATE FUNCTION public.sb_prefix_lengths() RETURNS integer[]
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN ARRAY(
        WITH RECURSIVE used (size) AS (
            SELECT min(length(secret_ref_prefix)) FROM environment_targets
            UNION ALL
            SELECT (SELECT min(length(t.secret_ref_prefix)) FROM environment_targets t WHERE length(t.secret_ref_prefix) > used.size)
            FROM used WHERE used.size IS NOT NULL)
        SELECT size FROM used WHERE size IS NOT NULL);
END $$;
COMMENT ON FUNCTION public.sb_prefix_lengths() IS 'The different lengths of the prefixes of all targets. To find a secret''s targets, sb_placed_secrets looks up only the beginnings of
the secret''s path that have these lengths.';
CREATE FUNCTION public.sb_quorum(request public.access_requests, most_named integer) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
    given integer[] := sb_approvals(request);
    lacking record := sb_shortfall(request, given);
    one record;
    person record;
    flags integer;
    people jsonb;
    listed jsonb := '[]';
    seen uuid[] := '{}';
    possible integer[] := given;
BEGIN
    FOR one IN SELECT g.*, (SELECT count(*) FROM unnest(given) AS voter WHERE voter & g.flag <> 0) AS approvals FROM sb_groups(request) g LOOP
        people := '[]';
        IF request.status = 'pending' AND one.flag & lacking.flags <> 0 THEN
            FOR person IN
                SELECT h.user_id AS id, (SELECT coalesce(nullif(u.display_name, ''), u.email) FROM users u WHERE u.id = h.user_id) AS name
                FROM sb_role_holders(request, one.role_id) h
                WHERE h.user_id <> ALL (ARRAY(SELECT a.approver_id FROM approvals a WHERE a.request_id = request.id))
                ORDER BY 2, 1
            LOOP
                flags := sb_voter_groups(request, person.id);
                CONTINUE WHEN flags = 0;
                people := people || to_jsonb(person.name);
                IF person.id <> ALL (seen) THEN
                    seen := seen || person.id;
                    possible := possible || flags;
                END IF;
                EXIT WHEN jsonb_array_length(people) >= greatest(most_named, lacking.missing);
            END LOOP;
        END IF;
        listed := listed || jsonb_build_object('role_id', one.role_id, 'role_name', one.role_name, 'needed', one.needed, 'people', people,
                                               'approvals', one.approvals);
    END LOOP;
    RETURN jsonb_build_object(
        'groups', listed, 'missing', lacking.missing, 'open', lacking.flags,
        'unreachable', CASE WHEN request.status = 'pending' THEN (sb_shortfall(request, possible)).flags ELSE 0 END);
END $$;
COMMENT ON FUNCTION public.sb_quorum(request public.access_requests, most_named integer) IS 'The state of the votes, for people to read. sb_is_complete makes the decision. Returns a JSON object:
- groups: each group with its role, the approvals that it needs and has, and `people` who can still vote. Only a pending request
  has people, and only in groups that lack an approval: up to `most_named` names, or up to `missing` if that is more.
- missing, open: `missing` and `flags` of sb_shortfall.
- unreachable: the groups that have too few people to reach the quorum, as a sum of the flags of sb_groups.';
CREATE FUNCTION public.sb_refuse_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF TG_OP = 'DELETE' THEN
            IF OLD.occurred_at < nullif(pg_catalog.current_setting('sb.archive_before', true), '')::timestamptz
               AND pg_catalog.pg_has_role((SELECT relowner FROM pg_catalog.pg_class WHERE oid = TG_RELID), 'USAGE') THEN
                RETURN OLD;
            END IF;
        END IF;
        RAISE EXCEPTION '% on % is refused: audit rows are append-only', TG_OP, TG_TABLE_NAME USING ERRCODE = 'insufficient_privilege';
    END $$;
COMMENT ON FUNCTION public.sb_refuse_change() IS 'Trigger that refuses to update, delete or truncate audit events. The one exception is for `sb-server archive`: the table''s owner may
delete events from before the time in the setting sb.archive_before. Anybody can change that setting, so the owner is required too.';
CREATE FUNCTION public.sb_report_of(stores jsonb, provider text, name text) RETURNS jsonb
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $_$
    SELECT jsonb_path_query_first(stores, '$[*] ? (@.provider_type == $type && (@.cluster_name == $name || $name == "" && !exists(@.cluster_name)))',
                                  jsonb_build_object('type', provider, 'name', name))
$_$;
COMMENT ON FUNCTION public.sb_report_of(stores jsonb, provider text, name text) IS 'The entry for one store in the list `stores` that an agent has reported, or NULL. `name` is the agent''s own name for the store.
An empty name also finds an entry without a name.';
CREATE FUNCTION public.sb_requester_has_access(r public.access_requests, keys text[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO '$user', 'public'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(r.secret_id);
BEGIN
    RETURN EXISTS (
        SELECT FROM access_requests f
        WHERE f.access_seconds IS NOT NULL AND f.requester_id = r.requester_id AND f.secret_id = ANY (same)
          AND (f.target_keys = '[]' OR jsonb_exists_any(f.target_keys, keys)
               OR r.target_provider_config @> '{"wholeValue": true}' OR f.target_provider_config @> '{"wholeValue": true}')
          AND coalesce(sb_access_runs(f.id), f.status = 'approved' OR f.status = 'executed' AND EXISTS (
              SELECT FROM secret_wraps w WHERE w.request_id = f.id AND w.shredded_at IS NULL AND w.expires_at > now())));
END $$;
COMMENT ON FUNCTION public.sb_requester_has_access(r public.access_requests, keys text[]) IS 'Whether the requester of `r` has a timed access to one of these keys of the same secret. An access counts while it runs, and also
while it is approved and a reveal can still start it. A request for the whole value counts as a request for every key.';
CREATE FUNCTION public.sb_rights_of_login(session_id uuid, token_id uuid) RETURNS TABLE(token_permissions jsonb, grant_id uuid, role_id uuid, role_name text, permissions jsonb, scope jsonb, ends_at timestamp with time zone)
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF token_id IS NOT NULL THEN
        RETURN QUERY SELECT t.permissions, g.id, r.id, r.name, r.permissions, g.scope, g.ends_at
                     FROM api_tokens t JOIN users u ON u.id = t.user_id
                     LEFT JOIN held_roles g ON g.user_id = u.id LEFT JOIN roles r ON r.id = g.role_id
                     WHERE t.id = token_id AND t.revoked_at IS NULL AND t.expires_at > now() AND u.enabled;
    ELSE
        RETURN QUERY SELECT NULL::jsonb, g.id, r.id, r.name, r.permissions, g.scope, g.ends_at
                     FROM sessions s JOIN users u ON u.id = s.user_id
                     LEFT JOIN held_roles g ON g.user_id = u.id LEFT JOIN roles r ON r.id = g.role_id
                     WHERE s.id = session_id AND s.revoked_at IS NULL AND s.expires_at > now() AND u.enabled AND u.kind = 'person';
    END IF;
END $$;
COMMENT ON FUNCTION public.sb_rights_of_login(session_id uuid, token_id uuid) IS 'The grants of the user who owns the API token, or without a token the session. A user without grants gets one row without a grant.
Returns no row if the token or session has ended, or if the user is disabled. A session counts only for a person.';
CREATE FUNCTION public.sb_role_holders(request public.access_requests, wanted uuid) RETURNS TABLE(user_id uuid)
    LANGUAGE plpgsql STABLE ROWS 20
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    AS $$ DECLARE
    signers uuid[];
    keys text[];
BEGIN
    IF request.order_agent_id IS NOT NULL AND request.status = 'pending' THEN
        signers := sb_signers(request, 'approve');
        IF wanted = request.emergency_role_id THEN
            signers := signers || sb_signers(request, 'emergency');
        END IF;
        RETURN QUERY
        SELECT DISTINCT g.user_id
        FROM unnest(signers) AS one (id) CROSS JOIN LATERAL (SELECT * FROM held_roles h WHERE h.user_id = one.id OFFSET 0) AS g
        WHERE coalesce(g.role_id = wanted, (SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = g.role_id))
          AND sb_scope_covers(g.scope, request);
        RETURN;
    END IF;
    keys := sb_lookup_keys(request.project_id, request.effective_ref,
                           coalesce(sb_store_names(request.store_id), jsonb_build_array(request.cluster_name)));
    IF wanted IS NOT NULL THEN
        -- For a list of keys, PostgreSQL would read all grants of the role if most roles have few.
        RETURN QUERY
        SELECT DISTINCT g.user_id
        FROM unnest(keys) AS one (key) CROSS JOIN LATERAL (
            SELECT * FROM held_roles h WHERE sb_lookup_key(h.scope) COLLATE "C" = one.key AND h.role_id = wanted OFFSET 0) AS g
        WHERE sb_scope_covers(g.scope, request);
        RETURN;
    END IF;
    -- Steps through the index from one role to the next. So neither thousands of developers nor hundreds of roles are read.
    -- Only user_roles_by_lookup_key has the order of the pair, so no other index competes (tst_holder_plans).
    RETURN QUERY
    WITH RECURSIVE granted (key, role_id) AS (
        SELECT unnest(keys) COLLATE "C", '00000000-0000-0000-0000-000000000000'::uuid
        UNION ALL
        SELECT granted.key, further.role_id FROM granted CROSS JOIN LATERAL (
            SELECT sb_lookup_key(u.scope) COLLATE "C" AS key, u.role_id FROM user_roles u
            WHERE (sb_lookup_key(u.scope) COLLATE "C", u.role_id) > (granted.key, granted.role_id)
            ORDER BY 1, 2 LIMIT 1) AS further
        WHERE further.key = granted.key)
    SELECT DISTINCT g.user_id
    FROM granted CROSS JOIN LATERAL (
        SELECT * FROM held_roles h WHERE sb_lookup_key(h.scope) COLLATE "C" = granted.key AND h.role_id = granted.role_id OFFSET 0) AS g
    WHERE granted.role_id <> '00000000-0000-0000-0000-000000000000'
      AND (SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = granted.role_id)
      AND sb_scope_covers(g.scope, request);
END $$;
COMMENT ON FUNCTION public.sb_role_holders(request public.access_requests, wanted uuid) IS 'The users who have the role `wanted` in a scope that covers the request. If `wanted` is NULL, any role with the permission
secret.approve counts. While a request for a locked secret is pending, only users who can sign its order are returned.
These users are only candidates: callers must still ask sb_may_vote or sb_may_use_emergency.';
CREATE FUNCTION public.sb_same_secrets(wanted uuid) RETURNS uuid[]
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$ BEGIN
    RETURN ARRAY(SELECT same_id FROM same_secrets WHERE secret_id = wanted);
END $$;
COMMENT ON FUNCTION public.sb_same_secrets(wanted uuid) IS 'The IDs of all rows that may be the same secret as `wanted`, including `wanted` itself. The view same_secrets has the rule.';
CREATE FUNCTION public.sb_scope_covers(scope jsonb, request public.access_requests) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    SELECT scope = '{}'::jsonb OR (
        (request.kv_mount IS NULL OR request.is_default_mount OR jsonb_exists(scope, 'kv_mount')
         OR (request.is_owned AND jsonb_exists_any(scope, '{project_id,environment,environment_type}')))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', request.project_id::text,
            'environment', nullif(request.environment, ''),
            'environment_type', request.environment_type,
            'provider_type', nullif(request.target_provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(request.effective_ref, sb_folded_name(
                                               request.target_provider_type, nullif(scope ->> 'secret_ref_prefix', '')))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', CASE WHEN request.store_id IS NULL THEN nullif(request.cluster_name, '')
                                 WHEN coalesce(scope ->> 'cluster_name', '') = '' THEN NULL
                                 WHEN jsonb_exists(sb_store_names(request.store_id), scope ->> 'cluster_name') THEN scope ->> 'cluster_name' END,
            'kv_mount', nullif(request.kv_mount, '')])))
$$;
COMMENT ON FUNCTION public.sb_scope_covers(scope jsonb, request public.access_requests) IS 'Whether a grant with this scope covers the request''s secret. An empty scope covers every secret. Otherwise each part of the scope
must match. The store matches by its name or an alias. While the request has no store, the name that was typed counts.
A mount other than the default mount is covered in only two cases:
1. The scope names that mount.
2. The scope names a project, an environment or a type of environment, and a target of the environment has the secret (is_owned).';
CREATE FUNCTION public.sb_scope_key(scope jsonb) RETURNS bytea
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT sha256(convert_to(scope::text, 'UTF8')) $$;
COMMENT ON FUNCTION public.sb_scope_key(scope jsonb) IS 'A digest of a scope, for the unique indexes of grants. The scope itself may be too long for an index.';
CREATE FUNCTION public.sb_secret_facts(wanted uuid, keys jsonb, same uuid[] DEFAULT NULL::uuid[]) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (
        SELECT CASE WHEN s.merged_into IS NOT NULL THEN sb_secret_facts(s.merged_into, keys)
                    ELSE sb_known_facts(s, same, keys) || jsonb_build_object('is_refreshing', EXISTS (
                        SELECT FROM sync_jobs j WHERE j.discover_target = 'secret:' || s.id AND j.status IN ('queued', 'claimed')
                                                  AND j.created_at > now() - interval '1 minute')) END
        FROM secrets s WHERE s.id = wanted);
END $$;
COMMENT ON FUNCTION public.sb_secret_facts(wanted uuid, keys jsonb, same uuid[]) IS 'The sb_known_facts of the secret `wanted`, or of the row into which that secret was merged. Adds `is_refreshing`: a job that asks
an agent for the secret''s keys is open, and less than a minute old.';
CREATE FUNCTION public.sb_secret_id(wanted uuid) RETURNS uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT coalesce(s.merged_into, s.id) FROM secrets s WHERE s.id = wanted);
END $$;
COMMENT ON FUNCTION public.sb_secret_id(wanted uuid) IS 'The ID that a secret has today: the ID of the row into which the row `wanted` was merged, or else `wanted` itself.';
CREATE FUNCTION public.sb_serves_unknown_store(agent public.agents, provider text, wanted text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    IF agent.linked_stores IS NOT NULL OR agent.status = 'revoked' OR provider <> ALL (agent.scope_providers)
       OR wanted <> ALL (agent.scope_clusters) THEN
        RETURN false;
    END IF;
    RETURN wanted IS NULL
        OR NOT EXISTS (SELECT FROM store_names n WHERE n.provider_type = provider AND n.name = wanted)
           AND (agent.scope_clusters IS NOT NULL OR NOT EXISTS (
               SELECT FROM agents o WHERE wanted = ANY (o.scope_clusters) AND (provider = ANY (o.scope_providers)) IS NOT FALSE));
END $$;
COMMENT ON FUNCTION public.sb_serves_unknown_store(agent public.agents, provider text, wanted text) IS 'Whether the agent may get a job that has no store, but only a provider type and perhaps the name `wanted`. Only an agent that has never
reported its stores may, because such an agent reads the name itself. The agent must not be revoked, and its scope must allow the job.
No store may have the name. And an agent without names in its scope gets no name for which another agent was created.';
CREATE FUNCTION public.sb_set_members(wanted uuid) RETURNS SETOF public.access_requests
    LANGUAGE sql STABLE
    AS $$
    SELECT * FROM access_requests m
    WHERE m.set_id = wanted
      AND (m.corrected_by_id IS NULL OR (SELECT n.set_id FROM access_requests n WHERE n.id = m.corrected_by_id) IS NULL)
$$;
COMMENT ON FUNCTION public.sb_set_members(wanted uuid) IS 'The current members of a set, without the requests that corrections have replaced. A server that doesn''t know about sets puts a
correction outside the set. The corrected request then remains a member, and counts as withdrawn.';
CREATE FUNCTION public.sb_shortfall(request public.access_requests, voters integer[], OUT missing integer, OUT flags integer) RETURNS record
    LANGUAGE plpgsql IMMUTABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
        SELECT (SELECT coalesce(sum(g.needed), 0) FROM sb_groups(request) g WHERE g.flag & combination <> 0)
               - (SELECT count(*) FROM unnest(voters) AS voter WHERE voter & combination <> 0), combination
        INTO missing, flags
        FROM generate_series(0, 7) AS combination
        ORDER BY 1 DESC, 2
        LIMIT 1;
    END $$;
COMMENT ON FUNCTION public.sb_shortfall(request public.access_requests, voters integer[], OUT missing integer, OUT flags integer) IS 'How far the approvals are from the quorum. `voters` has the groups of each voter, as sb_approvals returns them. A voter who is in
several groups counts for only one group. Returns:
- missing: how many more approvals the request needs. 0 means that the quorum is reached.
- flags: the groups from which one more voter would lower `missing`, as a sum of the flags of sb_groups.
For each combination of groups, the function subtracts the voters in these groups from the approvals that the groups need.
By Hall''s marriage theorem, the largest difference is the number of missing approvals.';
CREATE FUNCTION public.sb_signers(request public.access_requests, list text) RETURNS uuid[]
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    names jsonb;
BEGIN
    SELECT lower((sb_places_at(l.places, coalesce(request.kv_mount, l.default_mount), request.effective_ref) -> 0 -> list)::text)::jsonb
    INTO names FROM sb_store_locks(request.store_id, request.target_provider_type, request.cluster_name, ARRAY[request.order_agent_id]) l;
    RETURN ARRAY(
        SELECT u.id FROM agent_locks l CROSS JOIN LATERAL jsonb_each(nullif(l.content -> 'people', 'null')) AS person
        CROSS JOIN LATERAL (SELECT id FROM users WHERE email = lower(person.key) OFFSET 0) AS u
        WHERE l.agent_id = request.order_agent_id AND jsonb_exists(names, lower(person.key)) AND person.value NOT IN ('[]', 'null')
          AND CASE WHEN list = 'emergency' THEN true
                   WHEN (SELECT decision FROM approvals WHERE request_id = request.id AND approver_id = u.id) = 'approve'
                   THEN sb_is_signed_with(request.signatures, person.value)
                   ELSE u.id <> request.requester_id END);
END $$;
COMMENT ON FUNCTION public.sb_signers(request public.access_requests, list text) IS 'The users whose signature on the request''s order its agent would accept. `list` names a list of the lock file: ''approve'' or
''emergency''. A user needs a key in that file. For ''approve'', a user who has already approved counts only if the file still has the key
of that signature, because nobody votes twice. The requester is left out of ''approve'', unless the requester has approved in that way.';
CREATE FUNCTION public.sb_some_approvers(request public.access_requests, most integer) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE ROWS 10
    AS $$ DECLARE
        one record;
        chosen uuid[] := '{}';
    BEGIN
        FOR one IN SELECT * FROM sb_groups(request) LOOP
            chosen := chosen || ARRAY(
                SELECT candidate.user_id
                FROM (SELECT h.user_id FROM sb_role_holders(request, one.role_id) h
                      ORDER BY md5(request.id::text || h.user_id::text)
                      -- Without OFFSET, PostgreSQL could call sb_may_vote for all of them before it sorts.
                      OFFSET 0) AS candidate
                WHERE sb_may_vote(request, candidate.user_id)
                LIMIT most);
        END LOOP;
        RETURN QUERY SELECT DISTINCT unnest(chosen);
    END $$;
COMMENT ON FUNCTION public.sb_some_approvers(request public.access_requests, most integer) IS 'Up to `most` users of each group who may vote on the request, for mails and for lists of names. The limit is for each group, so that
a large group cannot crowd out a small group. The choice differs between requests, but is the same at each call for one request.';
CREATE FUNCTION public.sb_standing_delete(secret uuid, since timestamp with time zone) RETURNS uuid
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (SELECT n.id FROM unnest(sb_same_secrets(secret)) AS one (id) JOIN access_requests n ON n.secret_id = one.id
            WHERE n.deletes_secret AND n.finished_at > since AND n.status = 'executed' AND n.undone_by_id IS NULL
            ORDER BY n.finished_at DESC LIMIT 1);
END $$;
COMMENT ON FUNCTION public.sb_standing_delete(secret uuid, since timestamp with time zone) IS 'The ID of the last request that has deleted the secret after `since`, and that no request has undone. NULL if there is none.';
CREATE FUNCTION public.sb_store_called(provider text, wanted text) RETURNS uuid
    LANGUAGE plpgsql STABLE STRICT
    AS $$ DECLARE
    store uuid;
BEGIN
    SELECT CASE WHEN NOT s.is_forgotten THEN s.id END INTO store
    FROM store_names n JOIN stores s ON s.id = n.store_id WHERE n.provider_type = provider AND n.name = wanted;
    IF FOUND OR EXISTS (SELECT FROM store_rules r WHERE r.name = wanted AND (r.provider_type = provider) IS NOT FALSE) THEN
        RETURN store;
    END IF;
    -- A further name in the scope of agents means their store, unless any other agent for this type was created for it.
    SELECT CASE WHEN count(DISTINCT own.id) = 1 AND count(own.id) = count(*) AND bool_or(a.status <> 'revoked') THEN min(own.id)::uuid END INTO store
    FROM agents a CROSS JOIN LATERAL (
        SELECT count(*) AS stores,
               CASE WHEN count(*) FILTER (WHERE l.takes_scope) = 1 THEN min(s.id::text) FILTER (WHERE l.takes_scope AND NOT s.is_forgotten) END AS id
        FROM store_agents l JOIN stores s ON s.id = l.store_id WHERE l.agent_id = a.id AND s.provider_type = provider) AS own
    WHERE wanted = ANY (a.scope_clusters) AND (provider = ANY (a.scope_providers)) IS NOT FALSE
      AND (own.stores > 0 OR a.linked_stores IS NULL OR provider = ANY (a.types_needing_name))
    HAVING count(*) > 0;
    IF FOUND THEN
        RETURN store;
    END IF;
    -- Whoever has one store without a name, and no rule for any, may call it anything.
    RETURN (SELECT min(s.id::text)::uuid FROM stores s WHERE s.provider_type = provider AND NOT s.is_forgotten
            HAVING CASE WHEN count(*) = 1 AND min(s.name) = ''
                        THEN NOT EXISTS (SELECT FROM store_rules r WHERE (r.provider_type = provider) IS NOT FALSE) END);
END $$;
COMMENT ON FUNCTION public.sb_store_called(provider text, wanted text) IS 'Decides which store of the type `provider` the name `wanted` means. Returns NULL for none. The first case that applies decides:
1. A store has the name or alias. The name means that store, or none if the store is forgotten.
2. A policy, target or grant uses the name. The name means no store. A request would escape that rule in a store of another name.
3. Agents were created for the name. If all these agents have the same one store for their scope, and not all are revoked, the name
   means that store. Otherwise it means none. An agent whose reports are only about other types does not count.
4. The type has only one store, that store has no name, and no rule names a store for the type. Any name means that store.';
CREATE FUNCTION public.sb_store_locks(store uuid, provider text, wanted text, among uuid[] DEFAULT NULL::uuid[]) RETURNS TABLE(agent_id uuid, agent_name text, has_lock boolean, default_mount text, places jsonb)
    LANGUAGE plpgsql STABLE ROWS 2
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN QUERY
    SELECT a.id, a.name, jsonb_exists(a.abilities, 'orders'), own.report ->> 'default_mount',
           (SELECT to_jsonb(ARRAY(
                SELECT place FROM jsonb_array_elements(l.content -> 'places') AS place
                WHERE place ->> 'provider_type' = provider AND coalesce(place ->> 'cluster_name', '') = own.name))
            FROM current_locks l WHERE l.agent_id = a.id)
    FROM (SELECT s.agent_id, s.reported_name AS name, s.report FROM served_stores s WHERE s.store_id = store
          UNION ALL
          SELECT s.agent_id, s.reported_name, s.report FROM served_stores s
          WHERE store IS NULL AND s.provider_type = provider AND s.reported_name = coalesce(wanted, '')) AS own
    JOIN agents a ON a.id = own.agent_id
    WHERE a.linked_stores IS NOT NULL AND (a.id = ANY (among)) IS NOT FALSE
    UNION ALL
    -- An agent that names no stores would do any job of its scope.
    SELECT a.id, a.name, jsonb_exists(a.abilities, 'orders'), NULL,
           (SELECT to_jsonb(ARRAY(
                SELECT place FROM jsonb_array_elements(l.content -> 'places') AS place
                WHERE place ->> 'provider_type' = provider AND place ->> 'cluster_name' IS NOT DISTINCT FROM wanted))
            FROM current_locks l WHERE l.agent_id = a.id)
    FROM agents a
    WHERE a.linked_stores IS NULL AND a.status <> 'revoked' AND (jsonb_exists(a.abilities, 'orders') OR a.last_seen_at > now() - interval '1 day')
      AND (provider = ANY (a.scope_providers)) IS NOT FALSE AND (wanted = ANY (a.scope_clusters)) IS NOT FALSE
      AND (a.id = ANY (among)) IS NOT FALSE;
END $$;
COMMENT ON FUNCTION public.sb_store_locks(store uuid, provider text, wanted text, among uuid[]) IS 'The agents that could get the jobs of a store, each with the entries that its lock file has for the store. `places` is NULL for an
agent without a lock file. If `store` is NULL, the store is the one that an agent itself calls `wanted`. `among` limits the agents.
An agent that has never reported its stores counts if its scope fits, and if it has a lock file or has connected within a day.';
CREATE FUNCTION public.sb_store_names(store uuid) RETURNS jsonb
    LANGUAGE plpgsql STABLE STRICT
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(SELECT name FROM store_names WHERE store_id = store ORDER BY name));
END $$;
COMMENT ON FUNCTION public.sb_store_names(store uuid) IS 'The present name and the aliases of a store, as a sorted JSON list. NULL if `store` is NULL.';
CREATE FUNCTION public.sb_take_turn() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$ BEGIN
        SELECT requester_id, set_id INTO NEW.requester_id, NEW.set_id FROM access_requests WHERE id = NEW.request_id;
        SELECT greatest(now(), max(o.turn_at) + interval '10 seconds') INTO NEW.turn_at
        FROM notification_outbox o
        WHERE o.requester_id = NEW.requester_id AND o.channel = NEW.channel AND o.finished_at IS NULL;
        RETURN NEW;
    END $$;
COMMENT ON FUNCTION public.sb_take_turn() IS 'Trigger that gives a new message its turn: 10 seconds after the last unsent message of the same requester and channel, but not before
now. Messages leave in the order of their turns, so many requests of one person do not delay the messages of other people.
A turn only sets the order: no message waits for that time.';
CREATE FUNCTION public.sb_tell_asked_of_end() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        -- A colleague who was asked for a value by mail learns that it is no longer needed, unless a correction asks them again. Runs at
        -- the commit, when that correction is stored.
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT DISTINCT r.id, 'value_unneeded', 'email:' || u.email
        FROM access_requests r JOIN open_asks a ON a.request_id = r.id JOIN users u ON u.id = a.user_id
        WHERE r.id = NEW.id AND u.enabled
          AND EXISTS (SELECT FROM notification_outbox o WHERE o.request_id = r.id AND o.event = 'value_asked')
          AND NOT EXISTS (SELECT FROM open_asks again WHERE again.request_id = r.corrected_by_id AND again.user_id = u.id);
        RETURN NULL;
    END $$;
COMMENT ON FUNCTION public.sb_tell_asked_of_end() IS 'Trigger for a request that stops being pending while a colleague still has to enter a value. If colleagues were asked by mail, queues
a mail that the value is no longer needed. Leaves out a colleague whom the request''s correction asks again.';
CREATE FUNCTION public.sb_tell_correction_once() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        -- Whoever is asked about the correction needs no message that the first request was withdrawn. Triggers run in the order of
        -- their names, so this one follows access_requests_notify_submit.
        DELETE FROM notification_outbox o
        WHERE o.request_id = NEW.corrects_id AND o.event = 'cancelled'
          AND o.channel IN (SELECT asked.channel FROM notification_outbox asked WHERE asked.request_id = NEW.id);
        RETURN NULL;
    END $$;
COMMENT ON FUNCTION public.sb_tell_correction_once() IS 'Trigger for a new correction. Deletes the message that the corrected request was withdrawn, for each channel that gets a message
about the correction.';
CREATE FUNCTION public.sb_touch_updated_at() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN NEW.updated_at := now(); RETURN NEW; END $$;
COMMENT ON FUNCTION public.sb_touch_updated_at() IS 'Trigger that sets `updated_at` of a changed row to the start of the transaction.';
CREATE FUNCTION public.sb_ts(us bigint) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT ('epoch'::timestamp + us * interval '1 microsecond') AT TIME ZONE interval '0' $$;
COMMENT ON FUNCTION public.sb_ts(us bigint) IS 'The time for a number of microseconds since 1970 in UTC. The reverse of sb_us.';
CREATE FUNCTION public.sb_undo(undo_id uuid) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET "TimeZone" TO 'UTC'
    AS $$ BEGIN
    RETURN (SELECT jsonb_build_object('request_id', r.id, 'at', r.finished_at, 'requester_id', u.id,
                                      'requester_name', coalesce(nullif(u.display_name, ''), u.email))
            FROM access_requests r JOIN users u ON u.id = r.requester_id WHERE r.id = undo_id);
END $$;
COMMENT ON FUNCTION public.sb_undo(undo_id uuid) IS 'Who has requested the undo `undo_id` and when the undo has finished, as JSON for api::Undo.';
CREATE FUNCTION public.sb_unknown_names(provider text) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT DISTINCT r.name FROM store_rules r
        WHERE r.kind <> 'grant' AND (r.provider_type = provider) IS NOT FALSE
          AND NOT EXISTS (SELECT FROM store_names n WHERE n.name = r.name AND (n.provider_type = r.provider_type) IS NOT FALSE) ORDER BY 1));
END $$;
COMMENT ON FUNCTION public.sb_unknown_names(provider text) IS 'The names of stores that policies and targets for this provider type use, but that no store has. Returns a sorted JSON list.
The author of such a rule may have meant a store without a name.';
CREATE FUNCTION public.sb_us(t timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$ SELECT (extract(epoch FROM t) * 1000000)::bigint $$;
COMMENT ON FUNCTION public.sb_us(t timestamp with time zone) IS 'A time as microseconds since 1970 in UTC. The server reads times in this form, because drivers would round or shift a timestamp.';
CREATE FUNCTION public.sb_value_traces(request uuid) RETURNS jsonb
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN (SELECT jsonb_build_object(
                'used', coalesce(bool_or(w.used), false)
                        OR EXISTS (SELECT FROM sync_jobs j WHERE j.request_id = request AND j.write_version IS NOT NULL),
                'kept', coalesce(bool_or(w.kept), false),
                'expire_at', sb_us(min(w.expires_at) FILTER (WHERE w.kept AND NOT w.used)))
            FROM (SELECT consumed_at IS NOT NULL AS used, shredded_at IS NULL AND expires_at > now() AS kept, expires_at
                  FROM secret_wraps WHERE request_id = request) w);
END $$;
COMMENT ON FUNCTION public.sb_value_traces(request uuid) IS 'What has happened to the values of a request. Returns a JSON object:
- used: somebody has fetched a value, or an agent has begun to write. Generated values are never stored, so only the write shows their use.
- kept: a value is still stored and has not expired.
- expire_at: when the first unused value expires, in the microseconds of sb_us.';
CREATE FUNCTION public.sb_vote_groups(r public.access_requests) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT (CASE WHEN a.decision <> 'approve' THEN 0 WHEN r.status = 'pending' THEN sb_voter_groups(r, a.approver_id)
                     ELSE coalesce(a.counted_for, 0) END)::text
        FROM approvals a WHERE a.request_id = r.id ORDER BY a.created_at, a.id));
END $$;
COMMENT ON FUNCTION public.sb_vote_groups(r public.access_requests) IS 'For showing a request with several groups: a JSON list with one text for each vote, oldest first. The text is the sum of the flags
of the groups for which the vote counts (sb_groups). A rejection has "0".';
CREATE FUNCTION public.sb_voter_groups(request public.access_requests, voter uuid) RETURNS integer
    LANGUAGE sql STABLE
    AS $$
    SELECT CASE WHEN request.asked_values <> '[]' AND request.asked_values @> jsonb_build_array(jsonb_build_object('user_id', voter)) THEN 0
                WHEN request.order_agent_id IS NULL OR request.status <> 'pending' THEN sb_groups_by_grants(request, voter)
                -- The grants cost less, and leave few people.
                WHEN sb_groups_by_grants(request, voter) = 0 OR voter <> ALL (sb_signers(request, 'approve')) THEN 0
                ELSE sb_groups_by_grants(request, voter) END
$$;
COMMENT ON FUNCTION public.sb_voter_groups(request public.access_requests, voter uuid) IS 'Decides who may vote. Returns the groups for which the voter''s approval counts, as a sum of the flags of sb_groups. 0 means none.
The result is that of sb_groups_by_grants, with two exceptions:
1. A colleague whom the request asks for a value may not vote, also after entering the value.
2. While a request for a locked secret is pending, only people who can sign its order may vote (sb_signers).';
CREATE FUNCTION public.sb_waits_for(request public.access_requests, voter uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
        flags integer;
    BEGIN
        IF request.status <> 'pending' OR request.expires_at <= now()
           OR EXISTS (SELECT FROM approvals a WHERE a.request_id = request.id AND a.approver_id = voter) THEN
            RETURN false;
        END IF;
        flags := sb_voter_groups(request, voter);
        RETURN flags <> 0 AND (request.set_id IS NULL OR sb_member_needs_votes(request))
           AND (coalesce(request.further_groups, '[]') = '[]' OR flags & (sb_shortfall(request, sb_approvals(request))).flags <> 0);
    END $$;
COMMENT ON FUNCTION public.sb_waits_for(request public.access_requests, voter uuid) IS 'Whether the request waits for this voter. The request must be pending and not expired, and the voter may vote but has not voted yet.
With several groups, the voter must also belong to a group that still lacks an approval (sb_shortfall). A member of a set must need
votes (sb_member_needs_votes).';
CREATE FUNCTION public.sb_waits_for_change(secret uuid, due timestamp with time zone, claimer uuid DEFAULT NULL::uuid, offered jsonb DEFAULT NULL::jsonb) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(secret);
    change record;
BEGIN
    -- The subquery spares a secret with many changes from sorting them all.
    SELECT j.status, j.request_id, j.store_id, j.scope_provider, j.scope_cluster, j.scope_agent,
           concat_ws(' ', j.required_ability, CASE WHEN j.generates THEN 'generate' END,
                     CASE WHEN j.write_version IS NOT NULL THEN 'versions' END) AS needed
    INTO change
    FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
        SELECT * FROM sync_jobs j
        WHERE j.secret_id = one.id AND j.finished_at IS NULL AND j.job_type = 'patch' AND j.created_at <= due
          AND j.status NOT IN ('succeeded', 'failed', 'expired')
        ORDER BY j.created_at FETCH FIRST ROW WITH TIES) AS j
    ORDER BY j.created_at, (SELECT r.decided_at FROM access_requests r WHERE r.id = j.request_id), j.id LIMIT 1;
    IF NOT FOUND THEN
        RETURN NULL;
    ELSIF change.status = 'claimed' THEN
        RETURN true;
    END IF;
    RETURN (SELECT u.enabled FROM access_requests r JOIN users u ON u.id = r.requester_id WHERE r.id = change.request_id) AND EXISTS (
        SELECT FROM (SELECT claimer, offered WHERE offered IS NOT NULL
                     UNION ALL
                     SELECT a.id, coalesce(a.abilities, '[]') FROM sb_agents_of(change.store_id, change.scope_provider, change.scope_cluster) a
                     WHERE a.id IS DISTINCT FROM claimer AND a.trouble IS NULL AND a.is_online) AS able (id, abilities)
        WHERE (change.scope_agent = able.id) IS NOT FALSE AND jsonb_exists_all(able.abilities, string_to_array(change.needed, ' ')));
END $$;
COMMENT ON FUNCTION public.sb_waits_for_change(secret uuid, due timestamp with time zone, claimer uuid, offered jsonb) IS 'Decides whether a read that has become due at `due` waits for a change of its secret. Looks at the first unfinished change that has
become due by then. Returns:
- NULL: there is no such change.
- true: the read waits. The change is claimed, or an online agent without trouble can take the change.
- false: the read goes ahead. No agent can take the change now, or the change''s requester is disabled.
A claim passes its agent as `claimer`, and the abilities with which that agent would take the change as `offered`. NULL there means that
the agent takes no changes of the store. Other agents count as their last heartbeat describes them.';
CREATE FUNCTION public.sb_watch_summary(wanted uuid, listed jsonb[]) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET "TimeZone" TO 'UTC'
    AS $$ BEGIN
    RETURN (
        SELECT jsonb_strip_nulls(jsonb_build_object(
            'environment_id', e.id, 'project_name', p.name, 'environment', e.name, 'environment_type', e.type,
            'secrets', (SELECT jsonb_agg(jsonb_build_object('secret_id', s.id, 'provider_type', s.provider_type, 'cluster_name', s.cluster_name,
                                                            'kv_mount', s.kv_mount, 'secret_ref', s.secret_ref, 'state', one.state, 'at', one.at,
                                                            'least_age_since',
                                                            CASE WHEN NOT s.is_age_exact AND s.own_due_at IS NULL AND one.at IS DISTINCT FROM s.expires_at_source
                                                                 THEN coalesce(s.changed_at, s.first_seen_at) END)
                                         ORDER BY one.at, s.secret_ref, s.id)
                        FROM jsonb_to_recordset(to_jsonb(listed)) AS one (secret_id uuid, state text, at timestamptz)
                        JOIN secrets s ON s.id = one.secret_id)))
        FROM environments e JOIN projects p ON p.id = e.project_id WHERE e.id = wanted);
END $$;
COMMENT ON FUNCTION public.sb_watch_summary(wanted uuid, listed jsonb[]) IS 'The part of a watch''s message that names the environment `wanted` and its secrets, as JSON. Each element of `listed` is an object
with `secret_id`, `state` and `at`.';
CREATE TABLE public.agent_locks (
    agent_id uuid NOT NULL,
    content jsonb NOT NULL
);
CREATE TABLE public.api_tokens (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    user_id uuid NOT NULL,
    name text NOT NULL,
    token_hash bytea NOT NULL,
    permissions jsonb,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone,
    revoked_at timestamp with time zone,
    trust_id uuid,
    pipeline_run jsonb,
    CONSTRAINT api_tokens_permissions_check CHECK (((permissions IS NULL) OR (jsonb_typeof(permissions) = 'array'::text)))
);
CREATE TABLE public.approvals (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid NOT NULL,
    approver_id uuid NOT NULL,
    decision text NOT NULL,
    comment text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    counted boolean DEFAULT true NOT NULL,
    counted_for integer,
    CONSTRAINT approvals_decision_check CHECK ((decision = ANY (ARRAY['approve'::text, 'reject'::text])))
);
CREATE TABLE public.argocd_endpoints (
    id uuid NOT NULL,
    name text NOT NULL,
    environment_id uuid,
    base_url text NOT NULL,
    tls_ca_pem text DEFAULT ''::text NOT NULL,
    tls_server_name text DEFAULT ''::text NOT NULL,
    token_ciphertext bytea,
    token_nonce bytea,
    token_data_key_ciphertext bytea,
    token_kms_key_id text NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    last_health_at timestamp with time zone,
    last_health_error text DEFAULT ''::text NOT NULL,
    revision bigint DEFAULT 1 NOT NULL,
    deleted_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    CONSTRAINT argocd_endpoints_check CHECK (((token_ciphertext IS NULL) = (deleted_at IS NOT NULL))),
    CONSTRAINT argocd_endpoints_name_check CHECK ((btrim(name) <> ''::text))
);
CREATE TABLE public.audit_events (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    seq bigint NOT NULL,
    xid xid8 DEFAULT public.sb_position(pg_current_xact_id()) NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    resource text NOT NULL,
    status text NOT NULL,
    correlation_id uuid NOT NULL,
    metadata jsonb DEFAULT '{}'::jsonb NOT NULL,
    api_request_id text DEFAULT ''::text NOT NULL,
    occurred_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    call_uuid uuid,
    CONSTRAINT audit_events_status_check CHECK ((status = ANY (ARRAY['success'::text, 'failure'::text, 'denied'::text])))
);
ALTER TABLE public.audit_events ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.audit_events_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE UNLOGGED TABLE public.call_rates (
    subject text NOT NULL,
    replenished_at timestamp with time zone NOT NULL
);
CREATE VIEW public.current_locks AS
 SELECT l.agent_id,
    l.content,
    public.sb_is_online(a.*) AS is_online,
    a.created_at
   FROM (public.agent_locks l
     JOIN public.agents a ON ((a.id = l.agent_id)))
  WHERE ((a.status <> 'revoked'::text) AND jsonb_exists(a.abilities, 'orders'::text));
COMMENT ON VIEW public.current_locks IS 'The lock files that agents enforce now, also agents that are offline. Leaves out a revoked agent, and an agent that runs without its
lock file again and so no longer reports the ability `orders`.';
CREATE VIEW public.database_users_to_remove AS
 SELECT u.id,
    u.store_id,
    u.username,
    ((u.removed_at IS NULL) AND ((u.failed_removals > 0) OR (LEAST(u.removal_started_at, u.ends_at) < (now() - '00:01:00'::interval)))) AS is_overdue
   FROM public.database_users u
  WHERE (((u.removed_at IS NULL) OR u.awaits_revocation) AND (NOT u.is_expired_unconfirmed) AND (NOT ( SELECT s.is_forgotten
           FROM public.stores s
          WHERE (s.id = u.store_id))) AND public.sb_database_user_has_ended(u.*));
COMMENT ON VIEW public.database_users_to_remove IS 'The temporary database users that have ended and still need a revocation by Vault or a confirmation by a person. Operators are warned
about those that are overdue. It omits forgotten stores, and leases that had already expired when an agent first looked them up.';
CREATE TABLE public.discoveries (
    store_id uuid NOT NULL,
    kv_mount text,
    prefix text NOT NULL,
    labels jsonb NOT NULL,
    not_listed jsonb NOT NULL,
    started_at timestamp with time zone NOT NULL,
    finished_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE VIEW public.due_secrets AS
 SELECT placed_secrets.secret_id,
    placed_secrets.environment_id,
    placed_secrets.due_at
   FROM public.placed_secrets
  WHERE (placed_secrets.due_at IS NOT NULL);
COMMENT ON VIEW public.due_secrets IS 'The rows of placed_secrets that have a due date, whether that date has passed or not.';
CREATE TABLE public.emergencies (
    request_id uuid NOT NULL,
    user_id uuid NOT NULL,
    reason text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    reviewer_id uuid,
    review_comment text,
    reviewed_at timestamp with time zone,
    CONSTRAINT emergencies_check CHECK ((reviewer_id <> user_id)),
    CONSTRAINT emergencies_check1 CHECK ((num_nulls(reviewer_id, review_comment, reviewed_at) = ANY (ARRAY[0, 3])))
);
CREATE TABLE public.environments (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    project_id uuid NOT NULL,
    name text NOT NULL,
    type text DEFAULT 'other'::text NOT NULL,
    revision bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    CONSTRAINT environments_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT environments_type_check CHECK ((type = ANY (ARRAY['dev'::text, 'staging'::text, 'uat'::text, 'prod'::text, 'other'::text])))
);
CREATE UNLOGGED TABLE public.failed_attempts (
    subject bytea NOT NULL,
    address text NOT NULL,
    minute timestamp with time zone NOT NULL,
    attempts integer DEFAULT 1 NOT NULL,
    action text DEFAULT 'auth.login'::text NOT NULL,
    resource text DEFAULT 'auth:login'::text NOT NULL
);
CREATE TABLE public.fingerprint_key_proofs (
    id integer NOT NULL,
    proof bytea NOT NULL,
    CONSTRAINT fingerprint_key_proofs_id_check CHECK ((id = 1)),
    CONSTRAINT fingerprint_key_proofs_proof_check CHECK ((length(proof) = 32))
);
CREATE TABLE public.fingerprint_keys (
    id integer NOT NULL,
    wrapped_key bytea NOT NULL,
    kms_key_id text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    sealed_key bytea,
    nonce bytea,
    CONSTRAINT fingerprint_keys_id_check CHECK ((id = 1)),
    CONSTRAINT fingerprint_keys_nonce_check CHECK ((length(nonce) = 12)),
    CONSTRAINT fingerprint_keys_sealed_with_nonce CHECK (((sealed_key IS NULL) = (nonce IS NULL)))
);
CREATE TABLE public.gitops_app_mappings (
    id uuid NOT NULL,
    argocd_endpoint_id uuid NOT NULL,
    application_name text NOT NULL,
    application_namespace text DEFAULT ''::text NOT NULL,
    project_name text DEFAULT ''::text NOT NULL,
    provider_type text,
    secret_ref_prefix text,
    cluster_name text,
    project_id uuid,
    environment text,
    secret_mapping_id uuid,
    provider_connection_id uuid,
    enabled boolean DEFAULT true NOT NULL,
    deleted_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT gitops_app_mappings_check CHECK ((num_nonnulls(provider_type, secret_ref_prefix, cluster_name, project_id, environment) > 0))
);
CREATE TABLE public.gitops_observations (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid NOT NULL,
    argocd_endpoint_id uuid NOT NULL,
    application_name text NOT NULL,
    application_namespace text DEFAULT ''::text NOT NULL,
    project_name text DEFAULT ''::text NOT NULL,
    polling_state text DEFAULT 'queued'::text NOT NULL,
    observed_state jsonb DEFAULT '{}'::jsonb NOT NULL,
    executed_at timestamp with time zone DEFAULT now() NOT NULL,
    baseline_revision text DEFAULT ''::text NOT NULL,
    moved_on boolean DEFAULT false NOT NULL,
    stable_polls integer DEFAULT 0 NOT NULL,
    evidence text DEFAULT ''::text NOT NULL,
    claim_id uuid,
    claimed_until timestamp with time zone,
    last_polled_at timestamp with time zone,
    polls_count integer DEFAULT 0 NOT NULL,
    last_error text DEFAULT ''::text NOT NULL,
    timeout_at timestamp with time zone NOT NULL,
    terminal_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT gitops_observations_check CHECK (((terminal_at IS NULL) = (polling_state = ANY (ARRAY['queued'::text, 'active'::text])))),
    CONSTRAINT gitops_observations_polling_state_check CHECK ((polling_state = ANY (ARRAY['queued'::text, 'active'::text, 'applied'::text, 'failed'::text, 'applied_unverified'::text])))
);
CREATE TABLE public.gone_channels (
    channel text NOT NULL,
    gone_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.group_roles (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    group_name text NOT NULL,
    role_id uuid NOT NULL,
    scope jsonb DEFAULT '{}'::jsonb NOT NULL,
    created_by text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    scim_group_id uuid,
    CONSTRAINT group_roles_group_name_check CHECK ((btrim(group_name) <> ''::text)),
    CONSTRAINT group_roles_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text))
);
CREATE TABLE public.user_roles (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    user_id uuid NOT NULL,
    role_id uuid NOT NULL,
    scope jsonb DEFAULT '{}'::jsonb NOT NULL,
    granted_by text DEFAULT ''::text NOT NULL,
    granted_at timestamp with time zone DEFAULT now() NOT NULL,
    from_group boolean DEFAULT false NOT NULL,
    ends_at timestamp with time zone,
    CONSTRAINT user_roles_of_groups_last CHECK (((ends_at IS NULL) OR (NOT from_group))),
    CONSTRAINT user_roles_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text))
);
CREATE VIEW public.held_roles AS
 SELECT user_roles.id,
    user_roles.user_id,
    user_roles.role_id,
    user_roles.scope,
    user_roles.granted_by,
    user_roles.granted_at,
    user_roles.from_group,
    user_roles.ends_at
   FROM public.user_roles
  WHERE ((user_roles.ends_at IS NULL) OR (user_roles.ends_at > statement_timestamp()));
COMMENT ON VIEW public.held_roles IS 'The grants that hold now: user_roles without the grants that have ended. "Now" is the start of the statement, because the
transaction may have waited for a lock.';
CREATE TABLE public.scim_groups (
    id uuid NOT NULL,
    display_name text NOT NULL,
    external_id text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT scim_groups_display_name_check CHECK ((display_name <> ''::text)),
    CONSTRAINT scim_groups_external_id_check CHECK ((external_id <> ''::text))
);
CREATE TABLE public.scim_members (
    group_id uuid NOT NULL,
    scim_user_id uuid NOT NULL,
    is_suspended boolean DEFAULT false NOT NULL
);
CREATE TABLE public.scim_users (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    external_id text,
    user_name text NOT NULL,
    display_name text DEFAULT ''::text NOT NULL,
    given_name text DEFAULT ''::text NOT NULL,
    family_name text DEFAULT ''::text NOT NULL,
    formatted_name text DEFAULT ''::text NOT NULL,
    email text DEFAULT ''::text NOT NULL,
    active boolean NOT NULL,
    has_disabled boolean DEFAULT false NOT NULL,
    is_deleted boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT scim_users_external_id_check CHECK ((external_id <> ''::text)),
    CONSTRAINT scim_users_user_name_check CHECK ((user_name <> ''::text))
);
CREATE TABLE public.user_identities (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    user_id uuid NOT NULL,
    issuer text NOT NULL,
    subject text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    groups jsonb,
    external_id text,
    CONSTRAINT user_identities_external_id_check CHECK ((external_id <> ''::text)),
    CONSTRAINT user_identities_groups_check CHECK (((groups IS NULL) OR (jsonb_typeof(groups) = 'array'::text))),
    CONSTRAINT user_identities_issuer_check CHECK ((issuer <> ''::text)),
    CONSTRAINT user_identities_subject_check CHECK ((subject <> ''::text))
);
CREATE VIEW public.user_groups AS
 SELECT i.user_id,
    named.group_name
   FROM (public.user_identities i
     CROSS JOIN LATERAL jsonb_array_elements_text(i.groups) named(group_name))
UNION
 SELECT u.user_id,
    COALESCE(g.external_id, g.display_name) AS group_name
   FROM ((public.scim_members m
     JOIN public.scim_users u ON ((u.id = m.scim_user_id)))
     JOIN public.scim_groups g ON ((g.id = m.group_id)))
  WHERE (NOT m.is_suspended);
COMMENT ON VIEW public.user_groups IS 'The identity provider''s groups of each user, from the last login and from SCIM. A SCIM group counts by its external ID, because
its owners could give the group the name of another group. Only a group without that ID counts by its name. A suspended
membership does not count.';
CREATE VIEW public.grant_sources AS
 SELECT g.id,
    g.user_id,
    g.role_id,
    g.scope,
    g.granted_by,
    g.granted_at,
    g.from_group,
    g.ends_at,
    to_jsonb(ARRAY( SELECT i.group_name
           FROM public.user_groups i
          WHERE ((g.ends_at IS NULL) AND (i.user_id = g.user_id) AND ( SELECT (count(*) > 0)
                   FROM public.group_roles given
                  WHERE ((given.group_name = i.group_name) AND (given.role_id = g.role_id) AND (given.scope = g.scope))))
          ORDER BY i.group_name)) AS from_groups
   FROM public.held_roles g;
COMMENT ON VIEW public.grant_sources IS 'Who holds which role, where, until when, and from which source. `from_groups` has the user''s groups that give the role in this
scope. `from_group` only says that nobody has granted it directly. A direct grant can have groups, too, and the last administrator
keeps a grant without any. A grant with an end has no groups, because theirs is a row of its own.';
CREATE TABLE public.invitations (
    id uuid NOT NULL,
    email text NOT NULL,
    user_id uuid,
    inviter_id uuid NOT NULL,
    token_hash bytea,
    sealed_link bytea,
    mail_id uuid,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    accepted_at timestamp with time zone,
    CONSTRAINT invitations_link_has_account CHECK (((token_hash IS NULL) OR ((user_id IS NOT NULL) AND (expires_at IS NOT NULL))))
);
CREATE TABLE public.issued_deks (
    fingerprint bytea NOT NULL,
    agent_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    spent_at timestamp with time zone,
    kms_key_id text,
    kms_mark bytea
);
CREATE UNLOGGED TABLE public.login_codes (
    code_hash bytea NOT NULL,
    challenge text NOT NULL,
    user_id uuid NOT NULL,
    issuer text,
    subject text,
    expires_at timestamp with time zone NOT NULL,
    groups jsonb,
    proven_at timestamp with time zone,
    provider_session text,
    external_id text,
    refresh_token bytea,
    has_groups_claim boolean DEFAULT false NOT NULL
);
CREATE TABLE public.login_counters (
    subject bytea NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    locked_until timestamp with time zone,
    last_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    place text NOT NULL,
    counted_since timestamp with time zone DEFAULT now() NOT NULL,
    signed_in_at timestamp with time zone
);
CREATE TABLE public.made_environments (
    environment_id uuid NOT NULL,
    revision bigint NOT NULL
);
CREATE VIEW public.named_stores AS
 SELECT s.id,
    s.provider_type,
    s.name,
    COALESCE(s.default_mount, ''::text) AS default_mount,
    s.is_forgotten,
    ARRAY( SELECT former.name
           FROM public.store_aliases former
          WHERE (former.store_id = s.id)) AS aliases
   FROM public.stores s;
COMMENT ON VIEW public.named_stores IS 'Each store with the facts that the server needs to write the names of secrets: type, name, default mount and aliases.';
CREATE TABLE public.notification_outbox (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid,
    event text NOT NULL,
    channel text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    attempt_id uuid,
    finished_at timestamp with time zone,
    fault text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    receiver text GENERATED ALWAYS AS (
CASE
    WHEN starts_with(channel, 'email:'::text) THEN 'email'::text
    ELSE lower(split_part(channel, '/'::text, 3))
END) STORED NOT NULL,
    requester_id uuid,
    turn_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    actor_id uuid,
    report jsonb,
    burst uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    set_id uuid
);
CREATE TABLE public.open_asks (
    request_id uuid NOT NULL,
    key_name text NOT NULL,
    user_id uuid,
    link_hash bytea,
    link_valid_until timestamp with time zone,
    CONSTRAINT open_asks_check CHECK (((user_id IS NULL) OR (link_hash IS NULL)))
);
CREATE TABLE public.outside_changes (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    secret_id uuid NOT NULL,
    environment_id uuid,
    kind text NOT NULL,
    job_id uuid NOT NULL,
    noticed_at timestamp with time zone DEFAULT now() NOT NULL,
    is_told boolean DEFAULT false NOT NULL,
    acknowledged_by uuid,
    acknowledged_at timestamp with time zone,
    CONSTRAINT outside_changes_kind_check CHECK ((kind = ANY (ARRAY['changed'::text, 'appeared'::text, 'gone'::text])))
);
CREATE TABLE public.policy_rules (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    name text NOT NULL,
    selector jsonb DEFAULT '{}'::jsonb NOT NULL,
    workflow_id uuid NOT NULL,
    priority integer DEFAULT 100 NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    is_system boolean DEFAULT false NOT NULL,
    revision bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    CONSTRAINT policy_rules_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT policy_rules_selector_check CHECK ((jsonb_typeof(selector) = 'object'::text))
);
CREATE TABLE public.projects (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    name text NOT NULL,
    owner_team_id text DEFAULT ''::text NOT NULL,
    status text DEFAULT 'active'::text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    CONSTRAINT projects_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT projects_status_check CHECK ((status = ANY (ARRAY['active'::text, 'archived'::text])))
);
CREATE TABLE public.protections (
    policy_id uuid NOT NULL,
    policy_revision bigint NOT NULL,
    workflow_id uuid NOT NULL,
    workflow_revision bigint NOT NULL,
    role_id uuid NOT NULL,
    role_revision bigint NOT NULL,
    environment_id uuid,
    grant_ids jsonb NOT NULL
);
CREATE UNLOGGED TABLE public.provider_logins (
    state_digest bytea NOT NULL,
    challenge text NOT NULL,
    port integer,
    client_state text NOT NULL,
    program text NOT NULL,
    host text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    browser_hash bytea,
    max_age integer,
    return_to text DEFAULT ''::text NOT NULL
);
CREATE TABLE public.recovery_codes (
    user_id uuid NOT NULL,
    code_hash bytea NOT NULL,
    expires_at timestamp with time zone
);
CREATE TABLE public.refresh_tokens (
    session_id uuid NOT NULL,
    sealed bytea NOT NULL,
    next_renewal_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.request_accesses (
    request_id uuid NOT NULL,
    started_at timestamp with time zone NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    is_stopped boolean DEFAULT false NOT NULL
);
CREATE TABLE public.request_comments (
    id uuid NOT NULL,
    request_id uuid NOT NULL,
    author_id uuid NOT NULL,
    text text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.request_reminders (
    request_id uuid NOT NULL,
    due_at timestamp with time zone NOT NULL,
    reminded_user_ids uuid[] DEFAULT '{}'::uuid[] NOT NULL
);
CREATE TABLE public.roles (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    name text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    permissions jsonb DEFAULT '[]'::jsonb NOT NULL,
    is_system boolean DEFAULT false NOT NULL,
    revision bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    CONSTRAINT roles_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT roles_permissions_check CHECK ((jsonb_typeof(permissions) = 'array'::text))
);
CREATE VIEW public.running_accesses AS
 SELECT request_accesses.request_id,
    request_accesses.started_at,
    request_accesses.ends_at,
    request_accesses.is_stopped
   FROM public.request_accesses
  WHERE ((NOT request_accesses.is_stopped) AND (request_accesses.ends_at > now()) AND (request_accesses.ends_at > clock_timestamp()));
COMMENT ON VIEW public.running_accesses IS 'The timed accesses that have started, and have neither expired nor been stopped.';
CREATE VIEW public.same_secrets AS
 SELECT s.id AS secret_id,
    o.id AS same_id
   FROM (public.secrets s
     JOIN public.secrets o ON (((o.provider_type = s.provider_type) AND (o.secret_ref = s.secret_ref))))
  WHERE (((o.kv_mount = s.kv_mount) IS NOT FALSE) AND (NOT (o.store_id IS DISTINCT FROM s.store_id)) AND (o.cluster_name = s.cluster_name));
COMMENT ON VIEW public.same_secrets IS 'Pairs each row of secrets with each row that may be the same secret, including the row itself. Two rows may be the same if they have
the same store and path, and if their mounts are equal or one mount is not known.';
CREATE TABLE public.schema_additions (
    number integer NOT NULL,
    name text NOT NULL,
    sha256 text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.schema_migrations (
    number integer NOT NULL,
    name text NOT NULL,
    sha256 text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.scim_tokens (
    id uuid NOT NULL,
    name text NOT NULL,
    bearer_hash bytea NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    last_used_at timestamp with time zone,
    revoked_at timestamp with time zone
);
CREATE TABLE public.secret_wraps (
    id uuid NOT NULL,
    request_id uuid NOT NULL,
    key_name text NOT NULL,
    encrypted_value bytea,
    nonce bytea,
    data_key_ciphertext bytea,
    kms_key_id text NOT NULL,
    algorithm text DEFAULT 'AES-256-GCM'::text NOT NULL,
    byte_length integer NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    consumed_at timestamp with time zone,
    consumed_by_agent uuid,
    consumed_by_claim uuid,
    consumed_by_user uuid,
    shredded_at timestamp with time zone,
    superseded_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    reveal_mark bytea,
    reminder_queued_at timestamp with time zone,
    is_binary boolean DEFAULT false NOT NULL,
    check_result bytea,
    CONSTRAINT secret_wraps_algorithm_check CHECK ((algorithm = 'AES-256-GCM'::text)),
    CONSTRAINT secret_wraps_byte_length_check CHECK ((byte_length >= 0)),
    CONSTRAINT secret_wraps_check CHECK (((encrypted_value IS NULL) = (shredded_at IS NOT NULL))),
    CONSTRAINT secret_wraps_check1 CHECK (((consumed_at IS NOT NULL) OR ((consumed_by_agent IS NULL) AND (consumed_by_user IS NULL))))
);
CREATE TABLE public.security_keys (
    id bytea NOT NULL,
    totp_secret_id uuid NOT NULL,
    public_key bytea NOT NULL,
    first_challenge bytea NOT NULL,
    used_challenges bytea[] DEFAULT '{}'::bytea[] NOT NULL,
    signature_count bigint DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.store_agents (
    agent_id uuid NOT NULL,
    store_id uuid NOT NULL,
    reported_name text NOT NULL,
    meant_name text NOT NULL,
    takes_scope boolean NOT NULL,
    is_current boolean DEFAULT true NOT NULL
);
CREATE VIEW public.served_stores AS
 SELECT l.store_id,
    l.agent_id,
    s.provider_type,
    s.name,
    l.reported_name,
    l.takes_scope,
    (COALESCE(public.sb_report_of(a.stores, s.provider_type, l.reported_name), '{}'::jsonb) || COALESCE(public.sb_report_of(a.linked_stores, s.provider_type, l.reported_name), '{}'::jsonb)) AS report
   FROM ((public.store_agents l
     JOIN public.stores s ON ((s.id = l.store_id)))
     JOIN public.agents a ON ((a.id = l.agent_id)))
  WHERE (l.is_current AND (a.status <> 'revoked'::text));
COMMENT ON VIEW public.served_stores IS 'Each store with each agent that serves the store now, also while the agent is offline. Leaves out revoked agents. `reported_name` is
the agent''s own name for the store, and `report` is what the agent has reported about the store.';
CREATE TABLE public.sessions (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    revoked_at timestamp with time zone,
    method text,
    address text DEFAULT ''::text NOT NULL,
    program text DEFAULT ''::text NOT NULL,
    host text DEFAULT ''::text NOT NULL,
    last_used_at timestamp with time zone,
    proven_at timestamp with time zone,
    provider_session text,
    CONSTRAINT sessions_method_check CHECK ((method = ANY (ARRAY['password'::text, 'identity_provider'::text])))
);
CREATE UNLOGGED TABLE public.signing_secrets (
    fingerprint bytea NOT NULL,
    in_use_since timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL
);
CREATE VIEW public.store_names AS
 SELECT stores.id AS store_id,
    stores.provider_type,
    stores.name
   FROM public.stores
UNION ALL
 SELECT store_aliases.store_id,
    store_aliases.provider_type,
    store_aliases.name
   FROM public.store_aliases;
COMMENT ON VIEW public.store_names IS 'Each name of each store: the present name and the aliases. Includes forgotten stores. A store without a name has the empty name.';
CREATE VIEW public.store_rules AS
 SELECT 'policy'::text AS kind,
    (policy_rules.selector ->> 'provider_type'::text) AS provider_type,
    (policy_rules.selector ->> 'cluster_name'::text) AS name
   FROM public.policy_rules
  WHERE ((policy_rules.selector ->> 'cluster_name'::text) IS NOT NULL)
UNION ALL
 SELECT 'target'::text AS kind,
    environment_targets.provider_type,
    environment_targets.cluster_name AS name
   FROM public.environment_targets
  WHERE (environment_targets.cluster_name IS NOT NULL)
UNION ALL
 SELECT 'grant'::text AS kind,
    (user_roles.scope ->> 'provider_type'::text) AS provider_type,
    (user_roles.scope ->> 'cluster_name'::text) AS name
   FROM public.user_roles
  WHERE ((user_roles.scope ->> 'cluster_name'::text) IS NOT NULL)
UNION ALL
 SELECT 'grant'::text AS kind,
    (group_roles.scope ->> 'provider_type'::text) AS provider_type,
    (group_roles.scope ->> 'cluster_name'::text) AS name
   FROM public.group_roles
  WHERE ((group_roles.scope ->> 'cluster_name'::text) IS NOT NULL);
COMMENT ON VIEW public.store_rules IS 'Each use of a store''s name in a policy, a target or a grant. A row without a provider type is for all types.';
CREATE TABLE public.sync_jobs (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    job_type text NOT NULL,
    status text DEFAULT 'queued'::text NOT NULL,
    agent_scope jsonb DEFAULT '{}'::jsonb NOT NULL,
    scope_provider text,
    scope_cluster text,
    scope_agent uuid,
    payload jsonb DEFAULT '{}'::jsonb NOT NULL,
    request_id uuid,
    correlation_id uuid NOT NULL,
    claimed_by uuid,
    claim_id uuid,
    claimed_at timestamp with time zone,
    claim_expires_at timestamp with time zone,
    claim_used boolean DEFAULT false NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    idle_claims integer DEFAULT 0 NOT NULL,
    error text,
    finished_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    discover_target text,
    store_troubles integer DEFAULT 0 NOT NULL,
    not_before timestamp with time zone,
    note text,
    write_version text,
    write_mark text,
    handed_out boolean DEFAULT false NOT NULL,
    unrecorded boolean DEFAULT false NOT NULL,
    generates boolean DEFAULT false NOT NULL,
    claim_records boolean DEFAULT false NOT NULL,
    found_secret boolean DEFAULT false NOT NULL,
    required_ability text,
    is_automatic boolean DEFAULT false NOT NULL,
    listing jsonb,
    result jsonb,
    secret_id uuid,
    store_id uuid,
    has_passed_change boolean DEFAULT false NOT NULL,
    CONSTRAINT sync_jobs_agent_scope_check CHECK ((jsonb_typeof(agent_scope) = 'object'::text)),
    CONSTRAINT sync_jobs_status_check CHECK ((status = ANY (ARRAY['queued'::text, 'claimed'::text, 'succeeded'::text, 'failed'::text, 'expired'::text])))
);
CREATE TABLE public.totp_secrets (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    ciphertext bytea NOT NULL,
    nonce bytea NOT NULL,
    data_key_ciphertext bytea NOT NULL,
    kms_key_id text NOT NULL,
    confirmed_at timestamp with time zone,
    used_steps bigint[] DEFAULT '{}'::bigint[] NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.unchanged_keys (
    request_id uuid NOT NULL,
    key_names jsonb NOT NULL,
    CONSTRAINT unchanged_keys_key_names_check CHECK ((jsonb_typeof(key_names) = 'array'::text))
);
CREATE TABLE public.user_trusts (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    name text NOT NULL,
    issuer text NOT NULL,
    claims jsonb NOT NULL,
    keys jsonb NOT NULL,
    permissions jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    last_used_at timestamp with time zone,
    refuses_outsiders boolean DEFAULT false NOT NULL,
    CONSTRAINT user_trusts_claims_check CHECK ((jsonb_typeof(claims) = 'object'::text)),
    CONSTRAINT user_trusts_keys_check CHECK ((jsonb_typeof(keys) = 'object'::text)),
    CONSTRAINT user_trusts_permissions_check CHECK ((jsonb_typeof(permissions) = 'array'::text))
);
CREATE TABLE public.users (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    email text NOT NULL,
    display_name text DEFAULT ''::text NOT NULL,
    kind text DEFAULT 'person'::text NOT NULL,
    password_hash text,
    needs_new_password boolean DEFAULT false NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    last_login_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    second_factor boolean DEFAULT false NOT NULL,
    CONSTRAINT users_email_check CHECK (((email = lower(email)) AND (btrim(email) <> ''::text))),
    CONSTRAINT users_kind_check CHECK ((kind = ANY (ARRAY['person'::text, 'service'::text])))
);
CREATE VIEW public.watch_gaps AS
 WITH watched AS (
         SELECT w.environment_id
           FROM ((public.environment_watches w
             JOIN public.environments e ON ((e.id = w.environment_id)))
             JOIN public.projects p ON ((p.id = e.project_id)))
          WHERE (p.status = 'active'::text)
        ), looks AS (
         SELECT t.id AS target_id,
            t.environment_id,
            t.provider_type,
            COALESCE(st.name, t.cluster_name, ''::text) AS cluster_name,
            COALESCE(t.kv_mount, d.kv_mount, st.default_mount) AS kv_mount,
            t.secret_ref_prefix AS claimed,
            d.prefix AS listed,
            d.not_listed,
            d.finished_at
           FROM (((watched
             JOIN public.store_targets t USING (environment_id))
             LEFT JOIN public.stores st ON (((st.provider_type = t.provider_type) AND (st.name = COALESCE(t.cluster_name, st.name)) AND (NOT st.is_forgotten))))
             LEFT JOIN public.discoveries d ON (((d.store_id = st.id) AND ((t.kv_mount IS NULL) OR (t.kv_mount = COALESCE(d.kv_mount, st.default_mount))) AND (starts_with(t.secret_ref_prefix, d.prefix) OR starts_with(d.prefix, t.secret_ref_prefix)))))
        ), mounts AS MATERIALIZED (
         SELECT DISTINCT t.id AS target_id,
            t.environment_id,
            t.provider_type,
            s.store_id,
            s.cluster_name,
            s.kv_mount,
            t.secret_ref_prefix AS claimed
           FROM ((watched
             JOIN public.store_targets t USING (environment_id))
             JOIN public.secrets s ON (((s.secret_ref ~>=~ t.secret_ref_prefix) AND (s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))))))
          WHERE ((t.kv_mount IS NULL) AND (s.provider_type = t.provider_type) AND (s.cluster_name = COALESCE(t.cluster_name, s.cluster_name)) AND (s.status = 'present'::text) AND (s.kv_mount IS NOT NULL))
        ), gaps AS (
         SELECT looks.target_id,
            looks.environment_id,
            'not_discovered'::text AS kind,
            looks.provider_type,
            looks.cluster_name,
            looks.kv_mount,
            looks.claimed AS place
           FROM looks
          GROUP BY looks.target_id, looks.environment_id, looks.provider_type, looks.cluster_name, looks.kv_mount, looks.claimed
         HAVING ((max(looks.finished_at) > (now() - '2 days'::interval)) IS NOT TRUE)
        UNION ALL
         SELECT m.target_id,
            m.environment_id,
            'not_discovered'::text,
            m.provider_type,
            m.cluster_name,
            m.kv_mount,
            m.claimed
           FROM mounts m
          WHERE
                CASE
                    WHEN (NOT (EXISTS ( SELECT
                       FROM looks l
                      WHERE ((l.target_id = m.target_id) AND (l.cluster_name = m.cluster_name) AND (l.kv_mount = m.kv_mount))))) THEN (EXISTS ( SELECT
                       FROM public.secrets s
                      WHERE ((s.secret_ref ~>=~ m.claimed) AND (s.secret_ref ~<~ (m.claimed || repeat(chr(1114111), 2))) AND (s.store_id = m.store_id) AND (s.kv_mount = m.kv_mount) AND (s.status = 'present'::text) AND (NOT (EXISTS ( SELECT
                               FROM public.store_targets t
                              WHERE ((t.provider_type = m.provider_type) AND (length(t.secret_ref_prefix) > length(m.claimed)) AND starts_with(s.secret_ref, t.secret_ref_prefix) AND ((t.cluster_name IS NULL) OR (t.cluster_name = m.cluster_name)) AND ((t.kv_mount IS NULL) OR (t.kv_mount = m.kv_mount)))))))))
                    ELSE NULL::boolean
                END
        UNION ALL
         SELECT l.target_id,
            l.environment_id,
            'not_listed'::text,
            l.provider_type,
            l.cluster_name,
            l.kv_mount,
                CASE
                    WHEN starts_with(closed.place, l.claimed) THEN closed.place
                    ELSE l.claimed
                END AS claimed
           FROM (looks l
             CROSS JOIN LATERAL jsonb_array_elements_text(l.not_listed) closed(place))
          WHERE ((starts_with(closed.place, l.claimed) OR (("right"(closed.place, 1) = '/'::text) AND starts_with(l.claimed, closed.place))) AND (NOT (EXISTS ( SELECT
                   FROM looks newer
                  WHERE ((newer.target_id = l.target_id) AND (newer.cluster_name = l.cluster_name) AND (NOT (newer.kv_mount IS DISTINCT FROM l.kv_mount)) AND (newer.finished_at > l.finished_at) AND (starts_with(closed.place, newer.listed) OR starts_with(l.claimed, newer.listed)))))))
        )
 SELECT g.environment_id,
    g.kind,
    g.provider_type,
    g.cluster_name,
    g.kv_mount,
    g.place
   FROM gaps g
  WHERE (g.target_id = ( SELECT t.id
           FROM public.store_targets t
          WHERE ((t.provider_type = g.provider_type) AND (t.secret_ref_prefix = ANY (ARRAY( SELECT "left"(g.place, size.size) AS "left"
                   FROM unnest(( SELECT public.sb_prefix_lengths() AS sb_prefix_lengths)) size(size)))) AND ((t.cluster_name IS NULL) OR (t.cluster_name = g.cluster_name)) AND ((t.kv_mount IS NULL) OR (t.kv_mount = g.kv_mount)))
          ORDER BY (length(t.secret_ref_prefix)) DESC, (num_nonnulls(t.cluster_name, t.kv_mount)) DESC, (t.cluster_name IS NULL)
         LIMIT 1))
UNION
 SELECT w.environment_id,
    'no_targets'::text AS kind,
    ''::text AS provider_type,
    ''::text AS cluster_name,
    NULL::text AS kv_mount,
    ''::text AS place
   FROM watched w
  WHERE (NOT (EXISTS ( SELECT
           FROM public.store_targets t
          WHERE (t.environment_id = w.environment_id))));
COMMENT ON VIEW public.watch_gaps IS 'The parts of watched environments that the server cannot see (domain::WatchGap). Only active projects count. `kind` is:
- not_discovered: no discovery has listed the place within two days.
- not_listed: a discovery could not list this folder or secret.
- no_targets: the environment has no target.
A place counts only for the environment whose target wins there.';
CREATE TABLE public.workflow_definitions (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    name text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    min_approvers integer DEFAULT 1 NOT NULL,
    approver_role_id uuid,
    wrap_ttl_created_seconds bigint DEFAULT 604800 NOT NULL,
    wrap_ttl_approved_seconds bigint DEFAULT 3600 NOT NULL,
    wrap_ttl_claimed_seconds bigint DEFAULT 300 NOT NULL,
    request_ttl_seconds bigint DEFAULT 1209600 NOT NULL,
    require_justification boolean DEFAULT true NOT NULL,
    allow_self_approval boolean DEFAULT false NOT NULL,
    notification_channels jsonb DEFAULT '[]'::jsonb NOT NULL,
    is_default boolean DEFAULT false NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    is_system boolean DEFAULT false NOT NULL,
    revision bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    looks_like_older boolean DEFAULT false NOT NULL,
    fresh_login_seconds bigint DEFAULT 0 NOT NULL,
    reveal_ttl_seconds bigint,
    further_groups jsonb DEFAULT '[]'::jsonb NOT NULL,
    remind_after_seconds bigint DEFAULT 0 NOT NULL,
    emergency_role_id uuid,
    max_access_seconds bigint DEFAULT 0 NOT NULL,
    justification_pattern text DEFAULT ''::text NOT NULL,
    justification_hint text DEFAULT ''::text NOT NULL,
    awaits_mail_server boolean DEFAULT false NOT NULL,
    CONSTRAINT workflow_definitions_check CHECK (((jsonb_array_length(further_groups) <= 2) AND ((min_approvers > 0) OR (further_groups = '[]'::jsonb)))),
    CONSTRAINT workflow_definitions_fresh_login_seconds_check CHECK ((fresh_login_seconds >= 0)),
    CONSTRAINT workflow_definitions_max_access_seconds_check CHECK ((max_access_seconds >= 0)),
    CONSTRAINT workflow_definitions_min_approvers_check CHECK ((min_approvers >= 0)),
    CONSTRAINT workflow_definitions_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT workflow_definitions_notification_channels_check CHECK ((jsonb_typeof(notification_channels) = 'array'::text)),
    CONSTRAINT workflow_definitions_request_ttl_seconds_check CHECK ((request_ttl_seconds > 0)),
    CONSTRAINT workflow_definitions_reveal_ttl_seconds_check CHECK ((reveal_ttl_seconds > 0)),
    CONSTRAINT workflow_definitions_wrap_ttl_approved_seconds_check CHECK ((wrap_ttl_approved_seconds > 0)),
    CONSTRAINT workflow_definitions_wrap_ttl_claimed_seconds_check CHECK ((wrap_ttl_claimed_seconds > 0)),
    CONSTRAINT workflow_definitions_wrap_ttl_created_seconds_check CHECK ((wrap_ttl_created_seconds > 0))
);
COPY public.access_requests (id, requester_id, type, justification, status, target_provider_type, target_provider_config, target_secret_ref, target_keys, effective_ref, kv_mount, cluster_name, project_id, environment, policy_id, policy_name, workflow_id, workflow_name, min_approvers, approver_role_id, approver_role_name, allow_self_approval, require_justification, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, notification_channels, job_id, reject_reason, failure_reason, expires_at, decided_at, finished_at, created_at, updated_at, generated_values, outcome, version_before, version_after, fresh_login_seconds, is_owned, reveal_ttl_seconds, environment_type, further_groups, not_before, corrects_id, corrected_by_id, comment_count, remind_after_seconds, emergency_role_id, emergency_role_name, is_emergency, asked_values, max_access_seconds, access_seconds, access_request_id, removed_keys, undoes_id, undone, secret_id, is_default_mount, undone_by_id, due_at, key_results, ticket, pipeline_run, justification_pattern, justification_hint, order_text, order_agent_id, signatures, receipt, store_id, version_read, overwrite_newer, replaced_dates, deletes_secret, restores_secret, target_version, target_version_created_at, has_weaker_rule, set_id, set_size, is_released) FROM stdin;
f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	executed	vault	{}	undone	["K"]	undone	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	a2df26f4-2c6f-482e-8586-e23fd8db3e17	\N	\N	2027-01-08 13:09:34.542663+00	2027-01-08 12:09:34.542663+00	2027-01-08 12:09:34.892074+00	2027-01-08 12:09:34.48635+00	2027-01-08 12:09:34.892074+00	{"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N	1	2	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	2bb65662-cfae-4546-b22f-8ba4c3d5f527	f	\N	\N	\N		{}				\N	[]		745df39d-eae9-4cea-8672-a121de9a6f76	\N	\N	{"after": {"never_due": false, "changed_at": 1799410174892074, "is_age_exact": true}, "before": {"never_due": false, "is_age_exact": false}}	f	f		\N	f	\N	\N	f
e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	back	approved	vault	{}	undone	["K"]	undone	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	773caeac-3740-4c8b-84a2-febd3f5174e1	\N	\N	2027-01-08 13:09:35.028497+00	2027-01-08 12:09:35.028497+00	\N	2027-01-08 12:09:34.97052+00	2027-01-08 12:09:35.028497+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	{"executed_at": "2027-01-08T12:09:34.892074Z", "requested_at": "2027-01-08T12:09:34.48635Z", "version_after": "2", "version_before": "1"}	2bb65662-cfae-4546-b22f-8ba4c3d5f527	f	\N	\N	\N		{}				\N	[]		745df39d-eae9-4cea-8672-a121de9a6f76	\N	f	\N	f	f		\N	f	\N	\N	f
8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	approved	file	{}	removal	["OLD"]	removal	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	1eb21f62-f671-495f-8711-98c21467352c	\N	\N	2027-01-08 13:09:34.294316+00	2027-01-08 12:09:34.294316+00	\N	2027-01-08 12:09:34.238333+00	2027-01-08 12:09:39.80497+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	["OLD"]	\N	{}	846dd92d-f9cc-4af6-ae40-dc2b45967024	f	\N	\N	\N		{}				\N	[]		3fb9c500-eadf-45b2-be96-5797c107645a	\N	\N	\N	f	f		\N	f	\N	\N	f
19e4b7db-baee-4eaa-9b41-d2322646465c	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	cancelled	file	{}	withdrawn	["K"]	withdrawn	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-15 12:09:35.079585+00	\N	2027-01-08 12:09:35.102516+00	2027-01-08 12:09:35.079585+00	2027-01-08 12:09:35.102516+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	1b504521-dd44-4f86-922a-1f2fe8feabe3	f	\N	\N	\N		{}				\N	[]		\N	\N	\N	\N	f	f		\N	f	\N	\N	f
2ed88a12-e264-4ba5-9ca3-c49499b1a3f7	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	Änderung	pending	aws-sm	{}	shop/db	["K"]	shop/db	\N	europe	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-15 12:09:35.601632+00	\N	\N	2027-01-08 12:09:35.601632+00	2027-01-08 12:09:36.419759+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	62ee6c86-e2c6-4cf0-82ba-6e0229ff684c	f	\N	\N	\N		{}				\N	[]		7d8045d0-2d23-476b-b493-dac81bdceae3	\N	\N	\N	f	f		\N	f	\N	\N	f
e6164494-ed33-416e-90aa-e09e44d0ee72	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	pending	aws-sm	{}	shop/prod/db	["K"]	shop/prod/db	\N	europe	f3f92491-ed9f-49cd-ab05-e6e89ca38dee	prod	948a9fb4-4587-4082-a1f3-a18e86b96a6d	eu:shop/prod	b0b5839d-7ae7-4537-8fce-fc9f883f2d07	eu:shop/prod	1	4c99ea97-35c1-46fb-8ef6-39dea1683985	eu:shop/prod approvers	f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-15 12:09:36.198323+00	\N	\N	2027-01-08 12:09:36.198323+00	2027-01-08 12:09:36.419759+00	{}	\N	\N	\N	0	t	86400	other	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	478c0aef-4ab6-4076-8521-699771187058	f	\N	\N	\N		{}				\N	[]		7d8045d0-2d23-476b-b493-dac81bdceae3	\N	\N	\N	f	f		\N	f	\N	\N	f
e438ffff-d52c-4954-a676-16854a7e2479	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	pending	file	{}	pending	["K"]	pending	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-15 12:09:33.897666+00	\N	\N	2027-01-08 12:09:33.897666+00	2027-01-08 12:09:39.744643+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	1	0	\N		f	[]	0	\N	\N	[]	\N	{}	c7fce132-0c2b-4722-ae19-c8393d07ff57	f	\N	\N	\N		{}				\N	[]		3fb9c500-eadf-45b2-be96-5797c107645a	\N	\N	\N	f	f		\N	f	\N	\N	f
05ce3b7a-0944-45a6-a6fd-09ec2920f616	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	approved	file	{}	approved	["K", "RANDOM"]	approved	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	0c5952db-0186-4fec-be82-09da24356678	\N	\N	2027-01-08 13:09:34.134802+00	2027-01-08 12:09:34.134802+00	\N	2027-01-08 12:09:34.032229+00	2027-01-08 12:09:39.775889+00	{"RANDOM": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	5ac8069d-ba8e-4983-9218-bae11cc2ef1e	f	\N	\N	\N		{}				\N	[]		3fb9c500-eadf-45b2-be96-5797c107645a	\N	\N	\N	f	f		\N	f	\N	\N	f
b1dacebe-c769-40a1-b497-4a01bbd25337	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	approved	file	{}	scheduled	["K"]	scheduled	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	e4025f65-5f19-4abd-9943-69d2ff262a7d	\N	\N	2027-01-08 14:39:34+00	2027-01-08 12:09:34.415279+00	\N	2027-01-08 12:09:34.360455+00	2027-01-08 12:09:39.815504+00	{}	\N	\N	\N	0	f	86400	\N	[]	2027-01-08 13:39:34+00	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	3aa4b661-b6e1-4266-94d7-2104c131747e	f	\N	\N	\N		{}				\N	[]		3fb9c500-eadf-45b2-be96-5797c107645a	\N	\N	\N	f	f		\N	f	\N	\N	f
36b25e38-c55f-4e37-8afe-6ab0d69903b9	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	executed	azure-kv	{}	deleted	["K"]	deleted	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	44e28a43-995a-4b93-bb9b-bca1ef6dce35	\N	\N	2027-01-08 13:09:40.161206+00	2027-01-08 12:09:40.161206+00	2027-01-08 12:09:40.239137+00	2027-01-08 12:09:40.129+00	2027-01-08 12:09:40.239137+00	{"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N		a1	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	d1f655ac-9626-498d-baa5-e46f39bbb598	f	\N	\N	\N		{}				\N	[]		87bcfb23-5f87-4ac3-96e6-071874e36605	\N	\N	{"after": {"never_due": false, "changed_at": 1799410180239137, "is_age_exact": true}, "before": {"never_due": false, "is_age_exact": false}}	f	f		\N	f	\N	\N	f
9fc20195-097a-4e99-a5b8-b47119e9c64d	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	executed	azure-kv	{}	retired	["K"]	retired	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	dae07836-35c8-4232-946a-13eb97a11f8a	\N	\N	2027-01-08 13:09:40.317629+00	2027-01-08 12:09:40.317629+00	2027-01-08 12:09:40.361098+00	2027-01-08 12:09:40.284387+00	2027-01-08 12:09:40.361098+00	{"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N		a1	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	b4cc5e3e-2158-4df9-910e-9dc09725f77a	f	\N	\N	\N		{}				\N	[]		87bcfb23-5f87-4ac3-96e6-071874e36605	\N	\N	{"after": {"never_due": false, "changed_at": 1799410180361098, "is_age_exact": true}, "before": {"never_due": false, "is_age_exact": false}}	f	f		\N	f	\N	\N	f
096203f6-0e26-4fe5-b125-b9deb2a24aac	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	pending	azure-kv	{}	retired	[]	retired	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-15 12:09:40.381505+00	\N	\N	2027-01-08 12:09:40.381505+00	2027-01-08 12:09:40.381505+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	b4cc5e3e-2158-4df9-910e-9dc09725f77a	f	\N	\N	\N		{}				\N	[]		87bcfb23-5f87-4ac3-96e6-071874e36605	\N	\N	\N	t	f	a1	\N	f	\N	\N	f
87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	executed	azure-kv	{}	deleted	[]	deleted	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	55c400be-acaa-454e-af9d-f1b549f2b2b0	\N	\N	2027-01-08 13:09:40.409335+00	2027-01-08 12:09:40.409335+00	2027-01-08 12:09:40.453626+00	2027-01-08 12:09:40.263922+00	2027-01-08 12:09:40.453626+00	{}	\N	a1	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	d1f655ac-9626-498d-baa5-e46f39bbb598	f	\N	\N	\N		{}				\N	[]		87bcfb23-5f87-4ac3-96e6-071874e36605	\N	\N	{"after": {"never_due": false, "changed_at": 1799410180239137, "is_age_exact": true}, "before": {"never_due": false, "changed_at": 1799410180239137, "is_age_exact": true}}	t	f	a1	\N	f	\N	\N	f
cd223ad2-09e1-4863-a42e-b904553dcfde	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	pending	file	{}	set/user	["K"]	set/user	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-15 12:09:41.111116+00	\N	\N	2027-01-08 12:09:41.111116+00	2027-01-08 12:09:41.111116+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	50f8196e-d3e6-4d00-b22d-b565931f7623	f	\N	\N	\N		{}				\N	[]		3fb9c500-eadf-45b2-be96-5797c107645a	\N	\N	\N	f	f		\N	f	cd223ad2-09e1-4863-a42e-b904553dcfde	2	f
3b17e3a1-6870-4069-ae5f-efed536c466b	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	pending	file	{}	set/password	["K"]	set/password	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-15 12:09:41.163279+00	\N	\N	2027-01-08 12:09:41.163279+00	2027-01-08 12:09:41.163279+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	f0915376-7049-45fa-a9ef-71cdf6bae3ad	f	\N	\N	\N		{}				\N	[]		3fb9c500-eadf-45b2-be96-5797c107645a	\N	\N	\N	f	f		\N	f	cd223ad2-09e1-4863-a42e-b904553dcfde	2	f
022e32dc-d5aa-47fd-8f18-6e91f1fa8d9b	620d9925-d5b4-409e-9456-c7584e1c7e43	patch	test	pending	file	{}	incomplete	["K"]	incomplete	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-15 12:09:41.395273+00	\N	\N	2027-01-08 12:09:41.395273+00	2027-01-08 12:09:41.395273+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}	d57077e5-1e41-4507-b3c5-c649e87e9001	f	\N	\N	\N		{}				\N	[]		3fb9c500-eadf-45b2-be96-5797c107645a	\N	\N	\N	f	f		\N	f	022e32dc-d5aa-47fd-8f18-6e91f1fa8d9b	2	f
\.
COPY public.agent_locks (agent_id, content) FROM stdin;
\.
COPY public.agents (id, name, scope, scope_providers, scope_clusters, status, secret_hash, public_key, public_key_algorithm, agent_version, last_seen_at, created_at, updated_at, former_secret_hash, previous_secret_until, looks_like_older, stores, abilities, enrollment_hash, enrollment_until, enrolled_at, public_key_set_with, linked_stores, linked_at, store_note, types_needing_name) FROM stdin;
c429741e-ff05-4bf5-b2e5-d3d5c37ddc23	vault	{"provider_type": "vault"}	{vault}	\N	active	\\x344800171ca02f742c4422a35c616e1cdb7e597b3c40cc66dd166326150a2e36	\N	\N		\N	2027-01-08 12:09:34.456362+00	2027-01-08 12:09:34.621127+00	\N	\N	f	\N	[]	\N	\N	\N	\N	\N	2027-01-08 12:09:34.686809+00		{}
e72419e2-947a-4907-845d-db08e2a84d28	aws-sm	{"provider_type": "aws-sm"}	{aws-sm}	\N	active	\\x1a36053d5968228209f96e5e81c59acaf024b023ce30c3ee9098b35433eedf05	\N	\N		2027-01-08 12:09:35.541115+00	2027-01-08 12:09:35.521963+00	2027-01-08 12:09:35.541115+00	\N	\N	f	[{"cluster_name": "eu", "provider_type": "aws-sm"}]	[]	\N	\N	\N	\N	[{"cluster_name": "eu", "provider_type": "aws-sm"}]	2027-01-08 12:09:35.562619+00		{aws-sm}
eaddd1d1-f4fe-43d9-ac21-99e9a7354e02	file	{"provider_type": "file"}	{file}	\N	active	\\x1021b402fdff97bfdb37d3adb5cadc8ea53d14b3955d8661364499ac622fed58	\N	\N		2027-01-08 12:09:36.470899+00	2027-01-08 12:09:33.865104+00	2027-01-08 12:09:36.470899+00	\N	\N	f	[{"provider_type": "file"}]	[]	\N	\N	\N	\N	[{"provider_type": "file"}]	2027-01-08 12:09:36.474128+00		{}
d31211a4-c335-495f-84bf-74424d0f746f	azure-kv	{"provider_type": "azure-kv"}	{azure-kv}	\N	active	\\x0b2eb91b750e5256e6ac9b03f17b1bffbe993c6e7f24bac78121c44e5e0c6253	\N	\N		2027-01-08 12:09:40.087547+00	2027-01-08 12:09:40.075527+00	2027-01-08 12:09:40.087547+00	\N	\N	f	[{"provider_type": "azure-kv"}]	["versions", "generate", "delete"]	\N	\N	\N	\N	[{"provider_type": "azure-kv"}]	2027-01-08 12:09:40.118932+00		{}
\.
COPY public.api_tokens (id, user_id, name, token_hash, permissions, created_at, expires_at, last_used_at, revoked_at, trust_id, pipeline_run) FROM stdin;
\.
COPY public.approvals (id, request_id, approver_id, decision, comment, created_at, counted, counted_for) FROM stdin;
f043a463-0d72-4d3c-a468-1c042a21e8f3	05ce3b7a-0944-45a6-a6fd-09ec2920f616	94365234-6880-4e6b-a3c1-e9d97cb0344b	approve		2027-01-08 12:09:34.134802+00	t	\N
2fe8ea25-cd2c-4865-b8e5-eb26735ae766	8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	94365234-6880-4e6b-a3c1-e9d97cb0344b	approve		2027-01-08 12:09:34.294316+00	t	\N
5be6e58c-e9b0-483c-876a-69853d81abf3	b1dacebe-c769-40a1-b497-4a01bbd25337	94365234-6880-4e6b-a3c1-e9d97cb0344b	approve		2027-01-08 12:09:34.415279+00	t	\N
79c76df0-e07d-4310-9949-a7069112efad	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	94365234-6880-4e6b-a3c1-e9d97cb0344b	approve		2027-01-08 12:09:34.542663+00	t	\N
d07bf9b1-e694-40eb-8c21-9da58dccce10	e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	94365234-6880-4e6b-a3c1-e9d97cb0344b	approve		2027-01-08 12:09:35.028497+00	t	\N
a19d092e-cf62-457c-a56e-769508986b1b	36b25e38-c55f-4e37-8afe-6ab0d69903b9	94365234-6880-4e6b-a3c1-e9d97cb0344b	approve		2027-01-08 12:09:40.161206+00	t	\N
d8c306f9-6cec-4d13-8047-b152ba7e5a09	9fc20195-097a-4e99-a5b8-b47119e9c64d	94365234-6880-4e6b-a3c1-e9d97cb0344b	approve		2027-01-08 12:09:40.317629+00	t	\N
f5792654-5aa8-4e35-ae7b-0f44e415ac15	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	94365234-6880-4e6b-a3c1-e9d97cb0344b	approve		2027-01-08 12:09:40.409335+00	t	\N
076475e3-70f9-41a4-8335-9443a3005cc3	cd223ad2-09e1-4863-a42e-b904553dcfde	94365234-6880-4e6b-a3c1-e9d97cb0344b	approve		2027-01-08 12:09:41.327804+00	t	\N
\.
COPY public.argocd_endpoints (id, name, environment_id, base_url, tls_ca_pem, tls_server_name, token_ciphertext, token_nonce, token_data_key_ciphertext, token_kms_key_id, enabled, last_health_at, last_health_error, revision, deleted_at, created_at, updated_at, looks_like_older) FROM stdin;
\.
COPY public.audit_events (id, seq, xid, actor, action, resource, status, correlation_id, metadata, api_request_id, occurred_at, call_uuid) FROM stdin;
82ea0a32-ce66-45dd-a1a0-eb393d387992	1	861	system	user.create	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	success	82342423-6a4c-44e7-b375-090cac83acc5	{"kind": "person", "email": "admin@example.org"}		2027-01-08 12:09:28.775505+00	b913d646-2df7-4d01-9f5b-ae96ddeb20e9
9d2fb01e-7655-48f7-a363-ae9df9936538	2	861	system	user_role.grant	user_role:2300eb1c-53c4-4116-b203-c0a0fe77ba48	success	82342423-6a4c-44e7-b375-090cac83acc5	{"role": "admin", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000001", "user_id": "7922cde3-9d57-4f53-81d4-a516b0e4ab64"}		2027-01-08 12:09:28.776074+00	b913d646-2df7-4d01-9f5b-ae96ddeb20e9
bdb904b2-88ab-49b6-9307-00d4599d60de	3	862	system	user.create	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	success	30c02c09-4800-4e1a-9102-b435d4d95c94	{"kind": "person", "email": "approver@example.org"}		2027-01-08 12:09:29.630604+00	20ef541f-808e-4d2c-9cbe-538e67af8993
04a6403e-3d28-4818-ab61-e9565725c843	4	862	system	user_role.grant	user_role:98b7effd-8a07-4a66-beae-2548d2cc8a8f	success	30c02c09-4800-4e1a-9102-b435d4d95c94	{"role": "approver", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000002", "user_id": "94365234-6880-4e6b-a3c1-e9d97cb0344b"}		2027-01-08 12:09:29.63089+00	20ef541f-808e-4d2c-9cbe-538e67af8993
5f446235-aa92-430d-b60a-6e48b197ff06	5	863	system	user.create	user:620d9925-d5b4-409e-9456-c7584e1c7e43	success	e9193512-99d7-4f80-93e1-584fa9945311	{"kind": "person", "email": "developer@example.org"}		2027-01-08 12:09:30.671625+00	82e92645-98a6-46ae-a1b0-d200c0b91bd1
88501336-8f9c-4c37-8c86-a2f26781995d	6	863	system	user_role.grant	user_role:718d921b-a8ac-4533-bbb4-91696237d71a	success	e9193512-99d7-4f80-93e1-584fa9945311	{"role": "developer", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000003", "user_id": "620d9925-d5b4-409e-9456-c7584e1c7e43"}		2027-01-08 12:09:30.671921+00	82e92645-98a6-46ae-a1b0-d200c0b91bd1
a26b071d-43c6-431d-ba20-388721708d59	7	864	system	fingerprint_key.make	fingerprint_key:1	success	5c4d78ea-80b1-4596-9ea0-0803d471a10a	{"kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0"}		2027-01-08 12:09:30.974245+00	2d4ac6df-56de-4b17-b3c8-42dc61dce637
e1697e03-f408-4e63-bd12-eab0177e9c60	9	869	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	auth.login	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	success	dc648d9b-a0d0-4a93-8362-dee2323ca8ef	{"email": "admin@example.org", "address": "127.0.0.1"}	dc648d9ba0d04a938362dee2323ca8ef	2027-01-08 12:09:32.117322+00	bc6a8d85-6dd1-4f40-89c2-bfb67724e03a
eafc7937-2c93-4b76-a169-b8a9628a02f4	10	873	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	auth.login	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	success	7d87546f-3d10-4b0f-990d-1b993c504dec	{"email": "approver@example.org", "address": "127.0.0.1"}	7d87546f3d104b0f990d1b993c504dec	2027-01-08 12:09:32.790434+00	4865e524-ef51-4b74-a2dc-78af7d2587ff
0d8741bd-5c40-4c08-8f24-7804c78fa699	11	878	user:620d9925-d5b4-409e-9456-c7584e1c7e43	auth.login	user:620d9925-d5b4-409e-9456-c7584e1c7e43	success	25d433f2-92b9-40ca-91a9-94694a5261d4	{"email": "developer@example.org", "address": "127.0.0.1"}	25d433f292b940ca91a994694a5261d4	2027-01-08 12:09:33.677761+00	a5c46724-deda-437c-ade3-4883c3749e0e
cf20776e-ac51-4735-9e31-3bc9248f4bc1	12	881	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	workflow.update	workflow:5b000000-0000-4000-8000-000000000011	success	50c879af-3d83-455c-8936-4c23773274e5	{"name": "standard", "after": {"notification_channels": ["email:approvers", "email:requester"]}, "before": {"notification_channels": []}, "notification_channels_changed": true}	50c879af3d83455c89364c23773274e5	2027-01-08 12:09:33.840797+00	5c8b154f-a758-4164-be49-89b647f8b669
93414bdd-444f-4c1e-a5f5-13f27e9a7284	13	883	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	agent.mint	agent:eaddd1d1-f4fe-43d9-ac21-99e9a7354e02	success	7f809b4f-62e8-4aea-b227-5a1fdd026a66	{"name": "file", "scope": {"provider_type": "file"}}	7f809b4f62e84aeab2275a1fdd026a66	2027-01-08 12:09:33.867515+00	7b56cdef-60e1-46a0-9860-23714fba71e1
56f77620-7a76-47d8-9f1a-8ac86f57644d	14	886	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:e438ffff-d52c-4954-a676-16854a7e2479	success	e438ffff-d52c-4954-a676-16854a7e2479	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "pending", "min_approvers": 1, "target_secret_ref": "pending", "target_provider_type": "file"}	190954289dda4121b481c9eb7b752e5c	2027-01-08 12:09:34.02541+00	65f5a89e-4578-4d6d-984c-80731266acc6
39eb5e23-40f6-4cc1-b9ca-5861ab226ac8	15	886	user:620d9925-d5b4-409e-9456-c7584e1c7e43	wrap.create	wrap:60d2a13d-1d09-4489-be24-0aa4cc416fe5	success	e438ffff-d52c-4954-a676-16854a7e2479	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	190954289dda4121b481c9eb7b752e5c	2027-01-08 12:09:34.025489+00	65f5a89e-4578-4d6d-984c-80731266acc6
5250f094-9a46-41a8-b1ea-1924d1ec1d24	16	888	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:05ce3b7a-0944-45a6-a6fd-09ec2920f616	success	05ce3b7a-0944-45a6-a6fd-09ec2920f616	{"key_count": 2, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "approved", "min_approvers": 1, "target_secret_ref": "approved", "target_provider_type": "file"}	322ae7dcf9254417aa591436f51bceb7	2027-01-08 12:09:34.115997+00	84fdec06-0bff-48e7-8152-5701e14b932a
dbf8419e-9ca1-4645-aeab-7fd5e61b6a54	17	888	user:620d9925-d5b4-409e-9456-c7584e1c7e43	wrap.create	wrap:8b983a3b-a3d1-4e2e-8dc0-e77b28a01d2c	success	05ce3b7a-0944-45a6-a6fd-09ec2920f616	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	322ae7dcf9254417aa591436f51bceb7	2027-01-08 12:09:34.116058+00	84fdec06-0bff-48e7-8152-5701e14b932a
96b05166-91de-4a78-a1e6-70877250d192	18	891	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	request.approve	request:05ce3b7a-0944-45a6-a6fd-09ec2920f616	success	05ce3b7a-0944-45a6-a6fd-09ec2920f616	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "620d9925-d5b4-409e-9456-c7584e1c7e43", "effective_ref": "approved", "became_approved": true, "target_secret_ref": "approved", "target_provider_type": "file"}	8e4f90a3fe324bf9a31b05912f0b6acf	2027-01-08 12:09:34.188116+00	a5f1f2d2-6a19-44bf-88bd-4af27578e97c
4f9e80ac-d54a-48b2-b9aa-e039299eb223	19	891	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	job.enqueue	job:0c5952db-0186-4fec-be82-09da24356678	success	05ce3b7a-0944-45a6-a6fd-09ec2920f616	{"job_type": "patch"}	8e4f90a3fe324bf9a31b05912f0b6acf	2027-01-08 12:09:34.188177+00	a5f1f2d2-6a19-44bf-88bd-4af27578e97c
f7b8a28d-708e-4d1b-9fb7-63139feda0f1	20	893	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	success	8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "removed_keys": ["OLD"], "request_type": "patch", "effective_ref": "removal", "min_approvers": 1, "target_secret_ref": "removal", "target_provider_type": "file"}	88af292b4b494f2cb3d73a11e1b57953	2027-01-08 12:09:34.278832+00	1edf268e-7d52-403c-8b67-59f1fb08e19c
4c0c5974-a23a-4660-8ef6-91a63fb77a0f	21	894	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	request.approve	request:8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	success	8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "620d9925-d5b4-409e-9456-c7584e1c7e43", "effective_ref": "removal", "became_approved": true, "target_secret_ref": "removal", "target_provider_type": "file"}	5a668ba3b8b14708b9b61b2d6ae909ca	2027-01-08 12:09:34.341261+00	b2f9fbbf-ca6c-4667-ab1f-135ace62f321
e940d408-e28a-4ee2-835e-f6624b591439	22	894	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	job.enqueue	job:1eb21f62-f671-495f-8711-98c21467352c	success	8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	{"job_type": "patch"}	5a668ba3b8b14708b9b61b2d6ae909ca	2027-01-08 12:09:34.341321+00	b2f9fbbf-ca6c-4667-ab1f-135ace62f321
7b20278f-6c56-466e-ac54-4672005a65fd	23	897	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:b1dacebe-c769-40a1-b497-4a01bbd25337	success	b1dacebe-c769-40a1-b497-4a01bbd25337	{"key_count": 1, "not_before": "2027-01-08T13:39:34Z", "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "scheduled", "min_approvers": 1, "target_secret_ref": "scheduled", "target_provider_type": "file"}	19865de70ab241ce88a5d6a03f00724f	2027-01-08 12:09:34.394197+00	13d4beba-683b-4844-b50d-a3d86f763b2c
c4bd47a6-266b-4e04-9c03-94b7160d3c76	24	897	user:620d9925-d5b4-409e-9456-c7584e1c7e43	wrap.create	wrap:6dc1b8b4-de18-4072-b062-66da9a5aeb29	success	b1dacebe-c769-40a1-b497-4a01bbd25337	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	19865de70ab241ce88a5d6a03f00724f	2027-01-08 12:09:34.394255+00	13d4beba-683b-4844-b50d-a3d86f763b2c
fa94099c-763c-4f82-ba7d-5249726e77b3	25	899	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	request.approve	request:b1dacebe-c769-40a1-b497-4a01bbd25337	success	b1dacebe-c769-40a1-b497-4a01bbd25337	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "620d9925-d5b4-409e-9456-c7584e1c7e43", "effective_ref": "scheduled", "became_approved": true, "target_secret_ref": "scheduled", "target_provider_type": "file"}	08ec0524339245469fced6ac2310d2cb	2027-01-08 12:09:34.450732+00	da2de8e3-dc2e-42a5-87d7-25a9fd16680c
957aa32f-0e77-4c4b-ab2f-553a3aa76324	26	899	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	job.enqueue	job:e4025f65-5f19-4abd-9943-69d2ff262a7d	success	b1dacebe-c769-40a1-b497-4a01bbd25337	{"job_type": "patch"}	08ec0524339245469fced6ac2310d2cb	2027-01-08 12:09:34.4508+00	da2de8e3-dc2e-42a5-87d7-25a9fd16680c
2c512263-3782-496c-997a-563668f60d5c	27	900	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	agent.mint	agent:c429741e-ff05-4bf5-b2e5-d3d5c37ddc23	success	6976fc96-8fb0-41d1-90e3-af8cadeae522	{"name": "vault", "scope": {"provider_type": "vault"}}	6976fc968fb041d190e3af8cadeae522	2027-01-08 12:09:34.457357+00	13bd723c-0de9-4f96-97dc-1876f6fb5b20
989a92fd-c0a9-45c8-bd09-1f0cc99f94c4	28	902	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	success	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "undone", "min_approvers": 1, "target_secret_ref": "undone", "target_provider_type": "vault"}	66d04055759d4c8c884c129a6282c3e3	2027-01-08 12:09:34.528391+00	dde40bd1-5be4-4860-88b1-1e731b1740be
341fdafa-0e17-4ff5-8f66-c721bfb28d50	29	904	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	request.approve	request:f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	success	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "620d9925-d5b4-409e-9456-c7584e1c7e43", "effective_ref": "undone", "became_approved": true, "target_secret_ref": "undone", "target_provider_type": "vault"}	19e238daaf934d9e82b8913fb54ef831	2027-01-08 12:09:34.57773+00	9248d68f-8dd4-4104-b4eb-ce6a56305097
73403805-2385-447b-a111-c95b5f1de143	30	904	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	job.enqueue	job:a2df26f4-2c6f-482e-8586-e23fd8db3e17	success	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	{"job_type": "patch"}	19e238daaf934d9e82b8913fb54ef831	2027-01-08 12:09:34.577793+00	9248d68f-8dd4-4104-b4eb-ce6a56305097
465a06d0-9b5e-4555-b9f9-3817da8193f0	31	906	agent:c429741e-ff05-4bf5-b2e5-d3d5c37ddc23	store.create	store:745df39d-eae9-4cea-8672-a121de9a6f76	success	a50a93a5-8c96-4477-bd2f-7fc6a8bde2ea	{"name": "", "provider_type": "vault"}	a50a93a58c964477bd2f7fc6a8bde2ea	2027-01-08 12:09:34.691653+00	54727309-ad26-4d0f-8af8-e040f36c1878
d075f504-e246-4b32-abb4-7bfe47123e16	32	907	system	request.place	request:f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	success	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	{"store_id": "745df39d-eae9-4cea-8672-a121de9a6f76"}	a50a93a58c964477bd2f7fc6a8bde2ea	2027-01-08 12:09:34.821853+00	54727309-ad26-4d0f-8af8-e040f36c1878
27192f90-792b-4c02-9c4c-a1e91a6b2172	33	910	agent:c429741e-ff05-4bf5-b2e5-d3d5c37ddc23	job.claim	job:a2df26f4-2c6f-482e-8586-e23fd8db3e17	success	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	{}	a50a93a58c964477bd2f7fc6a8bde2ea	2027-01-08 12:09:34.883218+00	54727309-ad26-4d0f-8af8-e040f36c1878
ef844ee3-26e0-44d3-a0ac-8609d8cde731	34	912	agent:c429741e-ff05-4bf5-b2e5-d3d5c37ddc23	job.complete	job:a2df26f4-2c6f-482e-8586-e23fd8db3e17	success	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	{"job_status": "succeeded", "version_after": "2", "version_before": "1"}	ac51efee5d684a4d820e485482b12f5a	2027-01-08 12:09:34.926733+00	5f0f656e-44c4-4070-afe9-f04cd9a16c1f
f838aa3a-2b5e-460f-881c-af8887ff29c7	35	912	system	request.transition	request:f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	success	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	{"job_id": "a2df26f4-2c6f-482e-8586-e23fd8db3e17", "target": "executed"}	ac51efee5d684a4d820e485482b12f5a	2027-01-08 12:09:34.92681+00	5f0f656e-44c4-4070-afe9-f04cd9a16c1f
715b66f9-2cde-438b-8cd0-07d0e5a5863c	36	914	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	success	e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	{"store_id": "745df39d-eae9-4cea-8672-a121de9a6f76", "key_count": 1, "undoes_id": "f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f", "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "undone", "min_approvers": 1, "target_secret_ref": "undone", "target_provider_type": "vault"}	caecf86496344f7a8e51bd09ccd71453	2027-01-08 12:09:35.022624+00	d6e84668-9fe6-44fa-8276-94f7de70c1ec
66e5f7b1-fd9f-4f93-8232-bf160ed88c9c	37	916	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	request.approve	request:e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	success	e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	{"approves": 1, "required": 1, "store_id": "745df39d-eae9-4cea-8672-a121de9a6f76", "request_type": "patch", "requester_id": "620d9925-d5b4-409e-9456-c7584e1c7e43", "effective_ref": "undone", "became_approved": true, "target_secret_ref": "undone", "target_provider_type": "vault"}	70f80389868c446a824cacfcaffbdc21	2027-01-08 12:09:35.048843+00	05f8b312-9234-4087-a9df-7d544f3674f4
2197f0e7-a93b-4a4c-974e-d6e8e9db8036	38	916	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	job.enqueue	job:773caeac-3740-4c8b-84a2-febd3f5174e1	success	e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	{"job_type": "patch"}	70f80389868c446a824cacfcaffbdc21	2027-01-08 12:09:35.048908+00	05f8b312-9234-4087-a9df-7d544f3674f4
0f100ecc-fd64-4740-bad9-62e6e48bd87a	39	917	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	request.comment	request:e438ffff-d52c-4954-a676-16854a7e2479	success	e438ffff-d52c-4954-a676-16854a7e2479	{"comment_id": "2acf324d-309e-40a5-9fb0-ef90ea2d28c5"}	27c37c8e389b428aa326a2cf10b7c4db	2027-01-08 12:09:35.07552+00	235dccaa-994d-4344-a45d-32435d9a1ab7
0025d8b3-c404-47fd-bfc5-4fa4f058f45b	40	919	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:19e4b7db-baee-4eaa-9b41-d2322646465c	success	19e4b7db-baee-4eaa-9b41-d2322646465c	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "withdrawn", "min_approvers": 1, "target_secret_ref": "withdrawn", "target_provider_type": "file"}	11fd339e56f740f0bbf1529e20cd55df	2027-01-08 12:09:35.085186+00	8ffa1bb7-c53f-4a15-a6bc-a9343ef9a808
88076c14-c15f-4d4c-8af9-d581a9af1501	41	919	user:620d9925-d5b4-409e-9456-c7584e1c7e43	wrap.create	wrap:9cb28e40-9a1e-45d4-a83d-55f521b9192f	success	19e4b7db-baee-4eaa-9b41-d2322646465c	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	11fd339e56f740f0bbf1529e20cd55df	2027-01-08 12:09:35.085241+00	8ffa1bb7-c53f-4a15-a6bc-a9343ef9a808
2427f509-23d0-4d62-af90-79e502da4c86	42	922	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.cancel	request:19e4b7db-baee-4eaa-9b41-d2322646465c	success	19e4b7db-baee-4eaa-9b41-d2322646465c	{"request_type": "patch", "requester_id": "620d9925-d5b4-409e-9456-c7584e1c7e43", "effective_ref": "withdrawn", "shredded_wraps": 1, "target_secret_ref": "withdrawn", "target_provider_type": "file"}	5591a78215324701bcdf869d0e511441	2027-01-08 12:09:35.130616+00	e16b6a31-56ce-40be-8188-c605bfacebde
8fea2113-cf2d-488d-8a0f-bb7e8e263b21	43	925	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	user_role.grant	user_role:10b3ca5e-5302-4940-a8e6-9698c21f61c8	success	2532ac04-5cb6-4e31-aa85-3a6c3ed00d02	{"role": "auditor", "scope": {}, "ends_at": "2027-01-08T13:39:35Z", "role_id": "5b000000-0000-4000-8000-000000000004", "user_id": "620d9925-d5b4-409e-9456-c7584e1c7e43"}	2532ac045cb64e31aa853a6c3ed00d02	2027-01-08 12:09:35.515725+00	b2c995e8-80a0-461e-ad89-6224a5eb7053
01c2de3d-97d3-4298-8c67-0b7953df1468	44	927	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	agent.mint	agent:e72419e2-947a-4907-845d-db08e2a84d28	success	916c054b-d504-4b2c-9767-827bc29a2906	{"name": "aws-sm", "scope": {"provider_type": "aws-sm"}}	916c054bd5044b2c9767827bc29a2906	2027-01-08 12:09:35.524576+00	30492e3a-64bf-44fa-ae4f-e97c12a5454d
309680eb-cd86-4191-b6ac-65cf5d6bcdfe	45	929	agent:e72419e2-947a-4907-845d-db08e2a84d28	store.create	store:7d8045d0-2d23-476b-b493-dac81bdceae3	success	5fb058b7-1f63-443e-8114-17f0934a16a4	{"name": "eu", "provider_type": "aws-sm"}	5fb058b71f63443e811417f0934a16a4	2027-01-08 12:09:35.592509+00	4e0e8af9-bc0c-4610-8307-514a85b6684f
2466cb44-a2f4-4972-885d-bde612cf8b99	46	931	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:2ed88a12-e264-4ba5-9ca3-c49499b1a3f7	success	2ed88a12-e264-4ba5-9ca3-c49499b1a3f7	{"store_id": "7d8045d0-2d23-476b-b493-dac81bdceae3", "key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "cluster_name": "eu", "request_type": "patch", "effective_ref": "shop/db", "min_approvers": 1, "target_secret_ref": "shop/db", "target_provider_type": "aws-sm"}	c12a1ac9300f4d10bd7f7f0b6013c963	2027-01-08 12:09:35.628538+00	1fd04eca-b0eb-4e00-8ec3-241fd28c8f3f
f09e5fcc-99cd-4cce-a1db-27a6cda282e2	47	931	user:620d9925-d5b4-409e-9456-c7584e1c7e43	wrap.create	wrap:6ed22e88-d629-4838-9518-a7ee9c3ea6ae	success	2ed88a12-e264-4ba5-9ca3-c49499b1a3f7	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	c12a1ac9300f4d10bd7f7f0b6013c963	2027-01-08 12:09:35.628635+00	1fd04eca-b0eb-4e00-8ec3-241fd28c8f3f
c6e002b8-303a-4825-b30b-2df014693767	48	933	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	user.create	user:5c99b667-0759-4f01-a2e0-a9bdb4d7b362	success	4648c3aa-61f4-4eca-a0ed-d48136e38f38	{"kind": "service", "email": "ci@example.org"}	4648c3aa61f44ecaa0edd48136e38f38	2027-01-08 12:09:35.724766+00	ae01c312-9f8a-466c-9485-0a0bc559f738
8ec290f6-0b69-49ef-88d9-7f31843ba8c0	49	935	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	user_role.grant	user_role:69d80e56-3a9a-41eb-b5e8-64262f1e0277	success	83b89119-bd81-4e5b-a1cc-1338f1649476	{"role": "developer", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000003", "user_id": "5c99b667-0759-4f01-a2e0-a9bdb4d7b362"}	83b89119bd814e5ba1cc1338f1649476	2027-01-08 12:09:35.970508+00	39298a2d-7550-494d-add2-c899e873dc09
caf67539-258c-4c85-896d-d8eaa9e5fb58	50	937	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	trust.create	trust:f61c2638-648e-44a3-a8ee-b5404de8290c	success	d08e4e8d-bf21-4ae7-b15c-9760796a94ff	{"name": "deploy", "claims": {"ref": ["refs/heads/main"], "repository_id": ["456789"]}, "issuer": "https://token.actions.githubusercontent.com", "user_id": "5c99b667-0759-4f01-a2e0-a9bdb4d7b362", "permissions": ["agent.list", "secret.list", "secret.request"], "has_own_keys": false}	d08e4e8dbf214ae7b15c9760796a94ff	2027-01-08 12:09:35.982183+00	833fa0d8-cfd1-4a33-abf1-39fadb38d79b
dd25dea7-a029-4605-8157-24ef08130ac7	51	939	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	user.create	user:aaeb1119-affc-4e85-aca2-e8d3c5d7788a	success	384f2dee-b226-4968-bb2d-b9f108477583	{"kind": "person", "cause": "invitation", "email": "new@example.org"}	384f2deeb2264968bb2db9f108477583	2027-01-08 12:09:36.015988+00	1eea7fdf-04ff-4bd2-adb0-29ce55c51dab
4b463c17-1b1a-43de-9087-38b80b2d6eec	52	939	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	user.invite	user:aaeb1119-affc-4e85-aca2-e8d3c5d7788a	success	384f2dee-b226-4968-bb2d-b9f108477583	{"email": "new@example.org", "by_mail": false, "renewed": false}	384f2deeb2264968bb2db9f108477583	2027-01-08 12:09:36.016046+00	1eea7fdf-04ff-4bd2-adb0-29ce55c51dab
79e43e69-bb94-48e6-864e-144eaa4bc1d6	53	941	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	project.create	project:f3f92491-ed9f-49cd-ab05-e6e89ca38dee	success	ff890ef9-b7e7-4f95-a081-7b29585391e6	{"name": "shop", "after": {"name": "shop", "status": "active", "owner_team_id": ""}, "before": {}}	ff890ef9b7e74f95a0817b29585391e6	2027-01-08 12:09:36.080088+00	1abccdfa-967e-45a9-b58d-290c7e9a348d
38ec4d16-e0b7-4094-9e77-285d1949e08c	54	941	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	environment.create	environment:e87a382b-9bf3-4f01-936c-40e0833d48c3	success	ff890ef9-b7e7-4f95-a081-7b29585391e6	{"name": "prod", "after": {"name": "prod", "type": "other", "targets": [], "project_id": "f3f92491-ed9f-49cd-ab05-e6e89ca38dee"}, "before": {}}	ff890ef9b7e74f95a0817b29585391e6	2027-01-08 12:09:36.081853+00	1abccdfa-967e-45a9-b58d-290c7e9a348d
b4e233fc-5db9-48da-8c21-487cb9eb14ec	55	941	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	environment.update	environment:e87a382b-9bf3-4f01-936c-40e0833d48c3	success	ff890ef9-b7e7-4f95-a081-7b29585391e6	{"name": "prod", "after": {"watch": {"max_age_seconds": 0, "outside_changes": true}}, "before": {}}	ff890ef9b7e74f95a0817b29585391e6	2027-01-08 12:09:36.095007+00	1abccdfa-967e-45a9-b58d-290c7e9a348d
2ddcd74f-1854-4783-87ca-092e6424dc58	56	941	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	environment.update	environment:e87a382b-9bf3-4f01-936c-40e0833d48c3	success	ff890ef9-b7e7-4f95-a081-7b29585391e6	{"name": "prod", "after": {"targets": [{"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}]}, "before": {"targets": []}}	ff890ef9b7e74f95a0817b29585391e6	2027-01-08 12:09:36.106878+00	1abccdfa-967e-45a9-b58d-290c7e9a348d
2c6d9dc7-1d3c-42f3-8802-a39d7c53d87d	57	941	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	role.create	role:4c99ea97-35c1-46fb-8ef6-39dea1683985	success	ff890ef9-b7e7-4f95-a081-7b29585391e6	{"name": "eu:shop/prod approvers", "permissions": ["secret.approve", "secret.list"]}	ff890ef9b7e74f95a0817b29585391e6	2027-01-08 12:09:36.115161+00	1abccdfa-967e-45a9-b58d-290c7e9a348d
bb77a894-7271-47da-9d92-3da84272cb2b	58	941	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	workflow.create	workflow:b0b5839d-7ae7-4537-8fce-fc9f883f2d07	success	ff890ef9-b7e7-4f95-a081-7b29585391e6	{"name": "eu:shop/prod", "after": {"name": "eu:shop/prod", "enabled": true, "is_default": false, "description": "Protects the folder eu:shop/prod/", "min_approvers": 1, "approver_role_id": "4c99ea97-35c1-46fb-8ef6-39dea1683985", "max_access_seconds": 0, "allow_self_approval": false, "fresh_login_seconds": 0, "request_ttl_seconds": 1209600, "remind_after_seconds": 0, "notification_channels": ["email:approvers", "email:requester"], "require_justification": true, "wrap_ttl_claimed_seconds": 300, "wrap_ttl_created_seconds": 604800, "wrap_ttl_approved_seconds": 3600}, "before": {}}	ff890ef9b7e74f95a0817b29585391e6	2027-01-08 12:09:36.119868+00	1abccdfa-967e-45a9-b58d-290c7e9a348d
5d7b76e4-1e08-492c-8796-9c1b28e88fd9	59	941	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	policy.create	policy:948a9fb4-4587-4082-a1f3-a18e86b96a6d	success	ff890ef9-b7e7-4f95-a081-7b29585391e6	{"name": "eu:shop/prod", "after": {"name": "eu:shop/prod", "enabled": true, "priority": 1010, "selector": {"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}, "workflow_id": "b0b5839d-7ae7-4537-8fce-fc9f883f2d07"}, "before": {}}	ff890ef9b7e74f95a0817b29585391e6	2027-01-08 12:09:36.126488+00	1abccdfa-967e-45a9-b58d-290c7e9a348d
7636ee5a-8aea-433f-a330-5b40cf452fb2	60	941	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	user_role.grant	user_role:b4e78be0-614f-4af7-ae21-fbba602deda0	success	ff890ef9-b7e7-4f95-a081-7b29585391e6	{"role": "eu:shop/prod approvers", "scope": {"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}, "role_id": "4c99ea97-35c1-46fb-8ef6-39dea1683985", "user_id": "94365234-6880-4e6b-a3c1-e9d97cb0344b"}	ff890ef9b7e74f95a0817b29585391e6	2027-01-08 12:09:36.150796+00	1abccdfa-967e-45a9-b58d-290c7e9a348d
01b33a70-78db-44d8-95ee-69e41c6f7512	61	941	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	protection.set	policy:948a9fb4-4587-4082-a1f3-a18e86b96a6d	success	ff890ef9-b7e7-4f95-a081-7b29585391e6	{"anyway": true, "folder": "eu:shop/prod/", "weaken": false}	ff890ef9b7e74f95a0817b29585391e6	2027-01-08 12:09:36.192062+00	1abccdfa-967e-45a9-b58d-290c7e9a348d
d7835b62-ece5-456d-8d67-0469a530fc90	62	943	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:e6164494-ed33-416e-90aa-e09e44d0ee72	success	e6164494-ed33-416e-90aa-e09e44d0ee72	{"store_id": "7d8045d0-2d23-476b-b493-dac81bdceae3", "key_count": 1, "workflow_id": "b0b5839d-7ae7-4537-8fce-fc9f883f2d07", "cluster_name": "eu", "request_type": "patch", "effective_ref": "shop/prod/db", "min_approvers": 1, "environment_type": "other", "target_secret_ref": "shop/prod/db", "target_provider_type": "aws-sm"}	0adf600200644577ab943f8782c2904c	2027-01-08 12:09:36.212202+00	3436b8bb-6705-4f62-ab79-7631a66003cf
7b7670e8-dc91-4e93-9e5f-1ee2c53a4e29	63	943	user:620d9925-d5b4-409e-9456-c7584e1c7e43	wrap.create	wrap:63039350-9167-4c02-9ae5-90cda3d653c8	success	e6164494-ed33-416e-90aa-e09e44d0ee72	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	0adf600200644577ab943f8782c2904c	2027-01-08 12:09:36.212255+00	3436b8bb-6705-4f62-ab79-7631a66003cf
7dd976c4-f014-4500-be19-c51b8896e5f0	64	945	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	store.rename	store:7d8045d0-2d23-476b-b493-dac81bdceae3	success	a92fc154-e63f-4a54-8f36-b041445cd5ee	{"name": "europe", "previous_name": "eu", "provider_type": "aws-sm"}	a92fc154e63f4a548f36b041445cd5ee	2027-01-08 12:09:36.461596+00	75389672-8b66-42c9-9c15-d14959524441
33408ed2-ea44-456c-9492-a78c90f9c62c	65	946	agent:eaddd1d1-f4fe-43d9-ac21-99e9a7354e02	store.create	store:3fb9c500-eadf-45b2-be96-5797c107645a	success	d86bd4e1-6758-4c66-a6f8-343d66841507	{"name": "", "provider_type": "file"}	d86bd4e167584c66a6f8343d66841507	2027-01-08 12:09:36.478574+00	eba4fbf2-7475-4f34-9e0a-283e7ec83fb2
3f82c9ec-9c9c-4c2d-bab5-f68633d811ea	66	949	system	job.enqueue	job:46160fa2-db75-4c4f-95f7-167e810afd31	success	46160fa2-db75-4c4f-95f7-167e810afd31	{"job_type": "discover", "discover_target": "store:7d8045d0-2d23-476b-b493-dac81bdceae3"}		2027-01-08 12:09:37.113127+00	83ec37b5-5347-4d75-b0ec-1f403ebac4d5
8a29c4e5-bdf1-40e9-8b8d-88ccf51f52a8	67	951	system	request.place	request:e438ffff-d52c-4954-a676-16854a7e2479	success	e438ffff-d52c-4954-a676-16854a7e2479	{"store_id": "3fb9c500-eadf-45b2-be96-5797c107645a"}		2027-01-08 12:09:39.774529+00	f6cc603c-d47d-473b-bcc0-f7378149a1fe
dca45f91-45dc-4029-837f-72ca05c21a91	68	953	system	request.place	request:05ce3b7a-0944-45a6-a6fd-09ec2920f616	success	05ce3b7a-0944-45a6-a6fd-09ec2920f616	{"store_id": "3fb9c500-eadf-45b2-be96-5797c107645a"}		2027-01-08 12:09:39.804617+00	f6cc603c-d47d-473b-bcc0-f7378149a1fe
2b6365c3-0e60-40db-af8a-47e0b604ed83	69	954	system	request.place	request:8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	success	8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	{"store_id": "3fb9c500-eadf-45b2-be96-5797c107645a"}		2027-01-08 12:09:39.81522+00	f6cc603c-d47d-473b-bcc0-f7378149a1fe
88dfeb37-75d9-427c-b50c-b9898fa5468e	70	956	system	request.place	request:b1dacebe-c769-40a1-b497-4a01bbd25337	success	b1dacebe-c769-40a1-b497-4a01bbd25337	{"store_id": "3fb9c500-eadf-45b2-be96-5797c107645a"}		2027-01-08 12:09:39.822832+00	f6cc603c-d47d-473b-bcc0-f7378149a1fe
480fcc72-cf37-4b19-9777-b340f1147ed5	71	959	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	agent.mint	agent:d31211a4-c335-495f-84bf-74424d0f746f	success	b2ff353a-099f-4468-99d7-00a79a61ff40	{"name": "azure-kv", "scope": {"provider_type": "azure-kv"}}	b2ff353a099f446899d700a79a61ff40	2027-01-08 12:09:40.076535+00	fd0b5c1c-564f-40d3-94d2-9178133172ef
01a5703a-e6e4-4483-85b1-a071bbeaeae8	72	961	agent:d31211a4-c335-495f-84bf-74424d0f746f	store.create	store:87bcfb23-5f87-4ac3-96e6-071874e36605	success	0d906da1-2367-4a85-a219-1720fd0c67fb	{"name": "", "provider_type": "azure-kv"}	0d906da123674a85a2191720fd0c67fb	2027-01-08 12:09:40.122485+00	d27bbeba-4126-4f6b-ac27-08fc7a7856b7
ce978e15-b1d3-43a8-9266-0a5f9ada6a2b	73	963	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:36b25e38-c55f-4e37-8afe-6ab0d69903b9	success	36b25e38-c55f-4e37-8afe-6ab0d69903b9	{"store_id": "87bcfb23-5f87-4ac3-96e6-071874e36605", "key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "deleted", "min_approvers": 1, "target_secret_ref": "deleted", "target_provider_type": "azure-kv"}	f2ad759c47b54421b5ec08d1ae49ad15	2027-01-08 12:09:40.154617+00	e30c88d0-aafd-422e-b6c0-815612049e45
927b12b6-f40c-42d6-82b9-eb19ea1fc664	74	965	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	request.approve	request:36b25e38-c55f-4e37-8afe-6ab0d69903b9	success	36b25e38-c55f-4e37-8afe-6ab0d69903b9	{"approves": 1, "required": 1, "store_id": "87bcfb23-5f87-4ac3-96e6-071874e36605", "request_type": "patch", "requester_id": "620d9925-d5b4-409e-9456-c7584e1c7e43", "effective_ref": "deleted", "became_approved": true, "target_secret_ref": "deleted", "target_provider_type": "azure-kv"}	5532afcab9554d4c86e3e565b4a1c3fb	2027-01-08 12:09:40.182491+00	d578f5ef-02e1-4c5d-8a15-f38e1666c6d5
cd662fbe-f5a6-47d5-b0f2-b02aa6c3ba89	75	965	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	job.enqueue	job:44e28a43-995a-4b93-bb9b-bca1ef6dce35	success	36b25e38-c55f-4e37-8afe-6ab0d69903b9	{"job_type": "patch"}	5532afcab9554d4c86e3e565b4a1c3fb	2027-01-08 12:09:40.182558+00	d578f5ef-02e1-4c5d-8a15-f38e1666c6d5
7fa2c59a-6262-4660-bf9a-834bd5ee5e0c	76	967	agent:d31211a4-c335-495f-84bf-74424d0f746f	job.claim	job:44e28a43-995a-4b93-bb9b-bca1ef6dce35	success	36b25e38-c55f-4e37-8afe-6ab0d69903b9	{}	0a90ee72ed1645b89bf9facaa2386147	2027-01-08 12:09:40.234416+00	8a85cd10-3493-4e03-be13-625d5bd5ea90
b528d250-a233-47e9-8c46-0483276a710d	77	968	agent:d31211a4-c335-495f-84bf-74424d0f746f	job.complete	job:44e28a43-995a-4b93-bb9b-bca1ef6dce35	success	36b25e38-c55f-4e37-8afe-6ab0d69903b9	{"job_status": "succeeded", "version_after": "a1"}	b3913f4985344d51ad031fc4c7496e55	2027-01-08 12:09:40.249542+00	9deaf053-ee34-4c7f-b392-9c4ae7404fbc
bf3a3d1d-7f14-4090-8e5a-030dcfbc1994	78	968	system	request.transition	request:36b25e38-c55f-4e37-8afe-6ab0d69903b9	success	36b25e38-c55f-4e37-8afe-6ab0d69903b9	{"job_id": "44e28a43-995a-4b93-bb9b-bca1ef6dce35", "target": "executed"}	b3913f4985344d51ad031fc4c7496e55	2027-01-08 12:09:40.24961+00	9deaf053-ee34-4c7f-b392-9c4ae7404fbc
4857c973-5f66-4600-8afc-dd91b3a766a8	79	971	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	success	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	{"store_id": "87bcfb23-5f87-4ac3-96e6-071874e36605", "key_count": 0, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "deleted", "min_approvers": 1, "deletes_secret": true, "target_version": "a1", "target_secret_ref": "deleted", "target_provider_type": "azure-kv"}	1492b0d6ed1049d3a6c4ee23c6d0a87f	2027-01-08 12:09:40.281348+00	3c2705e0-c57f-4e8e-87cc-44c1e936340d
1459e142-2cd9-4ca9-a7ea-c592bbe0c5a1	80	973	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:9fc20195-097a-4e99-a5b8-b47119e9c64d	success	9fc20195-097a-4e99-a5b8-b47119e9c64d	{"store_id": "87bcfb23-5f87-4ac3-96e6-071874e36605", "key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "retired", "min_approvers": 1, "target_secret_ref": "retired", "target_provider_type": "azure-kv"}	693915a504fa484ebc6f461ae7dc4579	2027-01-08 12:09:40.29852+00	061f69b5-a3c7-4451-900f-94136d0a1284
f21f1770-61c8-4019-a1de-5fa34833171d	81	975	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	request.approve	request:9fc20195-097a-4e99-a5b8-b47119e9c64d	success	9fc20195-097a-4e99-a5b8-b47119e9c64d	{"approves": 1, "required": 1, "store_id": "87bcfb23-5f87-4ac3-96e6-071874e36605", "request_type": "patch", "requester_id": "620d9925-d5b4-409e-9456-c7584e1c7e43", "effective_ref": "retired", "became_approved": true, "target_secret_ref": "retired", "target_provider_type": "azure-kv"}	21f84c7ecde2440b8cc98cfd6440f055	2027-01-08 12:09:40.325014+00	9a266843-e0da-490d-b02f-b0f2214a0dbd
72ae0c14-85d0-4ffb-b687-e2e89bd1314b	82	975	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	job.enqueue	job:dae07836-35c8-4232-946a-13eb97a11f8a	success	9fc20195-097a-4e99-a5b8-b47119e9c64d	{"job_type": "patch"}	21f84c7ecde2440b8cc98cfd6440f055	2027-01-08 12:09:40.325072+00	9a266843-e0da-490d-b02f-b0f2214a0dbd
6b942a81-78b8-488b-a947-f0cc30b8077d	83	977	agent:d31211a4-c335-495f-84bf-74424d0f746f	job.claim	job:dae07836-35c8-4232-946a-13eb97a11f8a	success	9fc20195-097a-4e99-a5b8-b47119e9c64d	{}	5288e84d76b140d4b6bad3ab3f27ded7	2027-01-08 12:09:40.359195+00	1990d040-62db-4baa-9f0e-d99759ac074c
5a19fa25-e918-48d8-9a96-da9d721d8318	84	978	agent:d31211a4-c335-495f-84bf-74424d0f746f	job.complete	job:dae07836-35c8-4232-946a-13eb97a11f8a	success	9fc20195-097a-4e99-a5b8-b47119e9c64d	{"job_status": "succeeded", "version_after": "a1"}	33bc411fe874435eb0f12eabf168382b	2027-01-08 12:09:40.368326+00	278df403-cef4-42e2-b7d6-a36a3a485283
0f3de486-e0f8-42e4-84b3-cfa1f0774b58	85	978	system	request.transition	request:9fc20195-097a-4e99-a5b8-b47119e9c64d	success	9fc20195-097a-4e99-a5b8-b47119e9c64d	{"job_id": "dae07836-35c8-4232-946a-13eb97a11f8a", "target": "executed"}	33bc411fe874435eb0f12eabf168382b	2027-01-08 12:09:40.368402+00	278df403-cef4-42e2-b7d6-a36a3a485283
0f2748f3-b4e7-41d8-b7f6-cda5519463cb	86	981	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:096203f6-0e26-4fe5-b125-b9deb2a24aac	success	096203f6-0e26-4fe5-b125-b9deb2a24aac	{"store_id": "87bcfb23-5f87-4ac3-96e6-071874e36605", "key_count": 0, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "retired", "min_approvers": 1, "deletes_secret": true, "target_version": "a1", "target_secret_ref": "retired", "target_provider_type": "azure-kv"}	22eef9239d5b45efbb7f5a778b365253	2027-01-08 12:09:40.39048+00	3b88db71-8167-4171-99a6-26328426fe48
2dddbe60-2822-4d0c-915f-24e0b5a0ba80	87	983	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	request.approve	request:87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	success	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	{"approves": 1, "required": 1, "store_id": "87bcfb23-5f87-4ac3-96e6-071874e36605", "request_type": "patch", "requester_id": "620d9925-d5b4-409e-9456-c7584e1c7e43", "effective_ref": "deleted", "deletes_secret": true, "became_approved": true, "target_secret_ref": "deleted", "target_provider_type": "azure-kv"}	87ef47fcdd5f42099d3081e9bcaa6be0	2027-01-08 12:09:40.414983+00	cf7eac97-9f2b-43d7-9747-f37bfa9d9105
c1b90b34-3974-435c-a45a-3353a50e3c3f	88	983	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	job.enqueue	job:55c400be-acaa-454e-af9d-f1b549f2b2b0	success	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	{"job_type": "patch", "deletes_secret": true}	87ef47fcdd5f42099d3081e9bcaa6be0	2027-01-08 12:09:40.415091+00	cf7eac97-9f2b-43d7-9747-f37bfa9d9105
d768f58a-c95b-402f-bb9d-bbbedd49dd99	89	985	agent:d31211a4-c335-495f-84bf-74424d0f746f	job.claim	job:55c400be-acaa-454e-af9d-f1b549f2b2b0	success	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	{"deletes_secret": true}	a43e758f23a14156858fbb17d324d37a	2027-01-08 12:09:40.447414+00	e8445205-59e6-46b2-ae82-2e481c328dc0
e06912a4-d1ac-461b-ac31-f809022936de	90	987	agent:d31211a4-c335-495f-84bf-74424d0f746f	job.complete	job:55c400be-acaa-454e-af9d-f1b549f2b2b0	success	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	{"job_status": "succeeded", "deletes_secret": true, "version_before": "a1"}	b4e6a234d72c4763a85c547ffe748aff	2027-01-08 12:09:40.469509+00	4efea470-d88c-41ae-819c-379ad0bead42
be63809e-5c3d-4153-842e-2af7b5b2afa9	91	987	system	request.transition	request:87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	success	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	{"job_id": "55c400be-acaa-454e-af9d-f1b549f2b2b0", "target": "executed", "deletes_secret": true}	b4e6a234d72c4763a85c547ffe748aff	2027-01-08 12:09:40.469565+00	4efea470-d88c-41ae-819c-379ad0bead42
db7b6b27-c0eb-4383-ab8e-507b34b8f7f8	92	989	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	scim_token.create	scim_token:1ed7bc1f-73ef-4c31-b170-5ea652d0c3c1	success	2d01bd6f-22f3-47a0-bf28-c24911d3b3de	{"name": "provider"}	2d01bd6f22f347a0bf28c24911d3b3de	2027-01-08 12:09:40.744138+00	d8bf54bf-6140-4f14-a5fe-c88eb900b36f
ded0e6bb-f5dd-4872-acf4-6a9448693076	93	991	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	group_role.create	group_role:261f71ff-b279-4a16-b11f-4f0b63cca533	success	a752c28d-47a2-4ada-a966-acedc2a4c1d7	{"scope": {}, "role_id": "5b000000-0000-4000-8000-000000000004", "group_name": "audit"}	a752c28d47a24adaa966acedc2a4c1d7	2027-01-08 12:09:41.050505+00	49d0a519-7649-47f2-b416-27a5a93552e7
da1a3552-601c-4087-8d7f-115bb5b7cad9	94	994	scim_token:1ed7bc1f-73ef-4c31-b170-5ea652d0c3c1	user.create	user:19b5d456-a45e-467b-b2c7-d65b85aafe20	success	4280defb-693d-4b42-bc95-e06297a8c121	{"kind": "person", "cause": "SCIM", "email": "kim@example.org"}	4280defb693d4b42bc95e06297a8c121	2027-01-08 12:09:41.074337+00	a81f967b-d9a3-4e0a-b400-de051fcc6290
b3653258-7e96-48d3-a08a-986c16a1f0cc	95	994	scim_token:1ed7bc1f-73ef-4c31-b170-5ea652d0c3c1	user.provision	user:19b5d456-a45e-467b-b2c7-d65b85aafe20	success	4280defb-693d-4b42-bc95-e06297a8c121	{"after": {"email": "", "active": true, "user_name": "kim@example.org", "external_id": "", "display_name": ""}, "cause": "SCIM"}	4280defb693d4b42bc95e06297a8c121	2027-01-08 12:09:41.0744+00	a81f967b-d9a3-4e0a-b400-de051fcc6290
7e321b14-855b-4c4b-9965-51721918741e	96	996	scim_token:1ed7bc1f-73ef-4c31-b170-5ea652d0c3c1	scim_group.create	scim_group:47f9189f-3435-4ec3-ad16-bc59c39991fa	success	1ef68058-dc92-4144-a38c-5bfd233b8daf	{"name": "audit", "after": {"display_name": "audit"}, "cause": "SCIM", "before": {"display_name": ""}, "members_added": 1, "members_removed": 0}	1ef68058dc924144a38c5bfd233b8daf	2027-01-08 12:09:41.10686+00	8cf26514-a7ba-4a55-9104-0f2814216758
b8131f06-bb43-4c06-ad94-719255957cbc	97	996	scim_token:1ed7bc1f-73ef-4c31-b170-5ea652d0c3c1	user_role.grant	user_role:631ca8d2-eac3-4951-8606-1f80146dfeaf	success	1ef68058-dc92-4144-a38c-5bfd233b8daf	{"role": "auditor", "cause": "groups of SCIM", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000004", "user_id": "19b5d456-a45e-467b-b2c7-d65b85aafe20"}	1ef68058dc924144a38c5bfd233b8daf	2027-01-08 12:09:41.106932+00	8cf26514-a7ba-4a55-9104-0f2814216758
c6ade20b-81b8-49df-a950-439469e589cc	98	998	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:cd223ad2-09e1-4863-a42e-b904553dcfde	success	cd223ad2-09e1-4863-a42e-b904553dcfde	{"set_id": "cd223ad2-09e1-4863-a42e-b904553dcfde", "set_size": 2, "store_id": "3fb9c500-eadf-45b2-be96-5797c107645a", "key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "set/user", "min_approvers": 1, "target_secret_ref": "set/user", "target_provider_type": "file"}	b42a1fe8c95e44f4be2dc0080b997263	2027-01-08 12:09:41.125936+00	6f37e53a-0add-401a-ac53-875f81780c65
c664e20d-4f60-4ce1-bee8-83e085d3eda3	99	998	user:620d9925-d5b4-409e-9456-c7584e1c7e43	wrap.create	wrap:75b6b315-ea75-4c56-b599-92252100788a	success	cd223ad2-09e1-4863-a42e-b904553dcfde	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	b42a1fe8c95e44f4be2dc0080b997263	2027-01-08 12:09:41.1261+00	6f37e53a-0add-401a-ac53-875f81780c65
fdf9e5a3-10d9-4b0d-8179-47af7d04a90a	100	1000	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:3b17e3a1-6870-4069-ae5f-efed536c466b	success	3b17e3a1-6870-4069-ae5f-efed536c466b	{"set_id": "cd223ad2-09e1-4863-a42e-b904553dcfde", "set_size": 2, "store_id": "3fb9c500-eadf-45b2-be96-5797c107645a", "key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "set/password", "min_approvers": 1, "target_secret_ref": "set/password", "target_provider_type": "file"}	fdf8bfe8e44445c9a71526ce8a989a5a	2027-01-08 12:09:41.304993+00	513c0bbb-2f97-44ec-b469-f95ae2768d48
e04c807a-85ca-413b-bd27-f608729bd2cf	101	1000	user:620d9925-d5b4-409e-9456-c7584e1c7e43	wrap.create	wrap:2b8932d3-525c-422d-9171-07565ffb5747	success	3b17e3a1-6870-4069-ae5f-efed536c466b	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	fdf8bfe8e44445c9a71526ce8a989a5a	2027-01-08 12:09:41.30506+00	513c0bbb-2f97-44ec-b469-f95ae2768d48
4448df73-24b6-4d37-bea1-f0c1b6e75343	102	1000	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.set_submitted	request:cd223ad2-09e1-4863-a42e-b904553dcfde	success	cd223ad2-09e1-4863-a42e-b904553dcfde	{"set_id": "cd223ad2-09e1-4863-a42e-b904553dcfde"}	fdf8bfe8e44445c9a71526ce8a989a5a	2027-01-08 12:09:41.305077+00	513c0bbb-2f97-44ec-b469-f95ae2768d48
4cb6c7ce-e0da-4a9a-8c20-a402cf98c454	103	1002	user:94365234-6880-4e6b-a3c1-e9d97cb0344b	request.approve	request:cd223ad2-09e1-4863-a42e-b904553dcfde	success	cd223ad2-09e1-4863-a42e-b904553dcfde	{"approves": 1, "required": 1, "store_id": "3fb9c500-eadf-45b2-be96-5797c107645a", "request_type": "patch", "requester_id": "620d9925-d5b4-409e-9456-c7584e1c7e43", "effective_ref": "set/user", "became_approved": false, "target_secret_ref": "set/user", "target_provider_type": "file"}	157c9f74c81d4b66b2ee16d6b696757e	2027-01-08 12:09:41.383035+00	b83727dc-30a9-4413-a579-40058c3d14d5
f8b406be-6e21-41b5-afef-63f224b0243e	104	1004	user:620d9925-d5b4-409e-9456-c7584e1c7e43	request.submit	request:022e32dc-d5aa-47fd-8f18-6e91f1fa8d9b	success	022e32dc-d5aa-47fd-8f18-6e91f1fa8d9b	{"set_id": "022e32dc-d5aa-47fd-8f18-6e91f1fa8d9b", "set_size": 2, "store_id": "3fb9c500-eadf-45b2-be96-5797c107645a", "key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "effective_ref": "incomplete", "min_approvers": 1, "target_secret_ref": "incomplete", "target_provider_type": "file"}	a31b523266cd4e69aa06a2a5f16ad068	2027-01-08 12:09:41.435559+00	447cd22c-d9d1-4284-a3ec-b007c7cd34eb
d5bf1d71-08bf-4660-a03b-88216b524947	105	1004	user:620d9925-d5b4-409e-9456-c7584e1c7e43	wrap.create	wrap:6b8ec77f-347c-4055-b2ba-37a4753d1bc9	success	022e32dc-d5aa-47fd-8f18-6e91f1fa8d9b	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	a31b523266cd4e69aa06a2a5f16ad068	2027-01-08 12:09:41.435624+00	447cd22c-d9d1-4284-a3ec-b007c7cd34eb
\.
COPY public.call_rates (subject, replenished_at) FROM stdin;
\.
COPY public.database_users (id, request_id, access_id, claim_id, store_id, username, lease_id, issuer, created_at, ends_at, removal_started_at, failed_removals, removal_error, retry_at, found_by_claim, is_lease_lost, removed_at, lead_seconds, is_expired_unconfirmed, confirmed_by, awaits_revocation) FROM stdin;
\.
COPY public.discoveries (store_id, kv_mount, prefix, labels, not_listed, started_at, finished_at) FROM stdin;
\.
COPY public.emergencies (request_id, user_id, reason, created_at, reviewer_id, review_comment, reviewed_at) FROM stdin;
\.
COPY public.environment_targets (id, environment_id, provider_type, cluster_name, kv_mount, secret_ref_prefix) FROM stdin;
21168100-0776-42bd-b0d0-6988b795c8aa	e87a382b-9bf3-4f01-936c-40e0833d48c3	aws-sm	eu	\N	shop/prod/
\.
COPY public.environment_watches (environment_id, max_age_seconds, outside_changes, notification_channels, created_at, told, told_at, is_by_protect) FROM stdin;
e87a382b-9bf3-4f01-936c-40e0833d48c3	0	t	[]	2027-01-08 12:09:36.030903+00	{}	-infinity	t
\.
COPY public.environments (id, project_id, name, type, revision, created_at, updated_at, looks_like_older) FROM stdin;
e87a382b-9bf3-4f01-936c-40e0833d48c3	f3f92491-ed9f-49cd-ab05-e6e89ca38dee	prod	other	3	2027-01-08 12:09:36.030903+00	2027-01-08 12:09:36.030903+00	f
\.
COPY public.failed_attempts (subject, address, minute, attempts, action, resource) FROM stdin;
\.
COPY public.fingerprint_key_proofs (id, proof) FROM stdin;
1	\\xf49dc63e7903b39ad4c518b79230362a6ce99048e689d1617d7e6f34a9a6383b
\.
COPY public.fingerprint_keys (id, wrapped_key, kms_key_id, created_at, sealed_key, nonce) FROM stdin;
1	\\x0f58dcd169064e2808a5538f1e919b2e7605a74ade1fcc579e2d5568d51b8a64f81af3881fe2153672d9a765f5863e285e2c72ec42ba70178d78927a	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	2027-01-08 12:09:30.969215+00	\N	\N
\.
COPY public.gitops_app_mappings (id, argocd_endpoint_id, application_name, application_namespace, project_name, provider_type, secret_ref_prefix, cluster_name, project_id, environment, secret_mapping_id, provider_connection_id, enabled, deleted_at, created_at, updated_at) FROM stdin;
\.
COPY public.gitops_observations (id, request_id, argocd_endpoint_id, application_name, application_namespace, project_name, polling_state, observed_state, executed_at, baseline_revision, moved_on, stable_polls, evidence, claim_id, claimed_until, last_polled_at, polls_count, last_error, timeout_at, terminal_at, created_at, updated_at) FROM stdin;
\.
COPY public.gone_channels (channel, gone_at) FROM stdin;
\.
COPY public.group_roles (id, group_name, role_id, scope, created_by, created_at, scim_group_id) FROM stdin;
261f71ff-b279-4a16-b11f-4f0b63cca533	audit	5b000000-0000-4000-8000-000000000004	{}	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	2027-01-08 12:09:41.015316+00	47f9189f-3435-4ec3-ad16-bc59c39991fa
\.
COPY public.idempotency_keys (identity, method, path, key, fingerprint, status, answer, resource_id, expires_at, entity_tag) FROM stdin;
\.
COPY public.invitations (id, email, user_id, inviter_id, token_hash, sealed_link, mail_id, created_at, expires_at, accepted_at) FROM stdin;
b1c1d9c8-4efa-43a2-8286-6ae3a69c6fa9	new@example.org	aaeb1119-affc-4e85-aca2-e8d3c5d7788a	7922cde3-9d57-4f53-81d4-a516b0e4ab64	\\x85a562393316e2856d76c25f05e4b86459f0a4039cbeb4c60f9e4d95dcf7fdae	\N	\N	2027-01-08 12:09:36.011068+00	2027-01-11 12:09:36.011068+00	\N
\.
COPY public.issued_deks (fingerprint, agent_id, expires_at, spent_at, kms_key_id, kms_mark) FROM stdin;
\.
COPY public.login_codes (code_hash, challenge, user_id, issuer, subject, expires_at, groups, proven_at, provider_session, external_id, refresh_token, has_groups_claim) FROM stdin;
\.
COPY public.login_counters (subject, failures, locked_until, last_attempt_at, place, counted_since, signed_in_at) FROM stdin;
\\xf32bef376f8ed3dd8b55896dcf265ec8ffb74863b47edf6f01b344608165e9f2	0	\N	2027-01-08 12:09:32.070346+00	127.0.0.1	2027-01-08 12:09:32.070346+00	2027-01-08 12:09:32.070346+00
\\x24a655d2fe0dfcd05af13f25dd46e871fd181481bf76beb5a9c06c960020a97d	0	\N	2027-01-08 12:09:32.782339+00	127.0.0.1	2027-01-08 12:09:32.782339+00	2027-01-08 12:09:32.782339+00
\\x6e91d0b8b17895b73f66e4fad6ea30a7b5d437809127c4371fcdd8b85d89fec5	0	\N	2027-01-08 12:09:33.674667+00	127.0.0.1	2027-01-08 12:09:33.674667+00	2027-01-08 12:09:33.674667+00
\.
COPY public.made_environments (environment_id, revision) FROM stdin;
e87a382b-9bf3-4f01-936c-40e0833d48c3	3
\.
COPY public.notification_outbox (id, request_id, event, channel, attempts, due_at, attempt_id, finished_at, fault, created_at, requester_id, turn_at, actor_id, report, burst, set_id) FROM stdin;
b77b4258-724b-4201-9672-dd166b2b15a0	e438ffff-d52c-4954-a676-16854a7e2479	submitted	email:admin@example.org	0	2027-01-08 12:09:33.897666+00	\N	\N	\N	2027-01-08 12:09:33.897666+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:09:33.897666+00	\N	\N	{}	\N
d80c49fd-1349-48fe-8d42-6a36403acb84	e438ffff-d52c-4954-a676-16854a7e2479	submitted	email:approver@example.org	0	2027-01-08 12:09:33.897666+00	\N	\N	\N	2027-01-08 12:09:33.897666+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:09:33.897666+00	\N	\N	{}	\N
13984f20-54bd-40f9-aad4-61c157a95435	05ce3b7a-0944-45a6-a6fd-09ec2920f616	submitted	email:admin@example.org	0	2027-01-08 12:09:34.032229+00	\N	\N	\N	2027-01-08 12:09:34.032229+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:09:43.897666+00	\N	\N	{}	\N
89424802-3655-47b0-a937-1a0c850bd9f8	05ce3b7a-0944-45a6-a6fd-09ec2920f616	submitted	email:approver@example.org	0	2027-01-08 12:09:34.032229+00	\N	\N	\N	2027-01-08 12:09:34.032229+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:09:43.897666+00	\N	\N	{}	\N
1f4e6b80-fce7-41e7-9255-4dfe54778ded	05ce3b7a-0944-45a6-a6fd-09ec2920f616	approved	email:developer@example.org	0	2027-01-08 12:09:34.134802+00	\N	\N	\N	2027-01-08 12:09:34.134802+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:09:34.134802+00	\N	\N	{}	\N
241162ae-c0f1-4cdd-9c65-0fb1cb668bd5	8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	submitted	email:admin@example.org	0	2027-01-08 12:09:34.238333+00	\N	\N	\N	2027-01-08 12:09:34.238333+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:09:53.897666+00	\N	\N	{}	\N
0969dc0b-7922-4826-b833-7140ea27c4d9	8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	submitted	email:approver@example.org	0	2027-01-08 12:09:34.238333+00	\N	\N	\N	2027-01-08 12:09:34.238333+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:09:53.897666+00	\N	\N	{}	\N
6cc303b9-21c2-4b86-8aa5-87b3cc65f4f6	8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	approved	email:developer@example.org	0	2027-01-08 12:09:34.294316+00	\N	\N	\N	2027-01-08 12:09:34.294316+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:09:44.134802+00	\N	\N	{}	\N
75e9c1e9-7e08-4da7-9f3e-c3b04bd3e0a3	b1dacebe-c769-40a1-b497-4a01bbd25337	submitted	email:admin@example.org	0	2027-01-08 12:09:34.360455+00	\N	\N	\N	2027-01-08 12:09:34.360455+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:03.897666+00	\N	\N	{}	\N
8bd17639-a390-4b62-9f92-667c1f6d2487	b1dacebe-c769-40a1-b497-4a01bbd25337	submitted	email:approver@example.org	0	2027-01-08 12:09:34.360455+00	\N	\N	\N	2027-01-08 12:09:34.360455+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:03.897666+00	\N	\N	{}	\N
3b260581-4cbc-4561-af0e-d8c36ecbf19f	b1dacebe-c769-40a1-b497-4a01bbd25337	approved	email:developer@example.org	0	2027-01-08 12:09:34.415279+00	\N	\N	\N	2027-01-08 12:09:34.415279+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:09:54.134802+00	\N	\N	{}	\N
24a99965-b0d6-4b75-878a-87a760be3dc4	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	submitted	email:admin@example.org	0	2027-01-08 12:09:34.48635+00	\N	\N	\N	2027-01-08 12:09:34.48635+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:13.897666+00	\N	\N	{}	\N
e46526eb-e637-4a59-995a-c27d5afe65b5	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	submitted	email:approver@example.org	0	2027-01-08 12:09:34.48635+00	\N	\N	\N	2027-01-08 12:09:34.48635+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:13.897666+00	\N	\N	{}	\N
2125c971-fc7c-4670-a820-3e4457d2caca	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	approved	email:developer@example.org	0	2027-01-08 12:09:34.542663+00	\N	\N	\N	2027-01-08 12:09:34.542663+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:04.134802+00	\N	\N	{}	\N
e864d23f-757a-4d3e-b2aa-ea568a77eb4e	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	executed	email:developer@example.org	0	2027-01-08 12:09:34.892074+00	\N	\N	\N	2027-01-08 12:09:34.892074+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:14.134802+00	\N	\N	{}	\N
c3134412-f8e5-48b7-8307-3be04ec8c409	e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	submitted	email:admin@example.org	0	2027-01-08 12:09:34.97052+00	\N	\N	\N	2027-01-08 12:09:34.97052+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:23.897666+00	\N	\N	{}	\N
192320a6-2fd3-466f-a7be-fc9ca3e4f64c	e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	submitted	email:approver@example.org	0	2027-01-08 12:09:34.97052+00	\N	\N	\N	2027-01-08 12:09:34.97052+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:23.897666+00	\N	\N	{}	\N
a8cfd292-6e49-4893-903b-32716142e6f8	e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	approved	email:developer@example.org	0	2027-01-08 12:09:35.028497+00	\N	\N	\N	2027-01-08 12:09:35.028497+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:24.134802+00	\N	\N	{}	\N
c4eb1311-12c2-459f-bc1d-40930b81f601	e438ffff-d52c-4954-a676-16854a7e2479	commented	email:developer@example.org	0	2027-01-08 12:09:35.051334+00	\N	\N	\N	2027-01-08 12:09:35.051334+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:34.134802+00	94365234-6880-4e6b-a3c1-e9d97cb0344b	\N	{}	\N
89030129-7cb7-485b-bcad-159f5e7c5450	19e4b7db-baee-4eaa-9b41-d2322646465c	submitted	email:admin@example.org	0	2027-01-08 12:09:35.079585+00	\N	\N	\N	2027-01-08 12:09:35.079585+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:33.897666+00	\N	\N	{}	\N
9523be4b-01c1-4dd7-ab9a-f885a2fe2318	19e4b7db-baee-4eaa-9b41-d2322646465c	submitted	email:approver@example.org	0	2027-01-08 12:09:35.079585+00	\N	\N	\N	2027-01-08 12:09:35.079585+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:33.897666+00	\N	\N	{}	\N
761266d3-c302-42ec-8e8b-87d04aad4ac6	19e4b7db-baee-4eaa-9b41-d2322646465c	cancelled	email:admin@example.org	0	2027-01-08 12:09:35.102516+00	\N	\N	\N	2027-01-08 12:09:35.102516+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:43.897666+00	\N	\N	{}	\N
1c749e15-1191-46c9-aec9-16e80390bc7c	19e4b7db-baee-4eaa-9b41-d2322646465c	cancelled	email:approver@example.org	0	2027-01-08 12:09:35.102516+00	\N	\N	\N	2027-01-08 12:09:35.102516+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:43.897666+00	\N	\N	{}	\N
2ba365f7-3f17-4db4-a519-e830f5cea706	2ed88a12-e264-4ba5-9ca3-c49499b1a3f7	submitted	email:admin@example.org	0	2027-01-08 12:09:35.601632+00	\N	\N	\N	2027-01-08 12:09:35.601632+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:53.897666+00	\N	\N	{}	\N
647d8195-bc10-4437-b5de-860b989c813b	2ed88a12-e264-4ba5-9ca3-c49499b1a3f7	submitted	email:approver@example.org	0	2027-01-08 12:09:35.601632+00	\N	\N	\N	2027-01-08 12:09:35.601632+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:53.897666+00	\N	\N	{}	\N
c425a81c-b27c-4c45-a5f3-b036f9ad4fb4	e6164494-ed33-416e-90aa-e09e44d0ee72	submitted	email:approver@example.org	0	2027-01-08 12:09:36.198323+00	\N	\N	\N	2027-01-08 12:09:36.198323+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:03.897666+00	\N	\N	{}	\N
b2b4eeec-20d8-4de3-a96e-84d7471ea654	36b25e38-c55f-4e37-8afe-6ab0d69903b9	submitted	email:admin@example.org	0	2027-01-08 12:09:40.129+00	\N	\N	\N	2027-01-08 12:09:40.129+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:03.897666+00	\N	\N	{}	\N
a7470267-a740-4598-a78f-7a21d42c36dc	36b25e38-c55f-4e37-8afe-6ab0d69903b9	submitted	email:approver@example.org	0	2027-01-08 12:09:40.129+00	\N	\N	\N	2027-01-08 12:09:40.129+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:13.897666+00	\N	\N	{}	\N
ac03b62e-8444-486d-8610-c6130f13625c	36b25e38-c55f-4e37-8afe-6ab0d69903b9	approved	email:developer@example.org	0	2027-01-08 12:09:40.161206+00	\N	\N	\N	2027-01-08 12:09:40.161206+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:44.134802+00	\N	\N	{}	\N
7d91b126-e070-412e-9221-ae6964fb03a6	36b25e38-c55f-4e37-8afe-6ab0d69903b9	executed	email:developer@example.org	0	2027-01-08 12:09:40.239137+00	\N	\N	\N	2027-01-08 12:09:40.239137+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:10:54.134802+00	\N	\N	{}	\N
e422d874-0013-4209-a91e-cd535bdd293b	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	submitted	email:admin@example.org	0	2027-01-08 12:09:40.263922+00	\N	\N	\N	2027-01-08 12:09:40.263922+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:13.897666+00	\N	\N	{}	\N
738a187b-552f-404d-9d1e-4f65616b5113	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	submitted	email:approver@example.org	0	2027-01-08 12:09:40.263922+00	\N	\N	\N	2027-01-08 12:09:40.263922+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:23.897666+00	\N	\N	{}	\N
756a3b04-f9f3-4d62-9ac6-82086bca2bc3	9fc20195-097a-4e99-a5b8-b47119e9c64d	submitted	email:admin@example.org	0	2027-01-08 12:09:40.284387+00	\N	\N	\N	2027-01-08 12:09:40.284387+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:23.897666+00	\N	\N	{}	\N
65137da0-b108-443a-9966-2d0d5b097ace	9fc20195-097a-4e99-a5b8-b47119e9c64d	submitted	email:approver@example.org	0	2027-01-08 12:09:40.284387+00	\N	\N	\N	2027-01-08 12:09:40.284387+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:33.897666+00	\N	\N	{}	\N
8f0064a6-ecdc-4adb-aacd-8ac531fe17da	9fc20195-097a-4e99-a5b8-b47119e9c64d	approved	email:developer@example.org	0	2027-01-08 12:09:40.317629+00	\N	\N	\N	2027-01-08 12:09:40.317629+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:04.134802+00	\N	\N	{}	\N
4ce623d6-ea19-45cf-b5d9-84a7a8265e2a	9fc20195-097a-4e99-a5b8-b47119e9c64d	executed	email:developer@example.org	0	2027-01-08 12:09:40.361098+00	\N	\N	\N	2027-01-08 12:09:40.361098+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:14.134802+00	\N	\N	{}	\N
9d3864f9-015e-4a6f-9215-08f455241030	096203f6-0e26-4fe5-b125-b9deb2a24aac	submitted	email:admin@example.org	0	2027-01-08 12:09:40.381505+00	\N	\N	\N	2027-01-08 12:09:40.381505+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:33.897666+00	\N	\N	{}	\N
dc88add6-8a0f-479f-8815-8b4698366138	096203f6-0e26-4fe5-b125-b9deb2a24aac	submitted	email:approver@example.org	0	2027-01-08 12:09:40.381505+00	\N	\N	\N	2027-01-08 12:09:40.381505+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:43.897666+00	\N	\N	{}	\N
0da56d9e-0d82-4cda-87e7-f73b55b9b045	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	approved	email:developer@example.org	0	2027-01-08 12:09:40.409335+00	\N	\N	\N	2027-01-08 12:09:40.409335+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:24.134802+00	\N	\N	{}	\N
cfa858c9-bf3d-4948-893d-a5d748b27bd2	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	executed	email:developer@example.org	0	2027-01-08 12:09:40.453626+00	\N	\N	\N	2027-01-08 12:09:40.453626+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:34.134802+00	\N	\N	{}	\N
d919f167-b9a6-4098-9a44-543edcb1e038	cd223ad2-09e1-4863-a42e-b904553dcfde	submitted	email:admin@example.org	0	2027-01-08 12:09:41.163279+00	\N	\N	\N	2027-01-08 12:09:41.163279+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:43.897666+00	\N	\N	{}	cd223ad2-09e1-4863-a42e-b904553dcfde
011058cd-9b5a-4eb9-9e31-143a9d2f1ab2	cd223ad2-09e1-4863-a42e-b904553dcfde	submitted	email:approver@example.org	0	2027-01-08 12:09:41.163279+00	\N	\N	\N	2027-01-08 12:09:41.163279+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:53.897666+00	\N	\N	{}	cd223ad2-09e1-4863-a42e-b904553dcfde
1bfeeed7-7e99-4b0b-aca3-bffa8b081070	3b17e3a1-6870-4069-ae5f-efed536c466b	submitted	email:admin@example.org	0	2027-01-08 12:09:41.163279+00	\N	\N	\N	2027-01-08 12:09:41.163279+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:11:53.897666+00	\N	\N	{}	cd223ad2-09e1-4863-a42e-b904553dcfde
b0693a6b-190e-45b1-90b7-164f52992938	3b17e3a1-6870-4069-ae5f-efed536c466b	submitted	email:approver@example.org	0	2027-01-08 12:09:41.163279+00	\N	\N	\N	2027-01-08 12:09:41.163279+00	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:12:03.897666+00	\N	\N	{}	cd223ad2-09e1-4863-a42e-b904553dcfde
\.
COPY public.open_asks (request_id, key_name, user_id, link_hash, link_valid_until) FROM stdin;
\.
COPY public.outside_changes (id, secret_id, environment_id, kind, job_id, noticed_at, is_told, acknowledged_by, acknowledged_at) FROM stdin;
\.
COPY public.policy_rules (id, name, selector, workflow_id, priority, enabled, is_system, revision, created_at, updated_at, looks_like_older) FROM stdin;
5b000000-0000-4000-8000-000000000021	match-all (system default)	{}	5b000000-0000-4000-8000-000000000011	0	t	t	1	2027-01-08 12:09:24.556385+00	2027-01-08 12:09:24.556385+00	f
948a9fb4-4587-4082-a1f3-a18e86b96a6d	eu:shop/prod	{"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}	b0b5839d-7ae7-4537-8fce-fc9f883f2d07	1010	t	f	1	2027-01-08 12:09:36.030903+00	2027-01-08 12:09:36.030903+00	f
\.
COPY public.projects (id, name, owner_team_id, status, created_at, updated_at, looks_like_older) FROM stdin;
f3f92491-ed9f-49cd-ab05-e6e89ca38dee	shop		active	2027-01-08 12:09:36.030903+00	2027-01-08 12:09:36.030903+00	f
\.
COPY public.protections (policy_id, policy_revision, workflow_id, workflow_revision, role_id, role_revision, environment_id, grant_ids) FROM stdin;
948a9fb4-4587-4082-a1f3-a18e86b96a6d	1	b0b5839d-7ae7-4537-8fce-fc9f883f2d07	1	4c99ea97-35c1-46fb-8ef6-39dea1683985	1	e87a382b-9bf3-4f01-936c-40e0833d48c3	["b4e78be0-614f-4af7-ae21-fbba602deda0"]
\.
COPY public.provider_logins (state_digest, challenge, port, client_state, program, host, expires_at, browser_hash, max_age, return_to) FROM stdin;
\.
COPY public.recovery_codes (user_id, code_hash, expires_at) FROM stdin;
\.
COPY public.refresh_tokens (session_id, sealed, next_renewal_at) FROM stdin;
\.
COPY public.request_accesses (request_id, started_at, ends_at, is_stopped) FROM stdin;
\.
COPY public.request_comments (id, request_id, author_id, text, created_at) FROM stdin;
2acf324d-309e-40a5-9fb0-ef90ea2d28c5	e438ffff-d52c-4954-a676-16854a7e2479	94365234-6880-4e6b-a3c1-e9d97cb0344b	Why?	2027-01-08 12:09:35.05709+00
\.
COPY public.request_reminders (request_id, due_at, reminded_user_ids) FROM stdin;
\.
COPY public.roles (id, name, description, permissions, is_system, revision, created_at, updated_at, looks_like_older) FROM stdin;
5b000000-0000-4000-8000-000000000001	admin	Everything.	["role.edit", "user_role.edit", "workflow.edit", "policy.edit", "agent.mint", "agent.revoke", "agent.list", "secret.request", "secret.approve", "secret.list", "audit.read", "integration.edit", "project.edit", "job.create", "user.edit", "request.read_all"]	t	1	2027-01-08 12:09:24.522242+00	2027-01-08 12:09:24.522242+00	f
5b000000-0000-4000-8000-000000000002	approver	Decides requests.	["secret.approve", "secret.list", "agent.list"]	t	1	2027-01-08 12:09:24.522242+00	2027-01-08 12:09:24.522242+00	f
5b000000-0000-4000-8000-000000000003	developer	Asks for changes and for values.	["secret.request", "secret.list", "agent.list"]	t	1	2027-01-08 12:09:24.522242+00	2027-01-08 12:09:24.522242+00	f
5b000000-0000-4000-8000-000000000004	auditor	Reads requests and the audit trail; changes nothing.	["audit.read", "request.read_all", "secret.list", "agent.list"]	t	1	2027-01-08 12:09:24.522242+00	2027-01-08 12:09:24.522242+00	f
4c99ea97-35c1-46fb-8ef6-39dea1683985	eu:shop/prod approvers	Approves requests in the folder eu:shop/prod/	["secret.approve", "secret.list"]	f	1	2027-01-08 12:09:36.030903+00	2027-01-08 12:09:36.030903+00	f
\.
COPY public.schema_additions (number, name, sha256, applied_at) FROM stdin;
118	0118_agents_keep_their_stores.sql	d26f649060c92dfcc9b153bc6d2ee757e9f45fbb39055b321bdfa6c177b2dcef	2027-01-08 12:09:27.29449+00
119	0119_agents_online.sql	5895e8c1d75671d511cdb4c197820535e9860393c2d96e09d35cffe5f0a3c32e	2027-01-08 12:09:27.30571+00
120	0120_deleted_secrets.sql	6708441f7ed5adb6a8212a8ca1b4b5b2bebb85346848cd7cd8b4815e08b75311	2027-01-08 12:09:27.327189+00
121	0121_deletes_and_restores.sql	71eb6cb792ede7f0f624ae1b03450971ff9098a81cc01478a3a806b624f41816	2027-01-08 12:09:27.348589+00
122	0122_audit_calls.sql	a07d768529e70b5b880dff61e96e2e42d434d82b55f8a4ef82a1fe1091d2a8b6	2027-01-08 12:09:27.366597+00
123	0123_comments.sql	4a956c6c84ca7ccacd935ecbdd189454bb1557b23a73c7fc55d19b41a64ff8c5	2027-01-08 12:09:27.384017+00
124	0124_gaps_by_prefix.sql	1c5016fdedec12c25187bc1600e69a777808af90b2e45a8027eb12db4257dae3	2027-01-08 12:09:27.40164+00
125	0125_sources_of_roles.sql	fc9bb2678f988ce106c593bcb732aca5eb1778920b4124ca67561fabec3e2fd1	2027-01-08 12:09:27.425841+00
126	0126_steady_plans.sql	0d9d5399b60adc9d5874e15c20c4dcd5dcf8bab8443a82632e5a6cc0b4c515da	2027-01-08 12:09:27.478385+00
127	0127_people_who_leave.sql	0cdb9717dd29388d1b89796bba226254bf698661f809516cc713e67b3ca5333f	2027-01-08 12:09:27.485505+00
128	0128_environments_of_protect.sql	b4f4b7fe92f5db0d04348f9ad5ee86492f0b3e808b3c1d608ce1d355b34221a2	2027-01-08 12:09:27.514376+00
129	0129_malformed_json.sql	5eda73f78300727062fc8ef22e2f228ea75d162f1170eb238cbe8acf6e459924	2027-01-08 12:09:27.559717+00
130	0130_database_users.sql	07c30431165548c584a67da7fd7a3fb2c64cec7f896e5fd9603ebd1c1cdf9652	2027-01-08 12:09:27.595705+00
131	0131_confirmed_removals.sql	32f48f5cd99635cdd1ebaa432aac57f6ebda8399a3eda392e25dbe10dfe4295b	2027-01-08 12:09:27.646394+00
132	0132_sets.sql	c9dc2b71f95bc11282d97cb28f064f8fa38c5ff63947463e6dd701baec8def8d	2027-01-08 12:09:27.698403+00
133	0133_value_checks.sql	0a4cd225e119e6c13aeb00c0a222be602c40087596e2f256921325dfdd3750e8	2027-01-08 12:09:27.763068+00
\.
COPY public.schema_migrations (number, name, sha256, applied_at) FROM stdin;
1	0001_foundation.sql	6c0f75b629abba196c8e61ca5cc29938944cd8acb0a41ddede37d2a251a0b93b	2027-01-08 12:09:24.480419+00
2	0002_users_and_sessions.sql	61358368128c7d0a1e13e1cf5f3fc724304d92c7e8d3ee9b7f70d1c2890de810	2027-01-08 12:09:24.498627+00
3	0003_roles_and_grants.sql	de39ecf5cf38d2d3d31e6c409e4a98a567d9b4ce1578f01ec133b81e9e919b39	2027-01-08 12:09:24.522242+00
4	0004_projects_and_environments.sql	9175a2d1ccbd5ca8cee84812219ac8dd8910f4cc72f9a76ea447fae5d26f6044	2027-01-08 12:09:24.540913+00
5	0005_workflows_and_policies.sql	bd8d28484f072a964a66f2cfa5c26c937a0f8132c729b525ad84e76ea1971566	2027-01-08 12:09:24.556385+00
6	0006_agents.sql	600ca6f0034156d057f1ba9402c3f7e4ecf5dba81bca4ea70bca26acb0e4205b	2027-01-08 12:09:24.581996+00
7	0007_requests.sql	d52399208fed6584bb1bd5bc77c27422ed13fc5372c26bf50691e539d760e3ba	2027-01-08 12:09:24.602717+00
8	0008_audit.sql	7ad025d1d6c7ac1b1338542460ae1804ae98a75afeaa05cbf707114d122c93a0	2027-01-08 12:09:24.646447+00
9	0009_idempotency.sql	9c81d950c4f7353f8682399966ce39cdb9027caf29983df92eed768b57806ec1	2027-01-08 12:09:24.669007+00
10	0010_discovered_secrets.sql	a567c47c30a2e99ec79214f50b7c63a130f534a15f112b072ec5e6d40768655c	2027-01-08 12:09:24.683921+00
11	0011_gitops.sql	8db6df38b4f34d5baad20dac3a5743d6679b06d4b051bc39c6ba5834d0286185	2027-01-08 12:09:24.70403+00
12	0012_identity_lists.sql	135b97b7adfc884fd675901507e4fc30c4064081ba097ad21babcd340e720d23	2027-01-08 12:09:24.725792+00
13	0013_policy_names.sql	cb1661960df3d0cce5d839c96a54e28cd5c0427d911aa44e7dbbe4274663900e	2027-01-08 12:09:24.732867+00
14	0014_agent_secret_rotation.sql	41e7e7ae58c5bce3f8bfa1380caa623f015af3d32b4f66399fe062b607940bf6	2027-01-08 12:09:24.742477+00
15	0015_notifications.sql	88500e28d84bfea27d841b570ffa8623091555589bbca77d0420ec429124a697	2027-01-08 12:09:24.75451+00
16	0016_secrets_inventory.sql	8d24eafbe23d9339716d9cfe85759af643fa84311f71ccc0087ee028cc17b1cc	2027-01-08 12:09:24.770561+00
17	0017_list_indexes.sql	4f13e14a8a63ded0e975e721004b37c94023e61673a9093eac197f42dfdd9422	2027-01-08 12:09:24.782786+00
18	0018_list_reach.sql	dd7cf97c7c1ee6f1a1eef15781178e364693e65c130b7af8ac412cbc9a0ebb0f	2027-01-08 12:09:24.794663+00
19	0019_notification_receivers.sql	102c371225b70967040594c58ee08ab8f415df37542b8a5957908bad18e7c1f7	2027-01-08 12:09:24.809617+00
20	0020_notified_people.sql	3d14dc245e49b704294c9f16763dd79e5c9f5475d61619c338adc4496c7fbf5e	2027-01-08 12:09:24.817738+00
21	0021_attempt_rates.sql	ec413aeb4bab5aefba26c6be900a1f0a34210ebe47b9a8d428c8b87fb13452b2	2027-01-08 12:09:24.835855+00
22	0022_retiring_keys.sql	749a2e0c98f044f068289f32ec88f81846531b2756f9796b162649a2c05f8a88	2027-01-08 12:09:24.856603+00
23	0023_replayed_entity_tags.sql	6ab0194edd7e1c73014ec295fbd11c68f2205514c39f74f6832a4ede2ca56daf	2027-01-08 12:09:24.865097+00
24	0024_faster_lists.sql	d5434ec31b0a72bdcc78a8793c65e994c18010c4e8affb758698b3ed4e297923	2027-01-08 12:09:24.874464+00
25	0025_decided_at_once.sql	129bddd542898652dc65d8540a4c4777e2b8dec421bff8551d4c58da9deb1985	2027-01-08 12:09:24.890336+00
26	0026_one_grant.sql	182ffaaa2befd0ce79b251ad33e3239086f172cf52f361b93b598dcef1e61ffc	2027-01-08 12:09:24.904085+00
27	0027_signing_secrets.sql	8a0c8a93341c6e01d5af5d2332dce8be1ea0c6b20b3f36355f9f5a1ab2ef2c8b	2027-01-08 12:09:24.931567+00
28	0028_gone_channels.sql	390624299c7bdbd15df54a5ce3a01c9c2a5fac7d00c4fcd46ff395199c35c98f	2027-01-08 12:09:24.938708+00
29	0029_login_places.sql	94d6e15fbdce7ae6aa90bd36262867d8f6117a3107b9c9bc366d18c66a3df498	2027-01-08 12:09:24.952604+00
30	0030_names_that_look_alike.sql	4d939f5285bd1e3d989c4d71564e90c98c30c963dc61822f3372a3a750bc4698	2027-01-08 12:09:24.970697+00
31	0031_votes_that_count.sql	59dee1a5e6d82277da0503aaaacb15bb1fe3288d578c8666f7f6dcb5ebece224	2027-01-08 12:09:24.997587+00
32	0032_excused_secrets.sql	9d09b616764cac5606ae3ca4c277e7a7ba39138045aaf72604cb19fecf9ae455	2027-01-08 12:09:25.019985+00
33	0033_store_troubles.sql	55fe899cecdb1729b44fa5ba7388228637a5cb39154f47e05625376ea21a55ec	2027-01-08 12:09:25.033596+00
34	0034_changes_in_order.sql	e37c4e2628f75f55fd5da8f25d49a0e5b90e9243d9b7345780155e8d934636c8	2027-01-08 12:09:25.046469+00
35	0035_looks_passed_on.sql	019141073b8111c4dd874260e0aef5d5c8562864094b6667644e1a6d30fd7b75	2027-01-08 12:09:25.055255+00
36	0036_provider_logins.sql	e1a9036e16d9263e50855685a7f7901b53a3fb91efdee2cc025693df0c2c95b4	2027-01-08 12:09:25.06233+00
37	0037_group_roles.sql	efa06983b43fa8a0f0d5249d9743fae2556008bbe2e65ceea220b8e828229abc	2027-01-08 12:09:25.074535+00
38	0038_recorded_writes.sql	e9dc9d68341b5e76b10e4be40a82c0d1a1089c40b0b72f05569e5f184144fb7c	2027-01-08 12:09:25.094337+00
39	0039_sessions_for_people.sql	53d1b62e41b1d08a5e3aba8228c865e1a606e180133f995938483ea070587435	2027-01-08 12:09:25.110507+00
40	0040_kept_plans.sql	762cfc55d7a513c74cfb2b5e559acb741e2e04435f8d08502e7729a27a69f6e7	2027-01-08 12:09:25.122151+00
41	0041_second_factors.sql	5c2eec41fc61e903c8cd1d78a8d737f46b16aea67f3dd17de03fce8eaaac7731	2027-01-08 12:09:25.134324+00
42	0042_fresh_logins.sql	c4e9b6f00afbb8273c099dc59ba2f8939db117db787150ee2da2907055533927	2027-01-08 12:09:25.152821+00
43	0043_scim.sql	621a0f51c8442e46d57625ca91fdaa23f98ed1e3c087f879bf9d065267fa504f	2027-01-08 12:09:25.159804+00
44	0044_job_lanes.sql	9314a8c69ae1507b3858302ca3ff229fca33618cac89c10bddf8b55f12efe389	2027-01-08 12:09:25.198665+00
45	0045_agent_enrollment.sql	bf229dbad6c1cd6e4e2ebbbb39812cad9928dea367bd7b8e586d226e7b5af463	2027-01-08 12:09:25.212129+00
46	0046_fair_lanes.sql	af3afa23fd617575765bc2f8b077f903a88d8b4912a95d055c49005c2bcb51c5	2027-01-08 12:09:25.231193+00
47	0047_scim_group_ids.sql	5a70720cfb46ceaeff8445d2b70430179ddcc87b6fbe99a8a8b566173a30c48f	2027-01-08 12:09:25.250356+00
48	0048_security_keys.sql	2509ef23443b9c0889a3b0a955ad1cd46d1fa82475dea9ad2e3556d42c2ec47e	2027-01-08 12:09:25.262479+00
49	0049_caller_changes.sql	f222d22a015b4174664158b9574cf9ec6a9ea8592d19c21973b1d82c8dd5c4c6	2027-01-08 12:09:25.282704+00
50	0050_additions.sql	989945f13721a98c8d50b603fa59ceeaa91926f02d49e365d834a6ad50e53bab	2027-01-08 12:09:25.311059+00
51	0051_owned_places.sql	5d64a2ed1c92a0e34d307b827c4473e3fba5accc2ba7b7e7990e1a154bc54abf	2027-01-08 12:09:25.322674+00
52	0052_roles_of_renamed_groups.sql	7aa778deaf25d7abb23ae2d1829d2fb30b7396327a8deafac0d99e08b8b02f3e	2027-01-08 12:09:25.335526+00
53	0053_refresh_tokens.sql	24262500bba356d06c27143bb8a5048457b878bd20f7a046daec9ce7028774b5	2027-01-08 12:09:25.347014+00
54	0054_login_ages.sql	8979351ab42299c6489cb7491a917a59dd55a411c30f2b036a9a559bd5f36057	2027-01-08 12:09:25.362138+00
55	0055_repeated_reveals.sql	38a04ade43168dd90e45b942200fe46979b84788ee37508bddf52a0910f167f3	2027-01-08 12:09:25.372116+00
56	0056_reveal_times.sql	94c65b0642be1f0e41f525f595d5288cc86907ad1a24160c7988f83e01e1189a	2027-01-08 12:09:25.37874+00
57	0057_withdrawals.sql	1bf3a9f12be0d2d2e4c5b656604a756189e793d839a3511fd46c8dad4f99b5df	2027-01-08 12:09:25.399419+00
58	0058_fair_turns.sql	1dbf51b9e15602aaff136cedd63e75939869052022954ce5a2e9ccbe9c0f3d6e	2027-01-08 12:09:25.412695+00
59	0059_agent_keys.sql	1458b3b53d5a2e9632477a91d2b9830fae0d9d6a5f44e6dce1740714fd219baa	2027-01-08 12:09:25.428085+00
60	0060_found_secrets.sql	a7b2d7a2e5bdcc440210734d2de8ce61ac58506167934cb8f4c5516130d5b445	2027-01-08 12:09:25.450375+00
61	0061_environment_types.sql	8ffac0d05b3f5379114dc8ab7271acf807e226e28a2efa9ff1418297e385b329	2027-01-08 12:09:25.465602+00
62	0062_login_return.sql	f7fc03fd4371ec02f50ebc8509cadc6695cc07e90c009377a1eac97cad26e858	2027-01-08 12:09:25.482481+00
63	0063_archives.sql	fc716a25beb91f1b8afd48e433b0629fdc9208c51e971da329e6a181ae77f32c	2027-01-08 12:09:25.503498+00
64	0064_rules_by_environment_type.sql	beb6f8ddb95842b14ca1561a2ee200912101ec780b539ccbf70f390d3724ef94	2027-01-08 12:09:25.513133+00
65	0065_approver_groups.sql	8725871f9ddbeb8a0b269186939cfa998fbfa0a9366af35f73711413cb178fa5	2027-01-08 12:09:25.523401+00
66	0066_ask_correct_later.sql	f57088ea4b7bfd7f423a927ad17b45526b02ccf05488bfad2d1068ee9074d344	2027-01-08 12:09:25.542511+00
67	0067_absence_and_emergencies.sql	ccb4e999a4d44ee4e288314294c819013c7442e5b72835baebfe65eb8a6f6bfa	2027-01-08 12:09:25.573758+00
68	0068_asked_values.sql	f6db16150113b83658339a56ef44d6ef5a843b45fc65769732e03541f574d822	2027-01-08 12:09:25.618344+00
69	0069_access_for_hours.sql	8c1cebdb369e36d3d509c405097ee4ad929c5de7a43ade06405d5587389459d5	2027-01-08 12:09:25.651445+00
70	0070_remove_and_undo.sql	ccb0464dfff3b01a38b2bfbb673bd1d0330a4a79d80e999e03287e7dc7461637	2027-01-08 12:09:25.674624+00
71	0071_kept_voter_plans.sql	17305751d43487b258b1024f586d81ff80591d121c80d27a5982eb2caa79b2ac	2027-01-08 12:09:25.704023+00
72	0072_stores_and_order.sql	69c99592c4a77f9c4a309f0006674c38b11e15d2dbb572a235024a78a067a9e2	2027-01-08 12:09:25.713808+00
73	0073_late_messages.sql	8d76680a73344b75eb2e62054a420ccadde91390abbc6aea36ff68bb686af2f0	2027-01-08 12:09:25.740581+00
74	0074_declines_and_warnings.sql	f0d15f06530f6bd1dc228eebfa728612bac91be6ed40bd61e58c61dccb3d4bd5	2027-01-08 12:09:25.763261+00
75	0075_audit_positions.sql	1b93d0cdfc0a0e17d65982e7ef64e4154e0c2fb021e48be35d9d5c95a928c388	2027-01-08 12:09:25.797628+00
76	0076_newer_values.sql	c74ced445b7f869f134b28c7be77320246b0f31944cc16ebc222e2ebcec07eb5	2027-01-08 12:09:25.822636+00
77	0077_agents_without_stores.sql	38a608bcc4689bc33bae570004ce66b38ff619219242b36be6d6fb1841a48b52	2027-01-08 12:09:25.878372+00
78	0078_approved_accesses.sql	4a1dae523500a40f8c048a7c5868255287cb106785a3e67480b18dc6ceb85979	2027-01-08 12:09:25.900404+00
79	0079_unfinished_changes.sql	52fb136ec0a83cc16776ce1e9fb98c3c71ef0ef85220d6710ace4887bea72e4e	2027-01-08 12:09:25.926343+00
80	0080_shut_out_older_servers.sql	eb883031c6a92d4ebec5bf87a22bb443852f8348a9f32a38c8b9b731853dab4b	2027-01-08 12:09:25.963881+00
81	0081_one_table_for_grants.sql	0ac88422b232f9d1c944b6e2e5284ad99de4bec9f3fed661b3aa62cb4a8729bd	2027-01-08 12:09:26.050394+00
82	0082_whole_jobs.sql	d8eee2bff7b89e5aead09ff5e50ced98bca2c80b1d7e5ef40349d39bca4290fe	2027-01-08 12:09:26.082383+00
83	0083_fewer_statements.sql	81cfc1f5d0801fed9a85900d980cc69168ddb6c3ff166109b2d37b458582dbb8	2027-01-08 12:09:26.116428+00
84	0084_stores.sql	62f34a6732106bac69fd2f675cca03919ee6fd73b8779a7269ba09c4feba634e	2027-01-08 12:09:26.182325+00
85	0085_one_identity.sql	f03a20ce2e5924e1d3b48ac16dc433ae3b24d67ca234467bbb5e9df098c95d40	2027-01-08 12:09:26.24267+00
86	0086_watched_secrets.sql	6f4b75473da5ad88b029a7eac466f47054a163edf2258d31fb853dfb044764a8	2027-01-08 12:09:26.342046+00
87	0087_known_keys.sql	1af74d521e40546c06617664d3bf400df7b8eccd2bd6ef5f18c0bee072b4e46f	2027-01-08 12:09:26.394906+00
88	0088_watch_messages.sql	c7e075b896d3af1eedd72d9bf3b744f8a30e8ab406e916334a460901084954c9	2027-01-08 12:09:26.49943+00
89	0089_tickets_and_pipeline_runs.sql	f87c790f8180b03c19561c40b370fc85f016dcf25ec5e5c50c9b5dbfe2006707	2027-01-08 12:09:26.562471+00
90	0090_names_without_case.sql	8f7beb6241c5130ebe3a96fb266b11036ecc83b525f1319341282990c06d97f5	2027-01-08 12:09:26.598345+00
91	0091_trusts.sql	495d2e771a4d1d4a2968c17b1ef7556ba224399b0abf0230a5c7a76d8844ab41	2027-01-08 12:09:26.627851+00
92	0092_inbox_and_bursts.sql	897faef4de4b37e840d7980371dbacfa1c30669aa1124d014b28d53e6c510351	2027-01-08 12:09:26.650784+00
93	0093_ticket_rules_and_last_votes.sql	ba3cbe353fdc0a50575b65c399a71fb0134a61ecc11c56d42e5fe7d871f16bf3	2027-01-08 12:09:26.662328+00
94	0094_locked_secrets.sql	fdeae37b78215e6bf5e2ccd83a6675c2a68453aec70d9e0f4f6060d027ccb5b7	2027-01-08 12:09:26.696265+00
95	0095_inlined_times.sql	2c553037e3226fbc6e01210e072c3192473c3d72cd45542871b0f33a6d84ccf5	2027-01-08 12:09:26.70876+00
96	0096_trusts_refuse_outsiders.sql	3945e6a5e558c783d549a44f738378b10f379d095957ae3579eb2b92e229d7c6	2027-01-08 12:09:26.72741+00
97	0097_agents_for_any_names.sql	b08f53983b523c292476203da77e27aeada9c3130ae4969f01f9236ad6d9f0ce	2027-01-08 12:09:26.742489+00
98	0098_holders_by_role.sql	d5fe47096544e4a154dd3e414a41be0dc49ae9b68ea254b40fbb96bf68ace773	2027-01-08 12:09:26.762428+00
99	0099_locks_by_store.sql	2126116af73b0ab3c720cedc5dedcd41b9b208d6d1f4c08607c8155d6706a3c8	2027-01-08 12:09:26.771593+00
100	0100_discovery_interval.sql	a1fef4c94dcc16659842826f678cd9ff86fc019fe4c364c289c1be3785838c82	2027-01-08 12:09:26.790425+00
101	0101_shut_out_older_servers.sql	83015fe99b70a8bb15513b0ffc4a7b2ea729831276432833dc941865b1196cd6	2027-01-08 12:09:26.803447+00
102	0102_stores_as_rows.sql	f0fe05d281bed2cddfee872a060dd0c9521dfe286c417a2db6b57453e162a5e1	2027-01-08 12:09:26.815981+00
103	0103_reads_and_undos.sql	72ae0f1a78f842aa059aa69b4a17eae0fca9096575a904e8514422a1b77c248c	2027-01-08 12:09:27.058382+00
104	0104_ages_of_values.sql	e6ffe88c987fae068c163805b94de3420e7b7a58d6c57a3486a45b2038ad4e57	2027-01-08 12:09:27.092508+00
105	0105_invitations.sql	58d2b8cebedb6bb7f9a6290b35230be7c51d6fcfe1c9918e97fac43d74b3e377	2027-01-08 12:09:27.110874+00
106	0106_unchanged_keys.sql	94a37203788ed7d0cf153931d1d24d3a089e65b105cccc1b595a7064d299e7ac	2027-01-08 12:09:27.120245+00
107	0107_protections.sql	53943bdafbb969e32847f09ab38f4581377868cdf68253f452abb4d5abeb8ae5	2027-01-08 12:09:27.162408+00
108	0108_acknowledged_changes.sql	17fc8d2389f556bed98ae5f804d52ac4026caca3523e8568e4b096544230935d	2027-01-08 12:09:27.16709+00
109	0109_periodic_reads.sql	c1286a6a67e645d800aa19ac97ddc93798bb01631e03ef4a153107966700a5de	2027-01-08 12:09:27.170582+00
110	0110_lookup_keys.sql	e637919554e4fb5383e18fff51bf15c2a0b57177a81afd603f633c75dbf8ac4c	2027-01-08 12:09:27.177859+00
111	0111_naming_stores.sql	05448af53671e6b2cb10edc31145e9f7bc13e2877665328abdd33e2cb87fbe35	2027-01-08 12:09:27.186397+00
112	0112_pending_requests.sql	826d041e827c235271f5401616a20f8b8e6ecefae522a515e8a2fa436158b5bd	2027-01-08 12:09:27.19098+00
113	0113_placed_secrets.sql	aa53688038fc5738e3a7d077f7c6bab4688e323aaf5327cbaf334b02191b1247	2027-01-08 12:09:27.19682+00
114	0114_forgotten_targets.sql	95f7f2e642d69d33091e7445d6b0b8e98d8f2fb434e5c0b7f305685a7a1b0577	2027-01-08 12:09:27.211125+00
115	0115_smaller_statements.sql	26283a7ce9b053b44ea9c87053d36d3f615795e818688a82d5578db9a48d4c00	2027-01-08 12:09:27.219122+00
116	0116_fewer_scans.sql	44fbb0c9ffd4901568885adcf5a05ae7b9f28e9eeecfbbd3821f8900335f5f17	2027-01-08 12:09:27.255452+00
117	0117_shut_out_older_servers.sql	a438b245c9da87d07223febb8b3fd45fbcbe9e128705c2c188ed70ddd4987505	2027-01-08 12:09:27.263197+00
\.
COPY public.scim_groups (id, display_name, external_id, created_at, updated_at) FROM stdin;
47f9189f-3435-4ec3-ad16-bc59c39991fa	audit	\N	2027-01-08 12:09:41.087275+00	2027-01-08 12:09:41.087275+00
\.
COPY public.scim_members (group_id, scim_user_id, is_suspended) FROM stdin;
47f9189f-3435-4ec3-ad16-bc59c39991fa	7f2f7d2e-c568-4655-a34c-0556de5158ed	f
\.
COPY public.scim_tokens (id, name, bearer_hash, created_by, created_at, last_used_at, revoked_at) FROM stdin;
1ed7bc1f-73ef-4c31-b170-5ea652d0c3c1	provider	\\xacced971ca2ba5acbbc3b1a3a8ce86fed08850238296da8d3e9064c27a1fe5d4	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	2027-01-08 12:09:40.734332+00	2027-01-08 12:09:41.052797+00	\N
\.
COPY public.scim_users (id, user_id, external_id, user_name, display_name, given_name, family_name, formatted_name, email, active, has_disabled, is_deleted, created_at, updated_at) FROM stdin;
7f2f7d2e-c568-4655-a34c-0556de5158ed	19b5d456-a45e-467b-b2c7-d65b85aafe20	\N	kim@example.org						t	f	f	2027-01-08 12:09:41.053556+00	2027-01-08 12:09:41.053556+00
\.
COPY public.secret_wraps (id, request_id, key_name, encrypted_value, nonce, data_key_ciphertext, kms_key_id, algorithm, byte_length, expires_at, consumed_at, consumed_by_agent, consumed_by_claim, consumed_by_user, shredded_at, superseded_at, created_at, reveal_mark, reminder_queued_at, is_binary, check_result) FROM stdin;
60d2a13d-1d09-4489-be24-0aa4cc416fe5	e438ffff-d52c-4954-a676-16854a7e2479	K	\\x985a29cf74f64f6ec48b7687bc76440affd5185c9e	\\x3a5a3473bd4b457df8b2626d	\\x5afc005c9bc2ce63237445be7294e2cf3d0e6a4264c91d4a09f97a24fdd882e2c21a5620435a6999e54780dd7f7bdde61db2f3b2b8c98490fe5ce0a2	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2027-01-15 12:09:33.897666+00	\N	\N	\N	\N	\N	\N	2027-01-08 12:09:33.897666+00	\N	\N	f	\\x5be10dfc294b4c2994aa8f7f83ddf41a69958376d21b43f020f19070d150cdc51a3db586e3653f91bb70fe5e53df3b2e
8b983a3b-a3d1-4e2e-8dc0-e77b28a01d2c	05ce3b7a-0944-45a6-a6fd-09ec2920f616	K	\\x2fbe1ce2c9de4974bbd53e2dd7443321b067fc9915	\\xbde47d885f8e9db80e51fc1b	\\xdb02e16ea2aa42958c89429b86f7e9ef4beddc0be4f5766242fab784e24f3f1bc67a5e8ea520ac50e047f2a9675a4bf106a56a03d4435b06725cc3a3	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2027-01-08 13:09:34.134802+00	\N	\N	\N	\N	\N	\N	2027-01-08 12:09:34.032229+00	\N	\N	f	\\x5a4f59e52965aeb424eebfbd16c42c044da64182b7f98ed4511e248f1f3a64e24be989bfd57cdd4c81a0c64054f32d22
6dc1b8b4-de18-4072-b062-66da9a5aeb29	b1dacebe-c769-40a1-b497-4a01bbd25337	K	\\x790938518a776fa311fd31723086443db163e36a9d	\\xff561b56558f693784892a0d	\\x86b7429f5ce63208dc648e21831e706d2dcfe12397db120a54653652f736b193ed21195cf3eb37e81ea86bdef9fd887c1cf18106c51bc09ed1a9b0f1	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2027-01-08 14:39:34+00	\N	\N	\N	\N	\N	\N	2027-01-08 12:09:34.360455+00	\N	\N	f	\\x941f7323fd710ee09edcb66c5dd19822e21b707c3ff62ff7383e9aba4ec2871e0af2280a173912d61a31b638dc0207bd
9cb28e40-9a1e-45d4-a83d-55f521b9192f	19e4b7db-baee-4eaa-9b41-d2322646465c	K	\N	\N	\N	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-15 12:09:35.079585+00	\N	\N	\N	\N	2027-01-08 12:09:35.102516+00	\N	2027-01-08 12:09:35.079585+00	\N	\N	f	\N
6ed22e88-d629-4838-9518-a7ee9c3ea6ae	2ed88a12-e264-4ba5-9ca3-c49499b1a3f7	K	\\x8c874efbc45df1dafc91c239a9106a5ffe	\\x5045d0b5116da25d163f60fb	\\xb5b5e8d039a9d66a86cd541e4630be0d6bec0e18f29cd288fdf4cb3e36fb894142fb7726304f6b9997564281c07640e218209b87ad9d3657286bf133	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-15 12:09:35.601632+00	\N	\N	\N	\N	\N	\N	2027-01-08 12:09:35.601632+00	\N	\N	f	\\xa686ac521012e30ad858bb9882b2b3c5bef4d06ac994a678e5569ab972b13d0776f56049d432f08cdb3f0439714a223c
63039350-9167-4c02-9ae5-90cda3d653c8	e6164494-ed33-416e-90aa-e09e44d0ee72	K	\\x9884a867390af0ad6e92117428b5275d2b	\\xb85ff1693b9194707b55f07c	\\x8c855e5ba6f3c82d1115e842ca8292c5b67ea498e46513498e0f1cab8cf1858dcabfd2c87b7ad5d227eb8b947ad87ec69a3bc22f481fb6a65adb9b11	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-15 12:09:36.198323+00	\N	\N	\N	\N	\N	\N	2027-01-08 12:09:36.198323+00	\N	\N	f	\\xcc5247d2ef89ca00ec51ef987b4ddeb3cd7e46b881f060f0489946fc8e14d9e0a7f679c093ae60c2b18fd46c83cdc48f
75b6b315-ea75-4c56-b599-92252100788a	cd223ad2-09e1-4863-a42e-b904553dcfde	K	\\x6cfa727a3d1c42e5924e229abc7b166cf5d01970	\\x00afa4c31932f8be33dadb86	\\xb5780627a0c3d5ba0108826b19da7a69e0abe5e8a891b2463d1e5103bdc677c02804f79e89850e25e2beef3b34cf6c507431f8bccc5b6be4683ad9f1	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	4	2027-01-15 12:09:41.111116+00	\N	\N	\N	\N	\N	\N	2027-01-08 12:09:41.111116+00	\N	\N	f	\\x068feda25bf4f9f77fbd321ead0eb39978c93a1b3145521a50ab0ccb3a3040fe5fa07ef9a423fed65aab6ccb5690da02
2b8932d3-525c-422d-9171-07565ffb5747	3b17e3a1-6870-4069-ae5f-efed536c466b	K	\\xc9dae4d529192e25ca0036779c154367759cbf86862d7582	\\xbd7276ba7de84f260921d85b	\\xacb2600908e77af50b6733725091bbc1443fe51352d00c30d092b2c77e07df1f30996102d9ca655556570ec9d63c014be18b2ee150ff3d2c371d6690	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	8	2027-01-15 12:09:41.163279+00	\N	\N	\N	\N	\N	\N	2027-01-08 12:09:41.163279+00	\N	\N	f	\\xec2c5da2e0214802f2356c8d4f1e79512b924e0f647e7a94181a14a42f077b4ac5af289f6c27a2a47cb79384f9722171
6b8ec77f-347c-4055-b2ba-37a4753d1bc9	022e32dc-d5aa-47fd-8f18-6e91f1fa8d9b	K	\\xba4738554639fb122492eb3b1f4b9472e5	\\x4e3fd23c4c1dd2effbe22b9d	\\x73078398220214e62806021d0e601b6b91e872f70b4e3493f94aa82d6366288be86506e8c7e1996550acd26cb4ff4e9bc890950f0684695679422405	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-15 12:09:41.395273+00	\N	\N	\N	\N	\N	\N	2027-01-08 12:09:41.395273+00	\N	\N	f	\\x952629eb85a7e1b94b4405de0e87b34b709a694d77e958d619031392e18057724bc654e076a4a05d8cd3396a62f9aae5
\.
COPY public.secrets (id, cluster_name, provider_type, secret_ref, provider_config, labels, version, checksum, created_at_source, updated_at_source, status, first_seen_at, last_seen_at, excused_at, merged_into, is_discovered, known_since, known_until, missing_at, changed_at, own_due_at, never_due, expires_at_source, outside_changes, changed_outside_at, form, key_names, key_count, keys_known_at, store_id, version_created_at, has_older_value, is_age_exact, other_version_at, json_error) FROM stdin;
c8f30116-a184-4323-9ad9-9bc9cc4cf6dc		file	pending	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:33.897666+00	2027-01-08 12:09:33.897666+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
c7511536-787a-4993-b74f-89b4096189d1		file	approved	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:34.032229+00	2027-01-08 12:09:34.032229+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
5c245ae5-4182-4999-a88c-ded7fbb5957f		file	removal	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:34.238333+00	2027-01-08 12:09:34.238333+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
8ee498dc-f74c-41bb-af77-2564f70ada50		file	scheduled	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:34.360455+00	2027-01-08 12:09:34.360455+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
8da9cada-7115-4c3b-9e71-48a627ad9bb0		vault	undone	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:34.48635+00	2027-01-08 12:09:34.48635+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
2bb65662-cfae-4546-b22f-8ba4c3d5f527		vault	undone	{}	{}	2	\N	\N	\N	present	2027-01-08 12:09:34.892074+00	2027-01-08 12:09:34.892074+00	\N	\N	f	2027-01-08 12:09:34.892074+00	2027-01-08 12:09:34.898854+00	\N	2027-01-08 12:09:34.892074+00	\N	f	\N	t	\N	\N	\N	\N	2027-01-08 12:09:34.892074+00	745df39d-eae9-4cea-8672-a121de9a6f76	\N	f	t	\N	\N
1b504521-dd44-4f86-922a-1f2fe8feabe3		file	withdrawn	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:35.079585+00	2027-01-08 12:09:35.079585+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	\N	\N	f	f	\N	\N
62ee6c86-e2c6-4cf0-82ba-6e0229ff684c	europe	aws-sm	shop/db	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:35.601632+00	2027-01-08 12:09:35.601632+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	7d8045d0-2d23-476b-b493-dac81bdceae3	\N	f	f	\N	\N
478c0aef-4ab6-4076-8521-699771187058	europe	aws-sm	shop/prod/db	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:36.198323+00	2027-01-08 12:09:36.198323+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	7d8045d0-2d23-476b-b493-dac81bdceae3	\N	f	f	\N	\N
c7fce132-0c2b-4722-ae19-c8393d07ff57		file	pending	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:39.744643+00	2027-01-08 12:09:39.744643+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	3fb9c500-eadf-45b2-be96-5797c107645a	\N	f	f	\N	\N
5ac8069d-ba8e-4983-9218-bae11cc2ef1e		file	approved	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:39.775889+00	2027-01-08 12:09:39.775889+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	3fb9c500-eadf-45b2-be96-5797c107645a	\N	f	f	\N	\N
846dd92d-f9cc-4af6-ae40-dc2b45967024		file	removal	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:39.80497+00	2027-01-08 12:09:39.80497+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	3fb9c500-eadf-45b2-be96-5797c107645a	\N	f	f	\N	\N
3aa4b661-b6e1-4266-94d7-2104c131747e		file	scheduled	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:39.815504+00	2027-01-08 12:09:39.815504+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	3fb9c500-eadf-45b2-be96-5797c107645a	\N	f	f	\N	\N
b4cc5e3e-2158-4df9-910e-9dc09725f77a		azure-kv	retired	{}	{}	a1	\N	\N	\N	present	2027-01-08 12:09:40.361098+00	2027-01-08 12:09:40.361098+00	\N	\N	f	2027-01-08 12:09:40.361098+00	2027-01-08 12:09:40.365809+00	\N	2027-01-08 12:09:40.361098+00	\N	f	\N	t	\N	\N	\N	\N	2027-01-08 12:09:40.361098+00	87bcfb23-5f87-4ac3-96e6-071874e36605	\N	f	t	\N	\N
d1f655ac-9626-498d-baa5-e46f39bbb598		azure-kv	deleted	{}	{}	a1	\N	\N	\N	missing	2027-01-08 12:09:40.239137+00	2027-01-08 12:09:40.239137+00	\N	\N	f	2027-01-08 12:09:40.453626+00	2027-01-08 12:09:40.468127+00	2027-01-08 12:09:40.453626+00	2027-01-08 12:09:40.239137+00	\N	f	\N	t	\N	\N	\N	\N	2027-01-08 12:09:40.453626+00	87bcfb23-5f87-4ac3-96e6-071874e36605	\N	f	t	\N	\N
50f8196e-d3e6-4d00-b22d-b565931f7623		file	set/user	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:41.111116+00	2027-01-08 12:09:41.111116+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	3fb9c500-eadf-45b2-be96-5797c107645a	\N	f	f	\N	\N
f0915376-7049-45fa-a9ef-71cdf6bae3ad		file	set/password	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:41.163279+00	2027-01-08 12:09:41.163279+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	3fb9c500-eadf-45b2-be96-5797c107645a	\N	f	f	\N	\N
d57077e5-1e41-4507-b3c5-c649e87e9001		file	incomplete	{}	{}	\N	\N	\N	\N	unknown	2027-01-08 12:09:41.395273+00	2027-01-08 12:09:41.395273+00	\N	\N	f	-infinity	-infinity	\N	\N	\N	f	\N	t	\N	\N	\N	\N	\N	3fb9c500-eadf-45b2-be96-5797c107645a	\N	f	f	\N	\N
\.
COPY public.security_keys (id, totp_secret_id, public_key, first_challenge, used_challenges, signature_count, created_at) FROM stdin;
\.
COPY public.sessions (id, user_id, created_at, expires_at, revoked_at, method, address, program, host, last_used_at, proven_at, provider_session) FROM stdin;
26b398c0-5d4e-4ebe-9978-679775b6a515	7922cde3-9d57-4f53-81d4-a516b0e4ab64	2027-01-08 12:09:32.070346+00	2027-01-08 20:09:32+00	\N	password	127.0.0.1			2027-01-08 12:09:33.758583+00	2027-01-08 12:09:32.070346+00	\N
515e72e3-0a88-40c9-bc3b-8c7ec5bfdf9b	620d9925-d5b4-409e-9456-c7584e1c7e43	2027-01-08 12:09:33.674667+00	2027-01-08 20:09:33+00	\N	password	127.0.0.1			2027-01-08 12:09:33.89667+00	2027-01-08 12:09:33.674667+00	\N
a7716298-d6dd-4b5c-99e3-fa69ee6859a6	94365234-6880-4e6b-a3c1-e9d97cb0344b	2027-01-08 12:09:32.782339+00	2027-01-08 20:09:32+00	\N	password	127.0.0.1			2027-01-08 12:09:34.131583+00	2027-01-08 12:09:32.782339+00	\N
\.
COPY public.signing_secrets (fingerprint, in_use_since, used_at) FROM stdin;
\\xa3d9ce90f158cb90552d74612b032b3ceeb22f0b3beec562e0d2592714ed96f5	2027-01-08 12:09:35.274779+00	2027-01-08 12:09:35.274779+00
\.
COPY public.store_agents (agent_id, store_id, reported_name, meant_name, takes_scope, is_current) FROM stdin;
c429741e-ff05-4bf5-b2e5-d3d5c37ddc23	745df39d-eae9-4cea-8672-a121de9a6f76			f	t
e72419e2-947a-4907-845d-db08e2a84d28	7d8045d0-2d23-476b-b493-dac81bdceae3	eu	eu	f	t
eaddd1d1-f4fe-43d9-ac21-99e9a7354e02	3fb9c500-eadf-45b2-be96-5797c107645a			t	t
d31211a4-c335-495f-84bf-74424d0f746f	87bcfb23-5f87-4ac3-96e6-071874e36605			t	t
\.
COPY public.store_aliases (provider_type, name, store_id) FROM stdin;
aws-sm	eu	7d8045d0-2d23-476b-b493-dac81bdceae3
\.
COPY public.stores (id, provider_type, name, default_mount, default_mount_since, auto_discover, last_discovery_at, discovery_note, created_at, discover_interval_seconds, is_forgotten) FROM stdin;
745df39d-eae9-4cea-8672-a121de9a6f76	vault		\N	\N	f	\N		2027-01-08 12:09:34.67211+00	\N	f
7d8045d0-2d23-476b-b493-dac81bdceae3	aws-sm	europe	\N	\N	t	\N		2027-01-08 12:09:35.55788+00	\N	f
3fb9c500-eadf-45b2-be96-5797c107645a	file		\N	\N	t	\N		2027-01-08 12:09:36.473712+00	\N	f
87bcfb23-5f87-4ac3-96e6-071874e36605	azure-kv		\N	\N	t	\N		2027-01-08 12:09:40.118173+00	\N	f
\.
COPY public.sync_jobs (id, job_type, status, agent_scope, scope_provider, scope_cluster, scope_agent, payload, request_id, correlation_id, claimed_by, claim_id, claimed_at, claim_expires_at, claim_used, attempts, idle_claims, error, finished_at, created_at, updated_at, discover_target, store_troubles, not_before, note, write_version, write_mark, handed_out, unrecorded, generates, claim_records, found_secret, required_ability, is_automatic, listing, result, secret_id, store_id, has_passed_change) FROM stdin;
a2df26f4-2c6f-482e-8586-e23fd8db3e17	patch	succeeded	{"provider": "vault"}	vault	\N	\N	{"wraps": [], "generate": {"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "undone", "target_provider_type": "vault", "target_provider_config": {}}	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	f74e61c6-70cc-41a2-a18a-4cd7cd0deb1f	c429741e-ff05-4bf5-b2e5-d3d5c37ddc23	d37640d0-1f03-4230-925f-d7c4c7e293c5	2027-01-08 12:09:34.828042+00	\N	f	0	0	\N	2027-01-08 12:09:34.892074+00	2027-01-08 12:09:34.542663+00	2027-01-08 12:09:34.892074+00	\N	0	\N	\N	\N	\N	f	f	t	t	f	\N	f	\N	\N	2bb65662-cfae-4546-b22f-8ba4c3d5f527	745df39d-eae9-4cea-8672-a121de9a6f76	f
773caeac-3740-4c8b-84a2-febd3f5174e1	patch	queued	{"provider": "vault"}	vault	\N	\N	{"undo": {"executed_at": "2027-01-08T12:09:34.892074Z", "requested_at": "2027-01-08T12:09:34.48635Z", "version_after": "2", "version_before": "1"}, "wraps": [], "keep_newer": true, "request_id": "e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "undone", "target_provider_type": "vault", "target_provider_config": {}}	e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	e4192c06-2d4b-4be3-8b1b-e5ecbb64c1f4	\N	\N	\N	\N	f	0	0	\N	\N	2027-01-08 12:09:35.028497+00	2027-01-08 12:09:35.028497+00	\N	0	\N	\N	\N	\N	f	f	f	f	t	undo	f	\N	\N	2bb65662-cfae-4546-b22f-8ba4c3d5f527	745df39d-eae9-4cea-8672-a121de9a6f76	f
46160fa2-db75-4c4f-95f7-167e810afd31	discover	queued	{"provider": "aws-sm", "cluster_name": "europe"}	aws-sm	europe	\N	{"cluster_name": "europe", "target_provider_type": "aws-sm", "target_provider_config": {}}	\N	46160fa2-db75-4c4f-95f7-167e810afd31	\N	\N	\N	\N	f	0	0	\N	\N	2027-01-08 12:09:37.098708+00	2027-01-08 12:09:37.098708+00	store:7d8045d0-2d23-476b-b493-dac81bdceae3	0	\N	\N	\N	\N	f	f	f	f	f	\N	t	\N	\N	\N	7d8045d0-2d23-476b-b493-dac81bdceae3	f
0c5952db-0186-4fec-be82-09da24356678	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [{"wrap_id": "8b983a3b-a3d1-4e2e-8dc0-e77b28a01d2c", "key_name": "K"}], "generate": {"RANDOM": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "05ce3b7a-0944-45a6-a6fd-09ec2920f616", "target_keys": ["K", "RANDOM"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "approved", "target_provider_type": "file", "target_provider_config": {}}	05ce3b7a-0944-45a6-a6fd-09ec2920f616	05ce3b7a-0944-45a6-a6fd-09ec2920f616	\N	\N	\N	\N	f	0	0	\N	\N	2027-01-08 12:09:34.134802+00	2027-01-08 12:09:39.775889+00	\N	0	\N	\N	\N	\N	f	f	t	f	f	\N	f	\N	\N	5ac8069d-ba8e-4983-9218-bae11cc2ef1e	3fb9c500-eadf-45b2-be96-5797c107645a	f
1eb21f62-f671-495f-8711-98c21467352c	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [], "remove": ["OLD"], "request_id": "8668fc43-d62a-4ac0-8cc7-c23cc04cddaa", "target_keys": ["OLD"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "removal", "target_provider_type": "file", "target_provider_config": {}}	8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	8668fc43-d62a-4ac0-8cc7-c23cc04cddaa	\N	\N	\N	\N	f	0	0	\N	\N	2027-01-08 12:09:34.294316+00	2027-01-08 12:09:39.80497+00	\N	0	\N	\N	\N	\N	f	f	f	f	f	remove	f	\N	\N	846dd92d-f9cc-4af6-ae40-dc2b45967024	3fb9c500-eadf-45b2-be96-5797c107645a	f
e4025f65-5f19-4abd-9943-69d2ff262a7d	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [{"wrap_id": "6dc1b8b4-de18-4072-b062-66da9a5aeb29", "key_name": "K"}], "request_id": "b1dacebe-c769-40a1-b497-4a01bbd25337", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "scheduled", "target_provider_type": "file", "target_provider_config": {}}	b1dacebe-c769-40a1-b497-4a01bbd25337	b1dacebe-c769-40a1-b497-4a01bbd25337	\N	\N	\N	\N	f	0	0	\N	\N	2027-01-08 13:39:34+00	2027-01-08 12:09:39.815504+00	\N	0	2027-01-08 13:39:34+00	\N	\N	\N	f	f	f	f	f	\N	f	\N	\N	3aa4b661-b6e1-4266-94d7-2104c131747e	3fb9c500-eadf-45b2-be96-5797c107645a	f
44e28a43-995a-4b93-bb9b-bca1ef6dce35	patch	succeeded	{"provider": "azure-kv"}	azure-kv	\N	\N	{"wraps": [], "generate": {"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "36b25e38-c55f-4e37-8afe-6ab0d69903b9", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "deleted", "target_provider_type": "azure-kv", "target_provider_config": {}}	36b25e38-c55f-4e37-8afe-6ab0d69903b9	36b25e38-c55f-4e37-8afe-6ab0d69903b9	d31211a4-c335-495f-84bf-74424d0f746f	ec789233-049b-4058-ab99-c5d5d0908fca	2027-01-08 12:09:40.195566+00	\N	f	0	0	\N	2027-01-08 12:09:40.239137+00	2027-01-08 12:09:40.161206+00	2027-01-08 12:09:40.239137+00	\N	0	\N	\N	\N	\N	f	f	t	t	f	\N	f	\N	\N	d1f655ac-9626-498d-baa5-e46f39bbb598	87bcfb23-5f87-4ac3-96e6-071874e36605	f
dae07836-35c8-4232-946a-13eb97a11f8a	patch	succeeded	{"provider": "azure-kv"}	azure-kv	\N	\N	{"wraps": [], "generate": {"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "9fc20195-097a-4e99-a5b8-b47119e9c64d", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "retired", "target_provider_type": "azure-kv", "target_provider_config": {}}	9fc20195-097a-4e99-a5b8-b47119e9c64d	9fc20195-097a-4e99-a5b8-b47119e9c64d	d31211a4-c335-495f-84bf-74424d0f746f	186bfc10-76aa-4398-92a4-e00882dc090d	2027-01-08 12:09:40.343535+00	\N	f	0	0	\N	2027-01-08 12:09:40.361098+00	2027-01-08 12:09:40.317629+00	2027-01-08 12:09:40.361098+00	\N	0	\N	\N	\N	\N	f	f	t	t	f	\N	f	\N	\N	b4cc5e3e-2158-4df9-910e-9dc09725f77a	87bcfb23-5f87-4ac3-96e6-071874e36605	f
55c400be-acaa-454e-af9d-f1b549f2b2b0	patch	succeeded	{"provider": "azure-kv"}	azure-kv	\N	\N	{"wraps": [], "delete": {"version": "a1"}, "request_id": "87bacdf7-fc9e-44ae-95e7-5a97b85cbf17", "target_keys": [], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "deleted", "target_provider_type": "azure-kv", "target_provider_config": {}}	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	87bacdf7-fc9e-44ae-95e7-5a97b85cbf17	d31211a4-c335-495f-84bf-74424d0f746f	86b22a98-f9bb-477a-9f07-1857a655cd91	2027-01-08 12:09:40.425261+00	\N	f	0	0	\N	2027-01-08 12:09:40.453626+00	2027-01-08 12:09:40.409335+00	2027-01-08 12:09:40.453626+00	\N	0	\N	\N	\N	\N	f	f	f	t	t	delete	f	\N	\N	d1f655ac-9626-498d-baa5-e46f39bbb598	87bcfb23-5f87-4ac3-96e6-071874e36605	f
\.
COPY public.totp_secrets (id, user_id, ciphertext, nonce, data_key_ciphertext, kms_key_id, confirmed_at, used_steps, created_at) FROM stdin;
\.
COPY public.unchanged_keys (request_id, key_names) FROM stdin;
\.
COPY public.user_identities (id, user_id, issuer, subject, created_at, groups, external_id) FROM stdin;
\.
COPY public.user_roles (id, user_id, role_id, scope, granted_by, granted_at, from_group, ends_at) FROM stdin;
2300eb1c-53c4-4116-b203-c0a0fe77ba48	7922cde3-9d57-4f53-81d4-a516b0e4ab64	5b000000-0000-4000-8000-000000000001	{}	system	2027-01-08 12:09:28.759229+00	f	\N
98b7effd-8a07-4a66-beae-2548d2cc8a8f	94365234-6880-4e6b-a3c1-e9d97cb0344b	5b000000-0000-4000-8000-000000000002	{}	system	2027-01-08 12:09:29.61092+00	f	\N
718d921b-a8ac-4533-bbb4-91696237d71a	620d9925-d5b4-409e-9456-c7584e1c7e43	5b000000-0000-4000-8000-000000000003	{}	system	2027-01-08 12:09:30.630425+00	f	\N
10b3ca5e-5302-4940-a8e6-9698c21f61c8	620d9925-d5b4-409e-9456-c7584e1c7e43	5b000000-0000-4000-8000-000000000004	{}	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	2027-01-08 12:09:35.486881+00	f	2027-01-08 13:39:35+00
69d80e56-3a9a-41eb-b5e8-64262f1e0277	5c99b667-0759-4f01-a2e0-a9bdb4d7b362	5b000000-0000-4000-8000-000000000003	{}	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	2027-01-08 12:09:35.959013+00	f	\N
b4e78be0-614f-4af7-ae21-fbba602deda0	94365234-6880-4e6b-a3c1-e9d97cb0344b	4c99ea97-35c1-46fb-8ef6-39dea1683985	{"cluster_name": "eu", "provider_type": "aws-sm", "secret_ref_prefix": "shop/prod/"}	user:7922cde3-9d57-4f53-81d4-a516b0e4ab64	2027-01-08 12:09:36.030903+00	f	\N
631ca8d2-eac3-4951-8606-1f80146dfeaf	19b5d456-a45e-467b-b2c7-d65b85aafe20	5b000000-0000-4000-8000-000000000004	{}	system	2027-01-08 12:09:41.087275+00	t	\N
\.
COPY public.user_trusts (id, user_id, name, issuer, claims, keys, permissions, created_at, last_used_at, refuses_outsiders) FROM stdin;
f61c2638-648e-44a3-a8ee-b5404de8290c	5c99b667-0759-4f01-a2e0-a9bdb4d7b362	deploy	https://token.actions.githubusercontent.com	{"ref": ["refs/heads/main"], "repository_id": ["456789"]}	{}	["agent.list", "secret.list", "secret.request"]	2027-01-08 12:09:35.97712+00	\N	t
\.
COPY public.users (id, email, display_name, kind, password_hash, needs_new_password, enabled, last_login_at, created_at, updated_at, second_factor) FROM stdin;
7922cde3-9d57-4f53-81d4-a516b0e4ab64	admin@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$zqDNPuAs0yRjeKf4+b4tgQ$EPivUT0Y1ux00V9GJQoxkeydXoKogvnpyl77k/Qw1Gc	f	t	2027-01-08 12:09:32.070346+00	2027-01-08 12:09:28.759229+00	2027-01-08 12:09:32.070346+00	f
94365234-6880-4e6b-a3c1-e9d97cb0344b	approver@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$9FN2olYYyilW0yxt3Wv4bQ$fw/OgAKNmmniWY9Hdc0pEJWjfVU+ACPs4FZY9j8kGoY	f	t	2027-01-08 12:09:32.782339+00	2027-01-08 12:09:29.61092+00	2027-01-08 12:09:32.782339+00	f
620d9925-d5b4-409e-9456-c7584e1c7e43	developer@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$bAFkn/qO09GzxkL8AutRaA$ZlhKvLWvSdZFSiee509xzqrUZtz1ZxdzUzAwYumDvOs	f	t	2027-01-08 12:09:33.674667+00	2027-01-08 12:09:30.630425+00	2027-01-08 12:09:33.674667+00	f
5c99b667-0759-4f01-a2e0-a9bdb4d7b362	ci@example.org		service	\N	f	t	\N	2027-01-08 12:09:35.707182+00	2027-01-08 12:09:35.707182+00	f
aaeb1119-affc-4e85-aca2-e8d3c5d7788a	new@example.org		person	\N	f	t	\N	2027-01-08 12:09:36.011068+00	2027-01-08 12:09:36.011068+00	f
19b5d456-a45e-467b-b2c7-d65b85aafe20	kim@example.org		person	\N	f	t	\N	2027-01-08 12:09:41.053556+00	2027-01-08 12:09:41.053556+00	f
\.
COPY public.workflow_definitions (id, name, description, min_approvers, approver_role_id, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, require_justification, allow_self_approval, notification_channels, is_default, enabled, is_system, revision, created_at, updated_at, looks_like_older, fresh_login_seconds, reveal_ttl_seconds, further_groups, remind_after_seconds, emergency_role_id, max_access_seconds, justification_pattern, justification_hint, awaits_mail_server) FROM stdin;
5b000000-0000-4000-8000-000000000011	standard	One approval by anybody who may approve.	1	\N	604800	3600	300	1209600	t	f	["email:approvers", "email:requester"]	t	t	t	2	2027-01-08 12:09:24.556385+00	2027-01-08 12:09:33.766989+00	f	0	\N	[]	0	\N	0			t
b0b5839d-7ae7-4537-8fce-fc9f883f2d07	eu:shop/prod	Protects the folder eu:shop/prod/	1	4c99ea97-35c1-46fb-8ef6-39dea1683985	604800	3600	300	1209600	t	f	["email:approvers", "email:requester"]	f	t	f	1	2027-01-08 12:09:36.030903+00	2027-01-08 12:09:36.030903+00	f	0	\N	[]	0	\N	0			f
\.
SELECT pg_catalog.setval('public.audit_events_seq_seq', 105, true);
ALTER TABLE ONLY public.access_requests
    ADD CONSTRAINT access_requests_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.agent_locks
    ADD CONSTRAINT agent_locks_pkey PRIMARY KEY (agent_id);
ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_enrollment_hash_key UNIQUE (enrollment_hash);
ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_name_key UNIQUE (name);
ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_token_hash_key UNIQUE (token_hash);
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_request_id_approver_id_key UNIQUE (request_id, approver_id);
ALTER TABLE ONLY public.argocd_endpoints
    ADD CONSTRAINT argocd_endpoints_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.audit_events
    ADD CONSTRAINT audit_events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.call_rates
    ADD CONSTRAINT call_rates_pkey PRIMARY KEY (subject);
ALTER TABLE ONLY public.database_users
    ADD CONSTRAINT database_users_claim_id_key UNIQUE (claim_id);
ALTER TABLE ONLY public.database_users
    ADD CONSTRAINT database_users_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_pkey PRIMARY KEY (request_id);
ALTER TABLE ONLY public.environment_targets
    ADD CONSTRAINT environment_targets_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.environment_watches
    ADD CONSTRAINT environment_watches_pkey PRIMARY KEY (environment_id);
ALTER TABLE ONLY public.environments
    ADD CONSTRAINT environments_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.environments
    ADD CONSTRAINT environments_project_id_name_key UNIQUE (project_id, name);
ALTER TABLE ONLY public.failed_attempts
    ADD CONSTRAINT failed_attempts_pkey PRIMARY KEY (subject, address, minute);
ALTER TABLE ONLY public.fingerprint_key_proofs
    ADD CONSTRAINT fingerprint_key_proofs_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.fingerprint_keys
    ADD CONSTRAINT fingerprint_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gitops_app_mappings
    ADD CONSTRAINT gitops_app_mappings_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gitops_observations
    ADD CONSTRAINT gitops_observations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gitops_observations
    ADD CONSTRAINT gitops_observations_request_id_argocd_endpoint_id_applicati_key UNIQUE (request_id, argocd_endpoint_id, application_name, application_namespace);
ALTER TABLE ONLY public.gone_channels
    ADD CONSTRAINT gone_channels_pkey PRIMARY KEY (channel);
ALTER TABLE ONLY public.group_roles
    ADD CONSTRAINT group_roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.idempotency_keys
    ADD CONSTRAINT idempotency_keys_pkey PRIMARY KEY (identity, method, path, key);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_link_hash_key UNIQUE (token_hash);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_mail_id_key UNIQUE (mail_id);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY public.issued_deks
    ADD CONSTRAINT issued_deks_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY public.login_codes
    ADD CONSTRAINT login_codes_pkey PRIMARY KEY (code_hash);
ALTER TABLE ONLY public.login_counters
    ADD CONSTRAINT login_counters_pkey PRIMARY KEY (subject, place);
ALTER TABLE ONLY public.made_environments
    ADD CONSTRAINT made_environments_pkey PRIMARY KEY (environment_id);
ALTER TABLE ONLY public.notification_outbox
    ADD CONSTRAINT notification_outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_link_hash_key UNIQUE (link_hash);
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_pkey PRIMARY KEY (request_id, key_name);
ALTER TABLE ONLY public.outside_changes
    ADD CONSTRAINT outside_changes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.policy_rules
    ADD CONSTRAINT policy_rules_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_name_key UNIQUE (name);
ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.protections
    ADD CONSTRAINT protections_pkey PRIMARY KEY (policy_id);
ALTER TABLE ONLY public.provider_logins
    ADD CONSTRAINT provider_logins_pkey PRIMARY KEY (state_digest);
ALTER TABLE ONLY public.recovery_codes
    ADD CONSTRAINT recovery_codes_pkey PRIMARY KEY (user_id, code_hash);
ALTER TABLE ONLY public.refresh_tokens
    ADD CONSTRAINT refresh_tokens_pkey PRIMARY KEY (session_id);
ALTER TABLE ONLY public.request_accesses
    ADD CONSTRAINT request_accesses_pkey PRIMARY KEY (request_id);
ALTER TABLE ONLY public.request_comments
    ADD CONSTRAINT request_comments_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.request_reminders
    ADD CONSTRAINT request_reminders_pkey PRIMARY KEY (request_id);
ALTER TABLE ONLY public.roles
    ADD CONSTRAINT roles_name_key UNIQUE (name);
ALTER TABLE ONLY public.roles
    ADD CONSTRAINT roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.schema_additions
    ADD CONSTRAINT schema_additions_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.scim_groups
    ADD CONSTRAINT scim_groups_external_id_key UNIQUE (external_id);
ALTER TABLE ONLY public.scim_groups
    ADD CONSTRAINT scim_groups_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.scim_members
    ADD CONSTRAINT scim_members_pkey PRIMARY KEY (group_id, scim_user_id);
ALTER TABLE ONLY public.scim_tokens
    ADD CONSTRAINT scim_tokens_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.scim_tokens
    ADD CONSTRAINT scim_tokens_token_hash_key UNIQUE (bearer_hash);
ALTER TABLE ONLY public.scim_users
    ADD CONSTRAINT scim_users_external_id_key UNIQUE (external_id);
ALTER TABLE ONLY public.scim_users
    ADD CONSTRAINT scim_users_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.scim_users
    ADD CONSTRAINT scim_users_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY public.secret_wraps
    ADD CONSTRAINT secret_wraps_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.secrets
    ADD CONSTRAINT secrets_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_first_challenge_key UNIQUE (first_challenge);
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.signing_secrets
    ADD CONSTRAINT signing_secrets_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY public.store_agents
    ADD CONSTRAINT store_agents_pkey PRIMARY KEY (agent_id, store_id);
ALTER TABLE ONLY public.store_aliases
    ADD CONSTRAINT store_aliases_pkey PRIMARY KEY (name, provider_type);
ALTER TABLE ONLY public.stores
    ADD CONSTRAINT stores_id_name_key UNIQUE (id, name);
ALTER TABLE ONLY public.stores
    ADD CONSTRAINT stores_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.stores
    ADD CONSTRAINT stores_provider_type_name_key UNIQUE (provider_type, name);
ALTER TABLE public.sync_jobs
    ADD CONSTRAINT sync_jobs_job_type_check CHECK ((job_type = ANY (ARRAY['patch'::text, 'read'::text, 'discover'::text, 'revoke'::text]))) NOT VALID;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY public.unchanged_keys
    ADD CONSTRAINT unchanged_keys_pkey PRIMARY KEY (request_id);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_issuer_subject_key UNIQUE (issuer, subject);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_user_id_issuer_key UNIQUE (user_id, issuer);
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.user_trusts
    ADD CONSTRAINT user_trusts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_email_key UNIQUE (email);
ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_name_key UNIQUE (name);
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_pkey PRIMARY KEY (id);
CREATE INDEX access_requests_by_environment ON public.access_requests USING btree (environment, created_at DESC, id DESC) WHERE (environment IS NOT NULL);
CREATE INDEX access_requests_by_project ON public.access_requests USING btree (project_id, created_at DESC, id DESC) WHERE (project_id IS NOT NULL);
CREATE INDEX access_requests_by_project_and_environment ON public.access_requests USING btree (project_id, environment, created_at DESC, id DESC) WHERE ((project_id IS NOT NULL) AND (environment IS NOT NULL));
CREATE INDEX access_requests_by_ref ON public.access_requests USING btree (effective_ref text_pattern_ops);
CREATE INDEX access_requests_by_requester ON public.access_requests USING btree (requester_id, created_at DESC, id DESC);
CREATE INDEX access_requests_by_requester_and_status ON public.access_requests USING btree (requester_id, status, created_at DESC, id DESC);
CREATE INDEX access_requests_by_secret ON public.access_requests USING btree (secret_id, created_at);
CREATE INDEX access_requests_by_set ON public.access_requests USING btree (set_id) WHERE (set_id IS NOT NULL);
CREATE INDEX access_requests_by_status ON public.access_requests USING btree (status, created_at DESC, id DESC);
CREATE INDEX access_requests_by_type ON public.access_requests USING btree (type, created_at DESC, id DESC);
CREATE INDEX access_requests_deletes ON public.access_requests USING btree (secret_id, finished_at) WHERE deletes_secret;
CREATE INDEX access_requests_done ON public.access_requests USING btree (secret_id, finished_at) WHERE ((status = 'executed'::text) OR (outcome = 'unknown'::text));
CREATE INDEX access_requests_newest ON public.access_requests USING btree (created_at DESC, id DESC);
CREATE INDEX access_requests_open ON public.access_requests USING btree (secret_id) WHERE ((type = 'patch'::text) AND (status = ANY (ARRAY['pending'::text, 'approved'::text])));
CREATE INDEX access_requests_pending_by_emergency_role ON public.access_requests USING btree (emergency_role_id) WHERE ((status = 'pending'::text) AND (emergency_role_id IS NOT NULL));
CREATE INDEX access_requests_pending_by_project ON public.access_requests USING btree (project_id) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_pending_by_ref ON public.access_requests USING btree (effective_ref text_pattern_ops) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_pending_by_role ON public.access_requests USING gin (public.sb_group_roles(approver_role_id, further_groups)) WITH (fastupdate=off) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_pending_by_store ON public.access_requests USING btree (store_id) WHERE (status = 'pending'::text);
CREATE INDEX access_requests_with_access ON public.access_requests USING btree (requester_id, secret_id) WHERE (access_seconds IS NOT NULL);
CREATE INDEX access_requests_with_asks ON public.access_requests USING btree (secret_id) WHERE (asked_values <> '[]'::jsonb);
CREATE INDEX access_requests_without_store ON public.access_requests USING btree (status, created_at) WHERE ((store_id IS NULL) AND (status = ANY (ARRAY['pending'::text, 'approved'::text])));
CREATE INDEX agents_by_creation ON public.agents USING btree (created_at, id);
CREATE UNIQUE INDEX agents_by_look ON public.agents USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX api_tokens_by_trust ON public.api_tokens USING btree (trust_id, expires_at) WHERE (trust_id IS NOT NULL);
CREATE INDEX api_tokens_by_user ON public.api_tokens USING btree (user_id, created_at);
CREATE INDEX approvals_by_approver ON public.approvals USING btree (approver_id, created_at);
CREATE UNIQUE INDEX argocd_endpoints_by_look ON public.argocd_endpoints USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND (deleted_at IS NULL));
CREATE UNIQUE INDEX argocd_endpoints_live_name ON public.argocd_endpoints USING btree (name) WHERE (deleted_at IS NULL);
CREATE INDEX audit_events_by_action ON public.audit_events USING btree (action, occurred_at DESC, id DESC);
CREATE INDEX audit_events_by_actor ON public.audit_events USING btree (actor, occurred_at DESC, id DESC) INCLUDE (action);
CREATE INDEX audit_events_by_correlation ON public.audit_events USING btree (correlation_id, occurred_at DESC, id DESC);
CREATE INDEX audit_events_by_resource ON public.audit_events USING btree (resource, occurred_at DESC, id DESC);
CREATE INDEX audit_events_in_order ON public.audit_events USING btree (xid, seq);
CREATE INDEX audit_events_newest ON public.audit_events USING btree (occurred_at DESC, id DESC);
CREATE INDEX call_rates_by_end ON public.call_rates USING btree (replenished_at);
CREATE INDEX database_users_by_access ON public.database_users USING btree (access_id);
CREATE INDEX database_users_by_request ON public.database_users USING btree (request_id);
CREATE INDEX database_users_unfinished ON public.database_users USING btree (store_id) WHERE ((removed_at IS NULL) OR awaits_revocation);
CREATE UNIQUE INDEX discoveries_once ON public.discoveries USING btree (store_id, md5(((((COALESCE(kv_mount, ''::text) || '
'::text) || prefix) || '
'::text) || (labels)::text)));
CREATE INDEX emergencies_open ON public.emergencies USING btree (request_id) WHERE (reviewed_at IS NULL);
CREATE INDEX environment_targets_by_environment ON public.environment_targets USING btree (environment_id);
CREATE INDEX environment_targets_by_length ON public.environment_targets USING btree (length(secret_ref_prefix));
CREATE INDEX environment_targets_by_prefix ON public.environment_targets USING btree (secret_ref_prefix text_pattern_ops);
CREATE UNIQUE INDEX environment_targets_claim_once ON public.environment_targets USING btree (provider_type, COALESCE(cluster_name, ''::text), COALESCE(kv_mount, ''::text), secret_ref_prefix);
CREATE INDEX environment_watches_by_age ON public.environment_watches USING btree (max_age_seconds);
CREATE UNIQUE INDEX environments_by_look ON public.environments USING btree (project_id, public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX environments_by_project_text ON public.environments USING btree (((project_id)::text));
CREATE INDEX failed_attempts_by_minute ON public.failed_attempts USING btree (minute);
CREATE INDEX gitops_app_mappings_by_name ON public.gitops_app_mappings USING btree (application_name, id) WHERE (deleted_at IS NULL);
CREATE UNIQUE INDEX gitops_app_mappings_once ON public.gitops_app_mappings USING btree (argocd_endpoint_id, application_name, application_namespace, provider_type, secret_ref_prefix, cluster_name, project_id, environment) NULLS NOT DISTINCT WHERE (deleted_at IS NULL);
CREATE INDEX gitops_observations_to_end ON public.gitops_observations USING btree (timeout_at) WHERE (polling_state = ANY (ARRAY['queued'::text, 'active'::text]));
CREATE INDEX gitops_observations_to_poll ON public.gitops_observations USING btree (last_polled_at NULLS FIRST, created_at, id) WHERE (polling_state = ANY (ARRAY['queued'::text, 'active'::text]));
CREATE INDEX group_roles_by_role ON public.group_roles USING btree (role_id);
CREATE UNIQUE INDEX group_roles_once ON public.group_roles USING btree (group_name, role_id, public.sb_scope_key(scope));
CREATE INDEX idempotency_keys_by_expiry ON public.idempotency_keys USING btree (expires_at);
CREATE INDEX invitations_oldest ON public.invitations USING btree (created_at, id);
CREATE INDEX invitations_open ON public.invitations USING btree (inviter_id) WHERE (token_hash IS NOT NULL);
CREATE UNIQUE INDEX invitations_without_account ON public.invitations USING btree (email) WHERE (user_id IS NULL);
CREATE INDEX issued_deks_by_expiry ON public.issued_deks USING btree (expires_at);
CREATE INDEX login_codes_by_end ON public.login_codes USING btree (expires_at);
CREATE INDEX login_counters_by_age ON public.login_counters USING btree (last_attempt_at);
CREATE INDEX notification_outbox_by_request ON public.notification_outbox USING btree (request_id);
CREATE INDEX notification_outbox_by_requester ON public.notification_outbox USING btree (requester_id, channel, turn_at) WHERE (finished_at IS NULL);
CREATE INDEX notification_outbox_by_turn ON public.notification_outbox USING btree (receiver, attempts, turn_at) WHERE (finished_at IS NULL);
CREATE INDEX notification_outbox_done ON public.notification_outbox USING btree (finished_at) WHERE (finished_at IS NOT NULL);
CREATE INDEX notification_outbox_due ON public.notification_outbox USING btree (due_at) WHERE (finished_at IS NULL);
CREATE UNIQUE INDEX notification_outbox_once ON public.notification_outbox USING btree (request_id, event, channel) WHERE (event = ANY (ARRAY['submitted'::text, 'approved'::text, 'rejected'::text, 'executed'::text, 'failed'::text, 'expired'::text, 'cancelled'::text, 'expiring'::text]));
CREATE INDEX notification_outbox_reminders ON public.notification_outbox USING btree (actor_id) WHERE ((event = 'waiting'::text) AND (finished_at IS NULL));
CREATE INDEX open_asks_by_user ON public.open_asks USING btree (user_id) WHERE (user_id IS NOT NULL);
CREATE INDEX outside_changes_by_secret ON public.outside_changes USING btree (secret_id, noticed_at);
CREATE INDEX outside_changes_to_tell ON public.outside_changes USING btree (job_id) WHERE (NOT is_told);
CREATE UNIQUE INDEX policy_rules_by_look ON public.policy_rules USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX policy_rules_by_lookup_key ON public.policy_rules USING btree (public.sb_lookup_key(selector) COLLATE "C");
CREATE INDEX policy_rules_by_workflow ON public.policy_rules USING btree (workflow_id);
CREATE INDEX policy_rules_in_order ON public.policy_rules USING btree (priority DESC, created_at, id);
CREATE UNIQUE INDEX policy_rules_name ON public.policy_rules USING btree (name);
CREATE UNIQUE INDEX projects_by_look ON public.projects USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX projects_oldest ON public.projects USING btree (created_at, id);
CREATE INDEX provider_logins_by_end ON public.provider_logins USING btree (expires_at);
CREATE INDEX refresh_tokens_by_time ON public.refresh_tokens USING btree (next_renewal_at);
CREATE INDEX request_accesses_by_end ON public.request_accesses USING btree (ends_at) WHERE (NOT is_stopped);
CREATE INDEX request_comments_by_request ON public.request_comments USING btree (request_id, created_at);
CREATE INDEX request_reminders_due ON public.request_reminders USING btree (due_at);
CREATE UNIQUE INDEX roles_by_look ON public.roles USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX scim_groups_by_age ON public.scim_groups USING btree (created_at, id);
CREATE UNIQUE INDEX scim_groups_by_name ON public.scim_groups USING btree (lower(display_name));
CREATE INDEX scim_members_by_user ON public.scim_members USING btree (scim_user_id);
CREATE INDEX scim_users_by_age ON public.scim_users USING btree (created_at, id);
CREATE INDEX scim_users_by_any_name ON public.scim_users USING btree (lower(user_name));
CREATE UNIQUE INDEX scim_users_by_name ON public.scim_users USING btree (lower(user_name)) WHERE active;
CREATE INDEX secret_wraps_by_request ON public.secret_wraps USING btree (request_id, created_at, id);
CREATE UNIQUE INDEX secret_wraps_one_per_key ON public.secret_wraps USING btree (request_id, key_name) WHERE (superseded_at IS NULL);
CREATE INDEX secret_wraps_to_shred ON public.secret_wraps USING btree (expires_at) WHERE (shredded_at IS NULL);
CREATE INDEX secrets_by_age ON public.secrets USING btree (GREATEST(last_seen_at, excused_at)) WHERE (status = 'present'::text);
CREATE INDEX secrets_by_labels ON public.secrets USING gin (labels);
CREATE INDEX secrets_by_place ON public.secrets USING btree (provider_type, secret_ref);
CREATE INDEX secrets_by_ref ON public.secrets USING btree (secret_ref text_pattern_ops);
CREATE INDEX secrets_changed_outside ON public.secrets USING btree (changed_outside_at) WHERE (changed_outside_at IS NOT NULL);
CREATE INDEX secrets_in_order ON public.secrets USING btree (cluster_name, secret_ref, id) INCLUDE (kv_mount, provider_type) WHERE (status <> 'unknown'::text);
CREATE UNIQUE INDEX secrets_place ON public.secrets USING btree (cluster_name, provider_type, secret_ref, kv_mount, store_id) NULLS NOT DISTINCT WHERE (merged_into IS NULL);
CREATE INDEX secrets_present_by_store ON public.secrets USING btree (store_id) WHERE (status = 'present'::text);
CREATE INDEX secrets_without_mount ON public.secrets USING btree (provider_type, cluster_name, store_id) INCLUDE (secret_ref) WHERE ((kv_mount IS NULL) AND (merged_into IS NULL));
CREATE INDEX security_keys_of_secret ON public.security_keys USING btree (totp_secret_id);
CREATE INDEX sessions_by_expiry ON public.sessions USING btree (expires_at);
CREATE INDEX sessions_live_by_provider ON public.sessions USING btree (provider_session) WHERE ((revoked_at IS NULL) AND (provider_session IS NOT NULL));
CREATE INDEX sessions_live_by_user ON public.sessions USING btree (user_id) WHERE (revoked_at IS NULL);
CREATE INDEX store_agents_by_store ON public.store_agents USING btree (store_id);
CREATE INDEX store_aliases_by_store ON public.store_aliases USING btree (store_id);
CREATE INDEX stores_by_name ON public.stores USING btree (name);
CREATE INDEX sync_jobs_by_agent ON public.sync_jobs USING btree (claimed_by) WHERE (status = 'claimed'::text);
CREATE INDEX sync_jobs_by_claimer ON public.sync_jobs USING btree (claimed_by, created_at DESC, id DESC) WHERE (claimed_by IS NOT NULL);
CREATE INDEX sync_jobs_by_discover_target ON public.sync_jobs USING btree (discover_target, created_at DESC) WHERE (discover_target IS NOT NULL);
CREATE INDEX sync_jobs_by_request ON public.sync_jobs USING btree (request_id) WHERE (request_id IS NOT NULL);
CREATE INDEX sync_jobs_by_secret ON public.sync_jobs USING btree (secret_id, created_at) WHERE ((finished_at IS NULL) AND (job_type = 'patch'::text));
CREATE INDEX sync_jobs_by_status ON public.sync_jobs USING btree (status, created_at DESC, id DESC);
CREATE INDEX sync_jobs_by_type ON public.sync_jobs USING btree (job_type, created_at DESC, id DESC);
CREATE INDEX sync_jobs_by_type_and_status ON public.sync_jobs USING btree (job_type, status);
CREATE INDEX sync_jobs_lanes ON public.sync_jobs USING btree (public.sb_job_lane(store_id, scope_provider, scope_cluster, scope_agent, payload, job_type, generates, write_version, required_ability) COLLATE "C", created_at, id) WHERE (status = 'queued'::text);
CREATE INDEX sync_jobs_leases ON public.sync_jobs USING btree (claim_expires_at) WHERE (status = 'claimed'::text);
CREATE INDEX sync_jobs_newest ON public.sync_jobs USING btree (created_at DESC, id DESC);
CREATE UNIQUE INDEX sync_jobs_one_claim_per_secret ON public.sync_jobs USING btree (secret_id) WHERE ((status = 'claimed'::text) AND (job_type = 'patch'::text));
CREATE UNIQUE INDEX sync_jobs_one_live_per_discover_target ON public.sync_jobs USING btree (discover_target) WHERE (status = ANY (ARRAY['queued'::text, 'claimed'::text]));
CREATE UNIQUE INDEX sync_jobs_one_live_per_request ON public.sync_jobs USING btree (request_id) WHERE (status = ANY (ARRAY['queued'::text, 'claimed'::text]));
CREATE INDEX user_identities_by_external_id ON public.user_identities USING btree (issuer, external_id);
CREATE INDEX user_roles_by_end ON public.user_roles USING btree (ends_at) WHERE (ends_at IS NOT NULL);
CREATE INDEX user_roles_by_lookup_key ON public.user_roles USING btree (public.sb_lookup_key(scope) COLLATE "C", role_id);
CREATE INDEX user_roles_by_role ON public.user_roles USING btree (role_id);
CREATE INDEX user_roles_by_store ON public.user_roles USING btree (((scope ->> 'cluster_name'::text))) WHERE ((scope ->> 'cluster_name'::text) IS NOT NULL);
CREATE INDEX user_roles_by_user ON public.user_roles USING btree (user_id, granted_at);
CREATE INDEX user_roles_oldest ON public.user_roles USING btree (granted_at, id);
CREATE UNIQUE INDEX user_roles_once ON public.user_roles USING btree (user_id, role_id, public.sb_scope_key(scope), ((ends_at IS NULL)));
CREATE UNIQUE INDEX user_trusts_by_name ON public.user_trusts USING btree (user_id, public.sb_name_key(name));
CREATE INDEX users_oldest ON public.users USING btree (created_at, id);
CREATE UNIQUE INDEX workflow_definitions_by_look ON public.workflow_definitions USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX workflow_definitions_by_role ON public.workflow_definitions USING btree (approver_role_id);
CREATE UNIQUE INDEX workflow_definitions_one_default ON public.workflow_definitions USING btree (is_default) WHERE is_default;
CREATE TRIGGER access_requests_further_look BEFORE UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.access_request_id IS NOT NULL) AND (old.status = 'pending'::text) AND (new.status = 'approved'::text))) EXECUTE FUNCTION public.sb_guard_further_look();
CREATE TRIGGER access_requests_notify_change AFTER UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.notification_channels <> '[]'::jsonb) AND (old.status <> new.status) AND (new.status = ANY (ARRAY['approved'::text, 'rejected'::text, 'executed'::text, 'failed'::text, 'expired'::text])))) EXECUTE FUNCTION public.sb_notify_of_request();
CREATE TRIGGER access_requests_notify_submit AFTER INSERT ON public.access_requests FOR EACH ROW WHEN ((new.notification_channels <> '[]'::jsonb)) EXECUTE FUNCTION public.sb_notify_of_request();
CREATE TRIGGER access_requests_notify_withdrawal AFTER UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.notification_channels <> '[]'::jsonb) AND (old.status <> new.status) AND (new.status = 'cancelled'::text))) EXECUTE FUNCTION public.sb_notify_of_withdrawal();
CREATE TRIGGER access_requests_remind AFTER INSERT ON public.access_requests FOR EACH ROW WHEN (((new.remind_after_seconds > 0) AND (new.min_approvers > 0))) EXECUTE FUNCTION public.sb_plan_reminder();
CREATE CONSTRAINT TRIGGER access_requests_tell_asked AFTER UPDATE OF status ON public.access_requests DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (((old.status = 'pending'::text) AND (new.status <> 'pending'::text) AND (new.asked_values <> '[]'::jsonb))) EXECUTE FUNCTION public.sb_tell_asked_of_end();
CREATE TRIGGER access_requests_tell_correction AFTER INSERT ON public.access_requests FOR EACH ROW WHEN ((new.corrects_id IS NOT NULL)) EXECUTE FUNCTION public.sb_tell_correction_once();
CREATE TRIGGER access_requests_touch BEFORE UPDATE ON public.access_requests FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER access_requests_which_votes_counted AFTER UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((old.status = 'pending'::text) AND (new.status <> 'pending'::text))) EXECUTE FUNCTION public.sb_keep_which_votes_counted();
CREATE TRIGGER agents_touch BEFORE UPDATE ON public.agents FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER argocd_endpoints_pass_on_look AFTER UPDATE OF deleted_at ON public.argocd_endpoints FOR EACH ROW WHEN (((old.deleted_at IS NULL) AND (new.deleted_at IS NOT NULL) AND (NOT old.looks_like_older))) EXECUTE FUNCTION public.sb_pass_on_look('AND t.deleted_at IS NULL');
CREATE TRIGGER argocd_endpoints_touch BEFORE UPDATE ON public.argocd_endpoints FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER audit_events_no_change BEFORE DELETE OR UPDATE ON public.audit_events FOR EACH ROW EXECUTE FUNCTION public.sb_refuse_change();
CREATE TRIGGER audit_events_no_truncate BEFORE TRUNCATE ON public.audit_events FOR EACH STATEMENT EXECUTE FUNCTION public.sb_refuse_change();
CREATE TRIGGER environments_pass_on_look AFTER DELETE ON public.environments FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('AND t.project_id = $1.project_id');
CREATE TRIGGER environments_touch BEFORE UPDATE ON public.environments FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER gitops_app_mappings_touch BEFORE UPDATE ON public.gitops_app_mappings FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER gitops_observations_touch BEFORE UPDATE ON public.gitops_observations FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER notification_outbox_gone BEFORE INSERT ON public.notification_outbox FOR EACH ROW EXECUTE FUNCTION public.sb_leave_out_gone_channel();
CREATE TRIGGER notification_outbox_turn BEFORE INSERT ON public.notification_outbox FOR EACH ROW EXECUTE FUNCTION public.sb_take_turn();
CREATE TRIGGER policy_rules_touch BEFORE UPDATE ON public.policy_rules FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER projects_touch BEFORE UPDATE ON public.projects FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER roles_pass_on_look AFTER DELETE ON public.roles FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('');
CREATE TRIGGER roles_touch BEFORE UPDATE ON public.roles FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER scim_groups_touch BEFORE UPDATE ON public.scim_groups FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER scim_users_touch BEFORE UPDATE ON public.scim_users FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER secret_wraps_clear_check_result BEFORE UPDATE ON public.secret_wraps FOR EACH ROW WHEN (((new.encrypted_value IS NULL) AND (new.check_result IS NOT NULL))) EXECUTE FUNCTION public.sb_clear_check_result();
CREATE TRIGGER secret_wraps_within_access BEFORE INSERT OR UPDATE OF expires_at, consumed_by_user ON public.secret_wraps FOR EACH ROW EXECUTE FUNCTION public.sb_keep_value_within_access();
CREATE TRIGGER sync_jobs_touch BEFORE UPDATE ON public.sync_jobs FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER users_touch BEFORE UPDATE ON public.users FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER workflow_definitions_pass_on_look AFTER DELETE ON public.workflow_definitions FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('');
CREATE TRIGGER workflow_definitions_touch BEFORE UPDATE ON public.workflow_definitions FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
ALTER TABLE ONLY public.access_requests
    ADD CONSTRAINT access_requests_requester_id_fkey FOREIGN KEY (requester_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.access_requests
    ADD CONSTRAINT access_requests_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id);
ALTER TABLE ONLY public.agent_locks
    ADD CONSTRAINT agent_locks_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_trust_id_fkey FOREIGN KEY (trust_id) REFERENCES public.user_trusts(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_approver_id_fkey FOREIGN KEY (approver_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.argocd_endpoints
    ADD CONSTRAINT argocd_endpoints_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.database_users
    ADD CONSTRAINT database_users_confirmed_by_fkey FOREIGN KEY (confirmed_by) REFERENCES public.users(id);
ALTER TABLE ONLY public.database_users
    ADD CONSTRAINT database_users_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.database_users
    ADD CONSTRAINT database_users_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id);
ALTER TABLE ONLY public.discoveries
    ADD CONSTRAINT discoveries_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_reviewer_id_fkey FOREIGN KEY (reviewer_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.environment_targets
    ADD CONSTRAINT environment_targets_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.environment_watches
    ADD CONSTRAINT environment_watches_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.environments
    ADD CONSTRAINT environments_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.gitops_app_mappings
    ADD CONSTRAINT gitops_app_mappings_argocd_endpoint_id_fkey FOREIGN KEY (argocd_endpoint_id) REFERENCES public.argocd_endpoints(id) ON DELETE RESTRICT;
ALTER TABLE ONLY public.gitops_app_mappings
    ADD CONSTRAINT gitops_app_mappings_project_id_fkey FOREIGN KEY (project_id) REFERENCES public.projects(id);
ALTER TABLE ONLY public.gitops_observations
    ADD CONSTRAINT gitops_observations_argocd_endpoint_id_fkey FOREIGN KEY (argocd_endpoint_id) REFERENCES public.argocd_endpoints(id) ON DELETE RESTRICT;
ALTER TABLE ONLY public.gitops_observations
    ADD CONSTRAINT gitops_observations_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.group_roles
    ADD CONSTRAINT group_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES public.roles(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.group_roles
    ADD CONSTRAINT group_roles_scim_group_id_fkey FOREIGN KEY (scim_group_id) REFERENCES public.scim_groups(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_inviter_id_fkey FOREIGN KEY (inviter_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.issued_deks
    ADD CONSTRAINT issued_deks_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.login_codes
    ADD CONSTRAINT login_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.made_environments
    ADD CONSTRAINT made_environments_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.notification_outbox
    ADD CONSTRAINT notification_outbox_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.outside_changes
    ADD CONSTRAINT outside_changes_acknowledged_by_fkey FOREIGN KEY (acknowledged_by) REFERENCES public.users(id);
ALTER TABLE ONLY public.outside_changes
    ADD CONSTRAINT outside_changes_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.outside_changes
    ADD CONSTRAINT outside_changes_secret_id_fkey FOREIGN KEY (secret_id) REFERENCES public.secrets(id);
ALTER TABLE ONLY public.policy_rules
    ADD CONSTRAINT policy_rules_workflow_id_fkey FOREIGN KEY (workflow_id) REFERENCES public.workflow_definitions(id) ON DELETE RESTRICT;
ALTER TABLE ONLY public.protections
    ADD CONSTRAINT protections_policy_id_fkey FOREIGN KEY (policy_id) REFERENCES public.policy_rules(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.recovery_codes
    ADD CONSTRAINT recovery_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.refresh_tokens
    ADD CONSTRAINT refresh_tokens_session_id_fkey FOREIGN KEY (session_id) REFERENCES public.sessions(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.request_accesses
    ADD CONSTRAINT request_accesses_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.request_comments
    ADD CONSTRAINT request_comments_author_id_fkey FOREIGN KEY (author_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.request_comments
    ADD CONSTRAINT request_comments_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.request_reminders
    ADD CONSTRAINT request_reminders_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.scim_members
    ADD CONSTRAINT scim_members_group_id_fkey FOREIGN KEY (group_id) REFERENCES public.scim_groups(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.scim_members
    ADD CONSTRAINT scim_members_scim_user_id_fkey FOREIGN KEY (scim_user_id) REFERENCES public.scim_users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.scim_users
    ADD CONSTRAINT scim_users_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.secret_wraps
    ADD CONSTRAINT secret_wraps_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.secrets
    ADD CONSTRAINT secrets_store_id_cluster_name_fkey FOREIGN KEY (store_id, cluster_name) REFERENCES public.stores(id, name) ON UPDATE CASCADE;
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_totp_secret_id_fkey FOREIGN KEY (totp_secret_id) REFERENCES public.totp_secrets(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.store_agents
    ADD CONSTRAINT store_agents_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.store_agents
    ADD CONSTRAINT store_agents_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.store_aliases
    ADD CONSTRAINT store_aliases_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_claimed_by_fkey FOREIGN KEY (claimed_by) REFERENCES public.agents(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.stores(id);
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.unchanged_keys
    ADD CONSTRAINT unchanged_keys_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES public.roles(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_trusts
    ADD CONSTRAINT user_trusts_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_approver_role_id_fkey FOREIGN KEY (approver_role_id) REFERENCES public.roles(id) ON DELETE RESTRICT;
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_emergency_role_id_fkey FOREIGN KEY (emergency_role_id) REFERENCES public.roles(id);
