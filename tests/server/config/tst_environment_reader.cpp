#include "server/config/environment_reader.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::config;
using namespace std::chrono_literals;

namespace {

EnvironmentReading readOne(const QString &name, const QString &value)
{
    QProcessEnvironment environment;
    environment.insert(name, value);
    return readEnvironment(environment);
}

QString writeFile(const QTemporaryDir &dir, const QByteArray &content)
{
    QFile file(dir.filePath(u"secret"_s));
    const bool isOpen = file.open(QIODevice::WriteOnly);
    Q_ASSERT(isOpen);
    file.write(content);
    file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
    return file.fileName();
}

} // namespace

class TestEnvironmentReader : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void validatesOidcSettings_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("problem");
        const auto row = [](const char *title, const QString &name, const QString &value,
                            const QString &problem) {
            QTest::newRow(title) << name << value << problem;
        };
        const QString issuer = u"SB_OIDC_ISSUER"_s;
        row("complete", issuer, u" https://id.example.org/app/ "_s, {});
        row("no URL", issuer, u"id.example.org"_s, issuer);
        row("discovery document", issuer,
            u"https://id.example.org/.well-known/openid-configuration"_s, issuer);
        row("no ID", u"SB_OIDC_CLIENT_ID"_s, {}, u"SB_OIDC_CLIENT_ID"_s);
        row("no secret", u"SB_OIDC_CLIENT_SECRET"_s, {}, u"SB_OIDC_CLIENT_SECRET"_s);
        row("no public URL", u"SB_PUBLIC_URL"_s, {}, u"SB_PUBLIC_URL"_s);
        row("no issuer", issuer, {}, u"SB_OIDC_CLIENT_ID"_s);
        row("scopes with commas", u"SB_OIDC_SCOPES"_s, u"openid,email"_s, u"SB_OIDC_SCOPES"_s);
        row("passwords for nobody", u"SB_PASSWORD_LOGIN"_s, u"false"_s,
            u"SB_PASSWORD_LOGIN_USERS"_s);
        row("only emergency accounts", u"SB_PASSWORD_LOGIN_USERS"_s, u"ada@example.org"_s, {});
        row("ID that can change", u"SB_OIDC_EXTERNAL_ID_CLAIM"_s, u"email"_s,
            u"SB_OIDC_EXTERNAL_ID_CLAIM"_s);
        row("session too short", u"SB_OIDC_SESSION_MAX"_s, u"1s"_s, u"SB_OIDC_SESSION_MAX"_s);
    }

    void validatesOidcSettings()
    {
        QFETCH(QString, name);
        QFETCH(QString, value);
        QFETCH(QString, problem);
        QProcessEnvironment e;
        e.insert(u"SB_PUBLIC_URL"_s, u"https://broker.example.org/"_s);
        e.insert(u"SB_OIDC_ISSUER"_s, u"https://id.example.org/app/"_s);
        e.insert(u"SB_OIDC_CLIENT_ID"_s, u"broker"_s);
        e.insert(u"SB_OIDC_CLIENT_SECRET"_s, u"secret"_s);
        e.insert(name, value);
        const EnvironmentReading reading = readEnvironment(e);
        QCOMPARE(reading.warnings, QStringList());
        if (!problem.isEmpty()) {
            QVERIFY(!reading.problems.isEmpty());
            QVERIFY2(reading.problems.first().startsWith(problem),
                     qPrintable(reading.problems.first()));
            return;
        }
        QCOMPARE(reading.problems, QStringList());
        // The final slash is a part of the issuer.
        QCOMPARE(reading.config.providerLogin.client.issuer, u"https://id.example.org/app/"_s);
        QCOMPARE(reading.config.providerLogin.scopes, u"openid email profile"_s);
    }

    void emptyEnvironmentGivesDefaults()
    {
        const EnvironmentReading reading = readEnvironment({});
        QCOMPARE(reading.problems, QStringList());
        QCOMPARE(reading.warnings, QStringList());
        QCOMPARE(reading.config.listen.port, quint16(8080));
        QCOMPARE(reading.config.environment, Environment::Production);
        QCOMPARE(reading.config.shutdownGrace, 15s);
        QCOMPARE(reading.config.drainDelay, 3s);
        QCOMPARE(reading.config.jobLease, 120s);
        QCOMPARE(reading.config.jobMaxAttempts, 3);
        QCOMPARE(reading.config.tokenLifetime, 8h);
        QCOMPARE(reading.config.loginsPerMinute, 30);
        QCOMPARE(reading.config.loginFailureLimit, 100);
        QCOMPARE(reading.config.requestsPerMinute, 6000);
    }

    void everySettingIsReadIntoConfig()
    {
        QProcessEnvironment e;
        e.insert(u"API_ADDR"_s, u"127.0.0.1:81"_s);
        e.insert(u"SB_METRICS_ADDR"_s, u"[::1]:82"_s);
        e.insert(u"SB_METRICS_REFRESH"_s, u"9s"_s);
        e.insert(u"API_SHUTDOWN_GRACE"_s, u"1m30s"_s);
        e.insert(u"SB_DRAIN_DELAY"_s, u"500ms"_s);
        e.insert(u"SB_TLS_TERMINATED"_s, u"yes"_s);
        e.insert(u"SB_MAX_CONNECTIONS"_s, u"2000"_s);
        e.insert(u"SB_EVENT_LISTENERS_PER_USER"_s, u"7"_s);
        e.insert(u"SB_TRUSTED_PROXIES"_s, u"10.0.0.0/8, 192.168.0.1"_s);
        e.insert(u"SB_PROXY_HEADER"_s, u"Forwarded"_s);
        e.insert(u"SB_OUTBOUND_ALLOW"_s, u"10.1.0.0/16"_s);
        e.insert(u"LOG_LEVEL"_s, u"warn"_s);
        e.insert(u"SB_ENV"_s, u"dev"_s);
        e.insert(u"DATABASE_MAX_CONNS"_s, u"20"_s);
        e.insert(u"DATABASE_CONN_LIFETIME"_s, u"1h"_s);
        e.insert(u"SB_JWT_TOKEN_TTL"_s, u"2h"_s);
        e.insert(u"SB_LOGIN_RATE"_s, u"7"_s);
        e.insert(u"SB_LOGIN_FAILURE_LIMIT"_s, u"50"_s);
        e.insert(u"SB_RATE_LIMIT"_s, u"0"_s);
        e.insert(u"SB_ALLOW_USER_ID_PARAM"_s, u"1"_s);
        e.insert(u"SB_JOB_LEASE"_s, u"2s"_s);
        e.insert(u"SB_JOB_MAX_ATTEMPTS"_s, u"5"_s);
        e.insert(u"SB_WORKER_WRAPS_EXPIRED_INTERVAL"_s, u"1s"_s);
        e.insert(u"SB_WORKER_REQUESTS_EXPIRED_INTERVAL"_s, u"2s"_s);
        e.insert(u"SB_WORKER_AGENTS_STALE_INTERVAL"_s, u"3s"_s);
        e.insert(u"SB_WORKER_JOBS_RECOVERY_INTERVAL"_s, u"4s"_s);
        e.insert(u"SB_WORKER_AGENTS_STALE_AFTER"_s, u"5s"_s);
        e.insert(u"SB_WORKER_SECRETS_STALE_INTERVAL"_s, u"6s"_s);
        e.insert(u"SB_WORKER_SECRETS_STALE_AFTER"_s, u"7s"_s);
        e.insert(u"SB_WORKER_DISCOVER_INTERVAL"_s, u"8s"_s);
        e.insert(
            u"SB_DISCOVER_TARGETS_JSON"_s,
            uR"([{"name":"eu","cluster":"prod-eu","provider_type":"vault","scope":"team/"}])"_s);
        e.insert(u"SB_BOOTSTRAP_ADMIN_EMAIL"_s, u"a@b.c"_s);
        e.insert(u"SB_BOOTSTRAP_ADMIN_PASSWORD"_s, u"a good password"_s);
        e.insert(u"SB_BOOTSTRAP_ADMIN_USER_ID"_s, u"5b000000-0000-4000-8000-000000000001"_s);
        e.insert(u"SB_DEV_SEED_PASSWORD"_s, u"seeds"_s);
        e.insert(u"SB_WEBHOOK_SECRET"_s, u"whsec_MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIz"_s);
        e.insert(u"SB_WEBHOOK_SECRET_PREVIOUS"_s, u"the secret until yesterday"_s);
        e.insert(u"SB_GITOPS_SOAK"_s, u"10m"_s);
        e.insert(u"SB_PUBLIC_URL"_s, u"https://broker.example.org/"_s);
        e.insert(u"SB_SMTP_URL"_s, u"smtp://mail.example.org:587"_s);
        e.insert(u"SB_SMTP_FROM"_s, u"sb@example.org"_s);
        e.insert(u"SB_SMTP_USERNAME"_s, u"broker"_s);
        e.insert(u"SB_SMTP_PASSWORD"_s, u"mail password"_s);
        e.insert(u"SB_SMTP_REQUIRE_TLS"_s, u"no"_s);
        e.insert(u"SB_VALUE_CHECKS"_s, u"false"_s);
        e.insert(u"SB_WORKER_NOTIFICATIONS_INTERVAL"_s, u"6s"_s);
        e.insert(u"SB_NOTIFICATIONS_MAX_AGE"_s, u"1h"_s);
        const QTemporaryDir dir;
        e.insert(u"SB_OUTBOUND_CA_FILE"_s, writeFile(dir, "-----BEGIN CERTIFICATE-----\n"));
        const EnvironmentReading reading = readEnvironment(e);
        QCOMPARE(reading.problems, QStringList());
        QCOMPARE(reading.warnings, QStringList());
        const ServerConfig &config = reading.config;
        QCOMPARE(config.listen.port, quint16(81));
        QCOMPARE(config.metricsListen->port, quint16(82));
        QCOMPARE(config.metricsRefresh, 9s);
        QCOMPARE(config.shutdownGrace, 90s);
        QCOMPARE(config.drainDelay, 500ms);
        QVERIFY(config.tlsTerminated);
        QCOMPARE(config.maxConnections, 2000);
        QCOMPARE(config.listenersPerUser, 7);
        QCOMPARE(config.trustedProxies.size(), std::size_t(2));
        QCOMPARE(config.proxyHeader, ProxyHeader::Forwarded);
        QCOMPARE(config.outboundAllow.size(), std::size_t(1));
        QCOMPARE(config.logLevel, LogLevel::Warning);
        QCOMPARE(config.environment, Environment::Development);
        QCOMPARE(config.databaseMaxConnections, 20);
        QCOMPARE(config.databaseConnectionLifetime, 1h);
        QCOMPARE(config.tokenLifetime, 2h);
        QCOMPARE(config.loginsPerMinute, 7);
        QCOMPARE(config.loginFailureLimit, 50);
        QCOMPARE(config.requestsPerMinute, 0);
        QVERIFY(config.allowUserIdParameter);
        QVERIFY(!config.checksValues);
        QCOMPARE(config.jobLease, 2s);
        QCOMPARE(config.jobMaxAttempts, 5);
        QCOMPARE(config.sweeps.wrapsExpired, 1s);
        QCOMPARE(config.sweeps.requestsExpired, 2s);
        QCOMPARE(config.sweeps.agentsStale, 3s);
        QCOMPARE(config.sweeps.jobsRecovery, 4s);
        QCOMPARE(config.sweeps.agentsStaleAfter, 5s);
        QCOMPARE(config.sweeps.secretsStale, 6s);
        QCOMPARE(config.sweeps.secretsStaleAfter, 7s);
        QCOMPARE(config.sweeps.discover.value(), 8s);
        QCOMPARE(config.discoverTargets.size(), std::size_t(1));
        QCOMPARE(config.discoverTargets.front().name, u"eu"_s);
        QCOMPARE(config.bootstrapAdmin.email, u"a@b.c"_s);
        QVERIFY(config.bootstrapAdmin.password.view() == "a good password");
        QVERIFY(config.bootstrapAdmin.userId);
        QVERIFY(config.devSeedPassword.view() == "seeds");
        QVERIFY(config.notifications.webhookSecret.view() == "012345678901234567890123");
        QVERIFY(config.notifications.previousWebhookSecret.view() == "the secret until yesterday");
        QCOMPARE(config.gitops.soak, std::optional<std::chrono::seconds>(10min));
        QCOMPARE(config.publicUrl, u"https://broker.example.org"_s);
        QCOMPARE(config.notifications.mail.url, QUrl(u"smtp://mail.example.org:587"_s));
        QCOMPARE(config.notifications.mail.from, u"sb@example.org"_s);
        QCOMPARE(config.notifications.mail.username, u"broker"_s);
        QVERIFY(config.notifications.mail.password.view() == "mail password");
        QVERIFY(!config.notifications.mail.requireTls);
        QCOMPARE(config.notifications.interval, 6s);
        QCOMPARE(config.notifications.maxAge, 1h);
        QCOMPARE(config.notifications.caPem, "-----BEGIN CERTIFICATE-----\n"_ba);
    }

    void malformedValueErrorNamesVariable_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("value");
        const auto bad = [](const char *name, const char *value) {
            QTest::addRow("%s=%s", name, value)
                << QString::fromLatin1(name) << QString::fromLatin1(value);
        };
        bad("API_ADDR", "8080");
        bad("SB_GITOPS_SOAK", "1m");
        bad("SB_PUBLIC_URL", "broker.example.org");
        bad("SB_PUBLIC_URL", "https://user:password@broker.example.org");
        bad("SB_WEBHOOK_SECRET_PREVIOUS", "short");
        bad("API_SHUTDOWN_GRACE", "15");
        bad("API_SHUTDOWN_GRACE", "-1s");
        bad("LOG_LEVEL", "loud");
        bad("SB_ENV", "staging");
        bad("DATABASE_MAX_CONNS", "9");
        bad("DATABASE_MAX_CONNS", "many");
        bad("DATABASE_CONN_LIFETIME", "1 hour");
        bad("SB_JWT_SECRET", "too short");
        bad("SB_JWT_SECRET_PREVIOUS", "too short");
        bad("SB_JWT_SECRET_FILE", "/nowhere/at/all");
        bad("SB_JWT_TOKEN_TTL", "1s");
        bad("SB_KMS_BACKEND", "vault");
        bad("SB_WRAP_MASTER_KEY", "not base64");
        bad("SB_JOB_LEASE", "0");
        bad("SB_JOB_MAX_ATTEMPTS", "0");
        bad("SB_LOGIN_RATE", "30/m");
        bad("SB_RATE_LIMIT", "-1");
        bad("SB_TRUSTED_PROXIES", "10.0.0.0/8,proxy");
        bad("SB_PROXY_HEADER", "X-Real-IP");
        bad("SB_OUTBOUND_ALLOW", "intranet");
        bad("SB_MAX_CONNECTIONS", "1");
        bad("SB_EVENT_LISTENERS_PER_USER", "0");
        bad("SB_WEBHOOK_SECRET", "short");
        bad("SB_WEBHOOK_SECRET", "whsec_!");
        bad("SB_SMTP_URL", "mail.example.org");
        bad("SB_SMTP_URL", "smtp://user:password@mail.example.org");
        bad("SB_SMTP_REQUIRE_TLS", "perhaps");
        bad("SB_OUTBOUND_CA_FILE", "/nowhere/at/all.pem");
        bad("SB_WORKER_NOTIFICATIONS_INTERVAL", "0");
        bad("SB_NOTIFICATIONS_MAX_AGE", "forever");
        bad("SB_ALLOW_USER_ID_PARAM", "perhaps");
        bad("SB_TLS_TERMINATED", "on");
        bad("SB_DRAIN_DELAY", "3");
        bad("SB_METRICS_ADDR", "metrics:90");
        bad("SB_BOOTSTRAP_ADMIN_EMAIL", "a@b.c");
        bad("SB_BOOTSTRAP_ADMIN_USER_ID", "somebody");
        bad("SB_WORKER_WRAPS_EXPIRED_INTERVAL", "1ms");
        bad("SB_WORKER_AGENTS_STALE_AFTER", "soon");
        bad("SB_WORKER_SECRETS_STALE_AFTER", "24");
        bad("SB_WORKER_SECRETS_STALE_INTERVAL", "0");
        bad("SB_WORKER_DISCOVER_INTERVAL", "hourly");
        bad("SB_DISCOVER_TARGETS_JSON", "eu");
        bad("SB_DISCOVER_TARGETS_JSON", "{}");
        bad("SB_DISCOVER_TARGETS_JSON", R"([{"name":"eu"}])");
    }

    void malformedValueErrorNamesVariable()
    {
        QFETCH(QString, name);
        QFETCH(QString, value);
        const EnvironmentReading reading = readOne(name, value);
        QCOMPARE(reading.problems.size(), 1);
        QVERIFY2(reading.problems.first().startsWith(name + u' '),
                 qPrintable(reading.problems.first()));
    }

    /// Mail servers would reject every message, long after the start.
    void smtpSenderMustBeSingleBareAddress()
    {
        const auto readSender = [](const QString &sender) {
            QProcessEnvironment environment;
            environment.insert(u"SB_SMTP_URL"_s, u"smtp://mail.example.org:587"_s);
            environment.insert(u"SB_SMTP_FROM"_s, sender);
            return readEnvironment(environment);
        };
        for (const QString &sender : {QString(), u"Secret Broker <sb@example.org>"_s,
                                      u"<sb@example.org>"_s, u"sb@example.org, ops@example.org"_s,
                                      u"sb"_s, u"sb@"_s, u"j\u00f6rg@example.org"_s}) {
            const QStringList problems = readSender(sender).problems;
            QCOMPARE(problems.size(), 1);
            QVERIFY2(problems.first().startsWith(u"SB_SMTP_FROM "_s), qPrintable(sender));
        }
        const EnvironmentReading reading = readSender(u" Broker@b\u00fccher.example"_s);
        QCOMPARE(reading.problems, QStringList());
        QCOMPARE(reading.config.notifications.mail.from, u"Broker@xn--bcher-kva.example"_s);
    }

    void everyProblemIsReported()
    {
        QProcessEnvironment environment;
        environment.insert(u"API_ADDR"_s, u"x"_s);
        environment.insert(u"SB_ENV"_s, u"y"_s);
        environment.insert(u"SB_JOB_LEASE"_s, u"z"_s);
        QCOMPARE(readEnvironment(environment).problems.size(), 3);
    }

    void jwtSecretIsDecodedOnlyIfItIsBase64OfEnoughBytes_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QByteArray>("bytes");
        const QByteArray key =
            QByteArray::fromHex("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f");
        QTest::newRow("padded") << u"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="_s << key;
        QTest::newRow("unpadded") << u"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8"_s << key;
        const QByteArray text(36, 'a'); // valid base64 too, but only of 27 bytes
        QTest::newRow("text") << QString::fromLatin1(text) << text;
    }

    void jwtSecretIsDecodedOnlyIfItIsBase64OfEnoughBytes()
    {
        QFETCH(QString, text);
        QFETCH(QByteArray, bytes);
        const EnvironmentReading reading = readOne(u"SB_JWT_SECRET"_s, text);
        QVERIFY(reading.config.jwtSecret.view() ==
                std::string_view(bytes.data(), size_t(bytes.size())));
    }

    void secretCanBeReadFromFile()
    {
        const QTemporaryDir dir;
        const QString path = writeFile(dir, QByteArray(40, 's') + "\n");
        const EnvironmentReading reading = readOne(u"SB_JWT_SECRET_FILE"_s, path);
        QCOMPARE(reading.problems, QStringList());
        QVERIFY(reading.config.jwtSecret.view() == std::string(40, 's'));
    }

    void whitespaceAroundAMasterKeyIsIgnored()
    {
        const QTemporaryDir dir;
        const QByteArray key(32, 'k');
        const QString path = writeFile(dir, "\n\t" + key.toBase64() + " \r\n");
        const EnvironmentReading reading = readOne(u"SB_WRAP_MASTER_KEY_FILE"_s, path);
        QCOMPARE(reading.problems, QStringList());
        QCOMPARE(viewOf(reading.config.wrapMasterKey), key);
    }

    void invalidKeyFileErrorNamesSetting()
    {
        const QTemporaryDir dir;
        const QString name = u"SB_WRAP_MASTER_KEY_PREVIOUS_FILE"_s;
        for (const char *content : {"c2hvcnQ=", " "})
            QVERIFY(readOne(name, writeFile(dir, content)).problems.value(0).startsWith(name));
    }

    void aByteOrderMarkIsNotPartOfASecret()
    {
        const QTemporaryDir dir;
        const QByteArray mark = "\xef\xbb\xbf";
        const QByteArray key(40, '!');
        const QString path = writeFile(dir, mark + key + "\r\n");
        const EnvironmentReading logins = readOne(u"SB_JWT_SECRET_FILE"_s, path);
        QCOMPARE(logins.problems, QStringList());
        QCOMPARE(viewOf(logins.config.jwtSecret), key);
        const EnvironmentReading hooks = readOne(u"SB_WEBHOOK_SECRET_FILE"_s, path);
        QCOMPARE(viewOf(hooks.config.notifications.webhookSecret), key);
    }

    void utf16WithoutAMarkIsRejectedButABinaryKeyIsNot()
    {
        const QTemporaryDir dir;
        const QString name = u"SB_WEBHOOK_SECRET_FILE"_s;
        for (const QByteArray &character : {"k\0"_ba, "\0k"_ba}) {
            const QString problem =
                readOne(name, writeFile(dir, character.repeated(40))).problems.value(0);
            QVERIFY2(problem.startsWith(name) && problem.endsWith(u"Save it as UTF-8."_s),
                     qPrintable(problem));
        }
        const QByteArray key = "k\0k\0"_ba + QByteArray(36, '\x9c');
        const EnvironmentReading reading = readOne(name, writeFile(dir, key));
        QCOMPARE(reading.problems, QStringList());
        QCOMPARE(viewOf(reading.config.notifications.webhookSecret), key);
    }

    /// A shell that reads a file from Windows adds carriage returns.
    void whiteSpaceAroundAValueDoesNotMatter()
    {
        QCOMPARE(readOne(u"SB_DRAIN_DELAY"_s, u" 7s\r"_s).config.drainDelay, 7s);
        QCOMPARE(readOne(u"DATABASE_URL"_s, u"postgresql:///a\r"_s).config.databaseUrl,
                 u"postgresql:///a"_s);
        const EnvironmentReading logins = readOne(u"SB_JWT_SECRET"_s, QString(40, u'!') + u'\r');
        QCOMPARE(viewOf(logins.config.jwtSecret), QByteArray(40, '!'));
    }

    void keywordValuesAreCaseInsensitive()
    {
        QCOMPARE(readOne(u"LOG_LEVEL"_s, u"WARN"_s).config.logLevel, LogLevel::Warning);
        QVERIFY(readOne(u"SB_SECOND_FACTOR"_s, u"Required"_s).config.requiresSecondFactor);
    }

    void disablingWebPagesClearsPagesUrl()
    {
        QProcessEnvironment e;
        e.insert(u"SB_PUBLIC_URL"_s, u"https://example.org/broker/"_s);
        QVERIFY(readEnvironment(e).config.hasPages);
        QCOMPARE(readEnvironment(e).config.pagesUrl, u"https://example.org/broker"_s);
        e.insert(u"SB_WEB"_s, u"false"_s);
        QVERIFY(!readEnvironment(e).config.hasPages);
        QCOMPARE(readEnvironment(e).config.pagesUrl, QString());
    }

    /// `docker --env-file` keeps the quotes.
    void quotesAroundValueAreReported()
    {
        const QString quotes = u"%1 has quotes around its value, "_s;
        for (const QString &name : {u"SB_DRAIN_DELAY"_s, u"SB_PUBLIC_URL"_s, u"DATABASE_URL"_s}) {
            const EnvironmentReading wrong = readOne(name, u"\"https://broker.example.org\""_s);
            QCOMPARE(wrong.problems.size(), 1);
            QVERIFY2(wrong.problems.first().startsWith(quotes.arg(name)),
                     qPrintable(wrong.problems.first()));
            QCOMPARE(wrong.warnings, QStringList());
        }
        // A secret may have them.
        const EnvironmentReading odd =
            readOne(u"SB_JWT_SECRET"_s, u"'%1'"_s.arg(QString(40, u'!')));
        QCOMPARE(odd.problems, QStringList());
        QCOMPARE(odd.config.jwtSecret.size(), 42U);
        QCOMPARE(odd.warnings.size(), 1);
        QVERIFY(odd.warnings.first().startsWith(quotes.arg(u"SB_JWT_SECRET"_s)));
    }

    void emptyOrHugeFileIsRejected()
    {
        const QTemporaryDir dir;
        for (const QByteArray &content : {QByteArray(), QByteArray("\n"), QByteArray(70'000, 'x')})
            QCOMPARE(readOne(u"DATABASE_URL_FILE"_s, writeFile(dir, content)).problems.size(), 1);
    }

    void fileAccessibleToOthersIsRejected()
    {
        const QTemporaryDir dir;
        const QString path = writeFile(dir, QByteArray(40, 's'));
        for (const auto more : {QFile::ReadOther, QFile::WriteGroup}) {
            QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | more);
            const QStringList problems = readOne(u"SB_JWT_SECRET_FILE"_s, path).problems;
            QCOMPARE(problems.size(), 1);
            QVERIFY2(problems.first().startsWith(u"SB_JWT_SECRET_FILE "_s) &&
                         problems.first().contains(u"chmod 600"_s),
                     qPrintable(problems.first()));
        }
    }

    void settingBothVariableAndFileIsRejected()
    {
        const QTemporaryDir dir;
        QProcessEnvironment environment;
        environment.insert(u"DATABASE_URL"_s, u"postgresql:///a"_s);
        environment.insert(u"DATABASE_URL_FILE"_s, writeFile(dir, "postgresql:///b"));
        QCOMPARE(readEnvironment(environment).problems.size(), 1);
    }

    void errorsNeverContainSecretValues()
    {
        const QString canary = u"canary-in-a-coal-mine"_s;
        for (const QString &name : secretVariables()) {
            const EnvironmentReading reading = readOne(name, canary);
            QVERIFY(!reading.problems.join(u' ').contains(canary));
        }
    }

    void unknownNameIsRefusedExceptInDevelopment_data()
    {
        QTest::addColumn<QString>("advice");
        const auto row = [](const char *name, const char *nearest) {
            QTest::newRow(name) << u"Did you mean %1?"_s.arg(QLatin1StringView(nearest));
        };
        row("SB_JOB_LEESE", "SB_JOB_LEASE");
        row("SB_SECONDFACTOR", "SB_SECOND_FACTOR");
        row("sb_second_factor", "SB_SECOND_FACTOR");
        row("SBSECOND_FACTOR", "SB_SECOND_FACTOR");
        row("SB-SECOND-FACTOR", "SB_SECOND_FACTOR");
        row("DATABASE_MAX_CONN", "DATABASE_MAX_CONNS");
        row("API_ADR", "API_ADDR");
        QTest::newRow("SB_COLOUR_OF_BUTTONS_PORT")
            << u"Remove it, or look up the right name in docs/configuration.md."_s;
    }

    void unknownNameIsRefusedExceptInDevelopment()
    {
        QFETCH(const QString, advice);
        const QString name = QString::fromLatin1(QTest::currentDataTag());
        const QStringList expected{name + u" is not a recognized setting. "_s + advice};
        QProcessEnvironment environment;
        environment.insert(name, u"x"_s);
        QCOMPARE(readEnvironment(environment).problems, expected);
        QCOMPARE(readDatabaseSettings(environment).problems, expected);
        environment.insert(u"SB_ENV"_s, u"dev"_s);
        QCOMPARE(readEnvironment(environment).problems, QStringList());
        QCOMPARE(readEnvironment(environment).warnings, expected);
    }

    void variablesOfOtherProgramsAreAccepted()
    {
        QProcessEnvironment environment;
        for (const char *name :
             {"HOME", "API_KEY", "DATABASE_HOST", "DATABASE_PORT_5432_TCP",
              "SB_SERVER_SERVICE_HOST", "SB_SERVER_SERVICE_PORT", "SB_SERVER_SERVICE_PORT_HTTPS",
              "SB_SERVER_PORT", "SB_SERVER_PORT_443_TCP_ADDR", "SB_SERVICE_HOST", "SB_PORT",
              "REDIS_URL"})
            environment.insert(QString::fromLatin1(name), u"x"_s);
        environment.insert(u"SB_UNSET"_s, QString());
        const EnvironmentReading reading = readEnvironment(environment);
        QCOMPARE(reading.problems, QStringList());
        QCOMPARE(reading.warnings.size(), 1);
        QVERIFY(reading.warnings.at(0).startsWith(u"REDIS_URL "_s));
    }

    /// An administrator has them in the shell that also runs `sb-server migrate`.
    void sbctlVariablesAreAccepted()
    {
        for (const QString &name :
             {u"SB_SERVER"_s, u"SB_CA_FILE"_s, u"SB_TOKEN_FILE"_s, u"SB_SIGNING_KEY"_s,
              u"SB_SERVICE_ACCOUNT"_s, u"SB_ID_TOKEN"_s, u"SB_ID_TOKEN_FILE"_s}) {
            const EnvironmentReading reading = readOne(name, u"x"_s);
            QCOMPARE(reading.problems + reading.warnings, QStringList());
        }
    }

    void incompleteAddressIsRefused()
    {
        QCOMPARE(readOne(u"SB_TRUSTED_PROXIES"_s, u"10.0.0, 10.1.2.3, 10.2.0.0/16"_s).problems,
                 QStringList{u"SB_TRUSTED_PROXIES contains the incomplete address 10.0.0. Write it "
                             u"out in full, or write 10.0.0.0/24 for the whole network."_s});
    }

    /// Everybody behind the proxy would count as one client.
    void warnsAboutTlsTerminationWithoutTrustedProxies()
    {
        QProcessEnvironment environment;
        environment.insert(u"SB_TLS_TERMINATED"_s, u"true"_s);
        const QStringList warnings = readEnvironment(environment).warnings;
        QCOMPARE(warnings.size(), 1);
        QVERIFY(warnings[0].startsWith(
            u"SB_TLS_TERMINATED is true, but SB_TRUSTED_PROXIES is not set."_s));
        environment.insert(u"SB_TRUSTED_PROXIES"_s, u"10.1.2.3"_s);
        QCOMPARE(readEnvironment(environment).warnings, QStringList());
    }
};

QTEST_APPLESS_MAIN(TestEnvironmentReader)
#include "tst_environment_reader.moc"
