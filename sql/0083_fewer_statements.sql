-- Functions that save round trips.
SELECT 1;
