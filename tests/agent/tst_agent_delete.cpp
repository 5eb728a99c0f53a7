// sb-agent as a process deletes only the version that a job names, and brings back only that one.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/aws_secrets_server.h"
#include "tests/support/fakes/azure_vault_server.h"
#include "tests/support/fakes/google_secrets_server.h"
#include "tests/support/fakes/kv2_server.h"

#include <atomic>
#include <csignal>

#include <QDateTime>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

const QString name = u"old"_s;
const QByteArray vaultPath = "kv/data/old";
const QByteArray first = R"({"K":"first"})";
const QByteArray second = R"({"K":"second"})";
const QJsonObject absent{{u"exists"_s, false}};

/// What happens to a call that deletes or restores.
enum class Fault { None, Denied, CutBefore, CutAfter };

/// One secret in a store of any type that can delete, and an agent for it.
struct Scene
{
    explicit Scene(QString providerType) : type(std::move(providerType))
    {
        std::map<QString, QString> settings;
        if (type == "vault"_L1)
            settings = connectVault();
        else if (type == "aws-sm"_L1)
            settings = connectAws();
        else if (type == "azure-kv"_L1)
            settings = connectAzure();
        if (type != "file"_L1)
            fixture.variables.erase(u"SB_FILE_ROOT"_s);
        fixture.variables.merge(settings);
        version = put(first);
    }

    Fault faultIf(bool isChange)
    {
        const std::scoped_lock lock(mutex);
        changes += isChange ? 1 : 0;
        return isChange && atChange ? std::exchange(atChange, {})() : Fault::None;
    }

    /// Decides about the next call that deletes or restores.
    void once(std::function<Fault()> decide)
    {
        const std::scoped_lock lock(mutex);
        atChange = std::move(decide);
    }

    std::map<QString, QString> connectVault()
    {
        vault.useClock(
            [this] { return "2026-05-30T10:11:12." + QByteArray::number(++ticks) + "Z"; });
        vault.intercept([this](const ScriptedRequest &call) -> std::optional<ScriptedResponse> {
            const Fault fault = faultIf(call.target.contains("delete/"));
            isResponseLost = fault == Fault::CutAfter;
            // The agent asks again before it believes a denial.
            if (fault == Fault::Denied)
                once([] { return Fault::Denied; });
            if (fault == Fault::Denied || fault == Fault::CutBefore)
                return ScriptedResponse{.status = 403, .cut = fault == Fault::CutBefore};
            return std::nullopt;
        });
        vault.loseResponses([this] { return isResponseLost; });
        return {{u"SB_VAULT_ADDR"_s, vault.url().toString()},
                {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(vault.token())}};
    }

    std::map<QString, QString> connectAws()
    {
        aws.intercept([this](const QByteArray &call) -> std::optional<AwsFault> {
            const Fault fault = faultIf(call == "DeleteSecret" || call == "RestoreSecret");
            if (fault == Fault::None)
                return std::nullopt;
            if (fault == Fault::Denied)
                return AwsFault{.type = "AccessDeniedException"};
            return AwsFault{.kind = fault == Fault::CutAfter ? AwsFault::Kind::CutAfter
                                                             : AwsFault::Kind::CutBefore};
        });
        return {{u"SB_AWS_REGION"_s, u"eu-central-1"_s},
                {u"SB_AWS_ENDPOINT"_s, aws.url().toString()},
                {u"AWS_ACCESS_KEY_ID"_s, AwsSecretsServer::accessKey()},
                {u"AWS_SECRET_ACCESS_KEY"_s, u"a secret"_s},
                {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}};
    }

    std::map<QString, QString> connectAzure()
    {
        azure.setLag(4);
        azure.intercept([this](const QByteArray &call) -> std::optional<AzureFault> {
            const Fault fault = faultIf(call == "delete" || call == "recover");
            if (fault == Fault::None)
                return std::nullopt;
            if (fault == Fault::Denied)
                return AzureFault{.code = u"ForbiddenByRbac"_s};
            return AzureFault{.kind = fault == Fault::CutAfter ? AzureFault::Kind::CutAfter
                                                               : AzureFault::Kind::CutBefore};
        });
        return azure.settings();
    }

