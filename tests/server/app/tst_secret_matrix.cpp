// Invariant S7 for secrets: nobody learns of a secret, a key or a request that their grants do not
// cover. tst_authorization_matrix has the grants without a scope.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/executed_change.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestSecretMatrix : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void cleanup() { m_fixture.reset(); }

    void secretAccessDependsOnScopeAndPermission();
    void keySearchRequiresListPermissionOnSecret();
    void requestHidesExistingKeysUnlessUserMaySeeSecret();
    void teammateSeesChangeOnlyInHistory();
    void undoIdAndRequesterAreShownOnlyToAuthorizedUsers();

private:
    std::unique_ptr<BrokerFixture> m_fixture;
    QString m_secret;
};

/// The secret app/db has two keys, and belongs to no environment.
void TestSecretMatrix::init()
{
    m_fixture = std::make_unique<BrokerFixture>();
    BrokerFixture &fixture = *m_fixture;
    fixture.sql(test::listedSecret("eu", "file", "app/db") + R"(
        UPDATE secrets SET form = 'keys', key_names = E'DB_PASSWORD\nHIDDEN', key_count = 2, keys_known_at = now();
        INSERT INTO roles (name, permissions) VALUES ('voter', '["secret.approve"]'), ('asker', '["secret.request"]');
        INSERT INTO projects (name) VALUES ('shop');
        INSERT INTO environments (project_id, name) SELECT id, 'dev' FROM projects)");
    m_secret = fixture.value("SELECT id FROM secrets");
    const QByteArray app = R"({"secret_ref_prefix":"app/"})";
    fixture.grant(fixture.addUser(u"inside"_s), u"developer"_s, app);
    fixture.grant(fixture.addUser(u"owner"_s), u"admin"_s, app);
    fixture.grant(fixture.addUser(u"outside"_s), u"admin"_s, R"({"secret_ref_prefix":"bank/"})");
    // May request any secret, but only list those of an environment without targets.
    fixture.grant(fixture.addUser(u"asker"_s, {u"asker"_s}), u"developer"_s,
                  R"({"environment":"dev"})");
    fixture.addUser(u"voter"_s, {u"voter"_s});
}

void TestSecretMatrix::secretAccessDependsOnScopeAndPermission()
{
    struct Row
    {
        QByteArray method;
        QString path;
        QByteArray body;
        QList<int> expected;
    };

    const QStringList people{u"inside"_s, u"owner"_s, u"outside"_s,
                             u"asker"_s,  u"voter"_s, u"auditor"_s};
    const QList<int> listers{200, 200, 404, 404, 403, 200};
    const QList<int> editors{403, 200, 404, 403, 403, 403};
    const QString secret = u"/api/v1/secrets/"_s + m_secret;
    const std::vector<Row> rows{
        {"GET", secret, "", listers},
        {"GET", secret + u"/details"_s, "", listers},
        {"GET", secret + u"/history"_s, "", listers},
        {"POST", secret + u"/refresh"_s, "{}", listers},
        {"PUT", secret + u"/due"_s, R"({"never_due":true})", editors},
        {"PUT", secret + u"/watch"_s, R"({"outside_changes":false})", editors},
        {"POST",
         u"/api/v1/requests/preview"_s,
         R"({"target_provider_type":"file","target_secret_ref":"app/db"})",
         {200, 200, 403, 403, 403, 200}},
        // A store counts the secrets of everybody, and the audit trail names their requests.
        {"GET", u"/api/v1/stores"_s, "", {403, 403, 403, 403, 403, 200}},
        {"GET",
         u"/api/v1/audit-events?secret_id="_s + m_secret,
         "",
         {403, 403, 403, 403, 403, 200}},
    };
    for (const Row &row : rows) {
        for (qsizetype at = 0; at < people.size(); ++at) {
            const Reply reply = m_fixture->call(row.method, row.path, people[at], row.body);
            const QByteArray what = row.method + ' ' + row.path.toLatin1() + " by " +
                                    people[at].toLatin1() + ": " +
                                    QByteArray::number(reply.status) + ' ' + reply.body;
            QVERIFY2(reply.status == row.expected[at], what.constData());
            if (reply.status != 200)
                QVERIFY2(!reply.body.contains("app/db") && !reply.body.contains("HIDDEN"),
                         what.constData());
        }
    }
}

void TestSecretMatrix::keySearchRequiresListPermissionOnSecret()
{
    const auto foundBy = [&](const QString &who) {
        return m_fixture->get(u"/api/v1/secrets?search=hidd&with_keys=true"_s, who).json();
    };
    QCOMPARE(foundBy(u"inside"_s)[u"items"][0][u"matching_keys"],
             QJsonValue(QJsonArray{u"HIDDEN"_s}));
    for (const QString &who : {u"outside"_s, u"asker"_s})
        QCOMPARE(foundBy(who)[u"total"], QJsonValue(0));
}

