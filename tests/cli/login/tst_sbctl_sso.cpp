// `sbctl login --sso` with a real server. The test plays the browser: a program named xdg-open
// leaves the address in a file.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/fakes/scripted_provider.h"
#include "tests/support/programs/http_browser.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

/// The server's address for people. Only the test's browser knows where it leads.
const QByteArray publicUrl = "http://broker.example/base"_ba;

} // namespace

class TestSbctlSso : public QObject
{
    Q_OBJECT

private:
    ScriptedProvider m_provider;
    std::unique_ptr<ProgramFixture> m_programs;
    QTemporaryDir m_dir;
    QString m_opened;

    QProcessEnvironment environment() const
    {
        QProcessEnvironment made = sb::test::sbctlEnvironment();
        made.insert(u"SB_SERVER"_s, m_programs->url().toString());
        made.insert(u"XDG_RUNTIME_DIR"_s, m_dir.path());
        made.insert(u"DISPLAY"_s, u":0"_s);
        made.insert(u"PATH"_s, m_dir.path() + u':' + made.value(u"PATH"_s));
        return made;
    }

    VisitedPage browse(const QByteArray &address) const
    {
        return sb::test::browse(address, publicUrl, m_programs->url());
    }

    std::unique_ptr<QProcess> startLogin() const
    {
        QFile::remove(m_opened);
        auto sbctl = std::make_unique<QProcess>();
        sbctl->setProcessEnvironment(environment());
        sbctl->setProcessChannelMode(QProcess::MergedChannels);
        sbctl->start(programPath(u"sbctl"_s), {u"login"_s, u"--sso"_s});
        return sbctl;
    }

    /// Returns the address that sbctl has opened.
    QByteArray openedAddress() const
    {
        QByteArray address;
        (void)waitUntil([&] {
            QFile file(m_opened);
            address = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
            return address.endsWith('\n');
        });
        return address.trimmed();
    }

    static bool hasEnded(QProcess &process)
    {
        return waitUntil([&] { return process.state() == QProcess::NotRunning; });
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_opened = m_dir.filePath(u"opened"_s);
        QFile browser(m_dir.filePath(u"xdg-open"_s));
        QVERIFY(browser.open(QIODevice::WriteOnly));
        browser.write("#!/bin/sh\necho \"$1\" > '" + m_opened.toUtf8() + "'\n");
        browser.close();
        browser.setPermissions(QFile::ReadOwner | QFile::ExeOwner);
        m_programs = std::make_unique<ProgramFixture>(ProgramFixture::Environment{
            {u"SB_PUBLIC_URL"_s, QString::fromLatin1(publicUrl)},
            {u"SB_OIDC_ISSUER"_s, m_provider.issuer()},
            {u"SB_OIDC_CLIENT_ID"_s, ScriptedProvider::clientId},
            {u"SB_OIDC_CLIENT_SECRET"_s, QString::fromLatin1(ScriptedProvider::clientSecret)},
            {u"SB_OIDC_SESSION_MAX"_s, u"10m"_s}});
        m_programs->startServer();
    }

    void cleanupTestCase() { m_programs.reset(); }

    void init() { m_provider.behave({}); }

    void loginHintMentionsPasswordAndSso()
    {
        QProcess whoami;
        whoami.setProcessEnvironment(environment());
        whoami.start(programPath(u"sbctl"_s), {u"whoami"_s});
        QVERIFY(whoami.waitForFinished(deadlineMs));
        const QByteArray output = whoami.readAllStandardError();
        QVERIFY2(output.contains("To log in, run: sbctl login <email>, or sbctl login --sso"),
                 output.constData());
    }

    void browserRedirectCompletesLogin()
    {
        const auto sbctl = startLogin();
        const VisitedPage page = browse(openedAddress());
        QVERIFY2(page.text.contains("return to the app"), page.text.constData());
        // Nothing secret stays in the history.
        QVERIFY2(page.address.endsWith("/api/v1/auth/oidc/result?outcome=ok"),
                 page.address.constData());
        QVERIFY(hasEnded(*sbctl));
        const QByteArray output = sbctl->readAll();
        QVERIFY2(sbctl->exitCode() == 0 && output.contains("logged in as ada@corp.example"),
                 output.constData());

        QProcess whoami;
        whoami.setProcessEnvironment(environment());
        whoami.start(programPath(u"sbctl"_s), {u"whoami"_s, u"-o"_s, u"json"_s});
        QVERIFY(whoami.waitForFinished(deadlineMs));
        const QJsonObject me = QJsonDocument::fromJson(whoami.readAllStandardOutput()).object();
        QCOMPARE(me.value("email"_L1), QJsonValue(u"ada@corp.example"_s));
        const auto end =
            QDateTime::fromString(me.value("session_expires_at"_L1).toString(), Qt::ISODate);
        QVERIFY(QDateTime::currentDateTimeUtc().secsTo(end) <= 600);
    }

