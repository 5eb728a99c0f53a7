#!/usr/bin/env python3
"""Runs clang-tidy on sources in batches: lint.py [--no-analyzer] BUILD_DIR FILE…

clang-tidy spends most of its time on headers. The files of a program, or of a folder of tests, are
therefore checked as one text. Findings are reported with the name and line of the original file.
Files that define the same name go to different batches. A batch that does not compile is divided.
"""
import argparse
import concurrent.futures
import json
import os
import re
import shlex
import subprocess
import sys

BATCH = 60
# Matches top-level functions, types and constants. Two files with the same name cannot share a
# batch.
DEFINITIONS = re.compile(
    r"^(?:template\s*<.*>\s*)?(?:"
    r"(?:struct|class|union|enum class|enum|using) (?P<type>\w+)(?: final)?(?: =|\s*$| [:{])"
    r"|[A-Za-z][\w:<>,&*\[\] ]*[ &*>](?P<function>\w+)\("
    r"|(?:static |inline |constexpr |const |constinit |thread_local )+[^=({]*?\b(?P<constant>\w+)(?:\[[^\]]*\])?\s*[={(;])",
    re.MULTILINE)
FINDING = re.compile(r"^(?P<file>/[^:\n]+):(?P<line>\d+):(?P<rest>\d+: (?P<kind>error|warning|note): .*)$")
# g++ checks for shadowed names. In a batch, names of other files would cause false findings.
NOT_FOR_CLANG = {"-Werror", "-fpch-preprocess", "-Wshadow"}
# The full depth of the analyzer takes three times as long as everything else.
SHALLOW = ["-Xclang", "-analyzer-config", "-Xclang", "mode=shallow"]


def compile_flags(entry):
    """Returns the flags of an entry of compile_commands.json, each as one word.

    Launcher, compiler, input and output are left out.
    """
    words = shlex.split(entry["command"].replace(" -isystem ", " -isystem"))
    start = next(i for i, word in enumerate(words) if word.startswith("-"))
    flags, skip = [], False
    for word in words[start:]:
        if skip or word in NOT_FOR_CLANG:
            skip = False
        elif word in ("-o", "-c", "--param"):
            skip = True
        else:
            flags.append(word)
    return flags


def config_for(directory):
    """Returns the combined .clang-tidy configuration for a directory."""
    asked = ["clang-tidy", "--dump-config", os.path.join(directory, "any.cpp"), "--"]
    return subprocess.run(asked, stdout=subprocess.PIPE, text=True, check=True).stdout


def own_names(text):
    """Returns the names that the file defines at the top level."""
    return {name for match in DEFINITIONS.finditer(text) for name in match.groups() if name}


def family_of(path):
    """Returns the folder of the files that can share a batch. Tests of different folders use different namespaces."""
    return os.path.dirname(path) if path.startswith("tests/") else path.split("/")[0]


def batches(families):
    """Yields (flags, config, files) for {folder: {file: flags}}.

    A batch has the flags of all files of its family. Its files define no common name.
    """
    for folder, files in families.items():
        flags = list(dict.fromkeys(flag for own in files.values() for flag in own))
        config = config_for(folder)
        waiting = [(file, own_names(open(file, encoding="utf-8").read())) for file in sorted(files)]
        while waiting:
            batch, taken, rest = [], set(), []
            for file, names in waiting:
                if len(batch) < BATCH and not names & taken:
                    batch.append(file)
                    taken |= names
                else:
                    rest.append((file, names))
            yield flags, config, batch
            waiting = rest


class Linter:
    def __init__(self, build, root, options):
        self.options = options
        self.directory = os.path.join(build, "lint")
        self.root = root
        self.header_filter = "^" + re.escape(root) + "/(shared|server|agent|cli|console|tests|benchmarks)/"
        os.makedirs(self.directory, exist_ok=True)

    def run(self, flags, config, files):
        """Checks the files together. Returns a list of findings, each with its notes."""
        origin, text = [None], []
        for number, file in enumerate(files):
            # Files that moc generates may be missing. Only the linker needs them.
            lines = [re.sub(r'^#include "(\w+\.moc|moc_\w+\.cpp)"$', "", line) for line in open(file, encoding="utf-8").read().splitlines()]
            # Several programs in one batch each define main.
            text += [f"#define main main_{number}", *lines, "#undef main"]
            origin += [(file, 1), *((file, line) for line in range(1, len(lines) + 1)), (file, len(lines))]
        path = os.path.join(self.directory, os.path.relpath(files[0], self.root).replace("/", "_"))
        with open(path, "w", encoding="utf-8") as out:
            out.write("\n".join(text) + "\n")
        done = subprocess.run(["clang-tidy", "--quiet", f"--config={config}", f"--header-filter={self.header_filter}", *self.options,
                               path, "--", *flags, *SHALLOW], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, check=False)
        findings, misfits = self.sort_out(done.stdout, path, origin)
        if done.returncode != 0 and not findings and not misfits:
            findings.append(f"clang-tidy ended with {done.returncode}: {done.stderr.strip()}")
        if not misfits or len(files) == 1:
            return findings
        # Findings in a text that does not compile may be false. An error in a header does not tell which file causes it.
        apart = [file for file in files if file in misfits]
        if len(apart) in (0, len(files)):
            apart = files[:len(files) // 2]
        rest = [file for file in files if file not in apart]
        return self.run(flags, config, apart) + self.run(flags, config, rest)

    @staticmethod
    def sort_out(output, path, origin):
        """Returns (findings, files that do not compile) from the output of clang-tidy.

        Each finding includes its notes and names the original file.
        """
        findings, misfits = [], set()
        for line in output.splitlines():
            match = FINDING.match(line)
            if not match:
                if findings:
                    findings[-1] += "\n" + line
                continue
            file, number = match["file"], int(match["line"])
            if file == path:
                file, number = origin[number]
            told = f"{file}:{number}:{match['rest']}"
            if match["kind"] == "note" and findings:
                findings[-1] += "\n" + told
            else:
                findings.append(told)
            if "[clang-diagnostic-error" in line:
                misfits.add(file)
        return findings, misfits


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--no-analyzer", action="store_true", help="leave out the static analyzer, which takes minutes for some files")
    parser.add_argument("build")
    parser.add_argument("files", nargs="+")
    given = parser.parse_args()
    build, wanted = os.path.abspath(given.build), {os.path.abspath(file) for file in given.files}
    root = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
    families, known = {}, set()
    for entry in json.load(open(os.path.join(build, "compile_commands.json"), encoding="utf-8")):
        if entry["file"] in wanted - known:
            known.add(entry["file"])
            folder = os.path.join(root, family_of(os.path.relpath(entry["file"], root)))
            families.setdefault(folder, {})[entry["file"]] = compile_flags(entry)
    if wanted - known:
        sys.exit("not part of the build: " + ", ".join(sorted(wanted - known)))

    linter = Linter(build, root, ["--checks=-clang-analyzer-*"] if given.no_analyzer else [])
    seen, checked = set(), 0
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        runs = {pool.submit(linter.run, *batch): batch[-1] for batch in batches(families)}
        for run in concurrent.futures.as_completed(runs):
            for finding in run.result():
                # Every batch that includes a header reports the header's findings.
                if finding.splitlines()[0] not in seen:
                    seen.add(finding.splitlines()[0])
                    print(finding, flush=True)
            checked += len(runs[run])
            print(f"{checked} of {len(known)} files checked, {len(seen)} findings", file=sys.stderr, flush=True)
    sys.exit(1 if seen else 0)


if __name__ == "__main__":
    main()
