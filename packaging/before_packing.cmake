# CPack runs this script after the installation and before packing, in the tree of all components.

# rpm keeps changed settings and installs the new ones as a separate file (%config(noreplace)). dpkg
# would prompt the administrator instead, so its packages own only the directory.
file(GLOB templates ${CPACK_TEMPORARY_DIRECTORY}/*/usr/share/secret-broker)
foreach(template ${templates})
    string(REGEX REPLACE "/usr/share/secret-broker$" "" tree ${template})
    if(CPACK_GENERATOR STREQUAL "RPM")
        file(MAKE_DIRECTORY ${tree}/etc)
        file(RENAME ${template} ${tree}/etc/secret-broker)
    else()
        file(MAKE_DIRECTORY ${tree}/etc/secret-broker)
    endif()
endforeach()

# All packed files get the time SOURCE_DATE_EPOCH, so that two builds have equal bytes.
if(NOT "$ENV{SOURCE_DATE_EPOCH}" STREQUAL "")
    execute_process(COMMAND find ${CPACK_TEMPORARY_DIRECTORY} -exec touch --no-dereference --date=@$ENV{SOURCE_DATE_EPOCH} {} +
        COMMAND_ERROR_IS_FATAL ANY)
endif()
