// The way of a call with SB_OUTBOUND_PROXY: the rule, its settings, and calls through a real proxy.
#include "shared/outbound/aws/credential_source.h"
#include "shared/outbound/https_client.h"
#include "shared/outbound/proxy.h"
#include "shared/process/setting_source.h"
#include "tests/support/fakes/forward_proxy.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/tls_identity.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::outbound;

namespace {

struct ProxyReading
{
    std::shared_ptr<const Proxy> proxy = {};
    QStringList problems = {};
};

ProxyReading proxyFrom(const QString &url, const QString &exceptions = {},
                       const QString &names = {})
{
    QProcessEnvironment environment;
    environment.insert(u"SB_OUTBOUND_PROXY"_s, url);
    environment.insert(u"SB_OUTBOUND_NO_PROXY"_s, exceptions);
    environment.insert(u"SB_OUTBOUND_PROXY_NAMES"_s, names);
    environment.insert(u"KUBERNETES_SERVICE_HOST"_s, u"10.96.0.1"_s);
    process::SettingSource settings(environment);
    auto proxy = readProxy(settings);
    return {.proxy = std::move(proxy), .problems = settings.problems()};
}

/// Every name has these addresses, so that no test asks a name server.
std::shared_ptr<const Proxy> resolvingTo(const QStringList &addresses, const ProxyReading &reading)
{
    const Proxy &read = *reading.proxy;
    return std::make_shared<const Proxy>(Proxy{.host = read.host,
                                               .port = read.port,
                                               .authorization = read.authorization.clone(),
                                               .exceptions = read.exceptions,
                                               .byName = read.byName,
                                               .lookUp = [addresses](const QString &) {
                                                   QList<QHostAddress> found;
                                                   for (const QString &address : addresses)
                                                       found.append(QHostAddress(address));
                                                   return found;
                                               }});
}

const NetworkRules withLoopback{.allowed = {QHostAddress::parseSubnet(u"127.0.0.0/8"_s)}};

} // namespace

class TestProxy : public QObject
{
    Q_OBJECT

private:
    [[nodiscard]] HttpsRequest webhook() const
    {
        return {.url = QUrl(u"https://localhost:%1/hook"_s.arg(m_server.url().port())),
                .caPem = m_identity.certificatePem,
                .timeout = 30s,
                .wantsBody = false};
    }

    [[nodiscard]] QString at(const QString &host) const
    {
        return u"%1:%2"_s.arg(host).arg(m_server.url().port());
    }

    test::TlsIdentity m_identity = test::makeTlsIdentity(u"localhost"_s);
    test::ScriptedHttpServer m_server{
        [](const test::ScriptedRequest &) { return test::ScriptedResponse{.status = 202}; },
        m_identity.configuration};

private Q_SLOTS:

    void cleanup() { useProxy(nullptr); }

    void routeDependsOnAddressesAndExceptions_data()
    {
        QTest::addColumn<QString>("host");
        QTest::addColumn<QString>("addresses");
        QTest::addColumn<QString>("way");
        const auto row = [](const char *name, const char *host, const char *addresses,
                            const char *route) {
            QTest::newRow(name) << QString::fromLatin1(host) << QString::fromLatin1(addresses)
                                << QString::fromLatin1(route);
        };
        row("public", "chat.example", "8.8.8.8", "8.8.8.8");
        row("IPv4 first", "chat.example", "2600::1 8.8.8.8", "8.8.8.8");
        row("only IPv6", "chat.example", "2600::1", "2600::1");
        row("private", "chat.example", "192.168.0.1", "refused");
        row("private and public", "chat.example", "192.168.0.1 8.8.8.8", "8.8.8.8");
        row("allowed", "chat.example", "172.16.0.1", "172.16.0.1");
        row("only the proxy knows it", "chat.example", "", "chat.example");
        row("a private address", "192.168.0.1", "", "refused");
        row("the same with a dot", "192.168.0.1.", "", "refused");
        row("the same as a number", "3232235521", "", "refused");
        row("an exception", "corp.example", "8.8.8.8", "direct");
        row("below an exception", "vault.CORP.example.", "", "direct");
        row("below one with a star", "a.svc", "", "direct");
        row("only a similar name", "mycorp.example", "8.8.8.8", "8.8.8.8");
        row("in an excepted network", "vault.example", "10.1.2.3", "direct");
        row("this machine", "vault.example", "127.0.0.1", "direct");
        row("this machine with IPv6", "::1", "", "direct");
        row("this machine by name", "localhost.", "", "direct");
        row("the cluster of the pod", "10.96.0.1", "", "direct");
        row("metadata", "169.254.169.254", "", "direct");
        row("metadata in IPv6", "::ffff:169.254.169.254", "", "direct");
        row("metadata of AWS with IPv6", "fd00:ec2::254", "", "direct");
        row("metadata of Azure", "168.63.129.16", "", "direct");
        row("metadata by name", "metadata.google.internal", "", "direct");
        row("a name for metadata", "chat.example", "8.8.8.8 169.254.170.2", "direct");
    }

