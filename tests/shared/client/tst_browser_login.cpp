// Where a browser begins a login with the identity provider, and what it may bring back.
#include "shared/client/browser_login.h"

#include <QJsonObject>
#include <QSignalSpy>
#include <QTcpSocket>
#include <QTest>
#include <QUrlQuery>

using namespace Qt::StringLiterals;
using sb::client::BrowserLogin;
using sb::client::browserServer;

class TestBrowserLogin : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void loginUsesPublicUrlIfValid()
    {
        const QUrl server(u"http://127.0.0.1:8080"_s);
        const auto serverFor = [&](const QString &address) {
            return browserServer(QJsonObject{{u"public_url"_s, address}}, server);
        };
        QCOMPARE(serverFor(u"https://broker.example/base"_s),
                 QUrl(u"https://broker.example/base"_s));
        QCOMPARE(browserServer(QJsonObject(), server), server);
        // The system opens the address, so it must not name a program or a file.
        for (const QString &other : {u"file:///etc/passwd"_s, u"mailto:a@b.cd"_s, u"https:///x"_s,
                                     u"broker.example"_s, QString()})
            QCOMPARE(serverFor(other), server);
    }

    void overlongRequestLineIsRejected()
    {
        BrowserLogin login(QUrl(u"https://broker.example"_s), u"sbctl"_s);
        QVERIFY(login.listen());
        const QSignalSpy arrived(&login, &BrowserLogin::arrived);
        const QUrlQuery query(login.address());
        const QByteArray start =
            "GET /?state=" + query.queryItemValue(u"state"_s).toLatin1() + "&code=";
        const auto responseTo = [&](const QByteArray &sent) {
            QTcpSocket browser;
            QSignalSpy closed(&browser, &QTcpSocket::disconnected);
            browser.connectToHost(QHostAddress::LocalHost,
                                  query.queryItemValue(u"port"_s).toUShort());
            browser.write(sent);
            return closed.wait(sb::test::deadlineMs) ? browser.readLine() : QByteArray();
        };
        QCOMPARE(responseTo(start.leftJustified(16 * 1024, 'x')), "HTTP/1.1 404 Not Found\r\n");
        QCOMPARE(responseTo(start + "right HTTP/1.1\r\n\r\n"), "HTTP/1.1 303 See Other\r\n");
        QTRY_COMPARE(arrived.size(), 1);
        QCOMPARE(arrived.first().first().toString(), u"right"_s);
    }
};

QTEST_GUILESS_MAIN(TestBrowserLogin)
#include "tst_browser_login.moc"
