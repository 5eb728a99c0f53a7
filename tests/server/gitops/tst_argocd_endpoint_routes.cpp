// Routes of /argocd-endpoints: every documented status, and responses without the token.
#include "tests/support/broker/gitops_fixture.h"

#include <QJsonArray>
#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ArgocdMood;
using test::ArgocdServer;
using test::GitopsFixture;
using test::Reply;

namespace {

const QString endpointsPath = u"/api/v1/argocd-endpoints"_s;
const QString nowhere = u"/00000000-0000-4000-8000-00000000000a"_s;

QByteArray endpointWith(const QByteArray &url, const QByteArray &tokenBase64,
                        const QByteArray &more = {})
{
    return R"({"name":"x","base_url":")" + url + R"(","token_b64":")" + tokenBase64 + "\"" + more +
           "}";
}

} // namespace

class TestArgocdEndpointRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<GitopsFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void createdEndpointIsReturnedWithoutToken();
    void badEndpointsAreRefused_data();
    void badEndpointsAreRefused();
    void environmentLinkIsStoredAndClearedOnDelete();
    void namesAreUniqueAmongNonDeletedEndpoints();
    void endpointCanBeDisabledAndEnabled();
    void updateAndDeleteHonorIfMatch();
    void deleteErasesTokenAndMappings();
    void endpointListIsPagedByName();
    void discoveryListsApplicationsAndRecordsHealth();
    void failedDiscoveryReturns503WithCause();
    void atMostTwoConcurrentCallsWaitForUnresponsiveArgocd();
    void shutdownCancelsPendingArgocdCall();
    void createHonorsIdempotencyKey();

private:
    [[nodiscard]] QByteArray audited(const QByteArray &action) const
    {
        return m_fixture
            ->value("SELECT concat_ws(' ', actor, status, resource, metadata::text) FROM "
                    "audit_events WHERE action = '" +
                    action + "' ORDER BY seq DESC LIMIT 1")
            .toUtf8();
    }

    std::unique_ptr<GitopsFixture> m_fixture;
};

void TestArgocdEndpointRoutes::createdEndpointIsReturnedWithoutToken()
{
    const Reply made = m_fixture->post(
        endpointsPath, u"admin"_s,
        m_fixture->endpointBody("prod", ArgocdServer::token, R"(,"tls_server_name":"localhost")"));
    QCOMPARE(made.status, 201);
    QCOMPARE(made.header("etag"), "\"1\""_ba);
    const QJsonObject endpoint = made.object();
    const QString id = endpoint.value("id"_L1).toString();
    QCOMPARE(endpoint.value("name"_L1).toString(), u"prod"_s);
    QCOMPARE(endpoint.value("base_url"_L1).toString(), m_fixture->argocd.url());
    QCOMPARE(endpoint.value("tls_server_name"_L1).toString(), u"localhost"_s);
    QCOMPARE(endpoint.value("enabled"_L1), QJsonValue(true));
    QVERIFY(!endpoint.value("kms_key_id"_L1).toString().isEmpty());
    QVERIFY(!endpoint.contains("environment_id"_L1));
    QVERIFY(!endpoint.contains("last_health_at"_L1));
    QVERIFY(!endpoint.contains("health_error"_L1));

    const Reply shown = m_fixture->get(endpointsPath + u'/' + id, u"nobody"_s);
    QCOMPARE(shown.status, 200);
    QCOMPARE(shown.object(), endpoint);
    QCOMPARE(shown.header("etag"), "\"1\""_ba);
    const Reply listed = m_fixture->get(endpointsPath, u"nobody"_s);
    QCOMPARE(listed.json().toArray(), (QJsonArray{endpoint}));
    QCOMPARE(m_fixture->get(endpointsPath + nowhere, u"admin"_s).status, 404);
    QCOMPARE(m_fixture->get(endpointsPath + u"/x"_s, u"admin"_s).status, 400);
    for (const Reply *reply : {&made, &shown, &listed}) {
        QVERIFY(!reply->body.contains(ArgocdServer::token));
        QVERIFY(!reply->body.contains(ArgocdServer::token.toBase64()));
        QVERIFY(!reply->body.contains("BEGIN CERTIFICATE"));
    }
    const QByteArray event = audited("argocd_endpoint.create");
    QVERIFY2(
        event.startsWith("user:" + m_fixture->idOf(u"admin"_s).toByteArray(QUuid::WithoutBraces) +
                         " success argocd_endpoint:" + id.toUtf8()),
        event.constData());
    QVERIFY2(event.contains("\"base_url\"") && event.contains("\"kms_key_id\""), event.constData());
}

