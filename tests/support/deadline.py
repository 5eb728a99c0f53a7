"""The one limit for all waits. Each folder with Python tests has a link to this file, so that its tests run without PYTHONPATH."""

# It only ends a hang, and checks no speed.
DEADLINE_SECONDS = 120
