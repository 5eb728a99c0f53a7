// Limits of POST /requests: invalid locations, environments that do not exist, and sizes at and
// above the limit. A rejected request leaves no data.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

QJsonObject base()
{
    return {{u"target_provider_type"_s, u"file"_s},
            {u"target_secret_ref"_s, u"app/db"_s},
            {u"justification"_s, u"because"_s},
            {u"key_values"_s, QJsonObject{{u"K"_s, u"v"_s}}}};
}

QJsonObject with(const QString &name, const QJsonValue &value)
{
    QJsonObject object = base();
    object.insert(name, value);
    return object;
}

QJsonObject keys(int count)
{
    QJsonObject object;
    for (int key = 0; key < count; ++key)
        object.insert(u"K%1"_s.arg(key), u"v"_s);
    return object;
}

QByteArray textOf(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

/// Returns keys whose names total 16 KiB plus `extraBytes`, in far fewer characters.
QJsonObject longKeys(int extraBytes)
{
    QJsonObject values;
    for (int number = 10; number < 74; ++number)
        values.insert(u"ä"_s.repeated(127) + QString::number(number) +
                          QString(number == 10 ? extraBytes : 0, u'k'),
                      u"v"_s);
    return values;
}

} // namespace

class TestSubmissionLimits : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<BrokerFixture>(); }

    void invalidInputReturns422AndIsNotStored_data();
    void invalidInputReturns422AndIsNotStored();
    void validEdgeCasesAreAccepted_data();
    void validEdgeCasesAreAccepted();
    void oversizedBodyReturns413();
    void storedValueBytesAreLimitedPerRequester();
    void secretLocationDeterminesEnvironment();

    void cleanupTestCase() { m_fixture.reset(); }

private:
    std::unique_ptr<BrokerFixture> m_fixture;
};

void TestSubmissionLimits::invalidInputReturns422AndIsNotStored_data()
{
    QTest::addColumn<QJsonObject>("body");
    QTest::addColumn<QString>("error");
    const auto ref = [](const char *name, const QString &value) {
        QTest::newRow(name) << with(u"target_secret_ref"_s, value) << u"invalid_target"_s;
    };
    ref("parent", u"../db"_s);
    ref("parent inside", u"app/../../db"_s);
    ref("here", u"./db"_s);
    ref("leading slash", u"/etc/passwd"_s);
    ref("trailing slash", u"app/"_s);
    ref("empty segment", u"app//db"_s);
    ref("only a slash", u"/"_s);
    ref("line break", u"app/db\r\nX-Vault-Token: x"_s);
    ref("delete character", u"app/\u007f"_s);
    ref("C1 control", u"app/\u0085"_s);
    const auto inVault = [](const char *name, const QString &value) {
        QJsonObject body = with(u"target_secret_ref"_s, value);
        body.insert(u"target_provider_type"_s, u"vault"_s);
        QTest::newRow(name) << body << u"invalid_target"_s;
    };
    inVault("escaped parent", u"app/%2e%2e/db"_s);
    inVault("parent between backslashes", u"app\\..\\db"_s);
    const auto config = [](const char *name, const QString &type, const QJsonObject &value) {
        QJsonObject body = with(u"target_provider_type"_s, type);
        body.insert(u"target_provider_config"_s, value);
        QTest::newRow(name) << body << u"invalid_target"_s;
    };
    config("address of our own", u"vault"_s, {{u"address"_s, u"http://evil"_s}});
    config("token", u"vault"_s, {{u"token"_s, u"x"_s}});
    config("mount that leaves", u"vault"_s, {{u"kvMount"_s, u"../sys"_s}});
    config("prefix that leaves", u"vault"_s, {{u"kvPrefix"_s, u"a/../.."_s}});
    config("mount as number", u"vault"_s, {{u"kvMount"_s, 1}});
    config("config for file", u"file"_s, {{u"path"_s, u"/etc"_s}});
    config("role", u"aws-sm"_s, {{u"roleArn"_s, u"arn:x"_s}});
    config("unknown provider", u"gcp-sm"_s, {{u"project"_s, u"x"_s}});
    const auto value = [](const char *name, const QJsonObject &body) {
        QTest::newRow(name) << body << u"invalid_value"_s;
    };
    value("no justification", with(u"justification"_s, u""_s));
    value("blank justification", with(u"justification"_s, u" \n"_s));
    value("long justification", with(u"justification"_s, QString(4001, u'j')));
    value("no keys", with(u"key_values"_s, QJsonObject{}));
    value("101 keys", with(u"key_values"_s, keys(101)));
    value("nameless key", with(u"key_values"_s, QJsonObject{{u""_s, u"v"_s}}));
    value("blank key", with(u"key_values"_s, QJsonObject{{u"  "_s, u"v"_s}}));
    value("long key", with(u"key_values"_s, QJsonObject{{QString(254, u'k'), u"v"_s}}));
    value("16 KiB and one byte of key names", with(u"key_values"_s, longKeys(1)));
    value("1 MiB and one byte",
          with(u"key_values"_s, QJsonObject{{u"K"_s, QString(1024 * 1024 + 1, u'v')}}));
    QTest::newRow("no such project")
        << with(u"project_id"_s, u"00000000-0000-4000-8000-00000000000a"_s)
        << u"environment_mismatch"_s;
    QTest::newRow("no such environment")
        << with(u"environment"_s, u"dev"_s) << u"environment_mismatch"_s;
}

