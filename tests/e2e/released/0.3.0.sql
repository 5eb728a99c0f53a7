-- Written by the server of version 0.3.0 with make_dump.py. Later versions must open it, so it never changes.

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
CREATE FUNCTION public.sb_access_runs(first_id uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (SELECT NOT a.is_stopped AND a.ends_at > clock_timestamp() FROM request_accesses a WHERE a.request_id = first_id);
    END $$;
CREATE FUNCTION public.sb_add_environment_type() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        NEW.environment_type := (SELECT e.type FROM environments e WHERE e.project_id = NEW.project_id AND e.name = NEW.environment);
        IF EXISTS (SELECT FROM policy_rules p WHERE p.enabled AND p.selector ->> 'environment_type' = NEW.environment_type) THEN
            RAISE insufficient_resources USING MESSAGE = 'This server is too old for policies with environment_type. Upgrade it.';
        END IF;
        RETURN NEW;
    END $$;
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
    CONSTRAINT access_requests_generated_values_check CHECK ((jsonb_typeof(generated_values) = 'object'::text)),
    CONSTRAINT access_requests_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'approved'::text, 'rejected'::text, 'cancelled'::text, 'executed'::text, 'failed'::text, 'expired'::text]))),
    CONSTRAINT access_requests_target_keys_check CHECK ((jsonb_typeof(target_keys) = 'array'::text)),
    CONSTRAINT access_requests_type_check CHECK ((type = ANY (ARRAY['patch'::text, 'read'::text])))
);
CREATE FUNCTION public.sb_all_voters(request public.access_requests) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN QUERY
        SELECT h.user_id
        FROM (SELECT DISTINCT each.user_id FROM sb_groups(request) g, sb_role_holders(request, g.role_id) AS each) AS h
        WHERE sb_may_vote(request, h.user_id);
    END $$;
CREATE FUNCTION public.sb_approvals(request public.access_requests) RETURNS integer[]
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN ARRAY(
            SELECT CASE WHEN request.status = 'pending' THEN sb_voter_groups(request, a.approver_id)
                        ELSE coalesce(a.counted_for, a.counted::integer) END
            FROM approvals a WHERE a.request_id = request.id AND a.decision = 'approve');
    END $$;
CREATE FUNCTION public.sb_ask_after_values() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM access_requests r WHERE r.id = NEW.request_id AND sb_lacks_values(r)) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_changed_since(r public.access_requests, left_version text, left_at timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        RETURN EXISTS (
            SELECT FROM access_requests n
            WHERE n.effective_ref = r.effective_ref AND n.type = 'patch' AND n.target_provider_type = r.target_provider_type
              AND (n.cluster_name = r.cluster_name) IS NOT FALSE AND (n.kv_mount = r.kv_mount) IS NOT FALSE
              AND n.finished_at > left_at AND (n.status = 'executed' OR n.outcome = 'unknown')
              AND (n.version_before = n.version_after) IS NOT TRUE)
        OR EXISTS (
            SELECT FROM secrets s
            WHERE s.provider_type = r.target_provider_type AND s.secret_ref = r.effective_ref
              AND (s.cluster_name = r.cluster_name) IS NOT FALSE AND (s.kv_mount = r.kv_mount) IS NOT FALSE
              AND s.last_seen_at > left_at AND s.version NOT IN ('', left_version));
    END $$;
CREATE FUNCTION public.sb_complete_patch_job() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
    DECLARE
        asked record;
    BEGIN
        SELECT removed_keys, undone, undoes_id IS NOT NULL AS is_undo INTO asked
        FROM access_requests WHERE id = NEW.request_id AND (undoes_id IS NOT NULL OR removed_keys <> '[]');
        IF NOT FOUND THEN
            RETURN NEW;
        ELSIF asked.is_undo THEN
            NEW.payload := NEW.payload || jsonb_build_object('undo', asked.undone);
            NEW.scope_agent := '00000000-0000-0000-0000-000000000002';
        ELSE
            NEW.payload := NEW.payload || jsonb_build_object('remove', asked.removed_keys);
            NEW.scope_agent := '00000000-0000-0000-0000-000000000001';
        END IF;
        NEW.generates := true;
        RETURN NEW;
    END $$;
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
CREATE FUNCTION public.sb_end_links() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        UPDATE open_asks a SET link_hash = NULL
        FROM access_requests r WHERE r.id = a.request_id AND r.requester_id = NEW.id AND a.link_hash IS NOT NULL;
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_expire_later() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        NEW.expires_at := NEW.expires_at + extract(epoch FROM NEW.not_before - now()) * interval '1 second';
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_grant_has_changed() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        UPDATE users SET access_version = gen_random_uuid() WHERE id IN (OLD.user_id, NEW.user_id);
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_groups(request public.access_requests) RETURNS TABLE(flag integer, role_id uuid, role_name text, needed integer)
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT 1, request.approver_role_id, request.approver_role_name, request.min_approvers
    UNION ALL
    SELECT 1 << further.place::integer, (further.one ->> 'role_id')::uuid, further.one ->> 'role_name',
           (further.one ->> 'min_approvers')::integer
    FROM jsonb_array_elements(request.further_groups) WITH ORDINALITY AS further (one, place)
    $$;
CREATE FUNCTION public.sb_groups_by_grants(request public.access_requests, voter uuid) RETURNS integer
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
        one record;
        flags integer := 0;
    BEGIN
        IF ((request.allow_self_approval OR voter <> request.requester_id)
            AND EXISTS (SELECT FROM users u WHERE u.id = voter AND u.enabled AND u.kind = 'person')
            AND EXISTS (
                SELECT FROM held_roles g JOIN roles r ON r.id = g.role_id
                WHERE g.user_id = voter AND jsonb_exists(r.permissions, 'secret.approve')
                  AND (g.scope = '{}' OR sb_scope_covers(g.scope, request)))) IS NOT TRUE THEN
            RETURN 0;
        END IF;
        IF request.approver_role_id IS NULL AND coalesce(request.further_groups, '[]') = '[]' THEN
            RETURN 1;
        END IF;
        FOR one IN SELECT * FROM sb_groups(request) LOOP
            IF one.role_id IS NULL OR EXISTS (
                SELECT FROM held_roles g
                WHERE g.user_id = voter AND g.role_id = one.role_id AND (g.scope = '{}' OR sb_scope_covers(g.scope, request))) THEN
                flags := flags | one.flag;
            END IF;
        END LOOP;
        RETURN flags;
    END $$;
CREATE FUNCTION public.sb_guard_further_look() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        ending timestamptz;
    BEGIN
        SELECT a.ends_at INTO ending
        FROM request_accesses a JOIN access_requests f ON f.id = a.request_id
        WHERE a.request_id = NEW.access_request_id AND NOT a.is_stopped AND a.ends_at > clock_timestamp()
          AND NEW.type = 'read' AND NEW.access_seconds IS NULL
          AND (f.requester_id, f.target_provider_type, f.target_provider_config, f.effective_ref, f.kv_mount, f.cluster_name,
               f.project_id, f.environment, f.environment_type, f.is_owned) IS NOT DISTINCT FROM
              (NEW.requester_id, NEW.target_provider_type, NEW.target_provider_config, NEW.effective_ref, NEW.kv_mount, NEW.cluster_name,
               NEW.project_id, NEW.environment, NEW.environment_type, NEW.is_owned)
          AND (f.target_keys = '[]' OR (NEW.target_keys <> '[]' AND f.target_keys @> NEW.target_keys))
        FOR SHARE OF a;
        IF NOT FOUND THEN
            RETURN NULL;
        END IF;
        NEW.expires_at := least(NEW.expires_at, ending);
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_hide_from_older_servers() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        NEW.due_at := NEW.next_attempt_at;
        NEW.next_attempt_at := 'infinity';
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_hold_until_later() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        UPDATE sync_jobs SET not_before = NEW.not_before, created_at = NEW.not_before WHERE request_id = NEW.id AND status = 'queued';
        UPDATE secret_wraps w SET expires_at = r.expires_at
        FROM access_requests r WHERE r.id = NEW.id AND w.request_id = r.id AND w.shredded_at IS NULL;
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_is_complete(request public.access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN request.is_emergency IS TRUE OR (sb_shortfall(request, sb_approvals(request))).missing = 0;
    END $$;
CREATE FUNCTION public.sb_is_emergency_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM workflow_definitions w WHERE w.emergency_role_id = wanted)
            OR EXISTS (SELECT FROM access_requests r WHERE r.status = 'pending' AND r.emergency_role_id = wanted);
    END $$;
CREATE FUNCTION public.sb_is_reviewer_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM emergencies e JOIN access_requests r ON r.id = e.request_id
                       WHERE e.reviewed_at IS NULL
                         AND (r.approver_role_id = wanted OR r.further_groups @> jsonb_build_array(jsonb_build_object('role_id', wanted))));
    END $$;
CREATE FUNCTION public.sb_job_lane(provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean, write_version text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT encode(sha256(convert_to(
               coalesce(provider, '') || E'\x1f' || coalesce(payload ->> 'target_provider_type', '') || E'\x1f' ||
               coalesce(cluster, '') || E'\x1f' || coalesce(payload ->> 'cluster_name', '') || E'\x1f' ||
               coalesce(agent::text, '') || E'\x1f' || job_type ||
               CASE WHEN generates THEN 'g' ELSE '' END || CASE WHEN write_version IS NULL THEN '' ELSE 'w' END, 'UTF8')), 'hex')
    $$;
CREATE FUNCTION public.sb_keep_role_in_use() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        IF sb_is_emergency_role(OLD.id) OR sb_is_reviewer_role(OLD.id)
           OR EXISTS (SELECT FROM held_roles g WHERE g.role_id = OLD.id AND g.ends_at IS NOT NULL) THEN
            RAISE insufficient_resources USING MESSAGE = 'This role is in use, and this server is too old to know it.';
        END IF;
        RETURN OLD;
    END $$;
CREATE FUNCTION public.sb_keep_role_of_group() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        used jsonb := jsonb_build_array(jsonb_build_object('role_id', OLD.id));
    BEGIN
        IF EXISTS (SELECT FROM workflow_definitions w WHERE w.further_groups @> used)
           OR EXISTS (SELECT FROM access_requests r WHERE r.status IN ('pending', 'approved') AND r.further_groups @> used) THEN
            RAISE insufficient_resources USING MESSAGE = 'A group of approvers uses this role, and this server is too old to know it.';
        END IF;
        RETURN OLD;
    END $$;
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
CREATE FUNCTION public.sb_keep_which_votes_counted() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        UPDATE approvals a SET counted = false
        WHERE a.request_id = NEW.id AND NOT sb_may_vote(NEW, a.approver_id);
        IF NEW.further_groups <> '[]' THEN
            UPDATE approvals a SET counted_for = sb_voter_groups(NEW, a.approver_id) WHERE a.request_id = NEW.id;
        END IF;
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_lacks_values(request public.access_requests) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $_$ SELECT request.asked_values <> '[]' AND request.asked_values @? '$[*] ? (!exists(@.entered_at))' $_$;
CREATE FUNCTION public.sb_leave_out_gone_channel() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM gone_channels g WHERE g.channel = NEW.channel) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_looks(first_id uuid) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN NEXT first_id;
        RETURN QUERY
        SELECT look.id FROM access_requests f JOIN access_requests look ON look.requester_id = f.requester_id AND look.created_at >= f.created_at
        WHERE f.id = first_id AND look.access_request_id = first_id;
    END $$;
CREATE FUNCTION public.sb_may_review(request public.access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
        RETURN person <> request.requester_id
           AND EXISTS (SELECT FROM emergencies e WHERE e.request_id = request.id AND e.reviewed_at IS NULL AND e.user_id <> person)
           AND sb_may_vote(request, person);
    END $$;
CREATE FUNCTION public.sb_may_use_emergency(request public.access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM held_roles g JOIN users u ON u.id = g.user_id
                       WHERE g.user_id = person AND g.role_id = request.emergency_role_id AND sb_scope_covers(g.scope, request)
                         AND u.enabled AND u.kind = 'person');
    END $$;
CREATE FUNCTION public.sb_may_vote(request public.access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$ SELECT sb_voter_groups(request, voter) <> 0 $$;
CREATE FUNCTION public.sb_name_key(name text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
    SELECT btrim(normalize(regexp_replace(regexp_replace(name,
        '[\u00AD\u034F\u061C\u115F\u1160\u17B4\u17B5\u180B-\u180F\u200B-\u200F\u202A-\u202E\u2060-\u206F\u3164\uFE00-\uFE0F\uFEFF\uFFA0\uFFF0-\uFFF8\U0001BCA0-\U0001BCA3\U0001D173-\U0001D17A\U000E0000-\U000E0FFF]',
        '', 'g'),
        '[\u00A0\u1680\u2000-\u200A\u202F\u205F\u2800\u3000]', ' ', 'g'), NFC))
    $$;
CREATE FUNCTION public.sb_notify_of_request() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        happened text := CASE WHEN TG_OP = 'INSERT' THEN 'submitted' ELSE NEW.status END;
    BEGIN
        IF happened = 'submitted' AND NEW.min_approvers = 0 THEN
            RETURN NULL;
        END IF;
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT NEW.id, happened, told.channel
        FROM jsonb_array_elements_text(NEW.notification_channels) AS told (channel)
        WHERE told.channel NOT IN ('email:requester', 'email:approvers')
        ON CONFLICT (request_id, event, channel) DO NOTHING;
        -- Who submits knows it; service accounts have no mailbox.
        IF happened <> 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:requester') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id = NEW.requester_id AND u.enabled AND u.kind = 'person'
            ON CONFLICT (request_id, event, channel) DO NOTHING;
        END IF;
        IF happened = 'submitted' AND jsonb_exists(NEW.notification_channels, 'email:approvers') THEN
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT NEW.id, happened, 'email:' || u.email FROM users u
            WHERE u.id IN (SELECT sb_some_approvers(NEW, 50))
            ON CONFLICT (request_id, event, channel) DO NOTHING;
        END IF;
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_notify_of_withdrawal() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        INSERT INTO notification_outbox (request_id, event, topic, channel)
        SELECT NEW.id, 'rejected', 'cancelled', o.channel
        FROM notification_outbox o
        WHERE o.request_id = NEW.id AND o.event = 'submitted' AND NOT starts_with(o.channel, 'webhook:')
        ON CONFLICT (request_id, event, channel) DO NOTHING;
        RETURN NULL;
    END $$;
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
CREATE FUNCTION public.sb_plan_reminder() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        INSERT INTO request_reminders VALUES (NEW.id, now() + NEW.remind_after_seconds * interval '1 second');
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_quorum(request public.access_requests, most_named integer) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
        given integer[] := sb_approvals(request);
        lacking record := sb_shortfall(request, given);
        one record;
        person record;
        people jsonb;
        listed jsonb := '[]';
        seen uuid[] := '{}';
        possible integer[] := given;
    BEGIN
        FOR one IN SELECT * FROM sb_groups(request) LOOP
            people := '[]';
            IF request.status = 'pending' AND one.flag & lacking.flags <> 0 THEN
                FOR person IN
                    SELECT u.id, coalesce(nullif(u.display_name, ''), u.email) AS name
                    FROM sb_role_holders(request, one.role_id) h JOIN users u ON u.id = h.user_id
                    WHERE NOT EXISTS (SELECT FROM approvals a WHERE a.request_id = request.id AND a.approver_id = u.id)
                    ORDER BY 2, 1
                LOOP
                    CONTINUE WHEN NOT sb_may_vote(request, person.id);
                    people := people || to_jsonb(person.name);
                    IF person.id <> ALL (seen) THEN
                        seen := seen || person.id;
                        possible := possible || sb_voter_groups(request, person.id);
                    END IF;
                    EXIT WHEN jsonb_array_length(people) >= greatest(most_named, lacking.missing);
                END LOOP;
            END IF;
            listed := listed || jsonb_build_object(
                'role_id', one.role_id, 'role_name', one.role_name, 'needed', one.needed, 'people', people,
                'approvals', (SELECT count(*) FROM unnest(given) AS voter WHERE voter & one.flag <> 0));
        END LOOP;
        RETURN jsonb_build_object(
            'groups', listed, 'missing', lacking.missing, 'open', lacking.flags,
            'unreachable', CASE WHEN request.status = 'pending' THEN (sb_shortfall(request, possible)).flags ELSE 0 END);
    END $$;
CREATE FUNCTION public.sb_refuse_approval_of_unseen_access() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM access_requests r WHERE r.id = NEW.request_id AND r.access_seconds IS NOT NULL) THEN
            RAISE insufficient_resources USING MESSAGE = 'This server is too old for access that lasts. Upgrade it.';
        END IF;
        RETURN NEW;
    END $$;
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
CREATE FUNCTION public.sb_refuse_early_vote() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM access_requests r WHERE r.id = NEW.request_id AND sb_lacks_values(r)) THEN
            RAISE insufficient_resources USING MESSAGE = 'Nobody can vote on this request before all its values are there.';
        END IF;
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_refuse_without_groups() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM workflow_definitions w WHERE w.id = NEW.workflow_id AND w.further_groups <> '[]') THEN
            RAISE insufficient_resources USING MESSAGE = 'This server is too old for workflows with several groups. Upgrade it.';
        END IF;
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_role_holders(request public.access_requests, wanted uuid) RETURNS TABLE(user_id uuid)
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN QUERY
        SELECT g.user_id FROM held_roles g JOIN roles r ON r.id = g.role_id
        WHERE CASE WHEN wanted IS NULL THEN jsonb_exists(r.permissions, 'secret.approve') ELSE r.id = wanted END
          AND sb_scope_covers(g.scope, request)
        GROUP BY g.user_id;
    END $$;
