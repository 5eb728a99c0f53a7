#include "server/projects/environment_match.h"
#include "tests/support/cpu_time.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::api;
using namespace sb::domain;

namespace {

const QUuid pay(u"00000000-0000-4000-8000-00000000000a"_s);
const QUuid shop(u"00000000-0000-4000-8000-00000000000b"_s);

std::optional<QString> given(const QString &text)
{
    return text.isNull() ? std::nullopt : std::optional(text);
}

EnvironmentTarget target(const QString &prefix, const QString &cluster = {},
                         const QString &mount = {})
{
    return {u"vault"_s, given(cluster), given(mount), prefix};
}

bool isCalled(const QString &sent, const QString &stored)
{
    return checkExpectedOwner({.environment = sent}, {.environment = stored, .isOwned = true})
        .has_value();
}

Location location(const QString &ref, const QString &cluster = {}, const QString &mount = {})
{
    return {u"vault"_s, given(cluster), given(mount), ref};
}

const std::vector<EnvironmentClaim> claims{
    {pay, u"any"_s, target(u""_s)},
    {pay, u"dev"_s, target(u"pay/"_s)},
    {pay, u"prod"_s, target(u"pay/prod/"_s)},
    {shop, u"cluster"_s, target(u"shop/"_s, u"eu"_s)},
    {shop, u"mount"_s, target(u"shop/"_s, {}, u"kv"_s)},
    {shop, u"both"_s, target(u"shop/"_s, u"eu"_s, u"kv2"_s)},
};

} // namespace

Q_DECLARE_METATYPE(Location)
Q_DECLARE_METATYPE(std::vector<EnvironmentClaim>)

class TestEnvironmentMatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void mostSpecificTargetWins_data()
    {
        QTest::addColumn<QString>("ref");
        QTest::addColumn<QString>("cluster");
        QTest::addColumn<QString>("mount");
        QTest::addColumn<QString>("winner");
        const auto row = [](const char *what, const QString &ref, const QString &cluster,
                            const QString &mount, const QString &winner) {
            QTest::newRow(what) << ref << cluster << mount << winner;
        };
        row("longest prefix", u"pay/prod/db"_s, {}, {}, u"prod"_s);
        row("shorter prefix", u"pay/test/db"_s, {}, {}, u"dev"_s);
        row("prefix is text", u"pay/production"_s, {}, {}, u"dev"_s);
        row("empty prefix", u"other"_s, {}, {}, u"any"_s);
        row("case matters", u"PAY/prod/db"_s, {}, {}, u"any"_s);
        row("unnamed cluster matches every cluster", u"pay/x"_s, u"us"_s, u"m"_s, u"dev"_s);
        row("named cluster does not match unset", u"shop/x"_s, {}, {}, u"any"_s);
        row("named cluster", u"shop/x"_s, u"eu"_s, {}, u"cluster"_s);
        row("other cluster", u"shop/x"_s, u"us"_s, {}, u"any"_s);
        row("named mount", u"shop/x"_s, u"us"_s, u"kv"_s, u"mount"_s);
        row("cluster before mount", u"shop/x"_s, u"eu"_s, u"kv"_s, u"cluster"_s);
        row("both named", u"shop/x"_s, u"eu"_s, u"kv2"_s, u"both"_s);
    }

    void mostSpecificTargetWins()
    {
        QFETCH(QString, ref);
        QFETCH(QString, cluster);
        QFETCH(QString, mount);
        for (const bool reversed : {false, true}) {
            auto ordered = claims;
            if (reversed)
                std::reverse(ordered.begin(), ordered.end());
            const auto *winner = winningClaim(ordered, location(ref, cluster, mount));
            QVERIFY(winner);
            QTEST(winner->environment, "winner");
        }
    }

    void targetDoesNotMatchSecretOfAnotherProviderType()
    {
        QVERIFY(!winningClaim(claims, {.providerType = u"file"_s, .effectiveRef = u"pay/x"_s}));
        QVERIFY(!winningClaim({}, location(u"pay/x"_s)));
    }

    void specifiedProjectAndEnvironmentMustMatchTargets_data()
    {
        QTest::addColumn<QUuid>("project");
        QTest::addColumn<QString>("environment");
        QTest::addColumn<QStringList>("pointers");
        const QString none;
        QTest::newRow("both absent") << QUuid() << none << QStringList{};
        QTest::newRow("both agree") << pay << u"prod"_s << QStringList{};
        QTest::newRow("project agrees") << pay << none << QStringList{};
        QTest::newRow("environment agrees") << QUuid() << u"prod"_s << QStringList{};
        QTest::newRow("other project") << shop << u"prod"_s << QStringList{u"/project_id"_s};
        QTest::newRow("other project alone") << shop << none << QStringList{u"/project_id"_s};
        QTest::newRow("other environment") << pay << u"dev"_s << QStringList{u"/environment"_s};
        QTest::newRow("other environment alone")
            << QUuid() << u"dev"_s << QStringList{u"/environment"_s};
        QTest::newRow("empty environment") << pay << u""_s << QStringList{u"/environment"_s};
        QTest::newRow("case matters") << pay << u"Prod"_s << QStringList{u"/environment"_s};
        QTest::newRow("both other")
            << shop << u"dev"_s << QStringList{u"/project_id"_s, u"/environment"_s};
    }

    void specifiedProjectAndEnvironmentMustMatchTargets()
    {
        QFETCH(QUuid, project);
        QFETCH(QString, environment);
        QFETCH(QStringList, pointers);
        const ProjectEnvironment sent{project.isNull() ? std::nullopt : std::optional(project),
                                      given(environment)};
        const auto checked = checkExpectedOwner(
            sent, claimedPlace({.location = location(u"pay/prod/db"_s)}, claims));
        QCOMPARE(checked.has_value(), pointers.isEmpty());
        if (checked)
            return;
        QCOMPARE(checked.error().code, sb::core::ErrorCode::EnvironmentMismatch);
        QStringList reported;
        for (const auto &detail : checked.error().details)
            reported += detail.pointer;
        QCOMPARE(reported, pointers);
    }

    void rejectsAnyProjectOrEnvironmentIfNoTargetMatches()
    {
        const ScopeTarget unclaimed{.location = location(u"a"_s)};
        QVERIFY(checkExpectedOwner({}, unclaimed));
        for (const ProjectEnvironment &sent :
             {ProjectEnvironment{shop}, ProjectEnvironment{shop, u"x"_s},
              ProjectEnvironment{.environment = u"x"_s}}) {
            const auto checked = checkExpectedOwner(sent, unclaimed);
            QVERIFY(!checked);
            QCOMPARE(checked.error().code, sb::core::ErrorCode::EnvironmentMismatch);
        }
    }

    void requiresClusterOrMountWhenEnvironmentIsAmbiguous_data()
    {
        QTest::addColumn<std::vector<EnvironmentClaim>>("given");
        QTest::addColumn<Location>("where");
        QTest::addColumn<QStringList>("pointers");
        const auto row = [](const char *what, const std::vector<EnvironmentClaim> &all,
                            const Location &where, const QStringList &pointers) {
            QTest::newRow(what) << all << where << pointers;
        };
        const QString cluster = u"/cluster_name"_s;
        const QString mount = u"/target_provider_config/kvMount"_s;
        const EnvironmentClaim inEu{shop, u"prod"_s, target(u"shop/"_s, u"eu"_s)};
        const EnvironmentClaim onKv{shop, u"prod"_s, target(u"shop/"_s, {}, u"kv"_s)};
        const EnvironmentClaim both{shop, u"prod"_s, target(u"shop/"_s, u"eu"_s, u"kv"_s)};
        const EnvironmentClaim wider{shop, u"dev"_s, target(u"shop/"_s)};
        const EnvironmentClaim longer{shop, u"dev"_s, target(u"shop/test/"_s)};
        row("cluster left out", {inEu}, location(u"shop/new"_s), {cluster});
        row("mount left out", {onKv}, location(u"shop/new"_s), {mount});
        row("both left out", {both}, location(u"shop/new"_s), {cluster, mount});
        row("only the mount left out", {both}, location(u"shop/new"_s, u"eu"_s), {mount});
        row("other cluster, mount left out", {both}, location(u"shop/new"_s, u"us"_s), {});
        row("several claims", {inEu, onKv}, location(u"shop/new"_s), {cluster, mount});
        row("a wider claim is no way out", {wider, inEu}, location(u"shop/new"_s), {cluster});
        row("a longer prefix wins anyhow", {longer, inEu}, location(u"shop/test/db"_s), {});
        row("other ref", {inEu}, location(u"pay/new"_s), {});
        row("named", {inEu}, location(u"shop/new"_s, u"us"_s), {});
        row("file has no mount", {onKv}, {.providerType = u"file"_s, .effectiveRef = u"shop/a"_s},
            {});
    }

    void requiresClusterOrMountWhenEnvironmentIsAmbiguous()
    {
        QFETCH(const std::vector<EnvironmentClaim>, given);
        QFETCH(const Location, where);
        QFETCH(const QStringList, pointers);
        const auto checked = checkUnambiguous(where, given);
        QCOMPARE(checked.has_value(), pointers.isEmpty());
        if (checked)
            return;
        QCOMPARE(checked.error().code, sb::core::ErrorCode::ClusterAmbiguous);
        QStringList reported;
        for (const auto &detail : checked.error().details)
            reported += detail.pointer;
        QCOMPARE(reported, pointers);
    }

    void listsEveryEnvironmentThatLocationCouldBelongTo()
    {
        using enum sb::api::EnvironmentType;
        const std::vector<EnvironmentClaim> all{
            {shop, u"dev"_s, target(u"shop/"_s), Dev},
            {shop, u"prod"_s, target(u"shop/"_s, u"eu"_s), Prod}};
        const Location open = location(u"shop/new"_s);
        QCOMPARE(candidatePlaces(open, all),
                 (std::vector<ScopeTarget>{
                     {shop, u"dev"_s, open, true, Dev},
                     {shop, u"prod"_s, location(u"shop/new"_s, u"eu"_s), true, Prod}}));
        const Location named = location(u"shop/new"_s, u"eu"_s);
        QCOMPARE(candidatePlaces(named, all),
                 (std::vector<ScopeTarget>{{shop, u"prod"_s, named, true, Prod}}));
        QCOMPARE(candidatePlaces(open, {}), (std::vector<ScopeTarget>{{.location = open}}));
    }

    void manyCombiningMarksDoNotSlowDownMatching()
    {
        const QString marks = u'a' + QString(4000, u'\u0301') + QString(4000, u'\u0316');
        const auto match = [](const QString &sent) { return isCalled(sent, u"prod"_s); };
        QVERIFY(!match(marks));
        QCOMPARE_LT(sb::test::relativeCost(marks, match), 20);
    }

    void nameMatchesEvenWithLongestUnicodeDecomposition()
    {
        QVERIFY(isCalled(u"\u03b1\u0313\u0300\u0345"_s, u"\u1f82"_s));
    }
};

QTEST_APPLESS_MAIN(TestEnvironmentMatch)
#include "tst_environment_match.moc"
