# Builds with the compiler and the libraries that prepare.py has put into the directory SB_BUNDLE.
list(APPEND CMAKE_TRY_COMPILE_PLATFORM_VARIABLES SB_BUNDLE)
set(CMAKE_C_COMPILER ${SB_BUNDLE}/bin/x86_64-conda-linux-gnu-gcc)
set(CMAKE_CXX_COMPILER ${SB_BUNDLE}/bin/x86_64-conda-linux-gnu-g++)
set(CMAKE_PREFIX_PATH ${SB_BUNDLE})

# The headers and libraries of this machine need a newer glibc.
set(CMAKE_FIND_ROOT_PATH ${SB_BUNDLE} ${SB_BUNDLE}/x86_64-conda-linux-gnu/sysroot)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(ENV{PKG_CONFIG_LIBDIR} ${SB_BUNDLE}/lib/pkgconfig:${SB_BUNDLE}/share/pkgconfig)

foreach(language C CXX)
    set(CMAKE_${language}_FLAGS_INIT "-isystem ${SB_BUNDLE}/include -ffile-prefix-map=${SB_BUNDLE}=conda")
endforeach()
# With the old tag RPATH, the bundled libraries come before those in LD_LIBRARY_PATH.
foreach(kind EXE SHARED)
    set(CMAKE_${kind}_LINKER_FLAGS_INIT "-L${SB_BUNDLE}/lib -Wl,-rpath-link,${SB_BUNDLE}/lib,--disable-new-dtags,--as-needed,-z,relro,-z,now")
endforeach()
set(CMAKE_BUILD_WITH_INSTALL_RPATH ON)
# The compiler has its own linker.
set(SB_MOLD OFF)
