// Settings and logins for Google Secret Manager. All addresses that are called are the fake's.
#include "agent/config/store_config.h"
#include "agent/google/google_provider.h"
#include "shared/core/private_file.h"
#include "shared/process/setting_source.h"
#include "tests/support/fakes/google_secrets_server.h"

#include <QJsonDocument>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::agent;
using namespace sb::test;

class TestGoogleLogin : public QObject
{
    Q_OBJECT

private:
    using Variables = std::map<QString, QString>;

    std::unique_ptr<GoogleSecretsServer> m_google;
    QTemporaryDir m_files;
    crypto::SystemRandom m_random;
    QString m_problems;

    GoogleSettings settingsOf(const Variables &variables, bool mayBePlain = true)
    {
        QProcessEnvironment environment;
        for (const auto &[name, value] : variables)
            environment.insert(name, value);
        process::SettingSource source(environment);
        GoogleSettings settings = readGoogle(source, mayBePlain);
        m_problems = source.problems().join(u'\n');
        return settings;
    }

    QString saved(const QString &name, const QByteArray &content)
    {
        if (!core::writePrivateFile(m_files.filePath(name), content))
            qFatal("cannot write %s", qPrintable(name));
        return m_files.filePath(name);
    }

    Variables withFile(const QJsonObject &file)
    {
        Variables variables = m_google->settings();
        variables[u"GOOGLE_APPLICATION_CREDENTIALS"_s] =
            saved(u"google"_s, QJsonDocument(file).toJson());
        return variables;
    }

    /// Returns the version of the secret, or the error.
    static QString readBy(GoogleProvider &provider)
    {
        const auto secret = provider.read({.secretRef = u"db"_s}, {});
        if (secret)
            return secret->shownVersion;
        return (isStoreTrouble(secret.error()) ? u"trouble: "_s : u"error: "_s) +
               secret.error().message;
    }

private Q_SLOTS:

    void init()
    {
        m_google = std::make_unique<GoogleSecretsServer>();
        m_google->put(u"db"_s, "x");
    }

    void aTokenIsKeptUntilItExpires()
    {
        GoogleProvider provider(settingsOf(m_google->settings()), m_random);
        QCOMPARE(readBy(provider) + readBy(provider), u"11"_s);
        QCOMPARE(m_google->count("token"), 1);
        m_google->expireTokens();
        QCOMPARE(readBy(provider), u"1"_s);
        QCOMPARE(m_google->count("token"), 2);
    }

    void keyFileTakesPrecedenceAndIsReloaded()
    {
        GoogleSecretsServer other;
        QJsonObject wrong = m_google->keyFile();
        wrong[u"private_key"] = other.keyFile().value(u"private_key");
        GoogleProvider provider(settingsOf(withFile(wrong)), m_random);
        const QString refused = readBy(provider);
        QVERIFY2(refused.startsWith("trouble"_L1) && refused.contains("Invalid JWT Signature"_L1),
                 qPrintable(refused));
        withFile(m_google->keyFile());
        QCOMPARE(readBy(provider), u"1"_s);
    }

    void aFederatedTokenIsReadForEachLogin()
    {
        QJsonObject file = m_google->externalAccount();
        file[u"credential_source"] = QJsonObject{{u"file"_s, saved(u"token"_s, "subject-1\n")}};
        GoogleProvider provider(settingsOf(withFile(file)), m_random);
        QCOMPARE(readBy(provider), u"1"_s);
        m_google->setSubjectToken("a+b&c=");
        m_google->expireTokens();
        QVERIFY(readBy(provider).startsWith("trouble"_L1));
        saved(u"token"_s, "a+b&c=");
        QCOMPARE(readBy(provider), u"1"_s);
    }

    void federatedLoginCanImpersonateServiceAccount()
    {
        m_google->requireImpersonation();
        QJsonObject file = m_google->externalAccount();
        GoogleProvider itself(settingsOf(withFile(file)), m_random);
        QVERIFY(readBy(itself).contains("secretmanager.versions.access"_L1));
        file[u"service_account_impersonation_url"] = m_google->impersonationUrl();
        GoogleProvider acting(settingsOf(withFile(file)), m_random);
        QCOMPARE(readBy(acting) + readBy(acting), u"11"_s);
        QCOMPARE(m_google->count("token"), 2 + 3);
    }

