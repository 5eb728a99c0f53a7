// Which differences between a store and the server's knowledge count as changes outside.
#include "tests/support/broker/secret_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PlayedAgent;
using test::SecretFixture;
using test::secretWith;

class TestOutsideChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void cleanup()
    {
        m_agent.reset();
        m_fixture.reset();
    }

    void discoveryDetectsChangedNewAndDeletedSecrets();
    void nextRequestWarnsAboutOutsideChange();
    void unexpectedVersionFoundByPatchIsFlaggedAsOutsideChange();
    void changesMadeThroughBrokerAreNotFlagged();
    void listingConcurrentWithWriteIsNotFlagged();
    void outdatedListingIsIgnored();
    void newVersionAfterUnknownWriteOutcomeIsNotFlagged();
    void detectionCanBeDisabledPerSecret();
    void switchingDefaultMountIsNotFlaggedAsOutsideChange();
    void staleListingWithoutClaimIdIsNotFlagged();
    void recreatingDeletedSecretThroughBrokerIsNotFlagged();
    void staleGoogleListingIsIgnoredForAFewHours();
    void differentCreationTimeCountsAsNewVersion();

private:
    /// Returns such as "changed shop/db, gone shop/web".
    QString noticed()
    {
        return m_fixture->value("SELECT coalesce(string_agg((e.metadata ->> 'kind') || ' ' || "
                                "s.secret_ref, ', ' ORDER BY s.secret_ref), '') "
                                "FROM audit_events e JOIN secrets s ON e.resource = 'secret:' || "
                                "s.id WHERE e.action = 'secret.changed_outside'");
    }

    static QJsonObject patch() { return SecretFixture::patchOf(u"shop/db"_s, {u"K"_s}); }

    std::unique_ptr<SecretFixture> m_fixture;
    std::unique_ptr<PlayedAgent> m_agent;
};

void TestOutsideChanges::init()
{
    m_fixture = std::make_unique<SecretFixture>();
    m_agent = std::make_unique<PlayedAgent>(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s));
    m_fixture->watchShop({{u"outside_changes"_s, true}});
    m_agent->discover({{u"shop/db"_s, 1}});
    QCOMPARE(noticed(), QString());
}

void TestOutsideChanges::discoveryDetectsChangedNewAndDeletedSecrets()
{
    m_agent->discover({{u"shop/db"_s, 2}, {u"shop/web"_s, 1}, {u"unwatched/db"_s, 1}});
    QCOMPARE(noticed(), u"changed shop/db, appeared shop/web"_s);
    QCOMPARE(m_fixture->listed(u"changed_outside=true"_s),
             (QStringList{u"shop/db"_s, u"shop/web"_s}));
    m_agent->discover({{u"shop/db"_s, 2}, {u"unwatched/db"_s, 2}});
    m_agent->discover({{u"shop/db"_s, 2}});
    const QJsonValue history =
        m_fixture->read(u"/secrets/%1/history"_s.arg(m_fixture->secretId(u"shop/web"_s)));
    QCOMPARE(test::eachOf(history, u"kind"_s),
             (QStringList{u"changed_outside"_s, u"changed_outside"_s}));
    QVERIFY(history[0]["text"_L1].toString().contains("deleted outside"_L1));
    QCOMPARE(m_fixture->count("outside_changes"), 3);
}

void TestOutsideChanges::nextRequestWarnsAboutOutsideChange()
{
    const auto warnsOf = [&](const QJsonObject &request) {
        return test::textsOf(request["warnings"_L1]).contains(u"changed_outside"_s);
    };
    m_agent->discover({{u"shop/db"_s, 2}});
    QVERIFY(warnsOf(m_fixture->submit(patch())));
    m_fixture->change(*m_agent, patch(), secretWith(2, {u"K"_s}), secretWith(3, {u"K"_s}));
    QVERIFY(!warnsOf(m_fixture->submit(patch())));
}

void TestOutsideChanges::unexpectedVersionFoundByPatchIsFlaggedAsOutsideChange()
{
    m_fixture->change(*m_agent, patch(), secretWith(2, {u"K"_s}), secretWith(3, {u"K"_s}));
    m_agent->discover({{u"shop/db"_s, 3}});
    QCOMPARE(noticed(), u"changed shop/db"_s);
}

