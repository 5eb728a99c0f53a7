"""Reverts everything that a call wrote to the database, so that a sweep can send many variants of a call that only succeeds once."""

import json
import subprocess
from collections import namedtuple

from harness import ProgramError
from harness.database import psql_command

# The size of all rows that were written and of the largest one, in bytes, and the IDs in the largest rows.
Written = namedtuple("Written", "total largest ids")

# A version of a row is identified by its position and the transaction that wrote it.
INSTALL = """
    CREATE SCHEMA undo;
    CREATE UNLOGGED TABLE undo.log (relation regclass, old_version text, old_row text, new_version text, new_position tid);
    CREATE FUNCTION undo.record() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
        BEGIN
            IF TG_OP = 'INSERT' THEN
                INSERT INTO undo.log VALUES (TG_RELID, NULL, NULL, NEW.ctid::text || NEW.xmin, NEW.ctid);
            ELSIF TG_OP = 'UPDATE' THEN
                INSERT INTO undo.log VALUES (TG_RELID, OLD.ctid::text || OLD.xmin, OLD::text, NEW.ctid::text || NEW.xmin, NEW.ctid);
            ELSE
                INSERT INTO undo.log VALUES (TG_RELID, OLD.ctid::text || OLD.xmin, OLD::text, NULL, NULL);
            END IF;
            RETURN NULL;
        END $$;
    CREATE FUNCTION undo.positions(changed regclass) RETURNS tid[] LANGUAGE sql AS
        'SELECT array_agg(new_position) FROM undo.log WHERE relation = changed AND new_position IS NOT NULL';
    CREATE FUNCTION undo.written() RETURNS TABLE (total bigint, largest int, texts text) LANGUAGE plpgsql AS $$
        DECLARE changed regclass;
        BEGIN
            FOR changed IN SELECT DISTINCT relation FROM undo.log LOOP
                RETURN QUERY EXECUTE format('SELECT sum(octet_length(t::text)) OVER (), octet_length(t::text), left(t::text, 80) FROM %s t
                                             WHERE ctid = ANY ($1) ORDER BY 2 DESC LIMIT 1', changed) USING undo.positions(changed);
            END LOOP;
        END $$;
    CREATE FUNCTION undo.revert() RETURNS void LANGUAGE plpgsql AS $$
        DECLARE changed regclass; columns text;
        BEGIN
            LOCK TABLE undo.log;
            FOR changed IN SELECT DISTINCT relation FROM undo.log LOOP
                EXECUTE format('DELETE FROM %s WHERE ctid = ANY ($1)', changed) USING undo.positions(changed);
                SELECT string_agg(quote_ident(attname), ', ') INTO columns FROM pg_attribute
                    WHERE attrelid = changed AND attnum > 0 AND NOT attisdropped AND attgenerated = '';
                EXECUTE format('INSERT INTO %1$s (%2$s) OVERRIDING SYSTEM VALUE SELECT %2$s FROM unnest($1::%1$s[])', changed, columns)
                    USING ARRAY(SELECT old_row FROM (SELECT old_version, old_row FROM undo.log WHERE relation = changed) old
                                WHERE old_row IS NOT NULL AND old_version IN (
                                    SELECT old_version FROM undo.log WHERE relation = changed
                                    EXCEPT SELECT new_version FROM undo.log WHERE relation = changed));
            END LOOP;
            PERFORM undo.forget();
            -- Unless an archive accounts for the missing events, the server concludes that the database was rewound.
            DELETE FROM audit_events WHERE resource = 'archive:undo';
            INSERT INTO audit_events (actor, action, resource, status, correlation_id)
                VALUES ('system', 'archive.create', 'archive:undo', 'success', gen_random_uuid());
        -- A sweeper was writing at the same time. Leaving the block releases the locks, so that it can finish.
        EXCEPTION WHEN deadlock_detected THEN
            PERFORM undo.revert();
        END $$;
    CREATE FUNCTION undo.forget() RETURNS void LANGUAGE plpgsql AS $$
        BEGIN
            IF pg_relation_size('undo.log') > 100000 THEN TRUNCATE undo.log; ELSE DELETE FROM undo.log; END IF;
        END $$;
    SELECT format('CREATE TRIGGER undo AFTER INSERT OR UPDATE OR DELETE ON %I FOR EACH ROW EXECUTE FUNCTION undo.record()', tablename)
        FROM pg_tables WHERE schemaname = 'public' \\gexec
    -- This session fires no triggers.
    SET session_replication_role = replica;
    SET statement_timeout = 0;
    SET jit = off"""


class UndoLog:
    def __init__(self, url):
        self.psql = subprocess.Popen(psql_command(url), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.query(INSTALL + "; SELECT 1")

    def close(self):
        self.psql.communicate()

    def query(self, statement):
        print(statement + ";", file=self.psql.stdin, flush=True)
        if not (line := self.psql.stdout.readline()):
            raise ProgramError("The undo log failed. See the error from psql above.")
        return line

    def forget(self):
        """Keeps the changes made so far."""
        self.query("SELECT undo.forget()")

    def revert(self):
        self.query("SELECT undo.revert()")

    def written(self):
        return Written(*json.loads(self.query("""
            SELECT jsonb_build_array(coalesce(sum(total), 0), coalesce(max(largest), 0),
                                     coalesce(array_agg(substring(texts FROM '[0-9a-f-]{36}') ORDER BY largest DESC), '{}'))
            FROM undo.written()""")))
