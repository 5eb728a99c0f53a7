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

/// A fault to inject when the agent fetches a value. Busy means that the first few fetches get a
/// 503.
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
    /// Empty unless the claim of a read asked for one.
    QByteArray dataKey = {};
    bool isClaimed = false;
    /// Whether the agent was notified that another agent holds the claim.
    bool isLost = false;
    /// Whether the server rejects the agent's attempt to record the version, as if the claim had
    /// expired.
    bool refusesWrite = false;
    /// A version to send with the claim, as if an earlier claim had recorded it.
    std::optional<QString> earlierVersion = {};
    /// The version that the agent recorded before writing.
    std::optional<QString> recordedVersion = {};
    /// The agent reported that no write took effect.
    bool wroteNothing = false;
    QString versionAfter = {};
    /// Unset if the agent didn't report them.
    std::optional<QStringList> unchangedKeys = {};
    /// Values that the agent posted, decrypted.
    std::map<QString, QByteArray> posted = {};
    /// Bodies of the calls to secrets/bulk.
    std::vector<QJsonObject> inventories = {};
    /// `succeeded` or `failed`, as reported by the agent, and empty until then. Ignored for a lost
    /// job.
    QString status = {};
    QString error = {};
};

class ControlPlane
{
public:
    ControlPlane();

    /// Starts listening and returns the port, or 0 if no port is free.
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

    /// Gives write access to a job that the agent hasn't claimed yet.
    [[nodiscard]] Job &waiting(const QUuid &id) { return m_jobs.at(id); }

    /// Returns whether the agent has advertised this ability in its claims.
    [[nodiscard]] bool isAble(const QString &ability) const
    {
        return m_abilities.contains(ability);
    }

    /// Makes the next `claims` claims fail with a 503 and `Retry-After: 1`.
    void beBusy(int claims) { m_busyClaims = claims; }

    /// Drops the next `completions` completions by closing the connection without a response.
    void loseCompletions(int completions) { m_lostCompletions = completions; }

    /// Protocol errors of the agent so far, one sentence each.
    [[nodiscard]] const QStringList &faults() const { return m_faults; }

private:
    PlainResponse respondTo(const PlainRequest &request);
    /// Returns nullopt if there is no such route.
    std::optional<PlainResponse> respondAboutJob(const PlainRequest &request, const QUuid &id,
                                                 const QByteArray &verb);
    PlainResponse setKey(const PlainRequest &request);
    PlainResponse claim(const PlainRequest &request);
    PlainResponse complete(const PlainRequest &request, const QUuid &id);
    PlainResponse record(const PlainRequest &request, const QUuid &id);
    PlainResponse renewOrRelease(const PlainRequest &request, const QUuid &id, bool renews);
    PlainResponse wrap(const PlainRequest &request, const QUuid &id);
    PlainResponse values(const PlainRequest &request, const QUuid &id);
    /// Decrypts and keeps the `values` in the body. Returns a 204 unless they are invalid.
    PlainResponse takeValues(const PlainRequest &request, const QUuid &id);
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
    /// Data keys, indexed by their wrapped form. Each is valid for one POST.
    std::map<QByteArray, core::SecretBytes> m_deks;
    QSet<QByteArray> m_nonces;
    QStringList m_faults;
    HttpListener m_listener;
};

} // namespace sb::cli::conformance
