sb_add_library(sb_process MOC
    SOURCES json_log.cpp listen_address.cpp log_line.cpp log_stream.cpp process_signals.cpp secret_prompt.cpp service_notifier.cpp
        setting_source.cpp terminal_modes.cpp
    PUBLIC sb_core sb_codec Qt6::Network)
