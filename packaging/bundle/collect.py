#!/usr/bin/env python3
"""collect.py PREFIX PROGRAM TARGET: copies the libraries that a program needs, except glibc, from PREFIX (see prepare.py) to TARGET/lib.

Copies their licences to TARGET/licenses, and prints the records of their packages as JSON, for the bill of materials.
"""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

GLIBC = {"ld-linux-x86-64.so.2", "libc.so.6", "libdl.so.2", "libm.so.6", "libpthread.so.0", "libresolv.so.2", "librt.so.1"}
TLS = "qt6/plugins/tls/libqopensslbackend.so"
# Files under PREFIX/lib that are loaded by name at run time. The OpenGL plugin is left out, because it would load the system's drivers,
# which need the system's versions of the bundled libraries.
LOADED = {
    "sb-agent": [TLS],
    "sbctl": [TLS],
    "sb-console": [TLS, "libsecret-1.so.0", *(f"qt6/plugins/{name}.so" for name in (
        "iconengines/libqsvgicon", "imageformats/libqsvg", "platforms/libqoffscreen", "platforms/libqwayland", "platforms/libqxcb",
        "platforminputcontexts/libcomposeplatforminputcontextplugin", "platforminputcontexts/libibusplatforminputcontextplugin",
        "platformthemes/libqxdgdesktopportal", "wayland-decoration-client/libbradient", "wayland-shell-integration/libxdg-shell"))],
}
# Packages whose code is compiled into the programs.
COMPILED_IN = {"rapidjson", "valijson"}
# These packages don't include their licence texts. The paths are absolute or relative to PREFIX.
GCC = ("/usr/share/common-licenses/GPL-3", "share/licenses/gcc-libs/RUNTIME.LIBRARY.EXCEPTION")
LICENCES = {"libgcc": GCC, "libstdcxx": GCC, "libfreetype6": ("/usr/share/doc/libfreetype6/copyright",)}
# conda embeds PREFIX in the libraries, so we replace it. Otherwise, anyone who can create that directory on another machine could make them
# trust a certificate or load code. Fonts, keyboard layouts and D-Bus use the system's files. Everything else points to /nonexistent,
# because the system's OpenSSL settings and modules, for example, wouldn't match these versions.
PLACES = (("/etc", "/etc"), ("/share", "/usr/share"), ("/var", "/var"), ("", "/nonexistent"))


def needed_by(path):
    output = subprocess.run(["readelf", "--dynamic", path], check=True, capture_output=True, text=True).stdout
    return set(re.findall(r"\(NEEDED\).*\[(.+)\]", output)) - GLIBC


def libraries_of(program, prefix):
    """Returns the libraries that the program needs, as paths relative to PREFIX/lib."""
    found, waiting = set(), {*needed_by(program), *LOADED[program.name]}
    while waiting:
        name = waiting.pop()
        found.add(name)
        waiting |= needed_by(prefix / "lib" / name) - found
    return sorted(found)


def without_prefix(content, prefix):
    """Replaces the prefix in all C strings, padding each to its original size."""
    def replaced(found):
        text = found[0]
        for below, place in PLACES:
            text = text.replace(f"{prefix}{below}".encode(), place.encode())
        if len(text) > len(found[0]):
            raise SystemExit(f"collect.py: the path {prefix} is too short")
        return text.ljust(len(found[0]), b"\0")

    return re.sub(re.escape(bytes(prefix)) + rb"[^\0]*", replaced, content)


def copy_licences(record, prefix, target):
    if record["name"] in LICENCES:
        target.mkdir(parents=True)
        for path in LICENCES[record["name"]]:
            shutil.copyfile(prefix / path, target / Path(path).name)
    else:
        shutil.copytree(f"{record['extracted_package_dir']}/info/licenses", target, copy_function=shutil.copyfile)


def main(prefix, program, target):
    records = [json.loads(path.read_text(encoding="utf-8")) for path in prefix.glob("*-meta/*.json")]
    owners = {file: record["name"] for record in records for file in record["files"]}
    used = COMPILED_IN | ({"wayland-protocols"} if program.name == "sb-console" else set())
    if target.exists():
        shutil.rmtree(target)
    for name in libraries_of(program, prefix):
        source, copy = (prefix / "lib" / name).resolve(), target / "lib" / name
        used.add(owners[str(source.relative_to(prefix))])
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(without_prefix(source.read_bytes(), prefix))
        subprocess.run([prefix / "bin/x86_64-conda-linux-gnu-strip", "--strip-unneeded", copy], check=True)
    bundled = sorted((record for record in records if record["name"] in used), key=lambda record: record["name"])
    for record in bundled:
        copy_licences(record, prefix, target / "licenses" / record["name"])
    facts = ("name", "version", "build", "license", "url", "sha256")
    print(json.dumps([{fact: record[fact] for fact in facts if fact in record} for record in bundled]))


if __name__ == "__main__":
    main(*(Path(argument).resolve() for argument in sys.argv[1:]))
