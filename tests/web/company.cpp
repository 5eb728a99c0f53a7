#include "tests/web/company.h"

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

QString submitSample(WebFixture &fixture, const SampleRequest &sample)
{
    const QJsonDocument keys = QJsonDocument::fromJson(sample.keys);
    const QString id = fixture.submit(QString::fromUtf8(sample.who), QString::fromUtf8(sample.ref),
                                      keys.isArray() ? QJsonValue(keys.array()) : keys.object(),
                                      QString::fromUtf8(sample.why));
    fixture.broker->sql(
        u"UPDATE access_requests SET created_at = created_at - interval '%1 minutes' WHERE id = '%2'"_s
            .arg(sample.minutesAgo)
            .arg(id)
            .toUtf8());
    return id;
}

void addPeople(BrokerFixture &broker)
{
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

} // namespace

QString fillInbox(WebFixture &fixture)
{
    BrokerFixture &broker = *fixture.broker;
    addPeople(broker);
    QStringList rotated;
    for (const char *name :
         {"cart", "search", "oauth", "redis", "kafka", "sentry", "cdn", "ledger", "geo", "queue"})
        rotated.append(u"shop/staging/"_s + QLatin1StringView(name));
    fixture.addSecrets(rotated + QStringList{u"shop/prod/database"_s, u"shop/prod/smtp"_s,
                                             u"shop/prod/payments"_s, u"shop/prod/uploads"_s,
                                             u"shop/staging/stripe"_s, u"shop/staging/maps"_s});
    fixture.writeSecret(u"shop/prod/database"_s,
                        R"({"DB_HOST":"a","DB_NAME":"b","DB_USER":"c","DB_PASSWORD":"d"})");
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
    submitSample(fixture, {"li", "shop/prod/payments", R"(["PASSWORD"])",
                           "Refunds fail since this morning, INC-2291", 25});
    submitSample(fixture, {"tom", "shop/prod/smtp", R"({"PASSWORD":{"remove":true},"API_KEY":"v"})",
                           "Our mail provider moves to API keys", 310});
    submitSample(fixture,
                 {"developer", "shop/prod/uploads", R"({"PASSWORD":{"generate":{"length":40}}})",
                  "Older than 90 days, audit finding 14", 130});
    const QString id = submitSample(
        fixture, {"li", "shop/prod/database", R"({"DB_PASSWORD":"v","DB_POOL_SIZE":"v"})",
                  "The password was in a log, https://tickets.example.org/OPS-822"});
    postTo(broker, id + u"/comments"_s, u"jonas"_s,
           R"({"text":"Does the replica have the new password already?"})");
    postTo(broker, id + u"/comments"_s, u"li"_s,
           R"({"text":"Yes, it accepts both until Friday."})");
    postTo(broker, id + u"/approve"_s, u"jonas"_s, "{}");
    return id;
}

void overfillInbox(WebFixture &fixture)
{
    for (int number = fixture.broker->count("access_requests WHERE status = 'pending'");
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