    void identityProviderDenialIsReported()
    {
        m_provider.behave({.error = u"access_denied"_s});
        const auto sbctl = startLogin();
        const VisitedPage page = browse(openedAddress());
        QVERIFY2(page.text.contains("You are not logged in"), page.text.constData());
        QVERIFY(hasEnded(*sbctl));
        const QByteArray output = sbctl->readAll();
        QCOMPARE(sbctl->exitCode(), 1);
        QVERIFY2(output.contains("The identity provider did not log you in."), output.constData());
    }

    void unrelatedCallbackRequestsDoNotAbortLogin()
    {
        const auto sbctl = startLogin();
        const QByteArray address = openedAddress();
        const QString port = QUrlQuery(QUrl::fromEncoded(address)).queryItemValue(u"port"_s);
        HttpCaller other{QUrl(u"http://127.0.0.1:"_s + port)};
        QCOMPARE(other.send({.path = u"/?error=x&error_description=y&state=z"_s}).status, 404);
        QCOMPARE(other.send({.path = u"/favicon.ico"_s}).status, 404);
        (void)browse(address);
        QVERIFY(hasEnded(*sbctl));
        QCOMPARE(sbctl->exitCode(), 0);
        // Nobody can use the login of the first test any more.
        QProcess sessions;
        sessions.setProcessEnvironment(environment());
        sessions.start(programPath(u"sbctl"_s), {u"session"_s, u"list"_s, u"-o"_s, u"json"_s});
        QVERIFY(sessions.waitForFinished(deadlineMs));
        const QByteArray list = sessions.readAllStandardOutput();
        QVERIFY2(list.count("\"created_at\"") == 1, list.constData());
    }

    void noBrowserLoginAcceptsTypedCode()
    {
        Terminal terminal(programPath(u"sbctl"_s), {u"login"_s, u"--sso"_s, u"--no-browser"_s},
                          environment(), 1000);
        QVERIFY2(terminal.has("Code shown on the final page: "), terminal.shown());
        static const QRegularExpression link(u"http\\S+/auth/oidc/start\\S+"_s);
        const VisitedPage page =
            browse(link.match(QString::fromUtf8(terminal.shown())).captured().toLatin1());
        static const QRegularExpression shown(u"<code>([^<]+)</code>"_s);
        const QByteArray code = shown.match(QString::fromUtf8(page.text)).captured(1).toLatin1();
        QVERIFY2(!code.isEmpty() && !page.address.contains(code), page.text.constData());
        QVERIFY(page.text.contains("sbctl on "));
        terminal.type(code + "\n");
        QVERIFY2(terminal.has("Logged in as ada@corp.example"), terminal.shown());
        QCOMPARE(terminal.exitCode(), 0);
        QVERIFY(!QByteArray(terminal.shown()).contains(code));
    }

    void ssoLoginFailsIfServerHasNoIdentityProvider()
    {
        ProgramFixture plain;
        plain.startServer();
        QProcessEnvironment other = environment();
        other.insert(u"SB_SERVER"_s, plain.url().toString());
        QProcess sbctl;
        sbctl.setProcessEnvironment(other);
        sbctl.start(programPath(u"sbctl"_s), {u"login"_s, u"--sso"_s});
        QVERIFY(sbctl.waitForFinished(deadlineMs));
        QCOMPARE(sbctl.exitCode(), 1);
        QVERIFY(sbctl.readAllStandardError().contains(
            "does not support login through an identity provider"));
    }

    void untrustedProxyIsLoggedOnce()
    {
        for (int call = 0; call < 2; ++call)
            QCOMPARE(m_programs
                         ->call("GET", u"/api/v1/auth/methods"_s, {}, {},
                                {{"X-Forwarded-For", "192.0.2.1"}})
                         .status,
                     200);
        QTRY_COMPARE(m_programs->logs().count("SB_TRUSTED_PROXIES is not set"), 1);
    }

    void logExplainsThatUserInfoFailed()
    {
        m_provider.behave({.breaksUserInfo = true});
        const auto sbctl = startLogin();
        (void)browse(openedAddress());
        QVERIFY(hasEnded(*sbctl));
        QCOMPARE(sbctl->exitCode(), 1);
        const QByteArray log = m_programs->logs();
        QVERIFY2(log.contains("The user info request failed"), log.constData());
    }

    void loginExplainsWhyRolesAreSuspended()
    {
        runSql(m_programs->databaseUrl(),
               "INSERT INTO group_roles (id, group_name, role_id, scope, created_by) SELECT "
               "gen_random_uuid(), 'many', id, '{}', 'system' FROM roles WHERE name = 'approver'");
        m_provider.behave(
            {.changeClaims = [](QJsonObject &claims) { claims.insert(u"hasgroups"_s, true); }});
        const auto sbctl = startLogin();
        (void)browse(openedAddress());
        QVERIFY(hasEnded(*sbctl));
        QCOMPARE(sbctl->exitCode(), 0);
        const QByteArray output = sbctl->readAll();
        QVERIFY2(output.contains("You are in too many groups"), output.constData());
        runSql(m_programs->databaseUrl(), "DELETE FROM group_roles");
    }

