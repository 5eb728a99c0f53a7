#include "server/policies/policy_lint.h"
#include "server/policies/policy_ties.h"
#include "tests/server/policies/rule_sets.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::api;
using namespace sb::domain;

namespace {

QUuid idOf(int number)
{
    return QUuid(u"00000000-0000-4000-8000-%1"_s.arg(number, 12, 10, QLatin1Char('0')));
}

const QUuid strict = idOf(1);
const QUuid lax = idOf(2);
const QUuid off = idOf(3);
const QUuid many = idOf(4);
const QUuid ofRole = idOf(5);
const QUuid fresh = idOf(6);
const QUuid lessFresh = idOf(7);
const QUuid project = idOf(10);
const QUuid leadRole = idOf(20);

/// Ids and creation times follow the order of `number`.
Policy rule(int number, const Selector &selector, const QUuid &workflow, int priority = 100)
{
    return {.id = idOf(100 + number),
            .name = u"rule %1"_s.arg(number),
            .selector = selector,
            .workflowId = workflow,
            .priority = priority,
            .createdAt = {number}};
}

PossibleVoter voter(int number, const Scope &scope = {}, const QUuid &role = idOf(21),
                    const QStringList &permissions = {u"secret.approve"_s})
{
    return {.userId = idOf(200 + number),
            .grants = {{.roleId = role, .permissions = permissions, .scope = scope}}};
}

/// Its target is the folder with its name.
Environment environmentFor(const QString &name, EnvironmentType type = EnvironmentType::Other)
{
    return {.projectId = project,
            .name = name,
            .type = type,
            .targets = {{.providerType = u"vault"_s, .secretRefPrefix = name + u'/'}}};
}

LintInput world(std::vector<Policy> policies)
{
    return {{.policies = std::move(policies),
             .workflows = {{.id = strict, .minApprovers = 2},
                           {.id = lax, .minApprovers = 1},
                           {.id = off, .enabled = false},
                           {.id = many, .minApprovers = 4},
                           {.id = ofRole, .minApprovers = 1, .approverRoleId = leadRole},
                           {.id = fresh, .freshLoginSeconds = 900},
                           {.id = lessFresh, .freshLoginSeconds = 86400}},
             .projects = {{.id = project, .name = u"shop"_s}},
             .environments = {environmentFor(u"dev"_s), environmentFor(u"prod"_s)}},
            {voter(1), voter(2), voter(3)}};
}

/// Its environments have types, and `lax` is the default workflow.
LintInput typedWorld(std::vector<Policy> policies)
{
    LintInput input = world(std::move(policies));
    input.workflows[1].isDefault = true;
    input.environments[0].type = EnvironmentType::Dev;
    input.environments[1].type = EnvironmentType::Prod;
    return input;
}

/// Returns `code:number` or `code:number>other` per finding.
QStringList found(const LintInput &input)
{
    QStringList words;
    for (const LintFinding &finding : lintPolicies(sb::test::withClaims(input))) {
        QString word = finding.code.text() + u':' + finding.policyName.mid(5);
        if (finding.otherPolicyId) {
            for (const Policy &policy : input.policies) {
                if (policy.id == *finding.otherPolicyId)
                    word += u'>' + policy.name.mid(5);
            }
        }
        words.append(word);
    }
    return words;
}

const Selector vault{{u"provider_type"_s, u"vault"_s}};
const Selector dev{{u"environment"_s, u"dev"_s}};
const Selector prod{{u"environment"_s, u"prod"_s}};
const Selector reads{{u"type"_s, u"read"_s}};
const Selector patches{{u"type"_s, u"patch"_s}};
const Selector app{{u"secret_ref_prefix"_s, u"app/"_s}};

} // namespace

Q_DECLARE_METATYPE(LintInput)

