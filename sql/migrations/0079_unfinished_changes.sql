-- Statistics usually show an empty queue. Then every index on the status looks as good as this one, and a claim in a burst would read the
-- whole queue for each job. So this index does without the status, and queries for it must offer no other index a condition.
DROP INDEX sync_jobs_by_secret;
CREATE INDEX sync_jobs_by_secret ON sync_jobs (split_part(location, E'\x1f', 4), created_at)
    WHERE finished_at IS NULL AND location IS NOT NULL;

-- A function, so that statements which rarely ask do not prepare the view at each run.
CREATE FUNCTION sb_has_unnamed_store(provider text) RETURNS boolean
    LANGUAGE plpgsql STABLE SET search_path FROM CURRENT
    AS $$ BEGIN
        RETURN EXISTS (SELECT FROM known_stores k WHERE k.provider_type = provider AND k.name = '');
    END $$;
