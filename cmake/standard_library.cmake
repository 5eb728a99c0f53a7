# Makes every Linux build use the standard library of GCC 16 or later, whichever compiler it uses.

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # Clang only looks for a GCC under /usr, so point it to the one on the PATH.
    set(gcc g++)
    execute_process(COMMAND ${gcc} -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
    cmake_path(GET libgcc PARENT_PATH gcc_folder)
    string(APPEND CMAKE_CXX_FLAGS " --gcc-install-dir=${gcc_folder}")
else()
    set(gcc ${CMAKE_CXX_COMPILER})
endif()

include(CheckSourceCompiles)
check_source_compiles(CXX "#include <expected>\nstatic_assert(_GLIBCXX_RELEASE >= 16);\nint main() { return *std::expected<int, int>(); }"
    SB_HAS_STANDARD_LIBRARY)
if(NOT SB_HAS_STANDARD_LIBRARY)
    unset(SB_HAS_STANDARD_LIBRARY CACHE)
    message(FATAL_ERROR "${CMAKE_CXX_COMPILER} can't build with the standard library of GCC 16. Put g++ 16 or later first on your PATH, "
        "and delete ${CMAKE_BINARY_DIR}. If you use Clang, it must be version 19 or later.")
endif()

# For the bills of materials.
execute_process(COMMAND ${gcc} -dumpfullversion OUTPUT_VARIABLE SB_GCC_VERSION OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)

if(SB_SANITIZE)
    # The sanitizers intercept functions of the shared library. It may be in a folder that the loader doesn't search.
    execute_process(COMMAND ${gcc} -print-file-name=libstdc++.so OUTPUT_VARIABLE library OUTPUT_STRIP_TRAILING_WHITESPACE
        COMMAND_ERROR_IS_FATAL ANY)
    file(REAL_PATH ${library} library)
    cmake_path(GET library PARENT_PATH CMAKE_BUILD_RPATH)
elseif(NOT SB_BUNDLE)
    # Debian 12 and 13 have an older libstdc++, so the programs carry their own. Qt and the other libraries still load Debian's. Hide our copy
    # from them, or they would use parts of both. Each copy counts exceptions separately, so std::uncaught_exceptions() is unreliable.
    add_link_options(-static-libstdc++ LINKER:--exclude-libs,libstdc++.a)
endif()
