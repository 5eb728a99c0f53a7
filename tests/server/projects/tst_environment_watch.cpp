// PUT /environments/{id}/watch.
#include "tests/support/broker/edited_collection.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::EditedCollection;
using test::jsonText;
using test::Reply;

namespace {

const QByteArray everything =
    R"({"max_age_seconds":7776000,"outside_changes":true,)"
    R"("notification_channels":["slack:https://hooks.example.org/T1/token"]})";

} // namespace

class TestEnvironmentWatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void cleanup() { m_fixture.reset(); }

    void omittedFieldsKeepTheirValues();
    void disablingAllSettingsRemovesWatch();
    void revisionIncreasesOnlyIfSettingsChange();
    void badValuesAreRefused();
    void scopedUserConfiguresOnlyOwnEnvironment();
    void channelUrlsAreRedactedExceptForEditors();
    void warnsAboutUndeliverableChannels();
    void dryRunDoesNotSaveWatch();

private:
    Reply put(const QByteArray &body, const QString &who = u"admin"_s,
              const client::HttpHeaders &headers = {})
    {
        return m_fixture->call("PUT", m_path + u"/watch"_s, who, body, headers);
    }

    QJsonValue watch() { return m_fixture->get(m_path, u"admin"_s).object().value("watch"_L1); }

    std::unique_ptr<BrokerFixture> m_fixture;
    QString m_path;
};

void TestEnvironmentWatch::init()
{
    m_fixture = std::make_unique<BrokerFixture>();
    const QJsonValue shop = EditedCollection(*m_fixture, u"/api/v1/projects"_s)
                                .create({{u"name"_s, u"shop"_s}})
                                .value("id"_L1);
    EditedCollection environments(*m_fixture, u"/api/v1/environments"_s);
    m_path =
        environments.pathOf(environments.create({{u"project_id"_s, shop}, {u"name"_s, u"prod"_s}}));
}

void TestEnvironmentWatch::omittedFieldsKeepTheirValues()
{
    QVERIFY(watch().isUndefined());
    QCOMPARE(put(everything).status, 200);
    const Reply reply = put(R"({"notification_channels":["email:Shop@Example.org"]})");
    const QJsonObject expected{
        {u"max_age_seconds"_s, 7776000},
        {u"outside_changes"_s, true},
        {u"notification_channels"_s, QJsonArray{u"email:shop@example.org"_s}}};
    QCOMPARE(reply.object().value("watch"_L1), QJsonValue(expected));
    QCOMPARE(m_fixture->call("PUT", m_path + u"/type"_s, u"admin"_s, R"({"type":"prod"})").status,
             204);
    QCOMPARE(watch(), QJsonValue(expected));
}

void TestEnvironmentWatch::disablingAllSettingsRemovesWatch()
{
    QCOMPARE(put(everything).status, 200);
    // Secrets with a date of their own still come due.
    QCOMPARE(put(R"({"max_age_seconds":0,"outside_changes":false})").status, 200);
    QVERIFY(watch().isObject());
    QCOMPARE(put(R"({"notification_channels":[]})").status, 200);
    QVERIFY(watch().isUndefined());
    QCOMPARE(m_fixture->count("environment_watches"), 0);
}

void TestEnvironmentWatch::revisionIncreasesOnlyIfSettingsChange()
{
    QCOMPARE(put(everything, u"admin"_s, {{"If-Match", "\"1\""}}).header("etag"), "\"2\""_ba);
    QCOMPARE(put(everything).header("etag"), "\"2\""_ba);
    QCOMPARE(put("{}").header("etag"), "\"2\""_ba);
    QCOMPARE(put(R"({"outside_changes":false})", u"admin"_s, {{"If-Match", "\"1\""}}).status, 412);
    QCOMPARE(m_fixture->count("audit_events WHERE action = 'environment.update'"), 1);
}

