#!/usr/bin/env python3
"""man_page.py PROGRAM SECTION VERSION EPOCH PAGE [--commands]: prints the manual page of a program.

PROGRAM is the path of the built program. Its --help provides name, synopsis, options and exit codes.
PAGE (docs/configuration.md) provides the environment variables. --commands also describes each command,
from `PROGRAM help -o json`. EPOCH is the date in seconds, so that two builds have equal bytes.
"""

import json
import os
import re
import subprocess
import sys
import time

from settings_page import plain, settings_of

OTHERS = {
    "sb-server": "sb-agent(8), sbctl(1), sb-console(1)",
    "sb-agent": "sb-server(8), sbctl(1)",
    "sbctl": "sb-console(1), sb-server(8), sb-agent(8)",
    "sb-console": "sbctl(1), sb-server(8)",
}
WITHOUT_SETTINGS = ("sb-console",)
DAEMONS = ("sb-server", "sb-agent")


def roff(text):
    text = text.replace("\\", "\\e").replace("-", "\\-").replace("…", "...").replace("’", "'")
    text = text.replace("“", "\\(lq").replace("”", "\\(rq")
    return "\\&" + text if text.startswith((".", "'")) else text


def output_of(program, *arguments):
    """Returns the program's output, independent of this machine's language and settings."""
    environment = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen"}
    done = subprocess.run([program, *arguments], env=environment, check=True, capture_output=True)
    return done.stdout.decode()


def blocks(lines):
    """Parses help lines into (term, body) pairs. The term is None for plain text.

    A line indented by two spaces starts a term. Its body is the text after two or more spaces on that line, plus all lines that are
    indented further. Options on the next line are still part of the term.
    """
    found: list[tuple[str | None, str]] = []
    for line in lines:
        if not line.strip():
            found.append((None, ""))
        elif line.startswith("   ") and found and found[-1][0] is not None and not found[-1][1] and line.strip().startswith("["):
            found[-1] = (found[-1][0] + " " + line.strip(), "")
        elif line.startswith("   ") and found and found[-1][0] is not None:
            found[-1] = (found[-1][0], (found[-1][1] + " " + line.strip()).strip())
        elif line.startswith("  "):
            parts = re.split(r" {2,}", line.strip(), maxsplit=1)
            found.append((parts[0], parts[1] if len(parts) > 1 else ""))
        elif found and found[-1][0] is None and found[-1][1]:
            found[-1] = (None, found[-1][1] + " " + line.strip())
        else:
            found.append((None, line.strip()))
    return [block for block in found if block != (None, "")]


def render(found):
    page = []
    for term, body in found:
        if term is None:
            page += [".PP", roff(body)]
        else:
            page += [".TP", ".B " + roff(term), roff(body) if body else "\\&"]
    return page


def command_words(name, term):
    """Converts `sbctl request show <id>` to [request, show]. Returns [] for other text."""
    words = term.split()
    if not words or words[0] != name:
        return []
    return [word for word in words[1:] if re.fullmatch(r"[a-z][a-z-]*", word)]


def option_text(option):
    text = option["help"]
    # A value such as `yes|no` already lists its words.
    if "words" in option and "|" not in option["value"]:
        text += ": " + ", ".join(option["words"])
    return text + (" (repeatable)" if option["repeatable"] else "")


def command_pages(program):
    page = []
    for command in json.loads(output_of(program, "help", "-o", "json"))["commands"]:
        summary, *paragraphs = command["help"].split("\n\n")
        page += [".SS " + roff(command["command"]), ".B " + roff(command["usage"]), ".PP", roff(summary + ".")]
        for paragraph in paragraphs:
            page += [".PP", roff(paragraph)]
        for option in command["options"]:
            page += [".TP", ".B " + roff(f"{option['name']} {option.get('value', '')}".strip()), roff(option_text(option))]
        page += [".PP", "Examples:", ".PP", ".nf", *(".RS 4\n" + roff(example) + "\n.RE" for example in command["examples"]), ".fi"]
    return page


def environment_section(name, page_path):
    page = [".SH ENVIRONMENT"]
    with open(page_path, encoding="utf-8") as text:
        settings = settings_of(text.read(), name)
    for setting in settings:
        notes = [word for word, holds in (("required", setting.is_required), ("secret", setting.is_secret)) if holds]
        if setting.default:
            notes.append("default: " + plain(setting.default))
        body = plain(setting.meaning) + (f" ({'; '.join(notes)})" if notes else "")
        page += [".TP", ".B " + setting.name, roff(body.strip())]
    if name in DAEMONS:
        page += [".PP", roff("For each secret NAME, you can set NAME_FILE to read the value from a file.")]
    return page


def parts_of(name, text):
    """Splits a --help text into the purpose, the lines that follow it, and the lines about exit codes."""
    first, _, rest = text.partition("\n")
    if first.startswith("Usage: "):
        # Format of Qt's own parser: usage, purpose, options.
        purpose, _, rest = rest.partition("\n")
        purpose = purpose[:1].lower() + purpose[1:]
    else:
        purpose = first.split(" - ", 1)[1]
    exit_codes = re.search(r"^Exit codes:\s(.*?)\.?\s*\Z", rest, re.M | re.S)
    if exit_codes:
        return purpose, rest[: exit_codes.start()].splitlines(), exit_codes.group(1).splitlines()
    return purpose, rest.splitlines(), []


def main(program, section, version, epoch, page_path, *flags):
    name = os.path.basename(program)
    # sbctl's plain --help only lists the everyday commands.
    whole_help = ("help", "--all") if name == "sbctl" else ("--help",)
    purpose, lines, exit_codes = parts_of(name, output_of(program, *whole_help))
    found = blocks(lines)
    date = time.strftime("%Y-%m-%d", time.gmtime(int(epoch)))
    page = [f'.TH {name.upper()} {section} {date} "Secret Broker {version}" "Secret Broker"']
    page += [".SH NAME", f"{roff(name)} \\- {roff(purpose)}", ".SH SYNOPSIS", f".B {roff(name)}"]
    has_commands = "--commands" in flags or any(command_words(name, term or "") for term, _ in found)
    page += [".I command", "[options]"] if has_commands else ["[options]"]
    page += [".SH DESCRIPTION", *render(found)]
    if "--commands" in flags:
        page += [".SH COMMANDS", *command_pages(program)]
    if name not in WITHOUT_SETTINGS:
        page += environment_section(name, page_path)
    if exit_codes:
        # The exit codes are either a list or a sentence that spans several lines.
        is_list = exit_codes[0].startswith("  ")
        page += [".SH EXIT STATUS", *(render(blocks(exit_codes)) if is_list else [roff(" ".join(exit_codes) + ".")])]
    if name in DAEMONS:
        page += [".SH FILES", ".TP", f".B /etc/secret\\-broker/{name.removeprefix('sb-')}.env", "The service settings."]
    page += [".SH SEE ALSO", roff(OTHERS[name])]
    print("\n".join(page))


if __name__ == "__main__":
    main(*sys.argv[1:])
