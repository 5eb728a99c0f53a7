// HTTP as common clients and proxies use it.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/server_loop.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QByteArray targetedRequest = R"("target_provider_type":"file","target_secret_ref":"app/db",)"
                                   R"("justification":"because","key_values":{"K":"v"})";

QByteArray textOf(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

} // namespace

class TestHttpConventions : public QObject
{
    Q_OBJECT

public:
    static void initMain() { test::useServerLoop(); }

private Q_SLOTS:
    void initTestCase();
    void bearerSchemeIsCaseInsensitive();
    void aRefusedTokenIsReportedAsInvalid();
    void doubleSlashesAreRedirectedBehindProxy();
    void tlsTerminatedSettingEnablesProxyRedirects();
    void unchangedResourcesAreNotSentAgain();
    void ifMatchAcceptsWeakEtagFromCompressingProxy();
    void jsonBodyIsAcceptedWithWrongContentType();
    void nonJsonBodyErrorExplainsCause();
    void createReturnsLocationHeader();
    void nullJsonFieldIsTreatedAsAbsent();
    void responseBodyIsAcceptedAsRequestBody();
    void usersAndAgentsCanBeFetchedIndividually();

    void cleanupTestCase() { m_fixture.reset(); }

private:
    [[nodiscard]] Reply created(const QString &path, const QByteArray &body);

    std::unique_ptr<BrokerFixture> m_fixture;
};

void TestHttpConventions::initTestCase()
{
    m_fixture = std::make_unique<BrokerFixture>(
        [](config::ServerConfig &config) { config.gitops.enabled = true; });
}

/// Creates an object as `admin`. Aborts the test if the server does not return the object's id.
Reply TestHttpConventions::created(const QString &path, const QByteArray &body)
{
    Reply made = m_fixture->post(path, u"admin"_s, body);
    const QString id = made.object().value("id"_L1).toString();
    if (made.status != 201 || id.isEmpty())
        qFatal("%s", (QByteArray::number(made.status) + made.body).constData());
    return made;
}

void TestHttpConventions::bearerSchemeIsCaseInsensitive()
{
    const QByteArray token = m_fixture->tokenOf(u"developer"_s);
    const auto statusWith = [&](const QByteArray &value) {
        return m_fixture->call("GET", u"/api/v1/users/me"_s, {}, {}, {{"Authorization", value}})
            .status;
    };
    for (const QByteArray &scheme : {"Bearer "_ba, "bearer "_ba, "BEARER "_ba, "Bearer   "_ba})
        QCOMPARE(statusWith(scheme + token), 200);
    for (const QByteArray &wrong : {"Bearer"_ba, "Bearer"_ba + token, "Basic "_ba + token, token})
        QCOMPARE(statusWith(wrong), 401);
}

void TestHttpConventions::aRefusedTokenIsReportedAsInvalid()
{
    const auto challenge = [&](const QString &path, const client::HttpHeaders &headers) {
        const Reply reply = m_fixture->call("GET", path, {}, {}, headers);
        return reply.status == 401 ? reply.header("www-authenticate") : QByteArray();
    };
    const QByteArray plain = "Bearer realm=\"secret-broker\"";
    QCOMPARE(challenge(u"/api/v1/users/me"_s, {}), plain);
    QCOMPARE(challenge(u"/api/v1/users/me"_s, {{"Authorization", "Bearer x.y.z"}}),
             plain + ", error=\"invalid_token\"");
    const auto agent = m_fixture->mintAgent();
    QCOMPARE(
        m_fixture->asAgent({agent.id, "wrong"}, "POST", u"/heartbeat"_s).header("www-authenticate"),
        plain);
}

/// A proxy applies its access rules to the path as sent. The server therefore redirects to the
/// normalized path, so that the proxy checks that, too.
void TestHttpConventions::doubleSlashesAreRedirectedBehindProxy()
{
    QCOMPARE(m_fixture->get(u"/api//v1/users/me"_s, u"developer"_s).status, 200);
    const Reply proxied = m_fixture->call("GET", u"//api/v1//users?limit=5&cursor="_s, u"admin"_s,
                                          {}, {{"X-Forwarded-For", "192.0.2.1"}});
    QCOMPARE(proxied.status, 308);
    QCOMPARE(proxied.header("location"), "/api/v1/users?limit=5&cursor="_ba);
    const Reply made = m_fixture->call("POST", u"/api//v1/requests"_s, u"developer"_s,
                                       '{' + targetedRequest + '}', {{"Via", "1.1 proxy"}});
    QCOMPARE(made.status, 308);
    QCOMPARE(m_fixture->count("access_requests"), 0);
    QCOMPARE(m_fixture->call("GET", u"/api//nothing"_s, {}, {}, {{"Via", "1.1 proxy"}}).status,
             404);
}

