# Functions that add tests. tests/README.md explains the labels.

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/core.txt)
file(STRINGS ${PROJECT_SOURCE_DIR}/tests/core.txt SB_CORE REGEX "^[a-z0-9_]+$")

# Sets `folders` to each folder on the path from tests/ down to `directory`, such as "server;server/identity".
function(_sb_folders_of directory)
    cmake_path(RELATIVE_PATH directory BASE_DIRECTORY ${PROJECT_SOURCE_DIR}/tests)
    set(folders "")
    while(directory)
        list(PREPEND folders ${directory})
        cmake_path(GET directory PARENT_PATH directory)
    endwhile()
    set(folders ${folders} PARENT_SCOPE)
endfunction()

# Sets `tier` to core or full for a test in the current CMakeLists.txt.
function(_sb_tier_of name labels)
    _sb_folders_of(${CMAKE_CURRENT_SOURCE_DIR})
    list(GET folders 0 folder)
    if(name IN_LIST SB_CORE OR (folder IN_LIST SB_CORE AND NOT labels MATCHES "long|serial|all-only"))
        set(tier core PARENT_SCOPE)
    else()
        set(tier full PARENT_SCOPE)
    endif()
endfunction()

# sb_add_test([FOLDER/]NAME LIBS … [SOURCES …] [LABELS …] [TIMEOUT s] [PRECOMPILED …] [ALONE]): adds the Qt Test program NAME.cpp.
#
# With SB_JOIN_TESTS, which the quick and release presets set, the tests in a CMakeLists.txt are joined into one program for the core tier
# and one for the rest. These compile and link much faster. Each test keeps its own target and file name. ALONE builds a test separately,
# for example because it replaces the heap.
option(SB_JOIN_TESTS "Build one program for all tests of a folder" OFF)
set(SB_TESTS_DIR ${CMAKE_BINARY_DIR}/tests)
# More tests per file make a full build faster, but a rebuild after an edit slower.
set(SB_TESTS_PER_FILE 48)
add_custom_target(sb_thread_tests)
function(sb_add_test path)
    cmake_parse_arguments(ARG "ALONE" "TIMEOUT;PRECOMPILED" "LIBS;SOURCES;LABELS" ${ARGN})
    cmake_path(GET path FILENAME name)
    set(source ${CMAKE_CURRENT_SOURCE_DIR}/${path}.cpp)
    get_property(earlier DIRECTORY PROPERTY SB_TEST_PATHS)
    if(NOT earlier)
        cmake_language(DEFER CALL sb_apply_labels)
    endif()
    set_property(DIRECTORY APPEND PROPERTY SB_TEST_PATHS ${path})
    if(SB_JOIN_TESTS AND NOT ARG_ALONE)
        _sb_tier_of(${name} "${ARG_LABELS}")
        get_property(others DIRECTORY PROPERTY SB_${tier}_JOINED)
        if(NOT others)
            cmake_language(EVAL CODE "cmake_language(DEFER CALL _sb_join_tests ${tier})")
        endif()
        set_property(DIRECTORY APPEND PROPERTY SB_${tier}_JOINED ${name})
        set_property(DIRECTORY APPEND PROPERTY SB_${tier}_JOINED_FILES ${source})
        set_property(DIRECTORY APPEND PROPERTY SB_${tier}_JOINED_SOURCES ${ARG_SOURCES})
        set_property(DIRECTORY APPEND PROPERTY SB_${tier}_JOINED_LIBS ${ARG_LIBS})
        set_property(DIRECTORY PROPERTY SB_${tier}_JOINED_PRECOMPILED ${ARG_PRECOMPILED})
        add_custom_target(${name})
    else()
        set(moc ${CMAKE_CURRENT_BINARY_DIR}/${name}.moc)
        set(classes ${CMAKE_CURRENT_BINARY_DIR}/${name}_classes.cpp)
        set(script ${PROJECT_SOURCE_DIR}/cmake/test_classes.py)
        add_custom_command(OUTPUT ${classes} DEPENDS ${source} ${script} VERBATIM
            COMMAND ${Python3_EXECUTABLE} ${script} ${source} ${classes})
        _sb_moc(${moc} ${classes})
        _sb_add_test_program(${name} SOURCES ${source} ${moc} ${ARG_SOURCES} LIBS ${ARG_LIBS} PRECOMPILED ${ARG_PRECOMPILED})
    endif()
    add_test(NAME ${name} COMMAND ${SB_TESTS_DIR}/${name})
    if(NOT ARG_TIMEOUT)
        # The timeout is only meant to end a hung test. Running alongside others, a correct test can take ten times as long as on its own.
        set(ARG_TIMEOUT 600)
    endif()
    if(SB_SANITIZE)
        math(EXPR ARG_TIMEOUT "2 * ${ARG_TIMEOUT}")
    endif()
    cmake_path(GET source PARENT_PATH directory)
    _sb_folders_of(${directory})
    list(APPEND ARG_LABELS ${folders})
    # Without QTEST_FUNCTION_TIMEOUT, Qt Test aborts each test function after five minutes.
    set_tests_properties(${name} PROPERTIES TIMEOUT ${ARG_TIMEOUT} LABELS "${ARG_LABELS}"
        ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=${ARG_TIMEOUT}000;QT_QPA_PLATFORM=offscreen;TZ=UTC;SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR}")
    if("threads" IN_LIST ARG_LABELS)
        add_dependencies(sb_thread_tests ${name})
    endif()
