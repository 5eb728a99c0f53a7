sb_add_library(sb_api
    SOURCES
        access_text.cpp
        alike_requests.cpp
        asked_value.cpp
        emergency.cpp
        gitops.cpp
        change_text.cpp
        generated_text.cpp
        grant_end.cpp
        later_text.cpp
        object_json.cpp
        provider_types.cpp
        quorum.cpp
        request_text.cpp
        store_rules.cpp
        value_json.cpp
    PUBLIC sb_codec sb_core)