    /// Writes like another client, and returns the version.
    QString put(const QByteArray &content)
    {
        if (type == "vault"_L1) {
            vault.put(vaultPath, content);
            return QString::number(vault.version(vaultPath));
        }
        if (type == "aws-sm"_L1) {
            aws.put(name, content);
            return aws.versionWith(name, u"AWSCURRENT"_s);
        }
        if (type == "azure-kv"_L1)
            return azure.put(name, content);
        fixture.writeSecret(name, content);
        QFile file(fixture.pathOf(name));
        const QDateTime time = QDateTime::fromSecsSinceEpoch(1'700'000'000 + ++ticks);
        if (!file.open(QIODevice::ReadOnly) || !file.setFileTime(time, QFile::FileModificationTime))
            qFatal("cannot date the secret");
        return QString::number(time.toSecsSinceEpoch() * 1'000'000'000);
    }

    /// Deletes like another client, so that the store keeps the secret if it can.
    void removeOutside()
    {
        if (type == "vault"_L1)
            vault.remove(vaultPath);
        else if (type == "aws-sm"_L1)
            aws.markDeleted(name);
        else if (type == "azure-kv"_L1)
            azure.remove(name);
        else
            QFile::remove(fixture.pathOf(name));
    }

    /// Leaves nothing of the secret in the store.
    void destroy()
    {
        vault.removeMetadata(vaultPath);
        aws.destroy(name);
        azure.purge(name);
        QDir root(fixture.root.path());
        for (const QString &file : root.entryList({u".deleted-*"_s}, QDir::Files | QDir::Hidden))
            root.remove(file);
    }

    QString createAgain(const QByteArray &content)
    {
        if (type == "aws-sm"_L1 || type == "azure-kv"_L1)
            destroy();
        return put(content);
    }

    /// Returns what an application reads.
    [[nodiscard]] QByteArray live() const
    {
        if (type == "vault"_L1)
            return vault.content(vaultPath);
        if (type == "aws-sm"_L1)
            return aws.isDeleted(name) ? QByteArray() : aws.content(name);
        return type == "file"_L1 ? fixture.secret(name) : azure.content(name);
    }

    QUuid add(const QString &member, const QJsonObject &named, QJsonObject payload = {})
    {
        payload.insert(u"target_provider_type"_s, type);
        payload.insert(u"target_provider_config"_s, QJsonObject());
        payload.insert(u"target_secret_ref"_s, name);
        payload.insert(member, named);
        const QUuid job = fixture.plane.addJob(u"patch"_s, payload);
        if (member == "delete"_L1)
            deleteRequest = fixture.plane.requestOf(job).toString(QUuid::WithoutBraces);
        return job;
    }

    QUuid addDelete() { return add(u"delete"_s, {{u"version"_s, version}}); }

    QUuid addRestore()
    {
        return add(u"restore"_s, {{u"version"_s, version}, {u"request_id"_s, deleteRequest}});
    }

    void start()
    {
        fixture.start();
        pid = static_cast<pid_t>(fixture.agent->pid());
    }

    JobEnd endOf(const QUuid &job)
    {
        if (!fixture.agent)
            start();
        return fixture.endOf(job);
    }

    /// Runs `step` when the agent next makes this call to the server. If `step` returns false, the
    /// call does not arrive.
    void atServerCall(const QByteArray &verb, std::function<bool()> step)
    {
        fixture.plane.intercept([verb,
                                 step = std::move(step)](const ScriptedRequest &call) mutable {
            const bool arrives = !call.target.endsWith(verb) || !step || std::exchange(step, {})();
            return arrives ? std::nullopt : std::optional(ScriptedResponse{.cut = true});
        });
    }

    void kill() const { ::kill(pid, SIGKILL); }

    /// Waits for the kill. The next `endOf` starts another agent, which gets a new claim.
    [[nodiscard]] bool isKilled()
    {
        const bool hasEnded = fixture.agent->exitCode() == -1 && ::kill(pid, 0) != 0;
        fixture.agent.reset();
        fixture.plane.lapse();
        return hasEnded;
    }

    const QString type;
    QString version;
    QString deleteRequest = QUuid::createUuid().toString(QUuid::WithoutBraces);
    std::atomic<pid_t> pid = 0;
    std::atomic<int> ticks = 100;
    /// Calls that delete or restore. Files count none.
    std::atomic<int> changes = 0;
    bool isResponseLost = false;
    std::recursive_mutex mutex;
    std::function<Fault()> atChange;
    Kv2Server vault;
    AwsSecretsServer aws;
    AzureVaultServer azure;
    AgentFixture fixture;
};

void addTypes(const QStringList &types = {u"vault"_s, u"file"_s, u"aws-sm"_s, u"azure-kv"_s})
{
    QTest::addColumn<QString>("type");
    for (const QString &type : types)
        QTest::newRow(qPrintable(type)) << type;
}

#define VERIFY_SUCCESS(ending)                                                                     \
    do {                                                                                           \
        const JobEnd &verified = ending;                                                           \
        QVERIFY2(verified.status == "succeeded"_L1, qPrintable(verified.error));                   \
    } while (false)

bool failsWith(const JobEnd &end, const QString &words)
{
    const bool isSo = end.status == "failed"_L1 && end.error.contains(words);
    if (!isSo)
        qWarning() << end.status << end.error;
    return isSo;
}

} // namespace

class TestAgentDelete : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void deletedSecretCanBeRestored_data() { addTypes(); }