void TestOutsideChanges::changesMadeThroughBrokerAreNotFlagged()
{
    m_fixture->change(*m_agent, patch(), secretWith(1, {u"K"_s}), secretWith(2, {u"K"_s}));
    m_fixture->change(*m_agent, SecretFixture::patchOf(u"shop/new"_s, {u"K"_s}), test::noSecret(),
                      secretWith(1, {u"K"_s}));
    m_agent->discover({{u"shop/db"_s, 2}, {u"shop/new"_s, 1}});
    // The oldest agents tell no version.
    m_fixture->submitApproved(patch());
    m_agent->complete(m_agent->claim(u"patch"_s));
    m_agent->discover({{u"shop/db"_s, 3}, {u"shop/new"_s, 1}});
    QCOMPARE(noticed(), QString());
    m_agent->discover({{u"shop/db"_s, 4}, {u"shop/new"_s, 1}});
    QCOMPARE(noticed(), u"changed shop/db"_s);
}

void TestOutsideChanges::listingConcurrentWithWriteIsNotFlagged()
{
    m_fixture->submitApproved(patch());
    const QJsonObject write = m_agent->claim(u"patch"_s);
    m_agent->discover({{u"shop/db"_s, 2}});
    const QJsonObject before = m_agent->beginDiscovery();
    m_agent->write(write, secretWith(1, {u"K"_s}), secretWith(2, {u"K"_s}));
    m_fixture->change(*m_agent, SecretFixture::patchOf(u"shop/new"_s, {u"K"_s}), test::noSecret(),
                      secretWith(1, {u"K"_s}));
    m_agent->list(before, {{u"shop/db"_s, 1}});
    m_agent->complete(before);
    QCOMPARE(m_fixture->listed(u"status=missing"_s), QStringList());
    m_agent->discover({{u"shop/db"_s, 2}, {u"shop/new"_s, 1}});
    QCOMPARE(noticed(), QString());
}

void TestOutsideChanges::outdatedListingIsIgnored()
{
    PlayedAgent slow(*m_fixture, test::servedVault(u"eu"_s, u"secret"_s));
    const QJsonObject older = slow.beginDiscovery();
    m_agent->discover({{u"shop/db"_s, 2}, {u"shop/web"_s, 1}});
    slow.list(older, {{u"shop/db"_s, 1}});
    slow.complete(older);
    m_agent->discover({{u"shop/db"_s, 2}, {u"shop/web"_s, 1}});
    QCOMPARE(noticed(), u"changed shop/db, appeared shop/web"_s);
}

void TestOutsideChanges::newVersionAfterUnknownWriteOutcomeIsNotFlagged()
{
    const QString id = m_fixture->submitApproved(patch());
    const QJsonObject job = m_agent->claim(u"patch"_s);
    QCOMPARE(m_agent->call(job, u"write"_s, {{u"version"_s, u"1"_s}}).status, 204);
    m_agent->fail(job, u"Vault did not answer."_s);
    QCOMPARE(m_fixture->request(id).value("outcome"_L1).toString(), u"unknown"_s);
    m_agent->discover({{u"shop/db"_s, 2}});
    QCOMPARE(noticed(), QString());
    m_agent->discover({{u"shop/db"_s, 3}});
    QCOMPARE(noticed(), u"changed shop/db"_s);
}

void TestOutsideChanges::detectionCanBeDisabledPerSecret()
{
    const QString path = u"/secrets/%1/watch"_s.arg(m_fixture->secretId(u"shop/db"_s));
    QCOMPARE(m_fixture->send("PUT", path, {{u"outside_changes"_s, false}}).status, 200);
    m_agent->discover({{u"shop/db"_s, 2}});
    QCOMPARE(m_fixture->send("PUT", path, {{u"outside_changes"_s, true}}).status, 200);
    m_agent->discover({{u"shop/db"_s, 2}});
    QCOMPARE(noticed(), QString());
    m_agent->discover({{u"shop/db"_s, 3}});
    QCOMPARE(noticed(), u"changed shop/db"_s);
}

