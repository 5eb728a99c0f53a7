# The plans that PostgreSQL runs in a large company, and the cost of awkward input. README.md explains the tests.
if(SB_SANITIZE)
    return()
endif()
set(SB_SCRIPTS_NEED sb-server sbctl)

add_test(NAME test_plan_judge COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_plan_judge.py)
# Debian's Python has the package cryptography. It runs alone, because the server limits the time of a series of calls.
add_test(NAME test_plans COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_plans.py)
set_tests_properties(test_plans PROPERTIES LABELS "all-only;serial" TIMEOUT 3600 ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
add_test(NAME test_input_cost COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_input_cost.py)
set_tests_properties(test_input_cost PROPERTIES LABELS long TIMEOUT 1800 ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
sb_apply_labels()
