"""The fourth judge compares what the product says about rules with the trials. It does not know how rules match or rank."""

import re

from access.judges import read_report, require, has_line
from access.model import APPROVE, KNOWN_SECRETS, ON_CALL, REQUEST, SCOPES
from access.trials import CHANGE, READ, Trials, Way

SHORTAGES = ("quorum_too_large", "no_emergency_approver")
ROW_OF_EFFECT = re.compile(r"(?P<secrets>\d+) secrets? gets? (?P<verdict>[\w ]+): (?:\w+:)?(?P<folder>[\w/]*)(?P<words>.*)")
# A weaker row that also gets stricter, or has different approvers.
SUMMARY_OF_ROW = re.compile(r"Rules (?P<verdict>change|get WEAKER) for (?:\w+:)?(?P<folder>[\w/]*).*? \((?P<secrets>\d+) secrets?\)\.(?P<words>.*)")


def check(scene):
    """Trials cost much, so they are repeated only if rights or logins are new. `changed` does it for rules."""
    if scene.trials:
        rows = read_report(scene)
        if set(rows.values()) != scene.trials.rows or any(scene.model.people[name].login for name in scene.trials.absent):
            judge(scene, rows)


def begin(scene):
    if not scene.trials:
        # Otherwise the default rule would always lack approvers, and `doctor` would never be content.
        scene.sbctl("workflow", "update", "standard", "--min-approvers", "1", "--yes")
        judge(scene, read_report(scene))


def changed(scene, result):
    """Each command that can change the rules passes its result here. Returns that result."""
    if before := scene.trials:
        judge(scene, read_report(scene))
        effect_is_true(before, scene.trials, result)
        if before.rows == scene.trials.rows:
            effect_names_grants(before, scene.trials, result)
    return result


def judge(scene, rows):
    trials = scene.trials = Trials(scene, set(rows.values()))
    coverage_is_true(trials, scene.admin("GET /coverage")["rows"])
    findings, notes = scene.admin("GET /policies/lint"), scene.admin("GET /policies/lint?notes=true")
    for rule_id, rule in trials.rules.items():
        own_findings, own_notes = ([each for each in some if each.get("policy_id") == rule_id] for some in (findings, notes))
        lint_knows_reach(scene, rule, own_findings, own_notes)
        if decided := trials.decided_by(rule["name"]):
            shortages = [each["detail"] for each in own_findings if each["code"] in SHORTAGES]
            lint_knows_shortages(rule["name"], decided, shortages)
            if not shortages:
                notes_know_shortages(rule["name"], decided, own_notes)
            approvers_are_true(scene, rule, decided)
    doctor_agrees(scene, [each for each in findings + notes if each["code"] in SHORTAGES])
    for project in trials.projects:
        report_is_true(scene, rows, project)


def copy_has_same_rules(scene, copy):
    original, copied = ({way: (trial.rule, trial.workflow["name"], trial.approvals, trial.environment) for way, trial in trials.results.items()}
                        for trials in (scene.trials, Trials(copy, set())))
    for way in original | copied:
        require(original.get(way) == copied.get(way), "export", f"On the new server, {way} gets {copied.get(way)} instead of {original.get(way)}.")


def innermost(secret, rows, key):
    return max((row for row in rows if secret.startswith(row[key])), key=lambda row: len(row[key]), default=None)


def coverage_is_true(trials, rows):
    homes = [innermost(secret, rows, "secret_ref_prefix") for secret in KNOWN_SECRETS]
    require(all(homes) and all(row["secrets"] == homes.count(row) for row in rows), "coverage", f"The rows count other secrets: {rows}")
    for secret, row in zip(KNOWN_SECRETS, homes):
        for kind in (READ, CHANGE):
            way, reported = Way(secret, kind), row["rules"][kind]
            trial = trials.results.get(way)
            seen = f"For {way}, it has {reported}. The request gets {trial and (trial.rule, trial.approvals)}."
            require(bool(trial) != ("refuses requests" in row.get("note", "")), "coverage", f"{seen} The note is: {row.get('note')}")
            if not trial:
                continue
            require((reported.get("policy"), reported["approvals"]) == (trial.rule, trial.approvals), "coverage", seen)
            require(row["rules"].get("environment") == trial.environment, "coverage", f"{secret} is in {trial.environment}, but its row is {row}.")
            require("In an emergency" in row.get("note", "") or not trial.in_emergency, "coverage",
                    f"No note says that {way} can be approved in an emergency.")