endfunction()

# sb_add_python_test([FOLDER/]SCRIPT [OPTIONS…]): adds a test that runs SCRIPT.py. The script can import tests/support/harness, and the modules
# in the folder of this CMakeLists.txt.
#
#   NAME name, ARGS …    the test's name, if it differs from the script's, and the script's arguments
#   LABELS …, TIMEOUT s  as for sb_add_test, but the timeout has no default
#   COST n               ctest starts the tests with the highest cost first
#   IMPORTS …            more folders for PYTHONPATH, relative to the repository's root
#   ENVIRONMENT …        more variables, as NAME=VALUE
#   POSTGRES             runs the script under tests/support/with_postgres
#   MAY_SKIP             exit code 77 means that the test was skipped
#   NO_SANITIZERS        leaves the test out of builds with sanitizers
function(sb_add_python_test script)
    cmake_parse_arguments(ARG "POSTGRES;MAY_SKIP;NO_SANITIZERS" "NAME;TIMEOUT;COST" "ARGS;LABELS;IMPORTS;ENVIRONMENT" ${ARGN})
    if(ARG_NO_SANITIZERS AND SB_SANITIZE)
        return()
    endif()
    if(NOT ARG_NAME)
        cmake_path(GET script FILENAME ARG_NAME)
    endif()
    set(interpreter ${Python3_EXECUTABLE})
    if(ARG_POSTGRES)
        list(PREPEND interpreter ${PROJECT_SOURCE_DIR}/tests/support/with_postgres)
    endif()
    add_test(NAME ${ARG_NAME} COMMAND ${interpreter} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script}.py ${ARG_ARGS})

    list(TRANSFORM ARG_IMPORTS PREPEND ${PROJECT_SOURCE_DIR}/)
    string(JOIN : path ${PROJECT_SOURCE_DIR}/tests/support ${CMAKE_CURRENT_SOURCE_DIR} ${ARG_IMPORTS})
    set_property(TEST ${ARG_NAME} PROPERTY ENVIRONMENT PYTHONPATH=${path} LC_ALL=C.UTF-8 SB_SOURCE_DIR=${PROJECT_SOURCE_DIR}
        SB_BUILD_DIR=${PROJECT_BINARY_DIR} SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${ARG_ENVIRONMENT})
    if(ARG_MAY_SKIP)
        set_property(TEST ${ARG_NAME} PROPERTY SKIP_RETURN_CODE 77)
    endif()
    foreach(property LABELS TIMEOUT COST)
        if(ARG_${property})
            set_property(TEST ${ARG_NAME} PROPERTY ${property} ${ARG_${property}})
        endif()
    endforeach()
endfunction()

# sb_apply_labels(): finishes setting up the tests in this CMakeLists.txt. Call it at the end if the file doesn't use sb_add_test.
#
# Labels each test with its name, folders and tiers, which scripts/test uses to select tests. A test that is a script also gets a target
# with the same name, which builds the targets in SB_SCRIPTS_NEED.
function(sb_apply_labels)
    _sb_folders_of(${CMAKE_CURRENT_SOURCE_DIR})
    get_property(tests DIRECTORY PROPERTY TESTS)
    foreach(test IN LISTS tests)
        get_test_property(${test} LABELS labels)
        set_property(TEST ${test} APPEND PROPERTY LABELS ${test} ${folders})
        if(NOT "all-only" IN_LIST labels)
            _sb_tier_of(${test} "${labels}")
            set_property(TEST ${test} APPEND PROPERTY LABELS full ${tier})
        endif()
        if("serial" IN_LIST labels)
            set_tests_properties(${test} PROPERTIES RUN_SERIAL ON)
        elseif("long" IN_LIST labels)
            # ctest starts the tests with the highest cost first.
            set_tests_properties(${test} PROPERTIES COST 300)
        endif()
        if(NOT TARGET ${test})
            add_custom_target(${test})
            foreach(target IN LISTS SB_SCRIPTS_NEED)
                add_dependencies(${test} ${target})
            endforeach()
        endif()
    endforeach()
endfunction()

