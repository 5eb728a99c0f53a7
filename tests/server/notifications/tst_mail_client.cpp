#include "server/notifications/mail_client.h"
#include "server/notifications/notifier.h"
#include "tests/support/fakes/smtp_server.h"
#include "tests/support/fakes/tls_identity.h"

#include <thread>

#include <QDeadlineTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::notify;
using core::ErrorCode;
using test::SmtpServer;

namespace {

MailSettings settingsFor(const SmtpServer &server)
{
    return {.url = QUrl(u"smtp://localhost:%1"_s.arg(server.port())), .from = u"sb@example.org"_s};
}

MailSettings inTheClear(const SmtpServer &server)
{
    MailSettings settings = settingsFor(server);
    settings.requireTls = false;
    return settings;
}

const Mail aMail{.to = u"approver@example.org"_s,
                 .subject = u"A request awaits – decide"_s,
                 .text = u"Line one.\n.\nLine three.\n"_s,
                 .html = u"<p>Line one.</p>"_s,
                 .messageId = u"1@sb"_s};

} // namespace

class TestMailClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sendsEmailOverStartTlsWithLogin()
    {
        const test::TlsIdentity identity = test::makeTlsIdentity(u"localhost"_s);
        SmtpServer server(identity.configuration);
        MailSettings settings = settingsFor(server);
        settings.caPem = identity.certificatePem;
        settings.username = u"broker"_s;
        settings.password = core::SecretBytes::copyOf(std::string_view("pass word"));
        const auto sent = MailClient(std::move(settings)).send(aMail);
        QVERIFY2(sent, qPrintable(sent ? QString() : sent.error().message));
        const auto mails = server.mails();
        QCOMPARE(mails.size(), std::size_t(1));
        QCOMPARE(mails[0].from, "<sb@example.org>"_ba);
        QCOMPARE(mails[0].to, "<approver@example.org>"_ba);
        QCOMPARE(mails[0].user, "broker"_ba);
        QVERIFY(mails[0].wasEncrypted);
        QCOMPARE(mails[0].part("text/plain"), "Line one.\r\n.\r\nLine three.\r\n"_ba);
        QCOMPARE(mails[0].part("text/html"), "<p>Line one.</p>"_ba);
        QVERIFY(mails[0].content.contains("Message-ID: <1@sb>\r\n"));
        QVERIFY(mails[0].content.contains("Subject: =?UTF-8?B?"));
    }

    void connectionCheckSendsNoEmail()
    {
        SmtpServer server;
        QVERIFY(MailClient(inTheClear(server)).check());
        // The reply to EHLO begins with 250, like that to a mail.
        QVERIFY(!MailClient(settingsFor(server)).check());
        server.senderReply = "530 5.7.0 Authentication required";
        const auto refused = MailClient(inTheClear(server)).check();
        QVERIFY(!refused);
        QVERIFY2(refused.error().message.contains("Authentication required"_L1),
                 qPrintable(refused.error().message));
        QVERIFY(server.mails().empty());
    }

    void choosesPasswordBasedAuthMethod_data()
    {
        QTest::addColumn<QByteArray>("offered");
        QTest::addColumn<bool>("hasTls");
        QTest::addColumn<QByteArray>("method");
        QTest::newRow("Exchange") << "GSSAPI NTLM LOGIN"_ba << true << "LOGIN"_ba;
        QTest::newRow("no plain method") << "GSSAPI CRAM-MD5"_ba << true << "CRAM-MD5"_ba;
        QTest::newRow("without TLS") << "GSSAPI CRAM-MD5 PLAIN"_ba << false << "CRAM-MD5"_ba;
    }

    void choosesPasswordBasedAuthMethod()
    {
        QFETCH(QByteArray, offered);
        QFETCH(bool, hasTls);
        const test::TlsIdentity identity = test::makeTlsIdentity(u"localhost"_s);
        SmtpServer server(hasTls ? identity.configuration : QSslConfiguration());
        server.loginMethods = offered.constData();
        MailSettings settings = settingsFor(server);
        settings.requireTls = hasTls;
        settings.caPem = identity.certificatePem;
        settings.username = u"sb@example.org"_s;
        settings.password = core::SecretBytes::copyOf(std::string_view("pass word"));
        const auto sent = MailClient(std::move(settings)).send(aMail);
        QVERIFY2(sent, qPrintable(sent ? QString() : sent.error().message));
        QCOMPARE(server.mails().size(), std::size_t(1));
        QTEST(server.mails()[0].method, "method");
    }

    void loginErrorIncludesOnlySmtpStatusCodes_data()
    {
        QTest::addColumn<QByteArray>("reply");
        QTest::addColumn<QString>("expectedError");
        QTest::newRow("Microsoft")
            << "535 5.7.139 Basic authentication is disabled"_ba << u"Login denied (535 5.7.139)"_s;
        QTest::newRow("a quoted password")
            << "535 pass word is wrong"_ba << u"Login denied (535)"_s;
    }

    void loginErrorIncludesOnlySmtpStatusCodes()
    {
        QFETCH(QByteArray, reply);
        SmtpServer server;
        server.loginReply = reply.constData();
        MailSettings settings = inTheClear(server);
        settings.username = u"broker"_s;
        settings.password = core::SecretBytes::copyOf(std::string_view("pass word"));
        const auto checked = MailClient(std::move(settings)).check();
        QVERIFY(!checked);
        QTEST(checked.error().message, "expectedError");
    }

    void greetingAndMessageIdUseFullyQualifiedName_data()
    {
        QTest::addColumn<QString>("publicUrl");
        QTest::addColumn<QString>("path");
        QTest::addColumn<QByteArray>("name");
        const QString usual = u"https://broker.example.org:8443"_s;
        QTest::newRow("public host") << usual << QString() << "broker.example.org"_ba;
        QTest::newRow("slash") << usual << u"/"_s << "broker.example.org"_ba;
        QTest::newRow("chosen") << usual << u"/out.example.org"_s << "out.example.org"_ba;
        QTest::newRow("no public URL") << QString() << QString() << "example.org"_ba;
        QTest::newRow("short host") << u"https://broker"_s << QString() << "example.org"_ba;
        QTest::newRow("address") << u"http://127.0.0.1:8080"_s << QString() << "example.org"_ba;
    }

    void greetingAndMessageIdUseFullyQualifiedName()
    {
        QFETCH(QString, publicUrl);
        QFETCH(QString, path);
        QFETCH(QByteArray, name);
        SmtpServer server;
        MailSettings settings = inTheClear(server);
        settings.url.setPath(path);
        const Notifier notifier({.addresses = {.server = publicUrl}, .mail = std::move(settings)});
        QVERIFY(notifier.deliver(
            {.channel = u"email:ops@example.net"_s, .requests = {domain::NotifiedRequest()}}, {}));
        QCOMPARE(server.mails().at(0).client, name);
        QVERIFY(server.mails().at(0).content.contains("0000@" + name + ">\r\n"));
    }

    void subjectsAreFolded_data()
    {
        QTest::addColumn<QString>("subject");
        QTest::newRow("short") << u"A request awaits"_s;
        QTest::newRow("many words") << u"many words "_s.repeated(200).trimmed();
        QTest::newRow("one long word") << QString(5000, u'x');
        QTest::newRow("a word beyond ASCII") << u"Request to change vault büro/datenbank"_s;
        QTest::newRow("many of them") << u"é"_s.repeated(1000);
        QTest::newRow("pairs") << u"🔑"_s.repeated(300);
        QTest::newRow("what looks encoded") << u"=?UTF-8?B?eA==?="_s;
    }

    /// Line lengths of RFC 5322, section 2.1.1, and encoded words of RFC 2047, section 2. Checked
    /// by decoding as mail programs do.
    void subjectsAreFolded()
    {
        QFETCH(QString, subject);
        Mail mail = aMail;
        mail.subject = subject;
        const QByteArray all = mailBytes(mail, u"a@b.c"_s, "now");
        const qsizetype from = all.indexOf("\r\nSubject: ") + 2;
        const QByteArray field = all.sliced(from, all.indexOf("\r\nMessage-ID") - from);
        QString read;
        for (const QByteArray &line : field.split('\n')) {
            QVERIFY2(line.trimmed().size() <= 998, line.constData());
            const qsizetype word = line.indexOf("=?UTF-8?B?");
            if (word < 0) {
                read += (read.isEmpty() ? u""_s : u" "_s) + QString::fromLatin1(line.trimmed());
                continue;
            }
            const QByteArray encoded = line.sliced(word).trimmed();
            QVERIFY2(encoded.size() <= 75 && line.trimmed().size() <= 76, line.constData());
            QVERIFY(encoded.endsWith("?="));
            const QByteArray bytes = QByteArray::fromBase64(encoded.sliced(10).chopped(2));
            read += (read.isEmpty() ? u"Subject: "_s : QString()) + QString::fromUtf8(bytes);
        }
        QCOMPARE(read, u"Subject: "_s + subject);
    }

    void refusesToSendWithoutTls()
    {
        SmtpServer server;
        const auto sent = MailClient(settingsFor(server)).send(aMail);
        QVERIFY(!sent);
        QCOMPARE(sent.error().code, ErrorCode::Unavailable);
        QVERIFY(sent.error().message.contains(u"SB_SMTP_REQUIRE_TLS=false"));
        QVERIFY(server.mails().empty());
    }

    void sendsInPlaintextWhenTlsIsOptional()
    {
        SmtpServer server;
        QVERIFY(MailClient(inTheClear(server)).send(aMail));
        QCOMPARE(server.mails().size(), std::size_t(1));
    }

    void refusesToSendToUntrustedServer()
    {
        SmtpServer server(test::makeTlsIdentity(u"localhost"_s).configuration);
        QCOMPARE(MailClient(settingsFor(server)).send(aMail).error().code, ErrorCode::Unavailable);
        QVERIFY(server.mails().empty());
    }

    void onlyUnknownOrDisabledRecipientIsPermanentFailure_data()
    {
        QTest::addColumn<QByteArray>("recipientReply");
        QTest::addColumn<bool>("isForGood");
        const auto row = [](const QByteArray &reply, bool isForGood) {
            QTest::newRow(reply.simplified().constData()) << reply << isForGood;
        };
        row("550 5.1.1 <a@b.c>: User unknown", true);
        row("550-5.1.1 The account does not exist.\r\n550 5.1.1 Look it up.", true);
        row("556 5.1.10 Recipient address has null MX", true);
        row("550 5.2.1 Mailbox disabled", true);
        row("550 5.4.1 Recipient address rejected: Access denied. AS(201806281)", true);
        // Errors that pass or that the operator can fix must not lose a mail.
        row("450 4.1.1 Try later", false);
        row("554 5.7.1 <host>: Client host rejected: Access denied", false);
        row("553 5.7.1 <sb@example.org>: Sender address rejected: not logged in", false);
        row("550 5.7.54 SMTP; Unable to relay recipient", false);
        row("550 5.4.1 Relay Access Denied", false);
        row("550 relay not permitted", false);
        row("550", false);
    }

    void onlyUnknownOrDisabledRecipientIsPermanentFailure()
    {
        QFETCH(QByteArray, recipientReply);
        QFETCH(bool, isForGood);
        SmtpServer server;
        server.recipientReply = recipientReply.constData();
        const auto sent = MailClient(inTheClear(server)).send(aMail);
        QVERIFY(!sent);
        QCOMPARE(sent.error().code, isForGood ? ErrorCode::InvalidValue : ErrorCode::Unavailable);
        // The message contains the server's reply, so that operators can find the cause.
        const QByteArray lastLine = recipientReply.split('\n').last();
        QVERIFY2(sent.error().message.contains(QString::fromLatin1(lastLine)),
                 qPrintable(sent.error().message));
    }

    void refusedSenderIsTemporaryFailure()
    {
        SmtpServer server;
        server.senderReply = "550 5.1.1 nobody";
        QCOMPARE(MailClient(inTheClear(server)).send(aMail).error().code, ErrorCode::Unavailable);
    }

    /// Some servers scan a mail before they accept it. A shorter timeout would send the same mail
    /// again and again.
    void connectTimeoutDoesNotApplyToSlowDelivery()
    {
        SmtpServer server;
        server.thinkingTime = 5s;
        MailSettings settings = inTheClear(server);
        QVERIFY(settings.timeout >= 5min);
        settings.connectTimeout = 3s;
        const auto sent = MailClient(std::move(settings)).send(aMail);
        QVERIFY2(sent, qPrintable(sent ? QString() : sent.error().message));
        QCOMPARE(server.mails().size(), std::size_t(1));
    }

    void stopRequestInterruptsSlowDelivery()
    {
        SmtpServer server;
        server.thinkingTime = 1h;
        std::stop_source stop;
        const std::jthread stopper([&](const std::stop_token &isOver) {
            while (server.mails().empty() && !isOver.stop_requested())
                std::this_thread::sleep_for(10ms);
            stop.request_stop();
        });
        const QDeadlineTimer deadline(test::deadlineMs);
        QCOMPARE(MailClient(inTheClear(server)).send(aMail, stop.get_token()).error().code,
                 ErrorCode::Unavailable);
        QVERIFY(!deadline.hasExpired());
    }

    void sendSucceedsWithoutReplyToQuit()
    {
        SmtpServer server;
        server.saysGoodbye = false;
        MailSettings settings = inTheClear(server);
        settings.connectTimeout = 3s;
        const MailClient client(std::move(settings));
        const QDeadlineTimer deadline(test::deadlineMs);
        QVERIFY(client.send(aMail));
        server.recipientReply = "550 5.1.1 nobody";
        QCOMPARE(client.send(aMail).error().code, ErrorCode::InvalidValue);
        QVERIFY(!deadline.hasExpired());
    }

    void recipientCannotInjectSmtpCommands()
    {
        SmtpServer server;
        const MailClient client(inTheClear(server));
        for (const QString &to : {u"a@b>\r\nRCPT TO:<c@d"_s, u"a@b,c@d"_s, u"nobody"_s, u"@b"_s}) {
            Mail mail = aMail;
            mail.to = to;
            QCOMPARE(client.send(mail).error().code, ErrorCode::InvalidValue);
        }
        QVERIFY(server.mails().empty());
    }
};

QTEST_GUILESS_MAIN(TestMailClient)
#include "tst_mail_client.moc"
