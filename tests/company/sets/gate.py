"""Triggers that pause the servers' transactions, and that check each commit.

With a closed gate, the first transaction that changes a set waits there with its locks. A second one then overlaps it on any machine.
"""

import json
import subprocess

from harness import ProgramError, start

# A transaction can be paused after it adds a secret, after its second change to a request, or just before it commits. At `first commit`,
# only one transaction is paused, so that another can overtake it.
PLACES = {"secret": 1, "midway": 2, "commit": 3, "first commit": 4}

TRIGGERS = f"""
CREATE FUNCTION pause_at_secret() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    PERFORM pg_advisory_xact_lock_shared(7, {PLACES["secret"]});
    RETURN NULL;
END $$;
CREATE TRIGGER pause_at_secret AFTER INSERT ON secrets FOR EACH ROW EXECUTE FUNCTION pause_at_secret();

CREATE FUNCTION pause_midway() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    IF current_setting('gate.has_changed', true) = 'yes' THEN
        PERFORM pg_advisory_xact_lock_shared(7, {PLACES["midway"]});
    END IF;
    PERFORM set_config('gate.has_changed', 'yes', true);
    RETURN NULL;
END $$;
CREATE TRIGGER pause_midway AFTER INSERT OR UPDATE OF status ON access_requests FOR EACH ROW EXECUTE FUNCTION pause_midway();

CREATE FUNCTION pause_at_commit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    PERFORM pg_advisory_xact_lock_shared(7, {PLACES["commit"]});
    IF pg_try_advisory_xact_lock(8, 0) THEN
        PERFORM pg_advisory_xact_lock_shared(7, {PLACES["first commit"]});
    END IF;
    RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER pause_at_commit AFTER INSERT OR UPDATE OF status ON access_requests
    INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION pause_at_commit();
CREATE CONSTRAINT TRIGGER pause_at_commit AFTER INSERT ON approvals INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION pause_at_commit();
CREATE CONSTRAINT TRIGGER pause_at_commit AFTER INSERT ON request_comments INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION pause_at_commit();

CREATE VIEW members AS
    SELECT r.id, r.set_id, r.set_size, r.effective_ref AS ref, r.justification AS label, r.status, r.is_emergency,
           r.corrected_by_id IS NOT NULL AS is_replaced, EXISTS (SELECT FROM sync_jobs j WHERE j.request_id = r.id) AS has_job,
           ARRAY(SELECT split_part(u.email, '@', 1) FROM approvals a JOIN users u ON u.id = a.approver_id
                 WHERE a.request_id = r.id AND a.decision = 'approve') AS voters, r.min_approvers,
           EXISTS (SELECT FROM request_comments c WHERE c.request_id = r.id) AS has_comment
    FROM access_requests r;

CREATE TABLE bad_commits (promise text, seen json);

CREATE FUNCTION check_request() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO bad_commits
        SELECT 'A set always has all its members.', json_agg(m) FROM members m WHERE m.set_id = NEW.set_id AND NOT is_replaced
        HAVING count(*) <> NEW.set_size;
    RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER check_request AFTER INSERT ON access_requests INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION check_request();

CREATE FUNCTION check_job() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO bad_commits
        SELECT 'No member has a job unless all do, and all are approved.', json_agg(m)
        FROM members m WHERE m.set_id = (SELECT set_id FROM access_requests WHERE id = NEW.request_id)
        HAVING bool_or(has_job = is_replaced) OR count(*) FILTER (WHERE has_job) <> max(set_size)
               OR bool_or(has_job AND NOT is_emergency AND cardinality(voters) < min_approvers);
    -- Agents may already have started on the other set, so getting ahead of the rest would mix their writes.
    INSERT INTO bad_commits
        SELECT 'A set is never queued ahead of one that was approved before it.', json_build_array(own, other)
        FROM members own, sync_jobs j JOIN members other ON other.id = j.request_id
        WHERE own.id = NEW.request_id AND j.secret_id = NEW.secret_id AND other.set_id <> own.set_id AND j.created_at >= NEW.created_at;
    RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER check_job AFTER INSERT ON sync_jobs INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION check_job();
"""


class Session:
    def __init__(self, database):
        self.psql = start(database.psql_command(), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def stop(self):
        self.psql.communicate()

    def sql(self, statement):
        print(f"{statement};\n\\echo END", file=self.psql.stdin, flush=True)
        lines = []
        while (line := self.psql.stdout.readline()) != "END\n":
            if not line:
                raise ProgramError(f"psql failed in: {statement}")
            lines.append(line)
        return "".join(lines)


class Gate(Session):
    """Runs the scene's queries. A second session holds the gate's locks, because a transaction only sees one snapshot of the activity."""

    def __init__(self, database):
        database.sql(TRIGGERS)
        super().__init__(database)
        self.holder = Session(database)

    def stop(self):
        self.holder.stop()
        super().stop()

    def rows(self, query):
        return json.loads(self.sql(f"SELECT coalesce(json_agg(found), '[]') FROM ({query}) AS found"))

    def close(self, place, request_id):
        """Besides PLACES, a transaction can be paused at `lock`, when it tries to lock this request."""
        self.holder.sql(f"BEGIN; SELECT FROM access_requests WHERE id = '{request_id}' FOR NO KEY UPDATE" if place == "lock" else
                        f"BEGIN; SELECT pg_advisory_xact_lock(7, {PLACES[place]})")

    def open(self):
        self.holder.sql("ROLLBACK")

    def deadlocks(self):
        """Includes those that a server has retried. A session reports its own within ten seconds, or when it ends."""
        return int(self.sql("SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()"))

    def sessions(self, condition):
        return {row["pid"] for row in self.rows(f"SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND {condition}")}

    def transactions_of(self, sessions):
        """Returns the process ID and start time of each transaction that is open in these sessions."""
        rows = self.rows("SELECT pid, xact_start FROM pg_stat_activity WHERE xact_start IS NOT NULL")
        return {(row["pid"], row["xact_start"]) for row in rows if row["pid"] in sessions}

    def waiting(self):
        """Returns the sessions that wait at the gate, or for a transaction that does."""
        return self.sessions("wait_event_type = 'Lock'")