void TestSubmissionLimits::invalidInputReturns422AndIsNotStored()
{
    QFETCH(QJsonObject, body);
    QFETCH(QString, error);
    const int requests = m_fixture->count("access_requests");
    const int wraps = m_fixture->count("secret_wraps");
    const Reply reply = m_fixture->post(u"/api/v1/requests"_s, u"developer"_s, textOf(body));
    QVERIFY2(reply.status == 422, reply.body.left(500).constData());
    QVERIFY2(reply.error() == error, reply.body.left(500).constData());
    QVERIFY2(reply.body.contains("\"pointer\":\"/"), reply.body.left(500).constData());
    QCOMPARE(m_fixture->count("access_requests"), requests);
    QCOMPARE(m_fixture->count("secret_wraps"), wraps);
}

void TestSubmissionLimits::validEdgeCasesAreAccepted_data()
{
    QTest::addColumn<QJsonObject>("body");
    QTest::newRow("signs of an address") << with(u"target_secret_ref"_s, u"app/db?version=1#x"_s);
    QTest::newRow("100 keys") << with(u"key_values"_s, keys(100));
    QTest::newRow("253 characters of key")
        << with(u"key_values"_s, QJsonObject{{QString(253, u'k'), u"v"_s}});
    QTest::newRow("16 KiB of key names") << with(u"key_values"_s, longKeys(0));
    QTest::newRow("1 MiB") << with(u"key_values"_s,
                                   QJsonObject{{u"K"_s, QString(1024 * 1024, u'v')}});
    QTest::newRow("4,000 characters of reason")
        << with(u"justification"_s, QString(4000, u'\u00e4'));
    QTest::newRow("empty value") << with(u"key_values"_s, QJsonObject{{u"K"_s, u""_s}});
    QTest::newRow("every script") << with(u"key_values"_s,
                                          QJsonObject{{u"\u5bc6\u7801"_s, u"\U0001F511"_s}});
    QTest::newRow("dots inside") << with(u"target_secret_ref"_s, u"app/d..b/..x.y"_s);
    QTest::newRow("blank inside") << with(u"target_secret_ref"_s, u"app/my db"_s);
}

void TestSubmissionLimits::validEdgeCasesAreAccepted()
{
    QFETCH(QJsonObject, body);
    const Reply reply = m_fixture->post(u"/api/v1/requests"_s, u"developer"_s, textOf(body));
    QVERIFY2(reply.status == 201, reply.body.left(500).constData());
}

void TestSubmissionLimits::oversizedBodyReturns413()
{
    const QByteArray body =
        textOf(with(u"key_values"_s, QJsonObject{{u"A"_s, QString(1024 * 1024, u'v')},
                                                 {u"B"_s, QString(1024 * 1024, u'v')},
                                                 {u"C"_s, QString(1024 * 1024, u'v')},
                                                 {u"D"_s, QString(1024 * 1024, u'v')}}));
    QVERIFY(body.size() > 4 * 1024 * 1024);
    QCOMPARE(m_fixture->post(u"/api/v1/requests"_s, u"developer"_s, body).status, 413);
    // Callers without permission are rejected before the server reads the body.
    QCOMPARE(m_fixture->post(u"/api/v1/requests"_s, u"nobody"_s, body.left(4'000'000)).status, 403);
    QCOMPARE(m_fixture->post(u"/api/v1/requests"_s, {}, body.left(4'000'000)).status, 401);
}

