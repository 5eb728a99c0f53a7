// The client's address comes from a header only if a trusted proxy sent it. Other headers than the
// one that this proxy writes are ignored.
#include "server/middleware/client_address.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using middleware::ProxyHeader;

namespace {

using Headers = std::vector<std::pair<QByteArray, QByteArray>>;

Headers xForwardedFor(const QByteArray &value)
{
    return {{"x-forwarded-for", value}};
}

Headers forwarded(const QByteArray &value)
{
    return {{"forwarded", value}};
}

} // namespace

class TestClientAddress : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void usesForwardedAddressOnlyFromTrustedProxies_data();
    void usesForwardedAddressOnlyFromTrustedProxies();
};

/// The trusted proxies are 10.0.0.0/8 and 2001:db8:1::/48.
void TestClientAddress::usesForwardedAddressOnlyFromTrustedProxies_data()
{
    QTest::addColumn<QString>("peer");
    QTest::addColumn<Headers>("headers");
    QTest::addColumn<ProxyHeader>("written");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char *name, const QString &peer, const Headers &headers,
                        const QString &expected, ProxyHeader written = ProxyHeader::XForwardedFor) {
        QTest::newRow(name) << peer << headers << written << expected;
    };
    const QString proxy = u"10.0.0.1"_s;
    const auto rfc = ProxyHeader::Forwarded;

    row("a stranger's word", u"192.0.2.9"_s, xForwardedFor("198.51.100.1"), u"192.0.2.9"_s);
    row("a stranger's word, RFC 7239", u"192.0.2.9"_s, forwarded("for=198.51.100.1"),
        u"192.0.2.9"_s, rfc);
    row("no header", proxy, {}, proxy);
    row("one proxy", proxy, xForwardedFor("192.0.2.9"), u"192.0.2.9"_s);
    row("what the client wrote before", proxy, xForwardedFor("198.51.100.1, 192.0.2.9"),
        u"192.0.2.9"_s);
    row("in a line of its own", proxy,
        {{"x-forwarded-for", "198.51.100.1"}, {"x-forwarded-for", "192.0.2.9"}}, u"192.0.2.9"_s);
    row("chain of proxies", proxy, xForwardedFor("198.51.100.1, 192.0.2.9, 10.0.0.3,10.0.0.2"),
        u"192.0.2.9"_s);
    row("from within", proxy, xForwardedFor("10.0.0.7, 10.0.0.2"), u"10.0.0.7"_s);

    // nginx forwards a Forwarded header of the client unchanged.
    row("the header that the proxy does not write", proxy,
        {{"forwarded", "for=198.51.100.1"}, {"x-forwarded-for", "192.0.2.9"}}, u"192.0.2.9"_s);
    row("that one alone", proxy, forwarded("for=198.51.100.1"), proxy);
    row("the other way round", proxy,
        {{"forwarded", "for=192.0.2.9"}, {"x-forwarded-for", "198.51.100.1"}}, u"192.0.2.9"_s, rfc);

    row("garbage", proxy, xForwardedFor("198.51.100.1, unknown"), proxy);
    row("garbage before a proxy", proxy, xForwardedFor("198.51.100.1, <script>, 10.0.0.2"),
        u"10.0.0.2"_s);
    row("nothing", proxy, xForwardedFor(""), proxy);
    row("commas", proxy, xForwardedFor("198.51.100.1,,"), proxy);
    row("port", proxy, xForwardedFor("192.0.2.9:4711"), u"192.0.2.9"_s);
    row("IPv6", proxy, xForwardedFor("2001:db8:2::9"), u"2001:db8:2::9"_s);
    row("IPv6 and port", proxy, xForwardedFor("[2001:db8:2::9]:4711"), u"2001:db8:2::9"_s);
    row("IPv6 proxies", u"2001:db8:1::1"_s, xForwardedFor("2001:db8:2::9, 2001:db8:1::2"),
        u"2001:db8:2::9"_s);
    row("IPv4 written as IPv6", proxy, xForwardedFor("198.51.100.1, ::ffff:192.0.2.9"),
        u"192.0.2.9"_s);
    row("a proxy written as IPv6", proxy, xForwardedFor("192.0.2.9, ::ffff:10.0.0.2"),
        u"192.0.2.9"_s);

    row("RFC 7239", proxy, forwarded("for=198.51.100.1, For=192.0.2.9;proto=https;by=10.0.0.1"),
        u"192.0.2.9"_s, rfc);
    row("RFC 7239, IPv6", proxy, forwarded(R"(proto=https; for="[2001:db8:2::9]:4711")"),
        u"2001:db8:2::9"_s, rfc);
    row("RFC 7239, hidden", proxy, forwarded("for=198.51.100.1, for=_hidden"), proxy, rfc);
    row("RFC 7239, not told", proxy, forwarded("for=198.51.100.1, proto=https"), proxy, rfc);
    row("RFC 7239, a quote left open", proxy, forwarded(R"(for="198.51.100.1, for=192.0.2.9)"),
        u"192.0.2.9"_s, rfc);
}

void TestClientAddress::usesForwardedAddressOnlyFromTrustedProxies()
{
    QFETCH(QString, peer);
    QFETCH(Headers, headers);
    QFETCH(ProxyHeader, written);
    QFETCH(QString, expected);
    http::Request request;
    request.call.peerAddress = peer;
    request.headers = headers;
    const middleware::TrustedProxies trusted{
        .networks = {{QHostAddress(u"10.0.0.0"_s), 8}, {QHostAddress(u"2001:db8:1::"_s), 48}},
        .header = written};
    QCOMPARE(middleware::clientAddress(request, trusted), expected);
}

QTEST_GUILESS_MAIN(TestClientAddress)
#include "tst_client_address.moc"