void TestArgocdEndpointRoutes::badEndpointsAreRefused_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QByteArray>("pointer");
    const auto row = [](const char *what, const QByteArray &body, const QByteArray &pointer) {
        QTest::newRow(what) << body << pointer;
    };
    const QByteArray url = "https://argocd.example.org";
    row("plain http", endpointWith("http://argocd.example.org", "dA=="), "/base_url");
    row("user in the URL", endpointWith("https://u:p@argocd.example.org", "dA=="), "/base_url");
    row("query", endpointWith(url + "?a=b", "dA=="), "/base_url");
    row("no URL", endpointWith("argocd", "dA=="), "/base_url");
    row("empty token", endpointWith(url, ""), "/token_b64");
    row("line break in the token", endpointWith(url, "dG9rZW4K"), "/token_b64");
    row("blank name", R"({"name":" ","base_url":"https://a.b","token_b64":"dA=="})", "/name");
    row("no PEM", endpointWith(url, "dA==", R"(,"tls_ca_pem":"hello")"), "/tls_ca_pem");
    row("no host name", endpointWith(url, "dA==", R"(,"tls_server_name":"a b")"),
        "/tls_server_name");
    row("no such environment",
        endpointWith(url, "dA==", R"(,"environment_id":"00000000-0000-4000-8000-00000000000a")"),
        "/environment_id");
}

void TestArgocdEndpointRoutes::badEndpointsAreRefused()
{
    QFETCH(QByteArray, body);
    QFETCH(QByteArray, pointer);
    const Reply reply = m_fixture->post(endpointsPath, u"admin"_s, body);
    QVERIFY2(reply.status == 422, reply.body.constData());
    QCOMPARE(reply.error(), u"invalid_value"_s);
    QVERIFY2(reply.body.contains("\"pointer\":\"" + pointer + "\""), reply.body.constData());
    QVERIFY(!reply.body.contains("dG9rZW4K"));
    QCOMPARE(m_fixture->count("argocd_endpoints"), 0);
}

void TestArgocdEndpointRoutes::environmentLinkIsStoredAndClearedOnDelete()
{
    const QString environment = m_fixture->value(
        "WITH p AS (INSERT INTO projects (name) VALUES ('shop') RETURNING id) "
        "INSERT INTO environments (project_id, name, type) SELECT id, 'prod', 'prod' FROM p "
        "RETURNING id");
    const Reply made =
        m_fixture->post(endpointsPath, u"admin"_s,
                        m_fixture->endpointBody(
                            "prod", "t", R"(,"environment_id":")" + environment.toUtf8() + "\""));
    QCOMPARE(made.object().value("environment_id"_L1).toString(), environment);
    QVERIFY(audited("argocd_endpoint.create").contains(environment.toUtf8()));
    m_fixture->sql("DELETE FROM environments");
    const QString id = made.object().value("id"_L1).toString();
    QVERIFY(!m_fixture->get(endpointsPath + u'/' + id, u"admin"_s)
                 .object()
                 .contains("environment_id"_L1));
}

void TestArgocdEndpointRoutes::namesAreUniqueAmongNonDeletedEndpoints()
{
    const QString id = m_fixture->addEndpoint();
    const Reply again = m_fixture->post(endpointsPath, u"admin"_s, m_fixture->endpointBody());
    QCOMPARE(again.status, 409);
    QCOMPARE(again.error(), u"conflict"_s);
    QCOMPARE(m_fixture->call("DELETE", endpointsPath + u'/' + id, u"admin"_s).status, 204);
    m_fixture->addEndpoint();
}

