"""Simulates our clients by making the same calls at the same moments. Each class names the source files that it mirrors."""

import abc
import asyncio
import contextlib
import json
import math
import time
import urllib.parse
from collections.abc import Awaitable, Callable
from typing import Any

from company_rows import KEYS
from day_calls import Client, Failed, Traffic
from day_waiting_list import WaitingList
from large_company import REQUESTS, Agent, Person, Secret, Team
from load import Headers, encode, post

EMERGENCIES = REQUESTS + "?may_use_emergency=true"
DECISIONS = "/api/v1/decisions"
CLAIM = "POST agents/{id}/jobs/claim, held"
MAX_TO_NOTIFY = 50
# While events report every change, a window only does a full reload at this interval.
LOAD_SECONDS = 300
# The defaults of SB_CLAIM_CONCURRENCY, SB_WRITE_CONCURRENCY and SB_CLAIM_INTERVAL.
JOBS_AT_ONCE = 16
PATCHES_AT_ONCE = 4
CLAIM_PAUSE_SECONDS = 5

Load = Callable[[], Awaitable[object]]
# An event is empty if it isn't known what has changed.
Event = dict[str, Any]


def rest_after(load_seconds: float, load_before: float) -> float:
    """Returns the pause after a load, using the same rule as resources/web/reloads.js and console/session/change_follower.cpp."""
    return min(max(10 * (min(load_seconds, load_before) - 0.05), 1), 10)


def is_step(event: Event) -> bool:
    """This function and the next three mirror resources/web/event_effects.js and console/session/event_effects.cpp."""
    if event["type"] == "wrap.retrieve":
        return bool(event["actor"].startswith("agent:"))
    return bool(event["type"].startswith(("job.", "wrap.", "request.gitops")) and event["type"] != "wrap.expire")


def is_own_vote(event: Event, person: Person) -> bool:
    return bool(event["type"] == "request.approve" and event["actor"] == f"user:{person.id}")


def may_change_queue(event: Event, rows: bytes | None) -> bool:
    """Returns whether the event may have changed the queue. `rows` is None during a load."""
    if "request_id" not in event:
        return True
    follows_decision = event["type"].startswith("wrap.") or (event["type"] == "request.transition" and event["data"]["target"] == "executed")
    return not is_step(event) and (rows is None or not follows_decision or f'"{event.get("effective_ref", "")}"'.encode() in rows
                                   or "effective_ref" not in event)


def may_add_emergency(event: Event) -> bool:
    return "request_id" not in event or event["type"] in ("request.submit", "request.place", "value.enter")


def is_open(request: dict[str, Any]) -> bool:
    return request["status"] in ("pending", "approved")


def row_at(rows: bytes, start: int) -> dict[str, Any]:
    """Parses the row at `start`, or returns an empty dict if there is none. Parsing a whole list would stall the event loop."""
    text = rows[start:start + 65536].decode(errors="ignore") if start > 0 else ""
    return dict(json.JSONDecoder().raw_decode(text)[0]) if text.startswith("{") else {}


def first_id(rows: bytes) -> str:
    return str(row_at(rows, 1).get("id", ""))


def id_of_another(rows: bytes, request_id: str) -> str:
    first = first_id(rows)
    return first if first != request_id else str(row_at(rows, rows.find(b',{"id":"') + 1).get("id", ""))


async def every(seconds: float, first_after: float, load: Load) -> None:
    await asyncio.sleep(first_after)
    while True:
        with contextlib.suppress(Failed):
            await load()
        await asyncio.sleep(seconds)


