# The plans that PostgreSQL runs in a large company, and the cost of awkward input. README.md explains the tests.
if(SB_SANITIZE)
    return()
endif()
set(SB_SCRIPTS_NEED sb-server sbctl)

sb_add_python_test(test_plan_judge)
# It runs alone, because the server limits the time of a series of calls.
sb_add_python_test(test_plans DEBIAN_PYTHON IMPORTS benchmarks tests/company LABELS all-only serial TIMEOUT 3600)
sb_add_python_test(test_input_cost DEBIAN_PYTHON IMPORTS benchmarks tests/company LABELS long TIMEOUT 1800)
sb_apply_labels()