void TestArgocdEndpointRoutes::endpointCanBeDisabledAndEnabled()
{
    const QString id = m_fixture->addEndpoint();
    const QString path = endpointsPath + u'/' + id + u"/enabled"_s;
    const auto put = [&](const QByteArray &body) {
        return m_fixture->call("PUT", path, u"admin"_s, body);
    };
    const Reply off = put(R"({"enabled":false})");
    QCOMPARE(off.status, 204);
    QCOMPARE(off.header("etag"), "\"2\""_ba);
    QCOMPARE(m_fixture->get(endpointsPath + u'/' + id, u"admin"_s).object().value("enabled"_L1),
             QJsonValue(false));
    QVERIFY(audited("argocd_endpoint.set_enabled").contains(R"("before": {"enabled": true})"));
    // Setting the same value again changes nothing and adds no audit row.
    QCOMPARE(put(R"({"enabled":false})").header("etag"), "\"2\""_ba);
    QCOMPARE(m_fixture->count("audit_events WHERE action = 'argocd_endpoint.set_enabled'"), 1);
    QCOMPARE(put(R"({"enabled":true})").status, 204);
    QCOMPARE(put("{}").status, 400);
    QCOMPARE(m_fixture
                 ->call("PUT", endpointsPath + nowhere + u"/enabled"_s, u"admin"_s,
                        R"({"enabled":true})")
                 .status,
             404);
}

void TestArgocdEndpointRoutes::updateAndDeleteHonorIfMatch()
{
    const QString id = m_fixture->addEndpoint();
    const QString path = endpointsPath + u'/' + id;
    const auto put = [&](const QByteArray &tag) {
        return m_fixture
            ->call("PUT", path + u"/enabled"_s, u"admin"_s, R"({"enabled":false})",
                   {{"If-Match", tag}})
            .status;
    };
    QCOMPARE(put("nonsense"), 400);
    QCOMPARE(put("\"7\""), 412);
    QCOMPARE(put("\"1\""), 204);
    QCOMPARE(m_fixture->call("DELETE", path, u"admin"_s, {}, {{"If-Match", "\"1\""}}).status, 412);
    QCOMPARE(m_fixture->call("DELETE", path, u"admin"_s, {}, {{"If-Match", "\"2\""}}).status, 204);
}

void TestArgocdEndpointRoutes::deleteErasesTokenAndMappings()
{
    const QString id = m_fixture->addEndpoint();
    const QString mapping = m_fixture->addMapping(id);
    const QString path = endpointsPath + u'/' + id;
    QCOMPARE(m_fixture->call("DELETE", path, u"admin"_s).status, 204);
    QCOMPARE(m_fixture->call("DELETE", path, u"admin"_s).status, 404);
    QCOMPARE(m_fixture->get(endpointsPath, u"admin"_s).json().toArray().size(), 0);
    const QJsonObject deleted = m_fixture->get(path, u"admin"_s).object();
    QVERIFY(deleted.contains("deleted_at"_L1));
    QCOMPARE(deleted.value("enabled"_L1), QJsonValue(false));
    QCOMPARE(m_fixture->call("PUT", path + u"/enabled"_s, u"admin"_s, R"({"enabled":true})").status,
             404);
    QCOMPARE(m_fixture->get(path + u"/discovered-apps"_s, u"admin"_s).status, 404);
    // The token and the mapping are deleted, and both deletions are audited.
    QCOMPARE(m_fixture->count("argocd_endpoints WHERE token_ciphertext IS NOT NULL OR "
                              "token_nonce IS NOT NULL OR token_data_key_ciphertext IS NOT NULL"),
             0);
    QCOMPARE(m_fixture->get(u"/api/v1/gitops-app-mappings"_s, u"admin"_s).json().toArray().size(),
             0);
    QVERIFY(audited("argocd_endpoint.delete").contains(id.toUtf8()));
    QVERIFY(audited("gitops_app_mapping.delete").contains(mapping.toUtf8()));
    QVERIFY(m_fixture->argocd.requests().empty());
}

void TestArgocdEndpointRoutes::endpointListIsPagedByName()
{
    for (const char *name : {"c", "a", "d", "b"})
        m_fixture->addEndpoint(name);
    QStringList names;
    QString path = endpointsPath + u"?limit=3"_s;
    const Reply first = m_fixture->get(path, u"nobody"_s);
    for (const QJsonValue &endpoint : first.json().toArray())
        names.append(endpoint.toObject().value("name"_L1).toString());
    const QByteArray link = first.header("link");
    QVERIFY(link.startsWith('<'));
    path = QString::fromLatin1(link.sliced(1, link.indexOf('>') - 1));
    const Reply second = m_fixture->get(path, u"nobody"_s);
    for (const QJsonValue &endpoint : second.json().toArray())
        names.append(endpoint.toObject().value("name"_L1).toString());
    QCOMPARE(names, (QStringList{u"a"_s, u"b"_s, u"c"_s, u"d"_s}));
    QVERIFY(second.header("link").isEmpty());
    QCOMPARE(m_fixture->get(endpointsPath + u"?limit=0"_s, u"nobody"_s).status, 400);
    QCOMPARE(m_fixture->get(endpointsPath + u"?name=a"_s, u"nobody"_s).status, 400);
}

