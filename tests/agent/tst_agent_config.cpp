// Format of each sb-agent setting. Error messages name the variable.
#include "agent/config/agent_config.h"
#include "tests/support/saved_forms.h"

#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using agent::AgentReading;
using agent::readAgentConfig;

namespace {

const QString secret = u"s3cret-of-an-agent-that-was-minted-for-test"_s;

QProcessEnvironment goodEnvironment()
{
    QProcessEnvironment environment;
    environment.insert(u"SB_CP_ENDPOINT"_s, u"https://broker.example:8443/base"_s);
    environment.insert(u"SB_AGENT_ID"_s, u"11111111-1111-4111-8111-111111111111"_s);
    environment.insert(u"SB_AGENT_SECRET"_s, secret);
    return environment;
}

const QByteArray firstStore =
    "stores:\n  - &first\n    cluster_name: eu\n"
    "    SB_VAULT_ADDR: https://vault.example\n    SB_VAULT_TOKEN: hvs.x\n";

AgentReading readWithStores(const QByteArray &text)
{
    QTemporaryFile file;
    if (!file.open() || file.write(text) != text.size() || !file.flush())
        qFatal("cannot write");
    QProcessEnvironment environment = goodEnvironment();
    environment.insert(u"SB_STORES_FILE"_s, file.fileName());
    return readAgentConfig(environment);
}

} // namespace

