// What a request tells about its surroundings: the type of its environment, its link, and what came
// before it.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestRequestContext : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();

    void cleanupTestCase() { m_fixture.reset(); }

    void everyResponseHasEnvironmentTypeAndUrl();
    void usersFirstRequestInProjectIsFlagged();
    void firstRequestIsNotFlaggedIfUserHasAThousandRequests();
    void lastChangeIsMostRecentlyFinishedChange();
    void historyIsShownOnlyToOtherApproversWhilePending();
    void possibleApproversAreListedOnlyWithPreferHeader();

private:
    /// Submits a patch and returns the response.
    QJsonObject submit(const QString &who, const QByteArray &name, bool isInProject = true)
    {
        const QByteArray ref = (isInProject ? "live/" : "other/") + name;
        const Reply reply =
            m_fixture->post(u"/api/v1/requests"_s, who,
                            R"({"target_provider_type":"file","target_secret_ref":")" + ref +
                                R"(","justification":"test","key_values":{"K":"v"}})");
        if (reply.status != 201)
            qFatal("submit: %s", reply.body.constData());
        return reply.object();
    }

    static QByteArray idOf(const QJsonObject &request)
    {
        return request[u"id"].toString().toUtf8();
    }

    static QString pathOf(const QJsonObject &request)
    {
        return u"/api/v1/requests/"_s + request[u"id"].toString();
    }

    QJsonValue historyOf(const QJsonObject &request, const QString &reader = u"approver"_s)
    {
        return m_fixture->get(pathOf(request), reader).object().value("history"_L1);
    }

    bool isFirst(const QJsonObject &request)
    {
        return historyOf(request)[u"is_first_for_project"].toBool();
    }

    /// Stores copies of a request in which `changes`, a jsonb expression, replaces some columns.
    void copy(const QJsonObject &request, const QByteArray &changes, int count = 1)
    {
        m_fixture->sql("INSERT INTO access_requests SELECT made.* FROM access_requests r, "
                       "generate_series(1, " +
                       QByteArray::number(count) +
                       ") AS n, jsonb_populate_record(r, jsonb_build_object('id', "
                       "md5(r.id::text || n)::uuid) || " +
                       changes + ") AS made WHERE r.id = '" + idOf(request) + "'");
    }

    std::unique_ptr<BrokerFixture> m_fixture;
    QByteArray m_project;
};

void TestRequestContext::initTestCase()
{
    m_fixture = std::make_unique<BrokerFixture>(
        [](config::ServerConfig &config) { config.pagesUrl = u"https://sb.example.org/x"_s; });
    const Reply project = m_fixture->post(u"/api/v1/projects"_s, u"admin"_s, R"({"name":"shop"})");
    m_project = idOf(project.object());
    const Reply environment = m_fixture->post(
        u"/api/v1/environments"_s, u"admin"_s,
        R"({"name":"live","type":"prod","project_id":")" + m_project +
            R"(","targets":[{"provider_type":"file","secret_ref_prefix":"live/"}]})");
    QCOMPARE(environment.status, 201);
}

void TestRequestContext::everyResponseHasEnvironmentTypeAndUrl()
{
    const QJsonObject submitted = submit(u"developer"_s, "a");
    const QString path = pathOf(submitted);
    const std::vector<QJsonValue> responses{
        submitted, m_fixture->get(path, u"developer"_s).json(),
        m_fixture->get(u"/api/v1/requests"_s, u"approver"_s).json()[0],
        m_fixture->post(path + u"/approve"_s, u"approver"_s).json()};
    for (const QJsonValue &response : responses) {
        QCOMPARE(response[u"target_scope"][u"environment_type"].toString(), u"prod"_s);
        QCOMPARE(response[u"url"].toString(),
                 u"https://sb.example.org/x/requests/"_s + submitted[u"id"].toString());
    }
    const QJsonValue explained = m_fixture->get(path + u"/explain"_s, u"developer"_s).json();
    QCOMPARE(explained[u"target_scope"][u"environment_type"].toString(), u"prod"_s);
    const QJsonValue nowhere = submit(u"developer"_s, "a", false);
    QVERIFY(nowhere[u"target_scope"][u"environment_type"].isUndefined());
}