void TestOutsideChanges::switchingDefaultMountIsNotFlaggedAsOutsideChange()
{
    m_agent->serve(test::servedVault(u"eu"_s, u"hr"_s));
    m_agent->discover({{u"shop/pay"_s, 1}}, {{u"provider_config"_s, QJsonObject()}});
    QCOMPARE(noticed(), QString());
    QCOMPARE(m_fixture->listed(u"status=missing"_s), QStringList());
    QCOMPARE(m_fixture->value("SELECT kv_mount FROM secrets WHERE secret_ref = 'shop/pay'"),
             u"hr"_s);
}

void TestOutsideChanges::staleListingWithoutClaimIdIsNotFlagged()
{
    const QJsonObject first = m_agent->beginDiscovery();
    const QJsonObject second = m_agent->beginDiscovery();
    m_fixture->change(*m_agent, patch(), secretWith(1, {u"K"_s}), secretWith(2, {u"K"_s}));
    m_agent->list({}, {{u"shop/db"_s, 1}});
    m_agent->complete(first);
    m_agent->complete(second);
    m_agent->discover({{u"shop/db"_s, 2}});
    QCOMPARE(noticed(), QString());
}

void TestOutsideChanges::recreatingDeletedSecretThroughBrokerIsNotFlagged()
{
    m_agent->discover({});
    m_fixture->submitApproved(patch());
    const QJsonObject job = m_agent->claim(u"patch"_s);
    QCOMPARE(m_agent->call(job, u"write"_s, {{u"version"_s, u"1"_s}}).status, 204);
    m_agent->complete(job, {{u"version_before"_s, u"1"_s}, {u"version_after"_s, u"2"_s}});
    QCOMPARE(noticed(), u"gone shop/db"_s);
}

void TestOutsideChanges::staleGoogleListingIsIgnoredForAFewHours()
{
    PlayedAgent google(*m_fixture,
                       {{u"provider_type"_s, u"gcp-sm"_s}, {u"cluster_name"_s, u"us"_s}});
    google.discover({{u"db"_s, 2}, {u"new"_s, 1}});
    const auto knownAfter = [&](const QByteArray &time) {
        m_fixture->sql("UPDATE secrets SET known_until = now() - interval '" + time + "'");
        google.discover({{u"db"_s, 1}});
        return m_fixture->value(
            "SELECT string_agg(status || ' ' || version, ', ' ORDER BY secret_ref) FROM secrets "
            "WHERE provider_type = 'gcp-sm'");
    };
    QCOMPARE(knownAfter("2 hours"), u"present 2, present 1"_s);
    QCOMPARE(knownAfter("4 hours"), u"present 1, missing 1"_s);
}

void TestOutsideChanges::differentCreationTimeCountsAsNewVersion()
{
    const auto list = [&](const QString &version, const QJsonValue &time) {
        const QJsonObject item{{u"secret_ref"_s, u"shop/db"_s},
                               {u"version"_s, version},
                               {u"version_created_at"_s, time}};
        m_agent->discover({}, {{u"items"_s, QJsonArray{item}}});
        return m_fixture->count("outside_changes");
    };
    QCOMPARE(list(u"1"_s, u"2025-01-01T00:00:00.123456Z"_s), 0);
    // An agent of an earlier release.
    QCOMPARE(list(u"1"_s, QJsonValue::Null), 0);
    QCOMPARE(list(u"1"_s, u"2025-01-01T00:00:00.123456Z"_s), 0);
    QCOMPARE(list(u"1"_s, u"2025-02-01T00:00:00Z"_s), 1);
    // Azure, for two versions of one second.
    QCOMPARE(list({}, u"2025-03-01T00:00:00Z"_s), 2);
    QCOMPARE(list({}, u"2025-03-01T00:00:00Z"_s), 2);
    QJsonObject before = secretWith(1, {u"K"_s});
    before.insert(u"version_created_at"_s, u"2025-04-01T00:00:00Z"_s);
    m_fixture->change(*m_agent, patch(), before, secretWith(2, {u"K"_s}));
    QCOMPARE(list(u"2"_s, u"2025-05-01T00:00:00Z"_s), 3);
}

QTEST_GUILESS_MAIN(TestOutsideChanges)
#include "tst_outside_changes.moc"
