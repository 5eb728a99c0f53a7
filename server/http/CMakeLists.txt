sb_add_library(sb_http MOC
    SOURCES
        api_server.cpp
        bearer_token.cpp
        body_budget.cpp
        chunk_check.cpp
        dispatcher.cpp
        door.cpp
        door_answer.cpp
        error_mapping.cpp
        head_parser.cpp
        not_modified.cpp
        request.cpp
        router.cpp
        server.cpp
        session_cookie.cpp
        target.cpp
    PUBLIC sb_domain sb_codec Qt6::Network Qt6::HttpServer)