void TestArgocdEndpointRoutes::discoveryListsApplicationsAndRecordsHealth()
{
    m_fixture->argocd.set(u"shop"_s, {});
    m_fixture->argocd.set(u"bank"_s, {.health = u"Degraded"_s, .project = u"other"_s});
    const QString id = m_fixture->addEndpoint();
    const QString path = endpointsPath + u'/' + id + u"/discovered-apps"_s;
    const Reply all = m_fixture->get(path, u"admin"_s);
    QCOMPARE(all.status, 200);
    QCOMPARE(all.json().toArray().size(), 2);
    QCOMPARE(all.json().toArray().at(0).toObject(),
             (QJsonObject{{u"name"_s, u"bank"_s},
                          {u"namespace"_s, u"argocd"_s},
                          {u"project"_s, u"other"_s},
                          {u"destination_server"_s, u"https://kubernetes"_s},
                          {u"destination_cluster"_s, u"in-cluster"_s},
                          {u"destination_namespace"_s, u"shop"_s},
                          {u"health_status"_s, u"Degraded"_s},
                          {u"sync_status"_s, u"Synced"_s}}));
    QCOMPARE(m_fixture->get(path + u"?project=payments"_s, u"admin"_s).json().toArray().size(), 1);
    QVERIFY(audited("argocd_endpoint.discover").contains(R"("app_count": 1)"));
    QCOMPARE(m_fixture->get(path + u"?project=a%20b"_s, u"admin"_s).status, 400);
    QCOMPARE(m_fixture->get(path + u"?projects=payments"_s, u"admin"_s).status, 400);
    QCOMPARE(m_fixture->get(endpointsPath + nowhere + u"/discovered-apps"_s, u"admin"_s).status,
             404);
    const QJsonObject endpoint = m_fixture->get(endpointsPath + u'/' + id, u"admin"_s).object();
    QVERIFY(endpoint.contains("last_health_at"_L1));
    QVERIFY(!endpoint.contains("health_error"_L1));
    // The health that a discovery stores does not change the entity tag, which counts edits by
    // users.
    QCOMPARE(m_fixture->get(endpointsPath + u'/' + id, u"admin"_s).header("etag"), "\"1\""_ba);
}

void TestArgocdEndpointRoutes::failedDiscoveryReturns503WithCause()
{
    const QString id = m_fixture->addEndpoint();
    const QString path = endpointsPath + u'/' + id + u"/discovered-apps"_s;
    const auto health = [&] {
        return m_fixture->get(endpointsPath + u'/' + id, u"admin"_s)
            .object()
            .value("health_error"_L1)
            .toString();
    };
    for (const auto &[mood, expectedError] :
         std::vector<std::pair<ArgocdMood, QByteArray>>{{ArgocdMood::Forbidding, "403"},
                                                        {ArgocdMood::Redirecting, "redirect"},
                                                        {ArgocdMood::Broken, "status 502"},
                                                        {ArgocdMood::Huge, "too large"},
                                                        {ArgocdMood::Garbage, "invalid response"},
                                                        {ArgocdMood::Silent, "Operation timed"}}) {
        m_fixture->argocd.setMood(mood);
        const Reply reply = m_fixture->get(path, u"admin"_s);
        QVERIFY2(reply.status == 503, reply.body.constData());
        QVERIFY2(reply.body.contains(expectedError), reply.body.constData());
        QVERIFY(!reply.header("retry-after").isEmpty());
        QVERIFY2(health().toUtf8().contains(expectedError), qPrintable(health()));
    }
    QCOMPARE(m_fixture->count("audit_events WHERE action = 'argocd_endpoint.discover' AND "
                              "status = 'failure' AND metadata->>'error_kind' = 'list_failed'"),
             6);
    m_fixture->argocd.setMood(ArgocdMood::Well);
    QCOMPARE(m_fixture->get(path, u"admin"_s).status, 200);
    QCOMPARE(health(), QString());

    const QString stranger = m_fixture->addEndpoint("stranger", "wrong");
    const Reply refused =
        m_fixture->get(endpointsPath + u'/' + stranger + u"/discovered-apps"_s, u"admin"_s);
    QCOMPARE(refused.status, 503);
    QVERIFY(refused.body.contains("rejected the token"));
    // The token is bound to its endpoint's host. It cannot be decrypted after a change of the host
    // in the database.
    m_fixture->sql("UPDATE argocd_endpoints SET tls_server_name = 'localhost' WHERE id = '" +
                   id.toUtf8() + "'");
    const Reply moved = m_fixture->get(path, u"admin"_s);
    QCOMPARE(moved.status, 503);
    QVERIFY(moved.body.contains("cannot decrypt this Argo CD server's token"));
    const std::size_t calls = m_fixture->argocd.requests().size();
    QCOMPARE(m_fixture
                 ->call("PUT", endpointsPath + u'/' + id + u"/enabled"_s, u"admin"_s,
                        R"({"enabled":false})")
                 .status,
             204);
    const Reply off = m_fixture->get(path, u"admin"_s);
    QCOMPARE(off.status, 503);
    QVERIFY(off.body.contains("is disabled"));
    QCOMPARE(m_fixture->argocd.requests().size(), calls);
}