class Reloader:
    """Reloads one part of a window. All changes during a load or the pause after it are combined into one more load."""

    def __init__(self, traffic: Traffic, load: Load, rest: Callable[[float, float], float] = rest_after, pause: float = 0):
        """`pause` is the minimum time between two loads. It's also the whole pause after a load that the user caused."""
        self.stale = asyncio.Event()
        self.acted = asyncio.Event()
        # True during a load and the pause after it.
        self.is_waiting = False
        traffic.start(self.run(load, rest, pause))

    def after_change(self) -> None:
        self.stale.set()

    def after_action(self) -> None:
        self.stale.set()
        self.acted.set()

    async def run(self, load: Load, rest: Callable[[float, float], float], pause: float) -> None:
        load_before = math.inf
        while await self.stale.wait():
            is_for_action = self.acted.is_set()
            self.stale.clear()
            self.acted.clear()
            self.is_waiting = True
            began = time.monotonic()
            with contextlib.suppress(Failed):
                await load()
            took = time.monotonic() - began
            seconds = pause if is_for_action else rest(took, load_before)
            load_before = took
            if seconds:
                await asyncio.sleep(pause)
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(seconds - pause):
                        await self.acted.wait()
            self.is_waiting = False


def without_rest(traffic: Traffic, load: Load) -> Reloader:
    return Reloader(traffic, load, lambda *_: 0)


