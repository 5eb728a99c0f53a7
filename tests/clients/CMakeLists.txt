# Generates API clients from the published description and calls a server with them.
# A build with sanitizers would test nothing more.
if(SB_SANITIZE)
    return()
endif()
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
add_test(NAME test_generated_clients COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_generated_clients.py --verbose)
set_tests_properties(test_generated_clients PROPERTIES TIMEOUT 3600 LABELS all-only SKIP_RETURN_CODE 77
    ENVIRONMENT "SB_BINARY_DIR=${PROJECT_BINARY_DIR}/bin;LC_ALL=C.UTF-8")
sb_apply_labels()