    void deletedSecretCanBeRestored()
    {
        QFETCH(QString, type);
        Scene scene(type);
        const QUuid job = scene.addDelete();
        const JobEnd deleted = scene.endOf(job);
        VERIFY_SUCCESS(deleted);
        QCOMPARE(scene.live(), "");
        QCOMPARE(deleted.versionBefore, scene.version);
        QCOMPARE(deleted.versionAfter + deleted.note, u""_s);
        QCOMPARE(deleted.secret, absent);
        QCOMPARE(deleted.secretBefore[u"keys"].toArray(), QJsonArray{u"K"_s});
        QCOMPARE(scene.fixture.plane.recordOf(job).value().value(u"version").toString(),
                 scene.version);

        const JobEnd read = scene.endOf(scene.fixture.plane.addRead(type, name, {}));
        QVERIFY(failsWith(read, u"does not exist"_s));
        QCOMPARE(read.secret, absent);

        QJsonObject named{{u"version"_s, scene.version}, {u"request_id"_s, scene.deleteRequest}};
        named.insert(u"version_created_at"_s, deleted.secretBefore[u"version_created_at"]);
        const JobEnd restored = scene.endOf(scene.add(u"restore"_s, named));
        VERIFY_SUCCESS(restored);
        QCOMPARE(scene.live(), first);
        QCOMPARE(restored.versionAfter, scene.version);
        QCOMPARE(restored.versionBefore + restored.note, u""_s);
        QCOMPARE(restored.secretBefore, absent);
        // Restoring a file renames it, which updates its change time.
        QJsonObject expected = deleted.secretBefore;
        if (type == "file"_L1)
            expected.insert(u"updated_at_source"_s, restored.secret[u"updated_at_source"]);
        QCOMPARE(restored.secret, expected);
        QCOMPARE(scene.changes.load(), type == "file"_L1 ? 0 : 2);
    }

    void aChangedOrMissingSecretIsNotDeleted_data() { addTypes(); }

    void aChangedOrMissingSecretIsNotDeleted()
    {
        QFETCH(QString, type);
        Scene scene(type);
        const QString later = scene.put(second);
        const JobEnd changed = scene.endOf(scene.addDelete());
        QVERIFY(failsWith(changed, u"has changed since the request"_s) && changed.wroteNothing);
        QCOMPARE(changed.secret[u"version"].toString(), later);
        QCOMPARE(scene.live(), second);

        scene.version = later;
        scene.removeOutside();
        const JobEnd gone = scene.endOf(scene.addDelete());
        QVERIFY(failsWith(gone, u"does not exist"_s) && gone.wroteNothing);
        QCOMPARE(gone.secret, absent);
        QCOMPARE(scene.fixture.plane.count("/write"), 0);
    }

    void deleteFailsIfSecretChangesAfterRead_data() { addTypes(); }

