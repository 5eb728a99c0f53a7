# Sets SB_GCC_FOLDER to where the g++ on the PATH keeps its standard library. Clang only looks under /usr, so it needs to be told.
execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE)
cmake_path(GET libgcc PARENT_PATH SB_GCC_FOLDER)
