// Calls to ArgoCD and the handling of its answers, including invalid ones.
#include "server/gitops/rollout_observer.h"
#include "tests/support/fakes/argocd_server.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using core::ErrorCode;
using test::ArgocdMood;
using test::ArgocdServer;

namespace {

outbound::HttpsClient clientForThisMachine()
{
    return outbound::HttpsClient({.allowed = {QHostAddress::parseSubnet(u"127.0.0.0/8"_s)}});
}

gitops::ArgocdAccess accessTo(const ArgocdServer &server)
{
    return {.baseUrl = server.url(),
            .token = core::SecretBytes::copyOf(std::string_view(
                ArgocdServer::token.constData(), std::size_t(ArgocdServer::token.size()))),
            .caPem = server.caPem()};
}

} // namespace

class TestArgocdClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void fetchesAndParsesApplication();
    void sendsNamespaceAndEncodesApplicationName();
    void onlyGetIsSent();
    void listsApplicationsWithOptionalProjectFilter();
    void serverFailuresMapToErrorCodes_data();
    void serverFailuresMapToErrorCodes();
    void unresponsiveServerTimesOut();
    void verifiesServerCertificateAndName();
    void outboundNetworkRulesAreEnforced();
    void observeRolloutCollectsResourcesAndChecksProject();
    void dryRunSyncIsNotCountedAsOperation();
    void malformedResponsesAreRejectedOrSanitized();
    void projectNameIsSentAsQueryParameter();
    void multipleSourceRevisionsAreCombined();
    void longRevisionIsTruncatedAtCharacterBoundary();
    void parsesLargeTreesAndLists();

private:
    const outbound::HttpsClient m_https = clientForThisMachine();
    const gitops::ReadOnlyTransport m_transport{m_https, 5s};
};

void TestArgocdClient::fetchesAndParsesApplication()
{
    ArgocdServer server;
    server.set(u"shop"_s, {.health = u"Progressing"_s,
                           .sync = u"OutOfSync"_s,
                           .revision = u"abc"_s,
                           .phase = u"Running"_s,
                           .finishedAt = u"2026-05-30T10:11:12Z"_s});
    const gitops::ArgocdAccess access = accessTo(server);
    const auto app = gitops::ArgocdClient(m_transport, access).application({.name = u"shop"_s});
    QVERIFY2(app, qPrintable(app ? QString() : app.error().message));
    QCOMPARE(app->name, u"shop"_s);
    QCOMPARE(app->project, u"payments"_s);
    QCOMPARE(app->destinationServer, u"https://kubernetes"_s);
    QCOMPARE(app->destinationCluster, u"in-cluster"_s);
    QCOMPARE(app->destinationNamespace, u"shop"_s);
    QCOMPARE(app->state.healthStatus, u"Progressing"_s);
    QCOMPARE(app->state.syncStatus, u"OutOfSync"_s);
    QCOMPARE(app->state.syncRevision, u"abc"_s);
    QCOMPARE(app->state.operationPhase, u"Running"_s);
    QCOMPARE(app->state.operationFinishedAt->seconds(), qint64{1780135872});
}

void TestArgocdClient::sendsNamespaceAndEncodesApplicationName()
{
    ArgocdServer server;
    server.set(u"shop"_s, {.appNamespace = u"team-a"_s});
    const gitops::ArgocdAccess access = accessTo(server);
    const gitops::ArgocdClient client(m_transport, access);
    QVERIFY(client.application({.name = u"shop"_s, .applicationNamespace = u"team-a"_s}));
    QVERIFY(client.resourceTree({.name = u"shop"_s, .applicationNamespace = u"team-a"_s}));
    QCOMPARE(client.application({.name = u"shop"_s}).error().code, ErrorCode::NotFound);
    // Mappings reject such names. The client still encodes them.
    QVERIFY(!client.application({.name = u"../../version?x=/"_s}));
    QVERIFY(gitops::observeRollout(client, {.name = u"shop"_s}, {})
                .error()
                .message.contains(u"--namespace"_s));
    const auto seen = server.requests();
    QCOMPARE(seen.at(0).target, "/api/v1/applications/shop?appNamespace=team-a"_ba);
    QCOMPARE(seen.at(1).target, "/api/v1/applications/shop/resource-tree?appNamespace=team-a"_ba);
    QCOMPARE(seen.at(2).target, "/api/v1/applications/shop"_ba);
    QVERIFY2(seen.at(3).target.startsWith("/api/v1/applications/..%2F..%2Fversion%3Fx%3D%2F"),
             seen.at(3).target.constData());
}

