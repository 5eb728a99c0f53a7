# Real programs: sb-server with a private PostgreSQL, and sb-agent with files.
sb_add_library(sb_test_e2e TEST FOLDERS . PUBLIC sb_test_broker)
foreach(test tst_kill_runs tst_sb_server tst_two_stores)
    sb_add_test(${test} LIBS sb_test_e2e LABELS long)
endforeach()
# It measures how long calls take while others load the server.
sb_add_test(tst_memory_limits LIBS sb_test_e2e LABELS long serial)
sb_add_other_tests(LIBS sb_test_e2e)
sb_tests_start(sb-server sb-agent sbctl)
set(SB_SCRIPTS_NEED sb-server sb-agent sbctl sb-console)
if(NOT SB_SANITIZE)
    list(APPEND SB_SCRIPTS_NEED sb_fake_vault)
endif()

# All four programs together. The tests control the console like a user.
if(NOT SB_SANITIZE)
    foreach(test test_first_start test_console_keys)
        add_test(NAME ${test} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
        set_tests_properties(${test} PROPERTIES TIMEOUT 600 ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
    endforeach()
    set_tests_properties(test_console_keys PROPERTIES LABELS long)
endif()

if(NOT SB_SANITIZE)
    add_test(NAME test_nginx COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test_nginx.py)
    set_tests_properties(test_nginx PROPERTIES LABELS long TIMEOUT 600 ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endif()

if(NOT SB_SANITIZE)
    foreach(test test_foreign_answers test_haproxy test_spoiled_calls)
        add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/gateways/${test}.py)
        set_tests_properties(${test} PROPERTIES LABELS "long;e2e/gateways" TIMEOUT 1200
            ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR};PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}")
    endforeach()
endif()

add_test(NAME test_dishonest_server COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test_dishonest_server.py)
set_tests_properties(test_dishonest_server PROPERTIES TIMEOUT 600 ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

if(NOT SB_SANITIZE)
    foreach(part Life Keys DishonestRequester DishonestServer)
        add_test(NAME test_locked_sbctl_${part} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_locked_sbctl.py ${part})
        set_tests_properties(test_locked_sbctl_${part} PROPERTIES LABELS test_locked_sbctl TIMEOUT 600
            ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
    endforeach()
endif()

if(NOT SB_SANITIZE)
    add_test(NAME test_manual COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/pages/test_manual.py)
    set_tests_properties(test_manual PROPERTIES LABELS "long;e2e/pages" TIMEOUT 1200 SKIP_RETURN_CODE 77
        ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR};PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}")
endif()

# The tests of pages, which use manual_pages.py.
if(NOT SB_SANITIZE)
    file(GLOB_RECURSE page_tests CONFIGURE_DEPENDS test_page_*.py)
    foreach(file IN LISTS page_tests)
        cmake_path(GET file STEM test)
        add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${file})
        set_tests_properties(${test} PROPERTIES LABELS "long;e2e/pages" TIMEOUT 600
            ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR};PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}")
    endforeach()
endif()

# Sanitizers take more memory than it allows.
if(NOT SB_SANITIZE)
    add_test(NAME test_small_files COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_small_files.py)
    set_tests_properties(test_small_files PROPERTIES TIMEOUT 600 ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endif()

add_test(NAME test_spreadsheets COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_spreadsheets.py)
set_tests_properties(test_spreadsheets PROPERTIES LABELS all-only TIMEOUT 1200 ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

add_test(NAME test_benchmarks COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/benchmarks/test_benchmarks.py)
set_tests_properties(test_benchmarks PROPERTIES LABELS all-only TIMEOUT 1800 ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

# The long form for `scripts/test --all`.
add_test(NAME tst_kill_runs_300 COMMAND ${SB_TESTS_DIR}/tst_kill_runs)
get_test_property(tst_kill_runs ENVIRONMENT environment)
set_tests_properties(tst_kill_runs_300 PROPERTIES LABELS all-only TIMEOUT 5400
    ENVIRONMENT "${environment};QTEST_FUNCTION_TIMEOUT=5400000;SB_TEST_KILL_RUNS=300")

add_test(NAME tst_moody_stores_300 COMMAND ${SB_TESTS_DIR}/tst_moody_stores)
get_test_property(tst_moody_stores ENVIRONMENT environment)
set_tests_properties(tst_moody_stores_300 PROPERTIES LABELS all-only TIMEOUT 1800
    ENVIRONMENT "${environment};QTEST_FUNCTION_TIMEOUT=1800000;SB_TEST_MOODY_REQUESTS=300")

# The first command of the README. It builds a preset itself, so only the builds of these presets have the test.
cmake_path(RELATIVE_PATH PROJECT_BINARY_DIR BASE_DIRECTORY ${PROJECT_SOURCE_DIR}/build OUTPUT_VARIABLE preset)
if(preset MATCHES "^(quick|release)$")
    add_test(NAME test_demo COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test_demo.py)
    set_tests_properties(test_demo PROPERTIES LABELS long TIMEOUT 600
        ENVIRONMENT "SB_DEMO_PRESET=${preset};SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR}")
    add_test(NAME demo_once COMMAND ${PROJECT_SOURCE_DIR}/scripts/demo --once)
    set_tests_properties(demo_once PROPERTIES LABELS all-only TIMEOUT 600
        ENVIRONMENT "SB_DEMO_PRESET=${preset};SB_DEMO_DIR=${PROJECT_BINARY_DIR}/tests/demo;SB_DEMO_LISTEN=127.0.0.1:0")
endif()

# Migrations, with a database and sb-server.
if(NOT SB_SANITIZE)
    foreach(test test_role_deletion test_schema_dump test_upgraded_stores test_waiting_work)
        add_test(NAME ${test} COMMAND ${PROJECT_SOURCE_DIR}/tests/support/with_postgres ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
        set_tests_properties(${test} PROPERTIES TIMEOUT 600 ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR}")
    endforeach()
    set_tests_properties(test_role_deletion test_upgraded_stores test_waiting_work PROPERTIES LABELS long)
endif()

# Rude clients and peers, damaged input, and the settings of a foreign shell.
file(GLOB edge_tests CONFIGURE_DEPENDS edge/test_*.py)
foreach(file IN LISTS edge_tests)
    cmake_path(GET file STEM test)
    # Debian's Python has the package cryptography.
    add_test(NAME ${test} COMMAND ${PROJECT_SOURCE_DIR}/tests/support/with_postgres /usr/bin/python3 -B ${file})
    set_tests_properties(${test} PROPERTIES LABELS e2e/edge TIMEOUT 1200
        ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR};PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}")
endforeach()
set_property(TEST test_leaving_clients APPEND PROPERTY LABELS threads)
add_dependencies(sb_thread_tests sb-server)
add_custom_target(test_shell_settings)
add_dependencies(test_shell_settings sb-server tst_run_sql)

if(NOT SB_SANITIZE)
    add_test(NAME test_key_file
        COMMAND ${PROJECT_SOURCE_DIR}/tests/support/with_postgres ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/keys/test_key_file.py)
    set_tests_properties(test_key_file PROPERTIES LABELS long TIMEOUT 900
        ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR};PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}")
endif()

# test_mixed_servers and test_script_promise build the last release first.
if(NOT SB_SANITIZE)
    foreach(test test_rolling_upgrade test_mixed_servers test_script_promise)
        add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
        set_tests_properties(${test} PROPERTIES LABELS all-only TIMEOUT 3600 SKIP_RETURN_CODE 77
            ENVIRONMENT "SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR}")
    endforeach()
endif()