CREATE FUNCTION public.sb_roles_have_changed() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        INSERT INTO roles_version DEFAULT VALUES ON CONFLICT (is_only) DO UPDATE SET version = gen_random_uuid();
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_scope_covers(scope jsonb, request public.access_requests) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT scope = '{}'::jsonb OR (
        (request.kv_mount IS NULL OR jsonb_exists(scope, 'kv_mount')
         OR (request.is_owned AND jsonb_exists_any(scope, '{project_id,environment,environment_type}')))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', request.project_id::text,
            'environment', nullif(request.environment, ''),
            'environment_type', request.environment_type,
            'provider_type', nullif(request.target_provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(request.effective_ref, nullif(scope ->> 'secret_ref_prefix', ''))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', nullif(request.cluster_name, ''),
            'kv_mount', nullif(request.kv_mount, '')])))
    $$;
CREATE FUNCTION public.sb_scope_covers(scope jsonb, project_id text, environment text, provider_type text, effective_ref text, cluster_name text, kv_mount text) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT scope = '{}'::jsonb OR (
        (kv_mount IS NULL OR jsonb_exists(scope, 'kv_mount'))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', nullif(project_id, ''),
            'environment', nullif(environment, ''),
            'provider_type', nullif(provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(effective_ref, nullif(scope ->> 'secret_ref_prefix', ''))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', nullif(cluster_name, ''),
            'kv_mount', nullif(kv_mount, '')])))
    $$;
CREATE FUNCTION public.sb_scope_key(scope jsonb) RETURNS bytea
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT sha256(convert_to(scope::text, 'UTF8')) $$;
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
CREATE FUNCTION public.sb_some_approvers(request public.access_requests, most integer) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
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
CREATE FUNCTION public.sb_stop_accesses_of_disabled() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ DECLARE
        first_id uuid;
    BEGIN
        FOR first_id IN
            UPDATE running_accesses a SET is_stopped = true, ends_at = clock_timestamp()
            WHERE (SELECT r.requester_id FROM access_requests r WHERE r.id = a.request_id) = NEW.id
            RETURNING a.request_id
        LOOP
            UPDATE secret_wraps SET expires_at = least(expires_at, now())
            WHERE request_id IN (SELECT sb_looks(first_id)) AND shredded_at IS NULL;
        END LOOP;
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_take_turn() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        SELECT requester_id INTO NEW.requester_id FROM access_requests WHERE id = NEW.request_id;
        SELECT greatest(now(), max(o.turn_at) + interval '10 seconds') INTO NEW.turn_at
        FROM notification_outbox o
        WHERE o.requester_id = NEW.requester_id AND o.channel = NEW.channel AND o.finished_at IS NULL;
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_tell_correction_once() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        DELETE FROM notification_outbox o
        WHERE o.request_id = NEW.corrects_id AND o.topic = 'cancelled'
          AND o.channel IN (SELECT asked.channel FROM notification_outbox asked WHERE asked.request_id = NEW.id);
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_touch_updated_at() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN NEW.updated_at := now(); RETURN NEW; END $$;
CREATE FUNCTION public.sb_touch_user() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$ BEGIN
        -- A grant changes only the version. That is no change of the account.
        IF NEW.access_version = OLD.access_version THEN
            NEW.updated_at = now();
        END IF;
        -- Also if the update sets one, which may be an old one from a backup.
        NEW.access_version = gen_random_uuid();
        RETURN NEW;
    END $$;
CREATE FUNCTION public.sb_ts(us bigint) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT 'epoch'::timestamptz + us * interval '1 microsecond' $$;
CREATE FUNCTION public.sb_us(t timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$ SELECT (extract(epoch FROM t) * 1000000)::bigint $$;
CREATE FUNCTION public.sb_voter_groups(request public.access_requests, voter uuid) RETURNS integer
    LANGUAGE sql STABLE
    AS $$
    SELECT CASE WHEN request.asked_values <> '[]' AND request.asked_values @> jsonb_build_array(jsonb_build_object('user_id', voter)) THEN 0
                ELSE sb_groups_by_grants(request, voter) END
    $$;
CREATE FUNCTION public.sb_wait_for_all_groups() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ DECLARE
        waiting access_requests := NEW;
    BEGIN
        waiting.status := 'pending';
        IF sb_is_complete(waiting) THEN
            RETURN NEW;
        END IF;
        RETURN NULL;
    END $$;
CREATE FUNCTION public.sb_wait_for_values() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF sb_lacks_values(NEW) THEN
            RETURN NULL;
        END IF;
        RETURN NEW;
    END $$;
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
        RETURN flags <> 0 AND (coalesce(request.further_groups, '[]') = '[]'
                               OR flags & (sb_shortfall(request, sb_approvals(request))).flags <> 0);
    END $$;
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
    previous_secret_hash bytea,
    previous_secret_until timestamp with time zone,
    looks_like_older boolean DEFAULT false NOT NULL,
    stores jsonb,
    abilities jsonb DEFAULT '[]'::jsonb NOT NULL,
    enrollment_hash bytea,
    enrollment_until timestamp with time zone,
    enrolled_at timestamp with time zone,
    public_key_set_with bytea,
    CONSTRAINT agents_abilities_check CHECK ((jsonb_typeof(abilities) = 'array'::text)),
    CONSTRAINT agents_check CHECK (((previous_secret_hash IS NULL) = (previous_secret_until IS NULL))),
    CONSTRAINT agents_check1 CHECK (((enrollment_hash IS NULL) = (enrollment_until IS NULL))),
    CONSTRAINT agents_enrollment_hash_check CHECK ((length(enrollment_hash) = 32)),
    CONSTRAINT agents_name_check CHECK ((btrim(name) <> ''::text)),
    CONSTRAINT agents_previous_secret_hash_check CHECK ((length(previous_secret_hash) = 32)),
    CONSTRAINT agents_public_key_algorithm_check CHECK ((public_key_algorithm = 'x25519'::text)),
    CONSTRAINT agents_public_key_check CHECK ((length(public_key) = 32)),
    CONSTRAINT agents_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text)),
    CONSTRAINT agents_secret_hash_check CHECK ((length(secret_hash) = 32)),
    CONSTRAINT agents_status_check CHECK ((status = ANY (ARRAY['active'::text, 'stale'::text, 'revoked'::text]))),
    CONSTRAINT agents_stores_check CHECK ((jsonb_typeof(stores) = 'array'::text))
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
    knows_access boolean DEFAULT false NOT NULL,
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
    xid xid8 DEFAULT pg_current_xact_id() NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    resource text NOT NULL,
    status text NOT NULL,
    correlation_id uuid NOT NULL,
    metadata jsonb DEFAULT '{}'::jsonb NOT NULL,
    request_id text DEFAULT ''::text NOT NULL,
    occurred_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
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
    full_at timestamp with time zone NOT NULL
);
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
CREATE TABLE public.ending_roles (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    user_id uuid NOT NULL,
    role_id uuid NOT NULL,
    scope jsonb DEFAULT '{}'::jsonb NOT NULL,
    granted_by text DEFAULT ''::text NOT NULL,
    granted_at timestamp with time zone DEFAULT now() NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    CONSTRAINT ending_roles_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text))
);
CREATE TABLE public.environment_targets (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    environment_id uuid NOT NULL,
    provider_type text NOT NULL,
    cluster_name text,
    kv_mount text,
    secret_ref_prefix text NOT NULL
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
    claim_expires_at timestamp with time zone,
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
    CONSTRAINT user_roles_scope_check CHECK ((jsonb_typeof(scope) = 'object'::text))
);
CREATE VIEW public.held_roles AS
 SELECT granted.id,
    granted.user_id,
    granted.role_id,
    granted.scope,
    granted.granted_by,
    granted.granted_at,
    granted.from_group,
    granted.ends_at
   FROM ( SELECT user_roles.id,
            user_roles.user_id,
            user_roles.role_id,
            user_roles.scope,
            user_roles.granted_by,
            user_roles.granted_at,
            user_roles.from_group,
            NULL::timestamp with time zone AS ends_at
           FROM public.user_roles
        UNION ALL
         SELECT ending_roles.id,
            ending_roles.user_id,
            ending_roles.role_id,
            ending_roles.scope,
            ending_roles.granted_by,
            ending_roles.granted_at,
            false,
            ending_roles.ends_at
           FROM public.ending_roles) granted
  WHERE ((granted.ends_at IS NULL) OR (granted.ends_at > statement_timestamp()));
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
    refresh_token bytea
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
CREATE TABLE public.notification_outbox (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    request_id uuid NOT NULL,
    event text,
    channel text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    claim_id uuid,
    finished_at timestamp with time zone,
    fault text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    receiver text GENERATED ALWAYS AS (
CASE
    WHEN starts_with(channel, 'email:'::text) THEN 'email'::text
    ELSE lower(split_part(channel, '/'::text, 3))
END) STORED NOT NULL,
    topic text,
    requester_id uuid,
    turn_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    due_at timestamp with time zone,
    actor_id uuid,
    CONSTRAINT notification_outbox_event_check CHECK ((event = ANY (ARRAY['submitted'::text, 'approved'::text, 'rejected'::text, 'executed'::text, 'failed'::text, 'expired'::text])))
);
CREATE TABLE public.open_asks (
    request_id uuid NOT NULL,
    key_name text NOT NULL,
    user_id uuid,
    link_hash bytea,
    link_expires_at timestamp with time zone,
    CONSTRAINT open_asks_check CHECK (((user_id IS NULL) OR (link_hash IS NULL)))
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
CREATE UNLOGGED TABLE public.provider_logins (
    state_hash bytea NOT NULL,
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
    due_at timestamp with time zone DEFAULT now() NOT NULL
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
    due_at timestamp with time zone NOT NULL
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
CREATE TABLE public.roles_version (
    is_only boolean DEFAULT true NOT NULL,
    version uuid DEFAULT gen_random_uuid() NOT NULL,
    CONSTRAINT roles_version_is_only_check CHECK (is_only)
);
CREATE VIEW public.running_accesses AS
 SELECT request_accesses.request_id,
    request_accesses.started_at,
    request_accesses.ends_at,
    request_accesses.is_stopped
   FROM public.request_accesses
  WHERE ((NOT request_accesses.is_stopped) AND (request_accesses.ends_at > now()) AND (request_accesses.ends_at > clock_timestamp()));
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
    scim_user_id uuid NOT NULL
);
CREATE TABLE public.scim_tokens (
    id uuid NOT NULL,
    name text NOT NULL,
    token_hash bytea NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    last_used_at timestamp with time zone,
    revoked_at timestamp with time zone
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
    reminded_at timestamp with time zone,
    CONSTRAINT secret_wraps_algorithm_check CHECK ((algorithm = 'AES-256-GCM'::text)),
    CONSTRAINT secret_wraps_byte_length_check CHECK ((byte_length >= 0)),
    CONSTRAINT secret_wraps_check CHECK (((encrypted_value IS NULL) = (shredded_at IS NOT NULL))),
    CONSTRAINT secret_wraps_check1 CHECK (((consumed_at IS NOT NULL) OR ((consumed_by_agent IS NULL) AND (consumed_by_user IS NULL))))
);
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
    CONSTRAINT secrets_status_check CHECK ((status = ANY (ARRAY['present'::text, 'missing'::text])))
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
    since timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL
);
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
    location text,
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
    CONSTRAINT sync_jobs_agent_scope_check CHECK ((jsonb_typeof(agent_scope) = 'object'::text)),
    CONSTRAINT sync_jobs_job_type_check CHECK ((job_type = ANY (ARRAY['patch'::text, 'read'::text, 'discover'::text]))),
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
     JOIN public.scim_groups g ON ((g.id = m.group_id)));
