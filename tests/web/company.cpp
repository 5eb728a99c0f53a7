#include "tests/web/company.h"

#include "tests/support/sample_certificates.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

struct SampleRequest
{
    const char *who;
    const char *ref;
    /// JSON, as for `WebFixture::submit`.
    const char *keys;
    const char *why;
    int minutesAgo = 0;
};

void backdate(WebFixture &fixture, const QString &id, int minutes)
{
    fixture.broker->sql(
        u"UPDATE access_requests SET created_at = created_at - interval '%1 minutes' WHERE id = '%2'"_s
            .arg(minutes)
            .arg(id)
            .toUtf8());
}

QString submitSample(WebFixture &fixture, const SampleRequest &sample,
                     const QJsonObject &otherMembers = {})
{
    const QJsonDocument keys = QJsonDocument::fromJson(sample.keys);
    const QString id = fixture.submit(QString::fromUtf8(sample.who), QString::fromUtf8(sample.ref),
                                      keys.isArray() ? QJsonValue(keys.array()) : keys.object(),
                                      QString::fromUtf8(sample.why), otherMembers);
    backdate(fixture, id, sample.minutesAgo);
    return id;
}

void addPeople(BrokerFixture &broker)
{
    if (broker.count("users WHERE email = 'nina@example.org'") > 0)
        return;
    broker.sql("UPDATE users SET display_name = 'Ada Berg' WHERE email = 'admin@example.org';"
               "UPDATE agents SET name = 'eu-1' WHERE name = 'agent-1'");
    broker.sql("INSERT INTO roles (name, permissions) VALUES ('security', '[]')");
    for (const auto &[login, name, role] :
         {std::tuple("nina", "Nina Okafor", "developer"),
          std::tuple("li", "Li Xiuying", "developer"), std::tuple("tom", "Tom Bakker", "developer"),
          std::tuple("jonas", "Jonas Weber", "approver"),
          std::tuple("devendra", "Devendra Raghunathan-Whitfield", "developer")}) {
        broker.addUser(QString::fromUtf8(login), {QString::fromUtf8(role)});
        broker.sql("UPDATE users SET display_name = '"_ba + name + "' WHERE email LIKE '" + login +
                   "@%'");
    }
    broker.grant(broker.idOf(u"approver"_s), u"security"_s, "{}");
}

void postTo(BrokerFixture &broker, const QString &path, const QString &who, const QByteArray &body)
{
    const Reply reply = broker.post(u"/api/v1/requests/"_s + path, who, body);
    QVERIFY2(reply.status < 300, reply.body.constData());
}

void submitSampleSet(WebFixture &fixture)
{
    const QStringList ids = fixture.submitSet(
        {u"shop/prod/orders"_s, u"shop/prod/shipping"_s, u"shop/prod/invoices"_s},
        QJsonObject{{u"PASSWORD"_s, u"tulip-4711"_s}},
        {{u"justification"_s, u"Move to the new message broker, OPS-817"_s}}, u"tom"_s);
    for (const QString &id : ids)
        backdate(fixture, id, 420);
}

void submitExpiredCertificate(WebFixture &fixture)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QByteArray certificate = pemOf({.notBefore = now.addDays(-450).toSecsSinceEpoch(),
                                          .notAfter = now.addDays(-85).toSecsSinceEpoch()});
    const QByteArray keys =
        QJsonDocument(QJsonObject{{u"TLS_CERT"_s, QString::fromLatin1(certificate)},
                                  {u"TLS_KEY"_s, u"tulip-4711"_s}})
            .toJson();
    submitSample(fixture, {"nina", "shop/prod/gateway", keys.constData(),
                           "Renew the certificate, OPS-818", 370});
}

} // namespace

