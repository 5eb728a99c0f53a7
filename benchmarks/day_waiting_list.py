"""Makes the same calls as resources/web/waiting_list.js and console/requests/inbox/waiting_list.cpp."""

import json
from typing import Any, NamedTuple

from day_calls import Client
from large_company import INBOX, INBOX_ROWS
from load import Headers, encode

ROWS_PER_CALL_COST = 5
MAX_SECRETS_PER_UPDATE = 20


class Row(NamedTuple):
    """A row of the list. Rows sort in the reverse of the server's order."""
    created_at: str
    id: str
    secret_id: str
    text: bytes


def rows_of(body: bytes) -> list[Row]:
    text, start, rows = body.decode(), 1, []
    while text.startswith("{", start):
        row, end = json.JSONDecoder().raw_decode(text, start)
        rows.append(Row(row["created_at"].removesuffix("Z"), row["id"], row["secret_id"], text[start:end].encode()))
        start = end + 1
    return rows


class WaitingList:
    def __init__(self, client: Client, headers: Headers, reach: str):
        self.client = client
        self.headers = headers
        self.reach = reach
        self.rows: list[Row] = []
        self.cursor = ""
        self.cursor_key = ("", "")
        # None if the next load must fetch everything.
        self.stale_secrets: set[str] | None = None

    def invalidate(self) -> None:
        self.stale_secrets = None

    def note(self, event: dict[str, Any]) -> None:
        if "secret_id" not in event or event["type"] == "request.place":
            self.invalidate()
        elif self.stale_secrets is not None:
            self.stale_secrets.add(event["secret_id"])

    async def get(self, query: str, kind: str = "") -> tuple[bytes, str]:
        return await self.client.get_page(encode("GET", f"{INBOX}&{query}", self.headers), f"GET requests that wait, {self.reach}{kind}")

    async def load(self) -> bytes:
        """Returns the list as JSON."""
        if self.client.traffic.full_reloads:
            return (await self.get(f"limit={INBOX_ROWS}"))[0]
        secrets, self.stale_secrets = self.stale_secrets, set()
        try:
            if secrets is None or len(secrets) > min(MAX_SECRETS_PER_UPDATE, 1 + len(self.rows) // ROWS_PER_CALL_COST):
                self.rows = []
                self.append(*await self.get(f"limit={INBOX_ROWS}"))
            else:
                await self.reload_secrets(secrets)
        except BaseException:
            self.invalidate()
            raise
        return b"[" + b",".join(row.text for row in self.rows[:INBOX_ROWS]) + b"]"

    async def reload_secrets(self, secrets: set[str]) -> None:
        """Reloads the rows of these secrets. In this company, each secret has one ID, and its pending requests fit on one page."""
        for secret in secrets:
            body, _ = await self.get(f"secret_id={secret}&limit={INBOX_ROWS}", ", one secret")
            self.rows = [row for row in self.rows if row.secret_id != secret]
            self.rows += [row for row in rows_of(body) if not self.cursor or row[:2] >= self.cursor_key]
        self.rows.sort(reverse=True)
        if self.cursor and len(self.rows) < INBOX_ROWS:
            self.append(*await self.get(f"cursor={self.cursor}&limit={INBOX_ROWS - len(self.rows)}", ", older rows"))

    def append(self, body: bytes, cursor: str) -> None:
        self.rows += rows_of(body)
        self.cursor = cursor
        if cursor:
            self.cursor_key = self.rows[-1][:2]