void TestSecretMatrix::requestHidesExistingKeysUnlessUserMaySeeSecret()
{
    const Reply made = m_fixture->post(
        u"/api/v1/requests"_s, u"asker"_s,
        R"({"target_provider_type":"file","target_secret_ref":"app/db","justification":"test",
            "key_values":{"DB_PASWORD":"v"}})");
    QVERIFY2(made.status == 201, made.body.constData());
    const QString path = u"/api/v1/requests/"_s + made.object().value("id"_L1).toString();

    for (const Reply &own : {made, m_fixture->get(path, u"asker"_s)}) {
        QVERIFY2(!own.body.contains("key_changes") && !own.body.contains("similar_key"),
                 own.body.constData());
        QVERIFY(!own.json()[u"may_see_secret"].toBool());
    }

    const QJsonValue voted = m_fixture->get(path, u"voter"_s).json();
    QCOMPARE(voted[u"key_changes"][u"keys"][0][u"state"], u"new"_s);
    QVERIFY(voted[u"warnings"].toArray().contains(u"similar_key"_s));
    QVERIFY(voted[u"key_changes"][u"other_key_count"].isUndefined());
    QVERIFY(!voted[u"may_see_secret"].toBool());

    for (const QString &who : {u"asker"_s, u"voter"_s}) {
        for (const QString &part : {QString(), u"/explain"_s, u"/timeline"_s}) {
            const Reply reply = m_fixture->get(path + part, who);
            QVERIFY2(reply.status == 200 && !reply.body.contains("DB_PASSWORD") &&
                         !reply.body.contains("HIDDEN"),
                     reply.body.constData());
        }
    }
    QVERIFY(!m_fixture->get(path + u"/explain"_s, u"asker"_s).body.contains("similar_key"));

    for (const QString &who : {u"owner"_s, u"approver"_s, u"auditor"_s}) {
        const QJsonValue seen = m_fixture->get(path, who).json();
        QCOMPARE(seen[u"key_changes"][u"keys"][0][u"similar_key"], u"DB_PASSWORD"_s);
        QCOMPARE(seen[u"key_changes"][u"other_key_count"], QJsonValue(2));
        QVERIFY(seen[u"may_see_secret"].toBool());
    }
}

void TestSecretMatrix::teammateSeesChangeOnlyInHistory()
{
    BrokerFixture &fixture = *m_fixture;
    fixture.addUser(u"neighbour"_s, {u"developer"_s});
    fixture.approve(fixture.submitPatch());
    const auto agent = fixture.mintAgent(R"({"cluster":"eu"})");
    const QString job = fixture.asAgent(agent, "POST", u"/jobs/claim"_s).json()[u"id"].toString();
    QCOMPARE(
        fixture.asAgent(agent, "POST", u"/jobs/%1/complete"_s.arg(job), R"({"status":"succeeded"})")
            .status,
        204);

    for (const QString &who : {u"developer"_s, u"approver"_s, u"auditor"_s, u"neighbour"_s}) {
        const bool maySee = who != "neighbour"_L1;
        const Reply listed = fixture.get(u"/api/v1/requests?secret_id="_s + m_secret, who);
        QCOMPARE(listed.status, 200);
        QCOMPARE(listed.json().toArray().size(), maySee ? 1 : 0);
        const Reply history = fixture.get(u"/api/v1/secrets/%1/history"_s.arg(m_secret), who);
        QCOMPARE(history.json()[0][u"may_open_request"], maySee);
        const Reply shown = fixture.get(u"/api/v1/jobs/"_s + job, who);
        QCOMPARE(shown.status, 200);
        QCOMPARE(shown.body.contains(m_secret.toLatin1()), maySee);
    }
}

void TestSecretMatrix::undoIdAndRequesterAreShownOnlyToAuthorizedUsers()
{
    BrokerFixture &fixture = *m_fixture;
    const QString change = fixture.submitPatch();
    test::executeInVault(fixture, change);
    const QString path = u"/api/v1/requests/"_s + change;
    const QString undo = fixture.post(path + u"/undo"_s, u"owner"_s, R"({"justification":"back"})")
                             .json()[u"id"]
                             .toString();
    fixture.approve(undo);
    const auto agent = fixture.mintAgent(R"({"cluster":"eu"})");
    const QString job = fixture
                            .asAgent(agent, "POST", u"/jobs/claim"_s,
                                     R"({"abilities":["versions","generate","undo"]})")
                            .json()[u"id"]
                            .toString();
    QCOMPARE(
        fixture.asAgent(agent, "POST", u"/jobs/%1/complete"_s.arg(job), R"({"status":"succeeded"})")
            .status,
        204);

    for (const QString &who : {u"owner"_s, u"approver"_s, u"auditor"_s, u"developer"_s}) {
        const bool maySee = who != "developer"_L1;
        for (const QString &shown :
             {path, u"/api/v1/requests"_s, u"/api/v1/secrets/%1/history"_s.arg(m_secret)}) {
            const QByteArray body = fixture.get(shown, who).body;
            QVERIFY2(body.contains(R"("undo":{"at")"), body.constData());
            // In the history, a teammate sees the executed undo as a change of its own.
            QCOMPARE(body.contains(undo.toLatin1()), maySee || shown.endsWith(u"/history"));
            QVERIFY(body.contains(R"("owner)"));
        }
    }
    // Without secret.list, the requester isn't on the secret's team.
    fixture.sql(
        "UPDATE roles SET permissions = permissions - 'secret.list' WHERE name = 'developer'");
    for (const QString &shown : {path, u"/api/v1/requests"_s, QString(path + u"/timeline"_s)}) {
        const Reply reply = fixture.get(shown, u"developer"_s);
        QCOMPARE(reply.status, 200);
        QVERIFY2(!reply.body.contains("owner"), reply.body.constData());
    }
}

QTEST_GUILESS_MAIN(TestSecretMatrix)
#include "tst_secret_matrix.moc"