void TestRequestContext::usersFirstRequestInProjectIsFlagged()
{
    m_fixture->addUser(u"sven"_s, {u"developer"_s});
    QVERIFY(!isFirst(submit(u"sven"_s, "b", false)));
    const QJsonObject withdrawn = submit(u"sven"_s, "b");
    QCOMPARE(m_fixture->post(pathOf(withdrawn) + u"/cancel"_s, u"sven"_s).status, 200);
    const QJsonObject first = submit(u"sven"_s, "b");
    const QJsonObject second = submit(u"sven"_s, "c");
    QVERIFY(isFirst(first));
    QVERIFY(!isFirst(second));
}

void TestRequestContext::firstRequestIsNotFlaggedIfUserHasAThousandRequests()
{
    m_fixture->addUser(u"busy"_s, {u"developer"_s});
    (void)submit(u"busy"_s, "d");
    copy(submit(u"busy"_s, "d", false), "'{}'", 1000);
    QVERIFY(!isFirst(submit(u"busy"_s, "d")));
}

void TestRequestContext::lastChangeIsMostRecentlyFinishedChange()
{
    m_fixture->addUser(u"marta"_s, {u"developer"_s});
    const auto execute = [&](const QJsonObject &request, const QByteArray &columns) {
        m_fixture->sql("UPDATE access_requests SET status = 'executed', " + columns +
                       " WHERE id = '" + idOf(request) + "'" + test::linkSecrets);
    };
    const QJsonObject asked = submit(u"developer"_s, "e");
    QVERIFY(historyOf(asked)[u"last_change_at"].isUndefined());
    const QJsonObject last = submit(u"marta"_s, "e");
    execute(last, "finished_at = '2026-03-02T00:00:00Z'");
    execute(submit(u"developer"_s, "e"), "finished_at = '2026-03-01T00:00:00Z'");
    execute(submit(u"developer"_s, "e"), "finished_at = now(), cluster_name = 'other'");
    execute(submit(u"developer"_s, "e"), "finished_at = now(), type = 'read'");
    const QJsonValue history = historyOf(asked);
    QCOMPARE(history[u"last_change_at"].toString(), u"2026-03-02T00:00:00Z"_s);
    QCOMPARE(history[u"last_change_by"], last[u"requester_name"]);
}

void TestRequestContext::historyIsShownOnlyToOtherApproversWhilePending()
{
    m_fixture->sql("UPDATE workflow_definitions SET allow_self_approval = true");
    const auto restore = qScopeGuard(
        [&] { m_fixture->sql("UPDATE workflow_definitions SET allow_self_approval = false"); });
    const QJsonObject request = submit(u"admin"_s, "f");
    QVERIFY(historyOf(request).isObject());
    QVERIFY(historyOf(request, u"admin"_s).isUndefined());
    m_fixture->approve(request[u"id"].toString());
    QVERIFY(historyOf(request).isUndefined());
}

void TestRequestContext::possibleApproversAreListedOnlyWithPreferHeader()
{
    m_fixture->sql("INSERT INTO roles (name, permissions) VALUES ('security', '[]')");
    for (const QString &name : {u"sam"_s, u"sue"_s})
        m_fixture->addUser(name, {u"approver"_s, u"security"_s});
    const QJsonObject request = submit(u"developer"_s, "g");
    m_fixture->sql(
        "UPDATE access_requests SET min_approvers = 2, approver_role_name = 'security', "
        "approver_role_id = (SELECT id FROM roles WHERE name = 'security') WHERE id = '" +
        idOf(request) + "'");
    const auto possible = [&](const client::HttpHeaders &headers) {
        return m_fixture->call("GET", pathOf(request), u"developer"_s, {}, headers)
            .object()
            .value("possible_approvers"_L1);
    };
    const client::HttpHeaders asking{{"Prefer"_ba, "approvers"_ba}};
    QVERIFY(possible({}).isUndefined());
    const QJsonValue before = possible(asking);
    QCOMPARE(before[u"role_name"].toString(), u"security"_s);
    QCOMPARE(before[u"people"].toArray().size(), 2);

    QCOMPARE(m_fixture->post(pathOf(request) + u"/approve"_s, u"sam"_s).status, 200);
    const QJsonValue after = possible(asking);
    QCOMPARE(after[u"people"].toArray().size(), 1);
    QCOMPARE(after[u"people"][0][u"display_name"].toString(), u"sue"_s);

    QCOMPARE(m_fixture->post(pathOf(request) + u"/approve"_s, u"sue"_s).status, 200);
    QVERIFY(possible(asking).isUndefined());
}

QTEST_GUILESS_MAIN(TestRequestContext)
#include "tst_request_context.moc"
