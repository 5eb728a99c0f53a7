# Functions for all targets of the project: sb_add_library, sb_add_program and sb_add_test. They set the common flags.

set(SB_OPTIMIZATION -O2 CACHE STRING "How much a release build is optimised")

# Without optimisation, this macro has no effect, and the glibc of many systems warns of it.
if(NOT SB_OPTIMIZATION STREQUAL "-O0")
    set(fortify -D_FORTIFY_SOURCE=2)
endif()

add_library(sb_options INTERFACE)
target_compile_options(sb_options INTERFACE
    -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wold-style-cast -Wnon-virtual-dtor
    -Woverloaded-virtual -Wcast-align -Wformat=2 -Wimplicit-fallthrough -Werror
    # With optimisation, g++ 12 reports false uninitialised reads of std::optional. It also reports false null dereferences in QHash, so
    # -Wnull-dereference is not used. The sanitizers and clang-tidy find real errors of both kinds.
    $<$<AND:$<CXX_COMPILER_ID:GNU>,$<CONFIG:Release,RelWithDebInfo>>:-Wno-maybe-uninitialized>
    # libstdc++ 12 calls a function that it has deprecated itself. g++ reports our own uses of such functions.
    $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>
    $<$<CONFIG:Release,RelWithDebInfo>:${SB_OPTIMIZATION} ${fortify} -fstack-protector-strong>
    # Builds in different directories produce identical files.
    $<$<CONFIG:Release,RelWithDebInfo>:-ffile-prefix-map=${PROJECT_SOURCE_DIR}=.>)
if(WIN32)
    # The first option allows the many sections of large files. The second one adds the library for the checks of stack and buffers.
    target_compile_options(sb_options INTERFACE -Wa,-mbig-obj)
    target_link_options(sb_options INTERFACE -fstack-protector-strong)
else()
    target_link_options(sb_options INTERFACE -Wl,-z,relro,-z,now)
endif()
target_compile_definitions(sb_options INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_CAST_FROM_BYTEARRAY QT_NO_URL_CAST_FROM_STRING QT_NO_FOREACH
    QT_NO_NARROWING_CONVERSIONS_IN_CONNECT QT_DISABLE_DEPRECATED_BEFORE=0x060400 QT_NO_KEYWORDS)
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5)
    # Qt 6.4 is supported, so functions that later versions deprecate are still needed.
    target_compile_definitions(sb_options INTERFACE QT_WARN_DEPRECATED_UP_TO=0x060400)
endif()
target_include_directories(sb_options INTERFACE ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/generated)
if(SB_SANITIZE)
    target_compile_options(sb_options INTERFACE -fsanitize=${SB_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer
        $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>
        $<$<CXX_COMPILER_ID:Clang>:-fsanitize-ignorelist=${PROJECT_SOURCE_DIR}/cmake/ubsan_ignorelist.txt>)
    target_link_options(sb_options INTERFACE -fsanitize=${SB_SANITIZE})
endif()
find_program(SB_MOLD mold)
if(SB_MOLD AND NOT WIN32)
    target_link_options(sb_options INTERFACE -fuse-ld=mold)
endif()

# The precompiled header halves the time of a build. The compiler accepts it only if a target defines the same macros. Therefore all
# targets define the macros of the Qt modules that the shared code uses.
target_compile_definitions(sb_options INTERFACE QT_CORE_LIB QT_NETWORK_LIB QT_SQL_LIB QT_HTTPSERVER_LIB QT_WEBSOCKETS_LIB)
option(SB_PRECOMPILE_API "Precompile shared/api. A whole build is faster, but a change there compiles every file again" ON)
if(NOT SB_PRECOMPILE_API)
    target_compile_definitions(sb_options INTERFACE SB_NO_PRECOMPILED_API)
endif()
add_library(sb_precompiled STATIC cmake/precompiled.cpp)
target_link_libraries(sb_precompiled PRIVATE sb_options Qt6::Core tl::expected)
target_precompile_headers(sb_precompiled PRIVATE cmake/precompiled.h)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # The compiler may use up to 1 GB of memory before it searches for garbage, which takes a tenth of its time.
    target_compile_options(sb_options INTERFACE "SHELL:--param ggc-min-heapsize=1000000")
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" OR CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
    # Programs use the precompiled header of the libraries. Clang and g++ 13 or later accept it only with the same -fPIC.
    target_compile_options(sb_options INTERFACE -fPIC)
endif()

# Later formats of Qt's resources hold the time of each file, so the programs of two checkouts would differ.
set(SB_RCC_OPTIONS --format-version 1 --no-zstd)
set(CMAKE_AUTORCC_OPTIONS ${SB_RCC_OPTIONS})

# Without this, CMake searches a library for QObjects only after the libraries below it are built.
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)
# CMake gives these folders to moc. It needs no header of libstdc++, spends most of its time on them, and in Qt 6.4 cannot parse <concepts>.
list(FILTER CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES EXCLUDE REGEX "/c\\+\\+")

