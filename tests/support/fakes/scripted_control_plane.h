// A scripted server for tests of sb-agent. It implements the agent routes of
// docs/agent-protocol.md: it hands out jobs, encrypts values for the agent's key and decrypts
// posted ones. It records the agent's reports.
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/crypto/sealed_envelope.h"
#include "tests/support/fakes/scripted_http_server.h"

#include <map>
#include <optional>

#include <QJsonObject>
#include <QStringList>
#include <QUuid>

namespace sb::test {

/// One value of a patch, as the server sends it to the agent.
struct ScriptedWrap
{
    QString key = {};
    QByteArray value = {};
    /// Sent instead of a new envelope.
    std::optional<crypto::SealedEnvelope> sealed = {};
    /// Sent instead of the correct hash.
    QByteArray contentHash = {};
    /// Sends the value unencrypted, with or without an envelope.
    bool isPlain = false;
    bool isSealed = true;
    /// The type in the job's payload. Empty for none.
    QString type = {};
};

struct JobEnd
{
    QString status = {};
    QString error = {};
    QString note = {};
    QString versionBefore = {};
    QString versionAfter = {};
    bool wroteNothing = false;
    /// Empty if the agent has sent none.
    QJsonObject secretBefore = {};
    QJsonObject secret = {};
};

class ScriptedControlPlane
{
public:
    ScriptedControlPlane();

    [[nodiscard]] QUrl url() const { return m_server->url(); }

    [[nodiscard]] const QUuid &agentId() const { return m_agentId; }

    [[nodiscard]] QByteArray agentSecret() const
    {
        return "s3cret-of-the-agent-as-it-is-minted-by-test";
    }

    /// Adds a job to the queue and returns its id.
    QUuid addPatch(const QString &provider, const QString &ref, std::vector<ScriptedWrap> wraps,
                   const QJsonObject &config = {});
    QUuid addRead(const QString &provider, const QString &ref, const QStringList &keys);
    QUuid addJob(const QString &type, const QJsonObject &payload);
    void addToPayload(const QUuid &job, const QString &member, const QJsonValue &value);

    [[nodiscard]] QUuid requestOf(const QUuid &job) const;
    /// Returns nullopt until the agent has completed the job.
    [[nodiscard]] std::optional<JobEnd> endOf(const QUuid &job) const;
    [[nodiscard]] std::map<QString, QByteArray> postedFor(const QUuid &job) const;
    /// Returns all discovery reports, oldest first.
    [[nodiscard]] std::vector<QJsonObject> reports() const;
    [[nodiscard]] bool isClaimed(const QUuid &job) const;
    /// Returns the number of calls with a path that ends in `suffix`.
    [[nodiscard]] int count(QByteArrayView suffix) const;
    /// Gives the claim to another agent.
    void takeAway(const QUuid &job);
    /// Ends all connections and claims, as if the leases had lapsed. The jobs return to the queue.
    void lapse();
    /// Returns what the agent has recorded for the job before a write that is not settled.
    [[nodiscard]] std::optional<QJsonObject> recordOf(const QUuid &job) const;
    /// Sets what an earlier claim has recorded for the job.
    void setRecord(const QUuid &job, const QJsonObject &write);
    void setLease(std::chrono::milliseconds lease);
    void setValuesPerResponse(qsizetype count);
    /// Hands out every job, even for a store that the agent lacks or has paused.
    void ignoreClaimFilters();
    /// Returns the store error of each released job.
    [[nodiscard]] QStringList storeTroubles() const;
    /// Runs before everything else. Its answer, if any, is sent instead of the normal one.
    void intercept(std::function<std::optional<ScriptedResponse>(const ScriptedRequest &)> before);

    [[nodiscard]] ScriptedHttpServer &server() { return *m_server; }

private:
    struct Job
    {
        QUuid id = {};
        QString type = {};
        QJsonObject payload = {};
        QUuid requestId = {};
        QUuid claimId = {};
        QByteArray dataKey = {};
        std::optional<JobEnd> end = {};
        std::optional<QJsonObject> write = {};
        std::map<QString, QByteArray> posted = {};
    };

    ScriptedResponse respond(const ScriptedRequest &request);
    ScriptedResponse claim(const QJsonObject &filter);
    QJsonObject handOut(Job &job, const QJsonObject &filter);
    ScriptedResponse ofJob(const ScriptedRequest &request, Job &job, const QByteArray &verb);
    ScriptedResponse values(const Job &job, qsizetype offset) const;
    /// Returns false if a value can't be decrypted.
    static bool takeValues(Job &job, const QJsonObject &body);

    const QUuid m_agentId = QUuid::createUuid();
    mutable std::mutex m_mutex;
    std::function<std::optional<ScriptedResponse>(const ScriptedRequest &)> m_before;
    QByteArray m_agentKey;
    std::chrono::milliseconds m_lease = std::chrono::minutes(2);
    std::map<QUuid, Job> m_jobs;
    std::vector<QUuid> m_queue;
    bool m_ignoresClaimFilters = false;
    QStringList m_storeTroubles;
    std::vector<QJsonObject> m_reports;
    std::map<QUuid, ScriptedWrap> m_wraps;
    qsizetype m_valuesPerResponse = 1000;
    /// Destroyed first because it is the last member. No request can then use destroyed data.
    std::unique_ptr<ScriptedHttpServer> m_server;
};

} // namespace sb::test
