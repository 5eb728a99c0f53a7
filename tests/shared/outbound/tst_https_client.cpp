// Calls to configurable hosts, against servers with invalid certificates, redirects or oversized
// answers.
#include "shared/outbound/https_client.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/tls_identity.h"

#include <thread>

#include <QDeadlineTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::outbound;
using core::ErrorCode;
using test::ScriptedHttpServer;
using test::ScriptedRequest;
using test::ScriptedResponse;

namespace {

const test::TlsIdentity &identity()
{
    static const test::TlsIdentity made = test::makeTlsIdentity(u"localhost"_s);
    return made;
}

HttpsClient clientForThisMachine()
{
    return HttpsClient({.allowed = {QHostAddress::parseSubnet(u"127.0.0.0/8"_s)}});
}

HttpsRequest requestTo(const ScriptedHttpServer &server, const QString &path = u"/hook?a=b"_s)
{
    return {.url = QUrl(u"https://localhost:%1%2"_s.arg(server.url().port()).arg(path)),
            .caPem = identity().certificatePem,
            .timeout = test::deadlineTime};
}

ScriptedHttpServer::Handler always(const ScriptedResponse &response)
{
    return [response](const ScriptedRequest &) { return response; };
}

} // namespace

class TestHttpsClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void keptConnectionIsReusedUntilItIsIdleForTooLong()
    {
        ScriptedHttpServer server(always({}), identity().configuration);
        const HttpsClient client({.allowed = {QHostAddress::parseSubnet(u"127.0.0.0/8"_s)}},
                                 Connections::Kept);
        QVERIFY(client.get(requestTo(server)));
        closeConnectionsIdleFor(1h);
        QVERIFY(client.get(requestTo(server)));
        QCOMPARE(server.requests().back().connection, 1);
        closeConnectionsIdleFor(0s);
        QTRY_VERIFY(!server.isOpen(1));
        QVERIFY(client.get(requestTo(server)));
    }

    void sendsRequestAndReturnsResponse()
    {
        ScriptedHttpServer server(
            always({.status = 202, .headers = {{"X-Made", "yes"}}, .body = "{}"}),
            identity().configuration);
        HttpsRequest request = requestTo(server);
        request.headers = {{"X-Sent", "1"}};
        const auto response = clientForThisMachine().post(request, "{\"a\":1}");
        QVERIFY2(response, qPrintable(response ? QString() : response.error().message));
        QCOMPARE(response->status, 202);
        QCOMPARE(response->header("x-made"), std::optional("yes"_ba));
        QCOMPARE(response->body, "{}"_ba);
        const auto seen = server.requests();
        QCOMPARE(seen.size(), std::size_t(1));
        QCOMPARE(seen[0].method, "POST"_ba);
        QCOMPARE(seen[0].target, "/hook?a=b"_ba);
        QCOMPARE(seen[0].header("x-sent"), "1"_ba);
        QVERIFY(seen[0].header("user-agent").startsWith("secret-broker/"));
        QCOMPARE(seen[0].body, "{\"a\":1}"_ba);
        QCOMPARE(clientForThisMachine().get(requestTo(server))->status, 202);
        QCOMPARE(server.requests().at(1).method, "GET"_ba);
    }

    void loopbackAddressesAreRefusedByDefault()
    {
        ScriptedHttpServer server(always({}), identity().configuration);
        for (const QString &host : {u"localhost"_s, u"127.0.0.1"_s, u"2130706433"_s, u"0x7f.1"_s,
                                    u"[::ffff:127.0.0.1]"_s, u"0.0.0.0"_s}) {
            HttpsRequest request = requestTo(server);
            request.url = QUrl(u"https://%1:%2/"_s.arg(host).arg(server.url().port()));
            const auto response = HttpsClient(NetworkRules{}).get(request);
            QVERIFY2(!response, qPrintable(host));
            QCOMPARE(response.error().code, ErrorCode::InvalidValue);
        }
        QVERIFY(server.requests().empty());
    }

    void aRedirectIsReturnedAsAResponse()
    {
        ScriptedHttpServer server(
            always({.status = 302, .headers = {{"Location", "https://localhost:1/"}}}),
            identity().configuration);
        const auto response = clientForThisMachine().get(requestTo(server));
        QVERIFY(response);
        QCOMPARE(response->status, 302);
        QCOMPARE(server.requests().size(), std::size_t(1));
    }

    void untrustedCaIsRefused()
    {
        ScriptedHttpServer server(always({}), identity().configuration);
        HttpsRequest request = requestTo(server);
        request.caPem.clear();
        const auto response = clientForThisMachine().get(request);
        QVERIFY(!response);
        QCOMPARE(response.error().code, ErrorCode::Unavailable);
        QVERIFY(server.requests().empty());
    }

    void certificateForAnotherHostIsRefused()
    {
        ScriptedHttpServer server(always({}), identity().configuration);
        HttpsRequest request = requestTo(server);
        request.url.setHost(u"127.0.0.1"_s);
        QCOMPARE(clientForThisMachine().get(request).error().code, ErrorCode::Unavailable);
        QVERIFY(server.requests().empty());
    }

    void tlsServerNameCanBeOverridden()
    {
        ScriptedHttpServer server(always({.status = 204}), identity().configuration);
        HttpsRequest request = requestTo(server);
        request.url.setHost(u"127.0.0.1"_s);
        request.tlsServerName = u"localhost"_s;
        const auto response = clientForThisMachine().get(request);
        QVERIFY2(response, qPrintable(response ? QString() : response.error().message));
        QCOMPARE(server.requests().at(0).header("host"),
                 "127.0.0.1:" + QByteArray::number(server.url().port()));
        // The certificate must be valid for that name. The network rules still check the real
        // address.
        request.tlsServerName = u"elsewhere.example.org"_s;
        QCOMPARE(clientForThisMachine().get(request).error().code, ErrorCode::Unavailable);
        request.tlsServerName = u"localhost"_s;
        QCOMPARE(HttpsClient(NetworkRules{}).get(request).error().code, ErrorCode::InvalidValue);
        QCOMPARE(server.requests().size(), std::size_t(1));
    }

    void responseSizeIsLimited()
    {
        ScriptedHttpServer server(
            [](const ScriptedRequest &seen) {
                ScriptedResponse response;
                if (seen.target == "/body")
                    response.body = QByteArray(20'000, 'x');
                else
                    response.headers = {{"X-Long", QByteArray(70'000, 'x')}};
                return response;
            },
            identity().configuration);
        HttpsRequest request = requestTo(server, u"/body"_s);
        request.maxResponseSize = 10'000;
        QCOMPARE(clientForThisMachine().get(request).error().code, ErrorCode::PayloadTooLarge);
        request.maxResponseSize = 30'000;
        QCOMPARE(clientForThisMachine().get(request)->body.size(), qsizetype(20'000));
        QCOMPARE(clientForThisMachine().get(requestTo(server, u"/head"_s)).error().code,
                 ErrorCode::PayloadTooLarge);
        // A call that needs only the status ignores the size of the body.
        request.maxResponseSize = 10'000;
        request.wantsBody = false;
        QCOMPARE(clientForThisMachine().get(request)->status, 200);
    }

    void unresponsiveServerTimesOut()
    {
        ScriptedHttpServer server(always({.silent = true}), identity().configuration);
        HttpsRequest request = requestTo(server);
        request.timeout = 300ms;
        const QDeadlineTimer deadline(test::deadlineMs);
        QCOMPARE(clientForThisMachine().get(request).error().code, ErrorCode::Unavailable);
        QVERIFY(!deadline.hasExpired());
    }

    void stopTokenCancelsCall()
    {
        ScriptedHttpServer server(always({.silent = true}), identity().configuration);
        HttpsRequest request = requestTo(server);
        request.timeout = 1h;
        std::stop_source stop;
        request.stop = stop.get_token();
        std::jthread stopper([&] {
            (void)test::waitUntil([&] { return !server.requests().empty(); });
            stop.request_stop();
        });
        const QDeadlineTimer deadline(test::deadlineMs);
        QCOMPARE(clientForThisMachine().get(request).error().code, ErrorCode::Unavailable);
        QVERIFY(!deadline.hasExpired());
    }

    void urlMustBeHttpsWithoutCredentials_data()
    {
        QTest::addColumn<QString>("url");
        for (const char *url : {"http://example.org/", "ftp://example.org/", "file:///etc/passwd",
                                "https:///path", "https://user:pw@example.org/", "example.org", ""})
            QTest::newRow(url) << QString::fromLatin1(url);
    }

    void urlMustBeHttpsWithoutCredentials()
    {
        QFETCH(QString, url);
        QVERIFY(!checkHttpsUrl(QUrl(url)));
        QCOMPARE(clientForThisMachine().get({.url = QUrl(url)}).error().code,
                 ErrorCode::InvalidValue);
    }

    void headerInjectionIsRejected()
    {
        ScriptedHttpServer server(always({}), identity().configuration);
        HttpsRequest request = requestTo(server);
        request.headers = {{"X-A", "1\r\nX-B: 2"}};
        QCOMPARE(clientForThisMachine().get(request).error().code, ErrorCode::InvalidValue);
        QVERIFY(server.requests().empty());
    }
};

QTEST_GUILESS_MAIN(TestHttpsClient)
#include "tst_https_client.moc"
