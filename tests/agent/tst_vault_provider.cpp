// KV version 2 provider of sb-agent: check-and-set, logins and errors of Vault.
#include "agent/vault/vault_provider.h"
#include "tests/agent/vault_fixture.h"

#include <QJsonObject>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using agent::Target;
using agent::VaultProvider;
using agent::VaultSettings;
using core::ErrorCode;
using core::SecretBytes;
using test::Kv2Server;
using test::ScriptedRequest;
using test::ScriptedResponse;
using test::settingsFor;

namespace {

const Target app{.secretRef = u"team/app"_s};
const QByteArray appPath = "kv/data/team/app";

QByteArray textOf(const SecretBytes &bytes)
{
    return QByteArray::fromStdString(std::string(bytes.view()));
}

} // namespace

class TestVaultProvider : public QObject
{
    Q_OBJECT

private:
    crypto::SystemRandom m_random;

private Q_SLOTS:

    void readPreservesNumberFormatting()
    {
        Kv2Server vault;
        vault.put(appPath, R"({"n":1.50e3,"K":"v"})");
        VaultProvider provider(settingsFor(vault), m_random);
        const auto read = provider.read(app, {});
        QVERIFY(read.has_value());
        QVERIFY(read->exists);
        QCOMPARE(textOf(read->content), R"({"n":1.50e3,"K":"v"})"_ba);
        QCOMPARE(read->version, u"1"_s);
    }

    void writeUsesCheckAndSet()
    {
        Kv2Server vault;
        vault.put(appPath, R"({"K":"old"})");
        VaultProvider provider(settingsFor(vault), m_random);
        const auto before = provider.read(app, {});
        QVERIFY(provider.write(app, *before, SecretBytes::copyOf(R"({"n":2.0})"), {}).has_value());
        QCOMPARE(vault.content(appPath), R"({"n":2.0})"_ba);
        QCOMPARE(vault.version(appPath), 2);
        // The same write again conflicts with the first one.
        const auto again = provider.write(app, *before, SecretBytes::copyOf("{}"), {});
        QCOMPARE(again.error().code, ErrorCode::Conflict);
        QCOMPARE(vault.version(appPath), 2);
    }

    void deleteIsAbortedIfClaimIsLost()
    {
        Kv2Server vault;
        vault.put(appPath, "{}");
        VaultProvider provider(settingsFor(vault), m_random);
        const Target lost{.secretRef = app.secretRef, .holdsClaim = [] { return false; }};
        const auto removed = provider.remove(lost, provider.read(app, {}).value(), {});
        QCOMPARE(removed.error().code, ErrorCode::ClaimLost);
        QCOMPARE(vault.content(appPath), "{}"_ba);
    }

    void createConflictsIfSecretWasCreatedConcurrently()
    {
        Kv2Server vault;
        VaultProvider provider(settingsFor(vault), m_random);
        const auto before = provider.read(app, {});
        QVERIFY(before.has_value() && !before->exists);
        vault.put(appPath, R"({"by":"another"})");
        const auto lost = provider.write(app, *before, SecretBytes::copyOf("{}"), {});
        QCOMPARE(lost.error().code, ErrorCode::Conflict);
        QCOMPARE(vault.content(appPath), R"({"by":"another"})"_ba);
    }

    void writeToDeletedSecretAddsNewVersion()
    {
        Kv2Server vault;
        vault.put(appPath, "{}");
        vault.put(appPath, "{}");
        vault.remove(appPath);
        VaultProvider provider(settingsFor(vault), m_random);
        const auto before = provider.read(app, {});
        QVERIFY(before.has_value() && !before->exists);
        QVERIFY(provider.write(app, *before, SecretBytes::copyOf(R"({"K":"v"})"), {}).has_value());
        QCOMPARE(vault.version(appPath), 3);
    }

    /// Version 1 would accept the new values in a place where no reader finds them.
    void readFromKvVersion1MountIsRejected()
    {
        Kv2Server vault;
        vault.makeVersion1("kv");
        VaultProvider provider(settingsFor(vault), m_random);
        const auto read = provider.read(app, {});
        QCOMPARE(read.error().code, ErrorCode::InvalidValue);
        QCOMPARE(read.error().message, u"The mount “kv” is not a KV version 2 engine."_s);
        // An older agent has written there.
        vault.put(appPath, R"({"options":{"cas":0},"data":{"K":"v"}})");
        QCOMPARE(provider.read(app, {}).error().message, read.error().message);
    }

