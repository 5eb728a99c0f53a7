#!/usr/bin/env python3
"""packed_page.py ROOT PAGE: prints a page of the sources for the packages, where README.md and SECURITY.md lie beside the pages of docs/.

Links to what the packages lack become text, and such pictures are left out.
"""

import posixpath
import re
import sys

ROOT, PAGE = sys.argv[1:]


def packed(link: "re.Match[str]") -> str:
    picture, text, target = link.groups()
    if re.match(r"#|https?:", target):
        return link.group()
    path = posixpath.normpath(posixpath.join(posixpath.dirname(PAGE), target))
    if re.match(r"(README|SECURITY|CHANGELOG)\.md|docs/(?!console\.md|images/console-)", path):
        return f"{picture}[{text}]({path.removeprefix('docs/')})"
    return "" if picture else text


with open(f"{ROOT}/{PAGE}", encoding="utf-8") as page:
    sys.stdout.buffer.write(re.sub(r"(!?)\[([^]]*)\]\(([^)]+)\)", packed, page.read()).encode())