    void routeDependsOnAddressesAndExceptions()
    {
        QFETCH(QString, host);
        QFETCH(QString, addresses);
        const auto proxy =
            resolvingTo(addresses.split(u' ', Qt::SkipEmptyParts),
                        proxyFrom(u"proxy.example:3128"_s, u".Corp.example, *.svc,10.1.0.0/16"_s));
        const ProxyRoute route = proxyRouteTo(
            host, *proxy, {.allowed = {QHostAddress::parseSubnet(u"172.16.0.0/12"_s)}});
        const QString other = route.kind == ProxyRoute::Kind::Direct ? u"direct"_s : u"refused"_s;
        QTEST(route.kind == ProxyRoute::Kind::Tunnel ? route.target : other, "way");
    }

    void onlyListedHostsAreTunneledByName()
    {
        const auto routeOf = [](const QString &host, const QString &addresses,
                                const NetworkRules &rules) {
            const auto proxy = resolvingTo(
                addresses.split(u' '),
                proxyFrom(u"proxy.example:3128"_s, u"10.1.0.0/16"_s, u"Listed.example"_s));
            return proxyRouteTo(host, *proxy, rules);
        };
        const QString listed = u"a.listed.example"_s;
        const QString other = u"other.example"_s;
        const QString outside = u"8.8.8.8"_s;
        const QString inside = u"192.168.0.1"_s;
        const QString both = inside + u' ' + outside;
        QCOMPARE(routeOf(other, outside, everyNetwork()).target, outside);
        QCOMPARE(routeOf(listed, inside, everyNetwork()).target, listed);
        QCOMPARE(routeOf(listed, u"10.1.2.3"_s, everyNetwork()).target, QString());
        QCOMPARE(routeOf(other, outside, {}).target, outside);
        QCOMPARE(routeOf(listed, outside, {}).target, listed);
        QCOMPARE(routeOf(listed, inside, {}).target, QString());
        QCOMPARE(routeOf(listed, both, {}).target, outside);
        // Messages advise the setting only where it would help.
        QVERIFY(routeOf(other, outside, {}).hidesName);
        QVERIFY(!routeOf(listed, both, {}).hidesName);
        QVERIFY(!routeOf(other, both, {}).hidesName);
        QVERIFY(!routeOf(outside, outside, {}).hidesName);
        for (const QString &wrong : {u"*"_s, u"10.0.0.0/8"_s, u"a.example:443"_s})
            QVERIFY2(
                proxyFrom(u"proxy:3128"_s, {}, wrong)
                    .problems.value(0)
                    .startsWith(u"SB_OUTBOUND_PROXY_NAMES must be a list of host or domain names"),
                qPrintable(wrong));
    }