    /// Follows “If no administrator can log in” in docs/sign-in.md.
    void rootCanCreateAdministratorWhileProviderIsDown()
    {
        m_provider.goAway();
        const auto restore = qScopeGuard([&] { m_provider.comeBack(); });
        const Ended added = runServer(
            {u"user"_s, u"add"_s, u"--email"_s, u"admin2@example.org"_s, u"--role"_s, u"admin"_s},
            {{u"DATABASE_URL"_s, m_programs->databaseUrl()}});
        QVERIFY2(added.exitCode == 0, added.error.constData());
        const QByteArray temporary = added.out.trimmed().split(' ').last();
        const QByteArray chosen = "a password of my own";
        const auto run = [&](const QString &line, const QByteArray &input) {
            QProcess sbctl;
            sbctl.setProcessEnvironment(environment());
            sbctl.start(programPath(u"sbctl"_s), line.split(u' '));
            sbctl.write(input);
            sbctl.closeWriteChannel();
            return hasEnded(sbctl) ? sbctl.exitCode() : -1;
        };
        const QString login = u"login admin2@example.org --password-stdin"_s;
        QCOMPARE(run(login, temporary), 0);
        QCOMPARE(run(u"passwd --password-stdin"_s, temporary + '\n' + chosen), 0);
        QCOMPARE(run(login, chosen), 0);
        QCOMPARE(run(u"user list"_s, {}), 0);
    }

    void failedLoginLogsReasonWithoutSecrets()
    {
        m_provider.behave(
            {.changeClaims = [](QJsonObject &claims) { claims.insert(u"aud"_s, u"shop"_s); }});
        const auto sbctl = startLogin();
        const VisitedPage page = browse(openedAddress());
        QVERIFY(hasEnded(*sbctl));
        static const QRegularExpression id(u"Request ID: ([0-9a-f-]+)"_s);
        const QByteArray requestId = id.match(QString::fromUtf8(page.text)).captured(1).toLatin1();
        QVERIFY2(!requestId.isEmpty(), page.text.constData());
        const QByteArray log = m_programs->logs();
        QVERIFY(log.contains("The token is for client “shop”, not “secret-broker”."));
        QVERIFY(log.contains("Request ID: " + requestId));
        for (const QByteArray &secret :
             {ScriptedProvider::clientSecret, "code-1"_ba, "code_verifier"_ba, "eyJ"_ba})
            QVERIFY2(!log.contains(secret), secret.constData());
    }

    void doctorWarnsAboutReactivatedScimUsersWithoutGroups()
    {
        runSql(m_programs->databaseUrl(), "INSERT INTO group_roles (group_name, role_id) SELECT "
                                          "'leads', id FROM roles WHERE name = 'approver'");
        const Reply made =
            m_programs->call("POST", u"/api/v1/scim-tokens"_s, u"admin"_s, R"({"name":"Okta"})");
        const auto scim = [&](const QByteArray &method, const QString &path,
                              const QByteArray &body) {
            return m_programs
                ->call(method, u"/api/v1/scim/v2/"_s + path, {}, body,
                       bearer(made.json()[u"token"].toString().toLatin1()))
                .json()[u"id"]
                .toString();
        };
        const QString cem =
            scim("POST", u"Users"_s, R"({"externalId":"cem","userName":"cem@corp.example"})");
        scim("POST", u"Groups"_s,
             R"({"displayName":"leads","members":[{"value":")" + cem.toLatin1() + R"("}]})");
        for (const QByteArray &active : {"false"_ba, "true"_ba})
            scim("PATCH", u"Users/"_s + cem,
                 R"({"Operations":[{"op":"replace","value":{"active":)" + active + "}}]}");
        m_provider.behave({.changeClaims = [](QJsonObject &claims) {
            claims.insert(u"sub"_s, u"cem"_s);
            claims.insert(u"email"_s, u"cem@corp.example"_s);
        }});
        const auto login = startLogin();
        browse(openedAddress());
        QVERIFY(hasEnded(*login));

        QProcessEnvironment settings = environment();
        const auto outputOf = [&](const QString &command) {
            QProcess sbctl;
            sbctl.setProcessEnvironment(settings);
            sbctl.start(programPath(u"sbctl"_s), {command, u"-o"_s, u"json"_s});
            return hasEnded(sbctl) ? sbctl.readAllStandardOutput() : QByteArray();
        };
        const QByteArray me = outputOf(u"whoami"_s);
        QVERIFY2(me.contains("cem@corp.example") && !me.contains("secret.approve"), me.constData());
        QFile token(m_dir.filePath(u"admin"_s));
        QVERIFY(token.open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner));
        token.write(m_programs->bearerOf(u"admin"_s));
        token.close();
        settings.insert(u"SB_TOKEN_FILE"_s, token.fileName());
        const QByteArray output = outputOf(u"doctor"_s);
        QVERIFY2(output.contains("“cem@corp.example”") && output.contains("push the groups again"),
                 output.constData());
    }
};

QTEST_GUILESS_MAIN(TestSbctlSso)
#include "tst_sbctl_sso.moc"