class TestPolicyLint : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void findsOverlappingPoliciesWithSamePriority_data()
    {
        QTest::addColumn<LintInput>("input");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *what, std::vector<Policy> policies, const char *expected) {
            LintInput input = typedWorld(std::move(policies));
            input.stores = {sb::test::storeNamed({u"europe"_s, u"eu"_s}),
                            sb::test::storeNamed({u"us"_s})};
            QTest::newRow(what) << sb::test::withClaims(input) << QString::fromLatin1(expected);
        };
        const auto folder = [](const QString &path) {
            return Selector{{u"secret_ref_prefix"_s, path}};
        };
        const auto store = [](const QString &name) { return Selector{{u"cluster_name"_s, name}}; };
        row("overlap", {rule(2, reads, lax), rule(1, app, strict)}, "1>2");
        row("subfolder first", {rule(1, folder(u"app/a/"_s), lax), rule(2, app, strict)}, "1>2");
        row("subfolder last", {rule(1, app, lax), rule(2, folder(u"app/a/"_s), strict)}, "1>2");
        row("inside a target", {rule(1, prod, strict), rule(2, folder(u"prod/a/"_s), lax)}, "1>2");
        row("outside a target", {rule(1, prod, strict), rule(2, app, lax)}, "");
        row("alias", {rule(1, store(u"eu"_s), strict), rule(2, store(u"europe"_s), lax)}, "1>2");
        row("different stores", {rule(1, store(u"eu"_s), strict), rule(2, store(u"us"_s), lax)},
            "");
        row("different types", {rule(1, reads, strict), rule(2, patches, lax)}, "");
        row("different priorities", {rule(1, app, strict, 101), rule(2, reads, lax)}, "");
        row("same workflow", {rule(1, app, lax), rule(2, app, lax), rule(3, prod, strict)}, "");
        row("disabled workflow", {rule(1, app, strict), rule(2, reads, off)}, "");
        row("overlap decided by a higher rule",
            {rule(1, app, strict), rule(2, reads, lax), rule(3, app, lax, 200)}, "");
        row("two winners", {rule(1, app, strict), rule(2, prod, strict), rule(3, reads, lax)},
            "1>3 2>3");
    }

    void findsOverlappingPoliciesWithSamePriority()
    {
        QFETCH(const LintInput, input);
        QFETCH(const QString, expected);
        const auto ties = findTies(input);
        QStringList pairs;
        for (const PolicyTie &tie : ties.value())
            pairs.append(tie.winner.mid(5) + u'>' + tie.loser.mid(5));
        QCOMPARE(pairs.join(u' '), expected);
        QCOMPARE(findTieNotes(input).size(), expected.isEmpty() ? 0U : 1U);
    }

    void theNumberOfReportedTiesIsLimited()
    {
        constexpr int count = 45;
        LintInput input = world({});
        for (int at = 0; at < count; ++at) {
            input.policies.push_back(
                rule(at, {{u"secret_ref_prefix"_s, u"f%1/"_s.arg(at)}}, strict));
            input.policies.push_back(
                rule(count + at, {{u"cluster_name"_s, u"store%1"_s.arg(at)}}, lax));
        }
        QCOMPARE(std::ssize(findTieNotes(input)), count);
        QVERIFY(!findTies(input));
    }

    void anIncompleteTieSearchIsReported()
    {
        constexpr int count = 50;
        constexpr int budget = 40;
        LintInput input = world({rule(0, reads, strict)});
        for (int at = 1; at <= count; ++at)
            input.policies.push_back(rule(at, reads, lax));
        QCOMPARE(std::ssize(findTies(input).value()), count);
        QVERIFY(!findTies(input, budget));
        const auto notes = findTieNotes(input, budget);
        QCOMPARE_LT(std::ssize(notes), count);
        QVERIFY(notes.front().detail.contains(u"“rule 0” and “rule 1” overlap"));
        QVERIFY(notes.back().detail.contains(u"The check stopped at"));
    }

    void reportsExpectedFindings_data()
    {
        QTest::addColumn<LintInput>("input");
        QTest::addColumn<QStringList>("expected");
        const auto row = [](const char *what, const LintInput &input, const QStringList &expected) {
            QTest::newRow(what) << input << expected;
        };
        row("nothing", world({}), {});
        row("the seeds", world({rule(1, {}, lax, 0)}), {});
        row("sound rules", world({rule(1, app, strict), rule(2, {}, lax, 0)}), {});

        row("workflow off", world({rule(1, app, off)}), {u"never_matches:1"_s});
        row("workflow unknown", world({rule(1, app, idOf(99))}), {u"never_matches:1"_s});
        row("unknown environment", world({rule(1, {{u"environment"_s, u"Prod"_s}}, strict)}),
            {u"never_matches:1"_s});
        const auto prefixed = [](const QString &prefix, const QString &provider) {
            return Selector{{u"secret_ref_prefix"_s, prefix}, {u"provider_type"_s, provider}};
        };
        row("impossible prefix", world({rule(1, {{u"secret_ref_prefix"_s, u"//app/"_s}}, strict)}),
            {u"never_matches:1"_s});
        row("prefix with a slash that only AWS has",
            world({rule(1, prefixed(u"/app/"_s, u"vault"_s), strict)}), {u"never_matches:1"_s});
        row("prefix with a slash in AWS",
            world({rule(1, prefixed(u"/app/"_s, u"aws-sm"_s), strict)}), {});
        Policy disabled = rule(1, {{u"environment"_s, u"Prod"_s}}, off);
        disabled.enabled = false;
        row("disabled rules are left alone", world({disabled}), {});

        row("shadowed by all", world({rule(1, {}, strict, 200), rule(2, app, strict)}),
            {u"shadowed:2>1"_s});
        row("shadowed by an older of the same priority",
            world({rule(1, vault, strict), rule(2, vault, strict)}), {u"shadowed:2>1"_s});
        row("shadowed by several",
            world({rule(1, reads, strict), rule(2, patches, strict), rule(3, app, strict)}),
            {u"shadowed:3>1"_s});
        row("the rule for all waits for later stores",
            world({rule(1, {{u"provider_type"_s, u"vault"_s}}, strict),
                   rule(2, {{u"provider_type"_s, u"file"_s}}, strict),
                   rule(3, {{u"provider_type"_s, u"aws-sm"_s}}, strict),
                   rule(4, {{u"provider_type"_s, u"kubernetes"_s}}, strict),
                   rule(5, {{u"provider_type"_s, u"azure-kv"_s}}, strict),
                   rule(6, {{u"provider_type"_s, u"gcp-sm"_s}}, strict), rule(7, {}, strict)}),
            {});
        row("half shadowed", world({rule(1, reads, strict), rule(2, app, strict)}), {});
        row("not by what is off", world({rule(1, {}, off, 200), rule(2, app, strict)}),
            {u"never_matches:1"_s});
        row("not by lower ones", world({rule(1, app, strict), rule(2, {}, strict, 50)}), {});

        row("too many votes", world({rule(1, app, many)}), {u"quorum_too_large:1"_s});
        LintInput elsewhere = world({rule(1, app, strict)});
        elsewhere.voters = {voter(1), voter(2, {{u"secret_ref_prefix"_s, u"bank/"_s}})};
        row("voters elsewhere", elsewhere, {u"quorum_too_large:1"_s});
        elsewhere.voters = {voter(1), voter(2, {{u"secret_ref_prefix"_s, u"app/db/"_s}})};
        row("voters for a part", elsewhere, {});
        elsewhere.voters[0] = voter(1, {{u"secret_ref_prefix"_s, u"app/web/"_s}});
        row("voters for different parts", elsewhere, {u"quorum_too_large:1"_s});
        elsewhere.voters[0] = voter(1, vault);
        row("voters whose parts cross", elsewhere, {});
        for (int number = 3; number < 1000; ++number)
            elsewhere.voters.push_back(
                voter(number, {{u"secret_ref_prefix"_s, u"app/%1/"_s.arg(number)}}));
        row("a thousand parts", elsewhere, {});
        LintInput roles = world({rule(1, app, ofRole)});
        row("nobody has the role", roles, {u"quorum_too_large:1"_s});
        roles.voters.push_back(voter(4, {}, leadRole, {u"agent.list"_s}));
        row("who has the role may not approve", roles, {u"quorum_too_large:1"_s});
        roles.voters.push_back(voter(5, {}, leadRole));
        row("somebody has both", roles, {});
        roles.workflows[4].remindAfterSeconds = 3600;
        row("a lone approver is only a note", roles, {});
        roles.voters.push_back(voter(6, {}, leadRole));
        row("two people have both", roles, {});
        LintInput urgent = world({rule(1, app, strict)});
        urgent.workflows[0].emergencyRoleId = leadRole;
        urgent.voters.push_back(voter(4, {{u"secret_ref_prefix"_s, u"bank/"_s}}, leadRole, {}));
        row("the emergency role is held elsewhere", urgent, {u"no_emergency_approver:1"_s});
        urgent.voters.push_back(voter(5, app, leadRole, {}));
        row("the emergency role is held", urgent, {});

        row("open prefix", world({rule(1, {{u"secret_ref_prefix"_s, u"app"_s}}, strict)}),
            {u"prefix_without_slash:1"_s});

        // Requesters can't choose an environment, so a weaker rule for one is no way around others.
        row("lax by environment", world({rule(1, dev, lax), rule(2, {}, strict, 0)}), {});
        const Selector ofShop{{u"project_id"_s, project.toString(QUuid::WithoutBraces)}};
        row("lax by project", world({rule(1, ofShop, lax), rule(2, {}, strict, 0)}), {});
        LintInput labels = world({rule(1, dev, strict), rule(2, ofShop, strict)});
        labels.environments[0].targets.clear();
        row("environment without targets", labels, {u"never_matches:1"_s});
        labels.environments[1].targets.clear();
        row("project without targets", labels, {u"never_matches:1"_s, u"never_matches:2"_s});
    }

    void weakerRuleIsRecognizedByEachRequirement_data()
    {
        QTest::addColumn<LintInput>("input");
        QTest::addColumn<QStringList>("expected");
        const auto row = [](const char *what, const LintInput &input, const QStringList &expected) {
            QTest::newRow(what) << input << expected;
        };
        const auto overriding = [](const QUuid &forReads, const QUuid &forProduction) {
            return typedWorld({rule(1, reads, forReads), rule(2, prod, forProduction)});
        };
        const QStringList laxer{u"shadowed:2>1"_s};
        row("no role", overriding(lax, ofRole), laxer + QStringList{u"quorum_too_large:2"_s});
        row("any login", overriding(lax, fresh), laxer);
        row("older logins", overriding(lessFresh, fresh), laxer);
        row("later logins", overriding(fresh, lessFresh), {});
        LintInput alike = overriding(lax, strict);
        Workflow &ofProduction = alike.workflows[0];
        Workflow &ofReads = alike.workflows[1];
        ofProduction.minApprovers = 1;
        ofReads.maxAccessSeconds = 7200;
        row("longer access", alike, laxer);
        ofProduction.maxAccessSeconds = 7200;
        row("access as long", alike, {});
        alike.voters.push_back(voter(4, {}, leadRole, {}));
        ofReads.emergencyRoleId = leadRole;
        row("an emergency role", alike, laxer);
        ofProduction.emergencyRoleId = leadRole;
        row("the same emergency role", alike, {});
        ofProduction.justificationPattern = u"OPS-[0-9]+"_s;
        row("no ticket", alike, laxer);
        ofReads.justificationPattern = u"DEV-[0-9]+"_s;
        ofReads.requireJustification = false;
        row("another ticket, which needs a justification too", alike, {});
        ofReads.requireJustification = true;
        ofProduction = {.id = strict, .minApprovers = 0};
        row("nobody approves the others", alike, {});
    }

    void weakerRuleIsRecognizedByEachRequirement() { reportsExpectedFindings(); }

    /// Rules for a mount do not match a request that leaves it out. Each request gets its store.
    void reportsWeakerRuleReachableByOmittingMount_data()
    {
        QTest::addColumn<LintInput>("input");
        QTest::addColumn<QStringList>("expected");
        const auto row = [](const char *what, const LintInput &input, const QStringList &expected) {
            QTest::newRow(what) << input << expected;
        };
        const Selector inKv{{u"kv_mount"_s, u"kv"_s}, {u"secret_ref_prefix"_s, u"shop/"_s}};
        const Selector onKv{{u"kv_mount"_s, u"kv"_s}};
        const Selector both{{u"cluster_name"_s, u"eu"_s}, {u"kv_mount"_s, u"kv"_s}};
        const QStringList found{u"lax_when_left_out:1>2"_s};
        row("to a laxer rule", world({rule(1, inKv, strict), rule(2, {}, lax, 0)}), found);
        row("by the mount", world({rule(1, onKv, strict), rule(2, vault, lax, 0)}), found);
        const Selector inEu{{u"cluster_name"_s, u"eu"_s}};
        row("by the mount of a store", world({rule(1, both, strict), rule(2, inEu, lax, 0)}),
            found);
        row("not by the store", world({rule(1, inEu, strict), rule(2, {}, lax, 0)}), {});
        row("laxer itself", world({rule(1, inKv, lax), rule(2, {}, strict, 0)}), {});
        row("rule that cannot catch it",
            world({rule(1, inKv, strict), rule(2, {{u"secret_ref_prefix"_s, u"pay/"_s}}, lax, 0)}),
            {});
        row("mounts are vault's",
            world({rule(1, onKv, strict), rule(2, {{u"provider_type"_s, u"file"_s}}, lax, 0)}), {});
        row("rule of another mount",
            world({rule(1, inKv, strict), rule(2, {{u"kv_mount"_s, u"team"_s}}, lax, 0)}), {});
        row("caught by a strict one",
            world({rule(1, inKv, strict),
                   rule(3, {{u"secret_ref_prefix"_s, u"shop/"_s}}, strict, 50),
                   rule(2, {}, lax, 0)}),
            {});
        row("laxer anyhow",
            world({rule(2, reads, lax, 200), rule(1, inKv, strict), rule(3, {}, strict, 0)}), {});
        LintInput fallback = world({rule(1, inKv, strict)});
        fallback.workflows[1].isDefault = true;
        row("to the default workflow", fallback, {u"lax_when_left_out:1"_s});
        LintInput claimed = world({rule(1, inKv, strict), rule(2, {}, lax, 0)});
        claimed.environments[1].targets = {
            {.providerType = u"vault"_s, .kvMount = u"kv"_s, .secretRefPrefix = u"shop/"_s}};
        row("claimed with the mount, so it must be named", claimed, {});
        claimed.environments[1].targets = {
            {.providerType = u"vault"_s, .secretRefPrefix = u"shop/"_s}};
        row("claimed without the mount", claimed, found);
    }

    void reportsWeakerRuleReachableByOmittingMount() { reportsExpectedFindings(); }

    void lintTreatsAliasAsTheStoreItRefersTo()
    {
        const Selector former{{u"cluster_name"_s, u"prod"_s}};
        LintInput input =
            world({rule(1, {{u"cluster_name"_s, u"eu"_s}}, lax, 200), rule(2, former, strict)});
        input.voters = {voter(1, former), voter(2, former)};
        input.stores = {sb::test::storeNamed({u"eu"_s, u"prod"_s})};
        QCOMPARE(found(input), QStringList{u"shadowed:2>1"_s});
        input.stores.push_back(sb::test::storeNamed({u"prod"_s}, u"file"_s));
        QCOMPARE(found(input), QStringList());
    }

    void shadowingDependsOnExistingStoresAndTargets()
    {
        const Selector folder{{u"secret_ref_prefix"_s, u"prod/"_s}};
        const Selector production{{u"environment_type"_s, u"prod"_s}};
        const auto inEu = [](std::vector<Policy> policies) {
            LintInput input = typedWorld(std::move(policies));
            input.stores = {sb::test::storeNamed({u"eu"_s})};
            return input;
        };
        LintInput input = inEu({rule(1, production, strict), rule(2, folder, strict)});
        QCOMPARE(found(input), QStringList{u"shadowed:2>1"_s});
        input.stores.push_back(sb::test::storeNamed({u"eu"_s}, u"file"_s));
        QCOMPARE(found(input), QStringList());
        input = inEu({rule(1, prod, strict), rule(2, production, strict)});
        input.environments[1].targets[0].secretRefPrefix.clear();
        QCOMPARE(found(input), QStringList());
        // These two wait for a later environment and a later store.
        QCOMPARE(found(inEu({rule(1, folder, strict), rule(2, production, strict)})),
                 QStringList());
        QCOMPARE(found(inEu({rule(1, vault, strict), rule(2, {}, lax)})), QStringList());
    }

    void reportsApproverShortageInOneEnvironment()
    {
        LintInput input = world({rule(1, {{u"environment_type"_s, u"other"_s}}, lax)});
        input.voters = {voter(1, dev)};
        QVERIFY(findLocalShortages(sb::test::withClaims(input))
                    .at(0)
                    .detail.contains(u"in “shop/prod”, where"));
    }

    void approversOfDifferentEnvironmentsAreNotCombinedForQuorum()
    {
        LintInput input = typedWorld({rule(1, {}, strict)});
        input.voters = {voter(1, dev), voter(2, prod)};
        QCOMPARE(found(input), QStringList{u"quorum_too_large:1"_s});
        input.voters.push_back(voter(3, prod));
        QCOMPARE(found(input), QStringList());
        QVERIFY(findLocalShortages(sb::test::withClaims(input))
                    .at(0)
                    .detail.contains(u"for secrets without an environment"));
    }

    void reportsFindingsForEnvironmentTypes_data()
    {
        QTest::addColumn<LintInput>("input");
        QTest::addColumn<QStringList>("expected");
        const auto row = [](const char *what, const LintInput &input, const QStringList &expected) {
            QTest::newRow(what) << input << expected;
        };
        const Selector production{{u"environment_type"_s, u"prod"_s}};
        const Selector development{{u"environment_type"_s, u"dev"_s}};
        const Policy all = rule(9, {}, lax, 0);
        const QStringList bare{u"lax_by_environment:9"_s};
        row("only the default", typedWorld({all}), bare);
        row("no policy at all", typedWorld({}), {u"lax_by_environment:"_s});
        row("by type", typedWorld({rule(1, production, strict), all}), {});
        row("by name", typedWorld({rule(1, prod, strict), all}), {});
        row("the default on purpose", typedWorld({rule(1, production, lax), all}), {});
        row("all get another workflow", typedWorld({rule(9, {}, strict, 0)}), {});
        row("for other secrets", typedWorld({rule(1, app, strict), all}), bare);
        row("for other environments", typedWorld({rule(1, development, strict), all}), bare);
        row("behind the default", typedWorld({rule(1, production, strict, -1), all}),
            QStringList{u"shadowed:1>9"_s} + bare);
        LintInput longer = typedWorld({rule(1, production, strict), all});
        longer.workflows[0].maxAccessSeconds = 3600;
        row("only its own secrets get the access of production", longer, {});
        LintInput archived = typedWorld({all});
        archived.projects[0].status = ProjectStatus::Archived;
        row("archived", archived, {});
        row("no environment has the type", world({rule(1, production, strict)}),
            {u"never_matches:1"_s});
        row("a name within the type",
            typedWorld({rule(1, production, strict, 200), rule(2, prod, strict)}),
            {u"shadowed:2>1"_s});
        const Selector shop{{u"project_id"_s, project.toString(QUuid::WithoutBraces)}};
        const QStringList hidden{u"shadowed:2>1"_s};
        row("an older one for the project",
            typedWorld({rule(1, shop, lax), rule(2, production, strict)}), hidden);
        row("a higher one for all reads",
            typedWorld({rule(1, reads, lax, 200), rule(2, production, strict)}), hidden);
        row("production comes first",
            typedWorld({rule(1, shop, lax), rule(2, production, strict, 200)}), {});
        row("the older one is as strict",
            typedWorld({rule(1, shop, strict), rule(2, production, strict)}), {});
        row("the older one is for other secrets",
            typedWorld({rule(1, app, lax), rule(2, production, strict)}), {});
        const Selector productionReads{{u"environment_type"_s, u"prod"_s}, {u"type"_s, u"read"_s}};
        row("an exception on purpose",
            typedWorld({rule(1, productionReads, lax, 200), rule(2, production, strict)}), {});
        row("an exception by age alone",
            typedWorld({rule(1, productionReads, lax), rule(2, production, strict)}), hidden);
        row("another has taken the common requests",
            typedWorld({rule(3, productionReads, strict, 300), rule(1, reads, lax, 200),
                        rule(2, production, strict)}),
            {});
        LintInput unclaimed = typedWorld({rule(1, production, strict), rule(2, development, lax)});
        row("production has targets", unclaimed, {});
        unclaimed.environments[1].targets.clear();
        row("production has no targets", unclaimed, {u"never_matches:1"_s});
        LintInput voters = typedWorld({rule(1, prod, strict)});
        voters.voters = {voter(1), voter(2, production)};
        row("a voter for the type", voters, {});
        voters.voters = {voter(1), voter(2, development)};
        row("a voter for another type", voters, {u"quorum_too_large:1"_s});
        voters.policies = {rule(1, production, strict)};
        voters.voters = {voter(1), voter(2, dev)};
        row("a voter for an environment of another type", voters, {u"quorum_too_large:1"_s});
    }

    void reportsFindingsForEnvironmentTypes() { reportsExpectedFindings(); }

    void findingListsProductionEnvironmentsWithoutPolicy()
    {
        LintInput input = typedWorld({});
        for (int number = 10; number < 31; ++number)
            input.environments.push_back(
                environmentFor(u"live%1"_s.arg(number), EnvironmentType::Prod));
        const QString detail = lintPolicies(sb::test::withClaims(input)).at(0).detail;
        QVERIFY2(detail.contains(u"in “shop/live10”, “shop/live11”, "_s), qPrintable(detail));
        QVERIFY2(detail.contains(u"“shop/live29” and 2 more,"_s), qPrintable(detail));
    }

    void reportsProductionRuleOverriddenByWeakerPolicy()
    {
        const LintInput input = typedWorld(
            {rule(1, reads, lax), rule(2, {{u"environment_type"_s, u"prod"_s}}, strict)});
        const std::vector<LintFinding> findings = lintPolicies(sb::test::withClaims(input));
        QCOMPARE(findings.size(), 1U);
        const QString detail = findings.front().detail;
        QVERIFY2(detail.contains(u"“shop/prod”"_s) && detail.contains(u"above 100"_s),
                 qPrintable(detail));
        QCOMPARE(findings.front().summary, u"This rule does not apply in “shop/prod”."_s);
        QVERIFY(findings.front().isOtherWeaker);
    }

    void aConditionIsSuggestedOnlyIfItResolvesTheFinding()
    {
        const Selector production{{u"environment_type"_s, u"prod"_s}};
        const auto findingsFor = [&](const Selector &selector, int priority) {
            return lintPolicies(sb::test::withClaims(
                typedWorld({rule(1, selector, lax, priority), rule(2, production, strict)})));
        };
        Selector folder{{u"secret_ref_prefix"_s, u"prod/a/"_s}};
        QCOMPARE(findingsFor(folder, 101).at(0).suggestedCondition, production);
        // The condition doesn't resolve a tie, and would take other secrets from a broader rule.
        QVERIFY(findingsFor(folder, 100).at(0).suggestedCondition.empty());
        QVERIFY(findingsFor(reads, 101).at(0).suggestedCondition.empty());
        QVERIFY(
            findingsFor({{u"secret_ref_prefix"_s, u"p"_s}}, 101).at(1).suggestedCondition.empty());
        folder.insert(production.begin(), production.end());
        QVERIFY(findingsFor(folder, 101).empty());
    }

    void reportsExpectedFindings()
    {
        QFETCH(const LintInput, input);
        QFETCH(const QStringList, expected);
        QCOMPARE(found(input), expected);
        for (const LintFinding &finding : lintPolicies(sb::test::withClaims(input)))
            QVERIFY(!finding.detail.isEmpty());
    }

    /// The findings do not depend on the order of the policies.
    void findingsDoNotDependOnPolicyOrder()
    {
        LintInput input = world({rule(1, {}, strict, 200), rule(2, app, strict),
                                 rule(3, {{u"secret_ref_prefix"_s, u"x"_s}}, many, 300)});
        const QStringList expected = found(input);
        std::reverse(input.policies.begin(), input.policies.end());
        QCOMPARE(found(input), expected);
        QCOMPARE(expected, (QStringList{u"prefix_without_slash:3"_s, u"quorum_too_large:3"_s,
                                        u"shadowed:2>1"_s}));
    }
};

QTEST_GUILESS_MAIN(TestPolicyLint)
#include "tst_policy_lint.moc"
