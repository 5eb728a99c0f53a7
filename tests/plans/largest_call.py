"""Finds the largest variant of a valid call that the server accepts and stores, using the API description and the server's responses."""

import json
import re
from collections import namedtuple

from growths import extended, label, numbered

# The first takes the most bytes per character.
FILLERS = ("\U00020000", "a")
PLACEHOLDER = "…"
# A knob is one size in a body. `kind` is one of these.
COUNT, NAME, TEXT = "count", "name length", "text length"
Knob = namedtuple("Knob", "place kind")
# A knob isn't turned up any further once the call takes this long. Counts stop earlier, to leave time for long elements.
ENOUGH_SECONDS = {COUNT: 0.25, NAME: 2, TEXT: 2}
BISECTIONS = 4


def is_map(place):
    """A place without a type may accept a map, too."""
    return "properties" not in place.schema and (isinstance(place.value, dict) or "type" not in place.schema and isinstance(place.value, str))


def documented_members(place):
    """Returns the objects that a map's description offers as members, such as `{"remove": true}`."""
    return [json.loads(each) for each in re.findall(r'`(\{".*?\})`', place.schema.get("description", ""))] if is_map(place) else []


def filled(member, sent, text):
    """Replaces a documented member's placeholders with the valid call's values, or else with `text`."""
    if not isinstance(member, dict):
        return member
    sent = sent if isinstance(sent, dict) else {}
    values = {name: sent.get(name, text) if value == PLACEHOLDER else filled(value, sent.get(name), text) for name, value in member.items()}
    return {name: value for name, value in values.items() if value != ""}


class LargestCall:
    """`members` maps the pointer of a map to a documented member, which replaces those of the valid call."""

    def __init__(self, description, document, members):
        self.description, self.document, self.members = description, document, members
        places = list(description.places_in(document.schema, document.value))
        # Counts come first, because short elements leave room for more of them.
        self.knobs = [Knob(place, kind) for place in places if is_map(place) for kind in (COUNT, NAME, TEXT)]
        self.knobs += [Knob(place, COUNT) for place in places if isinstance(place.value, list)]
        self.knobs += [Knob(place, TEXT) for place in places if isinstance(place.value, str) and place.schema.get("format") != "uuid"
                       and not place.schema.keys() & {"enum", "x-extensible-enum"}]
        # By index in `knobs`: the count or the text, and how many more bytes that made the server store.
        self.settings, self.gains = {}, {}
        self.start_settings = {index: 1 for index, knob in enumerate(self.knobs) if knob.kind == COUNT and knob.place.pointer in members}

    def __str__(self):
        sizes = (f"{self.knobs[index].place.pointer} {self.knobs[index].kind} {each if isinstance(each, int) else len(each):,}"
                 for index, each in self.settings.items())
        return ", ".join([*(f"{pointer} with {json.dumps(member, ensure_ascii=False)}" for pointer, member in self.members.items()), *sizes])

    def request(self, serial=0, settings=None):
        """Each `serial` gets its own names and elements, so that no repetition is a duplicate of another."""
        settings = self.start_settings | (self.settings if settings is None else settings)
        body = self.document.value
        for index, text in settings.items():
            if self.knobs[index].kind == TEXT and not self.is_in_map(index):
                body = self.knobs[index].place.edit(body, lambda value, text=text: extended(value, text))
        # Editing an element shortens its list to that element, so the outermost lists are filled last.
        for index in sorted((each for each in settings if self.knobs[each].kind == COUNT), key=lambda each: -len(self.knobs[each].place.pointer)):
            place, numbers = self.knobs[index].place, range(serial * settings[index], (serial + 1) * settings[index])
            if is_map(place):
                name, member = settings.get(index + 1, ""), self.member_of(place, settings.get(index + 2, ""))
                body = place.edit(body, lambda _, name=name, member=member, numbers=numbers: {name + label(each): member for each in numbers})
            else:
                example = self.description.example(place.schema.get("items")) or "a"
                body = place.edit(body, lambda items, example=example, numbers=numbers: [
                    numbered(next(iter(items), example), each) for each in numbers])
        return self.document.build(body)

    def is_in_map(self, index):
        """A map has three consecutive knobs."""
        return any(index >= back and self.knobs[index - back].kind == COUNT and self.knobs[index - back].place is self.knobs[index].place
                   for back in (1, 2))

    def member_of(self, place, text):
        sent = self.description.member_example(place) if isinstance(place.value, dict) else place.value
        if place.pointer in self.members:
            return filled(self.members[place.pointer], sent, text)
        return sent + text if isinstance(sent, str) else sent

    def is_adjustable(self, index):
        """A map's names and members can only grow once it has been replaced, and then its former members no longer exist."""
        knob = self.knobs[index]
        replaced = [self.knobs[each].place for each in self.start_settings | self.settings
                    if self.knobs[each].kind == COUNT and is_map(self.knobs[each].place)]
        if self.is_in_map(index):
            return any(knob.place is each for each in replaced)
        return not any(knob.place is not each and f"{knob.place.pointer}/".startswith(each.pointer + "/") for each in replaced)

    def search(self, attempt):
        """Turns up each knob in turn. `attempt(request)` returns the stored bytes and the CPU time, or None if the call was rejected."""
        self.settings, self.gains = {}, {}
        if not (first := attempt(self.request())):
            return False
        stored = first[0]
        for index, knob in enumerate(self.knobs):
            for unit in ([1] if knob.kind == COUNT else FILLERS) if self.is_adjustable(index) else []:
                size, total = largest_size(lambda size: attempt(self.request(settings=self.settings | {index: unit * size})), stored,
                                           ENOUGH_SECONDS[knob.kind])
                if size:
                    self.settings[index], self.gains[index], stored = unit * size, total - stored, total
                    break
        return stored > 0

    def shrink(self):
        """Resets the text that adds the most stored bytes, to get past a quota. Returns False if there's none left."""
        texts = [index for index in self.settings if self.knobs[index].kind == TEXT]
        if texts:
            del self.settings[max(texts, key=self.gains.get)]
        return bool(texts)


def largest_size(attempt, stored_before, enough_seconds):
    """Returns the largest accepted size to within a few percent, and what it stores. The size is 0 if it makes no difference."""
    low, high, stored = 0, 4, stored_before
    while result := attempt(high):
        # Small sizes can't be told apart from noise, such as the length of a timestamp.
        if high >= 64 and result[0] - stored_before < high // 2:
            return 0, stored_before
        low, high, stored = high, high * 4, result[0]
        if result[1] > enough_seconds:
            return low, stored
    for _ in range(BISECTIONS if low else 0):
        middle = (low + high) // 2
        if result := attempt(middle):
            low, stored = middle, result[0]
        else:
            high = middle
    return low, stored
