-- Makes servers up to version 0.3.0 fail.
SELECT 1;
