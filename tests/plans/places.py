"""Finds every place in the JSON of a request, using the API description and one valid request."""

import functools
import json
import re
from collections import namedtuple
from urllib.parse import parse_qsl, urlencode

# `value` is the valid value, or an example if the request leaves it out (`is_sent` is false). `edit(document, change)` returns a copy of
# the document with `change(value)` at this place. Edits of different places can be combined.
Place = namedtuple("Place", "pointer schema value is_sent edit")
# `build(value)` returns the request with this JSON value in the body or in a token. `limit` is the size of the largest request, in bytes.
# `is_valid`: the server accepts the request with the unchanged value.
Document = namedtuple("Document", "name schema value limit build is_valid", defaults=(True,))
# In bytes. The description has no limit for forms and SCIM.
SMALL_BODY, SCIM_GROUP_BODY = 64 * 1024, 1024 * 1024


def compact(value):
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


def form(parameters):
    return urlencode(parameters, safe=":*/")


def shorten_lists(members):
    """A cheaper request makes a slow text stand out more."""
    return {name: value[:10] if isinstance(value, list) else value for name, value in members.items()}


def with_store_type(member, store_type, body):
    """The store, project and environment of the valid request only fit its own store type."""
    if body.get(member) == store_type:
        return body
    return {name: value for name, value in body.items() if name not in ("cluster_name", "project_id", "environment")} | {member: store_type}


class Request(namedtuple("Request", "method path query headers body")):
    @classmethod
    def parse(cls, raw):
        head, _, body = raw.decode().partition("\r\n\r\n")
        first, *lines = head.split("\r\n")
        method, target, _ = first.split(" ")
        path, _, query = target.partition("?")
        return cls(method, path, dict(parse_qsl(query)), dict(line.split(": ", 1) for line in lines), body)

    def is_form(self):
        return "form" in self.headers.get("Content-Type", "")

    def __bytes__(self):
        headers = self.headers | {"Content-Length": len(self.body.encode())}
        target = self.path + ("?" + form(self.query) if self.query else "")
        return "\r\n".join([f"{self.method} {target} HTTP/1.1", *(f"{name}: {value}" for name, value in headers.items()), "", self.body]).encode()


def scim_schema(attribute):
    """Converts an attribute of /scim/v2/Schemas to JSON Schema."""
    schema = {"type": "string" if attribute.get("type") == "reference" else attribute.get("type")}
    if parts := attribute.get("attributes") or attribute.get("subAttributes"):
        schema = {"type": "object", "properties": {part["name"]: scim_schema(part) for part in parts}}
    return {"type": "array", "items": schema} if attribute.get("multiValued") else schema


class Description:
    def __init__(self, document, scim_schemas):
        self.schemas = document["components"]["schemas"]
        self.operations = {f"{method.upper()} {path}": about for path, methods in document["paths"].items() for method, about in methods.items()}
        self.scim = {each["id"]: scim_schema(each) for each in scim_schemas}
        # The description lists them in prose, as in `vault {kvMount, kvPrefix}`.
        options = re.findall(r"([\w-]+) \{([\w, ]+)\}", self.schemas["ReadRequest"]["properties"]["target_provider_config"]["description"])
        self.store_options = [(store_type, name) for store_type, names in options for name in names.split(", ")]

    def alternatives(self, schema):
        """Resolves references and unions."""
        if not isinstance(schema, dict):
            return [{}]
        if "$ref" in schema:
            return self.alternatives(self.schemas[schema["$ref"].rpartition("/")[2]])
        parts = [part for union in ("oneOf", "anyOf", "allOf") for each in schema.get(union, []) for part in self.alternatives(each)]
        return [schema, *parts] if "type" in schema or not parts else parts

    def example(self, schema):
        """Returns a value for a member that the valid request leaves out, or None if the schema has no type."""
        schema = self.alternatives(schema)[0]
        if values := schema.get("examples") or schema.get("enum") or schema.get("x-extensible-enum"):
            return values[0]
        kind = schema.get("type")
        required = {name: self.example(schema.get("properties", {}).get(name)) for name in schema.get("required", [])}
        return {"string": "a", "integer": 1, "boolean": True, "array": [], "object": required}.get(kind[0] if isinstance(kind, list) else kind)

    def member_example(self, place):
        """Returns a value for a new member of an object."""
        example = self.example(place.schema.get("additionalProperties")) or "a"
        return example if "properties" in place.schema else next(iter(place.value.values()), example)

    def places_in(self, schema, sent, pointer="", is_sent=True):
        """Yields a JSON value and everything that it contains or could contain. A list is represented by its first element."""
        for each in self.alternatives(schema):
            example = self.example(each)
            matches = sent is not None and (example is None or type(example) is type(sent))
            value = sent if matches else "a" if example is None else example

            def edit(current, change, value=value):
                return change(current if type(current) is type(value) else value)

            place = Place(pointer, each, value, is_sent and matches, edit)
            yield place
            if isinstance(value, list):
                yield from self.places_in_list(place)
            elif isinstance(value, dict):
                yield from self.places_in_object(place)

    def places_in_list(self, parent):
        for place in self.places_in(parent.schema.get("items"), next(iter(parent.value), None), parent.pointer + "/0", parent.is_sent):
            yield place._replace(edit=lambda document, change, place=place: parent.edit(
                document, lambda items: [place.edit(next(iter(items), None), change)]))

    def places_in_object(self, parent):
        others = parent.schema.get("additionalProperties")
        # Scopes and selectors list their keys in prose.
        about = parent.schema.get("description", "").replace("See `Scope`.", self.schemas["Scope"]["description"])
        listed = re.search(r"Keys: (\w+(?:(?:, | and )\w+)*)", about)
        names = [*parent.value, *(re.split(", | and ", listed[1]) if listed else [])]
        members = dict.fromkeys(names, others) | parent.schema.get("properties", {})

        def member(name, schema, prepare=dict):
            for place in self.places_in(schema, parent.value.get(name), f"{parent.pointer}/{name}", parent.is_sent):
                yield place._replace(edit=lambda document, change, place=place: parent.edit(
                    document, lambda value: prepare(value) | {name: place.edit(value.get(name), change)}))

        for name, schema in (members or {"a": others}).items():
            if isinstance(schema, dict) and schema.get("description") == "Ignored.":
                continue
            yield from member(name, schema)
            # An option is only read if the request also has its store type.
            if name.endswith("provider_config"):
                for store_type, option in self.store_options:
                    prepare = functools.partial(with_store_type, name.replace("config", "type"), store_type)
                    places = member(name, {"type": "object", "properties": {option: {}}}, prepare)
                    yield from (place for place in places if f"/{option}" in place.pointer)

    def body_of(self, operation, request):
        about = self.operations[operation]
        limit = about.get("x-body-limit", SCIM_GROUP_BODY if "/Groups" in operation else SMALL_BODY)
        if request.is_form():
            body, schema, serialize = dict(parse_qsl(request.body)), {}, form
        else:
            body, serialize = json.loads(request.body or "null", object_hook=shorten_lists), compact
            schema = about.get("requestBody", {}).get("content", {}).get("application/json", {}).get("schema")
            if body and "schemas" in body:
                schema = self.scim.get(body["schemas"][0])
        if body is None and schema is None:
            return None
        headers = {"Content-Type": "application/json"} | request.headers
        return Document(f"{operation}: body", schema, body, limit, lambda value: request._replace(headers=headers, body=serialize(value)))
