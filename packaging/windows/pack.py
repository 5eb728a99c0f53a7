#!/usr/bin/env python3
"""pack.py BUILD PREFIX VERSION INSTALLER: packs the programs of the directory BUILD, with their libraries from PREFIX (see libraries.py)."""

import json
import re
import shutil
import sys
from pathlib import Path, PureWindowsPath

from libraries import COMPILER, HERE, HOST, output_of, run, use_compiler

SOURCE = HERE.parent.parent
PROGRAMS = ("sb-console.exe", "sbctl.exe")
# Qt loads these by name at run time.
PLUGINS = ("platforms/qwindows.dll", "tls/qschannelbackend.dll")
# Debian's copyright files refer to these licences.
COMMON_LICENCES = ("Apache-2.0", "CC0-1.0", "GPL-2", "GPL-3", "LGPL-2.1", "LGPL-3")


def add_binary(path: Path, target: Path, stage: Path, prefix: Path) -> None:
    """Adds the file and the DLLs that it needs. Those that are part of Windows are left out."""
    target.parent.mkdir(parents=True, exist_ok=True)
    run(f"{HOST}-strip", "-o", target, path)
    for name in re.findall(r"DLL Name: (\S+)", output_of(f"{HOST}-objdump", "--private-headers", target)):
        places = (prefix / "bin" / name, prefix / "lib" / name, Path(output_of(COMPILER, f"-print-file-name={name}").strip()))
        found = next((place for place in places if place.is_absolute() and place.exists()), None)
        if not found and name.startswith(("lib", "Qt")):
            sys.exit(f"{path.name} needs {name}, which is missing.")
        if found and not (stage / name).exists():
            add_binary(found, stage / name, stage, prefix)


def add_licences(folder: Path, prefix: Path) -> None:
    folder.mkdir()
    shutil.copy(SOURCE / "packaging/debian/copyright", folder / "secret-broker.txt")
    lines = ["These programs contain or load the libraries below. Each has a file with its licence in this folder.",
             "The sources of GCC and MinGW-w64 are at https://gcc.gnu.org and https://www.mingw-w64.org.",
             "The others are in Debian's source packages of these versions (https://snapshot.debian.org).",
             "You may replace the DLLs by versions of your own.", ""]
    for path in sorted((prefix / "records").glob("*.json")):
        record = json.loads(path.read_text(encoding="utf-8"))
        lines.append(f"{record['name']} {record['version']}: {record['licence']}")
        shutil.copy(path.with_suffix(".txt"), folder)
        if record.get("patch"):
            lines.append(f"    changed by {record['name']}.patch")
            (folder / f"{record['name']}.patch").write_text(record["patch"], encoding="utf-8")
    (folder / "README.txt").write_text("\n".join([*lines, ""]), encoding="utf-8", newline="\r\n")
    for name in COMMON_LICENCES:
        shutil.copy(f"/usr/share/common-licenses/{name}", folder / f"{name}.txt")


def macros_for(stage: Path) -> str:
    """Returns the part of installer.nsi that names each file."""
    def there(path: Path) -> PureWindowsPath:
        return PureWindowsPath("$INSTDIR", path.relative_to(stage))

    files = sorted(path for path in stage.rglob("*") if path.is_file())
    folders = sorted((path for path in stage.rglob("*") if path.is_dir()), reverse=True)
    return "\n".join([f"!define KIBIBYTES {sum(path.stat().st_size for path in files) // 1024}",
                      "!macro addFiles", *(f'SetOutPath "{there(path.parent)}"\nFile "{path}"' for path in files), "!macroend",
                      "!macro removeFiles", *(f'Delete "{there(path)}"' for path in files), *(f'RMDir "{there(path)}"' for path in folders),
                      "!macroend", ""])


def main(build: Path, prefix: Path, version: str, installer: Path) -> None:
    use_compiler(prefix)
    stage = build / "stage"
    if stage.exists():
        shutil.rmtree(stage)
    for name in PROGRAMS:
        add_binary(build / "bin" / name, stage / name, stage, prefix)
    for name in PLUGINS:
        add_binary(prefix / "plugins" / name, stage / "plugins" / name, stage, prefix)
    # Otherwise Qt would look for plugins above its own folder.
    (stage / "qt.conf").write_text("[Paths]\nPrefix = .\n", encoding="utf-8")
    add_licences(stage / "licenses", prefix)
    run(sys.executable, SOURCE / "packaging/generate/pack_manual.py", SOURCE, "console", stage / "docs")
    (build / "files.nsh").write_text(macros_for(stage), encoding="utf-8")
    # Windows requires a version with four numbers.
    numbers = ".".join([*re.findall(r"\d+", version), "0", "0", "0"][:3] + ["0"])
    defines = {"VERSION": version, "NUMBERS": numbers, "ICON": build / "packaging/windows/app.ico", "OUTPUT": installer, "FILES": build / "files.nsh"}
    run("makensis", "-V2", "-WX", "-INPUTCHARSET", "UTF8", *(f"-D{name}={value}" for name, value in defines.items()), HERE / "installer.nsi")


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve(), sys.argv[3], Path(sys.argv[4]).resolve())
