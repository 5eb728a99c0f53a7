"""Triggers that pause the servers' transactions, and that check each commit.

With a closed gate, the first transaction that changes a set waits there with its locks. A second one then overlaps it on any machine.
"""

import json
import subprocess

from harness import ProgramError, start

# A transaction can be paused after its second change to a member, or just before it commits.
PLACES = {"midway": 1, "commit": 2}

TRIGGERS = f"""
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
    RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER pause_at_commit AFTER INSERT OR UPDATE OF status ON access_requests
    INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION pause_at_commit();
CREATE CONSTRAINT TRIGGER pause_at_commit AFTER INSERT ON approvals INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION pause_at_commit();

CREATE VIEW members AS
    SELECT r.id, r.set_id, r.set_size, r.effective_ref AS ref, r.justification AS label, r.status, r.is_emergency,
           r.corrected_by_id IS NOT NULL AS is_replaced, EXISTS (SELECT FROM sync_jobs j WHERE j.request_id = r.id) AS has_job,
           ARRAY(SELECT split_part(u.email, '@', 1) FROM approvals a JOIN users u ON u.id = a.approver_id
                 WHERE a.request_id = r.id AND a.decision = 'approve') AS voters, r.min_approvers
    FROM access_requests r;

CREATE TABLE early_jobs (members json);
CREATE FUNCTION note_early_job() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO early_jobs
        SELECT json_agg(m) FROM members m WHERE m.set_id = (SELECT set_id FROM access_requests WHERE id = NEW.request_id)
        HAVING bool_or(has_job = is_replaced) OR count(*) FILTER (WHERE has_job) <> max(set_size)
               OR bool_or(has_job AND NOT is_emergency AND cardinality(voters) < min_approvers);
    RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER note_early_job AFTER INSERT ON sync_jobs INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note_early_job();
"""


class Gate:
    """One database session, which holds the gate's lock and runs the scene's queries."""

    def __init__(self, database):
        database.sql(TRIGGERS)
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

    def rows(self, query):
        return json.loads(self.sql(f"SELECT coalesce(json_agg(found), '[]') FROM ({query}) AS found"))

    def close(self, place):
        self.sql(f"SELECT pg_advisory_lock(7, {PLACES[place]})")

    def open(self):
        self.sql("SELECT pg_advisory_unlock_all()")

    def sessions(self, condition):
        return {row["pid"] for row in self.rows(f"SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND {condition}")}

    def transactions_of(self, sessions):
        """Returns the process ID and start time of each transaction that is open in these sessions."""
        rows = self.rows("SELECT pid, xact_start FROM pg_stat_activity WHERE xact_start IS NOT NULL")
        return {(row["pid"], row["xact_start"]) for row in rows if row["pid"] in sessions}

    def waiting(self):
        """Returns the sessions that wait at the gate, or for a transaction that does."""
        return self.sessions("wait_event_type = 'Lock'")
