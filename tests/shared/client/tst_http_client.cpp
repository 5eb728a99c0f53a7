// HTTP client with servers that violate the protocol.
#include "shared/client/await.h"
#include "shared/client/http_client.h"
#include "shared/client/proxy_lookup.h"
#include "tests/support/fakes/scripted_http_server.h"

#include <thread>

#include <QDeadlineTimer>
#include <QFile>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QProcess>
#include <QSslKey>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using client::ApiError;
using client::ApiResult;
using client::HttpClient;
using client::HttpRequest;
using client::HttpResponse;
using test::ScriptedHttpServer;
using test::ScriptedRequest;
using test::ScriptedResponse;

namespace {

ApiResult<HttpResponse> exchange(HttpClient &client, const HttpRequest &request,
                                 const std::stop_token &stop = {})
{
    return client::await<HttpResponse>(
        [&](QObject *context, client::HttpCallback callback) {
            client.send(request, context, std::move(callback));
        },
        stop);
}

HttpRequest requestTo(const ScriptedHttpServer &server)
{
    return {.url = QUrl(server.url().toString() + u"/path?query=1"_s),
            .timeout = test::deadlineTime};
}

/// Creates a key and a self-signed certificate for `server.test`.
QSslConfiguration newIdentity(const QTemporaryDir &folder)
{
    const QString key = folder.filePath(u"key.pem"_s);
    const QString certificate = folder.filePath(u"certificate.pem"_s);
    const int failed =
        QProcess::execute(u"openssl"_s, {u"req"_s, u"-x509"_s, u"-newkey"_s, u"ec"_s, u"-pkeyopt"_s,
                                         u"ec_paramgen_curve:prime256v1"_s, u"-nodes"_s, u"-days"_s,
                                         u"2"_s, u"-subj"_s, u"/CN=server.test"_s, u"-addext"_s,
                                         u"subjectAltName=DNS:server.test"_s, u"-keyout"_s, key,
                                         u"-out"_s, certificate});
    if (failed != 0)
        qFatal("openssl made no certificate");
    QFile keyFile(key);
    if (!keyFile.open(QIODevice::ReadOnly))
        qFatal("no key");
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    tls.setLocalCertificate(QSslCertificate::fromPath(certificate).value(0));
    tls.setPrivateKey(QSslKey(&keyFile, QSsl::Ec));
    return tls;
}

} // namespace

class TestHttpClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sendsRequestAndReturnsResponse()
    {
        ScriptedHttpServer server([](const ScriptedRequest &) {
            return ScriptedResponse{.status = 201, .headers = {{"X-Made", "yes"}}, .body = "{}"};
        });
        HttpClient client({.userAgent = "sb-test/1"});
        HttpRequest request = requestTo(server);
        request.method = "POST";
        request.headers = {{"X-Claim-Id", "abc"}};
        request.body = R"({"a":1})";
        const auto response = exchange(client, request);
        QVERIFY(response.has_value());
        QCOMPARE(response->status, 201);
        QCOMPARE(response->header("x-made"), "yes"_ba);
        QCOMPARE(response->body.view(), "{}");

        const ScriptedRequest seen = server.requests().at(0);
        QCOMPARE(seen.method, "POST"_ba);
        QCOMPARE(seen.target, "/path?query=1"_ba);
        QCOMPARE(seen.body, R"({"a":1})"_ba);
        QCOMPARE(seen.header("x-claim-id"), "abc"_ba);
        QCOMPARE(seen.header("content-type"), "application/json"_ba);
        QCOMPARE(seen.header("user-agent"), "sb-test/1"_ba);
        QCOMPARE(seen.header("accept-encoding"), "identity"_ba);
    }

    void everyHttpStatusIsReturnedAsResponse_data()
    {
        QTest::addColumn<int>("status");
        for (const int status : {200, 204, 302, 400, 401, 403, 404, 409, 410, 422, 429, 500, 503})
            QTest::addRow("%d", status) << status;
    }

    void everyHttpStatusIsReturnedAsResponse()
    {
        QFETCH(int, status);
        ScriptedHttpServer server([status](const ScriptedRequest &) {
            return ScriptedResponse{
                .status = status,
                .headers = {{"Location", "/elsewhere"}, {"WWW-Authenticate", "Bearer"}},
                .body = status == 204 ? ""_ba : "text"_ba};
        });
        HttpClient client({});
        HttpRequest request = requestTo(server);
        request.method = "POST";
        const auto response = exchange(client, request);
        QVERIFY2(response.has_value(), response ? "" : qPrintable(response.error().error.message));
        QCOMPARE(response->status, status);
        QCOMPARE(server.requests().size(), 1U);
        if (status != 204)
            QCOMPARE(response->body.view(), "text");
    }

    void cookiesAreNotKept()
    {
        ScriptedHttpServer server([](const ScriptedRequest &) {
            return ScriptedResponse{.headers = {{"Set-Cookie", "a=b"}}};
        });
        HttpClient client({});
        QVERIFY(exchange(client, requestTo(server)).has_value());
        QVERIFY(exchange(client, requestTo(server)).has_value());
        QCOMPARE(server.requests().at(1).header("cookie"), ""_ba);
    }

    void unresponsiveServerTimesOut()
    {
        // With its default timeout, the client would get this response.
        ScriptedHttpServer server(
            [](const ScriptedRequest &) { return ScriptedResponse{.delay = 20s}; });
        HttpClient client({});
        HttpRequest request = requestTo(server);
        request.timeout = 200ms;
        const auto response = exchange(client, request);
        QVERIFY(!response.has_value());
        QCOMPARE(response.error().kind, ApiError::Kind::Unreachable);
    }

    void aDroppedConnectionIsAnError()
    {
        ScriptedHttpServer server(
            [](const ScriptedRequest &) { return ScriptedResponse{.cut = true}; });
        HttpClient client({});
        const auto response = exchange(client, requestTo(server));
        QVERIFY(!response.has_value());
        QCOMPARE(response.error().kind, ApiError::Kind::Unreachable);
        QVERIFY(response.error().isTransient());
    }

    void postIsNotResentAfterConnectionBreaks_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("with a body") << R"({"a":1})"_ba;
        QTest::newRow("without") << QByteArray();
    }

    void postIsNotResentAfterConnectionBreaks()
    {
        QFETCH(QByteArray, body);
        ScriptedHttpServer server([](const ScriptedRequest &request) {
            return ScriptedResponse{.cut = request.method == "POST"};
        });
        HttpClient client({});
        // The keep-alive connection breaks during the second call. Qt would repeat the call
        // automatically.
        QVERIFY(exchange(client, requestTo(server)).has_value());
        HttpRequest request = requestTo(server);
        request.method = "POST";
        request.body = body;
        const auto response = exchange(client, request);
        QVERIFY(!response.has_value());
        QCOMPARE(response.error().kind, ApiError::Kind::Unreachable);
        QTest::qWait(200);
        QCOMPARE(server.requests().size(), 2U);
    }

    void getWithSideEffectsIsNotResentAfterConnectionBreaks()
    {
        ScriptedHttpServer server([calls = 0](const ScriptedRequest &) mutable {
            return ScriptedResponse{.cut = ++calls == 2};
        });
        HttpClient client({});
        HttpRequest request = requestTo(server);
        request.hasSideEffects = true;
        QVERIFY(exchange(client, request).has_value());
        QVERIFY(!exchange(client, request).has_value());
        QCOMPARE(server.requests().size(), 2U);
        QCOMPARE(server.requests().back().connection, 1);
    }

    void giveUpAllCancelsPendingCalls()
    {
        ScriptedHttpServer server(
            [](const ScriptedRequest &) { return ScriptedResponse{.silent = true}; });
        QObject context;
        std::optional<ApiError> receivedError;
        {
            HttpClient client({});
            client.send(requestTo(server), &context, [&](const ApiResult<HttpResponse> &response) {
                receivedError = response.error();
            });
            client.giveUpAll();
            QVERIFY(!receivedError);
        }
        QVERIFY(test::waitUntil([&] { return receivedError.has_value(); }));
        QCOMPARE(receivedError->kind, ApiError::Kind::Cancelled);
    }

    void theProxyOfTheSystemIsUsed()
    {
        ScriptedHttpServer proxy([](const ScriptedRequest &) { return ScriptedResponse{}; });
        qputenv("http_proxy", proxy.url().toEncoded());
        const auto forget = qScopeGuard([] { qunsetenv("http_proxy"); });
        const QUrl server(u"http://broker.test"_s);
        QObject context;
        bool isKnown = false;
        client::lookUpProxies(server, &context, [&] { isKnown = true; });
        QVERIFY2(!isKnown, "nobody waited for it");
        QVERIFY(test::waitUntil([&] { return isKnown; }));
        // The proxy is cached, so later changes of the system have no effect.
        qunsetenv("http_proxy");
        HttpClient client({});
        QVERIFY(exchange(client, {.url = server, .timeout = test::deadlineTime}).has_value());
        QCOMPARE(proxy.requests().at(0).target, "http://broker.test/"_ba);
        const QString named = u"through the proxy "_s + proxy.url().authority();
        proxy.goAway();
        const auto failed = exchange(client, {.url = server, .timeout = test::deadlineTime});
        QVERIFY(!failed);
        QVERIFY2(failed.error().toText().contains(named), qPrintable(failed.error().toText()));
    }

    void proxyAuthErrorExplainsThatOnlyBasicIsSupported()
    {
        for (const QByteArray &scheme : {"Basic realm=\"proxy\""_ba, "Negotiate"_ba}) {
            const ScriptedHttpServer proxy([&](const ScriptedRequest &) {
                return ScriptedResponse{.status = 407, .headers = {{"Proxy-Authenticate", scheme}}};
            });
            const QString host = proxy.url().host();
            const client::ProxyRoute route{
                .proxy = {QNetworkProxy::HttpProxy, host, quint16(proxy.url().port())},
                .target = host};
            HttpClient client(
                {.proxyRouteTo = [&](const QString &) { return std::optional(route); }});
            const auto failed =
                exchange(client, {.url = QUrl(u"https://"_s + proxy.url().authority()),
                                  .timeout = test::deadlineTime});
            QVERIFY(!failed);
            QVERIFY2(failed.error().toText().contains(u"Only Basic"),
                     qPrintable(failed.error().toText()));
        }
    }

    void noProxyVariableMatchesSubdomains_data()
    {
        QTest::addColumn<QByteArray>("variable");
        QTest::addColumn<QByteArray>("list");
        QTest::addColumn<bool>("isDirect");
        QTest::newRow("plain") << "no_proxy"_ba
                               << "corp.test"_ba << true;
        QTest::newRow("all") << "no_proxy"_ba
                             << "*"_ba << true;
        QTest::newRow("in a list") << "NO_PROXY"_ba
                                   << "10.0.0.0/8, *.Corp.Test"_ba << true;
        QTest::newRow("others") << "no_proxy"_ba
                                << "10.0.0.0/8,,other.test"_ba << false;
    }

    void noProxyVariableMatchesSubdomains()
    {
        QFETCH(QByteArray, variable);
        QFETCH(QByteArray, list);
        qputenv("http_proxy", "http://127.0.0.1:1");
        qputenv(variable.constData(), list);
        const auto proxies =
            client::proxiesFor(QNetworkProxyQuery(QUrl(u"http://broker.corp.test"_s)));
        qunsetenv("http_proxy");
        qunsetenv(variable.constData());
        QTEST(proxies.first().type() == QNetworkProxy::NoProxy, "isDirect");
    }

    void anOversizedResponseIsRejected()
    {
        ScriptedHttpServer server([](const ScriptedRequest &) {
            return ScriptedResponse{.body = QByteArray(100'000, 'x')};
        });
        HttpClient client({});
        HttpRequest request = requestTo(server);
        request.maxResponseSize = 99'999;
        const auto refused = exchange(client, request);
        QVERIFY(!refused.has_value());
        QCOMPARE(refused.error().kind, ApiError::Kind::Malformed);
        request.maxResponseSize = 100'000;
        QVERIFY(exchange(client, request).has_value());
    }

    void stopTokenCancelsPendingCall()
    {
        ScriptedHttpServer server(
            [](const ScriptedRequest &) { return ScriptedResponse{.silent = true}; });
        HttpClient client({});
        std::stop_source source;
        std::jthread stopper([&] {
            (void)test::waitUntil([&] { return !server.requests().empty(); });
            source.request_stop();
        });
        const auto response = exchange(client, requestTo(server), source.get_token());
        QCOMPARE(response.error().kind, ApiError::Kind::Cancelled);
        QVERIFY(!client::pauseFor(1h, source.get_token()));
    }

    void callbackIsSkippedAfterContextIsDestroyed()
    {
        ScriptedHttpServer server(
            [](const ScriptedRequest &) { return ScriptedResponse{.delay = 100ms}; });
        HttpClient client({});
        bool isCalled = false;
        {
            QObject context;
            client.send(requestTo(server), &context, [&](auto) { isCalled = true; });
        }
        // The answer to a later call comes after that one.
        QVERIFY(exchange(client, requestTo(server)).has_value());
        QVERIFY(!isCalled);
    }

    /// In a TLS handshake, Qt's thread waits for the reply's thread, as long as the reply exists.
    /// The network manager would wait five seconds for Qt's thread, and then leave it behind.
    void repliesAreDestroyedBeforeNetworkManager()
    {
        const ScriptedHttpServer server(
            [](const ScriptedRequest &) { return ScriptedResponse{.silent = true}; });
        QObject context;
        QStringList ended;
        {
            HttpClient client({});
            client.send(requestTo(server), &context, [&](auto) { ended.append(u"callback"_s); });
            connect(client.findChild<QNetworkReply *>(), &QObject::destroyed,
                    [&] { ended.append(u"reply"_s); });
            connect(client.findChild<QNetworkAccessManager *>(), &QObject::destroyed,
                    [&] { ended.append(u"network"_s); });
        }
        QCOMPARE(ended, (QStringList{u"reply"_s, u"network"_s}));
    }

    void certificateMustMatchCaAndServerName()
    {
        const QTemporaryDir ours;
        const QTemporaryDir theirs;
        const QSslConfiguration identity = newIdentity(ours);
        newIdentity(theirs);
        ScriptedHttpServer server([](const ScriptedRequest &) { return ScriptedResponse{}; },
                                  identity);
        const auto ourRoots = client::caCertificatesFrom(ours.filePath(u"certificate.pem"_s));
        const auto theirRoots = client::caCertificatesFrom(theirs.filePath(u"certificate.pem"_s));
        QVERIFY(ourRoots && theirRoots);
        const auto connects = [&](const client::TransportSettings &settings) {
            HttpClient client(settings);
            return exchange(client, requestTo(server)).has_value();
        };
        QVERIFY(connects({.caCertificates = *ourRoots, .tlsServerName = u"server.test"_s}));
        QVERIFY2(!connects({.tlsServerName = u"server.test"_s}), "the system does not know it");
        QVERIFY2(!connects({.caCertificates = *theirRoots, .tlsServerName = u"server.test"_s}),
                 "another's root");
        QVERIFY2(!connects({.caCertificates = *ourRoots}), "it is not for 127.0.0.1");
        QVERIFY2(!connects({.caCertificates = *ourRoots, .tlsServerName = u"other.test"_s}),
                 "another name");
    }

    /// The message names the cause and a solution.
    void aRefusedCertificateIsExplained()
    {
        const QTemporaryDir ours;
        const QTemporaryDir theirs;
        const QSslConfiguration identity = newIdentity(ours);
        newIdentity(theirs);
        ScriptedHttpServer server([](const ScriptedRequest &) { return ScriptedResponse{}; },
                                  identity);
        const auto ourRoots = client::caCertificatesFrom(ours.filePath(u"certificate.pem"_s));
        const auto theirRoots = client::caCertificatesFrom(theirs.filePath(u"certificate.pem"_s));
        QVERIFY(ourRoots && theirRoots);
        const auto errorWith = [&](client::TransportSettings settings) {
            settings.settingNames = {.authorities = u"A_CA"_s, .serverName = u"A_NAME"_s};
            HttpClient client(settings);
            return exchange(client, requestTo(server)).error().error.message;
        };
        HttpClient distrustful({.caCertificates = *theirRoots});
        QVERIFY(exchange(distrustful, requestTo(server)).error().isUnsent);
        const QString stranger =
            errorWith({.caCertificates = *theirRoots, .tlsServerName = u"server.test"_s});
        QVERIFY2(stranger.contains(u"A_CA"_s) && !stranger.contains(u"A_NAME"_s),
                 qPrintable(stranger));
        const QString misnamed = errorWith({.caCertificates = *ourRoots});
        QVERIFY2(misnamed.contains(u"was issued for server.test"_s) &&
                     misnamed.contains(u"A_NAME"_s) && !misnamed.contains(u"A_CA"_s),
                 qPrintable(misnamed));
    }

    /// The server's own certificate may be valid for years.
    void expiredIssuerIsDistinguishedFromExpiredServerCertificate()
    {
        const QTemporaryDir folder;
        const QTemporaryDir other;
        const QSslCertificate shown = newIdentity(folder).localCertificate();
        const QSslCertificate issuer = newIdentity(other).localCertificate();
        const auto faultFor = [&](const QSslCertificate &ended) {
            return client::certificateFault(shown,
                                            {QSslError(QSslError::CertificateExpired, ended)}, {});
        };
        QVERIFY2(faultFor(shown).startsWith(u"expired at "_s), qPrintable(faultFor(shown)));
        QVERIFY2(faultFor(issuer).startsWith(
                     u"depends on the certificate for “server.test”, which expired at "_s),
                 qPrintable(faultFor(issuer)));
    }

    void wrongSchemeErrorSuggestsHttpOrHttps()
    {
        const QTemporaryDir folder;
        ScriptedHttpServer sealed([](const ScriptedRequest &) { return ScriptedResponse{}; },
                                  newIdentity(folder));
        // A plain HTTP server rejects the TLS handshake as an invalid request.
        QTcpServer plain;
        QVERIFY(plain.listen(QHostAddress::LocalHost));
        connect(&plain, &QTcpServer::newConnection, &plain, [&plain] {
            plain.nextPendingConnection()->write("HTTP/1.1 400 Bad Request\r\n\r\n");
        });
        for (const QByteArray &method : {"GET"_ba, "POST"_ba}) {
            const auto errorFor = [&](const QString &url) {
                HttpClient client({});
                return exchange(client,
                                {.method = method, .url = QUrl(url), .timeout = test::deadlineTime})
                    .error();
            };
            const ApiError toPlain = errorFor(u"https://127.0.0.1:%1"_s.arg(plain.serverPort()));
            QVERIFY2(toPlain.error.message.contains(u"Try http://"_s),
                     qPrintable(toPlain.error.message));
            QVERIFY(toPlain.isUnsent);
            const QString toSealed =
                errorFor(u"http://127.0.0.1:%1"_s.arg(sealed.url().port())).error.message;
            QVERIFY2(toSealed.contains(u"Try https://"_s), qPrintable(toSealed));
            QVERIFY2(!toSealed.contains(u"Unknown"_s), qPrintable(toSealed));
        }
    }

    /// The address was right before.
    void brokenConnectionErrorDoesNotSuggestHttps()
    {
        int calls = 0;
        ScriptedHttpServer server(
            [&calls](const ScriptedRequest &) { return ScriptedResponse{.cut = ++calls > 1}; });
        HttpClient client({});
        const auto call = [&] {
            return exchange(client,
                            {.method = "POST", .url = server.url(), .timeout = test::deadlineTime});
        };
        QVERIFY(call());
        const QString message = call().error().error.message;
        QVERIFY2(!message.contains(u"Try https"_s), qPrintable(message));
    }

    void truncatedResponseIsNotReportedAsTlsProblem()
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        connect(&server, &QTcpServer::newConnection, &server, [&server] {
            QTcpSocket *socket = server.nextPendingConnection();
            connect(socket, &QTcpSocket::readyRead, socket, [socket] {
                socket->write("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{");
                socket->disconnectFromHost();
            });
        });
        HttpClient client({});
        const auto response =
            exchange(client, {.url = QUrl(u"http://127.0.0.1:%1"_s.arg(server.serverPort())),
                              .timeout = test::deadlineTime});
        QVERIFY(!response.has_value());
        const QString message = response.error().error.message;
        QVERIFY2(message.contains("closed"_L1) && !message.contains("TLS"_L1), qPrintable(message));
    }

    void caFileMustContainCertificate()
    {
        const QTemporaryDir folder;
        QVERIFY(!client::caCertificatesFrom(folder.filePath(u"absent"_s)));
        QFile file(folder.filePath(u"text"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("no certificate");
        file.close();
        QVERIFY(!client::caCertificatesFrom(file.fileName()));
    }
};

QTEST_GUILESS_MAIN(TestHttpClient)
#include "tst_http_client.moc"
