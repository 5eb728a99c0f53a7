# Selects sbctl, the only program for macOS, and checks the compiler.
set(SB_PROGRAMS cli CACHE STRING "The programs to build")
if(NOT SB_PROGRAMS STREQUAL "cli")
    message(FATAL_ERROR "Only sbctl builds on macOS. Use -DSB_PROGRAMS=cli.")
endif()

include(CheckCXXSourceCompiles)
check_cxx_source_compiles("#include <stop_token>\nint main() { return std::stop_token().stop_requested(); }" SB_HAS_STOP_TOKEN)
if(NOT SB_HAS_STOP_TOKEN)
    # Clear the cached result, so that the check runs again after a compiler update.
    unset(SB_HAS_STOP_TOKEN CACHE)
    message(FATAL_ERROR "This compiler lacks std::stop_token. Install Xcode 26 or later, or its command line tools.")
endif()
