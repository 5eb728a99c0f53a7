"""Enlarges inputs in two places at once, such as a long name above a long list.

libFuzzer keeps inputs small and has no reason to repeat a part thousands of times, so it would miss costs that are the product of two sizes.
This works for any format, because it only looks for words and for the items between separators.
"""

import re

BYTES_PER_PLACE = 8192
WORD = re.compile(rb"[A-Za-z0-9]+")
# Each alternative matches an item with its trailing separator. The lookahead also finds items that overlap, such as a member and its value.
ITEM = re.compile(rb"(?=((?:(?<=[\[{,])[^,]+,)|(?:(?<=[?&;:/. ])[^&;/. \n]+[&;/. ])|(?:(?<=\n)[^\n]+\n)))")


def copies_of(part, numbered):
    """Numbered copies make distinct names, which matters where duplicates are rejected."""
    count = BYTES_PER_PLACE // len(part)
    if not numbered:
        return part * count
    return b"".join(WORD.sub(b"\\g<0>%d" % number, part, count=1) for number in range(count))


def insertions_for(data):
    """Returns the places where a word can get longer, and those where an item can be repeated."""
    words = [(match.end(), match[0][-1:], False) for match in WORD.finditer(data)]
    items = [(match.start(), match[1], numbered) for match in ITEM.finditer(data) for numbered in (False, True)]
    return words or [(len(data), data[-1:] or b"a", False)], items


def enlarge(data, random):
    words, items = insertions_for(data)
    items = items or words
    # A later insertion goes first, so that it doesn't move the other one.
    for position, part, numbered in sorted([random.choice(random.choice([words, words, items])), random.choice(items)], reverse=True):
        data = data[:position] + copies_of(part, numbered) + data[position:]
    return data