    void errorIncludesMetadataServiceResponseUnlessHtml()
    {
        const auto refusedWith = [&](const QByteArray &body) {
            const ScriptedHttpServer metadata([body](const ScriptedRequest &) -> ScriptedResponse {
                return {.status = 403, .body = body};
            });
            Variables variables = m_google->settings();
            variables[u"GCE_METADATA_HOST"_s] = metadata.url().authority();
            GoogleProvider provider(settingsOf(variables), m_random);
            return readBy(provider);
        };
        const QString refusal = refusedWith("A binding\nis \x1bmissing. " + QByteArray(900, 'x'));
        QVERIFY2(refusal.startsWith("trouble"_L1) &&
                     refusal.contains("403: A binding is missing."_L1) &&
                     refusal.contains("roles/iam.workloadIdentityUser"_L1) && refusal.size() < 600,
                 qPrintable(refusal));
        QVERIFY(refusedWith("<html>No</html>").contains("(status 403)"_L1));
    }

    void worldReadableCredentialsInPodSuggestDefaultMode()
    {
        const Variables variables = withFile(m_google->externalAccount());
        QFile file(m_files.filePath(u"google"_s));
        QVERIFY(file.setPermissions(file.permissions() | QFile::ReadOther));
        qputenv("KUBERNETES_SERVICE_HOST", "127.0.0.1");
        settingsOf(variables);
        qunsetenv("KUBERNETES_SERVICE_HOST");
        QVERIFY2(m_problems.contains("defaultMode: 0440"_L1), qPrintable(m_problems));
    }

