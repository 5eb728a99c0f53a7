"""The one limit for all waits. Each folder with Python tests has a link to this file, so that its tests run without PYTHONPATH."""

# It only ends a hang, and checks no speed.
DEADLINE_SECONDS = 120
# With these variables, a busy machine makes no statement of sb-server run out of time.
PATIENT_SERVER = {"PGOPTIONS": f"-c statement_timeout={DEADLINE_SECONDS}s"}