# Common settings of libraries, programs and tests. Uses the arguments that the calling function has parsed:
#   MOC          the target has QObjects
#   TEST         the target belongs to the tests
#   PRECOMPILED  the target whose precompiled header is used; by default sb_precompiled, and sb_test_precompiled for tests
function(_sb_finish_target name)
    list(LENGTH ARG_SOURCES count)
    if(count EQUAL 1)
        set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
    endif()
    if(ARG_TEST)
        target_link_libraries(${name} PRIVATE sb_test_options)
        set(precompiled sb_test_precompiled)
    else()
        set(precompiled sb_precompiled)
    endif()
    if(ARG_PRECOMPILED)
        set(precompiled ${ARG_PRECOMPILED})
    endif()
    target_precompile_headers(${name} REUSE_FROM ${precompiled})
    if(ARG_MOC)
        set_target_properties(${name} PROPERTIES AUTOMOC ON)
    endif()
endfunction()

# sb_add_library(NAME [FOLDERS …] [SOURCES …] [LINUX …] [PUBLIC …] [PRIVATE …] [MOC] [TEST] [PRECOMPILED …]): adds a static library.
#
# It has the SOURCES, and each .cpp file in and below the FOLDERS except main.cpp and tests. Only Linux compiles the files after LINUX.
# Only Windows compiles a file X_windows.cpp, and then leaves out X.cpp.
function(sb_add_library name)
    cmake_parse_arguments(ARG "MOC;TEST" "PRECOMPILED" "FOLDERS;SOURCES;LINUX;PUBLIC;PRIVATE" ${ARGN})
    foreach(folder IN LISTS ARG_FOLDERS)
        file(GLOB_RECURSE found CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${folder}/*.cpp)
        list(FILTER found EXCLUDE REGEX "(^|/)(main|tst_[^/]+)\\.cpp$")
        list(APPEND ARG_SOURCES ${found})
    endforeach()
    if(WIN32)
        if(NOT ARG_FOLDERS)
            file(GLOB found CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_windows.cpp)
            foreach(replacement IN LISTS found)
                string(REPLACE _windows.cpp .cpp replaced ${replacement})
                list(TRANSFORM ARG_SOURCES REPLACE "^${replaced}$" ${replacement})
            endforeach()
        endif()
        set(replacements ${ARG_SOURCES})
        list(FILTER replacements INCLUDE REGEX "_windows\\.cpp$")
        list(TRANSFORM replacements REPLACE "_windows\\.cpp$" .cpp OUTPUT_VARIABLE replaced)
        list(REMOVE_ITEM ARG_SOURCES ${replaced} ${ARG_LINUX})
        # The macros of windows.h must not reach other files.
        set_source_files_properties(${replacements} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    else()
        list(FILTER ARG_SOURCES EXCLUDE REGEX "_windows\\.cpp$")
        list(APPEND ARG_SOURCES ${ARG_LINUX})
        list(REMOVE_DUPLICATES ARG_SOURCES)
    endif()
    add_library(${name} STATIC ${ARG_SOURCES})
    target_link_libraries(${name} PUBLIC sb_options ${ARG_PUBLIC} PRIVATE ${ARG_PRIVATE})
    _sb_finish_target(${name})
endfunction()

# Every build asks for the commit. A new one compiles this one file, and links the programs again.
set(SB_COMMIT_FILE ${PROJECT_BINARY_DIR}/generated/commit.txt)
add_custom_target(sb_find_commit BYPRODUCTS ${SB_COMMIT_FILE} ${PROJECT_BINARY_DIR}/generated/commit.cpp VERBATIM
    COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DTARGET=${PROJECT_BINARY_DIR}/generated -P ${PROJECT_SOURCE_DIR}/cmake/commit.cmake)
add_library(sb_commit OBJECT ${PROJECT_BINARY_DIR}/generated/commit.cpp)
set_target_properties(sb_commit PROPERTIES UNITY_BUILD OFF)
add_dependencies(sb_commit sb_find_commit)

# sb_add_program(NAME SOURCES … LIBS … [MOC] [TEST] [PRECOMPILED …]): adds an executable of the product.
function(sb_add_program name)
    cmake_parse_arguments(ARG "MOC;TEST" "PRECOMPILED" "SOURCES;LIBS" ${ARGN})
    add_executable(${name} ${ARG_SOURCES})
    target_link_libraries(${name} PRIVATE sb_options sb_commit ${ARG_LIBS})
    _sb_finish_target(${name})
endfunction()

# sb_add_test([FOLDER/]NAME LIBS … [SOURCES …] [LABELS …] [TIMEOUT s] [PRECOMPILED …] [ALONE]): adds the Qt Test program NAME.cpp.
#
# Labels:
#   slow       not part of `scripts/test --fast`
#   long       left to `scripts/test --long`
#   all-only   left to `scripts/test --all`
#   serial     runs alone, because it measures time or loads the machine
#   threads    also runs under TSan
#   invariant  gets no second try. sb_apply_labels adds it
#
# Run a test with `ctest --preset quick -R NAME`, or one function of it with `build/quick/tests/NAME FUNCTION`.
#
# With SB_JOIN_TESTS, as in the presets quick and release, all tests of a CMakeLists.txt are one program. It compiles and links much faster. Each test keeps
# its target and its file name. ALONE keeps a test out of that program, for example because it replaces the heap.
option(SB_JOIN_TESTS "Build one program for all tests of a folder" OFF)
set(SB_TESTS_DIR ${CMAKE_BINARY_DIR}/tests)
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
        get_property(others DIRECTORY PROPERTY SB_JOINED)
        if(NOT others)
            cmake_language(DEFER CALL _sb_join_tests)
        endif()
        set_property(DIRECTORY APPEND PROPERTY SB_JOINED ${name})
        set_property(DIRECTORY APPEND PROPERTY SB_JOINED_FILES ${source})
        set_property(DIRECTORY APPEND PROPERTY SB_JOINED_SOURCES ${ARG_SOURCES})
        set_property(DIRECTORY APPEND PROPERTY SB_JOINED_LIBS ${ARG_LIBS})
        set_property(DIRECTORY PROPERTY SB_JOINED_PRECOMPILED ${ARG_PRECOMPILED})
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
        # It ends a test that hangs. Beside others, a correct one can take ten times as long as alone.
        set(ARG_TIMEOUT 600)
    endif()
    if(SB_SANITIZE)
        math(EXPR ARG_TIMEOUT "2 * ${ARG_TIMEOUT}")
    endif()
    # Without QTEST_FUNCTION_TIMEOUT, Qt Test ends each test function after five minutes.
    set_tests_properties(${name} PROPERTIES TIMEOUT ${ARG_TIMEOUT} LABELS "${ARG_LABELS}"
        ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=${ARG_TIMEOUT}000;QT_QPA_PLATFORM=offscreen;TZ=UTC;SB_BINARY_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SB_SOURCE_DIR=${PROJECT_SOURCE_DIR}")
    _sb_add_time_limits(${name} ${source})
    if("threads" IN_LIST ARG_LABELS)
        add_dependencies(sb_thread_tests ${name})
    endif()
endfunction()

# Adds the test NAME_alone for the functions that have an upper time limit (tests/support/time_limit.h).
function(_sb_add_time_limits name source)
    file(STRINGS ${source} lines REGEX "^ *void [A-Za-z0-9_:]+\\(\\)$|isInTime\\(")
    foreach(line IN LISTS lines)
        if(line MATCHES "([A-Za-z0-9_]+)\\(\\)$")
            set(function ${CMAKE_MATCH_1})
        else()
            list(APPEND functions ${function})
        endif()
    endforeach()
    if(functions)
        list(REMOVE_DUPLICATES functions)
        add_test(NAME ${name}_alone COMMAND ${SB_TESTS_DIR}/${name} ${functions})
        get_test_property(${name} ENVIRONMENT environment)
        set_tests_properties(${name}_alone PROPERTIES LABELS "long;serial" TIMEOUT 600 ENVIRONMENT "${environment};SB_TEST_ALONE=1")
    endif()
endfunction()

# sb_apply_labels(): sets what follows from the labels of the tests of this CMakeLists.txt. Without sb_add_test, call it at the end.
#
# The label "invariant" goes to each test that docs/invariants.md names, to races, schedules, kills and canaries, and to their long forms.
function(sb_apply_labels)
    file(READ ${PROJECT_SOURCE_DIR}/docs/invariants.md invariants)
    get_property(tests DIRECTORY PROPERTY TESTS)
    foreach(test IN LISTS tests)
        string(REGEX REPLACE "_([0-9]+|alone)$" "" short_form ${test})
        if(invariants MATCHES "`${short_form}`" OR test MATCHES "racers|schedules|kill_runs|canary")
            set_property(TEST ${test} APPEND PROPERTY LABELS invariant)
        endif()
        get_test_property(${test} LABELS labels)
        # ctest starts the tests with the highest cost first. Long and slow ones start many processes, so each takes the place
        # of two: ten of them on two cores slow each other down until correct programs miss their timeouts.
        if("serial" IN_LIST labels)
            set_tests_properties(${test} PROPERTIES RUN_SERIAL ON)
        elseif("long" IN_LIST labels)
            set_tests_properties(${test} PROPERTIES COST 300 PROCESSORS 2)
        elseif("slow" IN_LIST labels)
            set_tests_properties(${test} PROPERTIES COST 60 PROCESSORS 2)
        endif()
    endforeach()
endfunction()

# sb_add_other_tests(ARGUMENTS…): calls sb_add_test with these arguments for each test in and below this folder that is not added yet.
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

# sb_tests_start(PROGRAM…): building a test of this CMakeLists.txt also builds these programs.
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
    target_link_libraries(${name} PRIVATE sb_options ${ARG_LIBS})
    _sb_finish_target(${name})
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${SB_TESTS_DIR})
endfunction()

# _sb_moc(MOC SOURCE): runs moc on a file with QObjects. This is much faster than CMake's search for QObjects.
function(_sb_moc moc source)
    set(includes ${PROJECT_SOURCE_DIR} $<TARGET_PROPERTY:Qt6::Core,INTERFACE_INCLUDE_DIRECTORIES>
        $<TARGET_PROPERTY:Qt6::Test,INTERFACE_INCLUDE_DIRECTORIES>)
    add_custom_command(OUTPUT ${moc} DEPENDS ${source} COMMAND_EXPAND_LISTS VERBATIM
        COMMAND Qt6::moc "-I$<JOIN:${includes},;-I>" -o ${moc} ${source})
endfunction()

# Adds the program that holds all tests of a folder, and a hard link to it for each test.
function(_sb_join_tests)
    foreach(list JOINED JOINED_FILES JOINED_SOURCES JOINED_LIBS JOINED_PRECOMPILED)
        get_property(${list} DIRECTORY PROPERTY SB_${list})
        list(REMOVE_DUPLICATES ${list})
    endforeach()
    cmake_path(RELATIVE_PATH CMAKE_CURRENT_SOURCE_DIR BASE_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE program)
    string(REPLACE "/" "_" program ${program})

    list(TRANSFORM JOINED REPLACE "(.+)" "SB_TEST(\\1)\n" OUTPUT_VARIABLE table)
    string(JOIN "" table ${table})
    file(CONFIGURE OUTPUT tests.h CONTENT "${table}")

    list(LENGTH JOINED count)
    math(EXPR last "(${count} - 1) / ${SB_TESTS_PER_FILE}")
    foreach(number RANGE ${last})
        math(EXPR first "${number} * ${SB_TESTS_PER_FILE}")
        list(SUBLIST JOINED_FILES ${first} ${SB_TESTS_PER_FILE} batch)
        set(file ${CMAKE_CURRENT_BINARY_DIR}/tests_${number})
        add_custom_command(OUTPUT ${file}.cpp ${file}_classes.cpp DEPENDS ${batch} ${PROJECT_SOURCE_DIR}/cmake/join_tests.py
            ${PROJECT_SOURCE_DIR}/cmake/test_classes.py VERBATIM
            COMMAND ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/cmake/join_tests.py ${file} ${batch})
        _sb_moc(${file}.moc ${file}_classes.cpp)
        list(APPEND files ${file}.cpp ${file}.moc)
    endforeach()

    set_source_files_properties(${PROJECT_SOURCE_DIR}/tests/main.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
    # These files are joined already.
    set_source_files_properties(${PROJECT_SOURCE_DIR}/tests/main.cpp ${files} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    _sb_add_test_program(${program} SOURCES ${PROJECT_SOURCE_DIR}/tests/main.cpp ${files} ${JOINED_SOURCES} LIBS ${JOINED_LIBS}
        PRECOMPILED ${JOINED_PRECOMPILED})
    list(TRANSFORM JOINED PREPEND ${SB_TESTS_DIR}/ OUTPUT_VARIABLE links)
    add_custom_command(TARGET ${program} POST_BUILD VERBATIM
        COMMAND ${CMAKE_COMMAND} "-DPROGRAM=$<TARGET_FILE:${program}>" "-DLINKS=${links}" -P ${PROJECT_SOURCE_DIR}/cmake/link_tests.cmake)
    foreach(test IN LISTS JOINED)
        add_dependencies(${test} ${program})
    endforeach()
endfunction()
