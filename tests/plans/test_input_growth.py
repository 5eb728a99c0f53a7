"""Enlarges valid calls in one or two dimensions, and checks that time and memory stay linear, also when reading back. See README.md."""

import argparse
import functools
import json
import math
import re
from collections import namedtuple

from excuses import MEMORY_EXCUSES, ROW_EXCUSES
from growths import growths_at, pairs_of
from pages import Pages, largest_row
from places import compact
from sweep import Sweep, run_sweep
from tokens import tokens_in
from watchdog import MAX_HEAP, MAX_SECONDS, MIB, Runaway, Watchdog

# In bytes. Each is four times the previous one, and one of them fills most of 64 KiB, 1 MiB and 4 MiB, the usual body limits.
SIZES = [44 * 4**step for step in range(10)]
FIRST, USUAL, _, LARGE, HUGE = SIZES[4:9]
# For four times the input.
MAX_TIME_RATIO = 8
# Memory beyond that of the valid call, as a multiple of the request's size. Smaller requests count as SMALL_REQUEST bytes.
MAX_MEMORY_RATIO, SMALL_REQUEST = 64, 64 * 1024
# The size of the rows that a call writes, measured in the same way.
MAX_WRITTEN_RATIO = 64
# Clients join the parts of a page in memory. It has 100 rows by default, and should stay below 32 MiB.
MAX_ROW = 32 * MIB // 100
# Shorter CPU times are too noisy to compare. After a longer one, the input isn't enlarged any further.
NOTABLE_SECONDS, ENOUGH_SECONDS = 0.05, 0.5
QUICK_STEPS = ["texts_and_corrections", "released_job", "short_series", "pipeline"]
QUICK_OPERATIONS = r"POST /api/v1/(requests|requests/read|dry-run|apply|auth/trust-login)$"

Cost = namedtuple("Cost", "status seconds memory size written", defaults=(None, None))
UUID = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{27}")


class Excessive(Exception):
    """An input costs too much."""


def is_accepted(cost):
    return cost.status < 400


def is_superlinear(small, large, fixed_seconds=0.0):
    """`fixed_seconds` is what the call costs at any size, which could hide quadratic growth."""
    # The smaller input may have been rejected before the costly part.
    if small.status != large.status and not is_accepted(small):
        return False
    # The fixed cost varies between calls, so treat differences of up to half of it as noise.
    noise = max(NOTABLE_SECONDS, fixed_seconds) / 2
    return (large.seconds > max(MAX_TIME_RATIO * small.seconds, NOTABLE_SECONDS)
            or large.seconds - fixed_seconds > MAX_TIME_RATIO * max(small.seconds - fixed_seconds, noise))


def server_error(request, outcome):
    """Returns the status if the server failed, including in a call of a dry run."""
    # The time limit for a series is in elapsed time, so a busy machine can reach it.
    if request.path.endswith("/apply") and outcome.status == 503 and b"took too long" in outcome.body:
        return None
    inner = json.loads(outcome.body)["answers"] if request.path.endswith("/dry-run") and outcome.status == 200 else []
    return next((status for status in (outcome.status, *(each["status"] for each in inner)) if status >= 500), None)


def memory_ratio(cost, baseline):
    return (cost.memory - baseline.memory) / max(cost.size, SMALL_REQUEST)


def persists(is_excessive):
    """Background work and a busy machine can inflate one measurement, but not all of them."""
    return all(is_excessive() for _ in range(2))


