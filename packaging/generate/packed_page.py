#!/usr/bin/env python3
"""packed_page.py FILE: prints a page of the top folder for the packages, where it lies beside the pages of docs/.

Pictures are left out, and links to what the packages lack become text.
"""

import re
import sys


def packed(link: "re.Match[str]") -> str:
    picture, text, target = link.groups()
    if picture:
        return ""
    is_packed = re.match(r"#|https?:|SECURITY\.md|CHANGELOG\.md|docs/(?!console\.md)", target)
    return f"[{text}]({target.removeprefix('docs/')})" if is_packed else text


with open(sys.argv[1], encoding="utf-8") as page:
    sys.stdout.buffer.write(re.sub(r"(!?)\[([^]]*)\]\(([^)]+)\)", packed, page.read()).encode())
