sb_add_library(sb_model
    SOURCES
        audit_action.cpp
        permission.cpp
    PUBLIC sb_core)
