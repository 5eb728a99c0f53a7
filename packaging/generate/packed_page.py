#!/usr/bin/env python3
"""packed_page.py ROOT PAGE: prints a page of the sources for the packages, where README.md and SECURITY.md lie beside the pages of docs/.

There, docs/README.md is called index.md. Links to what the page's package lacks become text, and such pictures are left out.
"""

import posixpath
import re
import sys

ROOT, PAGE = sys.argv[1:]
# The console's package has only its own page. The other packages have all other pages.
NEIGHBOURS = (r"CHANGELOG\.md|docs/(console\.md|images/)" if PAGE == "docs/console.md"
              else r"(README|SECURITY|CHANGELOG)\.md|docs/(?!console\.md|images/console-)")


def packed(link: "re.Match[str]") -> str:
    picture, text, target = link.groups()
    if re.match(r"#|https?:", target):
        return link.group()
    path = posixpath.normpath(posixpath.join(posixpath.dirname(PAGE), target))
    if re.match(NEIGHBOURS, path):
        return f"{picture}[{text}]({path.replace('docs/README.md', 'index.md').removeprefix('docs/')})"
    return "" if picture else text


with open(f"{ROOT}/{PAGE}", encoding="utf-8") as page:
    sys.stdout.buffer.write(re.sub(r"(!?)\[([^]]*)\]\(([^)]+)\)", packed, page.read()).encode())
