-- The server builds whole jobs.
SELECT 1;
