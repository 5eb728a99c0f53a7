ALTER TABLE access_requests
    ADD COLUMN set_id uuid,
    ADD COLUMN set_size bigint;
