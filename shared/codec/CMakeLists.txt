sb_add_library(sb_codec
    SOURCES
        csv_text.cpp
        file_text.cpp
        json_fault.cpp
        json_reader.cpp
        json_scan.cpp
        json_schema.cpp
        json_writer.cpp
        object_members.cpp
        object_reader.cpp
        plain_bytes.cpp
        value_hints.cpp
        wiping_allocator.cpp
    PUBLIC sb_core
    PRIVATE PkgConfig::sodium)

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # RapidJSON 1.1 and valijson have errors in templates that nobody uses, so a template is only read where it is used.
    target_compile_options(sb_codec PRIVATE -fdelayed-template-parsing -Wno-delayed-template-parsing-in-cxx20)
endif()

# Optimised in every build, because this third-party code processes every body.
# Tests of large bodies then measure the code of the project.
set_source_files_properties(json_schema.cpp PROPERTIES COMPILE_OPTIONS -O2 SKIP_PRECOMPILE_HEADERS ON)

# The server reads no YAML.
if(TARGET yaml-cpp::yaml-cpp)
    sb_add_library(sb_yaml SOURCES yaml_reader.cpp yaml_tree.cpp PUBLIC sb_codec PRIVATE yaml-cpp::yaml-cpp)
endif()