    void proxyWithHostAllowlistWorksWithProxyNamesSetting()
    {
        if (test::ForwardProxy::isConfined())
            QSKIP(test::ForwardProxy::whyConfined);
        const QTemporaryDir dir;
        const QString allowed = test::writeFile(dir.path(), u"allowed"_s, "^localhost$\n");
        const test::ForwardProxy proxy("FilterDefaultDeny Yes\nFilter \"" + allowed.toUtf8() +
                                       "\"\n");
        const auto faultWith = [&](const NetworkRules &rules, const QString &names = {}) {
            useProxy(resolvingTo({u"127.0.0.1"_s}, proxyFrom(proxy.url(), {}, names)));
            const auto response = HttpsClient(rules).post(webhook(), "{}");
            return response ? QString() : response.error().message;
        };
        QVERIFY(faultWith({}, u"localhost"_s).contains(u"SB_OUTBOUND_ALLOW"));
        QCOMPARE(proxy.tunnels(), QStringList());
        QVERIFY(faultWith(withLoopback).contains(u"add localhost to SB_OUTBOUND_PROXY_NAMES"));
        QCOMPARE(faultWith(withLoopback, u"localhost"_s), QString());
    }

    void lastRouteIsReusedIfDnsLookupFails()
    {
        Proxy proxy{.exceptions = {.networks = {QHostAddress::parseSubnet(u"10.0.0.0/8"_s)}}};
        const auto routeWith = [&](const QList<QHostAddress> &addresses) {
            proxy.lookUp = [addresses](const QString &) { return addresses; };
            return proxyRouteTo(u"vault.example"_s, proxy, {});
        };
        QCOMPARE(routeWith({}).target, u"vault.example"_s);
        QCOMPARE(routeWith({QHostAddress(u"10.1.2.3"_s)}).kind, ProxyRoute::Kind::Direct);
        QCOMPARE(routeWith({}).kind, ProxyRoute::Kind::Direct);
        QCOMPARE(proxyRouteTo(u"chat.example"_s, proxy, {}).target, u"chat.example"_s);
        QCOMPARE(routeWith({QHostAddress(u"8.8.8.8"_s)}).target, u"8.8.8.8"_s);
        QCOMPARE(routeWith({}).target, u"8.8.8.8"_s);
    }

    void proxyUrlWithCredentialsIsParsed()
    {
        QVERIFY(!proxyFrom({}).proxy);
        const auto proxy = proxyFrom(u"http://CORP%5Cada:p%40ss%3A%25@[2600::1]:3128/"_s).proxy;
        QVERIFY(proxy);
        QCOMPARE(proxy->host, u"2600::1"_s);
        QCOMPARE(proxy->port, quint16(3128));
        QCOMPARE(viewOf(proxy->authorization).toByteArray(),
                 QByteArray("Basic " + "CORP\\ada:p@ss:%"_ba.toBase64()));
    }

    void invalidSettingIsReportedWithoutPassword()
    {
        for (const QString &url :
             {u"socks5://a:canary@proxy:1080"_s, u"https://a:canary@proxy"_s,
              u"http://a:1/canary@proxy:3128"_s, u"http://a:1#canary@proxy:3128"_s,
              u"http://a:canary@proxy:port"_s, u"\"http://a:canary@proxy:3128\""_s}) {
            const QStringList problems = proxyFrom(url).problems;
            QVERIFY2(problems.size() == 1, qPrintable(url));
            QVERIFY(problems.first().startsWith(u"SB_OUTBOUND_PROXY "));
            QVERIFY(!problems.first().contains(u"canary"));
        }
        QVERIFY(proxyFrom(u"proxy:3128"_s, u"a.example,vault:8200"_s)
                    .problems.value(0)
                    .contains(u"“vault:8200”"));
    }

    void tunnelConnectsToValidatedIpAddress()
    {
        if (test::ForwardProxy::isConfined())
            QSKIP(test::ForwardProxy::whyConfined);
        const test::ForwardProxy proxy;
        useProxy(proxyFrom(proxy.url()).proxy);
        const auto response = HttpsClient(withLoopback).post(webhook(), "{}");
        QVERIFY2(response, qPrintable(response ? QString() : response.error().message));
        QCOMPARE(response->status, 202);
        QCOMPARE(proxy.tunnels(), QStringList{at(u"127.0.0.1"_s)});
        const test::ScriptedRequest seen = m_server.requests().back();
        QCOMPARE(seen.header("host"), at(u"localhost"_s).toLatin1());
        QCOMPARE(seen.header("proxy-authorization"), QByteArray());
    }

