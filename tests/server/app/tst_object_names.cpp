// Object names: two names that look alike count as the same. Names that older versions accepted
// stay valid.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString composed = u"caf\u00e9 one"_s;
const QString decomposed = u"cafe\u0301\u00a0one"_s;
const QString oldName = u"keep\u200ber"_s;

QByteArray textOf(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

} // namespace

class TestObjectNames : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void lookAlikeNamesAreRejected_data();
    void lookAlikeNamesAreRejected();
    void peopleMayShareAName();
    void objectsWithLegacyNamesRemainEditable_data();
    void objectsWithLegacyNamesRemainEditable();
    void invisibleCharactersInNewPathsAreRejected();
};

void TestObjectNames::lookAlikeNamesAreRejected_data()
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<QJsonObject>("more");
    QTest::newRow("projects") << u"/api/v1/projects"_s << QJsonObject();
    QTest::newRow("environments") << u"/api/v1/environments"_s
                                  << QJsonObject{{u"project_id"_s,
                                                  u"00000000-0000-4000-8000-0000000000aa"_s}};
    QTest::newRow("workflows") << u"/api/v1/workflows"_s << QJsonObject();
    QTest::newRow("policies") << u"/api/v1/policies"_s
                              << QJsonObject{{u"workflow_id"_s, QString()}};
    QTest::newRow("roles") << u"/api/v1/roles"_s << QJsonObject();
    QTest::newRow("agents") << u"/api/v1/agents"_s << QJsonObject();
}

void TestObjectNames::lookAlikeNamesAreRejected()
{
    QFETCH(QString, path);
    QFETCH(QJsonObject, more);
    BrokerFixture fixture;
    fixture.sql("INSERT INTO projects (id, name) VALUES ('00000000-0000-4000-8000-0000000000aa', "
                "'shop')");
    if (more.contains("workflow_id"_L1))
        more.insert(u"workflow_id"_s,
                    fixture.value("SELECT id FROM workflow_definitions WHERE is_default"));
    const auto make = [&](const QString &name) {
        more.insert(u"name"_s, name);
        return fixture.post(path, u"admin"_s, textOf(more));
    };
    const Reply made = make(composed);
    QVERIFY2(made.status == 201, made.body.constData());
    const Reply alike = make(decomposed);
    QVERIFY2(alike.status == 409, alike.body.constData());
    QVERIFY(alike.body.contains("/name"));
    const Reply unseen = make(oldName);
    QCOMPARE(unseen.status, 422);
    QVERIFY2(unseen.body.contains("U+200B (zero width space)"), unseen.body.constData());
    QCOMPARE(make(u"\u3164"_s).status, 422);
}

void TestObjectNames::peopleMayShareAName()
{
    BrokerFixture fixture;
    for (const QByteArray &email : {"ada@example.org"_ba, "ada@example.com"_ba}) {
        const QByteArray body = R"({"display_name":"Ada","email":")" + email + "\"}";
        QCOMPARE(fixture.post(u"/api/v1/users"_s, u"admin"_s, body).status, 201);
    }
}

void TestObjectNames::objectsWithLegacyNamesRemainEditable_data()
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<QByteArray>("written");
    QTest::addColumn<QString>("member");
    QTest::addColumn<QJsonValue>("value");
    QTest::newRow("workflow") << u"/api/v1/workflows/"_s
                              << "INSERT INTO workflow_definitions (name, looks_like_older) "
                                 "SELECT name, older FROM names"_ba
                              << u"min_approvers"_s << QJsonValue(2);
    QTest::newRow("policy")
        << u"/api/v1/policies/"_s
        << R"(INSERT INTO policy_rules (name, looks_like_older, selector, workflow_id, priority)
              SELECT n.name, n.older, '{"secret_ref_prefix": "keep\u200ber/"}', w.id, 5
              FROM names n, workflow_definitions w WHERE w.is_default)"_ba
        << u"priority"_s << QJsonValue(7);
}

void TestObjectNames::objectsWithLegacyNamesRemainEditable()
{
    QFETCH(QString, path);
    QFETCH(QByteArray, written);
    QFETCH(QString, member);
    QFETCH(QJsonValue, value);
    BrokerFixture fixture;
    const QStringList ids =
        fixture
            .value("WITH names (name, older) AS (VALUES ('keeper', false), (U&'keep\\200Ber', "
                   "true)), made AS (" +
                   written +
                   " RETURNING id, looks_like_older) SELECT string_agg(id::text, ' ' "
                   "ORDER BY looks_like_older) FROM made")
            .split(u' ');
    for (const QString &id : ids) {
        QJsonObject object = fixture.get(path + id, u"admin"_s).object();
        object.insert(member, value);
        const Reply kept = fixture.call("PUT", path + id, u"admin"_s, textOf(object));
        QVERIFY2(kept.status / 100 == 2, kept.body.constData());
        const QJsonObject now = fixture.get(path + id, u"admin"_s).object();
        QCOMPARE(now.value(member), value);
        QCOMPARE(now.value("name"_L1), object.value("name"_L1));
    }
}

/// Policies match a location by its text. A text with invisible characters is therefore rejected,
/// not rewritten.
void TestObjectNames::invisibleCharactersInNewPathsAreRejected()
{
    BrokerFixture fixture;
    const auto submit = [&](const QString &ref) {
        return fixture.post(u"/api/v1/requests/read"_s, u"developer"_s,
                            textOf({{u"target_provider_type"_s, u"vault"_s},
                                    {u"target_secret_ref"_s, ref},
                                    {u"target_keys"_s, QJsonArray()},
                                    {u"justification"_s, u"to see"_s}}));
    };
    const Reply unseen = submit(u"\u200bprod/db"_s);
    QCOMPARE(unseen.status, 422);
    QVERIFY2(unseen.body.contains("U+200B"), unseen.body.constData());
    const Reply typed = submit(u"cafe\u0301/می\u200cخواهم"_s);
    QVERIFY2(typed.status == 201, typed.body.constData());
    QCOMPARE(typed.object().value("target_secret_ref"_L1).toString(),
             u"cafe\u0301/می\u200cخواهم"_s);
    QCOMPARE(
        fixture
            .post(u"/api/v1/user-roles"_s, u"admin"_s,
                  textOf({{u"user_id"_s, fixture.idOf(u"nobody"_s).toString(QUuid::WithoutBraces)},
                          {u"role_id"_s, u"5b000000-0000-4000-8000-000000000002"_s},
                          {u"scope"_s, QJsonObject{{u"secret_ref_prefix"_s, u"prod\u200b/"_s}}}}))
            .status,
        422);
}

QTEST_GUILESS_MAIN(TestObjectNames)
#include "tst_object_names.moc"
