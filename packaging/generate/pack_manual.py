#!/usr/bin/env python3
"""pack_manual.py ROOT EDITION FOLDER: replaces FOLDER with the manual as a package ships it. EDITION is `console` or `main`.

A package has README.md, SECURITY.md and CHANGELOG.md next to the contents of docs/, so docs/README.md becomes index.md.
Links to files outside the edition become plain text, and such pictures are left out.
"""

import posixpath
import re
import shutil
import sys
from pathlib import Path

CONSOLE_ONLY = r"docs/((reference/)?console\.md|images/console-.*)"
EDITIONS = {
    "console": rf"{CONSOLE_ONLY}|CHANGELOG\.md|docs/reference/older-versions\.md",
    "main": rf"(README|SECURITY|CHANGELOG)\.md|(?!{CONSOLE_ONLY}$)docs/.*\.(md|png|yml|json|py)",
}


def packed_path(source: str) -> str:
    return "index.md" if source == "docs/README.md" else source.removeprefix("docs/")


def packed_text(page: str, text: str, sources: set[str]) -> str:
    def packed_link(link: re.Match[str]) -> str:
        picture, label, target = link.groups()
        if re.match(r"#|https?:", target):
            return link.group()
        file, separator, anchor = target.partition("#")
        source = posixpath.normpath(posixpath.join(posixpath.dirname(page), file))
        if source not in sources:
            return "" if picture else label
        relative = posixpath.relpath(f"/{packed_path(source)}", posixpath.dirname(f"/{packed_path(page)}"))
        return f"{picture}[{label}]({relative}{separator}{anchor})"

    return re.sub(r"(!?)\[([^]]*)\]\(([^)]+)\)", packed_link, text)


def main(root: Path, edition: str, folder: Path) -> None:
    candidates = (path.relative_to(root).as_posix() for path in [*root.glob("*.md"), *root.glob("docs/**/*")])
    sources = {source for source in candidates if re.fullmatch(EDITIONS[edition], source)}
    if folder.exists():
        shutil.rmtree(folder)
    for source in sources:
        content = (root / source).read_bytes()
        if source.endswith(".md"):
            content = packed_text(source, content.decode(), sources).encode()
        packed = folder / packed_path(source)
        packed.parent.mkdir(parents=True, exist_ok=True)
        packed.write_bytes(content)


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2], Path(sys.argv[3]))
