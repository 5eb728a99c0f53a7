# The resources that Windows reads from an executable: icon, version and manifest. pack.py builds the installer from these programs.
find_program(SB_RSVG rsvg-convert REQUIRED)
find_program(SB_ICOTOOL icotool REQUIRED)

# Recolour the icon, because black lines would be invisible on a dark taskbar.
set(drawing ${PROJECT_SOURCE_DIR}/resources/icons/app.svg)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${drawing})
file(READ ${drawing} svg)
string(REPLACE "fill=\"none\" stroke=\"#000000\"" "fill=\"#ffffff\" stroke=\"#2a5bc7\"" svg "${svg}")
file(CONFIGURE OUTPUT app.svg CONTENT "${svg}")
foreach(size 16 20 24 32 48 64 256)
    add_custom_command(OUTPUT ${size}.png DEPENDS ${CMAKE_CURRENT_BINARY_DIR}/app.svg VERBATIM
        COMMAND ${SB_RSVG} --width ${size} --height ${size} --output ${size}.png app.svg)
    list(APPEND pictures ${size}.png)
endforeach()
add_custom_command(OUTPUT app.ico DEPENDS ${pictures} COMMAND ${SB_ICOTOOL} --create --output app.ico ${pictures} VERBATIM)
add_custom_target(sb_icon DEPENDS app.ico)

function(sb_describe program description)
    if(NOT TARGET ${program})
        return()
    endif()
    configure_file(program.rc.in ${program}.rc @ONLY)
    set(script ${CMAKE_CURRENT_BINARY_DIR}/${program}.rc)
    set_source_files_properties(${script} PROPERTIES
        OBJECT_DEPENDS "${CMAKE_CURRENT_BINARY_DIR}/app.ico;${CMAKE_CURRENT_SOURCE_DIR}/program.manifest")
    add_library(${program}-resources OBJECT ${script})
    add_dependencies(${program}-resources sb_icon)
    target_link_libraries(${program} PRIVATE ${program}-resources)
endfunction()

sb_describe(sb-console "Secret Broker")
sb_describe(sbctl "Command line of Secret Broker")
if(TARGET sb-console)
    # Otherwise a terminal would open along with the window.
    target_link_options(sb-console PRIVATE -mwindows)
endif()
