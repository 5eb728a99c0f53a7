-- Grants with and without an end share one table.
SELECT 1;