class TestAgentConfig : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void parameterStoreNeedsItsOwnStoreName()
    {
        QProcessEnvironment environment = goodEnvironment();
        environment.insert(u"SB_CLUSTER_NAME"_s, u"eu"_s);
        environment.insert(u"SB_AWS_REGION"_s, u"eu-central-1"_s);
        QCOMPARE(readAgentConfig(environment).config.types(), QStringList{u"aws-sm"_s});
        environment.insert(u"SB_AWS_PARAMS_REGION"_s, u"eu-central-1"_s);
        const QStringList problems = readAgentConfig(environment).problems;
        QCOMPARE(problems.size(), 1);
        QVERIFY(problems.front().startsWith("SB_AWS_PARAMS_REGION"_L1));
        QVERIFY(problems.front().contains("SB_STORES_FILE"_L1));
        environment.remove(u"SB_AWS_REGION"_s);
        QCOMPARE(readAgentConfig(environment).problems, QStringList());
        QCOMPARE(readAgentConfig(environment).config.types(), QStringList{u"aws-params"_s});
        environment.insert(u"SB_AWS_PARAMS_KMS_KEY"_s, u"my key"_s);
        QVERIFY(
            readAgentConfig(environment).problems.value(0).startsWith("SB_AWS_PARAMS_KMS_KEY"_L1));

        const QByteArray entry = "  - SB_AWS_PARAMS_REGION: eu-central-1\n    cluster_name: ";
        QCOMPARE(readWithStores(firstStore + entry + "eu\n").problems.size(), 1);
        QCOMPARE(readWithStores(firstStore + entry + "params\n").problems, QStringList());
    }

    void databaseMountSettingSelectsVaultDbInsteadOfKvStore()
    {
        QProcessEnvironment environment = goodEnvironment();
        environment.insert(u"SB_VAULT_DB_MOUNT"_s, u"database"_s);
        const auto isRefused = [&] {
            return readAgentConfig(environment)
                .problems.value(0)
                .startsWith("SB_VAULT_DB_MOUNT"_L1);
        };
        QVERIFY(isRefused());
        environment.insert(u"SB_VAULT_ADDR"_s, u"https://vault.example"_s);
        environment.insert(u"SB_VAULT_TOKEN"_s, u"hvs.x"_s);
        QCOMPARE(readAgentConfig(environment).problems, QStringList());
        QCOMPARE(readAgentConfig(environment).config.types(), QStringList{u"vault-db"_s});
        environment.insert(u"SB_VAULT_KV_MOUNT"_s, u"kv"_s);
        QVERIFY(isRefused());

        const QByteArray entry =
            "  - <<: *first\n    SB_VAULT_DB_MOUNT: database\n    cluster_name: ";
        QCOMPARE(readWithStores(firstStore + entry + "eu\n").problems.size(), 1);
        QCOMPARE(readWithStores(firstStore + entry + "shop-db\n").problems, QStringList());
    }

    void unsetSettingsUseTheirDefaults()
    {
        const AgentReading reading = readAgentConfig(goodEnvironment());
        QVERIFY2(reading.problems.isEmpty(), qPrintable(reading.problems.join(u'\n')));
        const agent::AgentConfig &config = reading.config;
        QCOMPARE(config.endpoint, QUrl(u"https://broker.example:8443/base"_s));
        QCOMPARE(config.agentSecret.view(), secret.toStdString());
        QCOMPARE(config.localAddress.host, QHostAddress(QHostAddress::LocalHost));
        QCOMPARE(config.localAddress.port, quint16(8090));
        QCOMPARE(config.heartbeatInterval, 30s);
        QCOMPARE(config.claimInterval, 5s);
        QCOMPARE(config.concurrency, 16);
        QCOMPARE(config.writeConcurrency, 4);
        QCOMPARE(config.shutdownGrace, 15s);
        QVERIFY(config.privateKey.isEmpty() && config.privateKeyFile.isEmpty());
        QVERIFY(config.fileRoot.isEmpty() && config.vault.address.isEmpty());
        QCOMPARE(config.vault.kvMount, u"kv"_s);
    }

    void unknownSettingIsRefused()
    {
        QProcessEnvironment environment = goodEnvironment();
        environment.insert(u"SB_VAULT_KV_PREFX"_s, u"shop"_s);
        // A setting that is not needed here, and one of sbctl.
        environment.insert(u"SB_ENROLLMENT_TOKEN"_s, u"used"_s);
        environment.insert(u"SB_SERVER"_s, u"https://broker.example"_s);
        const AgentReading reading = readAgentConfig(environment);
        QCOMPARE(reading.problems, QStringList{u"SB_VAULT_KV_PREFX is not a recognized setting. "
                                               u"Did you mean SB_VAULT_KV_PREFIX?"_s});
    }

    void explicitSettingsAreUsed()
    {
        const QTemporaryDir root;
        QProcessEnvironment environment = goodEnvironment();
        environment.insert(u"SB_LOCAL_ADDR"_s, u"[::1]:9"_s);
        environment.insert(u"SB_HEARTBEAT_INTERVAL"_s, u"1m30s"_s);
        environment.insert(u"SB_CLAIM_CONCURRENCY"_s, u"9"_s);
        environment.insert(u"SB_SHUTDOWN_GRACE"_s, u"0"_s);
        environment.insert(u"SB_CLUSTER_NAME"_s, u"prod-eu"_s);
        environment.insert(u"SB_FILE_ROOT"_s, root.path());
        environment.insert(u"SB_CP_TLS_SERVER_NAME"_s, u"broker"_s);
        environment.insert(u"SB_AGENT_PRIVATE_KEY"_s,
                           u"AQIDBAUGBwgJCgsMDQ4PEBESExQVFhcYGRobHB0eHyA="_s);
        environment.insert(u"SB_VAULT_ADDR"_s, u"https://vault.example"_s);
        environment.insert(u"SB_VAULT_KUBERNETES_ROLE"_s, u"broker"_s);
        const AgentReading reading = readAgentConfig(environment);
        QVERIFY2(reading.problems.isEmpty(), qPrintable(reading.problems.join(u'\n')));
        QVERIFY(reading.config.localAddress.isLoopback());
        QCOMPARE(reading.config.heartbeatInterval, 90s);
        QCOMPARE(reading.config.concurrency, 9);
        QCOMPARE(reading.config.shutdownGrace, 0s);
        QCOMPARE(reading.config.clusterName, u"prod-eu"_s);
        QCOMPARE(reading.config.fileRoot, root.path());
        QCOMPARE(reading.config.transport.tlsServerName, u"broker"_s);
        QCOMPARE(reading.config.privateKey.size(), 32U);
        QCOMPARE(reading.config.vault.login.kubernetesRole, u"broker"_s);
    }

    /// The file is read again when Vault rejects the token.
    void vaultTokenFileIsReadAndItsPathIsKept()
    {
        QTemporaryFile file;
        QVERIFY(file.open() && file.write("hvs.token\n") > 0 && file.flush());
        QProcessEnvironment environment = goodEnvironment();
        environment.insert(u"SB_VAULT_ADDR"_s, u"https://vault.example"_s);
        environment.insert(u"SB_VAULT_TOKEN_FILE"_s, file.fileName());
        const AgentReading reading = readAgentConfig(environment);
        QVERIFY2(reading.problems.isEmpty(), qPrintable(reading.problems.join(u'\n')));
        QCOMPARE(reading.config.vault.login.token.view(), std::string_view("hvs.token"));
        QCOMPARE(reading.config.vault.login.tokenFile, file.fileName());
    }

    void autoAwsRegionIsReadFromProfile()
    {
        QTemporaryFile profiles;
        QVERIFY(profiles.open() && profiles.write("[default]\nregion=eu-west-3\n") > 0 &&
                profiles.flush());
        QProcessEnvironment environment = goodEnvironment();
        environment.insert(u"AWS_CONFIG_FILE"_s, profiles.fileName());
        environment.insert(u"AWS_SHARED_CREDENTIALS_FILE"_s, u"/nowhere"_s);
        // Other programs may use AWS here.
        environment.insert(u"AWS_ACCESS_KEY_ID"_s, u"without a secret"_s);
        QVERIFY(readAgentConfig(environment).problems.isEmpty());
        QVERIFY(readAgentConfig(environment).config.aws.region.isEmpty());
        environment.insert(u"AWS_SECRET_ACCESS_KEY"_s, u"s"_s);
        environment.insert(u"SB_AWS_REGION"_s, u"auto"_s);
        const AgentReading found = readAgentConfig(environment);
        QVERIFY2(found.problems.isEmpty(), qPrintable(found.problems.join(u'\n')));
        QCOMPARE(found.config.aws.region, u"eu-west-3"_s);
        environment.insert(u"SB_AWS_REGION"_s, u"us-iso-east-1"_s);
        QVERIFY(readAgentConfig(environment).problems.value(0).startsWith("SB_AWS_ENDPOINT"_L1));
    }

    /// The process often has an access key of another account, which would win.
    void awsProfileInStoresFileOverridesEnvironmentCredentials()
    {
        QTemporaryFile file;
        QVERIFY(file.open() &&
                file.write("stores:\n"
                           "  - cluster_name: prod\n"
                           "    SB_AWS_REGION: eu-central-1\n"
                           "    AWS_PROFILE: prod\n"
                           "  - cluster_name: day\n"
                           "    SB_AWS_REGION: eu-central-1\n") > 0 &&
                file.flush());
        QProcessEnvironment environment = goodEnvironment();
        environment.insert(u"SB_STORES_FILE"_s, file.fileName());
        environment.insert(u"AWS_ACCESS_KEY_ID"_s, u"AKIAOFTHEPROCESS"_s);
        environment.insert(u"AWS_SECRET_ACCESS_KEY"_s, u"s"_s);
        const AgentReading reading = readAgentConfig(environment);
        QVERIFY2(reading.problems.isEmpty(), qPrintable(reading.problems.join(u'\n')));
        QCOMPARE(reading.config.more.size(), 2U);
        const auto &prod = reading.config.more.front().aws.credentials;
        QCOMPARE(prod.profile, u"prod"_s);
        QVERIFY(prod.accessKeyId.isEmpty() && prod.secretAccessKey.isEmpty());
        QCOMPARE(reading.config.more.back().aws.credentials.accessKeyId, u"AKIAOFTHEPROCESS"_s);
    }

    void storesFileErrorNamesLineOrCause_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("words");
        const auto row = [](const char *what, const QByteArray &more, const QString &words) {
            QTest::newRow(what) << QByteArray(firstStore + more) << words;
        };
        row("tab", "\t- cluster_name: us\n", u"tab"_s);
        row("no value", "    SB_VAULT_NAMESPACE:\n",
            u"line 6: “SB_VAULT_NAMESPACE” must be a string"_s);
        row("no name", "  - SB_FILE_ROOT: /srv\n",
            u"line 6: This store is missing a cluster_name"_s);
        row("forgotten dash", "    cluster_name: us\n",
            u"line 6: “cluster_name” appears twice. Start each store entry with a dash."_s);
        const QByteArray other = "stores:\n  - {cluster_name: us, SB_FILE_ROOT: /}\n";
        row("two lists", other, u"line 6: “stores” appears twice."_s);
        row("two documents", "---\n" + other, u"line 6: A second document"_s);
        row("tag", "    SB_VAULT_NAMESPACE: !Ref a\n", u"line 6: A word that starts"_s);
        row("no-break space", "\u00a0\u00a0- cluster_name: us\n",
            u"line 6: A key starts with a non-breaking space"_s);
        row("stray setting", "SB_VAULT_KV_PREFIX: team\n",
            u"line 6: “SB_VAULT_KV_PREFIX” is outside the “stores” list"_s);
        row("unused mapping", "defaults:\n  SB_VAULT_KV_PREFIX: team\n",
            u"line 6: “defaults” is outside the “stores” list"_s);
        row("unused mapping with a store's keys", "defaults:\n  SB_VAULT_TOKEN: hvs.y\n",
            u"line 6: “defaults” is outside the “stores” list"_s);
        row("anchor that no store uses", "defaults: {a: &a x, b: *a}\n",
            u"line 6: “defaults” is outside the “stores” list"_s);
        row("mistyped name", "    SB_VAULT_PREFIX: team\n", u"Did you mean SB_VAULT_KV_PREFIX?"_s);
        QTest::newRow("Markdown") << QByteArray("```yaml\n" + firstStore + "```\n")
                                  << u"Markdown"_s;
    }

    void storesFileErrorNamesLineOrCause()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, words);
        const QString problems = readWithStores(text).problems.join(u'\n');
        QVERIFY2(problems.startsWith(u"SB_STORES_FILE"_s) && problems.contains(words),
                 qPrintable(problems));
    }

    void duplicateKubeconfigKeyIsRefused()
    {
        QTemporaryFile file;
        QVERIFY(file.open());
        file.write("current-context: c\ncontexts: [{name: c, context: {cluster: c, user: u}}]\n"
                   "users: [{name: u, user: {token: x}}]\n"
                   "clusters: [{name: c, cluster: {server: 'https://kube.example'}}]\n"
                   "current-context: gone\n");
        QVERIFY(file.flush());
        const AgentReading reading =
            readWithStores(u"stores: [{cluster_name: a, SB_KUBERNETES_CONFIG: %1},\n"
                           "{cluster_name: b, SB_KUBERNETES_CONFIG: %1}]"_s.arg(file.fileName())
                               .toUtf8());
        const QString problems = reading.problems.join(u'\n');
        QVERIFY2(problems.contains(u"line 5: “current-context” appears twice"_s),
                 qPrintable(problems));
    }

    void storesShareSettingsViaYamlMergeKey()
    {
        const AgentReading reading =
            readWithStores("shared: &shared {SB_VAULT_KV_PREFIX: team}\n" + firstStore +
                           "  - <<: [*first, *shared]\n    cluster_name: 007\n---\n");
        QVERIFY2(reading.problems.isEmpty(), qPrintable(reading.problems.join(u'\n')));
        QCOMPARE(reading.config.more.size(), 2U);
        QCOMPARE(reading.config.more.back().clusterName, u"007"_s);
        QCOMPARE(reading.config.more.back().vault.address, QUrl(u"https://vault.example"_s));
        QCOMPARE(reading.config.more.back().vault.kvPrefix, u"team"_s);
        QCOMPARE(reading.warnings, QStringList());
    }

    void storesUseAnchorsAtAnyDepthOfOtherKeys()
    {
        const AgentReading reading = readWithStores(
            "prefix: &prefix team\ntemplates: {vault: &vault {SB_VAULT_KV_PREFIX: *prefix}}\n" +
            firstStore + "    <<: *vault\n");
        QCOMPARE(reading.problems, QStringList());
        QCOMPARE(reading.config.more.size(), 1U);
        QCOMPARE(reading.config.more.front().vault.kvPrefix, u"team"_s);
    }

    void configFilesAreAcceptedInCommonEncodings_data()
    {
        QTest::addColumn<QString>("variable");
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("identity") << u"SB_IDENTITY_FILE"_s
                                  << "{\n \"agent_id\": \"11111111-1111-4111-8111-111111111111\","
                                     "\n \"agent_secret\": \"" +
                                         secret.toLatin1() + "\"\n}\n";
        QTest::newRow("secret") << u"SB_AGENT_SECRET_FILE"_s << secret.toLatin1() + '\n';
        QTest::newRow("stores") << u"SB_STORES_FILE"_s
                                << "stores:\n  - cluster_name: zürich\n"
                                   "    SB_VAULT_ADDR: https://vault.example\n"
                                   "    SB_VAULT_TOKEN: hvs.x\n"_ba;
    }

    void configFilesAreAcceptedInCommonEncodings()
    {
        QFETCH(QString, variable);
        QFETCH(QByteArray, text);
        for (const auto &[form, bytes] : test::savedForms(text)) {
            QTemporaryFile file;
            QVERIFY(file.open() && file.write(bytes) == bytes.size() && file.flush());
            QProcessEnvironment environment = goodEnvironment();
            if (variable != "SB_STORES_FILE"_L1)
                environment.remove(u"SB_AGENT_SECRET"_s);
            if (variable == "SB_IDENTITY_FILE"_L1)
                environment.remove(u"SB_AGENT_ID"_s);
            environment.insert(variable, file.fileName());
            const AgentReading reading = readAgentConfig(environment);
            QVERIFY2(reading.problems.isEmpty(),
                     (form + ": " + reading.problems.join(u'\n').toUtf8()).constData());
            QCOMPARE(reading.config.agentSecret.view(), secret.toStdString());
            if (variable == "SB_STORES_FILE"_L1)
                QCOMPARE(reading.config.more.front().clusterName, u"zürich"_s);
        }
    }

    void quotesAroundSettingValueCauseErrorOrWarning()
    {
        QProcessEnvironment environment = goodEnvironment();
        environment.insert(u"SB_CLUSTER_NAME"_s, u"\"eu\""_s);
        environment.insert(u"SB_HEARTBEAT_INTERVAL"_s, u"'9s'"_s);
        const AgentReading reading = readAgentConfig(environment);
        QCOMPARE(reading.problems.size(), 1);
        QVERIFY(reading.problems.first().startsWith(u"SB_HEARTBEAT_INTERVAL has quotes"_s));
        QCOMPARE(reading.warnings.size(), 1);
        QVERIFY(reading.warnings.first().startsWith(u"SB_CLUSTER_NAME has quotes"_s));
    }

    void invalidSettingIsNamedInError_data()
    {
        QTest::addColumn<QString>("variable");
        QTest::addColumn<QString>("value");
        const auto row = [](const char *variable, const char *value) {
            QTest::addRow("%s=%s", variable, value)
                << QString::fromLatin1(variable) << QString::fromLatin1(value);
        };
        row("SB_CP_ENDPOINT", "");
        row("SB_CP_ENDPOINT", "broker.example");
        row("SB_CP_ENDPOINT", "ftp://broker.example");
        row("SB_CP_ENDPOINT", "http://broker.example");
        row("SB_CP_ENDPOINT", "https://");
        row("SB_CP_ENDPOINT", "https://user:word@broker.example");
        row("SB_CP_ENDPOINT", "https://broker.example?x=1");
        row("SB_CP_CA_FILE", "/nowhere.pem");
        row("SB_INSECURE_TRANSPORT", "maybe");
        row("SB_AGENT_ID", "");
        row("SB_AGENT_ID", "{11111111-1111-4111-8111-111111111111}");
        row("SB_AGENT_SECRET", "");
        row("SB_AGENT_SECRET", "s3cret");
        row("SB_AGENT_SECRET", "s3cret-of-an-agent-that-was-minted-for-test\nand more");
        row("SB_AGENT_PRIVATE_KEY", "AQID");
        row("SB_AGENT_PRIVATE_KEY", "AQIDBAUGBwgJCgsMDQ4PEBESExQVFhcYGRobHB0eHyA");
        row("SB_LOCAL_ADDR", ":8090");
        row("SB_LOCAL_ADDR", "192.0.2.1:8090");
        row("SB_LOCAL_ADDR", "8090");
        row("SB_HEARTBEAT_INTERVAL", "30");
        row("SB_HEARTBEAT_INTERVAL", "0s");
        row("SB_CLAIM_INTERVAL", "-1s");
        row("SB_WRITE_CONCURRENCY", "0");
        row("SB_CLAIM_CONCURRENCY", "0");
        row("SB_CLAIM_CONCURRENCY", "4.5");
        row("SB_SHUTDOWN_GRACE", "soon");
        row("LOG_LEVEL", "verbose");
        row("SB_FILE_ROOT", "/nowhere/at/all");
        row("SB_FILE_ROOT", "/tmp");
        row("SB_VAULT_ADDR", "http://vault.example");
        row("SB_VAULT_ADDR", "https://vault.example");
        row("SB_CLUSTER_NAME", "two\nlines");
        row("SB_AWS_REGION", "Frankfurt (EU)");
        row("SB_AWS_ENDPOINT", "http://aws.example");
        row("SB_AWS_CA_FILE", "/nowhere.pem");
        row("SB_KUBERNETES_CONFIG", "in-cluster");
        row("SB_KUBERNETES_NAMESPACES", "shop/../hr");
        row("SB_KUBERNETES_CONFIG", "/nowhere/config");
    }

    void invalidSettingIsNamedInError()
    {
        QFETCH(QString, variable);
        QFETCH(QString, value);
        QProcessEnvironment environment = goodEnvironment();
        environment.insert(variable, value);
        const AgentReading reading = readAgentConfig(environment);
        QCOMPARE(reading.problems.size(), 1);
        QVERIFY2(reading.problems.first().startsWith(variable + u' '),
                 qPrintable(reading.problems.first()));
        QVERIFY(!reading.problems.first().contains("s3cret"_L1));
        QVERIFY(value.isEmpty() || !variable.endsWith("KEY"_L1) ||
                !reading.problems.first().contains(value));
    }

    void flagsExistForSettingsButNotForCredentials()
    {
        const QMap<QString, QString> &flags = agent::variablesByFlag();
        QCOMPARE(flags.value(u"--cp-endpoint"_s), u"SB_CP_ENDPOINT"_s);
        QCOMPARE(flags.value(u"--log-level"_s), u"LOG_LEVEL"_s);
        for (const char *credential : {"SB_AGENT_SECRET", "SB_AGENT_PRIVATE_KEY", "SB_VAULT_TOKEN"})
            QVERIFY(flags.key(QString::fromLatin1(credential)).isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestAgentConfig)
#include "tst_agent_config.moc"
