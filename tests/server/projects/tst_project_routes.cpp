// Routes of /projects: every documented status.
#include "server/platform/common/page.h"
#include "tests/support/broker/edited_collection.h"

#include <limits>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::EditedCollection;
using test::jsonText;
using test::Reply;

namespace {

const QString all = u"/api/v1/projects"_s;
const QString nowhere = u"/api/v1/projects/00000000-0000-4000-8000-00000000000a"_s;

QStringList namesOf(const Reply &reply)
{
    QStringList names;
    for (const QJsonValue &one : reply.json().toArray())
        names.append(one.toObject().value("name"_L1).toString());
    return names;
}

} // namespace

class TestProjectRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_projects = std::make_unique<EditedCollection>(*m_fixture, all);
    }

    void cleanup()
    {
        m_projects.reset();
        m_fixture.reset();
    }

    void createsAndReturnsProject();
    void createRejectsDuplicateNameAndInvalidFields();
    void listIsPagedInCreationOrder();
    void archivedProjectRejectsRequestsUntilReactivated();
    void listsEnvironmentsOfProject();
    void scopedUserSeesAndEditsOnlyOwnProject();
    void createAndStatusChangeAreAudited();

private:
    Reply setStatus(const QJsonObject &project, const QByteArray &body, const QString &asName);

    std::unique_ptr<BrokerFixture> m_fixture;
    std::unique_ptr<EditedCollection> m_projects;
};

Reply TestProjectRoutes::setStatus(const QJsonObject &project, const QByteArray &body,
                                   const QString &asName)
{
    return m_fixture->call("PUT", m_projects->pathOf(project) + u"/status"_s, asName, body);
}

void TestProjectRoutes::createsAndReturnsProject()
{
    const Reply plain = m_projects->post({{u"name"_s, u" shop "_s}});
    QCOMPARE(plain.status, 201);
    const QJsonObject shop = plain.object();
    QCOMPARE(shop.value("name"_L1).toString(), u"shop"_s);
    QCOMPARE(shop.value("status"_L1).toString(), u"active"_s);
    QVERIFY(!shop.contains(u"owner_team_id"_s));
    QCOMPARE(m_projects->read(shop), shop);
    const QJsonObject old = m_projects->create(
        {{u"name"_s, u"old"_s}, {u"owner_team_id"_s, u"team-7"_s}, {u"status"_s, u"archived"_s}});
    QCOMPARE(old.value("owner_team_id"_L1).toString(), u"team-7"_s);
    QCOMPARE(old.value("status"_L1).toString(), u"archived"_s);
    QCOMPARE(m_fixture->get(nowhere, u"admin"_s).status, 404);
}

void TestProjectRoutes::createRejectsDuplicateNameAndInvalidFields()
{
    m_projects->create({{u"name"_s, u"shop"_s}});
    const Reply taken = m_projects->post({{u"name"_s, u"shop"_s}});
    QCOMPARE(taken.status, 409);
    QCOMPARE(taken.error(), u"conflict"_s);
    const std::vector<std::pair<QString, QString>> faults{{u"name"_s, u" "_s},
                                                          {u"name"_s, QString(201, u'x')},
                                                          {u"owner_team_id"_s, u"a\nb"_s},
                                                          {u"status"_s, u"Active"_s},
                                                          {u"status"_s, u""_s}};
    for (const auto &[member, value] : faults) {
        QJsonObject body{{u"name"_s, u"fresh"_s}};
        body.insert(member, value);
        const Reply refused = m_projects->post(body);
        QVERIFY2(refused.status == 422, refused.body.constData());
        QVERIFY2(refused.body.contains("\"/" + member.toLatin1() + "\""), refused.body.constData());
    }
    QCOMPARE(m_projects->post({}).status, 400);
    QCOMPARE(m_fixture->count("projects"), 1);
}

