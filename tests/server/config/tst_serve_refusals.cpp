// One test per refusal of security invariant S12. Each refusal names its variable. Other settings
// are accepted.
#include "server/config/environment_reader.h"
#include "server/config/serve_refusals.h"

#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::config;

namespace {

const QString masterKey = u"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="_s;

/// Accepted by `serve` under SB_ENV=dev.
QProcessEnvironment developmentEnvironment()
{
    QProcessEnvironment environment;
    environment.insert(u"SB_ENV"_s, u"dev"_s);
    environment.insert(u"DATABASE_URL"_s, u"postgresql:///broker"_s);
    environment.insert(u"SB_JWT_SECRET"_s, QString(32, u'j'));
    environment.insert(u"SB_WRAP_MASTER_KEY"_s, masterKey);
    return environment;
}

QStringList refusals(const QProcessEnvironment &environment)
{
    const EnvironmentReading reading = readEnvironment(environment);
    return reading.problems.isEmpty() ? refusalsToServe(reading.config) : reading.problems;
}

bool names(const QStringList &refusals, const QString &text)
{
    return std::any_of(refusals.begin(), refusals.end(),
                       [&](const QString &refusal) { return refusal.startsWith(text); });
}

} // namespace

class TestServeRefusals : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void servesInDevelopment() { QCOMPARE(refusals(developmentEnvironment()), QStringList()); }

    void refusesMissingOrTooShortSettings_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("value");
        QTest::newRow("no database") << u"DATABASE_URL"_s << QString();
        QTest::newRow("no JWT secret") << u"SB_JWT_SECRET"_s << QString();
        QTest::newRow("short JWT secret") << u"SB_JWT_SECRET"_s << QString(31, u'j');
        QTest::newRow("no master key") << u"SB_WRAP_MASTER_KEY"_s << QString();
        QTest::newRow("short master key") << u"SB_WRAP_MASTER_KEY"_s << u"AAAA"_s;
        QTest::newRow("short previous key") << u"SB_WRAP_MASTER_KEY_PREVIOUS"_s << u"AAAA"_s;
    }

    void refusesMissingOrTooShortSettings()
    {
        QFETCH(QString, name);
        QFETCH(QString, value);
        QProcessEnvironment environment = developmentEnvironment();
        environment.insert(name, value);
        const QStringList found = refusals(environment);
        QCOMPARE(found.size(), 1);
        QVERIFY2(names(found, name), qPrintable(found.first()));
    }

    void productionRefusesInsecureSettings_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("bad");
        QTest::addColumn<QString>("good");
        QTest::addColumn<QString>("message");
        QTest::newRow("user_id stop-gap") << u"SB_ALLOW_USER_ID_PARAM"_s << u"true"_s << u"false"_s
                                          << u"SB_ALLOW_USER_ID_PARAM=true"_s;
        QTest::newRow("plain HTTP, all addresses")
            << u"API_ADDR"_s << u":8080"_s << u"127.0.0.1:8080"_s << u"API_ADDR "_s;
        QTest::newRow("plain HTTP, one address")
            << u"API_ADDR"_s << u"10.0.0.1:8080"_s << u"[::1]:8080"_s << u"API_ADDR "_s;
        QTest::newRow("seed password") << u"SB_DEV_SEED_PASSWORD"_s << u"a long password"_s
                                       << QString() << u"SB_DEV_SEED_PASSWORD "_s;
        QTest::newRow("identity provider without TLS")
            << u"SB_OIDC_ISSUER"_s << u"http://id.example.org"_s << u"https://id.example.org"_s
            << u"SB_OIDC_ISSUER must be an https URL"_s;
    }

    void productionRefusesInsecureSettings()
    {
        QFETCH(QString, name);
        QFETCH(QString, bad);
        QFETCH(QString, good);
        QFETCH(QString, message);
        QProcessEnvironment environment = developmentEnvironment();
        environment.insert(u"SB_ENV"_s, u"production"_s);
        environment.insert(u"API_ADDR"_s, u"127.0.0.1:8080"_s);
        if (name == u"SB_OIDC_ISSUER"_s) {
            environment.insert(u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s);
            environment.insert(u"SB_OIDC_CLIENT_ID"_s, u"broker"_s);
            environment.insert(u"SB_OIDC_CLIENT_SECRET"_s, u"a secret"_s);
        }
        environment.insert(name, good);
        QVERIFY(!names(refusals(environment), message));
        environment.insert(name, bad);
        QVERIFY(names(refusals(environment), message));
        environment.insert(u"SB_ENV"_s, u"dev"_s);
        QVERIFY(!names(refusals(environment), message));
    }

    void localKmsInProductionRequiresOptInAndKeyFile()
    {
        QProcessEnvironment environment = developmentEnvironment();
        environment.insert(u"API_ADDR"_s, u"127.0.0.1:8080"_s);
        environment.remove(u"SB_ENV"_s); // production is the default
        QCOMPARE(refusals(environment).size(), 1);
        QVERIFY(names(refusals(environment), u"SB_KMS_BACKEND must specify a key service"_s));
        environment.insert(u"SB_KMS_BACKEND"_s, u"local"_s);
        QVERIFY(names(refusals(environment), u"SB_WRAP_MASTER_KEY_FILE must point to"_s));

        QTemporaryFile file;
        QVERIFY(file.open() && file.write(masterKey.toLatin1() + "\r\n") > 0 && file.flush());
        environment.remove(u"SB_WRAP_MASTER_KEY"_s);
        environment.insert(u"SB_WRAP_MASTER_KEY_FILE"_s, file.fileName());
        QCOMPARE(refusals(environment), QStringList());
        environment.insert(u"SB_KMS_BACKEND"_s, QString());
        QVERIFY(names(refusals(environment), u"SB_KMS_BACKEND must specify a key service"_s));
    }

    void tlsAllowsPublicAddresses()
    {
        QProcessEnvironment environment = developmentEnvironment();
        environment.insert(u"SB_ENV"_s, u"production"_s);
        environment.insert(u"SB_METRICS_ADDR"_s, u":9090"_s);
        QVERIFY(names(refusals(environment), u"API_ADDR "_s));
        QVERIFY(names(refusals(environment), u"SB_METRICS_ADDR "_s));
        environment.insert(u"SB_TLS_CERT_FILE"_s, u"/etc/cert.pem"_s);
        environment.insert(u"SB_TLS_KEY_FILE"_s, u"/etc/key.pem"_s);
        QVERIFY(!names(refusals(environment), u"API_ADDR "_s));
        QVERIFY(!names(refusals(environment), u"SB_METRICS_ADDR "_s));
    }

    void incompleteTlsSettingsAreRefused_data()
    {
        QTest::addColumn<QStringList>("set");
        QTest::addColumn<QString>("problem");
        const QString certificate = u"SB_TLS_CERT_FILE=/c"_s;
        const QString key = u"SB_TLS_KEY_FILE=/k"_s;
        const QString issuers = u"SB_AGENT_CA_FILE=/a"_s;
        const QString required = u"SB_AGENT_MTLS=required"_s;
        QTest::newRow("certificate alone") << QStringList{certificate} << u"SB_TLS_CERT_FILE "_s;
        QTest::newRow("key alone") << QStringList{key} << u"SB_TLS_CERT_FILE "_s;
        QTest::newRow("agents' without TLS")
            << QStringList{required, issuers} << u"SB_AGENT_MTLS "_s;
        QTest::newRow("agents' without issuers")
            << QStringList{certificate, key, required} << u"SB_AGENT_CA_FILE "_s;
        QTest::newRow("issuers for nothing")
            << QStringList{certificate, key, issuers} << u"SB_AGENT_CA_FILE "_s;
        QTest::newRow("no such word")
            << QStringList{certificate, key, u"SB_AGENT_MTLS=on"_s} << u"SB_AGENT_MTLS "_s;
        QTest::newRow("all of it") << QStringList{certificate, key, required, issuers} << QString();
    }

    void incompleteTlsSettingsAreRefused()
    {
        QFETCH(QStringList, set);
        QFETCH(QString, problem);
        QProcessEnvironment environment = developmentEnvironment();
        for (const QString &setting : set)
            environment.insert(setting.section(u'=', 0, 0), setting.section(u'=', 1));
        const QStringList found = refusals(environment);
        QCOMPARE(found.size(), problem.isEmpty() ? 0 : 1);
        QVERIFY(problem.isEmpty() || names(found, problem));
    }

    void tlsTerminatingProxyAllowsPublicAddress()
    {
        QProcessEnvironment environment = developmentEnvironment();
        environment.insert(u"SB_ENV"_s, u"production"_s);
        QVERIFY(names(refusals(environment), u"API_ADDR "_s));
        environment.insert(u"SB_TLS_TERMINATED"_s, u"true"_s);
        QVERIFY(!names(refusals(environment), u"API_ADDR "_s));
    }
};

QTEST_APPLESS_MAIN(TestServeRefusals)
#include "tst_serve_refusals.moc"
