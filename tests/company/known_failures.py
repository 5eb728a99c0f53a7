"""The faults that the product is known to have. Any other violation fails the test.

Each function recognises one fault by its cause, so that it hides no other. `seen` is a Violation of judge.py. The example must still show the
fault. After a repair, delete the function, and move its example to REPAIRED.
"""

from dataclasses import dataclass

from administrators import (AddAgent, Discover, DropAlias, ForgetStore, KillAgent, MergeStores, NameStore, RenameStore, RevokeAgent, SetPolicy,
                            SetTarget, StartAgent, StartWithIdentity, StartWithName, StartWithoutName, ToggleGrant)
from backups import BackUp, Restore
from deletes import CrashInDelete, Delete, ToggleOldAgent, UndoDelete, VoteWithOldClient
from people import Approve, Change, Probe, Read, Reveal, Stop, Undo
from world import ByHand, Work

KNOWN_FAILURES = []

UNNAMED_AND_DEV = [AddAgent("p", "prod", "unnamed"), AddAgent("d", "dev")]

# Examples that must run without a violation: each a type of store and steps, below the fault that it has shown.
REPAIRED = [
    # A restore wrote a rejected change, took a vote for a replaced one, and revealed a value again.
    ("vault", [AddAgent("p", "prod"), Change("r", "prod"), Approve("r"), BackUp(), Stop("r", rejects=True), Restore()]),
    ("file", [AddAgent("p", "prod"), Change("r", "prod"), BackUp(), Approve("r"), Work(), Change("s", "prod"), Approve("s"), Work(), Restore()]),
    ("vault", [AddAgent("p", "prod"), Read("r", "prod"), Approve("r"), Work(), BackUp(), Reveal("r"), Restore()]),
    # Name of revoked agent leads to unnamed store.
    ("vault", [*UNNAMED_AND_DEV, RevokeAgent("d"), Read("r", "dev"), Approve("r"), Work()]),
    # Unknown name leads to unnamed store.
    ("vault", [AddAgent("p", "prod", "unnamed"), SetTarget("prod"), Read("r", "prdo")]),
    # Name that no agent sends leads to unnamed store.
    ("vault", [AddAgent("p", "prod", "named by scope"), AddAgent("d", "dev", "unnamed"), Read("r", "prod"), Approve("r"), Work(first="dev")]),
    # Request without name goes to the only store with an agent.
    ("vault", [*UNNAMED_AND_DEV, Read("r", ""), Approve("r"), RevokeAgent("p"), Work()]),
    # Agent without stores gets jobs of unnamed store.
    ("file", [AddAgent("d", "dev", "unnamed"), AddAgent("p", "prod", "without stores"), Read("r", ""), Approve("r"), Work(first="prod")]),
    # Request from before the first store goes to a later unnamed one.
    ("vault", [Read("r", None), Approve("r"), AddAgent("d", "dev"), AddAgent("p", "prod", "unnamed"), Work(first="prod")]),
    # Request from before the first store escapes its rules.
    ("vault", [SetPolicy("cluster_name=prod", 2), Read("r", None), AddAgent("p", "prod"), Read("s", "prod"), Approve("s"), Work()]),
    # Agent named by scope gets no job once another sends the name.
    ("vault", [AddAgent("p", "prod", "named by scope"), AddAgent("q", "prod"), KillAgent("q"), Read("r", "prod"), Approve("r"), Work()]),
    # Request without name gets no store while none has an agent.
    ("vault", [AddAgent("p", "prod"), RevokeAgent("p"), Read("r", None)]),
    # Agent without stores counts as an unnamed store.
    ("file", [AddAgent("p", "prod", "without stores"), Read("r", None)]),
    # Undo for unnamed store without agent goes to another.
    ("vault", [*UNNAMED_AND_DEV, Change("r", ""), Approve("r"), Work(), RevokeAgent("p"), Undo("u", "r")]),
    # Revoked agent beside unnamed store moves requests without name.
    ("vault", [AddAgent("d", "dev", "unnamed"), AddAgent("p", "prod"), Discover("dev"), Discover("prod"), RevokeAgent("p"), Read("r", None)]),
    # New unnamed store takes over requests without name.
    ("vault", [AddAgent("p", "prod"), Discover("prod"), AddAgent("d", "dev", "unnamed"), Discover("dev"), Read("r", None)]),
    # Store that no listing has shown counts as lacking the secret.
    ("vault", [AddAgent("p", "prod"), AddAgent("s", "stage"), Discover("stage"), Change("r", None)]),
    # Store without agent is not considered.
    ("vault", [AddAgent("p", "prod"), RevokeAgent("p"), AddAgent("d", "dev"), Change("r", None)]),
    # Missing secret sends requests to another store.
    ("vault", [AddAgent("p", "prod"), AddAgent("s", "stage"), Discover("prod"), Discover("stage"), ByHand("prod", "delete"), Discover("prod"),
               Change("r", None)]),
    # Refusal without name tells which store has the secret.
    ("vault", [AddAgent("p", "prod"), AddAgent("d", "dev"), Discover("prod"), ToggleGrant("dev"), Probe(None)]),
    # Change in another store hides change by hand.
    ("vault", [AddAgent("p", "prod"), AddAgent("s", "stage"), Discover("prod"), Change("r", "stage"), Approve("r"), Work(), ByHand("prod", "write"),
               Discover("prod")]),
    # History shows requests of former unnamed store.
    ("vault", [AddAgent("d", "dev", "unnamed"), Change("r", None), Approve("r"), Work(), AddAgent("p", "prod"), Discover("prod"), NameStore()]),
    # Request for agent without stores counts for no store.
    ("file", [Read("r", None), Approve("r"), AddAgent("p", "prod", "without stores"), Work()]),
    # History mixes unnamed store with store without agent.
    ("vault", [*UNNAMED_AND_DEV, Discover("prod"), Change("r", "dev"), Approve("r"), Work(), RevokeAgent("d")]),
    # Request from before the naming counts for another store.
    ("vault", [AddAgent("p", "prod", "unnamed"), Read("r", None), Approve("r"), NameStore(), Work()]),
    # Other name of unnamed store gets secrets of its own.
    ("vault", [AddAgent("p", "prod", "unnamed"), Change("r", "dev")]),
    # Secrets of forgotten unnamed store move to the last store.
    ("vault", [*UNNAMED_AND_DEV, Discover("prod"), RevokeAgent("p"), ForgetStore(""), Discover("dev")]),
    # The store without a name could not be chosen beside an older one.
    ("vault", [AddAgent("p", "prod"), AddAgent("d", "dev", "unnamed"), Discover("prod"), Discover("dev"), Read("r", ""), Approve("r"), Work()]),
    # A store that came back with a name lost its history and its waiting requests.
    *[("vault", [*UNNAMED_AND_DEV, Discover("prod"), Change("c", ""), Approve("c"), Work(), Change("w", ""), Approve("w"), NameStore(),
                 Discover("prod"), MergeStores(is_served_older), Work()]) for is_served_older in (False, True)],
    # A forgotten store without a name could not be merged. Its waiting request must not pass the rules that it gets.
    ("vault", [*UNNAMED_AND_DEV, Read("r", ""), Approve("r"), NameStore(), SetPolicy("cluster_name=prod", 2), ForgetStore(""), MergeStores()]),
    # The judge held a target against a merged request, although the target had moved to another store.
    ("vault", [*UNNAMED_AND_DEV, NameStore(), SetTarget("prod"), SetPolicy("environment_type=prod", 2), Read("r", ""), SetTarget("stage"),
               MergeStores(), Approve("r"), Work()]),
    # An agent that reported “prod” was made the agent of “dev”, and read production's password without an approval.
    ("vault", [AddAgent("p", "prod"), AddAgent("d", "dev"), SetPolicy("cluster_name=dev", 0), StartWithIdentity("d", "prod"), Read("r", "dev"),
               Work(), StartAgent("d"), Work()]),
    ("vault", [AddAgent("d", "dev"), StartWithIdentity("d", "prod", has_name=False), Change("r", "dev"), Approve("r"), Work()]),
    ("vault", [AddAgent("p", "prod", "unlimited"), AddAgent("d", "dev"), StartWithName("p", "dev"), Read("r", "dev"), Approve("r"),
               Work(first="prod")]),
    # Production under a second name had none of its rules.
    ("vault", [AddAgent("p", "prod", "unlimited"), SetPolicy("cluster_name=prod", 2), StartWithoutName("p"), Read("r", ""), Approve("r"), Work()]),
    ("vault", [AddAgent("p", "prod", "unlimited"), StartWithName("p", "prod-eu"), Read("r", "prod"), Approve("r"), Work(), RenameStore("prod"),
               Work()]),
    # Read overtakes earlier change.
    ("vault", [AddAgent("p", "prod"), Change("c", "prod"), Read("r", "prod"), Approve("c"), Approve("r"), Work(backwards=True)]),
    # Undo overwrites value of which nobody was warned.
    ("vault", [AddAgent("p", "prod"), Change("c", "prod"), Approve("c"), Work(), Undo("u", "c"), Change("d", "prod"), Approve("d"),
               Approve("u"), Work()]),
    # A rename dropped the rules of a store.
    ("vault", [AddAgent("p", "prod"), Discover("prod"), SetPolicy("cluster_name=prod", 2), Change("c", "prod"), RenameStore("prod"),
               Read("r", "prod-eu"), Approve("c"), Approve("r"), Work(), RevokeAgent("p"), SetPolicy("cluster_name=prod", None), DropAlias("prod"),
               AddAgent("q", "prod"), Read("t", "prod"), Read("s", "prod-eu"), Approve("s"), Work()]),
    # Secret created again with the same number went unnoticed.
    ("vault", [AddAgent("p", "prod"), Discover("prod"), ByHand("prod", "create again"), Discover("prod")]),
    # Undo kept age and due date of the undone value.
    ("vault", [AddAgent("p", "prod"), Discover("prod"), Change("r", "prod", due=365), Approve("r"), Work(), Undo("u", "r"), Approve("u"), Work()]),
    # Secret that returned counted as new.
    ("file", [AddAgent("p", "prod"), Discover("prod"), ByHand("prod", "delete"), Discover("prod"), ByHand("prod", "undelete"), Discover("prod")]),
    # Removal kept the age from before a change by hand.
    ("vault", [AddAgent("p", "prod"), Discover("prod"), ByHand("prod", "write"), Change("r", "prod", removes=True), Approve("r"), Work()]),
    # After a merge, the version of a removal counted as a new value.
    ("vault", [*UNNAMED_AND_DEV, Discover("prod"), Change("r", "", removes=True), Approve("r"), Work(), NameStore(), Discover("prod"),
               MergeStores()]),
    # A merge forgot what had been listed, so a secret that somebody had created by hand went unreported.
    ("file", [*UNNAMED_AND_DEV, Discover("prod"), ByHand("prod", "write", ref="shop/new"), NameStore(), MergeStores(), Discover("prod")]),
    # Forgotten store came back with its old ages.
    ("vault", [AddAgent("p", "prod"), Discover("prod"), RevokeAgent("p"), ForgetStore("prod"), ByHand("prod", "write"), AddAgent("q", "prod"),
               Discover("prod")]),
    # Known values had those that were replaced, and knew neither a pasted file nor an undo.
    ("vault", [AddAgent("p", "prod"), ToggleGrant("prod"), Read("r", "prod", person="dana"), Approve("r"), Work(), Reveal("r"),
               Change("s", "prod", pastes=True), Approve("s"), Work(), Change("t", "prod"), Approve("t"), Work(), Undo("u", "t"), Approve("u"),
               Work()]),
    # A waiting change overwrote a newer value, whether from a request, from the store, or from the other half of a merged store.
    *[(store_type, [AddAgent("p", "prod"), Change("r", "prod"), *newer, Approve("r"), Work()]) for store_type in ("vault", "file")
      for newer in ([Change("s", "prod"), Approve("s")], [ByHand("prod", "write")])],
    ("vault", [*UNNAMED_AND_DEV, Discover("prod"), Change("w", ""), Approve("w"), NameStore(), Change("c", "prod"), Approve("c"), Work(),
               MergeStores(), Work()]),
    # A target for the alias of a forgotten store did not match a request for that alias.
    ("vault", [AddAgent("p", "prod"), SetPolicy("environment_type=prod", 2), RevokeAgent("p"), RenameStore("prod"), ForgetStore("prod-eu"),
               SetTarget("prod"), Change("r", "prod", ref="shop/new")]),
]

