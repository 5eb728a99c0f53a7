# Measures the console from inside its process.
sb_add_program(sb-bench-console PRECOMPILED sb_console_precompiled SOURCES console_bench.cpp LIBS sb_console_app sb_wiping_heap)
