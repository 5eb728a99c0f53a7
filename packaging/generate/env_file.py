#!/usr/bin/env python3
"""env_file.py PAGE PROGRAM UNIT [NAME=VALUE …]: prints the commented environment file of a service.

Each setting of PROGRAM in PAGE (docs/configuration.md) becomes a comment with its default.
NAME=VALUE settings are active.
"""

import sys
import textwrap

from settings_page import plain, settings_of

HEAD = """\
# Settings of {program}, read by {unit}.service. See also {program} --help and {program}(8).
# One NAME=value per line. Lines that start with # show the defaults. Quote values that contain spaces, "#" or "\\".
# After a change, run: systemctl restart {unit}
#
# You can keep secrets in this file because other users cannot read it. To keep a secret in a separate file, set
# NAME_FILE to the path of a file that has mode 0600 and is owned by the service user.
"""


def entry(setting, chosen):
    notes = [word for word, holds in (("required", setting.is_required), ("secret", setting.is_secret)) if holds]
    if setting.default and not setting.has_literal_default:
        notes.append(f"default: {plain(setting.default)}")
    meaning = plain(setting.meaning)
    # If the text starts with code, such as a value, don't capitalise it.
    text = meaning if setting.meaning.startswith("`") else meaning[:1].upper() + meaning[1:]
    if notes:
        text = f"{text} ({', '.join(notes)})".strip()
    lines = textwrap.wrap(text, 116, initial_indent="# ", subsequent_indent="# ", break_long_words=False)
    value = plain(setting.default) if setting.has_literal_default else ""
    lines.append(f"{setting.name}={chosen}" if chosen is not None else f"#{setting.name}={value}")
    return "\n".join(lines)


def main(page_path, program, unit, *assignments):
    with open(page_path, encoding="utf-8") as page:
        settings = settings_of(page.read(), program)
    chosen = dict(assignment.split("=", 1) for assignment in assignments)
    unknown = set(chosen) - {setting.name for setting in settings}
    if unknown:
        raise SystemExit(f"env_file.py: {program} has no setting {', '.join(sorted(unknown))}")
    print(HEAD.format(program=program, unit=unit))
    print("\n\n".join(entry(setting, chosen.get(setting.name)) for setting in settings))


if __name__ == "__main__":
    main(*sys.argv[1:])