CREATE TABLE public.users (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    email text NOT NULL,
    display_name text DEFAULT ''::text NOT NULL,
    kind text DEFAULT 'person'::text NOT NULL,
    password_hash text,
    must_change_password boolean DEFAULT false NOT NULL,
    enabled boolean DEFAULT true NOT NULL,
    last_login_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    second_factor boolean DEFAULT false NOT NULL,
    access_version uuid DEFAULT gen_random_uuid() NOT NULL,
    CONSTRAINT users_email_check CHECK (((email = lower(email)) AND (btrim(email) <> ''::text))),
    CONSTRAINT users_kind_check CHECK ((kind = ANY (ARRAY['person'::text, 'service'::text])))
);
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
COPY public.access_requests (id, requester_id, type, justification, status, target_provider_type, target_provider_config, target_secret_ref, target_keys, effective_ref, kv_mount, cluster_name, project_id, environment, policy_id, policy_name, workflow_id, workflow_name, min_approvers, approver_role_id, approver_role_name, allow_self_approval, require_justification, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, notification_channels, job_id, reject_reason, failure_reason, expires_at, decided_at, finished_at, created_at, updated_at, generated_values, outcome, version_before, version_after, fresh_login_seconds, is_owned, reveal_ttl_seconds, environment_type, further_groups, not_before, corrects_id, corrected_by_id, comment_count, remind_after_seconds, emergency_role_id, emergency_role_name, is_emergency, asked_values, max_access_seconds, access_seconds, access_request_id, removed_keys, undoes_id, undone) FROM stdin;
af8f944f-173f-4136-ab97-67a6842f35cc	e417da1c-8fd4-416b-b369-3714a6c01043	patch	test	approved	file	{}	approved	["K", "RANDOM"]	approved	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	fd9dc29f-b55e-4d25-b222-b8851dd8adf9	\N	\N	2026-12-27 01:09:31.45157+00	2026-12-27 00:09:31.45157+00	\N	2026-12-27 00:09:31.269808+00	2026-12-27 00:09:31.45157+00	{"RANDOM": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}
eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	e417da1c-8fd4-416b-b369-3714a6c01043	patch	test	approved	file	{}	removal	["OLD"]	removal	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	2c621fee-061b-4d21-8455-d2d53c810ab2	\N	\N	2026-12-27 01:09:31.978719+00	2026-12-27 00:09:31.978719+00	\N	2026-12-27 00:09:31.884184+00	2026-12-27 00:09:31.978719+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	["OLD"]	\N	{}
fa23379c-c7f1-43a4-87ae-b376a4f493a0	e417da1c-8fd4-416b-b369-3714a6c01043	patch	test	approved	file	{}	scheduled	["K"]	scheduled	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	19a11943-ef13-4592-9d35-3e161d309ed0	\N	\N	2026-12-27 02:39:32+00	2026-12-27 00:09:32.192018+00	\N	2026-12-27 00:09:32.099536+00	2026-12-27 00:09:32.192018+00	{}	\N	\N	\N	0	f	86400	\N	[]	2026-12-27 01:39:32+00	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}
6eaa3ad5-c106-4255-a718-dd96c7d30b94	e417da1c-8fd4-416b-b369-3714a6c01043	patch	test	executed	vault	{}	undone	["K"]	undone	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	062d60a2-1f71-4ae5-8646-33787753adb1	\N	\N	2026-12-27 01:09:32.41995+00	2026-12-27 00:09:32.41995+00	2026-12-27 00:09:32.723443+00	2026-12-27 00:09:32.343561+00	2026-12-27 00:09:32.723443+00	{"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}	\N	1	2	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}
b3b208aa-3b1d-4123-8583-9ea54b28fa9a	e417da1c-8fd4-416b-b369-3714a6c01043	patch	back	approved	vault	{}	undone	["K"]	undone	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	a2db9b41-306d-4614-949c-e9c03a9af259	\N	\N	2026-12-27 01:09:33.407561+00	2026-12-27 00:09:33.407561+00	\N	2026-12-27 00:09:33.118892+00	2026-12-27 00:09:33.407561+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	6eaa3ad5-c106-4255-a718-dd96c7d30b94	{"executed_at": "2026-12-27T00:09:32.723443Z", "requested_at": "2026-12-27T00:09:32.343561Z", "version_after": "2", "version_before": "1"}
74ddd435-ff14-498f-8ceb-b85d3d8f058e	e417da1c-8fd4-416b-b369-3714a6c01043	patch	test	pending	file	{}	pending	["K"]	pending	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-03 00:09:30.905277+00	\N	\N	2026-12-27 00:09:30.905277+00	2026-12-27 00:09:33.648408+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	1	0	\N		f	[]	0	\N	\N	[]	\N	{}
1d3eae85-e5c2-419b-a518-914ce5462a94	e417da1c-8fd4-416b-b369-3714a6c01043	patch	test	cancelled	file	{}	withdrawn	["K"]	withdrawn	\N	\N	\N	\N	5b000000-0000-4000-8000-000000000021	match-all (system default)	5b000000-0000-4000-8000-000000000011	standard	1	\N		f	t	604800	3600	300	1209600	["email:approvers", "email:requester"]	\N	\N	\N	2027-01-03 00:09:33.912095+00	\N	2026-12-27 00:09:33.992647+00	2026-12-27 00:09:33.912095+00	2026-12-27 00:09:33.992647+00	{}	\N	\N	\N	0	f	86400	\N	[]	\N	\N	\N	0	0	\N		f	[]	0	\N	\N	[]	\N	{}
\.
COPY public.agents (id, name, scope, scope_providers, scope_clusters, status, secret_hash, public_key, public_key_algorithm, agent_version, last_seen_at, created_at, updated_at, previous_secret_hash, previous_secret_until, looks_like_older, stores, abilities, enrollment_hash, enrollment_until, enrolled_at, public_key_set_with) FROM stdin;
4738ca0f-3ef9-4524-b47f-6ce300073fdf	file	{"provider_type": "file"}	{file}	\N	active	\\x00ca754af3f3dcbacc4b0833994149a629a66618089472a2eb9d2545cdb9cd34	\N	\N		\N	2026-12-27 00:09:30.7862+00	2026-12-27 00:09:30.7862+00	\N	\N	f	\N	[]	\N	\N	\N	\N
73d48d4b-893a-45b3-9291-5ec8d52c5fe9	vault	{"provider_type": "vault"}	{vault}	\N	active	\\xcf5c892197fbb13d7967622a09c83aee7f05a1b06a5c95e98c99297d4fabd093	\N	\N		\N	2026-12-27 00:09:32.312747+00	2026-12-27 00:09:32.312747+00	\N	\N	f	\N	[]	\N	\N	\N	\N
\.
COPY public.api_tokens (id, user_id, name, token_hash, permissions, created_at, expires_at, last_used_at, revoked_at) FROM stdin;
\.
COPY public.approvals (id, request_id, approver_id, decision, comment, created_at, counted, counted_for, knows_access) FROM stdin;
ccc490a4-18a6-48b8-9a28-b63834ea46cd	af8f944f-173f-4136-ab97-67a6842f35cc	6a450915-d8e8-4eee-ae07-161033a56bc9	approve		2026-12-27 00:09:31.45157+00	t	\N	t
41987805-5c3d-4525-bac7-e8b16f4b7e99	eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	6a450915-d8e8-4eee-ae07-161033a56bc9	approve		2026-12-27 00:09:31.978719+00	t	\N	t
b2a778e1-5021-448c-9be4-635751222413	fa23379c-c7f1-43a4-87ae-b376a4f493a0	6a450915-d8e8-4eee-ae07-161033a56bc9	approve		2026-12-27 00:09:32.192018+00	t	\N	t
20b44fc7-8356-4486-9ce6-69da48ff4f83	6eaa3ad5-c106-4255-a718-dd96c7d30b94	6a450915-d8e8-4eee-ae07-161033a56bc9	approve		2026-12-27 00:09:32.41995+00	t	\N	t
a2fde8e0-60a7-4d58-b3ce-430c755179e1	b3b208aa-3b1d-4123-8583-9ea54b28fa9a	6a450915-d8e8-4eee-ae07-161033a56bc9	approve		2026-12-27 00:09:33.407561+00	t	\N	t
\.
COPY public.argocd_endpoints (id, name, environment_id, base_url, tls_ca_pem, tls_server_name, token_ciphertext, token_nonce, token_data_key_ciphertext, token_kms_key_id, enabled, last_health_at, last_health_error, revision, deleted_at, created_at, updated_at, looks_like_older) FROM stdin;
\.
COPY public.audit_events (id, seq, xid, actor, action, resource, status, correlation_id, metadata, request_id, occurred_at) FROM stdin;
c684864e-612c-4a47-be28-c79b8c4e3752	1	907	system	user.create	user:56f9b8ec-7226-478d-a20b-a181c5e6828b	success	0e95be21-fe98-461d-9673-3b2cd7c1c798	{"kind": "person", "email": "admin@example.org"}		2026-12-27 00:09:19.64371+00
23537a90-b8b3-4dbb-8e7c-ffb52f8ffbb0	2	907	system	user_role.grant	user_role:f115258f-eb4d-4ef5-b6ca-e067ece275de	success	0e95be21-fe98-461d-9673-3b2cd7c1c798	{"role": "admin", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000001", "user_id": "56f9b8ec-7226-478d-a20b-a181c5e6828b"}		2026-12-27 00:09:19.644813+00
0a824f73-04e1-4203-a3dd-a67bd67d52be	3	908	system	user.create	user:6a450915-d8e8-4eee-ae07-161033a56bc9	success	68b3c5ca-b760-4031-9bce-0d9385f0f81d	{"kind": "person", "email": "approver@example.org"}		2026-12-27 00:09:21.696387+00
be161747-fa25-4811-ad25-0b45f713f7f2	4	908	system	user_role.grant	user_role:f0d15c3e-2c74-43b4-99f7-3fee74fd0141	success	68b3c5ca-b760-4031-9bce-0d9385f0f81d	{"role": "approver", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000002", "user_id": "6a450915-d8e8-4eee-ae07-161033a56bc9"}		2026-12-27 00:09:21.696674+00
e5c9f5a7-50bf-4644-b135-a1cdcf5148c1	5	909	system	user.create	user:e417da1c-8fd4-416b-b369-3714a6c01043	success	601dc5be-0086-445a-b1fa-673b611a9fbc	{"kind": "person", "email": "developer@example.org"}		2026-12-27 00:09:23.107745+00
7ffe12a0-bb97-4ffe-889c-92dc3dd2a029	6	909	system	user_role.grant	user_role:b264e679-d897-42a8-b661-e5002b624dfc	success	601dc5be-0086-445a-b1fa-673b611a9fbc	{"role": "developer", "scope": {}, "role_id": "5b000000-0000-4000-8000-000000000003", "user_id": "e417da1c-8fd4-416b-b369-3714a6c01043"}		2026-12-27 00:09:23.108054+00
47983253-11f1-437e-a46e-4ba387dc57df	7	910	system	fingerprint_key.make	fingerprint_key:1	success	d0986901-e392-44f2-80be-47f589326c8a	{"kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0"}		2026-12-27 00:09:23.561928+00
1977cbec-d3f8-49d6-997c-e9d1ac2edab8	9	917	user:56f9b8ec-7226-478d-a20b-a181c5e6828b	auth.login	user:56f9b8ec-7226-478d-a20b-a181c5e6828b	success	b92706fd-a0a1-43d5-ba95-4cf056c38b72	{"email": "admin@example.org"}	b92706fda0a143d5ba954cf056c38b72	2026-12-27 00:09:26.271976+00
1160cf71-87a9-4ff6-a661-46fb6380d7c7	10	922	user:6a450915-d8e8-4eee-ae07-161033a56bc9	auth.login	user:6a450915-d8e8-4eee-ae07-161033a56bc9	success	8c6036d6-6652-4174-aef6-cd5b6b0a9515	{"email": "approver@example.org"}	8c6036d666524174aef6cd5b6b0a9515	2026-12-27 00:09:28.171892+00
79b79b9c-83df-4970-bd0a-4b558e7c2c3b	11	926	user:e417da1c-8fd4-416b-b369-3714a6c01043	auth.login	user:e417da1c-8fd4-416b-b369-3714a6c01043	success	5b0f4361-aa9c-482e-95a1-69367994668c	{"email": "developer@example.org"}	5b0f4361aa9c482e95a169367994668c	2026-12-27 00:09:29.746245+00
1d20ad21-c308-411a-a647-320cba346b22	12	929	user:56f9b8ec-7226-478d-a20b-a181c5e6828b	workflow.update	workflow:5b000000-0000-4000-8000-000000000011	success	929439fb-261b-4a73-94e2-baa98b17a8e5	{"name": "standard", "after": {"notification_channels": ["email:approvers", "email:requester"]}, "before": {"notification_channels": []}, "notification_channels_changed": true}	929439fb261b4a7394e2baa98b17a8e5	2026-12-27 00:09:30.750725+00
40a8cada-ec21-456f-8748-ecde87f1cc90	13	931	user:56f9b8ec-7226-478d-a20b-a181c5e6828b	agent.mint	agent:4738ca0f-3ef9-4524-b47f-6ce300073fdf	success	14e27209-98c5-4e0a-b895-aae4e05d1d88	{"name": "file", "scope": {"provider_type": "file"}}	14e2720998c54e0ab895aae4e05d1d88	2026-12-27 00:09:30.828257+00
42e208d0-3c86-42c8-9cb1-6280975376f5	14	934	user:e417da1c-8fd4-416b-b369-3714a6c01043	request.submit	request:74ddd435-ff14-498f-8ceb-b85d3d8f058e	success	74ddd435-ff14-498f-8ceb-b85d3d8f058e	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "pending", "target_provider_type": "file"}	432e10ebae0b42ef929eeafad016201b	2026-12-27 00:09:31.219939+00
d1caad12-bf20-4227-9fbb-f72f275b1523	15	934	user:e417da1c-8fd4-416b-b369-3714a6c01043	wrap.create	wrap:3b731192-fae2-4502-afa7-4d00cffa917a	success	74ddd435-ff14-498f-8ceb-b85d3d8f058e	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	432e10ebae0b42ef929eeafad016201b	2026-12-27 00:09:31.220069+00
2ea7ef86-c42e-4e95-ac12-3bd0ee8a2c9f	16	935	user:e417da1c-8fd4-416b-b369-3714a6c01043	request.submit	request:af8f944f-173f-4136-ab97-67a6842f35cc	success	af8f944f-173f-4136-ab97-67a6842f35cc	{"key_count": 2, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "approved", "target_provider_type": "file"}	0b03895dcdf0461c9ab777b0f7913afa	2026-12-27 00:09:31.31973+00
92f623df-4a05-4655-96f4-deef8219a0d0	17	935	user:e417da1c-8fd4-416b-b369-3714a6c01043	wrap.create	wrap:2bab0cee-349d-4573-a21d-69b419065099	success	af8f944f-173f-4136-ab97-67a6842f35cc	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	0b03895dcdf0461c9ab777b0f7913afa	2026-12-27 00:09:31.319894+00
5aeaad67-67b6-498b-b2a1-203901b0abf6	18	939	user:6a450915-d8e8-4eee-ae07-161033a56bc9	request.approve	request:af8f944f-173f-4136-ab97-67a6842f35cc	success	af8f944f-173f-4136-ab97-67a6842f35cc	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "e417da1c-8fd4-416b-b369-3714a6c01043", "became_approved": true, "target_secret_ref": "approved", "target_provider_type": "file"}	7c57abf29f5543e594154399b2b94a0d	2026-12-27 00:09:31.84102+00
63682406-c47e-44e4-98c0-ca9dedd27ccc	19	939	user:6a450915-d8e8-4eee-ae07-161033a56bc9	job.enqueue	job:fd9dc29f-b55e-4d25-b222-b8851dd8adf9	success	af8f944f-173f-4136-ab97-67a6842f35cc	{"job_type": "patch"}	7c57abf29f5543e594154399b2b94a0d	2026-12-27 00:09:31.841125+00
c7780b8c-716f-4ea1-bb28-91184aa40ae8	20	941	user:e417da1c-8fd4-416b-b369-3714a6c01043	request.submit	request:eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	success	eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "removed_keys": ["OLD"], "request_type": "patch", "min_approvers": 1, "target_secret_ref": "removal", "target_provider_type": "file"}	8a75410d9f864da59e5de109abdf7261	2026-12-27 00:09:31.958418+00
422272d4-170e-4a69-9a08-630f7be2a730	21	943	user:6a450915-d8e8-4eee-ae07-161033a56bc9	request.approve	request:eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	success	eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "e417da1c-8fd4-416b-b369-3714a6c01043", "became_approved": true, "target_secret_ref": "removal", "target_provider_type": "file"}	1839d020f5f7413399f98136bc193a47	2026-12-27 00:09:32.060605+00
e1ace5ca-a637-4d56-91af-6448401c7e24	22	943	user:6a450915-d8e8-4eee-ae07-161033a56bc9	job.enqueue	job:2c621fee-061b-4d21-8455-d2d53c810ab2	success	eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	{"job_type": "patch"}	1839d020f5f7413399f98136bc193a47	2026-12-27 00:09:32.060727+00
43d8b5ca-cf2f-48c0-8cc9-1bb9d8ca7453	23	945	user:e417da1c-8fd4-416b-b369-3714a6c01043	request.submit	request:fa23379c-c7f1-43a4-87ae-b376a4f493a0	success	fa23379c-c7f1-43a4-87ae-b376a4f493a0	{"key_count": 1, "not_before": "2026-12-27T01:39:32Z", "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "scheduled", "target_provider_type": "file"}	1b2d7f84761346b6a75c370b8f29a8f1	2026-12-27 00:09:32.175772+00
7d89fed9-1d2e-4c39-aa48-1873b975fd7c	24	945	user:e417da1c-8fd4-416b-b369-3714a6c01043	wrap.create	wrap:ae73cd30-1e28-47d9-b558-e3ad0eef884b	success	fa23379c-c7f1-43a4-87ae-b376a4f493a0	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	1b2d7f84761346b6a75c370b8f29a8f1	2026-12-27 00:09:32.175888+00
9edaf1d5-9a8f-4eeb-b111-74d71416f7c3	25	947	user:6a450915-d8e8-4eee-ae07-161033a56bc9	request.approve	request:fa23379c-c7f1-43a4-87ae-b376a4f493a0	success	fa23379c-c7f1-43a4-87ae-b376a4f493a0	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "e417da1c-8fd4-416b-b369-3714a6c01043", "became_approved": true, "target_secret_ref": "scheduled", "target_provider_type": "file"}	881f87429d184da9a1dad746e133926c	2026-12-27 00:09:32.279933+00
95aea86f-564b-4aa3-815b-dd25a1ed3e5f	26	947	user:6a450915-d8e8-4eee-ae07-161033a56bc9	job.enqueue	job:19a11943-ef13-4592-9d35-3e161d309ed0	success	fa23379c-c7f1-43a4-87ae-b376a4f493a0	{"job_type": "patch"}	881f87429d184da9a1dad746e133926c	2026-12-27 00:09:32.280317+00
46077a39-f248-4ea0-b469-c666679f0622	27	949	user:56f9b8ec-7226-478d-a20b-a181c5e6828b	agent.mint	agent:73d48d4b-893a-45b3-9291-5ec8d52c5fe9	success	42180306-4121-4831-bbdd-583a321d0cfc	{"name": "vault", "scope": {"provider_type": "vault"}}	4218030641214831bbdd583a321d0cfc	2026-12-27 00:09:32.320367+00
a7bf7719-0de9-458e-b4d7-d2ff1fcf3fcb	28	951	user:e417da1c-8fd4-416b-b369-3714a6c01043	request.submit	request:6eaa3ad5-c106-4255-a718-dd96c7d30b94	success	6eaa3ad5-c106-4255-a718-dd96c7d30b94	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "undone", "target_provider_type": "vault"}	8dd877d0961c4bf6a1df113a74e4bac0	2026-12-27 00:09:32.397036+00
8040e0e3-4012-4deb-b1c3-7af1350f723b	29	953	user:6a450915-d8e8-4eee-ae07-161033a56bc9	request.approve	request:6eaa3ad5-c106-4255-a718-dd96c7d30b94	success	6eaa3ad5-c106-4255-a718-dd96c7d30b94	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "e417da1c-8fd4-416b-b369-3714a6c01043", "became_approved": true, "target_secret_ref": "undone", "target_provider_type": "vault"}	d857fff39a7e422b96bab188e4afdea3	2026-12-27 00:09:32.473962+00
988d6e4e-80a4-4b94-a45e-83e57b871276	30	953	user:6a450915-d8e8-4eee-ae07-161033a56bc9	job.enqueue	job:062d60a2-1f71-4ae5-8646-33787753adb1	success	6eaa3ad5-c106-4255-a718-dd96c7d30b94	{"job_type": "patch"}	d857fff39a7e422b96bab188e4afdea3	2026-12-27 00:09:32.47405+00
20fe8c64-cb36-42d4-8033-6ae75ddcb176	31	955	agent:73d48d4b-893a-45b3-9291-5ec8d52c5fe9	job.claim	job:062d60a2-1f71-4ae5-8646-33787753adb1	success	6eaa3ad5-c106-4255-a718-dd96c7d30b94	{}	39611dea725843a696de762d4ff81872	2026-12-27 00:09:32.667324+00
7a41e5b6-a712-4248-bedd-5a8f323bf31c	32	957	agent:73d48d4b-893a-45b3-9291-5ec8d52c5fe9	job.complete	job:062d60a2-1f71-4ae5-8646-33787753adb1	success	6eaa3ad5-c106-4255-a718-dd96c7d30b94	{"job_status": "succeeded", "version_after": "2", "version_before": "1"}	a3bfaa1206d54f7d897ab6b425e13226	2026-12-27 00:09:32.951784+00
4e7ff902-7a9d-469d-854c-05790e7c7e1c	33	957	system	request.transition	request:6eaa3ad5-c106-4255-a718-dd96c7d30b94	success	6eaa3ad5-c106-4255-a718-dd96c7d30b94	{"job_id": "062d60a2-1f71-4ae5-8646-33787753adb1", "target": "executed"}	a3bfaa1206d54f7d897ab6b425e13226	2026-12-27 00:09:32.95192+00
4a31f6c3-aae6-4bb3-b8a9-d8ab5d0ace7f	34	959	user:e417da1c-8fd4-416b-b369-3714a6c01043	request.submit	request:b3b208aa-3b1d-4123-8583-9ea54b28fa9a	success	b3b208aa-3b1d-4123-8583-9ea54b28fa9a	{"key_count": 1, "undoes_id": "6eaa3ad5-c106-4255-a718-dd96c7d30b94", "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "undone", "target_provider_type": "vault"}	63f9b1eac0a6451cb94b1c23f4665d63	2026-12-27 00:09:33.309112+00
71a77148-2ffc-45e9-8b7d-72318f33dd96	35	961	user:6a450915-d8e8-4eee-ae07-161033a56bc9	request.approve	request:b3b208aa-3b1d-4123-8583-9ea54b28fa9a	success	b3b208aa-3b1d-4123-8583-9ea54b28fa9a	{"approves": 1, "required": 1, "request_type": "patch", "requester_id": "e417da1c-8fd4-416b-b369-3714a6c01043", "became_approved": true, "target_secret_ref": "undone", "target_provider_type": "vault"}	b5862ab9c3324535b9c604a6f13db173	2026-12-27 00:09:33.591795+00
60675ef9-499f-427a-a00e-89341e9e1ba9	36	961	user:6a450915-d8e8-4eee-ae07-161033a56bc9	job.enqueue	job:a2db9b41-306d-4614-949c-e9c03a9af259	success	b3b208aa-3b1d-4123-8583-9ea54b28fa9a	{"job_type": "patch"}	b5862ab9c3324535b9c604a6f13db173	2026-12-27 00:09:33.591925+00
66d3efc7-2843-418a-a4b4-b0a1488ad068	37	963	user:6a450915-d8e8-4eee-ae07-161033a56bc9	request.comment	request:74ddd435-ff14-498f-8ceb-b85d3d8f058e	success	74ddd435-ff14-498f-8ceb-b85d3d8f058e	{"comment_id": "c7825e62-bc79-45c5-a5a1-175d54fb86c8"}	172a84bdc9fb4672b51a70c9c5e1ab39	2026-12-27 00:09:33.819829+00
d57c4ea8-f828-41c4-97e0-92b884fd16d8	38	965	user:e417da1c-8fd4-416b-b369-3714a6c01043	request.submit	request:1d3eae85-e5c2-419b-a518-914ce5462a94	success	1d3eae85-e5c2-419b-a518-914ce5462a94	{"key_count": 1, "workflow_id": "5b000000-0000-4000-8000-000000000011", "request_type": "patch", "min_approvers": 1, "target_secret_ref": "withdrawn", "target_provider_type": "file"}	f2f071f26ad04015a4c05023ddbb4384	2026-12-27 00:09:33.971394+00
792bf43e-a4fa-40d2-8de3-733adda3b61c	39	965	user:e417da1c-8fd4-416b-b369-3714a6c01043	wrap.create	wrap:90c77191-a12a-418b-ab01-6bae94e3479a	success	1d3eae85-e5c2-419b-a518-914ce5462a94	{"key_name": "K", "kms_key_id": "local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0", "ttl_seconds": 604800}	f2f071f26ad04015a4c05023ddbb4384	2026-12-27 00:09:33.971596+00
9071e69c-0bec-4f00-ab49-bb6f6c858681	40	967	user:e417da1c-8fd4-416b-b369-3714a6c01043	request.cancel	request:1d3eae85-e5c2-419b-a518-914ce5462a94	success	1d3eae85-e5c2-419b-a518-914ce5462a94	{"request_type": "patch", "requester_id": "e417da1c-8fd4-416b-b369-3714a6c01043", "shredded_wraps": 1, "target_secret_ref": "withdrawn", "target_provider_type": "file"}	9cb7afcfd547442a8dad4a00fbdce2c5	2026-12-27 00:09:34.063012+00
780e3002-8705-4b3f-89cf-ba40a679ce0f	41	969	user:56f9b8ec-7226-478d-a20b-a181c5e6828b	user_role.grant	user_role:93c3e41f-366a-4db8-a253-4f13fb5d57d4	success	8844a08f-8897-42d4-b421-4fe4a4a385c5	{"role": "auditor", "scope": {}, "ends_at": "2026-12-27T01:39:34Z", "role_id": "5b000000-0000-4000-8000-000000000004", "user_id": "e417da1c-8fd4-416b-b369-3714a6c01043"}	8844a08f889742d4b4214fe4a4a385c5	2026-12-27 00:09:34.789099+00
\.
COPY public.call_rates (subject, full_at) FROM stdin;
login:127.0.0.1	2026-12-27 00:09:28.205788+00
\.
COPY public.emergencies (request_id, user_id, reason, created_at, reviewer_id, review_comment, reviewed_at) FROM stdin;
\.
COPY public.ending_roles (id, user_id, role_id, scope, granted_by, granted_at, ends_at) FROM stdin;
93c3e41f-366a-4db8-a253-4f13fb5d57d4	e417da1c-8fd4-416b-b369-3714a6c01043	5b000000-0000-4000-8000-000000000004	{}	user:56f9b8ec-7226-478d-a20b-a181c5e6828b	2026-12-27 00:09:34.61557+00	2026-12-27 01:39:34+00
\.
COPY public.environment_targets (id, environment_id, provider_type, cluster_name, kv_mount, secret_ref_prefix) FROM stdin;
\.
COPY public.environments (id, project_id, name, type, revision, created_at, updated_at, looks_like_older) FROM stdin;
\.
COPY public.failed_attempts (subject, address, minute, attempts, action, resource) FROM stdin;
\.
COPY public.fingerprint_key_proofs (id, proof) FROM stdin;
1	\\x3c0de9c2df7be00ca0f6194ca707e4c37f54c6b79aa86706faac6225fbbf1ce3
\.
COPY public.fingerprint_keys (id, wrapped_key, kms_key_id, created_at, sealed_key, nonce) FROM stdin;
1	\\xd94b399abf1b1039c0aa77bb453853de565f8d0397ca04481dc576a04e88695fefae4c1664e1a37675e99f6fb85f3f63d74da0d12b770297ae984062	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	2026-12-27 00:09:23.486988+00	\N	\N
\.
COPY public.gitops_app_mappings (id, argocd_endpoint_id, application_name, application_namespace, project_name, provider_type, secret_ref_prefix, cluster_name, project_id, environment, secret_mapping_id, provider_connection_id, enabled, deleted_at, created_at, updated_at) FROM stdin;
\.
COPY public.gitops_observations (id, request_id, argocd_endpoint_id, application_name, application_namespace, project_name, polling_state, observed_state, executed_at, baseline_revision, moved_on, stable_polls, evidence, claim_id, claim_expires_at, last_polled_at, polls_count, last_error, timeout_at, terminal_at, created_at, updated_at) FROM stdin;
\.
COPY public.gone_channels (channel, gone_at) FROM stdin;
\.
COPY public.group_roles (id, group_name, role_id, scope, created_by, created_at, scim_group_id) FROM stdin;
\.
COPY public.idempotency_keys (identity, method, path, key, fingerprint, status, answer, resource_id, expires_at, entity_tag) FROM stdin;
\.
COPY public.issued_deks (fingerprint, agent_id, expires_at, spent_at, kms_key_id, kms_mark) FROM stdin;
\.
COPY public.login_codes (code_hash, challenge, user_id, issuer, subject, expires_at, groups, proven_at, provider_session, external_id, refresh_token) FROM stdin;
\.
COPY public.login_counters (subject, failures, locked_until, last_attempt_at, place, counted_since, signed_in_at) FROM stdin;
\\xb8fc0732872605235813f5980bbd4ca214ebe47a0c552de7109be87d829d72a4	0	\N	2026-12-27 00:09:26.131596+00	127.0.0.1	2026-12-27 00:09:26.131596+00	2026-12-27 00:09:26.131596+00
\\x52148df4e6e258f687d1ba6437329ae9a3248925d65ea953ec212c93aec7bed4	0	\N	2026-12-27 00:09:28.065702+00	127.0.0.1	2026-12-27 00:09:28.065702+00	2026-12-27 00:09:28.065702+00
\\x254c761e4bd97f4003f839c17d19c0c5a961923dd0242de9fc301651fe26669b	0	\N	2026-12-27 00:09:29.621135+00	127.0.0.1	2026-12-27 00:09:29.621135+00	2026-12-27 00:09:29.621135+00
\.
COPY public.notification_outbox (id, request_id, event, channel, attempts, next_attempt_at, claim_id, finished_at, fault, created_at, topic, requester_id, turn_at, due_at, actor_id) FROM stdin;
8a7b3444-c994-4529-8b35-f6d54962d7c6	74ddd435-ff14-498f-8ceb-b85d3d8f058e	submitted	email:admin@example.org	0	2026-12-27 00:09:30.905277+00	\N	\N	\N	2026-12-27 00:09:30.905277+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:09:30.905277+00	\N	\N
18f28dec-07c8-4dab-978d-c1f8ca8d9620	74ddd435-ff14-498f-8ceb-b85d3d8f058e	submitted	email:approver@example.org	0	2026-12-27 00:09:30.905277+00	\N	\N	\N	2026-12-27 00:09:30.905277+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:09:30.905277+00	\N	\N
d985f2e1-28ef-41a6-90ea-f231ed3682ea	af8f944f-173f-4136-ab97-67a6842f35cc	submitted	email:admin@example.org	0	2026-12-27 00:09:31.269808+00	\N	\N	\N	2026-12-27 00:09:31.269808+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:09:40.905277+00	\N	\N
e03a75d7-eb73-4f30-9c16-679000a72677	af8f944f-173f-4136-ab97-67a6842f35cc	submitted	email:approver@example.org	0	2026-12-27 00:09:31.269808+00	\N	\N	\N	2026-12-27 00:09:31.269808+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:09:40.905277+00	\N	\N
dd8c308d-66ff-46f8-834e-8cb450ef9d1c	af8f944f-173f-4136-ab97-67a6842f35cc	approved	email:developer@example.org	0	2026-12-27 00:09:31.45157+00	\N	\N	\N	2026-12-27 00:09:31.45157+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:09:31.45157+00	\N	\N
7bf8f952-ae01-4891-bdfe-d62701322e12	eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	submitted	email:admin@example.org	0	2026-12-27 00:09:31.884184+00	\N	\N	\N	2026-12-27 00:09:31.884184+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:09:50.905277+00	\N	\N
0f8f0c00-53ae-43e0-99e8-9be2b825571f	eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	submitted	email:approver@example.org	0	2026-12-27 00:09:31.884184+00	\N	\N	\N	2026-12-27 00:09:31.884184+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:09:50.905277+00	\N	\N
69c3f93c-50de-4e8c-adec-b7d45ad73982	eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	approved	email:developer@example.org	0	2026-12-27 00:09:31.978719+00	\N	\N	\N	2026-12-27 00:09:31.978719+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:09:41.45157+00	\N	\N
f447ea20-1681-418d-ae71-433571c76b38	fa23379c-c7f1-43a4-87ae-b376a4f493a0	submitted	email:admin@example.org	0	2026-12-27 00:09:32.099536+00	\N	\N	\N	2026-12-27 00:09:32.099536+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:00.905277+00	\N	\N
ead036de-ca35-41dc-a803-f05432b9d16d	fa23379c-c7f1-43a4-87ae-b376a4f493a0	submitted	email:approver@example.org	0	2026-12-27 00:09:32.099536+00	\N	\N	\N	2026-12-27 00:09:32.099536+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:00.905277+00	\N	\N
f6d8209d-872c-4b33-8f39-6b93ee43abf9	fa23379c-c7f1-43a4-87ae-b376a4f493a0	approved	email:developer@example.org	0	2026-12-27 00:09:32.192018+00	\N	\N	\N	2026-12-27 00:09:32.192018+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:09:51.45157+00	\N	\N
6d3b12cd-ea10-4607-8afe-1a1d1dc5e7c6	6eaa3ad5-c106-4255-a718-dd96c7d30b94	submitted	email:admin@example.org	0	2026-12-27 00:09:32.343561+00	\N	\N	\N	2026-12-27 00:09:32.343561+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:10.905277+00	\N	\N
bfacf7fd-fea0-4197-a36a-195d2d5f9d11	6eaa3ad5-c106-4255-a718-dd96c7d30b94	submitted	email:approver@example.org	0	2026-12-27 00:09:32.343561+00	\N	\N	\N	2026-12-27 00:09:32.343561+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:10.905277+00	\N	\N
9099a8b5-40f3-4648-8b76-2d42e910b006	6eaa3ad5-c106-4255-a718-dd96c7d30b94	approved	email:developer@example.org	0	2026-12-27 00:09:32.41995+00	\N	\N	\N	2026-12-27 00:09:32.41995+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:01.45157+00	\N	\N
510c0d33-f780-4516-8708-0135678d5aec	6eaa3ad5-c106-4255-a718-dd96c7d30b94	executed	email:developer@example.org	0	2026-12-27 00:09:32.723443+00	\N	\N	\N	2026-12-27 00:09:32.723443+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:11.45157+00	\N	\N
e8cec4b1-18cc-4014-afd6-609b06919519	b3b208aa-3b1d-4123-8583-9ea54b28fa9a	submitted	email:admin@example.org	0	2026-12-27 00:09:33.118892+00	\N	\N	\N	2026-12-27 00:09:33.118892+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:20.905277+00	\N	\N
46a5dfc0-c2f2-45b0-a8ca-84cb8ef0adf6	b3b208aa-3b1d-4123-8583-9ea54b28fa9a	submitted	email:approver@example.org	0	2026-12-27 00:09:33.118892+00	\N	\N	\N	2026-12-27 00:09:33.118892+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:20.905277+00	\N	\N
b20858d1-4c77-465a-9801-f7b975a7d4c7	b3b208aa-3b1d-4123-8583-9ea54b28fa9a	approved	email:developer@example.org	0	2026-12-27 00:09:33.407561+00	\N	\N	\N	2026-12-27 00:09:33.407561+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:21.45157+00	\N	\N
2c254c32-09fd-4d75-9e35-ab8133de28e9	74ddd435-ff14-498f-8ceb-b85d3d8f058e	\N	email:developer@example.org	0	infinity	\N	\N	\N	2026-12-27 00:09:33.648408+00	commented	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:31.45157+00	2026-12-27 00:09:33.648408+00	6a450915-d8e8-4eee-ae07-161033a56bc9
35497bd7-5c93-426d-ac29-4d8a8edc5acf	1d3eae85-e5c2-419b-a518-914ce5462a94	submitted	email:admin@example.org	0	2026-12-27 00:09:33.912095+00	\N	\N	\N	2026-12-27 00:09:33.912095+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:30.905277+00	\N	\N
e53a6f24-699a-4ad4-90a0-96d374fdaabb	1d3eae85-e5c2-419b-a518-914ce5462a94	submitted	email:approver@example.org	0	2026-12-27 00:09:33.912095+00	\N	\N	\N	2026-12-27 00:09:33.912095+00	\N	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:30.905277+00	\N	\N
5a0f582b-dc18-44c8-989f-34a2e0a2c56f	1d3eae85-e5c2-419b-a518-914ce5462a94	rejected	email:admin@example.org	0	2026-12-27 00:09:33.992647+00	\N	\N	\N	2026-12-27 00:09:33.992647+00	cancelled	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:40.905277+00	\N	\N
8d001fed-7df7-4975-9bd8-5328bf6e7aac	1d3eae85-e5c2-419b-a518-914ce5462a94	rejected	email:approver@example.org	0	2026-12-27 00:09:33.992647+00	\N	\N	\N	2026-12-27 00:09:33.992647+00	cancelled	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:10:40.905277+00	\N	\N
\.
COPY public.open_asks (request_id, key_name, user_id, link_hash, link_expires_at) FROM stdin;
\.
COPY public.policy_rules (id, name, selector, workflow_id, priority, enabled, is_system, revision, created_at, updated_at, looks_like_older) FROM stdin;
5b000000-0000-4000-8000-000000000021	match-all (system default)	{}	5b000000-0000-4000-8000-000000000011	0	t	t	1	2026-12-27 00:09:14.739595+00	2026-12-27 00:09:14.739595+00	f
\.
COPY public.projects (id, name, owner_team_id, status, created_at, updated_at, looks_like_older) FROM stdin;
\.
COPY public.provider_logins (state_hash, challenge, port, client_state, program, host, expires_at, browser_hash, max_age, return_to) FROM stdin;
\.
COPY public.recovery_codes (user_id, code_hash, expires_at) FROM stdin;
\.
COPY public.refresh_tokens (session_id, sealed, due_at) FROM stdin;
\.
COPY public.request_accesses (request_id, started_at, ends_at, is_stopped) FROM stdin;
\.
COPY public.request_comments (id, request_id, author_id, text, created_at) FROM stdin;
c7825e62-bc79-45c5-a5a1-175d54fb86c8	74ddd435-ff14-498f-8ceb-b85d3d8f058e	6a450915-d8e8-4eee-ae07-161033a56bc9	Why?	2026-12-27 00:09:33.7432+00
\.
COPY public.request_reminders (request_id, due_at) FROM stdin;
\.
COPY public.roles (id, name, description, permissions, is_system, revision, created_at, updated_at, looks_like_older) FROM stdin;
5b000000-0000-4000-8000-000000000001	admin	Everything.	["role.edit", "user_role.edit", "workflow.edit", "policy.edit", "agent.mint", "agent.revoke", "agent.list", "secret.request", "secret.approve", "secret.list", "audit.read", "integration.edit", "project.edit", "job.create", "user.edit", "request.read_all"]	t	1	2026-12-27 00:09:14.655615+00	2026-12-27 00:09:14.655615+00	f
5b000000-0000-4000-8000-000000000002	approver	Decides requests.	["secret.approve", "secret.list", "agent.list"]	t	1	2026-12-27 00:09:14.655615+00	2026-12-27 00:09:14.655615+00	f
5b000000-0000-4000-8000-000000000003	developer	Asks for changes and for values.	["secret.request", "secret.list", "agent.list"]	t	1	2026-12-27 00:09:14.655615+00	2026-12-27 00:09:14.655615+00	f
5b000000-0000-4000-8000-000000000004	auditor	Reads requests and the audit trail; changes nothing.	["audit.read", "request.read_all", "secret.list", "agent.list"]	t	1	2026-12-27 00:09:14.655615+00	2026-12-27 00:09:14.655615+00	f
\.
COPY public.roles_version (is_only, version) FROM stdin;
t	87a09a49-412d-4a93-b392-7f7342f45002
\.
COPY public.schema_additions (number, name, sha256, applied_at) FROM stdin;
50	0050_additions.sql	989945f13721a98c8d50b603fa59ceeaa91926f02d49e365d834a6ad50e53bab	2026-12-27 00:09:16.539529+00
51	0051_owned_places.sql	5d64a2ed1c92a0e34d307b827c4473e3fba5accc2ba7b7e7990e1a154bc54abf	2026-12-27 00:09:16.561267+00
52	0052_roles_of_renamed_groups.sql	7aa778deaf25d7abb23ae2d1829d2fb30b7396327a8deafac0d99e08b8b02f3e	2026-12-27 00:09:16.568092+00
53	0053_refresh_tokens.sql	24262500bba356d06c27143bb8a5048457b878bd20f7a046daec9ce7028774b5	2026-12-27 00:09:16.593381+00
54	0054_login_ages.sql	8979351ab42299c6489cb7491a917a59dd55a411c30f2b036a9a559bd5f36057	2026-12-27 00:09:16.763623+00
55	0055_repeated_reveals.sql	38a04ade43168dd90e45b942200fe46979b84788ee37508bddf52a0910f167f3	2026-12-27 00:09:16.847325+00
56	0056_reveal_times.sql	94c65b0642be1f0e41f525f595d5288cc86907ad1a24160c7988f83e01e1189a	2026-12-27 00:09:16.899576+00
57	0057_withdrawals.sql	1bf3a9f12be0d2d2e4c5b656604a756189e793d839a3511fd46c8dad4f99b5df	2026-12-27 00:09:16.989288+00
58	0058_fair_turns.sql	1dbf51b9e15602aaff136cedd63e75939869052022954ce5a2e9ccbe9c0f3d6e	2026-12-27 00:09:17.003208+00
59	0059_agent_keys.sql	1458b3b53d5a2e9632477a91d2b9830fae0d9d6a5f44e6dce1740714fd219baa	2026-12-27 00:09:17.03798+00
60	0060_found_secrets.sql	a7b2d7a2e5bdcc440210734d2de8ce61ac58506167934cb8f4c5516130d5b445	2026-12-27 00:09:17.053272+00
61	0061_environment_types.sql	8ffac0d05b3f5379114dc8ab7271acf807e226e28a2efa9ff1418297e385b329	2026-12-27 00:09:17.065097+00
62	0062_login_return.sql	f7fc03fd4371ec02f50ebc8509cadc6695cc07e90c009377a1eac97cad26e858	2026-12-27 00:09:17.083712+00
63	0063_archives.sql	fc716a25beb91f1b8afd48e433b0629fdc9208c51e971da329e6a181ae77f32c	2026-12-27 00:09:17.09446+00
64	0064_rules_by_environment_type.sql	beb6f8ddb95842b14ca1561a2ee200912101ec780b539ccbf70f390d3724ef94	2026-12-27 00:09:17.112966+00
65	0065_approver_groups.sql	8725871f9ddbeb8a0b269186939cfa998fbfa0a9366af35f73711413cb178fa5	2026-12-27 00:09:17.132918+00
66	0066_ask_correct_later.sql	f57088ea4b7bfd7f423a927ad17b45526b02ccf05488bfad2d1068ee9074d344	2026-12-27 00:09:17.161437+00
67	0067_absence_and_emergencies.sql	ccb4e999a4d44ee4e288314294c819013c7442e5b72835baebfe65eb8a6f6bfa	2026-12-27 00:09:17.20294+00
68	0068_asked_values.sql	f6db16150113b83658339a56ef44d6ef5a843b45fc65769732e03541f574d822	2026-12-27 00:09:17.291298+00
69	0069_access_for_hours.sql	8c1cebdb369e36d3d509c405097ee4ad929c5de7a43ade06405d5587389459d5	2026-12-27 00:09:17.337978+00
70	0070_remove_and_undo.sql	ccb0464dfff3b01a38b2bfbb673bd1d0330a4a79d80e999e03287e7dc7461637	2026-12-27 00:09:17.394749+00
71	0071_kept_voter_plans.sql	17305751d43487b258b1024f586d81ff80591d121c80d27a5982eb2caa79b2ac	2026-12-27 00:09:17.434852+00
\.
COPY public.schema_migrations (number, name, sha256, applied_at) FROM stdin;
1	0001_foundation.sql	6c0f75b629abba196c8e61ca5cc29938944cd8acb0a41ddede37d2a251a0b93b	2026-12-27 00:09:14.436071+00
2	0002_users_and_sessions.sql	61358368128c7d0a1e13e1cf5f3fc724304d92c7e8d3ee9b7f70d1c2890de810	2026-12-27 00:09:14.56145+00
3	0003_roles_and_grants.sql	de39ecf5cf38d2d3d31e6c409e4a98a567d9b4ce1578f01ec133b81e9e919b39	2026-12-27 00:09:14.655615+00
4	0004_projects_and_environments.sql	9175a2d1ccbd5ca8cee84812219ac8dd8910f4cc72f9a76ea447fae5d26f6044	2026-12-27 00:09:14.695595+00
5	0005_workflows_and_policies.sql	bd8d28484f072a964a66f2cfa5c26c937a0f8132c729b525ad84e76ea1971566	2026-12-27 00:09:14.739595+00
6	0006_agents.sql	600ca6f0034156d057f1ba9402c3f7e4ecf5dba81bca4ea70bca26acb0e4205b	2026-12-27 00:09:14.805366+00
7	0007_requests.sql	d52399208fed6584bb1bd5bc77c27422ed13fc5372c26bf50691e539d760e3ba	2026-12-27 00:09:14.851557+00
8	0008_audit.sql	7ad025d1d6c7ac1b1338542460ae1804ae98a75afeaa05cbf707114d122c93a0	2026-12-27 00:09:14.995217+00
9	0009_idempotency.sql	9c81d950c4f7353f8682399966ce39cdb9027caf29983df92eed768b57806ec1	2026-12-27 00:09:15.078465+00
10	0010_discovered_secrets.sql	a567c47c30a2e99ec79214f50b7c63a130f534a15f112b072ec5e6d40768655c	2026-12-27 00:09:15.151579+00
11	0011_gitops.sql	8db6df38b4f34d5baad20dac3a5743d6679b06d4b051bc39c6ba5834d0286185	2026-12-27 00:09:15.200252+00
12	0012_identity_lists.sql	135b97b7adfc884fd675901507e4fc30c4064081ba097ad21babcd340e720d23	2026-12-27 00:09:15.298296+00
13	0013_policy_names.sql	cb1661960df3d0cce5d839c96a54e28cd5c0427d911aa44e7dbbe4274663900e	2026-12-27 00:09:15.329695+00
14	0014_agent_secret_rotation.sql	41e7e7ae58c5bce3f8bfa1380caa623f015af3d32b4f66399fe062b607940bf6	2026-12-27 00:09:15.407553+00
15	0015_notifications.sql	88500e28d84bfea27d841b570ffa8623091555589bbca77d0420ec429124a697	2026-12-27 00:09:15.417591+00
16	0016_secrets_inventory.sql	8d24eafbe23d9339716d9cfe85759af643fa84311f71ccc0087ee028cc17b1cc	2026-12-27 00:09:15.464815+00
17	0017_list_indexes.sql	4f13e14a8a63ded0e975e721004b37c94023e61673a9093eac197f42dfdd9422	2026-12-27 00:09:15.539687+00
18	0018_list_reach.sql	dd7cf97c7c1ee6f1a1eef15781178e364693e65c130b7af8ac412cbc9a0ebb0f	2026-12-27 00:09:15.564494+00
19	0019_notification_receivers.sql	102c371225b70967040594c58ee08ab8f415df37542b8a5957908bad18e7c1f7	2026-12-27 00:09:15.590021+00
20	0020_notified_people.sql	3d14dc245e49b704294c9f16763dd79e5c9f5475d61619c338adc4496c7fbf5e	2026-12-27 00:09:15.615302+00
21	0021_attempt_rates.sql	ec413aeb4bab5aefba26c6be900a1f0a34210ebe47b9a8d428c8b87fb13452b2	2026-12-27 00:09:15.629652+00
22	0022_retiring_keys.sql	749a2e0c98f044f068289f32ec88f81846531b2756f9796b162649a2c05f8a88	2026-12-27 00:09:15.655549+00
23	0023_replayed_entity_tags.sql	6ab0194edd7e1c73014ec295fbd11c68f2205514c39f74f6832a4ede2ca56daf	2026-12-27 00:09:15.676461+00
24	0024_faster_lists.sql	d5434ec31b0a72bdcc78a8793c65e994c18010c4e8affb758698b3ed4e297923	2026-12-27 00:09:15.691284+00
25	0025_decided_at_once.sql	129bddd542898652dc65d8540a4c4777e2b8dec421bff8551d4c58da9deb1985	2026-12-27 00:09:15.731551+00
26	0026_one_grant.sql	182ffaaa2befd0ce79b251ad33e3239086f172cf52f361b93b598dcef1e61ffc	2026-12-27 00:09:15.782289+00
27	0027_signing_secrets.sql	8a0c8a93341c6e01d5af5d2332dce8be1ea0c6b20b3f36355f9f5a1ab2ef2c8b	2026-12-27 00:09:15.81184+00
28	0028_gone_channels.sql	390624299c7bdbd15df54a5ce3a01c9c2a5fac7d00c4fcd46ff395199c35c98f	2026-12-27 00:09:15.827839+00
29	0029_login_places.sql	94d6e15fbdce7ae6aa90bd36262867d8f6117a3107b9c9bc366d18c66a3df498	2026-12-27 00:09:15.884532+00
30	0030_names_that_look_alike.sql	4d939f5285bd1e3d989c4d71564e90c98c30c963dc61822f3372a3a750bc4698	2026-12-27 00:09:15.899536+00
31	0031_votes_that_count.sql	59dee1a5e6d82277da0503aaaacb15bb1fe3288d578c8666f7f6dcb5ebece224	2026-12-27 00:09:15.980512+00
32	0032_excused_secrets.sql	9d09b616764cac5606ae3ca4c277e7a7ba39138045aaf72604cb19fecf9ae455	2026-12-27 00:09:16.016035+00
33	0033_store_troubles.sql	55fe899cecdb1729b44fa5ba7388228637a5cb39154f47e05625376ea21a55ec	2026-12-27 00:09:16.03295+00
34	0034_changes_in_order.sql	e37c4e2628f75f55fd5da8f25d49a0e5b90e9243d9b7345780155e8d934636c8	2026-12-27 00:09:16.049151+00
35	0035_looks_passed_on.sql	019141073b8111c4dd874260e0aef5d5c8562864094b6667644e1a6d30fd7b75	2026-12-27 00:09:16.067818+00
36	0036_provider_logins.sql	e1a9036e16d9263e50855685a7f7901b53a3fb91efdee2cc025693df0c2c95b4	2026-12-27 00:09:16.089548+00
37	0037_group_roles.sql	efa06983b43fa8a0f0d5249d9743fae2556008bbe2e65ceea220b8e828229abc	2026-12-27 00:09:16.148025+00
38	0038_recorded_writes.sql	e9dc9d68341b5e76b10e4be40a82c0d1a1089c40b0b72f05569e5f184144fb7c	2026-12-27 00:09:16.187907+00
39	0039_sessions_for_people.sql	53d1b62e41b1d08a5e3aba8228c865e1a606e180133f995938483ea070587435	2026-12-27 00:09:16.204836+00
40	0040_kept_plans.sql	762cfc55d7a513c74cfb2b5e559acb741e2e04435f8d08502e7729a27a69f6e7	2026-12-27 00:09:16.233868+00
41	0041_second_factors.sql	5c2eec41fc61e903c8cd1d78a8d737f46b16aea67f3dd17de03fce8eaaac7731	2026-12-27 00:09:16.259443+00
42	0042_fresh_logins.sql	c4e9b6f00afbb8273c099dc59ba2f8939db117db787150ee2da2907055533927	2026-12-27 00:09:16.292267+00
43	0043_scim.sql	621a0f51c8442e46d57625ca91fdaa23f98ed1e3c087f879bf9d065267fa504f	2026-12-27 00:09:16.317494+00
44	0044_job_lanes.sql	9314a8c69ae1507b3858302ca3ff229fca33618cac89c10bddf8b55f12efe389	2026-12-27 00:09:16.399606+00
45	0045_agent_enrollment.sql	bf229dbad6c1cd6e4e2ebbbb39812cad9928dea367bd7b8e586d226e7b5af463	2026-12-27 00:09:16.429277+00
46	0046_fair_lanes.sql	af3afa23fd617575765bc2f8b077f903a88d8b4912a95d055c49005c2bcb51c5	2026-12-27 00:09:16.442088+00
47	0047_scim_group_ids.sql	5a70720cfb46ceaeff8445d2b70430179ddcc87b6fbe99a8a8b566173a30c48f	2026-12-27 00:09:16.460487+00
48	0048_security_keys.sql	2509ef23443b9c0889a3b0a955ad1cd46d1fa82475dea9ad2e3556d42c2ec47e	2026-12-27 00:09:16.485291+00
49	0049_caller_changes.sql	f222d22a015b4174664158b9574cf9ec6a9ea8592d19c21973b1d82c8dd5c4c6	2026-12-27 00:09:16.511983+00
\.
COPY public.scim_groups (id, display_name, external_id, created_at, updated_at) FROM stdin;
\.
COPY public.scim_members (group_id, scim_user_id) FROM stdin;
\.
COPY public.scim_tokens (id, name, token_hash, created_by, created_at, last_used_at, revoked_at) FROM stdin;
\.
COPY public.scim_users (id, user_id, external_id, user_name, display_name, given_name, family_name, formatted_name, email, active, has_disabled, is_deleted, created_at, updated_at) FROM stdin;
\.
COPY public.secret_wraps (id, request_id, key_name, encrypted_value, nonce, data_key_ciphertext, kms_key_id, algorithm, byte_length, expires_at, consumed_at, consumed_by_agent, consumed_by_claim, consumed_by_user, shredded_at, superseded_at, created_at, reveal_mark, reminded_at) FROM stdin;
3b731192-fae2-4502-afa7-4d00cffa917a	74ddd435-ff14-498f-8ceb-b85d3d8f058e	K	\\x10146d3ed57b12f544b178ff484e47c62b0645bb02	\\xa332e90e0def5dc64c023ddc	\\x61130f3cd5b47e03da07bc016dc58108cb9f2155fd099397711b7fa6dec47d3239f0690aa4c67263a5f42767ff6dc3b0b9259a4c1fd89591e6e02607	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2027-01-03 00:09:30.905277+00	\N	\N	\N	\N	\N	\N	2026-12-27 00:09:30.905277+00	\N	\N
2bab0cee-349d-4573-a21d-69b419065099	af8f944f-173f-4136-ab97-67a6842f35cc	K	\\x25153cd5e3dd5caf3189ff525275cd9c47613a1e18	\\x39703f14be298ec08ae16a78	\\xdb6fa5d12e1923754e5fbb9484c350d447b466668a1e28851835f3db6fe9d88fc03ebf379ee5a9d6d23ed3512d30eb4a74707f049bfde21ba5463f55	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2026-12-27 01:09:31.45157+00	\N	\N	\N	\N	\N	\N	2026-12-27 00:09:31.269808+00	\N	\N
ae73cd30-1e28-47d9-b558-e3ad0eef884b	fa23379c-c7f1-43a4-87ae-b376a4f493a0	K	\\xd6847b34f5223820c4a09487146a9f3bb53cd053a9	\\x80e48a5b7eb3feb5fab1e57a	\\xc65510b9a87edf709ec33561ffeac7cd4c7acac7d5c3151a44e2c040674c3e12dbe8e8808b329748451117330b4e2a7a58c861474f2b794c2e8a02bb	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	5	2026-12-27 02:39:32+00	\N	\N	\N	\N	\N	\N	2026-12-27 00:09:32.099536+00	\N	\N
90c77191-a12a-418b-ab01-6bae94e3479a	1d3eae85-e5c2-419b-a518-914ce5462a94	K	\N	\N	\N	local:Yw3NKWbEM2aRElRIu7JbT_QSpJxzLbLIq8G4WBvXEN0	AES-256-GCM	1	2027-01-03 00:09:33.912095+00	\N	\N	\N	\N	2026-12-27 00:09:33.992647+00	\N	2026-12-27 00:09:33.912095+00	\N	\N
\.
COPY public.secrets (id, cluster_name, provider_type, secret_ref, provider_config, labels, version, checksum, created_at_source, updated_at_source, status, first_seen_at, last_seen_at, excused_at) FROM stdin;
\.
COPY public.security_keys (id, totp_secret_id, public_key, first_challenge, used_challenges, signature_count, created_at) FROM stdin;
\.
COPY public.sessions (id, user_id, created_at, expires_at, revoked_at, method, address, program, host, last_used_at, proven_at, provider_session) FROM stdin;
c0b555ee-fc3e-4746-8a39-23f96b4ee486	56f9b8ec-7226-478d-a20b-a181c5e6828b	2026-12-27 00:09:26.131596+00	2026-12-27 08:09:26+00	\N	password	127.0.0.1			2026-12-27 00:09:29.999302+00	2026-12-27 00:09:26.131596+00	\N
311e0e30-d6fc-4c77-bf62-3fb131748b28	e417da1c-8fd4-416b-b369-3714a6c01043	2026-12-27 00:09:29.621135+00	2026-12-27 08:09:29+00	\N	password	127.0.0.1			2026-12-27 00:09:30.901821+00	2026-12-27 00:09:29.621135+00	\N
8008368b-f437-4a45-92f7-a2696b1af50d	6a450915-d8e8-4eee-ae07-161033a56bc9	2026-12-27 00:09:28.065702+00	2026-12-27 08:09:28+00	\N	password	127.0.0.1			2026-12-27 00:09:31.408182+00	2026-12-27 00:09:28.065702+00	\N
\.
COPY public.signing_secrets (fingerprint, since, used_at) FROM stdin;
\\x8933760091bee57645e203bdec5998f8fbac3f15b1ce05f7946c15b8edd3774b	2026-12-27 00:09:25.199571+00	2026-12-27 00:09:25.199571+00
\.
COPY public.sync_jobs (id, job_type, status, agent_scope, scope_provider, scope_cluster, scope_agent, payload, request_id, correlation_id, location, claimed_by, claim_id, claimed_at, claim_expires_at, claim_used, attempts, idle_claims, error, finished_at, created_at, updated_at, discover_target, store_troubles, not_before, note, write_version, write_mark, handed_out, unrecorded, generates, claim_records, found_secret) FROM stdin;
fd9dc29f-b55e-4d25-b222-b8851dd8adf9	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [{"wrap_id": "2bab0cee-349d-4573-a21d-69b419065099", "key_name": "K"}], "generate": {"RANDOM": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "af8f944f-173f-4136-ab97-67a6842f35cc", "target_keys": ["K", "RANDOM"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "approved", "target_provider_type": "file", "target_provider_config": {}}	af8f944f-173f-4136-ab97-67a6842f35cc	af8f944f-173f-4136-ab97-67a6842f35cc	fileapproved	\N	\N	\N	\N	f	0	0	\N	\N	2026-12-27 00:09:31.45157+00	2026-12-27 00:09:31.45157+00	\N	0	\N	\N	\N	\N	f	f	t	f	f
2c621fee-061b-4d21-8455-d2d53c810ab2	patch	queued	{"provider": "file"}	file	\N	00000000-0000-0000-0000-000000000001	{"wraps": [], "remove": ["OLD"], "request_id": "eeda291e-40e2-4ed9-81e6-b3a40a67bbc4", "target_keys": ["OLD"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "removal", "target_provider_type": "file", "target_provider_config": {}}	eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	eeda291e-40e2-4ed9-81e6-b3a40a67bbc4	fileremoval	\N	\N	\N	\N	f	0	0	\N	\N	2026-12-27 00:09:31.978719+00	2026-12-27 00:09:31.978719+00	\N	0	\N	\N	\N	\N	f	f	t	f	f
19a11943-ef13-4592-9d35-3e161d309ed0	patch	queued	{"provider": "file"}	file	\N	\N	{"wraps": [{"wrap_id": "ae73cd30-1e28-47d9-b558-e3ad0eef884b", "key_name": "K"}], "request_id": "fa23379c-c7f1-43a4-87ae-b376a4f493a0", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "scheduled", "target_provider_type": "file", "target_provider_config": {}}	fa23379c-c7f1-43a4-87ae-b376a4f493a0	fa23379c-c7f1-43a4-87ae-b376a4f493a0	filescheduled	\N	\N	\N	\N	f	0	0	\N	\N	2026-12-27 01:39:32+00	2026-12-27 00:09:32.192018+00	\N	0	2026-12-27 01:39:32+00	\N	\N	\N	f	f	f	f	f
062d60a2-1f71-4ae5-8646-33787753adb1	patch	succeeded	{"provider": "vault"}	vault	\N	\N	{"wraps": [], "generate": {"K": {"length": 32, "alphabet": "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"}}, "request_id": "6eaa3ad5-c106-4255-a718-dd96c7d30b94", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "undone", "target_provider_type": "vault", "target_provider_config": {}}	6eaa3ad5-c106-4255-a718-dd96c7d30b94	6eaa3ad5-c106-4255-a718-dd96c7d30b94	vaultundone	73d48d4b-893a-45b3-9291-5ec8d52c5fe9	9711aca1-05cb-4d1c-9611-9c5826039585	2026-12-27 00:09:32.488985+00	\N	f	0	0	\N	2026-12-27 00:09:32.723443+00	2026-12-27 00:09:32.41995+00	2026-12-27 00:09:32.723443+00	\N	0	\N	\N	\N	\N	f	f	t	t	f
a2db9b41-306d-4614-949c-e9c03a9af259	patch	queued	{"provider": "vault"}	vault	\N	00000000-0000-0000-0000-000000000002	{"undo": {"executed_at": "2026-12-27T00:09:32.723443Z", "requested_at": "2026-12-27T00:09:32.343561Z", "version_after": "2", "version_before": "1"}, "wraps": [], "request_id": "b3b208aa-3b1d-4123-8583-9ea54b28fa9a", "target_keys": ["K"], "target_scope": {"project_id": "", "environment": ""}, "target_secret_ref": "undone", "target_provider_type": "vault", "target_provider_config": {}}	b3b208aa-3b1d-4123-8583-9ea54b28fa9a	b3b208aa-3b1d-4123-8583-9ea54b28fa9a	vaultundone	\N	\N	\N	\N	f	0	0	\N	\N	2026-12-27 00:09:33.407561+00	2026-12-27 00:09:33.407561+00	\N	0	\N	\N	\N	\N	f	f	t	f	f
\.
COPY public.totp_secrets (id, user_id, ciphertext, nonce, data_key_ciphertext, kms_key_id, confirmed_at, used_steps, created_at) FROM stdin;
\.
COPY public.user_identities (id, user_id, issuer, subject, created_at, groups, external_id) FROM stdin;
\.
COPY public.user_roles (id, user_id, role_id, scope, granted_by, granted_at, from_group) FROM stdin;
f115258f-eb4d-4ef5-b6ca-e067ece275de	56f9b8ec-7226-478d-a20b-a181c5e6828b	5b000000-0000-4000-8000-000000000001	{}	system	2026-12-27 00:09:19.573176+00	f
f0d15c3e-2c74-43b4-99f7-3fee74fd0141	6a450915-d8e8-4eee-ae07-161033a56bc9	5b000000-0000-4000-8000-000000000002	{}	system	2026-12-27 00:09:21.58774+00	f
b264e679-d897-42a8-b661-e5002b624dfc	e417da1c-8fd4-416b-b369-3714a6c01043	5b000000-0000-4000-8000-000000000003	{}	system	2026-12-27 00:09:23.012663+00	f
\.
COPY public.users (id, email, display_name, kind, password_hash, must_change_password, enabled, last_login_at, created_at, updated_at, second_factor, access_version) FROM stdin;
56f9b8ec-7226-478d-a20b-a181c5e6828b	admin@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$tQSLS9G8chG2eRS1+3Mjyw$wm3b4q1sbPoDyAJtiB7q9IVPMBh+z5g/sk0MA8bu7t0	f	t	2026-12-27 00:09:26.131596+00	2026-12-27 00:09:19.573176+00	2026-12-27 00:09:26.131596+00	f	59eceb80-3ade-4bbf-bd70-5af669794b61
6a450915-d8e8-4eee-ae07-161033a56bc9	approver@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$RmOKNf7AyPAuGlfzvbCowA$DRA0i2CXBXnSrxsCsV9FDc1A3AhU5MRnBAplkpRrxnQ	f	t	2026-12-27 00:09:28.065702+00	2026-12-27 00:09:21.58774+00	2026-12-27 00:09:28.065702+00	f	02785b39-58cd-4e41-bda7-a8d122164b3e
e417da1c-8fd4-416b-b369-3714a6c01043	developer@example.org		person	$argon2id$v=19$m=65536,t=3,p=1$yX/cMazgbkpTzX+amk4BFg$l5KubybY8GNaapovtTTt/tZD+sEVJ8TOnVuYkpwST6o	f	t	2026-12-27 00:09:29.621135+00	2026-12-27 00:09:23.012663+00	2026-12-27 00:09:29.621135+00	f	39901a75-bb9c-4f90-a890-8539f089556b
\.
COPY public.workflow_definitions (id, name, description, min_approvers, approver_role_id, wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, require_justification, allow_self_approval, notification_channels, is_default, enabled, is_system, revision, created_at, updated_at, looks_like_older, fresh_login_seconds, reveal_ttl_seconds, further_groups, remind_after_seconds, emergency_role_id, max_access_seconds) FROM stdin;
5b000000-0000-4000-8000-000000000011	standard	One approval by anybody who may approve.	1	\N	604800	3600	300	1209600	t	f	["email:approvers", "email:requester"]	t	t	t	2	2026-12-27 00:09:14.739595+00	2026-12-27 00:09:30.201568+00	f	0	\N	[]	0	\N	0
\.
SELECT pg_catalog.setval('public.audit_events_seq_seq', 41, true);
ALTER TABLE ONLY public.access_requests
    ADD CONSTRAINT access_requests_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_pkey PRIMARY KEY (request_id);
ALTER TABLE ONLY public.ending_roles
    ADD CONSTRAINT ending_roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.environment_targets
    ADD CONSTRAINT environment_targets_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.issued_deks
    ADD CONSTRAINT issued_deks_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY public.login_codes
    ADD CONSTRAINT login_codes_pkey PRIMARY KEY (code_hash);
ALTER TABLE ONLY public.login_counters
    ADD CONSTRAINT login_counters_pkey PRIMARY KEY (subject, place);
ALTER TABLE ONLY public.notification_outbox
    ADD CONSTRAINT notification_outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.notification_outbox
    ADD CONSTRAINT notification_outbox_request_id_event_channel_key UNIQUE (request_id, event, channel);
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_link_hash_key UNIQUE (link_hash);
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_pkey PRIMARY KEY (request_id, key_name);
ALTER TABLE ONLY public.policy_rules
    ADD CONSTRAINT policy_rules_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_name_key UNIQUE (name);
ALTER TABLE ONLY public.projects
    ADD CONSTRAINT projects_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.provider_logins
    ADD CONSTRAINT provider_logins_pkey PRIMARY KEY (state_hash);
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
ALTER TABLE ONLY public.roles_version
    ADD CONSTRAINT roles_version_pkey PRIMARY KEY (is_only);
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
    ADD CONSTRAINT scim_tokens_token_hash_key UNIQUE (token_hash);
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
ALTER TABLE ONLY public.secrets
    ADD CONSTRAINT secrets_place UNIQUE NULLS NOT DISTINCT (cluster_name, provider_type, secret_ref, kv_mount);
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_first_challenge_key UNIQUE (first_challenge);
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.signing_secrets
    ADD CONSTRAINT signing_secrets_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_issuer_subject_key UNIQUE (issuer, subject);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_user_id_issuer_key UNIQUE (user_id, issuer);
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_pkey PRIMARY KEY (id);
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
CREATE INDEX access_requests_by_status ON public.access_requests USING btree (status, created_at DESC, id DESC);
CREATE INDEX access_requests_by_type ON public.access_requests USING btree (type, created_at DESC, id DESC);
CREATE INDEX access_requests_changes ON public.access_requests USING btree (effective_ref, created_at) WHERE ((type = 'patch'::text) AND (status = 'executed'::text));
CREATE INDEX access_requests_newest ON public.access_requests USING btree (created_at DESC, id DESC);
CREATE INDEX access_requests_open ON public.access_requests USING btree (effective_ref) WHERE ((type = 'patch'::text) AND (status = ANY (ARRAY['pending'::text, 'approved'::text])));
CREATE INDEX access_requests_to_expire ON public.access_requests USING btree (expires_at) WHERE (status = ANY (ARRAY['pending'::text, 'approved'::text]));
CREATE INDEX agents_by_creation ON public.agents USING btree (created_at, id);
CREATE UNIQUE INDEX agents_by_look ON public.agents USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX api_tokens_by_user ON public.api_tokens USING btree (user_id, created_at);
CREATE UNIQUE INDEX argocd_endpoints_by_look ON public.argocd_endpoints USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND (deleted_at IS NULL));
CREATE UNIQUE INDEX argocd_endpoints_live_name ON public.argocd_endpoints USING btree (name) WHERE (deleted_at IS NULL);
CREATE INDEX audit_events_by_action ON public.audit_events USING btree (action, occurred_at DESC, id DESC);
CREATE INDEX audit_events_by_actor ON public.audit_events USING btree (actor, occurred_at DESC, id DESC) INCLUDE (action);
CREATE INDEX audit_events_by_correlation ON public.audit_events USING btree (correlation_id, occurred_at DESC, id DESC);
CREATE INDEX audit_events_by_resource ON public.audit_events USING btree (resource, occurred_at DESC, id DESC);
CREATE INDEX audit_events_in_order ON public.audit_events USING btree (xid, seq);
CREATE INDEX audit_events_newest ON public.audit_events USING btree (occurred_at DESC, id DESC);
CREATE INDEX call_rates_by_end ON public.call_rates USING btree (full_at);
CREATE INDEX emergencies_open ON public.emergencies USING btree (request_id) WHERE (reviewed_at IS NULL);
CREATE INDEX ending_roles_by_role ON public.ending_roles USING btree (role_id);
CREATE INDEX ending_roles_oldest ON public.ending_roles USING btree (granted_at, id);
CREATE UNIQUE INDEX ending_roles_once ON public.ending_roles USING btree (user_id, role_id, public.sb_scope_key(scope));
CREATE INDEX environment_targets_by_environment ON public.environment_targets USING btree (environment_id);
CREATE UNIQUE INDEX environment_targets_claim_once ON public.environment_targets USING btree (provider_type, COALESCE(cluster_name, ''::text), COALESCE(kv_mount, ''::text), secret_ref_prefix);
CREATE UNIQUE INDEX environments_by_look ON public.environments USING btree (project_id, public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX failed_attempts_by_minute ON public.failed_attempts USING btree (minute);
CREATE INDEX gitops_app_mappings_by_name ON public.gitops_app_mappings USING btree (application_name, id) WHERE (deleted_at IS NULL);
CREATE UNIQUE INDEX gitops_app_mappings_once ON public.gitops_app_mappings USING btree (argocd_endpoint_id, application_name, application_namespace, provider_type, secret_ref_prefix, cluster_name, project_id, environment) NULLS NOT DISTINCT WHERE (deleted_at IS NULL);
CREATE INDEX gitops_observations_to_end ON public.gitops_observations USING btree (timeout_at) WHERE (polling_state = ANY (ARRAY['queued'::text, 'active'::text]));
CREATE INDEX gitops_observations_to_poll ON public.gitops_observations USING btree (last_polled_at NULLS FIRST, created_at, id) WHERE (polling_state = ANY (ARRAY['queued'::text, 'active'::text]));
CREATE INDEX group_roles_by_role ON public.group_roles USING btree (role_id);
CREATE UNIQUE INDEX group_roles_once ON public.group_roles USING btree (group_name, role_id, public.sb_scope_key(scope));
CREATE INDEX idempotency_keys_by_expiry ON public.idempotency_keys USING btree (expires_at);
CREATE INDEX issued_deks_by_expiry ON public.issued_deks USING btree (expires_at);
CREATE INDEX login_codes_by_end ON public.login_codes USING btree (expires_at);
CREATE INDEX login_counters_by_age ON public.login_counters USING btree (last_attempt_at);
CREATE INDEX notification_outbox_by_receiver ON public.notification_outbox USING btree (receiver, attempts, next_attempt_at) WHERE (finished_at IS NULL);
CREATE INDEX notification_outbox_by_requester ON public.notification_outbox USING btree (requester_id, channel, turn_at) WHERE (finished_at IS NULL);
CREATE INDEX notification_outbox_by_turn ON public.notification_outbox USING btree (receiver, attempts, turn_at) WHERE (finished_at IS NULL);
CREATE INDEX notification_outbox_done ON public.notification_outbox USING btree (finished_at) WHERE (finished_at IS NOT NULL);
CREATE INDEX notification_outbox_due ON public.notification_outbox USING btree (next_attempt_at) WHERE (finished_at IS NULL);
CREATE INDEX notification_outbox_reminders ON public.notification_outbox USING btree (actor_id, created_at) WHERE (topic = 'waiting'::text);
CREATE INDEX open_asks_by_user ON public.open_asks USING btree (user_id) WHERE (user_id IS NOT NULL);
CREATE UNIQUE INDEX policy_rules_by_look ON public.policy_rules USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX policy_rules_by_workflow ON public.policy_rules USING btree (workflow_id);
CREATE INDEX policy_rules_in_order ON public.policy_rules USING btree (priority DESC, created_at, id);
CREATE UNIQUE INDEX policy_rules_name ON public.policy_rules USING btree (name);
CREATE UNIQUE INDEX projects_by_look ON public.projects USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX provider_logins_by_end ON public.provider_logins USING btree (expires_at);
CREATE INDEX refresh_tokens_by_time ON public.refresh_tokens USING btree (due_at);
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
CREATE INDEX secrets_in_order ON public.secrets USING btree (cluster_name, secret_ref, id) INCLUDE (kv_mount);
CREATE INDEX security_keys_of_secret ON public.security_keys USING btree (totp_secret_id);
CREATE INDEX sessions_by_expiry ON public.sessions USING btree (expires_at);
CREATE INDEX sessions_live_by_provider ON public.sessions USING btree (provider_session) WHERE ((revoked_at IS NULL) AND (provider_session IS NOT NULL));
CREATE INDEX sessions_live_by_user ON public.sessions USING btree (user_id) WHERE (revoked_at IS NULL);
CREATE INDEX sync_jobs_by_agent ON public.sync_jobs USING btree (claimed_by) WHERE (status = 'claimed'::text);
CREATE INDEX sync_jobs_by_claimer ON public.sync_jobs USING btree (claimed_by, created_at DESC, id DESC) WHERE (claimed_by IS NOT NULL);
CREATE INDEX sync_jobs_by_discover_target ON public.sync_jobs USING btree (discover_target, created_at DESC) WHERE (discover_target IS NOT NULL);
CREATE INDEX sync_jobs_by_request ON public.sync_jobs USING btree (request_id) WHERE (request_id IS NOT NULL);
CREATE INDEX sync_jobs_by_status ON public.sync_jobs USING btree (status, created_at DESC, id DESC);
CREATE INDEX sync_jobs_by_type ON public.sync_jobs USING btree (job_type, created_at DESC, id DESC);
CREATE INDEX sync_jobs_by_type_and_status ON public.sync_jobs USING btree (job_type, status);
CREATE INDEX sync_jobs_held_back ON public.sync_jobs USING btree (location) WHERE ((status = 'queued'::text) AND ((not_before IS NOT NULL) OR (write_version IS NOT NULL) OR generates));
CREATE INDEX sync_jobs_lanes ON public.sync_jobs USING btree (public.sb_job_lane(scope_provider, scope_cluster, scope_agent, payload, job_type, generates, write_version) COLLATE "C", created_at, id) WHERE (status = 'queued'::text);
CREATE INDEX sync_jobs_leases ON public.sync_jobs USING btree (claim_expires_at) WHERE (status = 'claimed'::text);
CREATE INDEX sync_jobs_newest ON public.sync_jobs USING btree (created_at DESC, id DESC);
CREATE UNIQUE INDEX sync_jobs_one_claim_per_location ON public.sync_jobs USING btree (location) WHERE ((status = 'claimed'::text) AND (job_type = 'patch'::text));
CREATE UNIQUE INDEX sync_jobs_one_live_per_discover_target ON public.sync_jobs USING btree (discover_target) WHERE (status = ANY (ARRAY['queued'::text, 'claimed'::text]));
CREATE UNIQUE INDEX sync_jobs_one_live_per_request ON public.sync_jobs USING btree (request_id) WHERE (status = ANY (ARRAY['queued'::text, 'claimed'::text]));
CREATE INDEX user_identities_by_external_id ON public.user_identities USING btree (issuer, external_id);
CREATE INDEX user_roles_by_role ON public.user_roles USING btree (role_id);
CREATE INDEX user_roles_by_user ON public.user_roles USING btree (user_id, granted_at);
CREATE INDEX user_roles_oldest ON public.user_roles USING btree (granted_at, id);
CREATE UNIQUE INDEX user_roles_once ON public.user_roles USING btree (user_id, role_id, public.sb_scope_key(scope));
CREATE INDEX users_oldest ON public.users USING btree (created_at, id);
CREATE UNIQUE INDEX workflow_definitions_by_look ON public.workflow_definitions USING btree (public.sb_name_key(name)) WHERE ((NOT looks_like_older) AND true);
CREATE INDEX workflow_definitions_by_role ON public.workflow_definitions USING btree (approver_role_id);
CREATE UNIQUE INDEX workflow_definitions_one_default ON public.workflow_definitions USING btree (is_default) WHERE is_default;
CREATE TRIGGER access_requests_add_environment_type BEFORE INSERT ON public.access_requests FOR EACH ROW WHEN (((new.environment IS NOT NULL) AND (new.environment_type IS NULL))) EXECUTE FUNCTION public.sb_add_environment_type();
CREATE TRIGGER access_requests_all_groups BEFORE UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((old.status = 'pending'::text) AND (new.status = 'approved'::text) AND (new.further_groups <> '[]'::jsonb))) EXECUTE FUNCTION public.sb_wait_for_all_groups();
CREATE TRIGGER access_requests_all_values BEFORE UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.status = 'approved'::text) AND (new.asked_values <> '[]'::jsonb))) EXECUTE FUNCTION public.sb_wait_for_values();
CREATE TRIGGER access_requests_approve_later BEFORE UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.not_before > now()) AND (old.status = 'pending'::text) AND (new.status = 'approved'::text))) EXECUTE FUNCTION public.sb_expire_later();
CREATE TRIGGER access_requests_expire_later BEFORE INSERT ON public.access_requests FOR EACH ROW WHEN ((new.not_before > now())) EXECUTE FUNCTION public.sb_expire_later();
CREATE TRIGGER access_requests_further_look BEFORE UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.access_request_id IS NOT NULL) AND (old.status = 'pending'::text) AND (new.status = 'approved'::text))) EXECUTE FUNCTION public.sb_guard_further_look();
CREATE CONSTRAINT TRIGGER access_requests_hold AFTER INSERT OR UPDATE OF status ON public.access_requests DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (((new.not_before > now()) AND (new.status = ANY (ARRAY['pending'::text, 'approved'::text])))) EXECUTE FUNCTION public.sb_hold_until_later();
CREATE TRIGGER access_requests_notify_change AFTER UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.notification_channels <> '[]'::jsonb) AND (old.status <> new.status) AND (new.status = ANY (ARRAY['approved'::text, 'rejected'::text, 'executed'::text, 'failed'::text, 'expired'::text])))) EXECUTE FUNCTION public.sb_notify_of_request();
CREATE TRIGGER access_requests_notify_submit AFTER INSERT ON public.access_requests FOR EACH ROW WHEN ((new.notification_channels <> '[]'::jsonb)) EXECUTE FUNCTION public.sb_notify_of_request();
CREATE TRIGGER access_requests_notify_withdrawal AFTER UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((new.notification_channels <> '[]'::jsonb) AND (old.status <> new.status) AND (new.status = 'cancelled'::text))) EXECUTE FUNCTION public.sb_notify_of_withdrawal();
CREATE TRIGGER access_requests_remind AFTER INSERT ON public.access_requests FOR EACH ROW WHEN (((new.remind_after_seconds > 0) AND (new.min_approvers > 0))) EXECUTE FUNCTION public.sb_plan_reminder();
CREATE TRIGGER access_requests_tell_correction AFTER INSERT ON public.access_requests FOR EACH ROW WHEN ((new.corrects_id IS NOT NULL)) EXECUTE FUNCTION public.sb_tell_correction_once();
CREATE TRIGGER access_requests_touch BEFORE UPDATE ON public.access_requests FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER access_requests_which_votes_counted AFTER UPDATE OF status ON public.access_requests FOR EACH ROW WHEN (((old.status = 'pending'::text) AND (new.status <> 'pending'::text))) EXECUTE FUNCTION public.sb_keep_which_votes_counted();
CREATE TRIGGER access_requests_with_groups BEFORE INSERT ON public.access_requests FOR EACH ROW WHEN ((new.further_groups IS NULL)) EXECUTE FUNCTION public.sb_refuse_without_groups();
CREATE TRIGGER agents_touch BEFORE UPDATE ON public.agents FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER approvals_after_values BEFORE INSERT ON public.approvals FOR EACH ROW EXECUTE FUNCTION public.sb_refuse_early_vote();
CREATE TRIGGER approvals_of_access BEFORE INSERT ON public.approvals FOR EACH ROW WHEN (((new.decision = 'approve'::text) AND (NOT new.knows_access))) EXECUTE FUNCTION public.sb_refuse_approval_of_unseen_access();
CREATE TRIGGER argocd_endpoints_pass_on_look AFTER UPDATE OF deleted_at ON public.argocd_endpoints FOR EACH ROW WHEN (((old.deleted_at IS NULL) AND (new.deleted_at IS NOT NULL) AND (NOT old.looks_like_older))) EXECUTE FUNCTION public.sb_pass_on_look('AND t.deleted_at IS NULL');
CREATE TRIGGER argocd_endpoints_touch BEFORE UPDATE ON public.argocd_endpoints FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER audit_events_no_change BEFORE DELETE OR UPDATE ON public.audit_events FOR EACH ROW EXECUTE FUNCTION public.sb_refuse_change();
CREATE TRIGGER audit_events_no_truncate BEFORE TRUNCATE ON public.audit_events FOR EACH STATEMENT EXECUTE FUNCTION public.sb_refuse_change();
CREATE TRIGGER environments_pass_on_look AFTER DELETE ON public.environments FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('AND t.project_id = $1.project_id');
CREATE TRIGGER environments_touch BEFORE UPDATE ON public.environments FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER gitops_app_mappings_touch BEFORE UPDATE ON public.gitops_app_mappings FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER gitops_observations_touch BEFORE UPDATE ON public.gitops_observations FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER notification_outbox_after_values BEFORE INSERT ON public.notification_outbox FOR EACH ROW WHEN ((new.event = 'submitted'::text)) EXECUTE FUNCTION public.sb_ask_after_values();
CREATE TRIGGER notification_outbox_gone BEFORE INSERT ON public.notification_outbox FOR EACH ROW EXECUTE FUNCTION public.sb_leave_out_gone_channel();
CREATE TRIGGER notification_outbox_hide BEFORE INSERT OR UPDATE OF next_attempt_at ON public.notification_outbox FOR EACH ROW WHEN (((new.event IS NULL) AND (new.next_attempt_at <> 'infinity'::timestamp with time zone))) EXECUTE FUNCTION public.sb_hide_from_older_servers();
CREATE TRIGGER notification_outbox_turn BEFORE INSERT ON public.notification_outbox FOR EACH ROW EXECUTE FUNCTION public.sb_take_turn();
CREATE TRIGGER policy_rules_touch BEFORE UPDATE ON public.policy_rules FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER projects_touch BEFORE UPDATE ON public.projects FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER roles_in_use BEFORE DELETE ON public.roles FOR EACH ROW EXECUTE FUNCTION public.sb_keep_role_in_use();
CREATE TRIGGER roles_new_version AFTER UPDATE OF id, name, permissions ON public.roles FOR EACH STATEMENT EXECUTE FUNCTION public.sb_roles_have_changed();
CREATE TRIGGER roles_of_groups BEFORE DELETE ON public.roles FOR EACH ROW EXECUTE FUNCTION public.sb_keep_role_of_group();
CREATE TRIGGER roles_pass_on_look AFTER DELETE ON public.roles FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('');
CREATE TRIGGER roles_touch BEFORE UPDATE ON public.roles FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER scim_groups_touch BEFORE UPDATE ON public.scim_groups FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER scim_users_touch BEFORE UPDATE ON public.scim_users FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER secret_wraps_within_access BEFORE INSERT OR UPDATE OF expires_at, consumed_by_user ON public.secret_wraps FOR EACH ROW EXECUTE FUNCTION public.sb_keep_value_within_access();
CREATE TRIGGER sync_jobs_complete_patch BEFORE INSERT ON public.sync_jobs FOR EACH ROW WHEN ((new.job_type = 'patch'::text)) EXECUTE FUNCTION public.sb_complete_patch_job();
CREATE TRIGGER sync_jobs_touch BEFORE UPDATE ON public.sync_jobs FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
CREATE TRIGGER user_roles_new_version AFTER INSERT OR DELETE OR UPDATE ON public.user_roles FOR EACH ROW EXECUTE FUNCTION public.sb_grant_has_changed();
CREATE TRIGGER user_roles_truncated AFTER TRUNCATE ON public.user_roles FOR EACH STATEMENT EXECUTE FUNCTION public.sb_roles_have_changed();
CREATE CONSTRAINT TRIGGER users_end_links AFTER UPDATE OF enabled ON public.users DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((old.enabled AND (NOT new.enabled))) EXECUTE FUNCTION public.sb_end_links();
CREATE CONSTRAINT TRIGGER users_stop_accesses AFTER UPDATE OF enabled ON public.users DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((old.enabled AND (NOT new.enabled))) EXECUTE FUNCTION public.sb_stop_accesses_of_disabled();
CREATE TRIGGER users_touch BEFORE UPDATE ON public.users FOR EACH ROW EXECUTE FUNCTION public.sb_touch_user();
CREATE TRIGGER workflow_definitions_pass_on_look AFTER DELETE ON public.workflow_definitions FOR EACH ROW WHEN ((NOT old.looks_like_older)) EXECUTE FUNCTION public.sb_pass_on_look('');
CREATE TRIGGER workflow_definitions_touch BEFORE UPDATE ON public.workflow_definitions FOR EACH ROW EXECUTE FUNCTION public.sb_touch_updated_at();
ALTER TABLE ONLY public.access_requests
    ADD CONSTRAINT access_requests_requester_id_fkey FOREIGN KEY (requester_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_approver_id_fkey FOREIGN KEY (approver_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.approvals
    ADD CONSTRAINT approvals_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.argocd_endpoints
    ADD CONSTRAINT argocd_endpoints_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_reviewer_id_fkey FOREIGN KEY (reviewer_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.ending_roles
    ADD CONSTRAINT ending_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES public.roles(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.ending_roles
    ADD CONSTRAINT ending_roles_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.environment_targets
    ADD CONSTRAINT environment_targets_environment_id_fkey FOREIGN KEY (environment_id) REFERENCES public.environments(id) ON DELETE CASCADE;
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
ALTER TABLE ONLY public.issued_deks
    ADD CONSTRAINT issued_deks_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.login_codes
    ADD CONSTRAINT login_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.notification_outbox
    ADD CONSTRAINT notification_outbox_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.open_asks
    ADD CONSTRAINT open_asks_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.policy_rules
    ADD CONSTRAINT policy_rules_workflow_id_fkey FOREIGN KEY (workflow_id) REFERENCES public.workflow_definitions(id) ON DELETE RESTRICT;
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
ALTER TABLE ONLY public.security_keys
    ADD CONSTRAINT security_keys_totp_secret_id_fkey FOREIGN KEY (totp_secret_id) REFERENCES public.totp_secrets(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_claimed_by_fkey FOREIGN KEY (claimed_by) REFERENCES public.agents(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.sync_jobs
    ADD CONSTRAINT sync_jobs_request_id_fkey FOREIGN KEY (request_id) REFERENCES public.access_requests(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.totp_secrets
    ADD CONSTRAINT totp_secrets_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_identities
    ADD CONSTRAINT user_identities_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES public.roles(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_approver_role_id_fkey FOREIGN KEY (approver_role_id) REFERENCES public.roles(id) ON DELETE RESTRICT;
ALTER TABLE ONLY public.workflow_definitions
    ADD CONSTRAINT workflow_definitions_emergency_role_id_fkey FOREIGN KEY (emergency_role_id) REFERENCES public.roles(id);
