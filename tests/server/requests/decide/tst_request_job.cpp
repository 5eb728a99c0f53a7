// The payloads of jobs, member by member. Released agents and those of others read them.
#include "server/requests/decide/request_job.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

namespace {

const QUuid requestId(u"00000000-0000-4000-8000-000000000001"_s);
const QUuid otherId(u"00000000-0000-4000-8000-000000000002"_s);

QJsonObject objectOf(const char *json)
{
    return QJsonDocument::fromJson(json).object();
}

AccessRequest requestOf(RequestType type, const QStringList &keys)
{
    AccessRequest request;
    request.id = requestId;
    request.type = type;
    request.targetProviderType = u"file"_s;
    request.targetSecretRef = u"app/db"_s;
    request.targetKeys = keys;
    return request;
}

QByteArray textOf(const QJsonObject &payload)
{
    return QJsonDocument(payload).toJson(QJsonDocument::Compact);
}

QByteArray payloadOf(const AccessRequest &request, const JobInputs &inputs = {})
{
    return textOf(jobFor(request, inputs, otherId).payload);
}

/// Returns the members that all these payloads have, with `more`. A null removes a member.
QByteArray usualWith(const char *more)
{
    QJsonObject payload = objectOf(R"({"request_id": "00000000-0000-4000-8000-000000000001",
        "target_provider_type": "file", "target_provider_config": {}, "target_secret_ref": "app/db",
        "target_scope": {"project_id": "", "environment": ""}})");
    const QJsonObject changes = objectOf(more);
    for (const QString &name : changes.keys()) {
        if (changes.value(name).isNull())
            payload.remove(name);
        else
            payload.insert(name, changes.value(name));
    }
    return textOf(payload);
}

} // namespace

class TestRequestJob : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void readPayloadHasKeysButNoWraps()
    {
        QCOMPARE(payloadOf(requestOf(RequestType::Read, {})), usualWith(R"({"target_keys": []})"));
    }

    void readPayloadHasStoreMountAndEnvironment()
    {
        AccessRequest read = requestOf(RequestType::Read, {u"K"_s});
        read.targetProviderType = u"vault"_s;
        read.targetProviderConfig = objectOf(R"({"kvPrefix": "team"})");
        read.kvMount = u"kv"_s;
        read.clusterName = u"eu"_s;
        read.projectId = otherId;
        read.environment = u"prod"_s;
        QCOMPARE(payloadOf(read), usualWith(R"({"target_keys": ["K"], "cluster_name": "eu",
            "target_provider_type": "vault", "target_provider_config": {"kvMount": "kv", "kvPrefix": "team"},
            "target_scope": {"project_id": "00000000-0000-4000-8000-000000000002", "environment": "prod"}})"));
    }

    void patchPayloadListsSetGeneratedAndRemovedKeys()
    {
        AccessRequest patch = requestOf(RequestType::Patch, {u"K"_s, u"G"_s, u"R"_s});
        patch.generatedValues = objectOf(R"({"G": {"length": 9, "alphabet": "ab"}})");
        patch.removedKeys = QStringList{u"R"_s};
        QCOMPARE(payloadOf(patch, {.wraps = {{.id = otherId, .key = u"K"_s}}}),
                 usualWith(R"({"target_keys": ["K", "G", "R"], "remove": ["R"],
            "generate": {"G": {"length": 9, "alphabet": "ab"}},
            "wraps": [{"wrap_id": "00000000-0000-4000-8000-000000000002", "key_name": "K"}]})"));
    }

    void patchPayloadHasDueDate()
    {
        AccessRequest patch = requestOf(RequestType::Patch, {u"K"_s});
        patch.dueAt = core::Timestamp::fromSeconds(2'000'000'000);
        QCOMPARE(
            payloadOf(patch),
            usualWith(R"({"target_keys": ["K"], "wraps": [], "due_at": "2033-05-18T03:33:20Z"})"));
    }

    void undoPayloadHasVersionsBeforeAndAfterOriginalChange()
    {
        AccessRequest undo = requestOf(RequestType::Patch, {u"K"_s});
        undo.undoesId = otherId;
        undo.undone = objectOf(R"({"version_before": "", "version_after": "4",
            "requested_at": "2027-01-08T09:00:00Z", "executed_at": "2027-01-08T09:30:00.123456Z"})");
        QCOMPARE(payloadOf(undo),
                 usualWith(R"({"target_keys": ["K"], "wraps": [], "keep_newer": true,
            "undo": {"version_before": "", "version_after": "4",
                     "requested_at": "2027-01-08T09:00:00Z", "executed_at": "2027-01-08T09:30:00.123456Z"}})"));
        undo.overwriteNewer = true;
        QVERIFY(!payloadOf(undo).contains("keep_newer"));
    }

    void signedOrderPayloadOmitsSecretName()
    {
        AccessRequest ordered = requestOf(RequestType::Patch, {u"K"_s});
        ordered.order = u"secret-broker order 1\n"_s;
        ordered.signatures = QStringList{u"one"_s, u"two"_s};
        ordered.orderAgentId = otherId;
        QCOMPARE(payloadOf(ordered), usualWith(R"({"target_keys": ["K"], "wraps": [],
            "target_secret_ref": null, "order": "secret-broker order 1\n", "signatures": ["one", "two"]})"));
    }
};

QTEST_APPLESS_MAIN(TestRequestJob)
#include "tst_request_job.moc"