void TestEnvironmentWatch::badValuesAreRefused()
{
    const std::vector<std::pair<QByteArray, QByteArray>> rows{
        {R"({"max_age_seconds":-1})", "/max_age_seconds"},
        {R"({"max_age_seconds":86399})", "1 day"},
        {R"({"max_age_seconds":3200000000})", "100 years"},
        {R"({"notification_channels":["email:a@example.org","email:approvers"]})",
         "/notification_channels/1"},
        {R"({"notification_channels":["email:requester"]})", "Specify an address"},
        {R"({"notification_channels":["slack:http://example.org/x"]})", "https"},
        {R"({"notification_channels":["slack:https://example.org/…"]})", "redacted"}};
    for (const auto &[body, words] : rows) {
        const Reply reply = put(body);
        QVERIFY2(reply.status == 422 && reply.body.contains(words), reply.body.constData());
    }
    // A misspelt member must not look like success.
    QVERIFY(put(R"({"max_age":86400})").body.contains("/max_age"));
    QVERIFY(watch().isUndefined());
    QCOMPARE(put(R"({"max_age_seconds":86400})").status, 200);
    m_path = u"/api/v1/environments/00000000-0000-4000-8000-00000000000a"_s;
    QCOMPARE(put(everything).status, 404);
}

void TestEnvironmentWatch::scopedUserConfiguresOnlyOwnEnvironment()
{
    m_fixture->sql(R"(INSERT INTO roles (name, permissions) VALUES ('team', '["project.edit"]'))");
    m_fixture->grant(m_fixture->addUser(u"ours"_s), u"team"_s, R"({"environment":"prod"})");
    m_fixture->grant(m_fixture->addUser(u"theirs"_s, {u"developer"_s}), u"team"_s,
                     R"({"environment":"dev"})");
    QCOMPARE(put(everything, u"theirs"_s).status, 403);
    QCOMPARE(put(everything, u"ours"_s).status, 200);
    QVERIFY(m_fixture->get(m_path, u"ours"_s).body.contains("T1/token"));
    QVERIFY(!m_fixture->get(m_path, u"theirs"_s).body.contains("T1/token"));
}

void TestEnvironmentWatch::channelUrlsAreRedactedExceptForEditors()
{
    QCOMPARE(put(everything).status, 200);
    for (const QString &path : {m_path, u"/api/v1/environments"_s}) {
        QVERIFY(m_fixture->get(path, u"admin"_s).body.contains("T1/token"));
        const QByteArray body = m_fixture->get(path, u"developer"_s).body;
        QVERIFY2(body.contains("slack:https://hooks.example.org/…"), body.constData());
    }
    QCOMPARE(put(R"({"notification_channels":["slack:https://hooks.example.org/T1/b"]})").status,
             200);
    QCOMPARE(m_fixture->call("DELETE", m_path, u"admin"_s).status, 204);
    QCOMPARE(m_fixture->count("audit_events WHERE metadata::text LIKE '%hooks.example.org/…%'"), 2);
    QCOMPARE(m_fixture->count("audit_events WHERE metadata::text LIKE '%T1/%'"), 0);
    QCOMPARE(m_fixture->count(
                 R"(audit_events WHERE metadata @> '{"notification_channels_changed": true}')"),
             2);
}

void TestEnvironmentWatch::warnsAboutUndeliverableChannels()
{
    QVERIFY(
        put(R"({"notification_channels":["email:a@example.org"]})").body.contains("SB_SMTP_URL"));
    QVERIFY(!put(everything).body.contains("will not receive notifications"));
    m_fixture->sql("INSERT INTO gone_channels VALUES ('slack:https://hooks.example.org/T1/token')");
    const QByteArray resumed = put("{}").body;
    QVERIFY(resumed.contains("They will now resume"));
    QVERIFY(resumed.contains(R"("channel_resumed")"));
    QCOMPARE(m_fixture->count("gone_channels"), 0);
}

void TestEnvironmentWatch::dryRunDoesNotSaveWatch()
{
    const QJsonObject call{{u"method"_s, u"PUT"_s},
                           {u"path"_s, QString(m_path + u"/watch"_s)},
                           {u"body"_s, QJsonObject{{u"max_age_seconds"_s, 172800}}}};
    const Reply reply = m_fixture->post(u"/api/v1/dry-run"_s, u"admin"_s,
                                        jsonText({{u"calls"_s, QJsonArray{call}}}));
    QVERIFY2(reply.body.contains(R"("max_age_seconds":172800)"), reply.body.constData());
    QVERIFY(watch().isUndefined());
}

QTEST_GUILESS_MAIN(TestEnvironmentWatch)
#include "tst_environment_watch.moc"
