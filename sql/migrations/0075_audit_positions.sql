-- Audit rows are read in the order of their transactions, whose IDs belong to one cluster. After a move to a cluster with lower IDs,
-- `sb-server migrate` replaces this function by one that adds a constant. New rows then follow the old ones, which keep their positions.
CREATE FUNCTION sb_position(transaction_id xid8) RETURNS xid8 LANGUAGE sql STABLE RETURN transaction_id;
ALTER TABLE audit_events ALTER COLUMN xid SET DEFAULT sb_position(pg_current_xact_id());
