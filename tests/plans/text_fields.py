"""Finds every place in a request where a caller can put text, using the API description and one valid request."""

from collections import namedtuple
from urllib.parse import quote

# `build(text)` returns the request with the text appended to the field's valid value. `is_sent`: the valid request has the field.
Field = namedtuple("Field", "name is_sent size build")
# In bytes. The server accepts 64 KiB of body without a login, 32 KiB of headers and 8 KiB of URL. Percent-encoding can triple a size.
JSON_SIZE, FORM_SIZE, HEADER_SIZE, URL_SIZE = 24_000, 20_000, 24_000, 2_400
# The server reads these without listing them under each operation.
COMMON_HEADERS = {"Accept": "*/*", "Accept-Encoding": "deflate", "Authorization": "Bearer a", "Content-Encoding": "a", "Content-Type": "a/a",
                  "Cookie": "a=a", "Host": "a", "Origin": "https://a", "Sec-Fetch-Site": "a", "User-Agent": "a", "X-Agent-Secret": "a",
                  "X-Forwarded-For": "a", "X-Request-Id": "a", "X-Secret-Broker": "1"}


def body_fields(description, operation, request):
    if not (body := description.body_of(operation, request)):
        return
    size = FORM_SIZE if request.is_form() else JSON_SIZE

    def field(place, suffix, change):
        return Field(f"{body.name} {place.pointer}{suffix}", place.is_sent, size,
                     lambda text: body.build(place.edit(body.value, lambda value: change(value, text))))

    for place in description.places_in(body.schema, body.value):
        # One reader rejects all malformed IDs.
        if isinstance(place.value, str) and place.schema.get("format") != "uuid":
            yield field(place, "", lambda value, text: value + text)
        elif isinstance(place.value, dict) and "properties" not in place.schema:
            first = description.member_example(place)
            yield field(place, "/(key)", lambda value, text, first=first: value | {"a" + text: first})


def text_fields(description, operation, request):
    def parameter(label, place, name, default):
        values = getattr(request, place)
        return Field(label, name in values, URL_SIZE if place == "query" else HEADER_SIZE,
                     lambda text: request._replace(**{place: values | {name: values.get(name, default) + text}}))

    def path_segment(name):
        end = len("/".join(request.path.split("/")[:operation.split("/").index("{" + name + "}") + 1]))
        return Field(f"{operation}: path {name}", True, URL_SIZE,
                     lambda text: request._replace(path=request.path[:end] + quote(text) + request.path[end:]))

    yield from body_fields(description, operation, request)
    about = description.operations[operation]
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