DISCOVERED = [AddAgent("p", "prod"), Discover("prod")]
DELETED = [*DISCOVERED, Change("r", "prod", due=5), Approve("r"), Work(), Delete("d", "prod"), Approve("d"), Work()]
UNDONE = [UndoDelete("u", "d"), Approve("u"), Work()]
CREATED_AGAIN = [Change("s", "prod"), Approve("s"), Work()]
WAITING_AND_DELETED = [*DISCOVERED, Change("r", "prod"), Read("q", "prod"), Delete("d", "prod"), Approve("d"), Work()]
REVEALED_AND_DELETED = [*DISCOVERED, ToggleGrant("prod"), Read("r", "prod", person="dana"), Approve("r"), Work(), Reveal("r"), Delete("d", "prod"),
                        Approve("d"), Work()]

# The promises about deletes, each at its sharpest. A random run may miss these orders of steps.
DELETES = [(store_type, steps) for store_type in ("vault", "file") for steps in [
    [*DELETED, Discover("prod"), *UNDONE, Discover("prod"), UndoDelete("v", "d")],
    [*DISCOVERED, Delete("d", "prod"), Approve("d"), ByHand("prod", "create again"), Work()],
    [*DISCOVERED, Delete("d", "prod"), Approve("d"), ToggleOldAgent("p"), Change("c", "prod"), Approve("c"), Read("r", "prod"), Approve("r"), Work()],
    [*DISCOVERED, Delete("d", "prod"), VoteWithOldClient("d"), Approve("d"), ToggleOldAgent("p"), Work(), ToggleOldAgent("p"), CrashInDelete(),
     UndoDelete("u", "d"), Approve("u"), ToggleOldAgent("p"), Work(), ToggleOldAgent("p"), CrashInDelete()],
    [*DISCOVERED, Delete("d", "prod"), Approve("d"), CrashInDelete(recreates=True), Discover("prod"), UndoDelete("u", "d")],
    [*DELETED, UndoDelete("u", "d"), *CREATED_AGAIN, UndoDelete("v", "d"), Approve("u"), Work()],
    [*WAITING_AND_DELETED, *CREATED_AGAIN, Approve("r"), Approve("q"), Work()],
    [*WAITING_AND_DELETED, *UNDONE, Approve("r"), Approve("q"), Work()],
    [*REVEALED_AND_DELETED, Change("s", "prod", pastes=True), Approve("s"), Work()],
    [*REVEALED_AND_DELETED, ByHand("prod", "undelete"), Change("s", "prod", pastes=True), Approve("s"), Work()],
    [*REVEALED_AND_DELETED, *CREATED_AGAIN],
    [*DISCOVERED, Change("r", "prod"), Delete("d", "prod"), Approve("d"), Work(), Approve("r"), Work()],
    [*DELETED, UndoDelete("v", "d"), *UNDONE, Delete("e", "prod"), Approve("e"), Work(), Approve("v"), Work()],
]]
# After the undo of a delete that no agent has reported, a discovery brings back the file's age.
DELETES.append(("file", [*DISCOVERED, Delete("d", "prod"), Approve("d"), CrashInDelete(recreates=True), Discover("prod"), ByHand("prod", "delete"),
                         Discover("prod"), *UNDONE, Discover("prod")]))


@dataclass
class KnownFailure:
    name: str
    promises: tuple
    has_cause: object
    example: tuple
    # After this failure, the server and the model disagree too much to go on.
    ends_run: bool

    def explains(self, violation, model):
        return violation.promise in self.promises and self.has_cause(violation, model)


def known(*promises, example, ends_run=False):
    """Lists a fault under the name of its function."""
    return lambda has_cause: KNOWN_FAILURES.append(KnownFailure(has_cause.__name__, promises, has_cause, example, ends_run))
