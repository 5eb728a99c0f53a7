ALTER TABLE access_requests
    -- Those of target_keys that the patch removes.
    ADD COLUMN removed_keys jsonb NOT NULL DEFAULT '[]',
    -- The change that this request undoes, and what the agent needs of it. A copy, because an archive may remove that request.
    ADD COLUMN undoes_id uuid,
    ADD COLUMN undone jsonb NOT NULL DEFAULT '{}';

-- The database completes the job, because a server of the version before may take the last vote. It would queue the new values alone.
--
-- Such a server must not hand the job out either, because it cannot tell whether the agent would skip what it does not know. So the job
-- is for an agent that does not exist, and later servers read that ID as an ability (sync_job_repository.cpp). It also gives these jobs
-- lanes of their own. `generates` lets all servers hold back newer changes of the same secret while the job waits for such an agent.
CREATE FUNCTION sb_complete_patch_job() RETURNS trigger
    LANGUAGE plpgsql SET search_path FROM CURRENT
    AS $$
    DECLARE
        asked record;
    BEGIN
        SELECT removed_keys, undone, undoes_id IS NOT NULL AS is_undo INTO asked
        FROM access_requests WHERE id = NEW.request_id AND (undoes_id IS NOT NULL OR removed_keys <> '[]');
        IF NOT FOUND THEN
            RETURN NEW;
        ELSIF asked.is_undo THEN
            NEW.payload := NEW.payload || jsonb_build_object('undo', asked.undone);
            NEW.scope_agent := '00000000-0000-0000-0000-000000000002';
        ELSE
            NEW.payload := NEW.payload || jsonb_build_object('remove', asked.removed_keys);
            NEW.scope_agent := '00000000-0000-0000-0000-000000000001';
        END IF;
        NEW.generates := true;
        RETURN NEW;
    END $$;
CREATE TRIGGER sync_jobs_complete_patch BEFORE INSERT ON sync_jobs
    FOR EACH ROW WHEN (NEW.job_type = 'patch') EXECUTE FUNCTION sb_complete_patch_job();

-- Whether the secret of `r` has changed since a patch left it with that version: by a request, or as a discovery has reported.
CREATE FUNCTION sb_changed_since(r access_requests, left_version text, left_at timestamptz) RETURNS boolean
    LANGUAGE plpgsql STABLE SET search_path FROM CURRENT
    AS $$ BEGIN
        RETURN EXISTS (
            SELECT FROM access_requests n
            WHERE n.effective_ref = r.effective_ref AND n.type = 'patch' AND n.target_provider_type = r.target_provider_type
              AND (n.cluster_name = r.cluster_name) IS NOT FALSE AND (n.kv_mount = r.kv_mount) IS NOT FALSE
              AND n.finished_at > left_at AND (n.status = 'executed' OR n.outcome = 'unknown')
              AND (n.version_before = n.version_after) IS NOT TRUE)
        OR EXISTS (
            SELECT FROM secrets s
            WHERE s.provider_type = r.target_provider_type AND s.secret_ref = r.effective_ref
              AND (s.cluster_name = r.cluster_name) IS NOT FALSE AND (s.kv_mount = r.kv_mount) IS NOT FALSE
              AND s.last_seen_at > left_at AND s.version NOT IN ('', left_version));
    END $$;
