"""The lists and pages that can show what a call stored."""

import json
import re

from places import Request, compact
from stage import API

# These show nothing that callers store, or never end.
SKIPPED = re.compile(r"auth/|events|openapi|permissions|kms|scim/v2/(Schemas|ResourceTypes|Service)|.*(discovered-apps|wrap_id)")
# Enough to include the newest rows. Lists with another order are covered by the page of the object.
LIMIT = "10"


class Pages:
    def __init__(self, stage):
        self.stage = stage
        self.operations = {name.removeprefix("GET " + API): about for name, about in stage.description.operations.items()
                           if name.startswith("GET " + API) and not SKIPPED.match(name.removeprefix("GET " + API))}

    def request(self, name, object_id="", who=None, **query):
        """Asks for every optional detail."""
        parameters = [each["name"] for each in self.operations[name]["parameters"]]
        query |= {each: "true" for each in parameters if each.startswith("with_") and each != "with_reviews"}
        query |= {each: LIMIT for each in parameters if each in ("limit", "count")}
        headers = who or (self.stage.directory.headers if name.startswith("scim/") else self.stage.admin)
        return Request("GET", API + name.replace("{id}", object_id), query, {"Host": "127.0.0.1"} | headers, "")

    def read_all(self, ids, read):
        """Calls `read(name, request)` for each list, and for each page of the objects with these IDs. It must return the status."""
        read("requests?may_decide", self.request("requests", who=self.stage.company.staff["approver"].headers, may_decide="true"))
        for name in self.operations:
            if "{id}" not in name:
                read(name, self.request(name))
            elif name.endswith("{id}"):
                for object_id in ids:
                    if read(name, self.request(name, object_id)) == 200:
                        for below in (each for each in self.operations if each.startswith(name + "/")):
                            read(below, self.request(below, object_id))


def largest_row(name, body):
    """Returns the size of the largest row in a response, in bytes. The page of an object counts as a row of its list."""
    if name.endswith("{id}"):
        return len(body)
    content = json.loads(body)
    lists = [content] if isinstance(content, list) else [each for each in content.values() if isinstance(each, list)]
    return max((len(compact(row).encode()) for rows in lists for row in rows), default=0)
