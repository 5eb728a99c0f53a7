"""Reads the tables of docs/configuration.md, the only source for the names and meanings of settings."""

import re
from dataclasses import dataclass

ROW = re.compile(r"^\| `([A-Z0-9_]+)` \|([^|]*)\|([^|]*)\|$")


@dataclass(frozen=True)
class Setting:
    name: str
    default: str
    meaning: str
    is_secret: bool
    is_required: bool

    @property
    def has_literal_default(self):
        """True if the default is a real value and not a description such as "system CAs"."""
        return bool(re.fullmatch(r"`[^`]*`", self.default))


def settings_of(page, program):
    """Returns the settings of the section `## program` in the page's order. Raises ValueError if it is missing."""
    section = re.search(rf"^## {re.escape(program)}\n(.*?)(?=^## |\Z)", page, re.M | re.S)
    if not section:
        raise ValueError(f"no section for {program}")
    settings = []
    for line in section.group(1).splitlines():
        row = ROW.match(line)
        if not row and re.match(r"\| `[A-Z0-9_]+`", line):
            raise ValueError(f"a row needs one name and three cells: {line}")
        if not row:
            continue
        name, default, meaning = (cell.strip() for cell in row.groups())
        is_secret, is_required = "*secret*" in default, "required" in default
        left = [part.strip() for part in default.split(",") if part.strip() not in ("*secret*", "required")]
        settings.append(Setting(name, ", ".join(left), meaning, is_secret, is_required))
    if not settings:
        raise ValueError(f"no settings for {program}")
    return settings


def plain(markdown):
    """Removes code marks and emphasis. Links keep their text."""
    text = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", markdown)
    return re.sub(r"[`*]", "", text)