def is_useless(scene, rule):
    """The default rule stays for later stores. Others can wait for a later environment, or for the return of their project."""
    is_for_whole_project = "project_id" in rule["selector"] and "environment" not in rule["selector"]
    waits = "environment_type" in rule["selector"] or is_for_whole_project or scene.model.is_archived
    return rule["selector"] and not waits and not scene.trials.decided_by(rule["name"])


def lint_knows_reach(scene, rule, findings, notes):
    name, decided = rule["name"], scene.trials.decided_by(rule["name"])
    dead = [each["detail"] for each in findings if each["code"] in ("never_matches", "shadowed") and not each.get("is_other_weaker")]
    require(not (dead and decided), "shadow", f"“{name}” decides {next(iter(decided), None)}, but the lint says: {dead}")
    require(dead or not is_useless(scene, rule), "shadow", f"“{name}” decides no request, and the lint does not say so.")
    known = [str(way) for way in decided if way.secret in KNOWN_SECRETS]
    has_note = any(re.search("(cover any|to no) known secrets|Covers nothing", each["detail"]) for each in notes)
    require(not (has_note and known), "note", f"“{name}” has that note, but decides {known}.")
    # The secrets of an archived project keep their rule, although no request can show that.
    require(has_note or known or not decided or not rule["selector"] or scene.model.is_archived, "note",
            f"“{name}” decides only for new secrets, and has no note.")


def check_rule(scene, name, result):
    rule = next(each for each in scene.trials.rules.values() if each["name"] == name)
    is_dead = "Earlier rules, such as|does not match any requests|never applies"
    require(not is_useless(scene, rule) or has_line(result, "Warning", f"“{name}”", is_dead), "shadow",
            f"“{name}” decides no request, and the answer does not say so.")


def lint_knows_shortages(name, decided, shortages):
    trials = list(decided.values())
    votes = "; ".join(f"{way}: {sorted(trial.voters)}" for way, trial in decided.items() if way.kind == READ)
    if any(re.search(r"needs \d", text) for text in shortages):
        require(not any(trial.is_approved for trial in trials), "shortage", f"A request of “{name}” is approved, but the lint says: {shortages}")
    else:
        require(any(trial.is_approved is not False for trial in trials), "shortage",
                f"All have voted, and no request of “{name}” is approved. The lint finds enough approvers. The votes on {votes}.")
    if trials[0].workflow.get("emergency_role_id"):
        able = sorted({person for trial in trials for person in trial.in_emergency})
        require(any("emergency approval" in text for text in shortages) != bool(able), "shortage",
                f"In an emergency, {able or 'nobody'} can approve for “{name}”. The lint says: {shortages}")


def notes_know_shortages(name, decided, notes):
    """A rule can have enough approvers in one environment, and too few in another."""
    places = "".join(each["detail"].split(", where the rule ")[0] for each in notes if each["detail"].startswith("Too few people"))
    for environment in sorted({trial.environment for trial in decided.values() if trial.environment}):
        approved = {trial.is_approved for trial in decided.values() if trial.environment == environment}
        is_named = f"“{environment}”" in places
        require(approved != {is_named}, "local", f"In {environment}, " + (f"each request of “{name}” is approved, despite the note." if is_named
                                                                          else f"no request of “{name}” is approved, and no note says so."))


def approvers_are_true(scene, rule, decided):
    for query, act, able in (("", "vote on", {way: trial.voters for way, trial in decided.items()}),
                             ("?emergency=true", "use an emergency for", {way: trial.in_emergency for way, trial in decided.items()})):
        named = {scene.trials.person_with(each["user_id"]): each["approves_all"]
                 for each in scene.admin(f"GET /policies/{rule['id']}/approvers{query}")}
        found = set().union(*able.values())
        require(set(named) == found, "approvers", f"It names {sorted(named)}, but {sorted(found)} can {act} requests of “{rule['name']}”.")
        for way, people in able.items():
            unable = [name for name, approves_all in named.items() if approves_all and name not in people]
            require(not unable, "approvers", f"{unable} count for all requests of “{rule['name']}”, but cannot {act} {way}.")


def doctor_agrees(scene, shortages):
    """The trials have confirmed what the lint says. Other checks of `doctor` may fail, so its exit code tells nothing."""
    text = " ".join(scene.run_sbctl(["doctor"]).stdout.split())
    require(("has enough approvers" in text) != bool(shortages) and all(each["detail"] in text for each in shortages), "shortage",
            f"The lint finds {[each['detail'] for each in shortages]}, but “doctor” says: {text}")