    void targetCertificateIsVerifiedThroughProxy()
    {
        if (test::ForwardProxy::isConfined())
            QSKIP(test::ForwardProxy::whyConfined);
        const test::ForwardProxy proxy;
        useProxy(resolvingTo({u"127.0.0.1"_s}, proxyFrom(proxy.url())));
        HttpsRequest request = webhook();
        request.url.setHost(u"argocd.example"_s);
        QVERIFY(!HttpsClient(withLoopback).get(request));
        request.tlsServerName = u"localhost"_s;
        QVERIFY(HttpsClient(withLoopback).get(request));
        QCOMPARE(proxy.tunnels(), QStringList{at(u"127.0.0.1"_s)});
    }

    void aRefusedTargetNeverReachesTheProxy()
    {
        if (test::ForwardProxy::isConfined())
            QSKIP(test::ForwardProxy::whyConfined);
        const test::ForwardProxy proxy;
        for (const QString &exceptions : {QString(), u"localhost"_s}) {
            useProxy(proxyFrom(proxy.url(), exceptions).proxy);
            const auto response = HttpsClient(NetworkRules{}).post(webhook(), "{}");
            QVERIFY(!response && response.error().message.contains(u"SB_OUTBOUND_ALLOW"));
        }
        QCOMPARE(proxy.tunnels(), QStringList());
    }

    /// The proxy's own address is not public, and needs no SB_OUTBOUND_ALLOW.
    void unresolvableHostIsPassedToProxyByName()
    {
        if (test::ForwardProxy::isConfined())
            QSKIP(test::ForwardProxy::whyConfined);
        const test::ForwardProxy proxy;
        useProxy(resolvingTo({}, proxyFrom(proxy.url())));
        QVERIFY(HttpsClient(NetworkRules{}).post(webhook(), "{}"));
        QCOMPARE(proxy.tunnels(), QStringList{at(u"localhost"_s)});
    }

    void proxyFailureIsReportedAsErrorNotAsTargetResponse()
    {
        if (test::ForwardProxy::isConfined())
            QSKIP(test::ForwardProxy::whyConfined);
        const auto faultWith = [this](const QString &url) {
            useProxy(proxyFrom(url).proxy);
            const auto response = HttpsClient(withLoopback).post(webhook(), "{}");
            return response ? QString() : response.error().message;
        };
        auto proxy = std::make_unique<test::ForwardProxy>("ConnectPort 443\n");
        const QString url = proxy->url();
        QVERIFY(faultWith(url).contains(u"did not open a tunnel to 127.0.0.1 (status 403)"));
        QVERIFY(faultWith(proxy->url("wrong"))
                    .contains(u"Check the username and password in SB_OUTBOUND_PROXY. Only Basic"));
        proxy.reset();
        const QString away = faultWith(url);
        QVERIFY2(away.contains(u"SB_OUTBOUND_PROXY") && !away.contains(u"canary"),
                 qPrintable(away));
    }

    void instanceAndContainerCredentialsBypassProxy()
    {
        if (test::ForwardProxy::isConfined())
            QSKIP(test::ForwardProxy::whyConfined);
        const test::ForwardProxy proxy;
        useProxy(proxyFrom(proxy.url()).proxy);
        const test::ScriptedHttpServer metadata([](const test::ScriptedRequest &request) {
            return test::ScriptedResponse{
                .body = request.target.endsWith("/role")
                            ? R"({"AccessKeyId":"id","SecretAccessKey":"key"})"
                            : "role"};
        });
        const HttpsClient client(everyNetwork());
        for (const QUrl &container : {QUrl(), metadata.url().resolved(QUrl(u"/role"_s))}) {
            const aws::Settings settings{
                .credentials = {.containerUrl = container, .metadataUrl = metadata.url()}};
            QVERIFY(aws::CredentialSource(settings, client)
                        .get(aws::CredentialSource::Clock::now() + 30s));
        }
        QCOMPARE(proxy.tunnels(), QStringList());
    }
};

QTEST_GUILESS_MAIN(TestProxy)
#include "tst_proxy.moc"
