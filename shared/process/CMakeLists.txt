sb_add_library(sb_process MOC
    SOURCES secret_prompt.cpp terminal.cpp terminal_modes.cpp
    LINUX json_log.cpp listen_address.cpp log_stream.cpp process_signals.cpp service_notifier.cpp setting_source.cpp
        settings_file.cpp
    PUBLIC sb_core sb_codec Qt6::Network)