/// Without a project, ArgoCD also returns 403 for a missing application.
void TestArgocdClient::projectNameIsSentAsQueryParameter()
{
    ArgocdServer server;
    server.set(u"shop"_s, {});
    const gitops::ArgocdAccess access = accessTo(server);
    const gitops::ArgocdClient client(m_transport, access);
    QVERIFY(client.application({.name = u"shop"_s, .projectName = u"payments"_s}));
    QCOMPARE(server.requests().at(0).target, "/api/v1/applications/shop?project=payments"_ba);
}

void TestArgocdClient::multipleSourceRevisionsAreCombined()
{
    const auto revisionOf = [](const QJsonArray &revisions) {
        const QJsonObject sync{{u"status"_s, u"Synced"_s}, {u"revisions"_s, revisions}};
        const QJsonObject app{{u"metadata"_s, QJsonObject{{u"name"_s, u"shop"_s}}},
                              {u"status"_s, QJsonObject{{u"sync"_s, sync}}}};
        return gitops::applicationFromJson(QJsonDocument(app).toJson())->state.syncRevision;
    };
    QCOMPARE(revisionOf({u"abc"_s, u"1.2.3"_s}), u"abc,1.2.3"_s);
    QJsonArray many;
    for (int source = 0; source < 40; ++source)
        many.append(QString(40, u'a'));
    QJsonArray moved = many;
    moved.replace(39, QString(40, u'b'));
    QVERIFY(revisionOf(many).size() <= 500);
    QVERIFY(revisionOf(many) != revisionOf(moved));
}

/// PostgreSQL rejects half of a surrogate pair.
void TestArgocdClient::longRevisionIsTruncatedAtCharacterBoundary()
{
    ArgocdServer server;
    const QString whole(499, u'x');
    server.set(u"shop"_s, {.revision = whole + u"\U0001F680"_s});
    const gitops::ArgocdAccess access = accessTo(server);
    const auto app = gitops::ArgocdClient(m_transport, access).application({.name = u"shop"_s});
    QCOMPARE(app->state.syncRevision, whole);
}

void TestArgocdClient::onlyGetIsSent()
{
    ArgocdServer server;
    server.set(u"shop"_s, {});
    const gitops::ArgocdAccess access = accessTo(server);
    const gitops::ArgocdClient client(m_transport, access);
    QVERIFY(client.application({.name = u"shop"_s}));
    QVERIFY(client.resourceTree({.name = u"shop"_s}));
    QVERIFY(client.applications({}));
    for (const test::ScriptedRequest &request : server.requests()) {
        QCOMPARE(request.method, "GET"_ba);
        QCOMPARE(request.header("authorization"), "Bearer " + ArgocdServer::token);
        QCOMPARE(request.header("accept"), "application/json"_ba);
        QVERIFY(request.body.isEmpty());
    }
}

void TestArgocdClient::listsApplicationsWithOptionalProjectFilter()
{
    ArgocdServer server;
    const gitops::ArgocdAccess access = accessTo(server);
    const gitops::ArgocdClient client(m_transport, access);
    QCOMPARE(client.applications({})->size(), std::size_t(0));
    server.set(u"one"_s, {});
    server.set(u"two"_s, {.project = u"other"_s});
    QCOMPARE(client.applications({})->size(), std::size_t(2));
    const auto some = client.applications(u"other"_s);
    QCOMPARE(some->size(), std::size_t(1));
    QCOMPARE(some->at(0).name, u"two"_s);
    QVERIFY(server.requests().back().target.contains("&projects=other"));
    QVERIFY(server.requests().back().target.contains("fields=items.metadata.name,"));
}

void TestArgocdClient::serverFailuresMapToErrorCodes_data()
{
    QTest::addColumn<int>("mood");
    QTest::addColumn<int>("code");
    QTest::addColumn<QString>("expectedError");
    const auto row = [](const char *what, ArgocdMood mood, ErrorCode code,
                        const QString &expectedError) {
        QTest::newRow(what) << int(mood) << int(code) << expectedError;
    };
    row("forbidding", ArgocdMood::Forbidding, ErrorCode::Forbidden, u"403"_s);
    row("redirecting", ArgocdMood::Redirecting, ErrorCode::Unavailable, u"redirect"_s);
    row("broken", ArgocdMood::Broken, ErrorCode::Unavailable, u"status 502"_s);
    row("huge", ArgocdMood::Huge, ErrorCode::PayloadTooLarge, u"too large"_s);
    row("garbage", ArgocdMood::Garbage, ErrorCode::InvalidJson, u"invalid response"_s);
}