# sb_add_other_tests(ARGUMENTS…): calls sb_add_test with these arguments for each test under this folder that hasn't been added yet.
function(sb_add_other_tests)
    file(GLOB_RECURSE paths CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} tst_*.cpp)
    foreach(path IN LISTS paths)
        cmake_path(REMOVE_EXTENSION path)
        get_property(added DIRECTORY PROPERTY SB_TEST_PATHS)
        if(NOT path IN_LIST added)
            sb_add_test(${path} ${ARGN})
        endif()
    endforeach()
endfunction()

# sb_tests_start(PROGRAM…): declares the programs that this file's tests start, so that building a test also builds them.
function(sb_tests_start)
    get_property(paths DIRECTORY PROPERTY SB_TEST_PATHS)
    foreach(path IN LISTS paths)
        cmake_path(GET path FILENAME name)
        add_dependencies(${name} ${ARGN})
    endforeach()
endfunction()

# _sb_add_test_program(NAME SOURCES … LIBS … [PRECOMPILED …])
function(_sb_add_test_program name)
    cmake_parse_arguments(ARG "" "PRECOMPILED" "SOURCES;LIBS" ${ARGN})
    set(ARG_TEST ON)
    add_executable(${name} ${ARG_SOURCES})
    target_include_directories(${name} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
    target_link_libraries(${name} PRIVATE sb_options sb_test_shell_settings ${ARG_LIBS})
    _sb_finish_target(${name})
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${SB_TESTS_DIR})
endfunction()

# _sb_moc(MOC SOURCE): runs moc on a file with QObjects. This is much faster than letting CMake scan for them.
function(_sb_moc moc source)
    set(includes ${PROJECT_SOURCE_DIR} $<TARGET_PROPERTY:Qt6::Core,INTERFACE_INCLUDE_DIRECTORIES>
        $<TARGET_PROPERTY:Qt6::Test,INTERFACE_INCLUDE_DIRECTORIES>)
    add_custom_command(OUTPUT ${moc} DEPENDS ${source} COMMAND_EXPAND_LISTS VERBATIM
        COMMAND Qt6::moc "-I$<JOIN:${includes},;-I>" -o ${moc} ${source})
endfunction()

# Adds the program that contains a folder's tests for one tier, and a hard link to it for each test.
function(_sb_join_tests tier)
    foreach(list JOINED JOINED_FILES JOINED_SOURCES JOINED_LIBS JOINED_PRECOMPILED)
        get_property(${list} DIRECTORY PROPERTY SB_${tier}_${list})
        list(REMOVE_DUPLICATES ${list})
    endforeach()
    cmake_path(RELATIVE_PATH CMAKE_CURRENT_SOURCE_DIR BASE_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE program)
    string(REPLACE "/" "_" program ${program}_${tier})

    list(TRANSFORM JOINED REPLACE "(.+)" "SB_TEST(\\1)\n" OUTPUT_VARIABLE table)
    string(JOIN "" table ${table})
    file(CONFIGURE OUTPUT ${tier}/tests.h CONTENT "${table}")

    list(LENGTH JOINED count)
    math(EXPR last "(${count} - 1) / ${SB_TESTS_PER_FILE}")
    foreach(number RANGE ${last})
        math(EXPR first "${number} * ${SB_TESTS_PER_FILE}")
        list(SUBLIST JOINED_FILES ${first} ${SB_TESTS_PER_FILE} batch)
        set(file ${CMAKE_CURRENT_BINARY_DIR}/${tier}/tests_${number})
        add_custom_command(OUTPUT ${file}.cpp ${file}_classes.cpp DEPENDS ${batch} ${PROJECT_SOURCE_DIR}/cmake/join_tests.py
            ${PROJECT_SOURCE_DIR}/cmake/test_classes.py VERBATIM
            COMMAND ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/cmake/join_tests.py ${file} ${batch})
        _sb_moc(${file}.moc ${file}_classes.cpp)
        list(APPEND files ${file}.cpp ${file}.moc)
    endforeach()

    set_source_files_properties(${PROJECT_SOURCE_DIR}/tests/main.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
    # These files are already joined, so keep them out of the unity build.
    set_source_files_properties(${PROJECT_SOURCE_DIR}/tests/main.cpp ${files} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    _sb_add_test_program(${program} SOURCES ${PROJECT_SOURCE_DIR}/tests/main.cpp ${files} ${JOINED_SOURCES} LIBS ${JOINED_LIBS}
        PRECOMPILED ${JOINED_PRECOMPILED})
    target_include_directories(${program} BEFORE PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${tier})
    list(TRANSFORM JOINED PREPEND ${SB_TESTS_DIR}/ OUTPUT_VARIABLE links)
    add_custom_command(TARGET ${program} POST_BUILD VERBATIM
        COMMAND ${CMAKE_COMMAND} "-DPROGRAM=$<TARGET_FILE:${program}>" "-DLINKS=${links}" -P ${PROJECT_SOURCE_DIR}/cmake/link_tests.cmake)
    foreach(test IN LISTS JOINED)
        add_dependencies(${test} ${program})
    endforeach()
endfunction()
