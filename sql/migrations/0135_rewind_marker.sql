-- Has a valid row for as long as the database can't have gone back to an earlier state. PostgreSQL empties an unlogged table whenever it
-- recovers from its log, as after a crash, a promotion or a point-in-time recovery. After loading a dump, `audit_events` has another OID, or
-- the row's `xmin` differs from `written_by`. Either alone could be the same by chance, because new clusters count alike.
CREATE UNLOGGED TABLE rewind_marker (audit_events_oid oid PRIMARY KEY, written_by xid NOT NULL DEFAULT pg_current_xact_id()::xid);
INSERT INTO rewind_marker VALUES ('audit_events'::regclass);