    void probeFailsOnStoreErrorsButNotOnMissingPermission_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("reason");
        QTest::addColumn<QString>("expectedError");
        const auto row = [](int status, const QString &name, const QString &reason,
                            const QString &expectedError) {
            QTest::addRow("%d %s", status, qPrintable(name + u' ' + reason))
                << status << name << reason << expectedError;
        };
        const QString denied = u"PERMISSION_DENIED"_s;
        row(404, u"NOT_FOUND"_s, {}, {});
        row(403, denied, u"IAM_PERMISSION_DENIED"_s, {});
        row(403, denied, u"SERVICE_DISABLED"_s, u"gcloud services enable"_s);
        row(403, denied, u"BILLING_DISABLED"_s, u"billing"_s);
        row(403, denied, u"SECURITY_POLICY_VIOLATED"_s, u"VPC Service Controls"_s);
        row(403, denied, u"CONSUMER_INVALID"_s, u"SB_GCP_PROJECT"_s);
        row(403, denied, u"ACCESS_TOKEN_SCOPE_INSUFFICIENT"_s, u"cloud-platform"_s);
        row(401, u"UNAUTHENTICATED"_s, {}, u"rejected a newly issued token"_s);
        row(404, {}, {}, u"does not appear to come from"_s);
    }

    void probeFailsOnStoreErrorsButNotOnMissingPermission()
    {
        QFETCH(int, status);
        QFETCH(QString, name);
        QFETCH(QString, reason);
        QFETCH(QString, expectedError);
        const GoogleFault fault{.status = status, .name = name, .reason = reason};
        m_google->intercept([fault](const QByteArray &operation) {
            return operation == "token" ? std::nullopt : std::optional(fault);
        });
        const auto probed = GoogleProvider(settingsOf(m_google->settings()), m_random).probe({});
        QCOMPARE(probed.has_value(), expectedError.isEmpty());
        if (!probed)
            QVERIFY2(isStoreTrouble(probed.error()) &&
                         probed.error().message.contains(expectedError),
                     qPrintable(probed.error().message));
    }

    /// Makes no call.
    void theLocationSelectsTheEndpoint()
    {
        Variables variables = m_google->settings();
        variables.erase(u"SB_GCP_ENDPOINT"_s);
        QCOMPARE(settingsOf(variables).endpoint.host(), u"secretmanager.googleapis.com"_s);
        variables[u"SB_GCP_LOCATION"_s] = u"europe-west3"_s;
        QCOMPARE(settingsOf(variables).endpoint.host(),
                 u"secretmanager.europe-west3.rep.googleapis.com"_s);
        QCOMPARE(m_problems, QString());
    }

    void invalidSettingsAreNamedInError()
    {
        for (const auto &[name, value] :
             Variables{{u"SB_GCP_PROJECT"_s, u"Shop/Prod"_s},
                       {u"SB_GCP_LOCATION"_s, u"a.example/"_s},
                       {u"SB_GCP_REPLICAS"_s, u"us-east1 us-west1"_s},
                       {u"SB_GCP_METADATA"_s, u"false"_s},
                       {u"GCE_METADATA_HOST"_s, u"http://127.0.0.1"_s},
                       {u"GOOGLE_APPLICATION_CREDENTIALS"_s, m_files.filePath(u"none"_s)}}) {
            Variables variables = m_google->settings();
            variables[name] = value;
            settingsOf(variables);
            QVERIFY2(m_problems.contains(name), qPrintable(name + m_problems));
        }
    }

    void unusableCredentialFilesAreRejectedAtStartup()
    {
        const auto isRefused = [&](QJsonObject file, const QString &member, const QJsonValue &value,
                                   const QString &expectedError) {
            file[member] = value;
            settingsOf(withFile(file));
            return m_problems.contains(expectedError);
        };
        const QJsonObject key = m_google->keyFile();
        const QJsonObject external = m_google->externalAccount();
        QVERIFY(isRefused(key, u"type"_s, u"authorized_user"_s, u"type must be"_s));
        QVERIFY(isRefused(key, u"private_key"_s, u"none"_s, u"RSA private_key"_s));
        QVERIFY(isRefused(key, u"universe_domain"_s, u"cloud.example"_s, u"“cloud.example”"_s));
        QVERIFY(!isRefused(key, u"universe_domain"_s, u"googleapis.com"_s, u"cannot be used"_s));
        QVERIFY(isRefused(external, u"audience"_s, {}, u"must contain an audience"_s));
        for (const QJsonObject &source : {QJsonObject{{u"executable"_s, QJsonObject()}},
                                          QJsonObject{{u"environment_id"_s, u"aws1"_s},
                                                      {u"url"_s, m_google->url().toString()}}})
            QVERIFY(isRefused(external, u"credential_source"_s, source, u"does not support"_s));
        const Variables variables = withFile(key);
        settingsOf(variables, false);
        QVERIFY(m_problems.contains("token_uri must be an https URL"_L1));
        QFile file(m_files.filePath(u"google"_s));
        QVERIFY(file.setPermissions(file.permissions() | QFile::ReadOther));
        settingsOf(variables);
        QVERIFY(m_problems.contains("GOOGLE_APPLICATION_CREDENTIALS cannot be used"_L1));
    }

    void storeWithOwnLoginIgnoresSharedCredentialsFile()
    {
        QProcessEnvironment shared;
        shared.insert(u"GOOGLE_APPLICATION_CREDENTIALS"_s,
                      saved(u"google"_s, QJsonDocument(m_google->externalAccount()).toJson()));
        shared.insert(u"SB_STORES_FILE"_s,
                      saved(u"stores"_s, "stores: [{cluster_name: a, SB_GCP_PROJECT: a}, "
                                         "{cluster_name: b, SB_GCP_PROJECT: b, SB_GCP_METADATA: "
                                         "true}]"));
        process::SettingSource source(shared);
        const auto stores = storesFromFile(source, shared, true);
        QCOMPARE(source.problems(), QStringList());
        QCOMPARE(stores.at(0).types(), QStringList{u"gcp-sm"_s});
        QVERIFY(!stores.at(0).google.credentialsFile.isEmpty());
        QVERIFY(stores.at(1).google.credentialsFile.isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestGoogleLogin)
#include "tst_google_login.moc"
