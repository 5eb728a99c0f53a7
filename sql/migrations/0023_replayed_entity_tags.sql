-- What is replayed has the ETag of the first answer, so that the next edit can name the revision it saw.
ALTER TABLE idempotency_keys ADD COLUMN entity_tag text NOT NULL DEFAULT '';
