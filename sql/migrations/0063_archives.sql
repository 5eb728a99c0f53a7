-- `sb-server archive` deletes audit rows that it has written to a file. Its transaction names the date in sb.archive_before.
-- Anybody can set that, so the trigger also requires the owner, who could remove the trigger anyway. Removing it for a
-- moment would lock the table against the running servers.
CREATE OR REPLACE FUNCTION sb_refuse_change() RETURNS trigger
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
