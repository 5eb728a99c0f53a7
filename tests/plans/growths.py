"""Enlarges a valid JSON document in one or two dimensions: a string, a member's name, a list, the number of members and the nesting."""

import itertools
import math
import re
import uuid
from collections import namedtuple

from places import compact

# `apply(document, size)` returns the document with about `size` more bytes at `pointer`. `repeats`: it adds many elements or members.
# `may_be_ignored`: it adds something that isn't in the API description.
Growth = namedtuple("Growth", "pointer name apply repeats may_be_ignored is_pair", defaults=(False, False, False))
# The server accepts 32 levels, and the valid document needs some of them.
DEPTH = 24
# The members that must differ between the elements of a list.
IDENTIFYING = re.compile(r"name|new_id|value|kid|.*_(name|ref|prefix)")


def extended(text, addition):
    """Keeps an email address, a folder or base64 well-formed."""
    end = re.search(r"@|/?=*$", text).start()
    return text[:end] + addition + text[end:]


def label(number):
    """Labels descend, which is the worst order for a sorted container."""
    return f"{9_999_999 - number}"


def numbered(value, number):
    """Returns a variant of a list's element that differs from all the others."""
    if isinstance(value, dict):
        return {name: numbered(member, number) if isinstance(member, dict) or IDENTIFYING.fullmatch(name) else member
                for name, member in value.items()}
    if not isinstance(value, str):
        return value
    return str(uuid.UUID(int=number + 1)) if re.fullmatch(r"[0-9a-f-]{36}", value) else extended(value, label(number))


def count_of(item, size):
    return max(size // (len(compact(item)) + 1), 1)


def long_string(text, size):
    return extended(text, "a" * (size // 4 * 4))


def many_parts(text, size):
    separator = re.search(r"[\n /]|$", text)[0] or "/"
    return extended(text, (separator + "a") * (size // 2))


def long_name(item, size):
    return {"a" * size: item}


def many_members(item, size):
    return {label(number): item for number in range(max(size // (len(compact(item)) + 11), 1))}


def equal_elements(item, size):
    return [item] * count_of(item, size)


def distinct_elements(item, size):
    return [item, *(numbered(item, number) for number in range(count_of(numbered(item, 0), size)))]


def nested(item, size):
    """The depth is limited, so the names on the way down use up the size."""
    for _ in range(DEPTH // 2):
        item = {"a" * max(size // (DEPTH // 2), 1): item}
    return item


# Each dimension wraps an item in a value of the given size. A string can only be the item.
WRAPPERS = {"a long name": long_name, "many members": many_members, "a long list": equal_elements, "deep nesting": nested}
REPEATING = (many_members, equal_elements)
ITEMS = {"a long string": lambda size: long_string("a", size)} | {
    name: lambda size, wrap=wrap: wrap(0 if wrap is equal_elements else "a", size) for name, wrap in WRAPPERS.items()}


def shares(size, is_repeated):
    """Returns the sizes for an outer and an inner dimension, so that quadrupling `size` enlarges both equally."""
    return (size, 3 * math.isqrt(size)) if is_repeated else (size // 2, size // 2)


def free_values():
    """Yields the name and the builder of each value with two dimensions."""
    for (outer, wrap), (inner, item) in itertools.product(WRAPPERS.items(), ITEMS.items()):
        def build(size, wrap=wrap, item=item):
            outer_size, inner_size = shares(size, wrap in REPEATING)
            return wrap(item(inner_size), outer_size)

        yield f"{outer} around {inner}", build


def growths_at(description, place):
    """Yields the growths that fit the type of a place. Any object also gets new members of every shape."""
    def growth(name, change, **options):
        return Growth(place.pointer, name, lambda document, size: place.edit(document, lambda value: change(value, size)), **options)

    def as_members(value):
        return value if isinstance(value, dict) else {"a": value}

    is_untyped = "type" not in place.schema
    if isinstance(place.value, str) and place.schema.get("format") != "uuid":
        yield growth("a long string", long_string)
        yield growth("a string with many parts", many_parts)
    if isinstance(place.value, list):
        example = description.example(place.schema.get("items")) or "a"
        for name, repeat in (("many equal elements", equal_elements), ("many distinct elements", distinct_elements)):
            yield growth(name, lambda items, size, repeat=repeat: repeat(next(iter(items), example), size), repeats=True)
    if isinstance(place.value, dict):
        member = description.member_example(place)
        yield growth("a long name", lambda value, size: value | long_name(member, size), may_be_ignored=True)
        yield growth("many members", lambda value, size: value | many_members(member, size), repeats=True, may_be_ignored=True)
        for name, build in free_values():
            yield growth(name, lambda value, size, build=build: value | as_members(build(size)), is_pair=True)
    elif is_untyped and not isinstance(place.value, list):
        # The server may accept a list or an object here too.
        yield growth("many distinct elements", distinct_elements, repeats=True, may_be_ignored=True)
        yield growth("a long name", long_name, may_be_ignored=True)
        yield growth("many members", many_members, repeats=True, may_be_ignored=True)
        yield growth("a member with a long string", lambda text, size: {"a": long_string("a", size)}, may_be_ignored=True)


def pairs_of(largest):
    """Combines growths at different places. `largest` has the largest accepted size of each, which the pair doesn't exceed."""
    for outer, inner in itertools.permutations(largest, 2):
        is_inside = inner.pointer.startswith(outer.pointer + "/")
        # Work that depends on two places is a loop over one of them.
        if not outer.repeats or outer.pointer == inner.pointer or (inner.repeats and not is_inside and inner.pointer < outer.pointer):
            continue
        is_repeated = inner.pointer.startswith(outer.pointer + "/0")

        def apply(document, size, outer=outer, inner=inner, is_repeated=is_repeated):
            outer_size, inner_size = shares(size, is_repeated)
            inner_size = min(inner_size, largest[inner])
            # A list's limit is a number of elements, so larger elements allow a larger size.
            return outer.apply(inner.apply(document, inner_size), min(outer_size, largest[outer] * (1 + is_repeated * inner_size // 100)))

        yield Growth(outer.pointer, f"{outer.name}, with {inner.name} at {inner.pointer}", apply, is_pair=True)
