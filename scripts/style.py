#!/usr/bin/env python3
"""Checks the style rules that no linter covers. Reads the paths of the repository's files from standard input, one per line."""
import collections
import functools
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

# A reference may continue on the next line, after the comment markers.
GAP = r"[\s/*#-]+"
NUMBER = r"(?:[A-Z]\d*|\d+(?:\.\d+)*)\b(?!\()"
# Matches a reference to an unnamed document. See tests/support/test_style.py for examples.
REFERENCE = re.compile(
    rf"(?P<standard>(?:RFC \d+|\bstandard),{GAP})?\b[Ss]ections?{GAP}{NUMBER}"
    rf"|\b[Cc]ontract,?{GAP}(?:sections?{GAP})?{NUMBER}"
    rf"|\b(?:as|by|from|in|of|per|see|to){GAP}the{GAP}contract\b"
    r"|[Tt]heContract\w*")
# Migrations 0001 to 0012 contain such references, but can never change, because databases store their checksums.
EXCUSED = re.compile(r"sql/migrations/00(0\d|1[0-2])_")
# GCC 16 and Clang 22 don't destroy the temporaries of a range-based for loop if its range throws, so a failed query would leak its arguments.
QUERY_AS_RANGE = re.compile(r"for \([^;()]*:\s+\w+(?:\.|->)query\([^;(){]*\{")

# Words that identifiers must not contain, with what to use instead. Each has a standard term, or could mean several things.
BANNED = {word: advice for words, advice in {
    "told untold": "metadata, report, status, text or notified, or unverified for what the server only claims",
    "tell tells telling teller": "show, notify, print, report or describe",
    "say said saying unsaid": "print, show, message or output",
    "look looks looked looking": "check, poll, query, style, theme or repeatReveal",
    "answer answers answered answering answerer unanswered": "response or result, or typedAnswer for what a person enters at a prompt",
    "complain complains complained complaint": "printError, reportError or errorMessage",
    "harmless": "terminalSafe",
    "nonsense": "invalidResponse or malformed",
    "story stories": "content, detail or view",
    "outlook": "previewResult",
    "stress stressed": "emphasis",
    "fate": "outcome",
    "aftermath": "writeRace",
    "knower knowers": "exposedUsers",
    "hear hears heard": "receive",
    "news": "change, update or message",
    "deed deeds": "action or summary",
    "wish wishes wished": "requested or options",
    "meant": "intended, resolved or effective",
    "sight": "visibility or view",
    "patience": "timeout",
}.items() for word in words.split()}
# Standard terms, and two names that mirror released ones: the JSON member nobody_is_told and the notification event "answered".
ALLOWED_PHRASES = re.compile(r"\b(look(s|ed|ing)? (up|a?likes?)|typed answers?)\b")
ALLOWED_IDENTIFIERS = {"nobodyIsTold", "Answered"}
# Python files and RapidJSON streams have a tell() method, which is allowed.
STREAM_POSITION = r"\.[Tt]ell\(\)"


def token_pattern(*skipped: str) -> re.Pattern[str]:
    """Returns a pattern whose group "identifier" matches only outside numbers, quotes and the skipped patterns."""
    quoted = [rf"{quote}(?:[^{quote}\\\n]|\\.)*{quote}" for quote in "\"'"]
    return re.compile("|".join([*skipped, *quoted, r"\d[\w']*", STREAM_POSITION, r"(?P<identifier>\w+)"]), re.DOTALL)


SLASH_COMMENT = r"//[^\n]*|/\*.*?\*/"
RAW_STRING = r'\w*R"(\w*)\(.*?\)\1"'
TEMPLATE_LITERAL = r"`(?:\$\{(?:`[^`]*`|[^}`])*\}|\\.|[^`])*`"
REGEX_LITERAL = r"(?:[(=,:?!&|>]|return) ?/(?![/*])(?:\\.|[^/\\\n])+/"
TOKENS = {
    **dict.fromkeys(CPP, token_pattern(SLASH_COMMENT, RAW_STRING)),
    **dict.fromkeys((".js", ".ts"), token_pattern(SLASH_COMMENT, TEMPLATE_LITERAL, REGEX_LITERAL)),
    ".py": token_pattern(r"#[^\n]*", r"""("{3}|'{3}).*?\1"""),
}


@functools.cache
def banned_words_in(identifier: str) -> list[str]:
    if identifier in ALLOWED_IDENTIFIERS:
        return []
    words = " ".join(re.findall(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+", identifier)).lower()
    return [word for word in ALLOWED_PHRASES.sub("", words).split() if word in BANNED]


def findings_of_names(path: Path, text: str) -> Iterator[str]:
    for word in banned_words_in(path.stem):
        yield f"{path}: replace “{word}” in the file name. Use {BANNED[word]}"
    for match in TOKENS[path.suffix].finditer(text):
        for word in banned_words_in(match["identifier"] or ""):
            line = text.count("\n", 0, match.start()) + 1
            yield f"{path}:{line}: replace “{word}” in {match['identifier']}. Use {BANNED[word]}"


def findings_of_file(path: Path, text: str) -> Iterator[str]:
    if path.suffix in CPP:
        if (lines := text.count("\n")) > MAX_LINES:
            yield f"{path}: has {lines} lines, and at most {MAX_LINES} are allowed. Give each job its own file"
        for word in sorted(EMPTY_WORDS.intersection(path.stem.split("_"))):
            yield f"{path}: “{word}” does not say what the file does"
        if QUERY_AS_RANGE.search(text):
            yield f"{path}: a query that throws leaks its arguments here. Write for (const auto rows = tx.query(…); const Row &row : rows)"
    # Check for these substrings first, which is much faster than searching for a reference.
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
        if path.suffix in TOKENS:
            findings += findings_of_names(path, path.read_text(encoding="utf-8"))
    if findings:
        sys.exit("\n".join(findings))


if __name__ == "__main__":
    main()
