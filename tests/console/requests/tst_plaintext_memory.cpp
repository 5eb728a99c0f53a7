// Follows a secret value through the console: received over TLS, shown, copied and closed.
// Afterwards this process must not contain it in any encoding, not even in memory that Qt has
// freed.
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/reveal/reveal_dialog.h"
#include "console/widgets/secret_clipboard.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/scripted_broker.h"
#include "tests/support/fakes/tls_identity.h"
#include "tests/support/programs/process_memory.h"
#include "tests/support/programs/program_fixture.h"

#include <cstdio>

#include <QProcess>
#include <QSslServer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

/// Value under test in ROT13. Only other processes decode it, so this process never holds it as a
/// literal.
const QByteArray turned = "PNANEL-bs-gur-juby jnl-3s9n17p2-gb-gur-pbafbyr";

char plainAt(qsizetype at)
{
    const char letter = turned[at];
    const char first = letter >= 'a' && letter <= 'z' ? 'a' : 'A';
    const bool isLetter = (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z');
    return isLetter ? static_cast<char>(first + (letter - first + 13) % 26) : letter;
}

QByteArray maskedText()
{
    QByteArray masked;
    for (qsizetype at = 0; at < turned.size(); ++at)
        masked += static_cast<char>(plainAt(at) ^ test::memoryMask);
    return masked;
}

/// Encoding of a QString.
QByteArray maskedUtf16()
{
    QByteArray masked;
    for (qsizetype at = 0; at < turned.size(); ++at)
        (masked += static_cast<char>(plainAt(at) ^ test::memoryMask)) += test::memoryMask;
    return masked;
}

/// Encoding on the wire. The last characters depend on the length.
QByteArray maskedBase64()
{
    static constexpr char letters[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    QByteArray masked;
    for (qsizetype at = 0; at + 3 <= turned.size(); at += 3) {
        const auto byteAt = [](auto place) -> unsigned {
            return static_cast<unsigned char>(plainAt(place));
        };
        const unsigned bits = byteAt(at) << 16U | byteAt(at + 1) << 8U | byteAt(at + 2);
        for (const unsigned shift : {18U, 12U, 6U, 0U})
            masked += static_cast<char>(letters[bits >> shift & 63U] ^ test::memoryMask);
    }
    return masked;
}

void passOn(QTcpSocket *from, QTcpSocket *to)
{
    const auto pass = [from, to] { to->write(from->readAll()); };
    QObject::connect(from, &QTcpSocket::readyRead, to, pass);
    QObject::connect(from, &QTcpSocket::disconnected, to, &QTcpSocket::disconnectFromHost);
    pass();
}

/// Runs a TLS proxy for the server on that port and prints its own port and certificate. It runs in
/// a separate process, because it holds the decrypted data.
int speakTls(quint16 port)
{
    const test::TlsIdentity identity = test::makeTlsIdentity(u"localhost"_s);
    QSslServer server;
    server.setSslConfiguration(identity.configuration);
    QObject::connect(&server, &QTcpServer::pendingConnectionAvailable, &server, [&server, port] {
        while (QTcpSocket *outer = server.nextPendingConnection()) {
            auto *inner = new QTcpSocket(outer);
            inner->connectToHost(QHostAddress::LocalHost, port);
            passOn(outer, inner);
            passOn(inner, outer);
        }
    });
    if (!server.listen(QHostAddress::LocalHost))
        return 1;
    std::printf("%d %s\n", server.serverPort(),
                client::fingerprintOf(identity.configuration.localCertificate()).constData());
    std::fflush(stdout);
    return QCoreApplication::exec();
}

/// Returns a profile that reaches the server through speakTls.
console::ConnectionProfile profileBehindTls(QProcess &speaker, const QUrl &server)
{
    speaker.start(QCoreApplication::applicationFilePath(),
                  {u"--speak-tls"_s, QString::number(server.port())});
    if (!speaker.waitForReadyRead(test::deadlineMs))
        qFatal("nobody speaks TLS");
    const QList<QByteArray> portAndPin = speaker.readLine().trimmed().split(' ');
    return {.id = u"p"_s,
            .server = QUrl(u"https://127.0.0.1:"_s + QString::fromLatin1(portAndPin.value(0))),
            .pinnedCertificate = QString::fromLatin1(portAndPin.value(1))};
}

/// Returns an executed read request of the value. Only other processes create it.
QString readableRequest(test::ProgramFixture &fixture)
{
    fixture.startServer();
    QProcess writer;
    writer.start(u"sh"_s, {u"-c"_s,
                           u"printf '{\"K\":\"%s\"}' \"$(printf %s \"$1\" | "
                           "tr A-Za-z N-ZA-Mn-za-m)\" > \"$2\""_s,
                           u"sh"_s, QString::fromLatin1(turned), fixture.filePath(u"app"_s)});
    if (!writer.waitForFinished(test::deadlineMs) || writer.exitCode() != 0)
        qFatal("nothing to read");
    fixture.startAgent();
    const test::Reply asked = fixture.call(
        "POST", u"/api/v1/requests/read"_s, u"developer"_s,
        R"({"target_provider_type":"file","target_secret_ref":"app","justification":"test"})");
    const QString id = asked.object().value("id"_L1).toString();
    const test::Reply approved =
        fixture.call("POST", u"/api/v1/requests/%1/approve"_s.arg(id), u"approver"_s, "{}");
    if (asked.status != 201 || approved.status != 200 ||
        fixture.waitForStatus(id, {u"executed"_s}) != u"executed"_s)
        qFatal("nothing was read: %s %s", asked.body.constData(), fixture.logs().constData());
    return id;
}

console::RevealDialog *openReveal(test::ScriptedConsole &console, const QString &id)
{
    console.app.window().showPage(u"inbox"_s, id);
    auto *page = console.app.window().page(u"inbox"_s);
    auto *reveal = ConsoleFixture::child<QPushButton>(page, u"reveal"_s);
    if (!ConsoleFixture::waitFor([&] { return reveal->isVisible() && reveal->isEnabled(); }))
        qFatal("nothing can be revealed");
    ConsoleFixture::click(reveal);
    auto *dialog = console.app.window().findChild<console::RevealDialog *>();
    const auto isOffered = [dialog] {
        auto *button = dialog->findChild<QPushButton *>(u"reveal-K"_s);
        return button && button->isVisible();
    };
    if (!ConsoleFixture::waitFor(isOffered))
        qFatal("there is no value");
    return dialog;
}

} // namespace

class TestPlaintextMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void revealedValueIsWipedFromMemory()
    {
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
        QSKIP("a sanitizer maps terabytes of shadow, which nobody can search");
#endif
        test::ProgramFixture fixture;
        const QString id = readableRequest(fixture);
        const std::pair<QByteArray, const char *> forms[] = {
            {maskedText(), "text"}, {maskedUtf16(), "UTF-16"}, {maskedBase64(), "base64"}};
        for (const auto &[masked, name] : forms)
            QCOMPARE(test::copiesInMemory(masked), 0);
        const auto &[email, password] = fixture.loginOf(u"developer"_s);
        QProcess speaker;
        test::ScriptedConsole console(profileBehindTls(speaker, fixture.url()), email, password);
        QVERIFY(ConsoleFixture::waitFor([&] { return console.app.session().isSignedIn(); }));
        QPointer<console::RevealDialog> dialog = openReveal(console, id);
        test::clickOn(dialog, u"reveal-K"_s);
        auto &lines = dialog->findChild<console::SecretReveal *>()->lines();
        const auto &value = lines.value();
        QVERIFY(ConsoleFixture::waitFor([&] { return !value.isEmpty(); }));
        QCOMPARE(value.size(), static_cast<std::size_t>(turned.size()));
        lines.setShown(true);
        QVERIFY(!dialog->grab().isNull());
        test::clickOn(dialog, u"copy"_s);
        QVERIFY(test::copiesInMemory(forms[0].first) > 0);
        dialog->close();
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog.isNull(); }));
        console::SecretClipboard::ofProgram().clearNow();
        // Checks immediately, before other data could overwrite the memory.
        for (const auto &[masked, name] : forms)
            QVERIFY2(test::copiesInMemory(masked) == 0, name);
        speaker.kill();
        QVERIFY(speaker.waitForFinished(test::deadlineMs));
    }
};

int main(int argc, char *argv[])
{
    QApplication application(argc, argv);
    const QStringList arguments = application.arguments();
    if (arguments.value(1) == u"--speak-tls"_s)
        return speakTls(arguments.value(2).toUShort());
    TestPlaintextMemory test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_plaintext_memory.moc"
