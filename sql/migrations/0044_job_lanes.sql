-- A claim costs the same however many jobs wait for other stores: it looks at one job of each lane, and then only at lanes that the agent
-- serves. All jobs of a lane are for the same agents. The name of a lane is a digest, because an index row has room for 2,704 bytes.
CREATE FUNCTION sb_job_lane(provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean, write_version text)
    RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT encode(sha256(convert_to(
               coalesce(provider, '') || E'\x1f' || coalesce(payload ->> 'target_provider_type', '') || E'\x1f' ||
               coalesce(cluster, '') || E'\x1f' || coalesce(payload ->> 'cluster_name', '') || E'\x1f' ||
               coalesce(agent::text, '') || E'\x1f' || job_type ||
               CASE WHEN generates THEN 'g' ELSE '' END || CASE WHEN write_version IS NULL THEN '' ELSE 'w' END, 'UTF8')), 'hex')
    $$;
CREATE INDEX sync_jobs_lanes ON sync_jobs
    (sb_job_lane(scope_provider, scope_cluster, scope_agent, payload, job_type, generates, write_version) COLLATE "C", created_at, id)
    WHERE status = 'queued';
DROP INDEX sync_jobs_queue;

-- Whether the agent of the present claim records its writes.
ALTER TABLE sync_jobs ADD COLUMN claim_records boolean NOT NULL DEFAULT false;
