# Removes the shell's program settings. ctest reads this file before it starts any test, and the tests inherit its environment.
execute_process(COMMAND ${CMAKE_CURRENT_LIST_DIR}/../scripts/shell-settings OUTPUT_VARIABLE names COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "[^\n]+" names "${names}")
foreach(name IN LISTS names)
    unset(ENV{${name}})
endforeach()