class Inbox(abc.ABC):
    """A visible window that shows the list of waiting requests, with one request next to it."""

    def __init__(self, traffic: Traffic, person: Person, headers: Headers, reach: str):
        self.traffic = traffic
        self.person = person
        self.headers = headers
        # How much of the company the person sees. The results have a separate row for the lists of each reach.
        self.reach = reach
        self.client = Client(traffic)
        self.waiting = WaitingList(self.client, headers, reach)
        self.shown = ""
        # The last response for the shown request.
        self.request: dict[str, Any] = {}
        # The token of the preview that the person has read, for each request with an open dialog.
        self.seen: dict[str, str] = {}
        # The event stream's position, now and at the last poll.
        self.position = self.polled_position = b""
        self.polls_since_load = 0
        self.is_loading_rows = False
        self.emergency_rows = b""
        self.may_have_emergencies = True
        # The last response for each request that the person has voted on, kept until the request ends.
        self.followed: dict[str, dict[str, Any]] = {}
        # The last list as JSON, and the time when its load began.
        self.rows = b""
        self.rows_asked_at = 0.0
        self.loaded = asyncio.Condition()

    @abc.abstractmethod
    def start_timers(self, phase: float) -> None:
        """Starts the timers. `phase` is between 0 and 1, and staggers them so that the windows don't all fire together."""

    @abc.abstractmethod
    def on_event(self, event: Event) -> None:
        ...

    @abc.abstractmethod
    async def load_shown(self) -> None:
        ...

    @abc.abstractmethod
    def after_vote(self, request_id: str) -> None:
        ...

    async def open(self, phase: float) -> None:
        self.traffic.start(every(1, 0, self.listen))
        self.start_timers(phase)
        await self.wait_for(lambda: bool(self.rows))

    async def listen(self) -> None:
        async for line in self.client.events(encode("GET", "/api/v1/events", self.headers)):
            if line.startswith(b"id: "):
                self.position = line
            else:
                self.on_event(json.loads(line.partition(b"data: ")[2]) if line else {})

    def start_polls(self, seconds: int, phase: float) -> None:
        """Starts polling as if the window had been open for a while, so that a run under five minutes gets its share of full reloads."""
        polls_per_load = round(LOAD_SECONDS / seconds)

        async def poll() -> None:
            has_moved, self.polled_position = self.position != self.polled_position, self.position
            self.polls_since_load += 1
            if self.needs_polling() or not has_moved or self.polls_since_load >= polls_per_load:
                self.polls_since_load = 0
                self.on_event({})

        self.polls_since_load, share = int(phase * polls_per_load), phase * polls_per_load % 1
        self.traffic.start(every(seconds, seconds * share, poll))

    def needs_polling(self) -> bool:
        """Ignores deadlines, because no request in this benchmark expires or is scheduled for later."""
        return self.emergency_rows.strip() not in (b"", b"[]") or self.request.get("status") == "approved" or b'"status":"approved"' in self.rows

    async def get(self, path: str, kind: str = "") -> bytes:
        return await self.client.send(encode("GET", path, self.headers), kind)

    async def get_emergencies(self, query: str) -> None:
        if not self.may_have_emergencies:
            return
        self.may_have_emergencies = False
        rows = b""
        try:
            rows = self.emergency_rows = await self.get(EMERGENCIES + query, f"GET requests for an emergency, {self.reach}")
        finally:
            self.may_have_emergencies |= rows.strip() != b"[]"

    def is_agent_progress(self, event: Event) -> bool:
        return not self.traffic.full_reloads and event.get("type") in ("dek.issue", "secret.inspect", "job.enqueue", "job.claim")

    def note_for_list(self, event: Event) -> bool:
        """Returns whether the event may have changed the list."""
        if self.is_agent_progress(event) or not may_change_queue(event, None if self.is_loading_rows else self.rows):
            return False
        self.waiting.note(event)
        return True

    def may_change_shown(self, event: Event) -> bool:
        if event.get("request_id", self.shown) == self.shown:
            return True
        path = self.request["location"]["effective_ref"] if self.request.get("id") == self.shown else None
        return not is_step(event) and (path is None or event.get("effective_ref", path) == path)

    async def get_shown(self, request_id: str) -> None:
        self.request = json.loads(await self.client.send(encode("GET", f"{REQUESTS}/{request_id}", {**self.headers, "Prefer": "approvers"})))

    def is_going_on(self, request: dict[str, Any]) -> bool:
        return is_open(request)

    def note_followed(self, request: dict[str, Any]) -> None:
        if not self.is_going_on(request):
            self.followed.pop(request["id"], None)
        elif request["id"] in self.followed:
            self.followed[request["id"]] = request

    async def check_followed(self, request_id: str) -> None:
        self.note_followed(json.loads(await self.get(f"{REQUESTS}/{request_id}")))

    async def load_rows(self) -> None:
        asked_at = time.monotonic()
        self.is_loading_rows = True
        try:
            rows = await self.waiting.load()
        finally:
            self.is_loading_rows = False
        self.shown = self.shown or first_id(rows)
        self.rows, self.rows_asked_at = rows, asked_at
        async with self.loaded:
            self.loaded.notify_all()

    async def wait_for(self, condition: Callable[[], bool]) -> None:
        async with self.loaded:
            await self.loaded.wait_for(condition)

    async def wait_until_listed(self, request_id: str) -> None:
        await self.wait_for(lambda: request_id.encode() in self.rows)

    async def wait_until_gone(self, request_id: str, decided_at: float) -> None:
        # Require a list that was loaded after the decision. An older one may lack the request simply because it predates it.
        await self.wait_for(lambda: self.rows_asked_at > decided_at and request_id.encode() not in self.rows)

    async def show(self, request_id: str) -> None:
        """Opens the request, and then the dialog for the vote."""
        self.shown = request_id
        await self.load_shown()
        await self.preview(request_id)

    async def preview(self, request_id: str) -> None:
        body = {"action": "approve", "request_ids": [request_id]} | ({"seen": self.seen[request_id]} if request_id in self.seen else {})
        preview = await self.client.send(encode("POST", DECISIONS + "/preview", self.headers, body))
        self.seen.setdefault(request_id, json.loads(preview)["token"])

    async def approve(self, request_id: str) -> None:
        """Confirms the dialog. If the server reports something that the dialog didn't show, the person reviews it and confirms again."""
        while True:
            if request_id not in self.seen:
                await self.preview(request_id)
            body = {"action": "approve", "request_ids": [request_id], "seen": self.seen.pop(request_id)}
            if decided := await self.client.send_unless_outdated(post(DECISIONS, self.headers, body)):
                break
        self.followed[request_id] = json.loads(decided)[0]
        self.waiting.invalidate()
        self.after_vote(request_id)


