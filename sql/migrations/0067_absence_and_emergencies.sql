-- Grants with an end. They are not in user_roles, because servers of the version before would honour them for ever, count them as
-- administrators, and let their holders hand them on. To those servers, these grants do not exist.
CREATE TABLE ending_roles (
    id         uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    user_id    uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    role_id    uuid NOT NULL REFERENCES roles (id) ON DELETE CASCADE,
    scope      jsonb NOT NULL DEFAULT '{}' CHECK (jsonb_typeof(scope) = 'object'),
    granted_by text NOT NULL DEFAULT '',
    granted_at timestamptz NOT NULL DEFAULT now(),
    ends_at    timestamptz NOT NULL
);
CREATE UNIQUE INDEX ending_roles_once ON ending_roles (user_id, role_id, sb_scope_key(scope));
CREATE INDEX ending_roles_by_role ON ending_roles (role_id);
CREATE INDEX ending_roles_oldest ON ending_roles (granted_at, id);

-- All grants that hold now. The time is that of the statement, because its transaction may have waited for a lock.
CREATE VIEW held_roles AS SELECT * FROM (
    SELECT id, user_id, role_id, scope, granted_by, granted_at, from_group, NULL::timestamptz AS ends_at FROM user_roles
    UNION ALL
    SELECT id, user_id, role_id, scope, granted_by, granted_at, false, ends_at FROM ending_roles) AS granted
    -- With this condition inside the union, PostgreSQL could use no index for a join with the view.
    WHERE ends_at IS NULL OR ends_at > statement_timestamp();

-- These two are as in 0065, with held_roles.
CREATE OR REPLACE FUNCTION sb_voter_groups(request access_requests, voter uuid) RETURNS integer
    LANGUAGE plpgsql STABLE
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

CREATE OR REPLACE FUNCTION sb_role_holders(request access_requests, wanted uuid) RETURNS TABLE (user_id uuid)
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN QUERY
        SELECT g.user_id FROM held_roles g JOIN roles r ON r.id = g.role_id
        WHERE CASE WHEN wanted IS NULL THEN jsonb_exists(r.permissions, 'secret.approve') ELSE r.id = wanted END
          AND sb_scope_covers(g.scope, request)
        GROUP BY g.user_id;
    END $$;

ALTER TABLE workflow_definitions
    ADD COLUMN remind_after_seconds bigint NOT NULL DEFAULT 0,
    ADD COLUMN emergency_role_id uuid REFERENCES roles (id);
-- A request that a server of the version before has stored has no reminder and no emergency role.
ALTER TABLE access_requests
    ADD COLUMN remind_after_seconds bigint NOT NULL DEFAULT 0,
    ADD COLUMN emergency_role_id uuid,
    ADD COLUMN emergency_role_name text NOT NULL DEFAULT '',
    -- It has a row in emergencies.
    ADD COLUMN is_emergency boolean NOT NULL DEFAULT false;

-- Requests of which nobody has been reminded yet. The transaction that queues the messages deletes the row.
CREATE TABLE request_reminders (
    request_id uuid PRIMARY KEY REFERENCES access_requests (id) ON DELETE CASCADE,
    due_at     timestamptz NOT NULL
);
CREATE INDEX request_reminders_due ON request_reminders (due_at);
CREATE INDEX notification_outbox_reminders ON notification_outbox (actor_id, created_at) WHERE topic = 'waiting';
CREATE FUNCTION sb_plan_reminder() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        INSERT INTO request_reminders VALUES (NEW.id, now() + NEW.remind_after_seconds * interval '1 second');
        RETURN NULL;
    END $$;
CREATE TRIGGER access_requests_remind AFTER INSERT ON access_requests
    FOR EACH ROW WHEN (NEW.remind_after_seconds > 0 AND NEW.min_approvers > 0) EXECUTE FUNCTION sb_plan_reminder();

