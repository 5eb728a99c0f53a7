#!/usr/bin/env python3
"""Runs clang-tidy on sources in batches: lint.py --jobs N --build DIR [--no-analyzer] FILE…

clang-tidy spends several seconds on the headers of any file. Many files are therefore checked as
one text. Findings are reported with the name and line of the original file. Files of different
libraries that define the same name in one namespace go to different batches. A batch that does
not compile is divided.

g++ also reads the files of the product. It compiles the packages, while CI builds with Clang.
"""
import argparse
import concurrent.futures
import json
import os
import re
import shlex
import subprocess
import sys
from pathlib import Path

# Older versions also check the Qt and standard library headers, and take two thirds longer.
CLANG_TIDY = "clang-tidy-22"
BATCH = 200
# Matches top-level functions, types and constants.
DEFINITIONS = re.compile(
    r"^(?:template\s*<.*>\s*)?(?:"
    r"(?:struct|class|union|enum class|enum|using) (?P<type>\w+)(?: final)?(?: =|\s*$| [:{])"
    r"|[A-Za-z][\w:<>,&*\[\] ]*[ &*>](?P<function>\w+)\("
    r"|(?:static |inline |constexpr |const |constinit |thread_local )+[^=({]*?\b(?P<constant>\w+)(?:\[[^\]]*\])?\s*[={(;])",
    re.MULTILINE)
FINDING = re.compile(r"^(?P<file>/[^:\n]+):(?P<line>\d+):(?P<rest>\d+: (?P<kind>error|warning|note): .*)$")
# Only g++ checks for shadowed names here. In a batch, Clang would report names that shadow other files' constants.
NOT_FOR_CLANG = {"-Werror", "-Wshadow"}
# At full depth, the analyzer takes three times as long as everything else.
SHALLOW = ["-Xclang", "-analyzer-config", "-Xclang", "mode=shallow"]
# Let g++ use 2 GB before it collects garbage.
MUCH_MEMORY = ["--param", "ggc-min-heapsize=2000000"]


def compile_flags(entry):
    """Returns the flags of an entry in compile_commands.json, each as one word.

    The launcher, compiler, input and output are left out.
    """
    words = shlex.split(entry["command"].replace(" -isystem ", " -isystem"))
    start = next(i for i, word in enumerate(words) if word.startswith("-"))
    flags, skip = [], False
    for word in words[start:]:
        # Drop two Qt Test macros that differ between folders. No test uses them.
        if skip or word in NOT_FOR_CLANG or word.startswith("-DQT_TESTCASE_"):
            skip = False
        elif word in ("-o", "-c", "--param"):
            skip = True
        else:
            flags.append(word)
    return flags


def gcc_library_option():
    """Returns the option that makes Clang use the standard library of the g++ on the PATH, as the build does."""
    libgcc = subprocess.run(["g++", "-print-libgcc-file-name"], stdout=subprocess.PIPE, text=True, check=True).stdout
    return f"--gcc-install-dir={os.path.dirname(libgcc)}"


def config_for(directory):
    """Returns the combined .clang-tidy configuration for a directory."""
    asked = [CLANG_TIDY, "--dump-config", os.path.join(directory, "any.cpp"), "--"]
    return subprocess.run(asked, stdout=subprocess.PIPE, text=True, check=True).stdout


def is_test_program(file):
    return os.path.basename(file).startswith("tst_")


def own_names(file):
    """Returns the names that the file defines at the top level, each with its namespace."""
    if is_test_program(file):
        return set()
    text = Path(file).read_text(encoding="utf-8")
    namespace = re.search(r"^namespace ([\w:]+) \{", text, re.MULTILINE)
    return {(namespace and namespace[1], name) for match in DEFINITIONS.finditer(text) for name in match.groups() if name not in (None, "main")}


def unit_of(file):
    """Returns a key that is the same for files known to compile together, because the build also joins them."""
    return file if "/tests/" in file or file.endswith("main.cpp") else os.path.dirname(file)


def batches(files):
    """Splits files that share a configuration into batches, so that no two units in a batch define the same name."""
    waiting = [(file, own_names(file)) for file in sorted(files)]
    while waiting:
        batch: list[str] = []
        taken: dict[tuple, str] = {}
        rest = []
        for file, names in waiting:
            if len(batch) < BATCH and all(taken.get(name) in (None, unit_of(file)) for name in names):
                batch.append(file)
                taken.update(dict.fromkeys(names, unit_of(file)))
            else:
                rest.append((file, names))
        yield batch
        waiting = rest


def text_without_moc(file):
    """Returns the file's text without its moc includes. Those files may not have been generated, and only the linker needs them."""
    return re.sub(r'^#include "(\w+\.moc|moc_\w+\.cpp)"$', "", Path(file).read_text(encoding="utf-8"), flags=re.MULTILINE)


def lines_of(file, number):
    """Returns the file's contribution to a batch, as a list of (original line number, text)."""
    lines = list(enumerate(text_without_moc(file).splitlines(), 1))
    if is_test_program(file):
        # As in the build (cmake/join_tests.py), each test gets a namespace.
        includes = [one for one in lines if one[1].startswith("#include")]
        body = [one for one in lines if not one[1].startswith(("#include", "Q_DECLARE_METATYPE"))]
        lines = [*includes, (1, f"namespace test_{number} {{"), *body, (1, "}")]
    # Rename main, because several programs in one batch may each define it.
    return [(1, f"#define main main_{number}"), *lines, (1, "#undef main")]


def write_batch(path, files):
    """Concatenates the files. Returns a list that maps each line number to the original file and line."""
    origin, text = [("", 0)], []
    for number, file in enumerate(files):
        for at, line in lines_of(file, number):
            text.append(line)
            origin.append((file, at))
    Path(path).write_text("\n".join(text) + "\n", encoding="utf-8")
    return origin