def report_is_true(scene, rows, project):
    trials = scene.trials
    report = scene.admin(f"GET /reports/access?limit=1000&project_id={trials.projects[project]}")
    listed = {rows[each["id"]] for each in report["items"] if each["id"] in rows}
    inside = [trial for trial in trials.results.values() if trial.project == project]
    for name in trials.logins:
        own = [row for row in listed if row.person == name]
        can_request, can_vote = any(name in trial.requesters for trial in inside), any(name in trial.voters for trial in inside)
        for right, can in ((REQUEST, can_request), (APPROVE, can_vote)):
            require(not can or any(right in row.permissions for row in own), "project", f"{name} uses {right} in {project}, without a row.")
        if any(name in trial.in_emergency for trial in inside):
            require(any(row.role == ON_CALL for row in own), "project", f"{name} uses “{ON_CALL}” in {project}, without a row.")
        for row in own:
            # These belong to the project even while it has no secrets.
            if SCOPES[row.scope] and SCOPES[row.scope].get("project") != project:
                require((can_request or REQUEST not in row.permissions)
                        and (any(name in trial.viewers for trial in inside) or APPROVE not in row.permissions), "project",
                        f"The report for {project} says that {row}, which is of no use there.")
    scopes_in, scopes_out = {row.scope for row in listed}, {row.scope for row in trials.rows - listed}
    require(not scopes_in & scopes_out, "project", f"The report for {project} has only some grants with {scopes_in & scopes_out}.")
    of_groups, sentences = [each.scope for each in scene.model.group_roles], report.get("groups", [])
    require(sum(scope in scopes_in for scope in of_groups) <= len(sentences) <= sum(scope not in scopes_out for scope in of_groups), "project",
            f"The report for {project} has rows for {sorted(scopes_in)}, none for {sorted(scopes_out)}, and these groups: {sentences}")


def outcome(trials, way):
    trial = trials.results.get(way)
    return trial and (trial.environment, trial.approvals, *map(trial.workflow.get, ("id", "further_groups", "emergency_role_id")))


def leaves_production(before, after, way):
    old, new = before.results.get(way), after.results.get(way)
    return bool(old and new) and old.environment in before.production and new.environment not in after.production


def effect_is_true(before, after, result):
    rows = [*ROW_OF_EFFECT.finditer(result.text), *SUMMARY_OF_ROW.finditer(result.text)]
    ways = sorted((way for way in before.results | after.results if way.secret in KNOWN_SECRETS
                   and (outcome(before, way) != outcome(after, way) or leaves_production(before, after, way))), key=str)
    certain = [way for way in ways if way in before.results and way in after.results]
    # The secrets of an archived project keep their rules, but no request can show them.
    closed = {secret for secret in KNOWN_SECRETS if Way(secret, READ) not in after.results}
    counted = sum(int(row["secrets"]) for row in rows)
    require(len({way.secret for way in certain}) <= counted <= len({way.secret for way in ways} | closed), "effect",
            f"It counts {counted} secrets. These requests have changed: {list(map(str, ways))}")
    for way in certain:
        row, old, new = innermost(way.secret, rows, "folder"), before.results[way], after.results[way]
        require(row, "effect", f"It is silent about {way}.")
        is_weaker = new.approvals < old.approvals or leaves_production(before, after, way)
        if before.rows == after.rows:
            is_weaker = is_weaker or (old.approvals > 0 and new.in_emergency - old.in_emergency)
            is_weaker = is_weaker or (old.environment == new.environment and new.is_approved and old.is_approved is False)
        is_admitted = "WEAKER" in row["verdict"] or (row["verdict"] == "change" and new.approvals >= old.approvals)
        require(not is_weaker or is_admitted, "effect", f"It is now easier to get {way} approved, but: {row[0]}")
        for needs in re.findall(r"needs (\d[^.]*?) instead of", row["words"]):
            real = {trial.approvals for each, trial in after.results.items() if each.secret == way.secret}
            require(sum(map(int, re.findall(r"\d+", needs))) in real, "effect", f"Requests for {way.secret} need {real}, but: {row[0]}")


def effect_names_grants(before, after, result):
    """No grant has changed, so only a move can let other people request a secret, or vote under the same workflow."""
    for way in (Way(secret, READ) for secret in KNOWN_SECRETS):
        old, new = before.results.get(way), after.results.get(way)
        if not (old and new):
            continue
        for verb, more, fewer in (("gain", new, old), ("lose", old, new)):
            people = (more.requesters - fewer.requesters) & before.logins.keys() & after.logins.keys()
            if old.workflow == new.workflow:
                people |= (more.voters - fewer.voters) | (more.in_emergency - fewer.in_emergency)
            for name in sorted(people):
                require(any(has_line(result, f"“{row.role}”", rf"\b{verb}s?\b") for row in after.rows if row.person == name), "reach",
                        f"{name} {verb}s {way.secret}, and the answer names no such grant.")
