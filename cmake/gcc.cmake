# Chooses the g++ on the PATH. CMake would prefer c++, which may belong to an older GCC. CXX or -DCMAKE_CXX_COMPILER overrides the choice.
if(NOT DEFINED ENV{CXX} AND NOT CMAKE_CXX_COMPILER)
    set(CMAKE_CXX_COMPILER g++)
endif()
