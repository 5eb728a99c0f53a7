sb_add_library(sb_agent MOC
    FOLDERS providers aws azure file google kubernetes vault config jobs lock app
    PUBLIC sb_api sb_client sb_lock_yaml sb_process sb_codec sb_outbound sb_vault Qt6::Network
    PRIVATE prometheus-cpp::core sb_checks sb_yaml)
sb_add_program(sb-agent SOURCES app/main.cpp LIBS sb_agent sb_wiping_heap)
