"""Where the sources and the programs are. CMake sets the variables. Without them, tests use the preset `quick`."""

import os
from pathlib import Path

SOURCE = os.environ.get("SB_SOURCE_DIR", str(Path(__file__).resolve().parents[3]))
BUILD = os.environ.get("SB_BUILD_DIR", f"{SOURCE}/build/quick")
BIN = os.environ.get("SB_BINARY_DIR", f"{BUILD}/bin")