/// Some proxies add no header. SB_TLS_TERMINATED declares them.
void TestHttpConventions::tlsTerminatedSettingEnablesProxyRedirects()
{
    m_fixture.reset();
    {
        const BrokerFixture behindProxy(
            [](config::ServerConfig &config) { config.tlsTerminated = true; });
        QCOMPARE(behindProxy.http->send({.path = u"/api//v1/openapi.json"_s}).status, 308);
        QCOMPARE(behindProxy.http->send({.path = u"/api/v1/openapi.json"_s}).status, 200);
    }
    initTestCase();
}

void TestHttpConventions::unchangedResourcesAreNotSentAgain()
{
    const QString project =
        created(u"/api/v1/projects"_s, R"({"name":"known"})").object().value("id"_L1).toString();
    QStringList paths;
    for (const QString &list : {u"/api/v1/workflows"_s, u"/api/v1/policies"_s, u"/api/v1/roles"_s})
        paths.append(list + u'/' + m_fixture->get(list, u"admin"_s).json()[0]["id"_L1].toString());
    paths.append(
        QString::fromLatin1(created(u"/api/v1/environments"_s,
                                    textOf({{u"project_id"_s, project}, {u"name"_s, u"known"_s}}))
                                .header("location")));
    paths.append(QString::fromLatin1(
        created(
            u"/api/v1/argocd-endpoints"_s,
            R"({"name":"known","base_url":"https://argocd.example.org","token_b64":"dG9rZW4="})")
            .header("location")));
    for (const QString &path : paths) {
        const Reply whole = m_fixture->get(path, u"admin"_s);
        QVERIFY2(whole.status == 200, qPrintable(path));
        const QByteArray tag = whole.header("etag");
        const auto statusWith = [&](const QByteArray &known) {
            return m_fixture->call("GET", path, u"admin"_s, {}, {{"If-None-Match", known}}).status;
        };
        QCOMPARE(statusWith(tag), 304);
        QCOMPARE(statusWith("W/" + tag), 304);
        QCOMPARE(statusWith("\"999\", " + tag.chopped(1) + "-gzip\""), 304);
        QCOMPARE(statusWith("\"999\""), 200);
        // An unauthenticated caller cannot check the version.
        QVERIFY(m_fixture->call("GET", path, {}, {}, {{"If-None-Match", tag}}).status == 401);
    }
}

void TestHttpConventions::ifMatchAcceptsWeakEtagFromCompressingProxy()
{
    const Reply made = created(u"/api/v1/workflows"_s, R"({"name":"compressed"})");
    const QString path = QString::fromLatin1(made.header("location"));
    const Reply read = m_fixture->get(path, u"admin"_s);
    const Reply edited = m_fixture->call("PUT", path, u"admin"_s, read.body,
                                         {{"If-Match", "W/" + read.header("etag")}});
    QVERIFY2(edited.status == 204, edited.body.constData());
    const Reply late =
        m_fixture->call("PUT", path, u"admin"_s, read.body, {{"If-Match", "W/\"99\""}});
    QCOMPARE(late.status, 412);
}

void TestHttpConventions::jsonBodyIsAcceptedWithWrongContentType()
{
    for (const QByteArray &type :
         {"application/json"_ba, "application/x-www-form-urlencoded"_ba, "text/plain"_ba}) {
        const Reply made = m_fixture->call("POST", u"/api/v1/requests"_s, u"developer"_s,
                                           '{' + targetedRequest + '}', {{"Content-Type", type}});
        QVERIFY2(made.status == 201, made.body.constData());
    }
}

void TestHttpConventions::nonJsonBodyErrorExplainsCause()
{
    const auto refusal = [&](const QByteArray &body, const client::HttpHeaders &headers) {
        return m_fixture->call("POST", u"/api/v1/requests"_s, u"developer"_s, body, headers);
    };
    const Reply packed = refusal("\x1f\x8b\x08"_ba, {{"Content-Encoding", "gzip"}});
    QCOMPARE(packed.status, 415);
    QCOMPARE(packed.error(), u"invalid_json"_s);
    QCOMPARE(packed.header("accept-encoding"), "identity"_ba);
    QVERIFY(packed.body.contains("content encoding gzip is not supported"));
    const Reply form = refusal("a=b", {{"Content-Type", "application/x-www-form-urlencoded"}});
    QCOMPARE(form.status, 415);
    QVERIFY(form.body.contains("application/x-www-form-urlencoded"));
    const Reply latin = refusal("{\"justification\":\"\xe9t\xe9\"}",
                                {{"Content-Type", "application/json; charset=iso-8859-1"}});
    QVERIFY2(latin.body.contains("not valid UTF-8"), latin.body.constData());
    // A syntax error in JSON stays a 400, although `curl -d` declares the body as a form.
    const Reply slip = refusal("{\"a\":}", {{"Content-Type", "application/x-www-form-urlencoded"}});
    QCOMPARE(slip.status, 400);
}

void TestHttpConventions::createReturnsLocationHeader()
{
    const std::vector<std::pair<QString, QByteArray>> things{
        {u"/api/v1/users"_s, R"({"email":"placed@example.org"})"},
        {u"/api/v1/agents"_s, R"({"name":"placed"})"},
        {u"/api/v1/projects"_s, R"({"name":"placed"})"},
        {u"/api/v1/roles"_s, R"({"name":"placed"})"},
        {u"/api/v1/requests/read"_s,
         R"({"target_provider_type":"file","target_secret_ref":"a","justification":"because"})"},
        {u"/api/v1/jobs"_s, R"({"job_type":"discover","payload":{"target_provider_type":"file"}})"},
    };
    for (const auto &[path, body] : things) {
        const Reply made = created(path, body);
        const QString place = QString::fromLatin1(made.header("location"));
        const Reply found = m_fixture->get(place, u"admin"_s);
        QVERIFY2(found.status == 200, qPrintable(path + u' ' + place));
        QCOMPARE(found.object().value("id"_L1), made.object().value("id"_L1));
    }
    // A replayed response has the Location header, too.
    const client::HttpHeaders key{{"Idempotency-Key", "placed"}};
    const QByteArray request = '{' + targetedRequest + '}';
    const Reply first = m_fixture->post(u"/api/v1/requests"_s, u"developer"_s, request, key);
    const Reply again = m_fixture->post(u"/api/v1/requests"_s, u"developer"_s, request, key);
    QCOMPARE(again.header("idempotency-replayed"), "true"_ba);
    QVERIFY(!first.header("location").isEmpty());
    QCOMPARE(again.header("location"), first.header("location"));
}

/// Many clients send `null` for an absent value.
void TestHttpConventions::nullJsonFieldIsTreatedAsAbsent()
{
    const Reply made = m_fixture->post(
        u"/api/v1/requests"_s, u"developer"_s,
        '{' + targetedRequest +
            R"(,"cluster_name":null,"environment":null,"project_id":null,"key_values_b64":null,)"
            R"("target_provider_config":null,"requester_id":null})");
    QVERIFY2(made.status == 201, made.body.constData());
    const Reply user =
        m_fixture->post(u"/api/v1/users"_s, u"admin"_s,
                        R"({"email":"null@example.org","display_name":null,"kind":null})");
    QVERIFY2(user.status == 201, user.body.constData());
    const Reply refused = m_fixture->post(u"/api/v1/users"_s, u"admin"_s, R"({"email":null})");
    QCOMPARE(refused.status, 400);
    QVERIFY2(refused.body.contains("email is required"), refused.body.constData());
    const QString place = QString::fromLatin1(made.header("location"));
    QCOMPARE(m_fixture->post(place + u"/cancel"_s, u"developer"_s, "null\n").status, 200);
    // PUT replaces the whole object, so `null` counts as a missing field.
    const Reply workflow = created(u"/api/v1/workflows"_s, R"({"name":"null"})");
    QJsonObject edited = workflow.object();
    edited.insert(u"enabled"_s, QJsonValue::Null);
    QCOMPARE(m_fixture
                 ->call("PUT", QString::fromLatin1(workflow.header("location")), u"admin"_s,
                        textOf(edited))
                 .status,
             422);
}

void TestHttpConventions::responseBodyIsAcceptedAsRequestBody()
{
    const Reply project = created(u"/api/v1/projects"_s, R"({"name":"back"})");
    const QString id = project.object().value("id"_L1).toString();
    const Reply environment =
        created(u"/api/v1/environments"_s, textOf({{u"project_id"_s, id}, {u"name"_s, u"back"_s}}));
    const Reply user = created(u"/api/v1/users"_s, R"({"email":"back@example.org"})");
    const Reply role = created(u"/api/v1/roles"_s, R"({"name":"back"})");
    const std::vector<std::pair<const Reply *, QString>> parts{{&project, u"/status"_s},
                                                               {&environment, u"/targets"_s},
                                                               {&user, u"/enabled"_s},
                                                               {&role, u"/permissions"_s}};
    for (const auto &[made, part] : parts) {
        const QString path = QString::fromLatin1(made->header("location"));
        const Reply read = m_fixture->get(path, u"admin"_s);
        const Reply sent = m_fixture->call("PUT", path + part, u"admin"_s, read.body);
        QVERIFY2(sent.status == 204, (part.toLatin1() + sent.body).constData());
    }
    const auto agent = m_fixture->mintAgent();
    QJsonObject twin = m_fixture->get(u"/api/v1/agents/"_s + agent.id, u"admin"_s).object();
    twin.insert(u"name"_s, u"twin"_s);
    QVERIFY(created(u"/api/v1/agents"_s, textOf(twin)).object().value("id"_L1) != agent.id);
    QJsonObject namesake =
        m_fixture->get(QString::fromLatin1(user.header("location")), u"admin"_s).object();
    namesake.insert(u"email"_s, u"again@example.org"_s);
    namesake.remove(u"enabled"_s);
    QVERIFY(namesake.contains(u"has_second_factor"_s));
    QCOMPARE(m_fixture->post(u"/api/v1/users"_s, u"admin"_s, textOf(namesake)).status, 201);
    // The same works on another server, where the name is free.
    QJsonObject copy = project.object();
    copy.insert(u"name"_s, u"back again"_s);
    const Reply copied = created(u"/api/v1/projects"_s, textOf(copy));
    QVERIFY(copied.object().value("id"_L1) != copy.value("id"_L1));
}

void TestHttpConventions::usersAndAgentsCanBeFetchedIndividually()
{
    const QString approver = m_fixture->idOf(u"approver"_s).toString(QUuid::WithoutBraces);
    const Reply one = m_fixture->get(u"/api/v1/users/"_s + approver, u"admin"_s);
    QCOMPARE(one.status, 200);
    QCOMPARE(one.object().value("email"_L1).toString(), u"approver@example.org"_s);
    const auto byEmail = [&](const QString &email) {
        return m_fixture->get(u"/api/v1/users?email="_s + email, u"admin"_s).json().toArray();
    };
    QCOMPARE(byEmail(u"Approver%40Example.org"_s), QJsonArray{one.object()});
    QCOMPARE(byEmail(u"nobody.at.all@example.org"_s), QJsonArray());

    const auto agent = m_fixture->mintAgent();
    const Reply known = m_fixture->get(u"/api/v1/agents/"_s + agent.id, u"developer"_s);
    QCOMPARE(known.status, 200);
    QVERIFY(m_fixture->get(u"/api/v1/agents"_s, u"developer"_s)
                .json()
                .toArray()
                .contains(known.object()));
    const QString unknown = u"00000000-0000-4000-8000-00000000000a"_s;
    QCOMPARE(m_fixture->get(u"/api/v1/users/"_s + unknown, u"admin"_s).status, 404);
    QCOMPARE(m_fixture->get(u"/api/v1/agents/"_s + unknown, u"admin"_s).status, 404);
    QCOMPARE(m_fixture->get(u"/api/v1/users/"_s + approver, u"approver"_s).status, 403);
}

QTEST_GUILESS_MAIN(TestHttpConventions)
#include "tst_http_conventions.moc"