def compiler_fault(flags, file):
    """Returns g++'s errors if it rejects the file, or else an empty string."""
    done = subprocess.run(["g++", "-fsyntax-only", "-Werror", "-Wshadow", *flags, *MUCH_MEMORY, file], stderr=subprocess.PIPE, text=True,
                          check=False)
    return f"{file}: g++ ended with {done.returncode}\n{done.stderr.rstrip()}" if done.returncode else ""


def fault_alone(flags, path, file):
    """Checks a single file from the batch at `path` with g++."""
    copy = f"{path}.alone.cpp"
    Path(copy).write_text(f'#line 1 "{file}"\n{text_without_moc(file)}', encoding="utf-8")
    return compiler_fault(flags, copy).replace(copy, file)


def faults_of_batch(flags, path, origin):
    """Returns the errors that g++ finds in a batch's files.

    Each file with an error is checked again on its own, because the error may be caused by another file in the batch.
    """
    fault = compiler_fault(flags, path)
    if not fault:
        return []
    files = {origin[int(line)][0] for line in re.findall(re.escape(path) + r":(\d+)", fault)}
    if not files:
        return [fault]
    return [alone for file in sorted(files) if (alone := fault_alone(flags, path, file))]


class Linter:
    def __init__(self, build, root, options):
        self.options = [*options, f"--extra-arg={gcc_library_option()}"]
        self.directory = os.path.join(build, "lint")
        self.root = root
        self.header_filter = "^" + re.escape(root) + "/(shared|server|agent|cli|console|tests|benchmarks)/"
        os.makedirs(self.directory, exist_ok=True)

    def run(self, flags, config, files):
        """Checks the files together. Returns a list of findings, each with its notes."""
        path = os.path.join(self.directory, os.path.relpath(files[0], self.root).replace("/", "_"))
        origin = write_batch(path, files)
        done = subprocess.run([CLANG_TIDY, "--quiet", f"--config={config}", f"--header-filter={self.header_filter}", *self.options,
                               path, "--", *flags, *SHALLOW], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, check=False)
        findings, misfits = self.sort_out(done.stdout, path, origin)
        if done.returncode != 0 and not findings and not misfits:
            findings.append(f"clang-tidy ended with {done.returncode}: {done.stderr.strip()}")
        if not misfits and not files[0].startswith(f"{self.root}/tests/"):
            findings += faults_of_batch(flags, path, origin)
        if not misfits or len(files) == 1:
            return findings
        # Findings in a batch that doesn't compile may be false, so split it and retry. An error in a header doesn't show which file caused
        # it.
        apart = [file for file in files if file in misfits]
        if len(apart) in (0, len(files)):
            apart = files[:len(files) // 2]
        rest = [file for file in files if file not in apart]
        clash = next(finding for finding in findings if "[clang-diagnostic-error" in finding).splitlines()[0]
        print(f"{len(files)} files are checked again in two parts. A unique name would save that time: {clash}", file=sys.stderr)
        return self.run(flags, config, apart) + self.run(flags, config, rest)

    @staticmethod
    def sort_out(output, path, origin):
        """Returns (findings, files that do not compile) from the output of clang-tidy.

        Each finding includes its notes and names the original file.
        """
        findings: list[str] = []
        misfits = set()
        for line in output.splitlines():
            match = FINDING.match(line)
            if not match:
                if findings:
                    findings[-1] += "\n" + line
                continue
            file, number = match["file"], int(match["line"])
            if file == path:
                file, number = origin[number]
            message = f"{file}:{number}:{match['rest']}"
            if match["kind"] == "note" and findings:
                findings[-1] += "\n" + message
            else:
                findings.append(message)
            if "[clang-diagnostic-error" in line:
                misfits.add(file)
        return findings, misfits


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--no-analyzer", action="store_true", help="leave out the static analyzer, which takes minutes for some files")
    parser.add_argument("--jobs", type=int, required=True)
    parser.add_argument("--build", required=True)
    parser.add_argument("files", nargs="+")
    given = parser.parse_args()
    build, wanted = os.path.abspath(given.build), {os.path.abspath(file) for file in given.files}
    root = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
    flags_of: dict[str, list[str]] = {}
    for entry in json.load(open(os.path.join(build, "compile_commands.json"), encoding="utf-8")):
        if entry["file"] in wanted:
            flags_of.setdefault(entry["file"], compile_flags(entry))
    if missing := wanted - set(flags_of):
        sys.exit("not part of the build: " + ", ".join(sorted(missing)))

    tests = {file for file in wanted if file.startswith(f"{root}/tests/")}
    work = [(list(dict.fromkeys(flag for file in batch for flag in flags_of[file])), config_for(folder), batch)
            for folder, files in ((root, wanted - tests), (f"{root}/tests", tests)) for batch in batches(files)]
    # Start with the largest batches, so that no core is left idle at the end.
    work.sort(key=lambda one: -len(one[-1]))

    linter = Linter(build, root, ["--checks=-clang-analyzer-*"] if given.no_analyzer else [])
    seen, checked = set(), 0
    with concurrent.futures.ThreadPoolExecutor(given.jobs) as pool:
        runs = {pool.submit(linter.run, *batch): batch[-1] for batch in work}
        for run in concurrent.futures.as_completed(runs):
            for finding in run.result():
                # Every batch that includes a header reports the header's findings.
                if finding.splitlines()[0] not in seen:
                    seen.add(finding.splitlines()[0])
                    print(finding, flush=True)
            checked += len(runs[run])
            print(f"{checked} of {len(wanted)} files checked, {len(seen)} findings", file=sys.stderr, flush=True)
    sys.exit(1 if seen else 0)


if __name__ == "__main__":
    main()
