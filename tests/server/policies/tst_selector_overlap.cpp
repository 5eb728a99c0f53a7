#include "server/policies/selector_overlap.h"
#include "tests/server/policies/rule_sets.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::api;
using namespace sb::domain;

Q_DECLARE_METATYPE(Selector)
Q_DECLARE_METATYPE(std::vector<Environment>)

namespace {

const QUuid active = QUuid(u"00000000-0000-4000-8000-000000000001"_s);
const QUuid archived = QUuid(u"00000000-0000-4000-8000-000000000002"_s);
const QString activeId = active.toString(QUuid::WithoutBraces);
const QString archivedId = archived.toString(QUuid::WithoutBraces);

std::vector<Project> projects()
{
    return {{.id = active, .name = u"shop"_s},
            {.id = archived, .name = u"old"_s, .status = ProjectStatus::Archived}};
}

std::vector<Environment> environments()
{
    return {{.projectId = active, .name = u"dev"_s},
            {.projectId = active,
             .name = u"prod"_s,
             .targets = {{.providerType = u"vault"_s, .secretRefPrefix = u"prod/"_s}}},
            {.projectId = archived, .name = u"uat"_s}};
}

} // namespace

class TestSelectorOverlap : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void broaderSelectorCoversNarrowerOne_data()
    {
        QTest::addColumn<Selector>("whole");
        QTest::addColumn<Selector>("part");
        QTest::addColumn<bool>("covered");
        const auto row = [](const char *what, const Selector &whole, const Selector &part,
                            bool covered) { QTest::newRow(what) << whole << part << covered; };
        const Selector vault{{u"provider_type"_s, u"vault"_s}};
        row("everything", {}, {{u"type"_s, u"read"_s}}, true);
        row("everything by everything", {}, {}, true);
        row("more by less", vault, {}, false);
        row("same", vault, vault, true);
        row("other", vault, {{u"provider_type"_s, u"file"_s}}, false);
        row("narrower", vault, {{u"provider_type"_s, u"vault"_s}, {u"type"_s, u"read"_s}}, true);
        row("prefix of prefix", {{u"secret_ref_prefix"_s, u"a/"_s}},
            {{u"secret_ref_prefix"_s, u"a/b"_s}}, true);
        row("longer prefix", {{u"secret_ref_prefix"_s, u"a/b"_s}},
            {{u"secret_ref_prefix"_s, u"a/"_s}}, false);
        row("a mount is vault's", vault, {{u"kv_mount"_s, u"kv"_s}}, true);
        row("empty rule", {{u"environment"_s, u""_s}}, {{u"environment"_s, u""_s}}, false);
    }

    void broaderSelectorCoversNarrowerOne()
    {
        QFETCH(const Selector, whole);
        QFETCH(const Selector, part);
        QFETCH(const bool, covered);
        QCOMPARE(sb::domain::covers(whole, part), covered);
    }

    /// A selector without a mount matches every mount. A scope without a mount does not.
    void mountSelectorOverlapsVaultButNotFileStore()
    {
        const Selector vault{{u"provider_type"_s, u"vault"_s}};
        const Selector mount{{u"kv_mount"_s, u"kv"_s}};
        QVERIFY(mayOverlap(vault, mount));
        QVERIFY(mayOverlap(mount, vault));
        QVERIFY(!mayOverlap({{u"provider_type"_s, u"file"_s}}, mount));
    }

    void detectsWhetherScopeIntersectsSelector_data()
    {
        QTest::addColumn<Selector>("scope");
        QTest::addColumn<Selector>("selector");
        QTest::addColumn<bool>("meets");
        const auto row = [](const char *what, const Selector &scope, const Selector &selector,
                            bool meets) { QTest::newRow(what) << scope << selector << meets; };
        row("global", {}, {{u"kv_mount"_s, u"kv"_s}}, true);
        row("unrelated keys", {{u"environment"_s, u"prod"_s}}, {{u"type"_s, u"read"_s}}, true);
        row("same", {{u"environment"_s, u"prod"_s}}, {{u"environment"_s, u"prod"_s}}, true);
        row("same, without targets", {{u"environment"_s, u"dev"_s}}, {{u"environment"_s, u"dev"_s}},
            false);
        row("other", {{u"environment"_s, u"dev"_s}}, {{u"environment"_s, u"prod"_s}}, false);
        row("wider prefix", {{u"secret_ref_prefix"_s, u"a/"_s}},
            {{u"secret_ref_prefix"_s, u"a/b/"_s}}, true);
        row("narrower prefix", {{u"secret_ref_prefix"_s, u"a/b/"_s}},
            {{u"secret_ref_prefix"_s, u"a/"_s}}, true);
        row("other prefix", {{u"secret_ref_prefix"_s, u"a/"_s}},
            {{u"secret_ref_prefix"_s, u"b/"_s}}, false);
        row("scope without mount", {{u"provider_type"_s, u"vault"_s}}, {{u"kv_mount"_s, u"kv"_s}},
            false);
        row("scope with mount", {{u"kv_mount"_s, u"kv"_s}}, {{u"kv_mount"_s, u"kv"_s}}, true);
        const Selector prod{{u"environment"_s, u"prod"_s}};
        row("environment with secrets in every mount", prod, {{u"kv_mount"_s, u"kv"_s}}, true);
        row("environment without secrets", {{u"environment"_s, u"dev"_s}},
            {{u"kv_mount"_s, u"kv"_s}}, false);
        row("beside the environment's secrets", prod,
            {{u"kv_mount"_s, u"kv"_s}, {u"secret_ref_prefix"_s, u"web/"_s}}, false);
        row("part of the project's secrets",
            {{u"project_id"_s, activeId}, {u"secret_ref_prefix"_s, u"prod/db/"_s}},
            {{u"kv_mount"_s, u"kv"_s}, {u"secret_ref_prefix"_s, u"prod/"_s}}, true);
        row("another part of them",
            {{u"project_id"_s, activeId}, {u"secret_ref_prefix"_s, u"web/"_s}},
            {{u"kv_mount"_s, u"kv"_s}}, false);
        row("damaged scope", {{u"environment"_s, u""_s}}, {}, false);
    }

    void detectsWhetherScopeIntersectsSelector()
    {
        QFETCH(const Selector, scope);
        QFETCH(const Selector, selector);
        QFETCH(const bool, meets);
        const LintInput rules =
            sb::test::withClaims({{.projects = projects(), .environments = environments()}});
        const PlaceSearch places(rules);
        QCOMPARE(places.isReached(places.areasOf(selector), scope), meets);
    }

    void selectorsThatCanNeverMatchAreDetected_data()
    {
        QTest::addColumn<Selector>("selector");
        QTest::addColumn<bool>("reaches");
        const auto row = [](const char *what, const Selector &selector, bool reaches) {
            QTest::newRow(what) << selector << reaches;
        };
        const auto prefix = [&](const QString &text, bool reaches) {
            row(qPrintable(u"prefix "_s + text), {{u"secret_ref_prefix"_s, text}}, reaches);
        };
        row("everything", {}, true);
        row("project", {{u"project_id"_s, activeId}}, true);
        row("archived project", {{u"project_id"_s, archivedId}}, false);
        row("unknown project", {{u"project_id"_s, u"00000000-0000-4000-8000-00000000000a"_s}},
            false);
        row("environment", {{u"environment"_s, u"dev"_s}}, true);
        row("unknown environment", {{u"environment"_s, u"Dev"_s}}, false);
        row("environment of an archived project", {{u"environment"_s, u"uat"_s}}, false);
        row("environment of another project",
            {{u"project_id"_s, activeId}, {u"environment"_s, u"uat"_s}}, false);
        row("mount", {{u"kv_mount"_s, u"kv"_s}}, true);
        row("mount of file", {{u"kv_mount"_s, u"kv"_s}, {u"provider_type"_s, u"file"_s}}, false);
        row("unknown key", {{u"env"_s, u"dev"_s}}, false);
        row("empty rule", {{u"cluster_name"_s, u""_s}}, false);
        prefix(u"app/"_s, true);
        prefix(u"app"_s, true);
        prefix(u"app/.."_s, true); // Also a prefix of `app/..b`, which is valid.
        // Names in AWS may begin with a slash.
        prefix(u"/app"_s, true);
        prefix(u"app//db"_s, false);
        prefix(u"../app"_s, false);
        prefix(u"app/./db"_s, false);
        prefix(u"app/d?b"_s, true);
        prefix(u"app\\db"_s, true);
        prefix(u"app\ndb"_s, false);
        prefix(QString(1025, u'x'), false);
    }

    /// A secret that an environment claims can be requested only as part of that environment.
    void selectorForAnotherEnvironmentsTargetNeverMatches_data()
    {
        QTest::addColumn<Selector>("selector");
        QTest::addColumn<std::vector<Environment>>("environments");
        QTest::addColumn<bool>("reaches");
        const auto row = [](const char *what, const Selector &selector,
                            const std::vector<Environment> &all,
                            bool reaches) { QTest::newRow(what) << selector << all << reaches; };
        const auto with = [](const QString &environment, const QString &prefix) {
            return Selector{{u"environment"_s, environment}, {u"secret_ref_prefix"_s, prefix}};
        };
        std::vector<Environment> both = environments();
        both[0].targets = {{.providerType = u"vault"_s, .secretRefPrefix = u"sandbox/"_s}};
        const Selector below = with(u"dev"_s, u"prod/db/"_s);
        row("another's prefix", with(u"dev"_s, u"prod/"_s), both, false);
        row("below it", below, both, false);
        row("around it", with(u"dev"_s, u"pro"_s), both, true);
        row("beside it", with(u"dev"_s, u"dev/"_s), both, true);
        row("its own", with(u"prod"_s, u"prod/"_s), both, true);
        row("no environment named", {{u"secret_ref_prefix"_s, u"prod/"_s}}, both, true);
        Selector file = below;
        file.emplace(u"provider_type"_s, u"file"_s);
        row("provider that nobody claims", file, both, true);
        std::vector<Environment> all = both;
        all[0].targets = {{.providerType = u"vault"_s, .secretRefPrefix = u"prod/db/dev/"_s}};
        row("a part is its own", below, all, true);
        all[0].targets = {{.providerType = u"file"_s, .secretRefPrefix = u"x/"_s}};
        row("another provider in use", below, all, true);
        all = both;
        all[1].targets[0].clusterName = u"eu"_s;
        row("claimed in one cluster", below, all, true);
        Selector inEu = below;
        inEu.emplace(u"cluster_name"_s, u"eu"_s);
        row("and asked for in it", inEu, all, false);
        row("by project", {{u"project_id"_s, activeId}, {u"secret_ref_prefix"_s, u"old/"_s}},
            {both[0],
             {.projectId = archived,
              .name = u"uat"_s,
              .targets = {{.providerType = u"vault"_s, .secretRefPrefix = u"old/"_s}}}},
            false);
    }

    void selectorForAnotherEnvironmentsTargetNeverMatches()
    {
        QFETCH(const Selector, selector);
        QFETCH(const std::vector<Environment>, environments);
        QFETCH(const bool, reaches);
        const auto findings =
            lintPolicies(sb::test::withClaims({{.policies = {{.selector = selector}},
                                                .workflows = {Workflow()},
                                                .projects = projects(),
                                                .environments = environments}}));
        QCOMPARE(std::ranges::none_of(
                     findings,
                     [](const LintFinding &one) { return one.code == LintCode::NeverMatches; }),
                 reaches);
    }

    void selectorsThatCanNeverMatchAreDetected()
    {
        QFETCH(const Selector, selector);
        QFETCH(const bool, reaches);
        QCOMPARE(validateSelector(selector, projects(), environments()).isEmpty(), reaches);
    }

    void selectorMatchesTargetsIfAnyOfItsEnvironmentsHasThem()
    {
        QVERIFY(matchesAnyTarget({{u"environment"_s, u"prod"_s}}, environments()));
        QVERIFY(matchesAnyTarget({{u"project_id"_s, activeId}}, environments()));
        QVERIFY(!matchesAnyTarget({{u"environment"_s, u"dev"_s}}, environments()));
        QVERIFY(!matchesAnyTarget({{u"environment"_s, u"nowhere"_s}}, environments()));
    }
};

QTEST_GUILESS_MAIN(TestSelectorOverlap)
#include "tst_selector_overlap.moc"
