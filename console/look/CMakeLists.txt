sb_add_console_library(sb_console_look
    SOURCES
        colours.cpp
        icon.cpp
        moment_text.cpp
        permission_text.cpp
        text_style.cpp
        ${PROJECT_SOURCE_DIR}/resources/console.qrc
    PUBLIC sb_core Qt6::Widgets Qt6::Svg)
set_target_properties(sb_console_look PROPERTIES AUTORCC ON)
