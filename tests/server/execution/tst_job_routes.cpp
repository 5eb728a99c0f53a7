// Routes of /jobs for users: new discovery jobs, errors and filters.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/json_text.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::jsonText;
using test::Reply;

namespace {

const QString all = u"/api/v1/jobs"_s;

QJsonObject discovery(const QString &cluster = {})
{
    QJsonObject body{{u"job_type"_s, u"discover"_s},
                     {u"payload"_s, QJsonObject{{u"target_provider_type"_s, u"file"_s}}}};
    if (!cluster.isEmpty())
        body.insert(u"agent_scope"_s, QJsonObject{{u"cluster_name"_s, cluster}});
    return body;
}

} // namespace

class TestJobRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<BrokerFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void queuesADiscovery();
    void invalidJobIsRejectedWithFieldPointer_data();
    void invalidJobIsRejectedWithFieldPointer();
    void jobDetailsRequirePermissionToViewRequest();
    void listReturnsJobsMatchingAllFilters();
    void invalidFiltersReturn400_data();
    void invalidFiltersReturn400();

private:
    [[nodiscard]] Reply post(const QJsonObject &body)
    {
        return m_fixture->post(all, u"admin"_s, jsonText(body));
    }

    [[nodiscard]] QStringList found(const QString &query)
    {
        const Reply reply = m_fixture->get(all + query, u"admin"_s);
        if (reply.status != 200)
            return {QString::number(reply.status)};
        QStringList ids;
        for (const QJsonValue &job : reply.json().toArray())
            ids.append(job.toObject().value("id"_L1).toString());
        return ids;
    }

    std::unique_ptr<BrokerFixture> m_fixture;
};

void TestJobRoutes::queuesADiscovery()
{
    const Reply made = post(discovery(u"eu"_s));
    QCOMPARE(made.status, 201);
    QCOMPARE(made.object().value("status"_L1).toString(), u"queued"_s);
    const QString id = made.object().value("id"_L1).toString();
    const QJsonObject job = m_fixture->get(all + u'/' + id, u"admin"_s).object();
    QCOMPARE(job.value("job_type"_L1).toString(), u"discover"_s);
    QCOMPARE(job.value("agent_scope"_L1).toObject(), (QJsonObject{{u"cluster_name"_s, u"eu"_s}}));
    QCOMPARE(job.value("attempts"_L1), QJsonValue(0));
    QVERIFY(!job.contains(u"request_id"_s));
    QVERIFY(!job.contains(u"claimed_by"_s));
    QCOMPARE(m_fixture->get(all + u"/00000000-0000-4000-8000-00000000000a"_s, u"admin"_s).status,
             404);
    QCOMPARE(m_fixture->get(all + u"/x"_s, u"admin"_s).status, 400);
}

void TestJobRoutes::jobDetailsRequirePermissionToViewRequest()
{
    m_fixture->addUser(u"dana"_s, {u"developer"_s});
    m_fixture->approve(m_fixture->submitPatch());
    const auto fieldsSeenBy = [&](const QString &who) {
        const QJsonObject job = m_fixture->get(all, who).json().toArray().at(0).toObject();
        const QJsonObject same =
            m_fixture->get(all + u'/' + job.value("id"_L1).toString(), who).object();
        return QStringList{job.value("secret_ref"_L1).toString(),
                           job.value("requester_name"_L1).toString(),
                           job == same ? u"same"_s : u"other"_s};
    };
    const QStringList known{u"app/db"_s, u"developer"_s, u"same"_s};
    QCOMPARE(fieldsSeenBy(u"developer"_s), known);
    QCOMPARE(fieldsSeenBy(u"approver"_s), known);
    QCOMPARE(fieldsSeenBy(u"dana"_s), (QStringList{QString(), QString(), u"same"_s}));
}

