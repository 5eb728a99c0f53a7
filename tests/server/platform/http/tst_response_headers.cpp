// Cache and security headers of all responses, and HEAD requests for values, which must not consume
// them.
#include "server/platform/http/limits.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/server_loop.h"
#include "tests/support/services/secret_rows.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestResponseHeaders : public QObject
{
    Q_OBJECT

public:
    static void initMain() { test::useServerLoop(); }

private Q_SLOTS:
    void onlyNonSensitiveResponsesAreCacheable();
    void responsesCannotBeSniffedOrFramed();
    void headRequestDoesNotConsumeWrap();
    void publicRoutesHaveSmallBodyLimit();
};

void TestResponseHeaders::onlyNonSensitiveResponsesAreCacheable()
{
    BrokerFixture fixture;
    fixture.sql(test::listedSecret("eu", "vault", "a", "kv"));
    int asked = 0;
    for (const http::Route &route : fixture.application->routes()) {
        if (route.method != http::Method::Get || !route.path.startsWith("/api/v1/") ||
            route.path.contains('{') || route.path.endsWith("/events") ||
            route.auth == http::AuthClass::Scim ||
            // They lead a browser to the identity provider and back.
            route.path.startsWith("/api/v1/auth/oidc/"))
            continue;
        const QByteArray mayBeKept = route.path == "/api/v1/permissions"    ? "private, max-age=300"
                                     : route.path == "/api/v1/openapi.json" ? "no-cache"
                                                                            : "no-store";
        const QByteArray query = route.path == "/api/v1/secret-names" ? "?secret_name=eu:kv//a"
                                 : route.path == "/api/v1/changes"    ? "?id_prefix=12345678"
                                 : route.path == "/api/v1/comparisons"
                                     ? "?left=eu:kv//a&right=eu:kv//b&since=2026-01-01T00:00:00Z"
                                 : route.path == "/api/v1/request-states"
                                     ? "?set_ids=3f2504e0-4f89-41d3-9a0c-0305e82c3301"
                                     : "";
        const Reply reply = fixture.get(QString::fromLatin1(route.path + query), u"admin"_s);
        QVERIFY2(reply.status == 200, route.path.constData());
        QCOMPARE(reply.header("cache-control"), mayBeKept);
        ++asked;
    }
    QVERIFY(asked > 10);
    for (const Reply &refused :
         {fixture.get(u"/api/v1/permissions"_s, {}), fixture.get(u"/api/v1/nothing"_s, u"admin"_s),
          fixture.post(u"/api/v1/requests"_s, u"developer"_s, "{")}) {
        QVERIFY(refused.status >= 400);
        QCOMPARE(refused.header("cache-control"), "no-store"_ba);
    }
}

void TestResponseHeaders::responsesCannotBeSniffedOrFramed()
{
    BrokerFixture fixture;
    // The API description doesn't cover pages.
    fixture.http->observe([](const test::Call &, const Reply &) {});
    for (const QString &path : {u"/api/v1/users/me"_s, u"/api/v1/nothing"_s, u"/"_s}) {
        const Reply reply = fixture.get(path, u"admin"_s);
        QCOMPARE(reply.header("x-content-type-options"), "nosniff"_ba);
        QCOMPARE(reply.header("content-security-policy").count("frame-ancestors 'none'"), 1);
    }
    // The browser must keep the stricter policy that it cached with the page.
    const Reply cached = fixture.call("GET", u"/"_s, {}, {}, {{"If-None-Match", "*"}});
    QCOMPARE(cached.status, 304);
    QVERIFY(cached.header("content-security-policy").isEmpty());
}

void TestResponseHeaders::headRequestDoesNotConsumeWrap()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const auto other = fixture.mintAgent();
    const QString id = fixture.submitPatch();
    fixture.approve(id);
    const QString wrap = u"/wraps/"_s + fixture.value("SELECT id FROM secret_wraps");
    QCOMPARE(fixture.asAgent(agent, "HEAD", wrap).status, 404);
    QCOMPARE(fixture.asAgent(agent, "POST", u"/jobs/claim"_s).status, 200);
    for (int attempt = 0; attempt < 2; ++attempt) {
        const Reply there = fixture.asAgent(agent, "HEAD", wrap);
        QCOMPARE(there.status, 200);
        QVERIFY(there.body.isEmpty());
    }
    QCOMPARE(fixture.asAgent(other, "HEAD", wrap).status, 404);
    QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
    QCOMPARE(fixture.count("sync_jobs WHERE claim_used"), 0);
    QCOMPARE(fixture.count("audit_events WHERE action LIKE 'wrap.re%' AND status = 'success'"), 0);
    QCOMPARE(fixture.asAgent(agent, "GET", wrap).status, 200);
    QCOMPARE(fixture.asAgent(agent, "HEAD", wrap).status, 410);
}

/// Unauthenticated clients cannot reserve memory: larger bodies need a valid credential first.
void TestResponseHeaders::publicRoutesHaveSmallBodyLimit()
{
    const BrokerFixture fixture;
    for (const http::Route &route : fixture.application->routes()) {
        if (route.auth == http::AuthClass::Public)
            QVERIFY2(route.bodyLimit <= http::Limits().uncheckedBodyBytes, route.path.constData());
    }
}

QTEST_GUILESS_MAIN(TestResponseHeaders)
#include "tst_response_headers.moc"
