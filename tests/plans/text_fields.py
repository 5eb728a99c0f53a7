"""Finds every place in a request where a caller can put text, using the API description and one valid request."""

import json
import re
from collections import namedtuple
from urllib.parse import parse_qsl, quote, urlencode

# `build(text)` returns the request with the text appended to the field's valid value. `is_sent`: the valid request has the field.
Field = namedtuple("Field", "name is_sent size build")
# In bytes. The server accepts 64 KiB of body without a login, 32 KiB of headers and 8 KiB of URL. Percent-encoding can triple a size.
JSON_SIZE, FORM_SIZE, HEADER_SIZE, URL_SIZE = 24_000, 20_000, 24_000, 2_400
# The server reads these without listing them under each operation.
COMMON_HEADERS = {"Accept": "*/*", "Accept-Encoding": "deflate", "Authorization": "Bearer a", "Content-Encoding": "a", "Content-Type": "a/a",
                  "Cookie": "a=a", "Host": "a", "Origin": "https://a", "Sec-Fetch-Site": "a", "User-Agent": "a", "X-Agent-Secret": "a",
                  "X-Forwarded-For": "a", "X-Request-Id": "a", "X-Secret-Broker": "1"}


def form(parameters):
    return urlencode(parameters, safe=":*/")


def shorten_lists(members):
    """A cheaper request makes a slow text stand out more."""
    return {name: value[:10] if isinstance(value, list) else value for name, value in members.items()}


class Request(namedtuple("Request", "method path query headers body")):
    @classmethod
    def parse(cls, raw):
        head, _, body = raw.decode().partition("\r\n\r\n")
        first, *lines = head.split("\r\n")
        method, target, _ = first.split(" ")
        path, _, query = target.partition("?")
        return cls(method, path, dict(parse_qsl(query)), dict(line.split(": ", 1) for line in lines), body)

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
        if values := schema.get("examples") or schema.get("enum"):
            return values[0]
        kind = schema.get("type")
        required = {name: self.example(schema.get("properties", {}).get(name)) for name in schema.get("required", [])}
        return {"string": "a", "integer": 1, "boolean": True, "array": [], "object": required}.get(kind[0] if isinstance(kind, list) else kind)

    def texts_in(self, schema, sent, pointer="", is_sent=True):
        """Yields the pointer of each text in a JSON value, whether it was sent, and a function that returns the value with more text there."""
        for each in self.alternatives(schema):
            example = self.example(each)
            matches = sent is not None and (example is None or type(example) is type(sent))
            value = sent if matches else example
            # One reader rejects all malformed IDs.
            if isinstance(value, str) and each.get("format") != "uuid" and each.get("description") != "Ignored.":
                yield pointer, is_sent and matches, value.__add__
            elif isinstance(value, list):
                for name, was_sent, put in self.texts_in(each.get("items"), value[0] if value else None, pointer + "/0", is_sent and matches):
                    yield name, was_sent, lambda text, put=put: [put(text)]
            elif isinstance(value, dict):
                yield from self.texts_in_object(each, value, pointer, is_sent and matches)

    def texts_in_object(self, schema, value, pointer, is_sent):
        others = schema.get("additionalProperties")
        # Scopes and selectors list their keys in prose.
        listed = re.search(r"Keys: ([\w, ]+)", schema.get("description", ""))
        members = dict.fromkeys([*value, *(listed[1].split(", ") if listed else [])], others) | schema.get("properties", {})
        if "properties" not in schema:
            first = next(iter(value.values()), self.example(others) or "a")
            yield pointer + "/(key)", is_sent, lambda text: value | {"a" + text: first}
        for key, member in (members or {"a": others}).items():
            for name, was_sent, put in self.texts_in(member, value.get(key), f"{pointer}/{key}", is_sent):
                yield name, was_sent, lambda text, key=key, put=put: value | {key: put(text)}

    def body_fields(self, operation, request):
        if "form" in request.headers.get("Content-Type", ""):
            body, schema, serialize, size = dict(parse_qsl(request.body)), {}, form, FORM_SIZE
        else:
            body = json.loads(request.body or "null", object_hook=shorten_lists)
            serialize, size = json.JSONEncoder(ensure_ascii=False).encode, JSON_SIZE
            schema = self.operations[operation].get("requestBody", {}).get("content", {}).get("application/json", {}).get("schema")
            if body and "schemas" in body:
                schema = self.scim.get(body["schemas"][0])
        for pointer, is_sent, put in self.texts_in(schema, body):
            yield Field(f"{operation}: body {pointer}", is_sent, size, lambda text, put=put: request._replace(body=serialize(put(text))))

    def fields(self, operation, request):
        def parameter(label, place, name, default):
            values = getattr(request, place)
            return Field(label, name in values, URL_SIZE if place == "query" else HEADER_SIZE,
                         lambda text: request._replace(**{place: values | {name: values.get(name, default) + text}}))

        def path_segment(name):
            end = len("/".join(request.path.split("/")[:operation.split("/").index("{" + name + "}") + 1]))
            return Field(f"{operation}: path {name}", True, URL_SIZE,
                         lambda text: request._replace(path=request.path[:end] + quote(text) + request.path[end:]))

        yield from self.body_fields(operation, request)
        about = self.operations[operation]
        # Routes share the code that reads headers, so each kind of route gets each header once.
        kind = f"{request.method} with {', '.join(name for each in about.get('security', []) for name in each) or 'no login'}"
        headers, query = dict(COMMON_HEADERS if request.method in ("GET", "POST") else {}), dict(request.query)
        for each in about.get("parameters", []):
            if each["in"] == "header":
                headers[each["name"]] = "a"
            elif each["schema"].get("type") not in ("string", "array"):
                query.pop(each["name"], None)
            elif each["in"] == "query":
                query[each["name"]] = "a"
            else:
                yield path_segment(each["name"])
        yield from (parameter(f"{operation}: query {name}", "query", name, value) for name, value in query.items())
        # Hashing a password would hide the cost of a header.
        if '"password"' not in request.body:
            yield from (parameter(f"{kind}: header {name}", "headers", name, value) for name, value in headers.items())
