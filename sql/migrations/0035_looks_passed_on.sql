-- Of old names that look alike the oldest keeps new ones away (0030). When it goes, the next one does.
CREATE FUNCTION sb_pass_on_look() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        EXECUTE format('
            UPDATE %1$I SET looks_like_older = false
            WHERE id = (SELECT t.id FROM %1$I t
                        WHERE t.looks_like_older AND sb_name_key(t.name) = sb_name_key($1.name) %2$s
                        ORDER BY t.created_at, t.id LIMIT 1)', TG_TABLE_NAME, TG_ARGV[0]) USING OLD;
        RETURN NULL;
    END $$;
CREATE TRIGGER roles_pass_on_look AFTER DELETE ON roles
    FOR EACH ROW WHEN (NOT OLD.looks_like_older) EXECUTE FUNCTION sb_pass_on_look('');
CREATE TRIGGER workflow_definitions_pass_on_look AFTER DELETE ON workflow_definitions
    FOR EACH ROW WHEN (NOT OLD.looks_like_older) EXECUTE FUNCTION sb_pass_on_look('');
CREATE TRIGGER environments_pass_on_look AFTER DELETE ON environments
    FOR EACH ROW WHEN (NOT OLD.looks_like_older) EXECUTE FUNCTION sb_pass_on_look('AND t.project_id = $1.project_id');
CREATE TRIGGER argocd_endpoints_pass_on_look AFTER UPDATE OF deleted_at ON argocd_endpoints
    FOR EACH ROW WHEN (OLD.deleted_at IS NULL AND NEW.deleted_at IS NOT NULL AND NOT OLD.looks_like_older)
    EXECUTE FUNCTION sb_pass_on_look('AND t.deleted_at IS NULL');
