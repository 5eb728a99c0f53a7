sb_add_console_library(sb_console_session
    SOURCES
        call_slot.cpp
        connection_profile.cpp
        credential_store.cpp
        error_text.cpp
        idle_lock.cpp
        live_updates.cpp
        name_directory.cpp
        profile_store.cpp
        proof_queue.cpp
        provider_proof.cpp
        provider_sign_in.cpp
        saved_searches.cpp
        server_search.cpp
        session.cpp
        transport.cpp
    PUBLIC sb_client Qt6::Widgets ${svg}
    PRIVATE Qt6Keychain::Qt6Keychain
    MOC)