    void deleteFailsIfSecretChangesAfterRead()
    {
        QFETCH(QString, type);
        Scene scene(type);
        scene.atServerCall("/write", [&] { return !scene.put(second).isEmpty(); });
        const JobEnd end = scene.endOf(scene.addDelete());
        QCOMPARE(end.status, u"failed"_s);
        QCOMPARE(scene.live(), second);
        QVERIFY(end.wroteNothing);
    }

    void writeRacingWithDeleteIsReportedAndRestorable_data()
    {
        addTypes({u"aws-sm"_s, u"azure-kv"_s});
    }

    void writeRacingWithDeleteIsReportedAndRestorable()
    {
        QFETCH(QString, type);
        Scene scene(type);
        scene.once([&] { return scene.put(second).isEmpty() ? Fault::Denied : Fault::None; });
        const JobEnd deleted = scene.endOf(scene.addDelete());
        VERIFY_SUCCESS(deleted);
        QVERIFY(deleted.versionBefore != scene.version);
        QCOMPARE(deleted.secretBefore[u"version"].toString(), deleted.versionBefore);
        QVERIFY(!deleted.secretBefore.contains(u"keys"));
        QVERIFY(failsWith(scene.endOf(scene.addRestore()), u"is not the one"_s));
        scene.version = deleted.versionBefore;
        VERIFY_SUCCESS(scene.endOf(scene.addRestore()));
        QCOMPARE(scene.live(), second);
    }

    void restoreFailsIfSecretWasRecreatedOrDestroyed_data() { addTypes(); }

    void restoreFailsIfSecretWasRecreatedOrDestroyed()
    {
        QFETCH(QString, type);
        Scene scene(type);
        VERIFY_SUCCESS(scene.endOf(scene.addDelete()));
        scene.createAgain(second);
        const JobEnd taken = scene.endOf(scene.addRestore());
        QVERIFY(failsWith(taken, u"A different secret now has this name"_s) && taken.wroteNothing);
        QCOMPARE(scene.live(), second);

        // A file's own renamed copy is still there.
        scene.removeOutside();
        if (type != "file"_L1)
            QVERIFY(failsWith(scene.endOf(scene.addRestore()), u"is not the one"_s));
        scene.destroy();
        const JobEnd lost = scene.endOf(scene.addRestore());
        QVERIFY(failsWith(lost, u"is no longer available"_s) && lost.wroteNothing);
        QCOMPARE(scene.live(), "");
    }

    void restoringExistingSecretIsNoOp_data() { addTypes(); }

    void restoringExistingSecretIsNoOp()
    {
        QFETCH(QString, type);
        Scene scene(type);
        const JobEnd end = scene.endOf(scene.addRestore());
        VERIFY_SUCCESS(end);
        QVERIFY(end.note.contains(u"made no changes"));
        QCOMPARE(end.secretBefore, end.secret);
        QCOMPARE(scene.fixture.plane.count("/write"), 0);
    }