QString fillInbox(WebFixture &fixture)
{
    BrokerFixture &broker = *fixture.broker;
    addPeople(broker);
    QStringList rotated;
    for (const char *name :
         {"cart", "search", "oauth", "redis", "kafka", "sentry", "cdn", "ledger", "geo", "queue"})
        rotated.append(u"shop/staging/"_s + QLatin1StringView(name));
    // Write these before the discovery. A later write would be newer than the backdated requests,
    // which would then get the warning “changed in store”.
    fixture.writeSecret(u"shop/prod/gateway"_s, R"({"CA_CERT":"a","TLS_CERT":"b","TLS_KEY":"c"})");
    fixture.writeSecret(u"shop/prod/database"_s,
                        R"({"DB_HOST":"a","DB_NAME":"b","DB_USER":"c","DB_PASSWORD":"d"})");
    fixture.addSecrets(rotated + QStringList{u"shop/prod/smtp"_s, u"shop/prod/payments"_s,
                                             u"shop/prod/uploads"_s, u"shop/prod/orders"_s,
                                             u"shop/prod/shipping"_s, u"shop/prod/invoices"_s,
                                             u"shop/staging/stripe"_s, u"shop/staging/maps"_s});
    for (const QString &ref : rotated)
        submitSample(fixture,
                     {"nina", qPrintable(ref), R"({"PASSWORD":{"generate":{"length":32}}})",
                      "Quarterly rotation", 1500});
    submitSample(fixture,
                 {"nina", "shop/staging/stripe", "[]", "Compare with the sandbox, PAY-310", 12});
    submitSample(fixture, {"tom", "shop/staging/maps", R"({"PASSWORD":"v"})",
                           "The trial account has ended", 190});

    broker.sql("UPDATE workflow_definitions SET further_groups = (SELECT jsonb_build_array("
               "jsonb_build_object('role_id', id, 'role_name', name, 'min_approvers', 1)) "
               "FROM roles WHERE name = 'security')");
    submitSampleSet(fixture);
    submitExpiredCertificate(fixture);
    submitSample(fixture, {"li", "shop/prod/payments", R"(["PASSWORD"])",
                           "Refunds fail since this morning, INC-2291", 25});
    submitSample(fixture, {"tom", "shop/prod/smtp", R"({"PASSWORD":{"remove":true},"API_KEY":"v"})",
                           "Our mail provider moves to API keys", 310});
    submitSample(fixture,
                 {"developer", "shop/prod/uploads", R"({"PASSWORD":{"generate":{"length":40}}})",
                  "Older than 90 days, audit finding 14", 130});
    const QString id = submitSample(fixture, {"li", "shop/prod/database",
                                              R"({"DB_PASSWORD":"v","DB_POOL_SIZE":"v"})",
                                              "The password was in a log, OPS-822"});
    postTo(broker, id + u"/comments"_s, u"jonas"_s,
           R"({"text":"Does the replica have the new password already?"})");
    postTo(broker, id + u"/comments"_s, u"li"_s,
           R"({"text":"Yes, it accepts both until Friday."})");
    postTo(broker, id + u"/approve"_s, u"jonas"_s, "{}");
    return id;
}

void addApprovedRead(WebFixture &fixture)
{
    addPeople(*fixture.broker);
    const QString ref = u"shop/staging/mail"_s;
    fixture.addSecrets({ref});
    fixture.writeSecret(ref, R"({"USER":"shop","PASSWORD":"kT7vQ2mXw9LpR4zHc8Nd"})");
    const QString id = submitSample(fixture, {"li", qPrintable(ref), R"(["USER","PASSWORD"])",
                                              "Find out why emails bounce, OPS-815", 4});
    postTo(*fixture.broker, id + u"/approve"_s, u"jonas"_s, "{}");
}

void overfillInbox(WebFixture &fixture)
{
    fixture.broker->sql(R"(
        INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
        SELECT e.id, 'file', 'customer-portal/prod/' FROM environments e JOIN projects p ON p.id = e.project_id
        WHERE p.name = 'shop' AND e.name = 'prod' ON CONFLICT DO NOTHING)");
    // A set counts as one request.
    for (int number = fixture.broker->count(
             "access_requests WHERE status = 'pending' AND coalesce(set_id, id) = id");
         number < 40; ++number) {
        const QByteArray ref =
            "customer-portal/prod/object-storage-uploads-" + QByteArray::number(number);
        submitSample(
            fixture,
            {"devendra", ref.constData(),
             number % 5 == 0 ? "[]" : R"({"ACCESS_KEY_ID":"v","SECRET_ACCESS_KEY":"v"})",
             "The buckets move to another region next week, and each needs a key of its own "
             "before the old account is closed",
             number * 9});
    }
}

} // namespace sb::test