/// Projects are listed with the oldest first.
void TestProjectRoutes::listIsPagedInCreationOrder()
{
    for (const QString &name : {u"c"_s, u"a"_s, u"b"_s})
        m_projects->create({{u"name"_s, name}});
    const Reply first = m_fixture->get(all + u"?limit=2"_s, u"auditor"_s);
    QCOMPARE(namesOf(first), (QStringList{u"c"_s, u"a"_s}));
    const QByteArray link = first.header("link");
    const Reply second =
        m_fixture->get(QString::fromLatin1(link.mid(1, link.indexOf('>') - 1)), u"auditor"_s);
    QCOMPARE(namesOf(second), QStringList{u"b"_s});
    QVERIFY(second.header("link").isEmpty());
    QCOMPARE(m_fixture->get(all + u"?limit=0"_s, u"auditor"_s).status, 400);
    QCOMPARE(m_fixture->get(all + u"?cursor=x"_s, u"auditor"_s).status, 400);
    for (const qint64 time :
         {std::numeric_limits<qint64>::min(), std::numeric_limits<qint64>::max()}) {
        const QString forged = domain::encodeCursor({.time = {time}, .id = QUuid::createUuid()});
        QCOMPARE(m_fixture->get(all + u"?cursor="_s + forged, u"auditor"_s).status, 400);
    }
}

/// An archived project accepts no new requests.
void TestProjectRoutes::archivedProjectRejectsRequestsUntilReactivated()
{
    const QJsonObject shop = m_projects->create({{u"name"_s, u"shop"_s}});
    EditedCollection(*m_fixture, u"/api/v1/environments"_s)
        .create({{u"project_id"_s, shop.value("id"_L1)},
                 {u"name"_s, u"dev"_s},
                 {u"targets"_s, QJsonArray{QJsonObject{{u"provider_type"_s, u"file"_s},
                                                       {u"secret_ref_prefix"_s, u"app/"_s}}}}});
    const auto submit = [&] {
        const QJsonObject body{{u"target_provider_type"_s, u"file"_s},
                               {u"target_secret_ref"_s, u"app/db"_s},
                               {u"justification"_s, u"because"_s},
                               {u"key_values"_s, QJsonObject{{u"K"_s, u"v"_s}}}};
        return m_fixture->post(u"/api/v1/requests"_s, u"developer"_s, jsonText(body)).status;
    };
    QCOMPARE(submit(), 201);
    QCOMPARE(setStatus(shop, R"({"status":"archived"})", u"admin"_s).status, 204);
    QCOMPARE(m_projects->read(shop).value("status"_L1).toString(), u"archived"_s);
    QCOMPARE(submit(), 422);
    QCOMPARE(setStatus(shop, R"({"status":"active"})", u"admin"_s).status, 204);
    QCOMPARE(submit(), 201);
    QCOMPARE(setStatus(shop, R"({"status":"gone"})", u"admin"_s).status, 422);
    QCOMPARE(setStatus(shop, "{}", u"admin"_s).status, 400);
    QCOMPARE(setStatus(shop, R"({"status":"archived"})", u"developer"_s).status, 403);
    QCOMPARE(
        m_fixture->call("PUT", nowhere + u"/status"_s, u"admin"_s, R"({"status":"active"})").status,
        404);
}

void TestProjectRoutes::listsEnvironmentsOfProject()
{
    const QJsonObject shop = m_projects->create({{u"name"_s, u"shop"_s}});
    const QJsonObject other = m_projects->create({{u"name"_s, u"other"_s}});
    EditedCollection environments(*m_fixture, u"/api/v1/environments"_s);
    for (const QString &name : {u"prod"_s, u"dev"_s})
        environments.create({{u"name"_s, name}, {u"project_id"_s, shop.value("id"_L1)}});
    const QString path = m_projects->pathOf(shop) + u"/environments"_s;
    QCOMPARE(namesOf(m_fixture->get(path, u"auditor"_s)), (QStringList{u"dev"_s, u"prod"_s}));
    const Reply first = m_fixture->get(path + u"?limit=1"_s, u"auditor"_s);
    QCOMPARE(namesOf(first), QStringList{u"dev"_s});
    const QString next =
        QString::fromLatin1(first.header("link")).section(u'<', 1).section(u'>', 0, 0);
    const Reply last = m_fixture->get(next, u"auditor"_s);
    QCOMPARE(namesOf(last), QStringList{u"prod"_s});
    QVERIFY(last.header("link").isEmpty());
    QCOMPARE(m_fixture->get(path + u"?limit=0"_s, u"auditor"_s).error(), u"invalid_query"_s);
    QCOMPARE(m_fixture->get(m_projects->pathOf(other) + u"/environments"_s, u"auditor"_s).json(),
             QJsonValue(QJsonArray()));
    const Reply unknown = m_fixture->get(nowhere + u"/environments"_s, u"auditor"_s);
    QCOMPARE(unknown.status, 200);
    QCOMPARE(unknown.json(), QJsonValue(QJsonArray()));
}

