if(WIN32)
    include(icons_windows.cmake)
else()
    set(resources ${PROJECT_SOURCE_DIR}/resources/console.qrc)
endif()
sb_add_console_library(sb_console_look
    SOURCES
        colours.cpp
        icon.cpp
        icon_drawing.cpp
        moment_text.cpp
        permission_text.cpp
        text_style.cpp
        ${resources}
    PUBLIC sb_core Qt6::Widgets ${svg})
set_target_properties(sb_console_look PROPERTIES AUTORCC ON)