class GrowthSweep(Sweep):
    watchdog = None

    def __init__(self, company, provider, options):
        super().__init__(company, provider)
        self.options = options
        self.watchdog, self.pages = Watchdog(self), Pages(self)
        self.growths = 0
        # By document: the highest ratio of memory to size, and its input.
        self.ratios = {}

    def wait_for_response(self, connection):
        if self.watchdog:
            self.watchdog.wait_for_response(connection)

    def summary(self):
        highest = sorted(self.ratios.values(), reverse=True)[:5]
        return "\n".join([f"Tried {self.growths} shapes in {len(self.tried)} places. The highest ratios of memory to size:",
                          *(f"    {ratio:.0f}  {name}" for ratio, name in highest)])

    def sweep(self, operation, request, reads_body):
        # Skip streams and waiting claims, which don't respond immediately.
        if not reads_body or not re.search(self.options.only, operation):
            return
        body = self.description.body_of(operation, request)
        if body and not request.is_form():
            self.grow_document(body)
        for token in tokens_in(operation, request, body, self.provider):
            self.grow_document(token)

    def grow_document(self, document):
        places = [place for place in self.description.places_in(document.schema, document.value)
                  if self.is_new(f"{document.name} {place.pointer} {type(place.value)}", place.is_sent)]
        if not places:
            return
        trial = Trial(self, document)
        singles = [growth for place in places for growth in growths_at(self.description, place)]
        for growth in singles:
            trial.check(trial.grow, growth)
        for growth in pairs_of(trial.combinable()):
            trial.check(trial.grow, growth)
        for growth in trial.most_stored():
            trial.check(trial.read_back, growth)

    def cost_of(self, name, request):
        """Returns the cost and the response. The call's changes remain."""
        for _ in range(3):
            with self.watchdog.watching():
                outcome = self.measure(name, request)
            if not (error := server_error(request, outcome)):
                return Cost(outcome.status, outcome.seconds, self.watchdog.memory), outcome.body
            # Only a 503 can be caused by a busy machine.
            if error != 503:
                break
        raise Excessive(f"the server responded with {error}")