void TestArgocdClient::serverFailuresMapToErrorCodes()
{
    QFETCH(int, mood);
    QFETCH(QString, expectedError);
    ArgocdServer server;
    server.setMood(ArgocdMood(mood));
    const gitops::ArgocdAccess access = accessTo(server);
    const auto apps = gitops::ArgocdClient(m_transport, access).applications({});
    QVERIFY(!apps);
    QTEST(int(apps.error().code), "code");
    QVERIFY2(apps.error().message.contains(expectedError), qPrintable(apps.error().message));
    QCOMPARE(server.requests().size(), std::size_t(1));

    gitops::ArgocdAccess stranger = accessTo(server);
    stranger.token = core::SecretBytes::copyOf(std::string_view("wrong"));
    const auto refused = gitops::ArgocdClient(m_transport, stranger).applications({});
    QCOMPARE(refused.error().code, ErrorCode::Unavailable);
    QCOMPARE(
        refused.error().message,
        u"Argo CD rejected the token (401). Add the Argo CD server again with a valid token."_s);
}

void TestArgocdClient::unresponsiveServerTimesOut()
{
    ArgocdServer server;
    server.setMood(ArgocdMood::Silent);
    const gitops::ArgocdAccess access = accessTo(server);
    const gitops::ReadOnlyTransport hasty(m_https, 300ms);
    const auto apps = gitops::ArgocdClient(hasty, access).applications({});
    QCOMPARE(apps.error().code, ErrorCode::Unavailable);
}

void TestArgocdClient::verifiesServerCertificateAndName()
{
    ArgocdServer server;
    gitops::ArgocdAccess access = accessTo(server);
    const gitops::ArgocdClient client(m_transport, access);
    // The system's roots do not include the issuer.
    access.caPem.clear();
    QCOMPARE(client.applications({}).error().code, ErrorCode::Unavailable);
    // An unrelated root fails too.
    access.caPem = test::makeTlsIdentity(u"localhost"_s).certificatePem;
    QCOMPARE(client.applications({}).error().code, ErrorCode::Unavailable);
    // The certificate is not valid for the address. `tlsServerName` must be a name in the
    // certificate.
    access.caPem = server.caPem();
    access.baseUrl = server.urlByAddress();
    QCOMPARE(client.applications({}).error().code, ErrorCode::Unavailable);
    access.tlsServerName = u"argocd.example.org"_s;
    QCOMPARE(client.applications({}).error().code, ErrorCode::Unavailable);
    QVERIFY(server.requests().empty());
    access.tlsServerName = u"localhost"_s;
    QVERIFY(client.applications({}));
}

void TestArgocdClient::outboundNetworkRulesAreEnforced()
{
    ArgocdServer server;
    const gitops::ArgocdAccess access = accessTo(server);
    const outbound::HttpsClient strict(outbound::NetworkRules{});
    const gitops::ReadOnlyTransport transport(strict, 5s);
    const auto apps = gitops::ArgocdClient(transport, access).applications({});
    QCOMPARE(apps.error().code, ErrorCode::Unavailable);
    QVERIFY2(apps.error().message.contains(u"SB_OUTBOUND_ALLOW"_s),
             qPrintable(apps.error().message));
    QVERIFY(server.requests().empty());
}

void TestArgocdClient::observeRolloutCollectsResourcesAndChecksProject()
{
    ArgocdServer server;
    test::ArgocdApp app;
    for (int index = 0; index < 250; ++index)
        app.resources.push_back({.kind = u"ConfigMap"_s, .name = u"c%1"_s.arg(index)});
    app.resources.push_back({.kind = u"Pod"_s,
                             .name = u"p"_s,
                             .health = u"Degraded"_s,
                             .createdAt = u"2026-05-30T10:11:12Z"_s});
    server.set(u"shop"_s, app);
    const gitops::ArgocdAccess access = accessTo(server);
    const gitops::ArgocdClient client(m_transport, access);
    const auto state = gitops::observeRollout(client, {.name = u"shop"_s}, {});
    QVERIFY(state);
    QCOMPARE(state->resources.size(), std::size_t(251));
    const QJsonObject shown = gitops::observedStateJson(*state);
    QCOMPARE(shown.value("resource_count"_L1).toInt(), 251);
    const QJsonArray resources = shown.value("resources"_L1).toArray();
    QCOMPARE(resources.size(), 200);
    QCOMPARE(resources.at(0).toObject().value("name"_L1).toString(), u"p"_s);
    QCOMPARE(shown.value("health_status"_L1).toString(), u"Healthy"_s);

    QVERIFY(gitops::observeRollout(client, {.name = u"shop"_s, .projectName = u"payments"_s}, {}));
    QCOMPARE(gitops::observeRollout(client, {.name = u"shop"_s, .projectName = u"other"_s}, {})
                 .error()
                 .code,
             ErrorCode::Forbidden);
}

