# CPack runs this script before it packs. The commit is known only after the build, so packages.cmake cannot name it.
file(STRINGS ${CPACK_SB_COMMIT_FILE} commit)
if(commit)
    foreach(component SERVER AGENT CLI CONSOLE)
        string(APPEND CPACK_COMPONENT_${component}_DESCRIPTION "\n\nBuilt from commit ${commit}.")
    endforeach()
endif()