class Trial:
    """Tries growths of one document."""

    def __init__(self, sweep, document):
        self.sweep, self.document = sweep, document
        # The first call may prepare statements and load keys.
        first, self.valid = (self.measure_and_revert(document.value) for _ in range(2))
        self.fixed_seconds = min(first.seconds, self.valid.seconds)
        if document.is_valid and not is_accepted(self.valid):
            sweep.fail(f"{document.name}: the server responded to the unchanged call with {self.valid.status}, so its variants prove nothing.")
        # By growth: the largest size that the server accepted, and its cost.
        self.accepted = {}
        # The growths that the server rejected at some size, and those that cost too much.
        self.limited, self.failed = set(), []

    def name_of(self, growth):
        return f"{self.document.name} {growth.pointer or '/'} with {growth.name}"

    def check(self, action, growth):
        # Inputs that fail are slow, and similar ones in the same place usually have the same cause.
        if any(f"{growth.pointer}/".startswith(f"{each.pointer}/") and (each.name == growth.name or each.is_pair and growth.is_pair)
               for each in self.failed):
            return
        try:
            action(growth)
        except (Excessive, Runaway) as problem:
            self.sweep.undo.revert()
            self.accepted.pop(growth, None)
            self.failed.append(growth)
            self.sweep.fail(f"{self.name_of(growth)}: {problem}.")

    def send(self, value):
        """Returns the cost, and the IDs of the objects that the call may have changed."""
        request = self.document.build(value)
        cost, response = self.sweep.cost_of(self.document.name, request)
        written = self.sweep.undo.written()
        ids = [*UUID.findall(request.path), *UUID.findall(response[:100].decode(errors="replace"))[:1], *filter(None, written.ids[:2])]
        return cost._replace(size=len(compact(value)), written=written), list(dict.fromkeys(ids))

    def measure_and_revert(self, value):
        cost, _ = self.send(value)
        self.sweep.undo.revert()
        return cost

    def value_at(self, growth, size):
        return growth.apply(self.document.value, size)

    def cost_at(self, growth, size):
        cost = self.measure_and_revert(self.value_at(growth, size))
        if self.sweep.options.verbose:
            print(f"        {self.name_of(growth)}: {cost.size} bytes, status {cost.status}, {cost.seconds:.3f} s, {cost.memory} bytes of memory, "
                  f"{cost.written.total} stored")
        return cost

    def stores(self, cost, size):
        return cost.written.total - self.valid.written.total > size / 4

    def grow(self, growth):
        """Quadruples the size for as long as that can reveal something."""
        self.sweep.growths += 1
        smaller = None
        for size in SIZES[SIZES.index(FIRST):]:
            # Leaves room for base64 and the rest of the request.
            if size > self.sweep.options.max_size or size * 1.4 > self.document.limit:
                break
            cost = self.cost_at(growth, size)
            self.check_memory(growth, size, cost)
            self.check_time(growth, size, cost, smaller)
            self.check_written(cost)
            if is_accepted(cost):
                self.accepted[growth] = size, cost
            else:
                self.limited.add(growth)
            is_costly = cost.seconds - (smaller or self.valid).seconds > NOTABLE_SECONDS / 2
            if growth.is_pair:
                should_continue = size < LARGE and (is_costly or self.stores(cost, size) or (is_accepted(cost) and size < USUAL))
            else:
                should_continue = self.stores(cost, size) or (size < HUGE and (is_costly or is_accepted(cost) or size < USUAL))
            # A pair stops growing once both dimensions are at their limits.
            if not should_continue or cost.seconds > ENOUGH_SECONDS or (smaller and cost.size < 1.5 * smaller.size):
                if not growth.is_pair:
                    self.try_to_fill_memory(growth, size, cost)
                break
            smaller = cost
        if not growth.is_pair and growth not in self.accepted:
            self.find_small_limit(growth)

    def try_to_fill_memory(self, growth, size, cost):
        """Linear memory can still be too much. Sends the size at which it would be, if the route allows that size."""
        if size < USUAL or cost.memory <= self.valid.memory:
            return
        needed = size * MAX_HEAP // (cost.memory - self.valid.memory)
        # The watchdog would stop the call before it filled the memory.
        if cost.seconds * needed / size > MAX_SECONDS / 2:
            return
        largest = min(self.sweep.options.max_size, self.document.limit - SMALL_REQUEST)
        size = min(needed + needed // 10, largest)
        if needed <= largest and len(compact(self.value_at(growth, size))) < self.document.limit:
            self.cost_at(growth, size)

    def find_small_limit(self, growth):
        """Finds the largest accepted size below the first one."""
        for size in SIZES[:SIZES.index(FIRST)]:
            cost = self.cost_at(growth, size)
            if not is_accepted(cost):
                return
            self.check_memory(growth, size, cost)
            self.accepted[growth] = size, cost

    def uses_too_much_memory(self, cost):
        return memory_ratio(cost, self.valid) > MAX_MEMORY_RATIO and cost.memory > MEMORY_EXCUSES.get(self.document.name, 0) * MIB

    def check_memory(self, growth, size, cost):
        if self.uses_too_much_memory(cost) and persists(lambda: self.uses_too_much_memory(self.cost_at(growth, size))):
            raise Excessive(f"{cost.size:,} bytes took {cost.memory / MIB:.0f} MiB")
        ratio = memory_ratio(cost, self.valid), f"{self.name_of(growth)}: {cost.size:,} bytes took {cost.memory / MIB:.1f} MiB"
        self.sweep.ratios[self.document.name] = max(self.sweep.ratios.get(self.document.name, ratio), ratio)

    def check_written(self, cost):
        if cost.written.total - self.valid.written.total > MAX_WRITTEN_RATIO * max(cost.size, SMALL_REQUEST):
            raise Excessive(f"{cost.size:,} bytes resulted in {cost.written.total / MIB:.0f} MiB of rows")

    def check_time(self, growth, size, cost, smaller):
        if cost.seconds <= NOTABLE_SECONDS or (not smaller and cost.seconds < 2 * self.valid.seconds):
            return
        smaller = smaller or self.cost_at(growth, size // 4)

        def is_superlinear_again():
            # An inflated fixed cost makes linear growth look steeper, so measure that again too.
            self.fixed_seconds = min(self.fixed_seconds, self.measure_and_revert(self.document.value).seconds)
            return is_superlinear(self.cost_at(growth, size // 4), self.cost_at(growth, size), self.fixed_seconds)

        if is_superlinear(smaller, cost, self.fixed_seconds) and persists(is_superlinear_again):
            raise Excessive(f"{cost.size:,} bytes took {cost.seconds:.2f} s, but {smaller.size:,} bytes took {smaller.seconds:.3f} s")

    def combinable(self):
        """Returns one accepted growth of each kind per place, with its largest size. Growths that the server ignores are left out."""
        best = {}
        for growth, (size, cost) in self.accepted.items():
            is_ignored = growth.may_be_ignored and size > USUAL and not self.stores(cost, size)
            key = growth.pointer, growth.repeats
            # Distinct elements come after equal ones, and replace them.
            if not growth.is_pair and not is_ignored and (growth.repeats or key not in best):
                best[key] = growth, size if growth in self.limited else SIZES[-1]
        return dict(best.values())

    def most_stored(self):
        """Returns the growth that stored the most, and for each place the one with the largest row, if that row is large."""
        written = {growth: cost.written for growth, (size, cost) in self.accepted.items() if self.stores(cost, size)}
        by_place = {growth.pointer: growth for growth in sorted(written, key=lambda each: written[each].largest)
                    if written[growth].largest > MAX_ROW / 4 and not growth.is_pair}
        most = sorted(written, key=lambda each: written[each].total)[-1:] + sorted(written, key=lambda each: written[each].largest)[-1:]
        return list(dict.fromkeys([*by_place.values(), *most]))

    def costs_of_pages(self, growth, size, wanted=None):
        """Makes the call, and returns the cost of each page afterwards."""
        call, ids = self.send(self.value_at(growth, size))
        costs, large_rows = {}, {}
        max_row = ROW_EXCUSES.get(self.document.name, 0) * MIB or MAX_ROW

        def read(name, request):
            if wanted is not None and name not in wanted and not any(each.startswith(name + "/") for each in wanted):
                return None
            try:
                cost, body = self.sweep.cost_of("GET " + name, request)
            except (Excessive, Runaway) as problem:
                raise Excessive(f"in GET {name}, {problem}") from None
            if cost.status == 200:
                costs.setdefault(name, cost._replace(size=call.size))
                if len(body) > max_row and (row := largest_row(name, body)) > max_row:
                    large_rows[name] = row
            return cost.status

        self.sweep.pages.read_all(ids, read)
        self.sweep.undo.revert()
        if large_rows:
            raise Excessive(f"{call.size:,} bytes resulted in a row of {max(large_rows.values()):,} bytes in GET {', '.join(large_rows)}")
        return costs

    def read_back(self, growth):
        size, _ = self.accepted[growth]
        large = self.costs_of_pages(growth, size)

        def problems(large):
            small = self.costs_of_pages(growth, size // 4, large)
            return {name: f"GET {name} took {cost.seconds:.2f} s and {cost.memory / MIB:.0f} MiB after {cost.size:,} bytes, but "
                          f"{small[name].seconds:.3f} s and {small[name].memory / MIB:.0f} MiB after a quarter of that"
                    for name, cost in large.items()
                    if name in small and (is_superlinear(small[name], cost) or memory_ratio(cost, small[name]) > MAX_MEMORY_RATIO)}

        notable = {name: cost for name, cost in large.items()
                   if cost.seconds > NOTABLE_SECONDS or cost.memory > MAX_MEMORY_RATIO * max(cost.size, SMALL_REQUEST)}
        for name, problem in (problems(notable) if notable else {}).items():
            if persists(lambda: name in problems(self.costs_of_pages(growth, size, [name]))):
                raise Excessive(problem)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("steps", nargs="*", metavar="STEP", help="play only these steps")
    parser.add_argument("--quick", action="store_true", help="grow only a selection of calls, and to less than 1 MiB")
    parser.add_argument("--only", metavar="PATTERN", default="", help="grow only the operations that match, such as 'POST .*/roles'")
    parser.add_argument("--verbose", action="store_true", help="print every measurement")
    parser.set_defaults(max_size=math.inf)
    options = parser.parse_args()
    if options.quick:
        options.steps, options.only, options.max_size = QUICK_STEPS, QUICK_OPERATIONS, MIB
    run_sweep(functools.partial(GrowthSweep, options=options), options.steps)


if __name__ == "__main__":
    main()