-- Everybody who may vote.
CREATE FUNCTION sb_all_voters(request access_requests) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN QUERY
        SELECT h.user_id
        FROM (SELECT DISTINCT each.user_id FROM sb_groups(request) g, sb_role_holders(request, g.role_id) AS each) AS h
        WHERE sb_may_vote(request, h.user_id);
    END $$;

-- Whether the request waits for this person: they have not voted, and their approval would fill a place.
CREATE FUNCTION sb_waits_for(request access_requests, voter uuid) RETURNS boolean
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

CREATE TABLE emergencies (
    request_id     uuid PRIMARY KEY REFERENCES access_requests (id) ON DELETE CASCADE,
    user_id        uuid NOT NULL REFERENCES users (id),
    reason         text NOT NULL,
    created_at     timestamptz NOT NULL DEFAULT now(),
    reviewer_id    uuid REFERENCES users (id) CHECK (reviewer_id <> user_id),
    review_comment text,
    reviewed_at    timestamptz,
    CHECK (num_nulls(reviewer_id, review_comment, reviewed_at) IN (0, 3))
);
CREATE INDEX emergencies_open ON emergencies (request_id) WHERE reviewed_at IS NULL;

-- An enabled person with a grant of the emergency role that covers the request. Without a role, that is nobody.
CREATE FUNCTION sb_may_use_emergency(request access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM held_roles g JOIN users u ON u.id = g.user_id
                       WHERE g.user_id = person AND g.role_id = request.emergency_role_id AND sb_scope_covers(g.scope, request)
                         AND u.enabled AND u.kind = 'person');
    END $$;

-- Whether the person can close an open review: a voter who has neither made the request nor approved it in the emergency.
CREATE FUNCTION sb_may_review(request access_requests, person uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN person <> request.requester_id
           AND EXISTS (SELECT FROM emergencies e WHERE e.request_id = request.id AND e.reviewed_at IS NULL AND e.user_id <> person)
           AND sb_may_vote(request, person);
    END $$;

-- The emergency of a request as the API has it, with up to `most_named` people who can close its review.
CREATE FUNCTION sb_emergency(request access_requests, most_named integer) RETURNS jsonb
    LANGUAGE plpgsql STABLE SET timezone = 'UTC'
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

-- The flag is set only in the transaction that approves the request.
CREATE OR REPLACE FUNCTION sb_is_complete(request access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN request.is_emergency IS TRUE OR (sb_shortfall(request, sb_approvals(request))).missing = 0;
    END $$;

-- Emergency roles of workflows and of the requests that could still use them.
CREATE FUNCTION sb_is_emergency_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM workflow_definitions w WHERE w.emergency_role_id = wanted)
            OR EXISTS (SELECT FROM access_requests r WHERE r.status = 'pending' AND r.emergency_role_id = wanted);
    END $$;

-- Without the role of its approvers, nobody could close a review.
CREATE FUNCTION sb_is_reviewer_role(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM emergencies e JOIN access_requests r ON r.id = e.request_id
                       WHERE e.reviewed_at IS NULL
                         AND (r.approver_role_id = wanted OR r.further_groups @> jsonb_build_array(jsonb_build_object('role_id', wanted))));
    END $$;

-- Servers of the version before would delete such roles, and those that only grants with an end have. They answer this class of errors
-- with 503.
CREATE FUNCTION sb_keep_role_in_use() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$ BEGIN
        IF sb_is_emergency_role(OLD.id) OR sb_is_reviewer_role(OLD.id)
           OR EXISTS (SELECT FROM held_roles g WHERE g.role_id = OLD.id AND g.ends_at IS NOT NULL) THEN
            RAISE insufficient_resources USING MESSAGE = 'This role is in use, and this server is too old to know it.';
        END IF;
        RETURN OLD;
    END $$;
CREATE TRIGGER roles_in_use BEFORE DELETE ON roles FOR EACH ROW EXECUTE FUNCTION sb_keep_role_in_use();
