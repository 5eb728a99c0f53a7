# Builds for 64-bit Windows with the libraries that libraries.py has put into the directory SB_WINDOWS, and the compiler next to it.
list(APPEND CMAKE_TRY_COMPILE_PLATFORM_VARIABLES SB_WINDOWS)
set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_SYSTEM_PROCESSOR x86_64)
cmake_path(REPLACE_FILENAME SB_WINDOWS mingw OUTPUT_VARIABLE mingw)
set(CMAKE_C_COMPILER ${mingw}/bin/x86_64-w64-mingw32-gcc)
set(CMAKE_CXX_COMPILER ${mingw}/bin/x86_64-w64-mingw32-g++)
set(CMAKE_RC_COMPILER ${mingw}/bin/x86_64-w64-mingw32-windres)
# Qt 6 needs Windows 10, but the compiler's headers default to 8.1.
set(CMAKE_C_FLAGS_INIT -D_WIN32_WINNT=0x0A00)
set(CMAKE_CXX_FLAGS_INIT -D_WIN32_WINNT=0x0A00)

set(CMAKE_PREFIX_PATH ${SB_WINDOWS})
set(CMAKE_FIND_ROOT_PATH ${SB_WINDOWS} ${mingw}/x86_64-w64-mingw32/sysroot)
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
set(ENV{PKG_CONFIG_LIBDIR} ${SB_WINDOWS}/lib/pkgconfig)

# moc and rcc are those of this machine.
set(QT_HOST_PATH /usr CACHE PATH "")
set(QT_HOST_PATH_CMAKE_DIR /usr/lib/${CMAKE_HOST_SYSTEM_PROCESSOR}-linux-gnu/cmake CACHE PATH "")

# See wiping_heap.c.
foreach(kind EXE SHARED MODULE)
    set(CMAKE_${kind}_LINKER_FLAGS_INIT
        "\"${SB_WINDOWS}/lib/wiping_heap.o\" -Wl,--wrap=free,--wrap=realloc,--wrap=_ZdlPv,--wrap=_ZdaPv,--wrap=_ZdlPvy,--wrap=_ZdaPvy")
endforeach()