class BrowserInbox(Inbox):
    """Mirrors main.js, inbox.js, request_page.js, decision.js and notices.js in resources/web, on a wide screen."""

    def __init__(self, traffic: Traffic, person: Person, reach: str):
        token = person.headers["Authorization"].removeprefix("Bearer ")
        super().__init__(traffic, person, {"Cookie": "__Host-sb=" + token, "X-Secret-Broker": "1", "Sec-Fetch-Site": "same-origin"}, reach)
        self.page = Reloader(traffic, self.load_shown, pause=0.25)
        self.notices = Reloader(traffic, self.load_notices, pause=0.25)
        self.list = Reloader(traffic, self.load_inbox, pause=0.25)
        self.stale_notices: set[str] = set()
        # Nobody is asked for a value, so that list is always empty.
        self.may_have_wanted = True
        self.awaits_keys = False
        self.has_other_changes = False

    def start_timers(self, phase: float) -> None:
        self.start_polls(30, phase)

    def needs_polling(self) -> bool:
        has_other_changes, self.has_other_changes = self.has_other_changes, False
        return has_other_changes or super().needs_polling() or any(each["status"] == "approved" for each in self.followed.values())

    def is_going_on(self, request: dict[str, Any]) -> bool:
        return is_open(request) or "values_expire_at" in request

    def on_other_event(self, event: Event) -> None:
        if self.is_agent_progress(event):
            return
        if self.traffic.full_reloads or "secret_id" not in event:
            self.has_other_changes = True
            return
        self.waiting.note(event)
        self.list.after_change()
        if event["secret_id"] == self.request.get("secret_id"):
            self.page.after_change()

    def on_event(self, event: Event) -> None:
        if event and "request_id" not in event:
            self.on_other_event(event)
            return
        if self.may_change_shown(event):
            self.page.after_change()
        if stale := {each for each in self.followed if not event or (event["request_id"] == each and not is_own_vote(event, self.person))}:
            self.stale_notices |= stale
            self.notices.after_change()
        self.may_have_emergencies |= may_add_emergency(event)
        self.may_have_wanted |= not event
        if self.note_for_list(event) or may_change_queue(event, self.emergency_rows):
            self.list.after_change()

    async def show(self, request_id: str) -> None:
        # When the person leaves a request's page, a notice takes over following that request.
        self.notices.after_action()
        await super().show(request_id)

    def after_vote(self, request_id: str) -> None:
        self.stale_notices.add(request_id)
        self.may_have_emergencies = self.may_have_wanted = True
        for part in (self.page, self.notices, self.list):
            part.after_action()

    async def load_inbox(self) -> None:
        wanted = [self.get("/api/v1/wanted-values")] if self.may_have_wanted else []
        self.may_have_wanted = False
        await asyncio.gather(self.load_rows(), self.get_emergencies("&with_summary=true&limit=1000"), *wanted)

    async def load_notices(self) -> None:
        due = self.stale_notices & self.followed.keys()
        self.stale_notices = due & {self.shown}
        await asyncio.gather(*map(self.check_followed, due - {self.shown}))

    async def load_shown(self) -> None:
        if not self.shown:
            return
        await self.get_shown(self.shown)
        request = self.request
        await self.get(f"{REQUESTS}/{request['id']}/timeline")
        self.note_followed(request)
        if request.get("key_changes", {}).get("is_refreshing") and not self.awaits_keys:
            self.awaits_keys = True
            self.traffic.start(self.reload_soon())

    async def reload_soon(self) -> None:
        await asyncio.sleep(1.5)
        self.awaits_keys = False
        self.page.after_action()


