// Cache-Control of all responses, and HEAD requests for values, which must not consume them.
#include "tests/support/broker/broker_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerBench;
using test::Reply;

class TestAnswerHeaders : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyWhatIsNoSecretMayBeKept();
    void headConsumesNoWrap();
    void strangersSendLittle();
};

void TestAnswerHeaders::onlyWhatIsNoSecretMayBeKept()
{
    BrokerBench bench;
    int asked = 0;
    for (const http::Route &route : bench.application->routes()) {
        if (route.method != http::Method::Get || !route.path.startsWith("/api/v1/") ||
            route.path.contains('{') || route.path.endsWith("/events") ||
            route.auth == http::AuthClass::Scim ||
            // They lead a browser to the identity provider and back.
            route.path.startsWith("/api/v1/auth/oidc/"))
            continue;
        const QByteArray mayBeKept = route.path == "/api/v1/permissions"    ? "private, max-age=300"
                                     : route.path == "/api/v1/openapi.json" ? "no-cache"
                                                                            : "no-store";
        const Reply reply = bench.get(QString::fromLatin1(route.path), u"admin"_s);
        QVERIFY2(reply.status == 200, route.path.constData());
        QCOMPARE(reply.header("cache-control"), mayBeKept);
        ++asked;
    }
    QVERIFY(asked > 10);
    for (const Reply &refused :
         {bench.get(u"/api/v1/permissions"_s, {}), bench.get(u"/api/v1/nothing"_s, u"admin"_s),
          bench.post(u"/api/v1/requests"_s, u"developer"_s, "{")}) {
        QVERIFY(refused.status >= 400);
        QCOMPARE(refused.header("cache-control"), "no-store"_ba);
    }
}

void TestAnswerHeaders::headConsumesNoWrap()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    const auto other = bench.mintAgent();
    const QString id = bench.submitPatch();
    bench.approve(id);
    const QString wrap = u"/wraps/"_s + bench.value("SELECT id FROM secret_wraps");
    QCOMPARE(bench.asAgent(agent, "HEAD", wrap).status, 404);
    QCOMPARE(bench.asAgent(agent, "POST", u"/jobs/claim"_s).status, 200);
    for (int look = 0; look < 2; ++look) {
        const Reply there = bench.asAgent(agent, "HEAD", wrap);
        QCOMPARE(there.status, 200);
        QVERIFY(there.body.isEmpty());
    }
    QCOMPARE(bench.asAgent(other, "HEAD", wrap).status, 404);
    QCOMPARE(bench.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
    QCOMPARE(bench.count("sync_jobs WHERE claim_used"), 0);
    QCOMPARE(bench.count("audit_events WHERE action LIKE 'wrap.re%' AND status = 'success'"), 0);
    QCOMPARE(bench.asAgent(agent, "GET", wrap).status, 200);
    QCOMPARE(bench.asAgent(agent, "HEAD", wrap).status, 410);
}

/// Unauthenticated clients cannot reserve memory: larger bodies need a valid credential first.
void TestAnswerHeaders::strangersSendLittle()
{
    const BrokerBench bench;
    for (const http::Route &route : bench.application->routes()) {
        if (route.auth == http::AuthClass::Public)
            QVERIFY2(route.bodyLimit <= http::Limits().uncheckedBodyBytes, route.path.constData());
    }
}

QTEST_GUILESS_MAIN(TestAnswerHeaders)
#include "tst_response_headers.moc"
