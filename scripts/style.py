#!/usr/bin/env python3
"""Checks the rules of style that no linter knows. Standard input has the paths of the repository's files, one on each line."""
import collections
import re
import sys
from collections.abc import Iterator
from pathlib import Path

MAX_LINES = 700
MAX_FILES = 50
CPP = {".cpp", ".h"}
EMPTY_WORDS = {"utils", "util", "helpers", "helper", "common", "misc", "manager"}
LIMITED_FOLDERS = {"server", "agent", "cli", "console", "tests"}
COUNTED = CPP | {".txt", ".py", ".sh", ".json"}
TEXTS = CPP | {".sql", ".txt", ".cmake", ".py", ".sh", ".md", ""}

# A reference may continue in the next line, after the characters that begin a comment.
GAP = r"[\s/*#-]+"
NUMBER = r"(?:[A-Z]\d*|\d+(?:\.\d+)*)\b(?!\()"
# Matches a reference to a document that has no name. tests/support/test_style.py has examples.
REFERENCE = re.compile(
    rf"(?P<standard>(?:RFC \d+|\bstandard),{GAP})?\b[Ss]ections?{GAP}{NUMBER}"
    rf"|\b[Cc]ontract,?{GAP}(?:sections?{GAP})?{NUMBER}"
    rf"|\b(?:as|by|from|in|of|per|see|to){GAP}the{GAP}contract\b"
    r"|[Tt]heContract\w*")
# Migrations 0001 to 0012 have references. Databases store their checksums, so these files can never change.
EXCUSED = re.compile(r"sql/migrations/00(0\d|1[0-2])_")


def findings_of_file(path: Path, text: str) -> Iterator[str]:
    if path.suffix in CPP:
        if (lines := text.count("\n")) > MAX_LINES:
            yield f"{path}: has {lines} lines, and at most {MAX_LINES} are allowed. Give each job its own file"
        for word in sorted(EMPTY_WORDS.intersection(path.stem.split("_"))):
            yield f"{path}: “{word}” does not say what the file does"
    # The search for these words is much faster than that for a reference.
    if ("ontract" in text or "ection" in text) and not EXCUSED.match(str(path)):
        for match in REFERENCE.finditer(text):
            if not match["standard"]:
                yield f"{path}: write the rule itself instead of “{' '.join(match[0].split())}”, which no reader can open"


def findings_of_folders(paths: list[Path]) -> Iterator[str]:
    counts = collections.Counter(path.parent for path in paths if path.parts[0] in LIMITED_FOLDERS and path.suffix in COUNTED)
    for folder, count in counts.items():
        if count > MAX_FILES:
            yield f"{folder}: has {count} files, and at most {MAX_FILES} are allowed"


def main() -> None:
    paths = [Path(line) for line in sys.stdin.read().splitlines()]
    if not paths:
        sys.exit("style.py: standard input names no file")
    findings = list(findings_of_folders(paths))
    for path in paths:
        if path.suffix in TEXTS:
            findings += findings_of_file(path, path.read_text(encoding="utf-8", errors="replace"))
    if findings:
        sys.exit("\n".join(findings))


if __name__ == "__main__":
    main()