void TestJobRoutes::invalidJobIsRejectedWithFieldPointer_data()
{
    QTest::addColumn<QString>("member");
    QTest::addColumn<QJsonValue>("value");
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("code");
    const auto row = [](const char *what, const QString &member, const QJsonValue &value,
                        int status, const QString &code) {
        QTest::newRow(what) << member << value << status << code;
    };
    // Users can create only discovery jobs. Patches and reads need an approved request.
    for (const char *type : {"patch", "read", "sync", "verify", "delete", "Discover", ""})
        row(qPrintable(u"type \"%1\""_s.arg(QLatin1StringView(type))), u"job_type"_s,
            QLatin1StringView(type), 422, u"job_type_not_supported"_s);
    row("for a request", u"request_id"_s, u"00000000-0000-4000-8000-00000000000a"_s, 422,
        u"invalid_value"_s);
    row("unknown provider", u"payload"_s, QJsonObject{{u"target_provider_type"_s, u"ftp"_s}}, 422,
        u"invalid_value"_s);
    row("unknown scope", u"agent_scope"_s, QJsonObject{{u"cluster"_s, 5}}, 422, u"invalid_value"_s);
    row("type is a number", u"job_type"_s, 5, 400, u"invalid_field"_s);
    row("unknown member", u"claimed_by"_s, u"x"_s, 400, u"invalid_field"_s);
}

void TestJobRoutes::invalidJobIsRejectedWithFieldPointer()
{
    QFETCH(QString, member);
    QFETCH(QJsonValue, value);
    QFETCH(int, status);
    QFETCH(QString, code);
    QJsonObject body = discovery();
    body.insert(member, value);
    const Reply reply = post(body);
    QVERIFY2(reply.status == status, reply.body.constData());
    QCOMPARE(reply.error(), code);
    const QString pointer = reply.object()
                                .value("errors"_L1)
                                .toArray()
                                .first()
                                .toObject()
                                .value("pointer"_L1)
                                .toString();
    QVERIFY2(pointer.startsWith(u'/' + member), qPrintable(pointer));
    QCOMPARE(m_fixture->count("sync_jobs"), 0);
}

void TestJobRoutes::listReturnsJobsMatchingAllFilters()
{
    const auto agent = m_fixture->mintAgent();
    const QString request = m_fixture->submitPatch();
    m_fixture->approve(request);
    const QString patch =
        m_fixture->asAgent(agent, "POST", u"/jobs/claim"_s).object().value("id"_L1).toString();
    const QString discover = post(discovery()).object().value("id"_L1).toString();
    QVERIFY(!patch.isEmpty() && !discover.isEmpty());

    QCOMPARE(found({}), (QStringList{discover, patch}));
    QCOMPARE(found(u"?status=queued"_s), QStringList{discover});
    QCOMPARE(found(u"?status=claimed"_s), QStringList{patch});
    QCOMPARE(found(u"?status=failed"_s), QStringList());
    QCOMPARE(found(u"?job_type=discover"_s), QStringList{discover});
    QCOMPARE(found(u"?job_type=patch"_s), QStringList{patch});
    QCOMPARE(found(u"?agent_id="_s + agent.id), QStringList{patch});
    QCOMPARE(found(u"?agent_id="_s + request), QStringList());
    QCOMPARE(found(u"?request_id="_s + request), QStringList{patch});
    QCOMPARE(found(u"?request_id="_s + agent.id), QStringList());
    QCOMPARE(found(u"?id_prefix="_s + patch.first(12).toUpper()), QStringList{patch});
    // A job must match all filters.
    QCOMPARE(found(u"?status=claimed&job_type=patch&request_id="_s + request), QStringList{patch});
    QCOMPARE(found(u"?status=queued&request_id="_s + request), QStringList());
}

void TestJobRoutes::invalidFiltersReturn400_data()
{
    QTest::addColumn<QString>("query");
    for (const char *query : {"status=done", "status=", "job_type=all", "agent_id=x",
                              "request_id=1", "requester_id=x", "limit=0", "id_prefix="})
        QTest::newRow(query) << QString::fromLatin1(query);
}

void TestJobRoutes::invalidFiltersReturn400()
{
    QFETCH(QString, query);
    const Reply reply = m_fixture->get(all + u'?' + query, u"admin"_s);
    QCOMPARE(reply.status, 400);
    QCOMPARE(reply.error(), u"invalid_query"_s);
}

QTEST_GUILESS_MAIN(TestJobRoutes)
#include "tst_job_routes.moc"
