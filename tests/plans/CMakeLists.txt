# The plans that PostgreSQL runs in a large company, and the cost of awkward input. README.md explains the tests.
if(SB_SANITIZE)
    return()
endif()
set(SB_SCRIPTS_NEED sb-server sbctl sb_test_heap_meter)

sb_add_python_test(test_plan_judge)
# It runs alone, because the server limits the time of a series of calls.
sb_add_python_test(test_plans IMPORTS benchmarks tests/company LABELS all-only serial TIMEOUT 3600)
sb_add_python_test(test_input_cost IMPORTS benchmarks tests/company LABELS long TIMEOUT 1800)

add_library(sb_test_heap_meter MODULE heap_meter.cpp)
target_link_libraries(sb_test_heap_meter PRIVATE sb_options)
# It runs for every allocation, so it's optimized in every build.
target_compile_options(sb_test_heap_meter PRIVATE -O2)
set_target_properties(sb_test_heap_meter PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
set(growth test_input_growth IMPORTS benchmarks tests/company)
sb_add_python_test(${growth} ARGS --quick LABELS long TIMEOUT 1800)
sb_add_python_test(${growth} NAME test_input_growth_complete LABELS all-only long TIMEOUT 7200)
set(crowds test_crowds IMPORTS benchmarks tests/company)
sb_add_python_test(${crowds} ARGS --quick LABELS long TIMEOUT 1800)
sb_add_python_test(${crowds} NAME test_crowds_complete LABELS all-only long TIMEOUT 14400)
sb_apply_labels()