    void missingPermissionIsNamedInError_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("toDelete");
        QTest::addColumn<QString>("toRestore");
        QTest::newRow("vault") << u"vault"_s << u"“update” capability on path “kv/delete/old”"_s
                               << u"“update” capability on path “kv/undelete/old”"_s;
        QTest::newRow("aws-sm") << u"aws-sm"_s << u"secretsmanager:DeleteSecret"_s
                                << u"secretsmanager:RestoreSecret"_s;
        QTest::newRow("azure-kv") << u"azure-kv"_s << u"permission to delete"_s
                                  << u"permission to recover"_s;
    }

    void missingPermissionIsNamedInError()
    {
        QFETCH(QString, type);
        QFETCH(QString, toDelete);
        QFETCH(QString, toRestore);
        Scene scene(type);
        scene.once([] { return Fault::Denied; });
        const JobEnd kept = scene.endOf(scene.addDelete());
        QVERIFY(failsWith(kept, toDelete) && kept.wroteNothing);
        QCOMPARE(scene.live(), first);
        scene.removeOutside();
        scene.once([] { return Fault::Denied; });
        const JobEnd gone = scene.endOf(scene.addRestore());
        QVERIFY(failsWith(gone, toRestore) && gone.wroteNothing);
    }

    void deleteAndRestoreSucceedDespiteDroppedConnections_data()
    {
        addTypes({u"vault"_s, u"aws-sm"_s, u"azure-kv"_s});
    }

    void deleteAndRestoreSucceedDespiteDroppedConnections()
    {
        QFETCH(QString, type);
        Scene scene(type);
        for (const Fault fault : {Fault::CutBefore, Fault::CutAfter}) {
            scene.once([fault] { return fault; });
            VERIFY_SUCCESS(scene.endOf(scene.addDelete()));
            QCOMPARE(scene.live(), "");
            scene.once([fault] { return fault; });
            const JobEnd restored = scene.endOf(scene.addRestore());
            VERIFY_SUCCESS(restored);
            QCOMPARE(restored.secretBefore, absent);
            QCOMPARE(scene.live(), first);
        }
    }

    void interruptedDeleteIsNotRetriedIfSecretChanged_data()
    {
        addTypes({u"vault"_s, u"aws-sm"_s, u"azure-kv"_s});
    }

    void interruptedDeleteIsNotRetriedIfSecretChanged()
    {
        QFETCH(QString, type);
        Scene scene(type);
        scene.once([&] { return scene.put(second).isEmpty() ? Fault::None : Fault::CutBefore; });
        const JobEnd end = scene.endOf(scene.addDelete());
        QVERIFY(failsWith(end, u"left that secret untouched"_s) && !end.wroteNothing);
        QCOMPARE(scene.live(), second);
    }

    void aKilledJobIsFinishedByTheNextClaim_data() { addTypes(); }

    void aKilledJobIsFinishedByTheNextClaim()
    {
        QFETCH(QString, type);
        Scene scene(type);
        const auto atServer = [&](const QByteArray &verb, bool arrives) {
            scene.atServerCall(verb, [&scene, arrives] {
                scene.kill();
                return arrives;
            });
        };
        const auto atStore = [&](Fault fault) {
            scene.once([&scene, fault] {
                scene.kill();
                return fault;
            });
        };
        std::vector<std::function<void()>> kills{[&] { atServer("/write", false); },
                                                 [&] { atServer("/write", true); },
                                                 [&] { atServer("/complete", false); }};
        if (type != "file"_L1) {
            kills.emplace_back([&] { atStore(Fault::CutBefore); });
            kills.emplace_back([&] { atStore(Fault::CutAfter); });
        }
        scene.start();
        for (const auto &armKill : kills) {
            for (const bool isDelete : {true, false}) {
                armKill();
                const QUuid job = isDelete ? scene.addDelete() : scene.addRestore();
                QVERIFY(scene.isKilled());
                const JobEnd end = scene.endOf(job);
                VERIFY_SUCCESS(end);
                QCOMPARE(scene.live(), isDelete ? QByteArray() : first);
                QCOMPARE(end.versionBefore + end.versionAfter + end.note, scene.version);
                QCOMPARE(end.secretBefore[u"exists"].toBool(), isDelete);
                QCOMPARE(end.secret[u"exists"].toBool(), !isDelete);
            }
        }
    }

    void reclaimedJobDoesNotTouchRecreatedSecret_data() { addTypes(); }

    void reclaimedJobDoesNotTouchRecreatedSecret()
    {
        QFETCH(QString, type);
        Scene scene(type);
        scene.start();
        scene.atServerCall("/complete", [&] {
            scene.kill();
            return false;
        });
        const QUuid job = scene.addDelete();
        QVERIFY(scene.isKilled());
        scene.createAgain(second);
        const QUuid restore = scene.addRestore();
        scene.fixture.plane.setRecord(restore, {{u"version"_s, scene.version}});
        const JobEnd end = scene.endOf(job);
        QVERIFY(failsWith(end, u"left that secret untouched"_s) && !end.wroteNothing);
        QVERIFY(failsWith(scene.endOf(restore), u"A different secret now has this name"_s));
        QCOMPARE(scene.live(), second);
    }

    void reclaimedJobFailsIfSomeoneElseDeletedSecret_data() { addTypes({u"vault"_s, u"file"_s}); }

    void reclaimedJobFailsIfSomeoneElseDeletedSecret()
    {
        QFETCH(QString, type);
        Scene scene(type);
        const QUuid job = scene.addDelete();
        scene.fixture.plane.setRecord(job, {{u"version"_s, scene.version}});
        scene.put(second);
        scene.removeOutside();
        const JobEnd end = scene.endOf(job);
        QVERIFY(failsWith(end, u"Someone else may have deleted"_s) && !end.wroteNothing);
    }

    void secretIsNotDeletedIfServerRejectsWrite_data() { addTypes(); }

    void secretIsNotDeletedIfServerRejectsWrite()
    {
        QFETCH(QString, type);
        Scene scene(type);
        scene.fixture.plane.intercept([](const ScriptedRequest &call) {
            const ScriptedResponse refusal{.status = 409,
                                           .body = R"({"error":"wrong_state","message":"No."})"};
            return call.target.endsWith("/write") ? std::optional(refusal) : std::nullopt;
        });
        const JobEnd end = scene.endOf(scene.addDelete());
        QVERIFY(failsWith(end, u"No."_s) && end.wroteNothing);
        QCOMPARE(scene.live(), first);
    }

    void recreatedVaultSecretWithSameVersionNumberIsRejected()
    {
        Scene scene(u"vault"_s);
        const QJsonObject named{{u"version"_s, u"1"_s},
                                {u"version_created_at"_s, u"2026-05-30T10:11:12.101Z"_s},
                                {u"request_id"_s, scene.deleteRequest}};
        scene.destroy();
        QCOMPARE(scene.put(second), u"1"_s);
        QVERIFY(failsWith(scene.endOf(scene.add(u"delete"_s, named)),
                          u"written at a different time"_s));
        QVERIFY(failsWith(scene.endOf(scene.add(u"restore"_s, named)),
                          u"written at a different time"_s));
        scene.removeOutside();
        QVERIFY(failsWith(scene.endOf(scene.add(u"restore"_s, named)),
                          u"written at a different time"_s));
        QCOMPARE(scene.changes.load(), 0);
    }

    void replicatedAndManagedAwsSecretsAreNotDeleted()
    {
        Scene scene(u"aws-sm"_s);
        scene.aws.setPrimaryRegion(name, u"eu-central-1"_s);
        scene.aws.addReplica(name, u"us-east-1"_s);
        QVERIFY(failsWith(scene.endOf(scene.addDelete()), u"has replicas"_s));
        scene.aws.addReplica(name, {});
        scene.aws.setPrimaryRegion(name, u"us-east-1"_s);
        QVERIFY(failsWith(scene.endOf(scene.addDelete()), u"is a replica"_s));
        scene.aws.setPrimaryRegion(name, {});
        scene.aws.setOwner(name, u"rds"_s);
        const JobEnd end = scene.endOf(scene.addDelete());
        QVERIFY(failsWith(end, u"managed by the AWS service “rds”"_s) && end.wroteNothing);
        QCOMPARE(scene.changes.load(), 0);
    }

    void azureSecretIsDeletedOnlyIfRecoverable()
    {
        Scene scene(u"azure-kv"_s);
        const auto put = [&](const QJsonObject &attributes, bool isManaged = false) {
            scene.destroy();
            scene.version = scene.azure.put(
                name, first, {{u"attributes"_s, attributes}, {u"managed"_s, isManaged}});
        };
        put({{u"recoveryLevel"_s, u"Purgeable"_s}});
        const JobEnd end = scene.endOf(scene.addDelete());
        QVERIFY(failsWith(end, u"soft-delete"_s) && end.wroteNothing);
        put({}, true);
        QVERIFY(failsWith(scene.endOf(scene.addDelete()), u"certificate"_s));
        QCOMPARE(scene.changes.load(), 0);
        // People often disable a secret before they retire it.
        put({{u"enabled"_s, false}});
        VERIFY_SUCCESS(scene.endOf(scene.addDelete()));
        VERIFY_SUCCESS(scene.endOf(scene.addRestore()));
        QCOMPARE(scene.live(), first);
    }

    void patchOfDeletedSecretFailsAndSuggestsUndo_data() { addTypes({u"aws-sm"_s, u"azure-kv"_s}); }

    void patchOfDeletedSecretFailsAndSuggestsUndo()
    {
        QFETCH(QString, type);
        Scene scene(type);
        VERIFY_SUCCESS(scene.endOf(scene.addDelete()));
        const JobEnd end = scene.endOf(
            scene.fixture.plane.addPatch(type, name, {{.key = u"K"_s, .value = "new"}}));
        QVERIFY(failsWith(end, u"Undo the request"_s) && end.wroteNothing);
        QCOMPARE(scene.live(), "");
    }

    void deleteIsRejectedForGoogleSecrets()
    {
        GoogleSecretsServer google;
        google.put(name, first);
        AgentFixture fixture;
        fixture.variables.merge(google.settings());
        fixture.start();
        const JobEnd end = fixture.endOf(
            fixture.plane.addJob(u"patch"_s, {{u"target_provider_type"_s, u"gcp-sm"_s},
                                              {u"target_secret_ref"_s, name},
                                              {u"delete"_s, QJsonObject{{u"version"_s, u"1"_s}}}}));
        QVERIFY(failsWith(end, u"this type of store because they cannot be restored"_s) &&
                end.wroteNothing);
        QCOMPARE(google.content(name), first);
    }

    void invalidJobFailsWithoutChangingSecret()
    {
        Scene scene(u"file"_s);
        const QJsonObject named{{u"version"_s, scene.version}};
        for (const QUuid &job :
             {scene.add(u"delete"_s, {{u"version"_s, u""_s}}), scene.add(u"restore"_s, named),
              scene.add(u"delete"_s, named, {{u"restore"_s, named}}),
              scene.add(u"delete"_s, named, {{u"target_keys"_s, QJsonArray{u"K"_s}}})})
            QVERIFY(failsWith(scene.endOf(job), u"The job is not valid"_s));
        QCOMPARE(scene.live(), first);
    }

    void restoreSuggestsManualRenameIfFileTimeChanged()
    {
        Scene scene(u"file"_s);
        VERIFY_SUCCESS(scene.endOf(scene.addDelete()));
        const QString deleted = u".deleted-"_s + scene.deleteRequest;
        QFile file(scene.fixture.root.filePath(deleted));
        QVERIFY(file.open(QIODevice::ReadOnly) &&
                file.setFileTime(QDateTime::fromSecsSinceEpoch(1), QFile::FileModificationTime));
        QVERIFY(failsWith(scene.endOf(scene.addRestore()), deleted + u"” to “old.json”"_s));
    }

    void agentWithLockFileDoesNotAdvertiseOrRunDeleteJobs()
    {
        Scene scene(u"file"_s);
        const auto announces = [&] {
            const auto calls = scene.fixture.plane.server().requests();
            const auto claim = std::find_if(calls.rbegin(), calls.rend(), [](const auto &call) {
                return call.target.endsWith("/claim");
            });
            return claim != calls.rend() && claim->body.contains("\"delete\"");
        };
        VERIFY_SUCCESS(scene.endOf(scene.addDelete()));
        QVERIFY(announces());
        scene.fixture.agent.reset();
        const QTemporaryDir folder;
        QFile lock(folder.filePath(u"lock.yaml"_s));
        QVERIFY(lock.open(QIODevice::WriteOnly) && lock.setPermissions(QFile::ReadOwner));
        lock.write("places: [{provider_type: file, unsigned: [patch, read]}]\n");
        lock.close();
        scene.fixture.agent = std::make_unique<AgentProcess>(
            scene.fixture.variables, QStringList{u"--lock"_s, lock.fileName()});
        QVERIFY(failsWith(scene.endOf(scene.addRestore()), u"with a lock file"_s));
        QCOMPARE(scene.live(), "");
        scene.version = scene.put(second);
        QVERIFY(failsWith(scene.endOf(scene.addDelete()), u"with a lock file"_s));
        QCOMPARE(scene.live(), second);
        QVERIFY(!announces());
    }
};

QTEST_GUILESS_MAIN(TestAgentDelete)
#include "tst_agent_delete.moc"
