# Chooses the newest installed Clang, which builds in half the time of g++. Without one, CMake takes the system's compiler.
# The variable CXX and -DCMAKE_CXX_COMPILER override the choice.
if(NOT DEFINED ENV{CXX} AND NOT CMAKE_CXX_COMPILER)
    set(clang_names)
    # Versions before 16 lack parts of C++20 that the sources use.
    foreach(version RANGE 16 60)
        list(PREPEND clang_names clang++-${version})
    endforeach()
    # Debian's plain clang++ is a link to one of these, or to an older one.
    if(NOT EXISTS /etc/debian_version)
        list(APPEND clang_names clang++)
    endif()
    find_program(SB_CLANG NAMES ${clang_names})
    if(SB_CLANG)
        set(CMAKE_CXX_COMPILER ${SB_CLANG})
    endif()
endif()
