sb_add_console_library(sb_console_records
    SOURCES
        agents.cpp
        discovery_watch.cpp
        integrations.cpp
        jobs.cpp
        known_values.cpp
        policies.cpp
        projects.cpp
        role_grants.cpp
        roles.cpp
        secrets.cpp
        sessions.cpp
        tokens.cpp
        users.cpp
        workflows.cpp
    PUBLIC sb_console_pages
    MOC)
