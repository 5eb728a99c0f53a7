// Simulates the server's side of the agent protocol (docs/agent-protocol.md) for one agent under
// test. Hands out jobs, injects faults and records the agent's actions and protocol errors.
#pragma once

#include "cli/conformance/http_listener.h"
#include "shared/core/secret_bytes.h"

#include <map>
#include <optional>

#include <QSet>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::cli::conformance {

/// Fault in the answer to the fetch of a value. Busy means that the first fetches get a 503.
enum class Trick { None, WrongHash, Damaged, InTheClear, ClaimLost, Busy };

struct GivenValue
{
    QString key = {};
    QByteArray value = {};
    Trick trick = Trick::None;
};

/// One job, and what the agent did with it.
struct Job
{
    QUuid id = {};
    QString type = {};
    QJsonObject payload = {};
    QUuid requestId = {};
    QUuid claimId = {};
    bool isClaimed = false;
    /// The agent received the answer that another agent has the claim.
    bool isLost = false;
    /// The server rejects the record of the version, as after the end of the claim.
    bool refusesWrite = false;
    /// Sent with the claim, as if an earlier claim had recorded it.
    std::optional<QString> earlierVersion = {};
    /// What the agent recorded before it wrote.
    std::optional<QString> recordedVersion = {};
    /// The agent reported that no write took effect.
    bool wroteNothing = false;
    QString versionAfter = {};
    /// Unset if the agent has not told them.
    std::optional<QStringList> unchangedKeys = {};
    /// Values that the agent posted, decrypted.
    std::map<QString, QByteArray> posted = {};
    /// Bodies of the calls to secrets/bulk.
    std::vector<QJsonObject> inventories = {};
    /// `succeeded` or `failed`, as the agent reported it. Empty before that. Ignored for a lost
    /// job.
    QString status = {};
    QString error = {};
};

class ControlPlane
{
public:
    ControlPlane();

    /// Returns 0 if no port is free.
    [[nodiscard]] quint16 listen() { return m_listener.listen(); }

    [[nodiscard]] const QUuid &agentId() const { return m_agentId; }

    [[nodiscard]] const QByteArray &agentSecret() const { return m_secret; }

    [[nodiscard]] bool hasKey() const { return !m_agentKey.isEmpty(); }

    [[nodiscard]] int heartbeats() const { return m_heartbeats; }

    /// The add functions queue a job until the agent claims it.
    QUuid addPatch(const QString &provider, const QString &ref,
                   const std::vector<GivenValue> &values);
    QUuid addRead(const QString &provider, const QString &ref, const QStringList &keys);
    QUuid addJob(const QString &type, QJsonObject payload);

    [[nodiscard]] const Job &job(const QUuid &id) const { return m_jobs.at(id); }

    /// Changes a job that no agent has claimed.
    [[nodiscard]] Job &waiting(const QUuid &id) { return m_jobs.at(id); }

    /// True if the agent's claims name this ability.
    [[nodiscard]] bool isAble(const QString &ability) const
    {
        return m_abilities.contains(ability);
    }

    /// The next claims get a 503 with `Retry-After: 1`.
    void beBusy(int claims) { m_busyClaims = claims; }

    /// The next completions are lost: the connection closes without an answer.
    void loseCompletions(int completions) { m_lostCompletions = completions; }

    /// Protocol errors of the agent so far, one sentence each.
    [[nodiscard]] const QStringList &faults() const { return m_faults; }

private:
    PlainResponse respondTo(const PlainRequest &request);
    PlainResponse setKey(const PlainRequest &request);
    PlainResponse claim(const PlainRequest &request);
    PlainResponse complete(const PlainRequest &request, const QUuid &id);
    PlainResponse record(const PlainRequest &request, const QUuid &id);
    PlainResponse renewOrRelease(const PlainRequest &request, const QUuid &id, bool renews);
    PlainResponse wrap(const PlainRequest &request, const QUuid &id);
    PlainResponse dek();
    PlainResponse post(const PlainRequest &request);
    PlainResponse bulk(const PlainRequest &request);
    PlainResponse fault(int status, const QString &code, const QString &what);
    [[nodiscard]] bool isLive(const Job &job, const PlainRequest &request) const;

    const QUuid m_agentId;
    const QByteArray m_secret;
    QByteArray m_agentKey;
    int m_heartbeats = 0;
    QStringList m_abilities;
    int m_busyClaims = 0;
    int m_lostCompletions = 0;
    std::map<QUuid, Job> m_jobs;
    std::vector<QUuid> m_queue;

    struct Wrap
    {
        QUuid job = {};
        GivenValue given = {};
        bool isFetched = false;
        int refusals = 0;
    };

    std::map<QUuid, Wrap> m_wraps;
    /// Data keys by their wrapped form. Each is valid for one post.
    std::map<QByteArray, core::SecretBytes> m_deks;
    QSet<QByteArray> m_nonces;
    QStringList m_faults;
    HttpListener m_listener;
};

} // namespace sb::cli::conformance
