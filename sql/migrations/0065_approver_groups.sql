-- The groups of approvers after the first one: [{"role_id", "role_name", "min_approvers"}]. Roles keep their names.
ALTER TABLE workflow_definitions ADD COLUMN further_groups jsonb NOT NULL DEFAULT '[]'
    CHECK (jsonb_array_length(further_groups) <= 2 AND (min_approvers > 0 OR further_groups = '[]'));
-- NULL if a server of the version before has stored the request.
ALTER TABLE access_requests ADD COLUMN further_groups jsonb;
-- sb_voter_groups at the time when a request with further groups stopped waiting.
ALTER TABLE approvals ADD COLUMN counted_for integer;

-- All groups of a request. A set of groups is the sum of their flags. Without a role, the first group is everybody who may approve.
CREATE FUNCTION sb_groups(request access_requests) RETURNS TABLE (flag integer, role_id uuid, role_name text, needed integer)
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT 1, request.approver_role_id, request.approver_role_name, request.min_approvers
    UNION ALL
    SELECT 1 << further.place::integer, (further.one ->> 'role_id')::uuid, further.one ->> 'role_name',
           (further.one ->> 'min_approvers')::integer
    FROM jsonb_array_elements(request.further_groups) WITH ORDINALITY AS further (one, place)
    $$;

-- Who may vote: the groups for which a vote of this user counts now, or 0. The voter is an enabled person, and not the requester unless
-- the snapshot allows it. Grants that cover the request give secret.approve and the role of the group.
CREATE FUNCTION sb_voter_groups(request access_requests, voter uuid) RETURNS integer
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
        one record;
        flags integer := 0;
    BEGIN
        IF ((request.allow_self_approval OR voter <> request.requester_id)
            AND EXISTS (SELECT FROM users u WHERE u.id = voter AND u.enabled AND u.kind = 'person')
            AND EXISTS (
                SELECT FROM user_roles g JOIN roles r ON r.id = g.role_id
                WHERE g.user_id = voter AND jsonb_exists(r.permissions, 'secret.approve')
                  AND (g.scope = '{}' OR sb_scope_covers(g.scope, request)))) IS NOT TRUE THEN
            RETURN 0;
        END IF;
        IF request.approver_role_id IS NULL AND coalesce(request.further_groups, '[]') = '[]' THEN
            RETURN 1;
        END IF;
        FOR one IN SELECT * FROM sb_groups(request) LOOP
            IF one.role_id IS NULL OR EXISTS (
                SELECT FROM user_roles g
                WHERE g.user_id = voter AND g.role_id = one.role_id AND (g.scope = '{}' OR sb_scope_covers(g.scope, request))) THEN
                flags := flags | one.flag;
            END IF;
        END LOOP;
        RETURN flags;
    END $$;

CREATE OR REPLACE FUNCTION sb_may_vote(request access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$ SELECT sb_voter_groups(request, voter) <> 0 $$;

-- The groups of each approval that counts: now for a pending request, otherwise as at the time of the decision.
CREATE FUNCTION sb_approvals(request access_requests) RETURNS integer[]
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN ARRAY(
            SELECT CASE WHEN request.status = 'pending' THEN sb_voter_groups(request, a.approver_id)
                        ELSE coalesce(a.counted_for, a.counted::integer) END
            FROM approvals a WHERE a.request_id = request.id AND a.decision = 'approve');
    END $$;

-- The rule of the quorum: for every combination of groups, there are at least as many different voters from them as their numbers add up
-- to. By Hall's theorem, each place can then go to a voter of its own. `voters` has the groups of each voter. `missing` is the number of
-- places that stay empty, and `flags` are the groups from which one more voter would fill one.
CREATE FUNCTION sb_shortfall(request access_requests, voters integer[], OUT missing integer, OUT flags integer)
    LANGUAGE plpgsql IMMUTABLE
    SET plan_cache_mode = force_generic_plan
    AS $$ BEGIN
        SELECT (SELECT coalesce(sum(g.needed), 0) FROM sb_groups(request) g WHERE g.flag & combination <> 0)
               - (SELECT count(*) FROM unnest(voters) AS voter WHERE voter & combination <> 0), combination
        INTO missing, flags
        FROM generate_series(0, 7) AS combination
        ORDER BY 1 DESC, 2
        LIMIT 1;
    END $$;

-- Whether a pending request may become approved.
CREATE FUNCTION sb_is_complete(request access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (sb_shortfall(request, sb_approvals(request))).missing = 0;
    END $$;

-- Those who have the role for this request. Without a role: those who have secret.approve for it. Not all of them may vote.
CREATE FUNCTION sb_role_holders(request access_requests, wanted uuid) RETURNS TABLE (user_id uuid)
    LANGUAGE sql STABLE
    AS $$
    SELECT g.user_id FROM user_roles g JOIN roles r ON r.id = g.role_id
    WHERE CASE WHEN wanted IS NULL THEN jsonb_exists(r.permissions, 'secret.approve') ELSE r.id = wanted END
      AND sb_scope_covers(g.scope, request)
    GROUP BY g.user_id
    $$;

-- As in 0051, with up to `most` people of each group, so that a large group cannot crowd out a small one.
CREATE OR REPLACE FUNCTION sb_some_approvers(request access_requests, most integer) RETURNS SETOF uuid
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

-- How far each group is, for people to read. `people` are some of those who can still vote for an open group of a pending request: up to
-- `most_named`, and enough to tell whether the request can be completed. `unreachable` are the groups for which there are too few.
CREATE FUNCTION sb_quorum(request access_requests, most_named integer) RETURNS jsonb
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

-- As in 0031, with the groups.
CREATE OR REPLACE FUNCTION sb_keep_which_votes_counted() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        UPDATE approvals a SET counted = false
        WHERE a.request_id = NEW.id AND NOT sb_may_vote(NEW, a.approver_id);
        IF NEW.further_groups <> '[]' THEN
            UPDATE approvals a SET counted_for = sb_voter_groups(NEW, a.approver_id) WHERE a.request_id = NEW.id;
        END IF;
        RETURN NULL;
    END $$;

-- Servers of the version before know the first group only. When they would approve too early, the row stays as it is. To them that is a
-- request that needs more votes, so they keep the vote and queue no job.
CREATE FUNCTION sb_wait_for_all_groups() RETURNS trigger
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
CREATE TRIGGER access_requests_all_groups BEFORE UPDATE OF status ON access_requests
    FOR EACH ROW WHEN (OLD.status = 'pending' AND NEW.status = 'approved' AND NEW.further_groups <> '[]')
    EXECUTE FUNCTION sb_wait_for_all_groups();

-- They would store a request without the further groups of its workflow. They answer this class of errors with 503, and clients try again.
CREATE FUNCTION sb_refuse_without_groups() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        IF EXISTS (SELECT FROM workflow_definitions w WHERE w.id = NEW.workflow_id AND w.further_groups <> '[]') THEN
            RAISE insufficient_resources USING MESSAGE = 'This server is too old for workflows with several groups. Upgrade it.';
        END IF;
        RETURN NEW;
    END $$;
CREATE TRIGGER access_requests_with_groups BEFORE INSERT ON access_requests
    FOR EACH ROW WHEN (NEW.further_groups IS NULL)
    EXECUTE FUNCTION sb_refuse_without_groups();

-- And they would delete the role of a further group.
CREATE FUNCTION sb_keep_role_of_group() RETURNS trigger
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
CREATE TRIGGER roles_of_groups BEFORE DELETE ON roles FOR EACH ROW EXECUTE FUNCTION sb_keep_role_of_group();
