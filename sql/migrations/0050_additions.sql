-- Records this migration and all later ones. Servers refuse a database whose schema_migrations has a migration that they do not know, so that
-- table would stop the servers of the version before while a new version migrates. CONTRIBUTING.md says what a migration must leave alone.
CREATE TABLE schema_additions (
    number integer PRIMARY KEY,
    name text NOT NULL,
    sha256 text NOT NULL,
    applied_at timestamptz NOT NULL DEFAULT now()
);

-- Running servers may use tables of later migrations at once, for example through a trigger, and not only when all migrations are done.
DO $$
DECLARE
    server_role text;
BEGIN
    FOR server_role IN
        SELECT r.rolname
        FROM pg_class c CROSS JOIN LATERAL aclexplode(c.relacl) a JOIN pg_roles r ON r.oid = a.grantee
        WHERE c.oid = 'audit_events'::regclass AND a.privilege_type = 'INSERT' AND r.oid <> c.relowner
    LOOP
        EXECUTE format('ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES TO %I', server_role);
        EXECUTE format('ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT USAGE, SELECT ON SEQUENCES TO %I', server_role);
    END LOOP;
END $$;