/// A user whose grants are all limited to one project sees and edits only that one.
void TestProjectRoutes::scopedUserSeesAndEditsOnlyOwnProject()
{
    const QJsonObject shop = m_projects->create({{u"name"_s, u"shop"_s}});
    const QJsonObject bank = m_projects->create({{u"name"_s, u"bank"_s}});
    const QUuid tenant = m_fixture->addUser(u"tenant"_s);
    const QByteArray id = shop.value("id"_L1).toString().toLatin1();
    m_fixture->sql(
        "INSERT INTO roles (name, permissions) VALUES ('tenancy', '[\"project.edit\"]')");
    m_fixture->grant(tenant, u"tenancy"_s, R"({"project_id":")" + id + "\"}");
    QCOMPARE(namesOf(m_fixture->get(all, u"tenant"_s)), QStringList{u"shop"_s});
    QCOMPARE(m_fixture->get(m_projects->pathOf(shop), u"tenant"_s).status, 200);
    QCOMPARE(m_fixture->get(m_projects->pathOf(bank), u"tenant"_s).status, 404);
    QCOMPARE(setStatus(shop, R"({"status":"archived"})", u"tenant"_s).status, 204);
    QCOMPARE(setStatus(bank, R"({"status":"archived"})", u"tenant"_s).status, 404);
    const Reply made = m_fixture->post(all, u"tenant"_s, R"({"name":"mine"})");
    QCOMPARE(made.status, 403);
    QCOMPARE(made.error(), u"missing_permission"_s);
    // Users without grants see no projects.
    QCOMPARE(namesOf(m_fixture->get(all, u"nobody"_s)), QStringList());
    QCOMPARE(m_fixture->get(m_projects->pathOf(shop), u"nobody"_s).status, 404);
    // A grant for one environment does not allow archiving the project.
    m_fixture->sql("UPDATE user_roles SET scope = scope || '{\"environment\":\"dev\"}' "
                   "WHERE scope <> '{}'");
    QCOMPARE(setStatus(shop, R"({"status":"active"})", u"tenant"_s).status, 403);
    QCOMPARE(m_projects->read(shop).value("status"_L1).toString(), u"archived"_s);
}

void TestProjectRoutes::createAndStatusChangeAreAudited()
{
    const QJsonObject shop = m_projects->create({{u"name"_s, u"shop"_s}});
    QCOMPARE(setStatus(shop, R"({"status":"archived"})", u"admin"_s).status, 204);
    // The status is unchanged, so no row is added.
    QCOMPARE(setStatus(shop, R"({"status":"archived"})", u"admin"_s).status, 204);
    const QByteArray who = "user:" + m_fixture->idOf(u"admin"_s).toByteArray(QUuid::WithoutBraces);
    const QByteArray where = " FROM audit_events WHERE resource = 'project:" +
                             shop.value("id"_L1).toString().toLatin1() + "' AND actor = '" + who +
                             "'";
    QCOMPARE(m_fixture->value("SELECT string_agg(action, ' ' ORDER BY occurred_at)" + where),
             u"project.create project.update"_s);
    QCOMPARE(
        m_fixture->value("SELECT metadata::text" + where + " AND action = 'project.update'"),
        uR"({"name": "shop", "after": {"status": "archived"}, "before": {"status": "active"}})"_s);
}

QTEST_GUILESS_MAIN(TestProjectRoutes)
#include "tst_project_routes.moc"
