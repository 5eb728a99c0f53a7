# Creates a hard link to PROGRAM for each of LINKS, so that a test that starts itself again still sees its own name.
foreach(link IN LISTS LINKS)
    file(CREATE_LINK ${PROGRAM} ${link})
endforeach()