    void deniedReadOnNonKvMountReportsWrongEngineType()
    {
        Kv2Server vault;
        vault.intercept([](const ScriptedRequest &request) -> std::optional<ScriptedResponse> {
            if (request.target.endsWith("/mounts/database"))
                return ScriptedResponse{
                    .body = R"({"data":{"type":"database","path":"database/","options":null}})"};
            if (request.target.startsWith("/v1/database/"))
                return ScriptedResponse{.status = 403};
            return std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        const auto read = provider.read(
            {.secretRef = u"creds/shop"_s, .config = {{u"kvMount"_s, u"database"_s}}}, {});
        QCOMPARE(read.error().message, u"The mount “database” is not a KV version 2 engine."_s);
    }

    void kvVersion1IsDetectedOnWriteIfMountLookupIsDenied()
    {
        Kv2Server vault;
        vault.makeVersion1("kv");
        vault.intercept([](const ScriptedRequest &request) {
            return request.target.contains("/sys/") ? std::optional(ScriptedResponse{.status = 403})
                                                    : std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        const auto before = provider.read(app, {});
        QVERIFY(before.has_value() && !before->exists);
        const auto written = provider.write(app, *before, SecretBytes::copyOf("{}"), {});
        QVERIFY2(!written && written.error().mayHaveWritten, "the values are stored now");
        QVERIFY2(written.error().message.contains("is not a KV version 2 engine"_L1),
                 qPrintable(written.error().message));
    }

    void requestPathCombinesJobOptionsAndSettings_data()
    {
        QTest::addColumn<QJsonObject>("config");
        QTest::addColumn<QByteArray>("path");
        QTest::newRow("settings") << QJsonObject() << "/v1/own/mount/data/own/prefix/a%20b"_ba;
        QTest::newRow("mount") << QJsonObject{{u"kvMount"_s, u"kv2"_s}}
                               << "/v1/kv2/data/own/prefix/a%20b"_ba;
        QTest::newRow("both") << QJsonObject{{u"kvMount"_s, u"kv2"_s}, {u"kvPrefix"_s, u"p"_s}}
                              << "/v1/kv2/data/own/prefix/p/a%20b"_ba;
    }

    void requestPathCombinesJobOptionsAndSettings()
    {
        QFETCH(QJsonObject, config);
        QFETCH(QByteArray, path);
        Kv2Server vault;
        VaultSettings settings = settingsFor(vault);
        // A trailing slash of the address must not cause a double slash in the path.
        settings.address.setPath(u"/"_s);
        settings.kvMount = u"own/mount"_s;
        settings.kvPrefix = u"own/prefix"_s;
        settings.nameSpace = u"team-a"_s;
        VaultProvider provider(std::move(settings), m_random);
        QVERIFY(provider.read({.secretRef = u"a b"_s, .config = config}, {}).has_value());
        const ScriptedRequest seen = vault.requests("/data/").at(0);
        QCOMPARE(seen.target, path);
        QCOMPARE(seen.header("x-vault-namespace"), "team-a"_ba);
        QCOMPARE(seen.header("x-vault-request"), "true"_ba);
    }

    void pathTraversalAndInvalidOptionsAreRejected_data()
    {
        QTest::addColumn<QString>("ref");
        QTest::addColumn<QJsonObject>("config");
        for (const char *ref :
             {"../x", "a/../b", "a//b", "/a", "a/", ".", "a%2fb", "a/..\\b", "a\\.", "a\nb"})
            QTest::addRow("%s", QByteArray(ref).toPercentEncoding().constData())
                << QString::fromLatin1(ref) << QJsonObject();
        QTest::newRow("mount") << u"a"_s << QJsonObject{{u"kvMount"_s, u"../sys"_s}};
        QTest::newRow("prefix") << u"a"_s << QJsonObject{{u"kvPrefix"_s, u".."_s}};
        QTest::newRow("an address") << u"a"_s << QJsonObject{{u"address"_s, u"http://x"_s}};
        QTest::newRow("a number") << u"a"_s << QJsonObject{{u"kvMount"_s, 1}};
    }

    void pathTraversalAndInvalidOptionsAreRejected()
    {
        QFETCH(QString, ref);
        QFETCH(QJsonObject, config);
        Kv2Server vault;
        VaultProvider provider(settingsFor(vault), m_random);
        const auto read = provider.read({.secretRef = ref, .config = config}, {});
        QCOMPARE(read.error().code, ErrorCode::InvalidValue);
        QVERIFY(vault.requests("/data/").empty());
    }

    void specialCharactersAreEncodedAndDecodingProxyIsDetected()
    {
        for (const auto &[name, sign] : {std::pair("no#1", "%23"), std::pair("why?", "%3F"),
                                         std::pair("back\\slash", "%5C")}) {
            Kv2Server vault;
            vault.put("kv/data/"_ba + name, R"({"K":"v"})");
            VaultProvider provider(settingsFor(vault), m_random);
            const Target target{.secretRef = QString::fromLatin1(name)};
            // The fake finds every mount, as Vault does behind a proxy that decodes paths.
            QVERIFY(
                provider.read(target, {}).error().message.contains(u"A proxy in front of Vault"_s));
            QVERIFY(vault.requests("/data/").empty());

            const QByteArray marked = "/mounts/kv"_ba + sign;
            vault.intercept([&](const ScriptedRequest &request) {
                return request.target.contains(marked)
                           ? std::optional(ScriptedResponse{.status = 403})
                           : std::nullopt;
            });
            QVERIFY(provider.read(target, {}).value().exists);
            QCOMPARE(vault.requests("/data/").at(0).target,
                     QByteArray("/v1/kv/data/" + QByteArray(name).toPercentEncoding()));
        }
    }

    void vaultErrorsMapToCodesWithoutLeakingSecrets_data()
    {
        QTest::addColumn<ScriptedResponse>("response");
        QTest::addColumn<ErrorCode>("code");
        const auto row = [](const char *name, const ScriptedResponse &response, ErrorCode code) {
            QTest::newRow(name) << response << code;
        };
        constexpr ErrorCode mayPass = ErrorCode::Unavailable;
        row("too busy", {.status = 429}, mayPass);
        row("cut", {.cut = true}, mayPass);
        row("no JSON", {.body = "<html>canary</html>"}, mayPass);
        row("no version", {.body = R"({"data":{"data":{"K":"canary"}}})"}, mayPass);
        // The standby redirects to a leader that is no longer running.
        row("a standby alone", {.status = 307, .headers = {{"Location", "http://127.0.0.1:1/"}}},
            mayPass);
        row("a standby that lags", {.status = 412}, mayPass);
        row("a mount that is upgraded",
            {.status = 400,
             .body =
                 R"({"errors":["Upgrading from non-versioned to versioned data. This backend )"
                 R"(will be unavailable for a brief period and will resume service shortly."]})"},
            mayPass);
        // Only the operator can fix these errors.
        row("sealed", {.status = 503, .body = R"({"errors":["Vault is sealed"]})"},
            ErrorCode::StoreDown);
        row("denied to all", {.status = 403, .body = R"({"errors":["canary denied"]})"},
            ErrorCode::StoreDown);
        row("moved", {.status = 301, .headers = {{"Location", "http://127.0.0.1:1/"}}},
            ErrorCode::Forbidden);
    }

    void vaultErrorsMapToCodesWithoutLeakingSecrets()
    {
        QFETCH(ScriptedResponse, response);
        QFETCH(ErrorCode, code);
        Kv2Server vault;
        vault.intercept([response](const ScriptedRequest &) { return std::optional(response); });
        VaultProvider provider(settingsFor(vault), m_random);
        const auto read = provider.read(app, {});
        QVERIFY(!read.has_value());
        QCOMPARE(read.error().code, code);
        QVERIFY2(!read.error().message.contains("canary"_L1), qPrintable(read.error().message));
        QVERIFY(!read.error().message.contains("hvs."_L1));
        QCOMPARE(read.error().message.contains("active node"_L1), response.status == 307);
    }

    /// The denial affects this job only, because other secrets are accessible.
    void policyDenialIsPermanentAndNamesCapability()
    {
        Kv2Server vault;
        vault.intercept([](const ScriptedRequest &request) {
            return request.target.contains("/data/")
                       ? std::optional(ScriptedResponse{.status = 403})
                       : std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        const auto read = provider.read(app, {});
        QCOMPARE(read.error().code, ErrorCode::Forbidden);
        QCOMPARE(read.error().message,
                 u"The agent's Vault policy needs the “read” capability on path “kv/data/%1”. If "
                 u"you use a namespace (HCP Vault always does), set SB_VAULT_NAMESPACE."_s.arg(
                     app.secretRef));
        for (const auto &[version, capability] :
             {std::pair(u"0"_s, u"create"_s), {u"3"_s, u"update"_s}}) {
            const auto written =
                provider.write(app, {.version = version}, SecretBytes::copyOf("{}"), {});
            QVERIFY(written.error().message.endsWith(
                u"“%1” capability on path “kv/data/%2”."_s.arg(capability, app.secretRef)));
        }
        QVERIFY(provider.probe({}).has_value());
    }

    void aBlockedSecondMountDoesNotPauseTheStore()
    {
        Kv2Server vault;
        vault.intercept([](const ScriptedRequest &request) -> std::optional<ScriptedResponse> {
            if (request.target.contains("/metadata"))
                return ScriptedResponse{.status = 404, .body = "default backend - 404"};
            return std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        const auto second = provider.list({.config = {{u"kvMount"_s, u"infra"_s}}}, {});
        QVERIFY(agent::isTrouble(second.error()) && !agent::isStoreTrouble(second.error()));
        QVERIFY(agent::isStoreTrouble(provider.list({}, {}).error()));
    }

    void folderPathAsMountIsRejectedWithHint()
    {
        Kv2Server vault;
        VaultProvider provider(settingsFor(vault), m_random);
        const QJsonObject config{{u"kvMount"_s, u"kv/team"_s}};
        const QString words = u"Vault has no mount named “kv/team”. Use the mount “kv” and put the "
                              u"rest of the path in kvPrefix."_s;
        QCOMPARE(provider.read({.secretRef = u"app"_s, .config = config}, {}).error().message,
                 words);
        QCOMPARE(provider.list({.config = config}, {}).error().message, words);
    }

    void kubernetesLoginTokenIsReusedUntilVaultRejectsIt()
    {
        Kv2Server vault;
        vault.put(appPath, "{}");
        vault.allowLogin("k8s", u"broker"_s, u"the.service.account"_s);
        QTemporaryFile jwt;
        QVERIFY(jwt.open());
        jwt.write("the.service.account\n");
        jwt.flush();
        VaultSettings settings;
        settings.address = vault.url();
        settings.login.kubernetesRole = u"broker"_s;
        settings.login.kubernetesMountPath = u"k8s"_s;
        settings.login.kubernetesTokenPath = jwt.fileName();
        VaultProvider provider(std::move(settings), m_random);
        QVERIFY(provider.read(app, {}).has_value());
        QVERIFY(provider.read(app, {}).has_value());
        QCOMPARE(vault.logins(), 1);
        vault.forgetLogins();
        const auto before = provider.read(app, {});
        QVERIFY(before.has_value());
        QCOMPARE(vault.logins(), 2);
        vault.forgetLogins();
        QVERIFY(provider.write(app, *before, SecretBytes::copyOf("{}"), {}).has_value());
        QCOMPARE(vault.logins(), 3);
    }

    void deniedReadRetriesLoginOnceThenFailsAsForbidden()
    {
        Kv2Server vault;
        vault.allowLogin("kubernetes", u"broker"_s, u"jwt"_s);
        vault.intercept([](const ScriptedRequest &request) {
            return request.target.contains("/data/")
                       ? std::optional(ScriptedResponse{.status = 403})
                       : std::nullopt;
        });
        QTemporaryFile jwt;
        QVERIFY(jwt.open());
        jwt.write("jwt");
        jwt.flush();
        VaultSettings settings;
        settings.address = vault.url();
        settings.login.kubernetesRole = u"broker"_s;
        settings.login.kubernetesTokenPath = jwt.fileName();
        VaultProvider provider(std::move(settings), m_random);
        QCOMPARE(provider.read(app, {}).error().code, ErrorCode::Forbidden);
        QCOMPARE(vault.logins(), 2);
    }

    void temporaryLoginFailureIsRetryable()
    {
        Kv2Server vault;
        vault.intercept(
            [](const ScriptedRequest &) { return std::optional(ScriptedResponse{.status = 503}); });
        QTemporaryFile jwt;
        QVERIFY(jwt.open());
        VaultSettings settings;
        settings.address = vault.url();
        settings.login.kubernetesRole = u"broker"_s;
        settings.login.kubernetesTokenPath = jwt.fileName();
        VaultProvider provider(std::move(settings), m_random);
        QCOMPARE(provider.read(app, {}).error().code, ErrorCode::Unavailable);
    }
};

QTEST_GUILESS_MAIN(TestVaultProvider)
#include "tst_vault_provider.moc"
