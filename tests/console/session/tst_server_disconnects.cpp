// A server ends the console's connection, in each way and at each moment of
// tests/e2e/edge/peers.py.
#include "console/session/session.h"

#include <map>

#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestServerDisconnects : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void signInFailsWithMessageForEachKindOfDisconnect()
    {
        const QTemporaryDir folder;
        const QString script =
            qEnvironmentVariable("SB_SOURCE_DIR") + u"/tests/e2e/edge/peers.py"_s;
        QProcess peers;
        peers.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        peers.start(u"python3"_s, {u"-B"_s, script, folder.path()});
        const auto stop = qScopeGuard([&] {
            peers.closeWriteChannel();
            peers.waitForFinished(test::deadlineMs);
        });
        QTRY_VERIFY(peers.canReadLine());
        const QJsonObject endpoints = QJsonDocument::fromJson(peers.readLine()).object();
        const QJsonObject urls = endpoints.value("urls"_L1).toObject();
        QCOMPARE(urls.size(), 40);

        std::map<QString, client::ApiError> errors;
        std::map<QString, console::Session> sessions;
        for (const QString &name : urls.keys()) {
            connect(&sessions[name], &console::Session::signInFailed, this,
                    [&errors, name](const client::ApiError &error) { errors[name] = error; });
            sessions[name].signIn({.server = QUrl(urls.value(name).toString()),
                                   .caFile = endpoints.value("certificate"_L1).toString()},
                                  u"ada@example.org"_s,
                                  core::SecretBytes::copyOf(std::string_view("password")));
        }
        // None was refused before its call.
        QVERIFY(errors.empty());
        QTRY_COMPARE(errors.size(), sessions.size());
        for (const auto &[name, error] : errors) {
            QVERIFY2(!error.error.message.isEmpty() && error.refusedCertificate.isEmpty(),
                     qPrintable(name));
            QCOMPARE(sessions[name].state(), console::Session::State::SignedOut);
        }
    }
};

QTEST_MAIN(TestServerDisconnects)
#include "tst_server_disconnects.moc"