class ConsoleInbox(Inbox):
    """Mirrors live_updates, notifier, inbox_page, decision_dialog, request_detail and request_watch in console/."""

    def __init__(self, traffic: Traffic, person: Person, reach: str):
        super().__init__(traffic, person, person.headers, reach)
        self.list = Reloader(traffic, self.load_list)
        self.banner = Reloader(traffic, lambda: self.get("/api/v1/wanted-values"))
        self.details = Reloader(traffic, self.load_shown)
        self.shown_row: dict[str, Any] = {}
        self.dialog = without_rest(traffic, self.refresh_dialog)
        self.is_deciding = False
        self.gathered: list[Event] = []
        self.emergencies = without_rest(traffic, lambda: self.get_emergencies("&limit=1"))
        self.gathering = without_rest(traffic, self.gather_events)
        # The IDs of the requests to fetch, in order.
        self.to_notify: dict[str, None] = {}
        self.to_watch: dict[str, None] = {}
        self.notifier = without_rest(traffic, lambda: self.fetch_each(self.to_notify))
        self.watch = without_rest(traffic, lambda: self.fetch_each(self.to_watch))

    def start_timers(self, phase: float) -> None:
        self.start_polls(61, phase)
        self.traffic.start(every(60, 60 * phase, lambda: self.get("/api/v1/users/me")))

    def needs_polling(self) -> bool:
        return self.is_deciding or super().needs_polling()

    def on_event(self, event: Event) -> None:
        self.gathered.append(event)
        if not self.gathering.is_waiting:
            self.gathering.after_change()
        if not event:
            self.watch_again(*self.followed)
        if "request_id" not in event or is_step(event):
            return
        if self.may_lead_to_notice(event) and len(self.to_notify) < MAX_TO_NOTIFY:
            self.to_notify[event["request_id"]] = None
            self.notifier.after_change()
        if event["request_id"] in self.followed and not is_own_vote(event, self.person):
            self.watch_again(event["request_id"])

    def may_lead_to_notice(self, event: Event) -> bool:
        if event["actor"] == f"user:{self.person.id}" or event["type"].startswith("wrap."):
            return False
        is_approved = event["data"].get("became_approved")
        if event["type"] == "request.approve" and not is_approved:
            return False
        is_end = event["type"] in ("request.transition", "request.reject", "request.cancel", "request.expire") or is_approved
        return event.get("requester_id", self.person.id) == self.person.id or not is_end

    def watch_again(self, *request_ids: str) -> None:
        self.to_watch |= dict.fromkeys(request_ids)
        self.watch.after_change()

    async def gather_events(self) -> None:
        await asyncio.sleep(0.12)
        events, self.gathered = self.gathered, []
        self.may_have_emergencies |= any(map(may_add_emergency, events))
        for event in events:
            if self.note_for_list(event):
                self.list.after_change()
        if any(map(self.may_change_shown, events)):
            self.details.after_change()
            if self.is_deciding:
                self.dialog.after_change()
        # Nobody is asked for a value, so the banner is always empty.
        if any("request_id" not in event for event in events):
            self.banner.after_change()

    async def show(self, request_id: str) -> None:
        self.shown = request_id
        self.shown_row = self.find_shown_row()
        self.is_deciding = True
        await super().show(request_id)

    async def refresh_dialog(self) -> None:
        if self.shown in self.seen:
            await self.preview(self.shown)

    def after_vote(self, request_id: str) -> None:
        self.is_deciding = False
        # The page moves on to the next request.
        self.shown = id_of_another(self.rows, request_id) or request_id
        self.shown_row = self.find_shown_row()
        self.watch_again(request_id)
        self.list.after_action()
        self.details.after_action()

    async def fetch_each(self, due: dict[str, None]) -> None:
        while due:
            request_id = next(iter(due))
            del due[request_id]
            await (self.check_followed(request_id) if due is self.to_watch else self.get(f"{REQUESTS}/{request_id}"))

    def find_shown_row(self) -> dict[str, Any]:
        return row_at(self.rows, self.rows.find(f'{{"id":"{self.shown}"'.encode()))

    async def load_list(self) -> None:
        await self.load_rows()
        # Move on if the shown request has left the list. If there's no other row, the details keep showing its outcome.
        if self.shown.encode() not in self.rows and not self.is_deciding and first_id(self.rows):
            # The console fetches the request for a notice that says why it left the inbox.
            self.traffic.start(self.get(f"{REQUESTS}/{self.shown}"))
            self.shown = first_id(self.rows)
        if (row := self.find_shown_row()) and row != self.shown_row:
            self.shown_row = row
            self.details.after_action()
        elif not row and self.request.get("id") == self.shown and self.request["may_decide"]:
            self.details.after_action()
        self.emergencies.after_change()

    async def load_shown(self) -> None:
        if self.shown:
            await asyncio.gather(self.get_shown(self.shown), self.get(f"{REQUESTS}/{self.shown}/timeline?limit=1000"))


