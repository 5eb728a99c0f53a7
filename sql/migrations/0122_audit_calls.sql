-- The same for all events of one call. The server makes it, whereas a caller can choose `api_request_id` and `correlation_id`. The API
-- calls it `call_id`, but servers of version 0.4.0 know a column of that name. Older events have none.
ALTER TABLE audit_events ADD COLUMN call_uuid uuid;