void TestArgocdEndpointRoutes::atMostTwoConcurrentCallsWaitForUnresponsiveArgocd()
{
    const QString path = endpointsPath + u'/' + m_fixture->addEndpoint() + u"/discovered-apps"_s;
    m_fixture->argocd.setMood(ArgocdMood::Silent);
    const test::Call ask{.path = path, .headers = test::bearer(m_fixture->tokenOf(u"admin"_s))};
    int waited = 0;
    int sentAway = 0;
    for (const Reply &reply : m_fixture->http->sendAll({ask, ask, ask, ask})) {
        QCOMPARE(reply.status, 503);
        QVERIFY(!reply.header("retry-after").isEmpty());
        waited += reply.body.contains("Operation timed") ? 1 : 0;
        sentAway += reply.body.contains("calls are already waiting") ? 1 : 0;
    }
    QCOMPARE(waited, 2);
    QCOMPARE(sentAway, 2);
    m_fixture->argocd.setMood(ArgocdMood::Well);
    QCOMPARE(m_fixture->get(path, u"admin"_s).status, 200);
}

void TestArgocdEndpointRoutes::shutdownCancelsPendingArgocdCall()
{
    m_fixture = std::make_unique<GitopsFixture>([](config::ServerConfig &config) {
        config.gitops.httpTimeout = config.shutdownGrace = std::chrono::hours(1);
    });
    const QString path = endpointsPath + u'/' + m_fixture->addEndpoint() + u"/discovered-apps"_s;
    m_fixture->argocd.setMood(ArgocdMood::Silent);
    m_fixture->tokenOf(u"admin"_s);
    const std::size_t before = m_fixture->argocd.requests().size();
    QTimer stopper;
    connect(&stopper, &QTimer::timeout, this, [&] {
        if (m_fixture->argocd.requests().size() == before)
            return;
        stopper.stop();
        m_fixture->application->stop();
    });
    stopper.start(10);
    QCOMPARE(m_fixture->get(path, u"admin"_s).status, 503);
    // The server ended the call, so the endpoint stores no ArgoCD error.
    QCOMPARE(m_fixture->count("argocd_endpoints WHERE last_health_error <> ''"), 0);
}

void TestArgocdEndpointRoutes::createHonorsIdempotencyKey()
{
    const client::HttpHeaders key{{"Idempotency-Key", "once"}};
    const Reply first = m_fixture->post(endpointsPath, u"admin"_s, m_fixture->endpointBody(), key);
    const Reply again = m_fixture->post(endpointsPath, u"admin"_s, m_fixture->endpointBody(), key);
    QCOMPARE(again.status, 201);
    QCOMPARE(again.body, first.body);
    QCOMPARE(again.header("idempotency-replayed"), "true"_ba);
    QCOMPARE(m_fixture->count("argocd_endpoints"), 1);
}

QTEST_GUILESS_MAIN(TestArgocdEndpointRoutes)
#include "tst_argocd_endpoint_routes.moc"