void TestArgocdClient::dryRunSyncIsNotCountedAsOperation()
{
    const auto phaseWith = [](const QByteArray &dryRun) {
        const QByteArray json =
            R"({"metadata":{"name":"a"},"status":{"operationState":{"phase":"Succeeded","operation":{"sync":{"dryRun":)" +
            dryRun + "}}}}}";
        return gitops::applicationFromJson(json).value().state.operationPhase;
    };
    QCOMPARE(phaseWith("true"), QString());
    QCOMPARE(phaseWith("false"), u"Succeeded"_s);
}

void TestArgocdClient::malformedResponsesAreRejectedOrSanitized()
{
    for (const char *json : {"", "[]", "null", "{", "{\"metadata\":{}}", "{\"metadata\":[]}",
                             "{\"metadata\":{\"name\":7}}", "{\"a\":1,\"a\":2}"})
        QVERIFY2(!gitops::applicationFromJson(json), json);
    const auto bare = gitops::applicationFromJson(
        R"({"metadata":{"name":"a\u0007b"},"spec":7,"status":{"health":[],"operationState":{"finishedAt":"soon"}}})");
    QVERIFY(bare);
    QCOMPARE(bare->name, u"a b"_s);
    QVERIFY(!bare->state.operationFinishedAt);
    for (const char *json : {"{}", "{\"items\":null}", "{\"items\":{}}", "{\"items\":[7,{}]}"})
        QCOMPARE(gitops::applicationsFromJson(json)->size(), std::size_t(0));
    QVERIFY(!gitops::applicationsFromJson("[]"));
    QCOMPARE(gitops::resourcesFromJson(R"({"nodes":[{"kind":"Pod"}]})")->size(), std::size_t(1));
    QVERIFY(!gitops::resourcesFromJson("x"));
}

/// The answers have the size and the many unused members of real ones.
void TestArgocdClient::parsesLargeTreesAndLists()
{
    constexpr int many = 3000;
    QJsonArray nodes;
    QJsonArray applications;
    for (int number = 0; number < many; ++number) {
        const QString name = u"web-%1"_s.arg(number);
        const QJsonObject parent{{u"group"_s, u"apps"_s},
                                 {u"kind"_s, u"ReplicaSet"_s},
                                 {u"namespace"_s, u"shop"_s},
                                 {u"name"_s, u"web"_s},
                                 {u"uid"_s, name}};
        nodes.append(QJsonObject{
            {u"version"_s, u"v1"_s},
            {u"kind"_s, u"Pod"_s},
            {u"namespace"_s, u"shop"_s},
            {u"name"_s, name},
            {u"uid"_s, name},
            {u"parentRefs"_s, QJsonArray{parent}},
            {u"info"_s,
             QJsonArray{QJsonObject{{u"name"_s, u"Status Reason"_s}, {u"value"_s, u"Running"_s}},
                        QJsonObject{{u"name"_s, u"Containers"_s}, {u"value"_s, u"1/1"_s}}}},
            {u"networkingInfo"_s,
             QJsonObject{{u"labels"_s, QJsonObject{{u"app"_s, u"web"_s}, {u"tier"_s, u"x"_s}}}}},
            {u"resourceVersion"_s, u"1"_s},
            {u"images"_s, QJsonArray{u"registry/web:1"_s}},
            {u"health"_s, QJsonObject{{u"status"_s, u"Healthy"_s}}},
            {u"createdAt"_s, u"2026-05-30T10:11:12Z"_s}});
        applications.append(QJsonObject{
            {u"metadata"_s, QJsonObject{{u"name"_s, name}, {u"namespace"_s, u"argocd"_s}}},
            {u"spec"_s, QJsonObject{{u"project"_s, u"payments"_s}, {u"source"_s, parent}}},
            {u"status"_s, QJsonObject{{u"resources"_s, QJsonArray{parent, parent, parent}}}}});
    }
    const auto textOf = [](const QString &member, const QJsonArray &list) {
        return QJsonDocument(QJsonObject{{member, list}}).toJson(QJsonDocument::Compact);
    };
    const auto resources = gitops::resourcesFromJson(textOf(u"nodes"_s, nodes));
    QVERIFY(resources);
    QCOMPARE(resources->size(), std::size_t(many));
    QCOMPARE(resources->back().health, u"Healthy"_s);
    const auto found = gitops::applicationsFromJson(textOf(u"items"_s, applications));
    QVERIFY(found);
    QCOMPARE(found->size(), std::size_t(many));
}

QTEST_GUILESS_MAIN(TestArgocdClient)
#include "tst_argocd_client.moc"