class RunningAgent:
    """Mirrors agent/app/agent.cpp. Its store responds instantly."""

    def __init__(self, traffic: Traffic, agent: Agent):
        self.traffic = traffic
        self.agent = agent
        self.client = Client(traffic)
        self.running: dict[asyncio.Future[Any], dict[str, Any]] = {}
        # When each request's job arrived, and whether it has completed.
        self.claimed_at: dict[str, float] = {}
        self.completed: dict[str, asyncio.Event] = {}

    def start(self, phase: float) -> None:
        self.traffic.start(every(30, 30 * phase, lambda: self.client.send(self.agent.heartbeat())))
        self.traffic.start(every(1, CLAIM_PAUSE_SECONDS * phase, self.claim_jobs))

    async def claim_jobs(self) -> None:
        while True:
            self.running = {task: job for task, job in self.running.items() if not task.done()}
            if len(self.running) == JOBS_AT_ONCE:
                await asyncio.wait(self.running, return_when=asyncio.FIRST_COMPLETED)
                continue
            patches = [job["id"] for job in self.running.values() if job["job_type"] == "patch"]
            claim = self.agent.claim(max_jobs=JOBS_AT_ONCE - len(self.running), max_patches=PATCHES_AT_ONCE, running_patches=patches)
            began = time.monotonic()
            if body := await self.client.send(claim, CLAIM):
                self.running |= {self.traffic.start(self.work(job)): job for job in json.loads(body)["jobs"]}
            elif time.monotonic() - began < 1:
                await asyncio.sleep(CLAIM_PAUSE_SECONDS)

    async def work(self, job: dict[str, Any]) -> None:
        request_id = job["payload"].get("request_id")
        if request_id:
            self.claimed_at.setdefault(request_id, time.monotonic())
        calls = self.agent.work(job)
        with contextlib.suppress(StopIteration):
            call = next(calls)
            while True:
                call = calls.send(await self.client.send(call))
        if request_id:
            self.completion_of(request_id).set()

    def completion_of(self, request_id: str) -> asyncio.Event:
        return self.completed.setdefault(request_id, asyncio.Event())


class Sbctl(Client):
    """One command run by a developer. Mirrors named_targets, request_targets, awaited_read and reveal_command in cli/requests."""

    def __init__(self, traffic: Traffic, team: Team, person: Person):
        super().__init__(traffic)
        self.team = team
        self.person = person

    async def get(self, path: str) -> bytes:
        return await self.send(encode("GET", path, self.person.headers))

    async def submit(self, secret: Secret, is_read: bool) -> str:
        """Returns the ID of the request."""
        await self.get("/api/v1/secret-names?" + urllib.parse.urlencode({"secret_name": f"{self.team.agent.store}:{secret.ref}"}))
        await self.get("/api/v1/users/me")
        draft = {**self.team.target(secret), "type": "read" if is_read else "patch", "target_keys": KEYS[:1 if is_read else 3]}
        await self.send(encode("POST", REQUESTS + "/preview", self.person.headers, draft))
        call = self.team.read(self.person, secret) if is_read else self.team.change(self.person, secret)
        return str(json.loads(await self.send(call))["id"])

    async def is_executed(self, request_id: str) -> bool:
        return bool(json.loads(await self.get(f"{REQUESTS}/{request_id}"))["status"] == "executed")

    async def wait_and_reveal(self, request_id: str) -> bool:
        """Waits for the read to finish and reveals its values. Returns whether there were any."""
        path = f"{REQUESTS}/{request_id}"
        pause = 0.1
        await asyncio.sleep(pause)
        while is_open(json.loads(await self.get(path))):
            pause = min(2 * pause, 1)
            await asyncio.sleep(pause)
        # The first call checks that each key has a value, while the request can still be withdrawn.
        await self.get(path + "/wraps")
        wraps = json.loads(await self.get(path + "/wraps"))
        for wrap in wraps:
            await self.send(post(f"{path}/wraps/{wrap['id']}/consume", self.person.headers, None))
        return bool(wraps)