/// 64 MiB in open requests are enough for one user. Small requests always go through.
void TestSubmissionLimits::storedValueBytesAreLimitedPerRequester()
{
    BrokerFixture fixture;
    fixture.addUser(u"neighbour"_s, {u"developer"_s});
    const auto submit = [&](const QString &who, int bytes) {
        const QJsonObject values{{u"K"_s, QString(bytes, u'v')}};
        return fixture.post(u"/api/v1/requests"_s, who, textOf(with(u"key_values"_s, values)));
    };
    QCOMPARE(submit(u"developer"_s, 100'000).status, 201);
    fixture.sql("UPDATE secret_wraps SET byte_length = 64 * 1024 * 1024 - 100000");
    QCOMPARE(submit(u"developer"_s, 100'000).status, 201);
    const Reply refused = submit(u"developer"_s, 100'000);
    QCOMPARE(refused.status, 429);
    QCOMPARE(refused.error(), u"rate_limited"_s);
    QVERIFY(!refused.header("retry-after").isEmpty());
    QCOMPARE(submit(u"developer"_s, 60'000).status, 201);
    QCOMPARE(submit(u"neighbour"_s, 100'000).status, 201);
    // Withdrawn requests hold no values.
    for (const QString &id :
         fixture.value("SELECT string_agg(id::text, ' ') FROM access_requests").split(u' '))
        (void)fixture.post(u"/api/v1/requests/"_s + id + u"/cancel"_s, u"developer"_s);
    QCOMPARE(submit(u"developer"_s, 100'000).status, 201);
}

/// Users cannot avoid a policy for `prod` by omitting the environment or naming another one.
void TestSubmissionLimits::secretLocationDeterminesEnvironment()
{
    BrokerFixture fixture;
    fixture.sql(
        "INSERT INTO projects (id, name) VALUES ('aaaaaaaa-0000-4000-8000-000000000001', 'shop'),"
        "('aaaaaaaa-0000-4000-8000-000000000002', 'toys');"
        "INSERT INTO environments (id, project_id, name) VALUES"
        "('bbbbbbbb-0000-4000-8000-000000000001', 'aaaaaaaa-0000-4000-8000-000000000001', 'prod'),"
        "('bbbbbbbb-0000-4000-8000-000000000002', 'aaaaaaaa-0000-4000-8000-000000000001', 'dev'),"
        "('bbbbbbbb-0000-4000-8000-000000000003', 'aaaaaaaa-0000-4000-8000-000000000002', 'prod');"
        "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)"
        "VALUES ('bbbbbbbb-0000-4000-8000-000000000001', 'file', 'app/');"
        "INSERT INTO workflow_definitions (id, name, min_approvers) VALUES"
        "('cccccccc-0000-4000-8000-000000000001', 'strict', 2),"
        "('cccccccc-0000-4000-8000-000000000002', 'lax', 0);"
        "INSERT INTO policy_rules (name, selector, workflow_id, priority) VALUES"
        "('prod is strict', '{\"environment\":\"prod\"}', 'cccccccc-0000-4000-8000-000000000001', "
        "500),"
        "('dev is lax', '{\"environment\":\"dev\"}', 'cccccccc-0000-4000-8000-000000000002', 500)");
    const QString shop = u"aaaaaaaa-0000-4000-8000-000000000001"_s;
    const QString toys = u"aaaaaaaa-0000-4000-8000-000000000002"_s;
    const auto submit = [&](const QJsonObject &more) {
        QJsonObject body = base();
        for (auto member = more.begin(); member != more.end(); ++member)
            body.insert(member.key(), member.value());
        return fixture.post(u"/api/v1/requests"_s, u"developer"_s, textOf(body));
    };
    const auto filled = submit({}).object();
    QCOMPARE(filled.value("target_scope"_L1).toObject(),
             (QJsonObject{{u"project_id"_s, shop},
                          {u"environment"_s, u"prod"_s},
                          {u"environment_type"_s, u"other"_s}}));
    QCOMPARE(filled.value("required_approvals"_L1).toInt(), 2);
    QCOMPARE(filled.value("status"_L1).toString(), u"pending"_s);
    for (const QJsonObject &dodge :
         {QJsonObject{{u"project_id"_s, shop}, {u"environment"_s, u"dev"_s}},
          QJsonObject{{u"project_id"_s, toys}, {u"environment"_s, u"prod"_s}},
          QJsonObject{{u"project_id"_s, toys}}}) {
        const Reply reply = submit(dodge);
        QVERIFY2(reply.status == 422, textOf(dodge).constData());
        QCOMPARE(reply.error(), u"environment_mismatch"_s);
    }
    for (const QJsonObject &madeUp :
         {QJsonObject{{u"project_id"_s, shop}, {u"environment"_s, u"Prod"_s}},
          QJsonObject{{u"project_id"_s, shop}, {u"environment"_s, u"prod "_s}},
          QJsonObject{{u"project_id"_s, toys}, {u"environment"_s, u"dev"_s}}})
        QCOMPARE(submit(madeUp).status, 422);
    // No environment claims this location, so naming one must not select its policy.
    const Reply lax = submit({{u"target_secret_ref"_s, u"other/db"_s},
                              {u"project_id"_s, shop},
                              {u"environment"_s, u"dev"_s}});
    QCOMPARE(lax.status, 422);
    QCOMPARE(lax.error(), u"environment_mismatch"_s);
    QVERIFY2(lax.body.contains("add it to the environment's targets"), lax.body.constData());
    QCOMPARE(fixture.count("access_requests WHERE effective_ref = 'other/db'"), 0);
    fixture.sql("UPDATE projects SET status = 'archived'");
    QCOMPARE(submit({}).error(), u"invalid_value"_s);
}

QTEST_GUILESS_MAIN(TestSubmissionLimits)
#include "tst_submission_limits.moc"
