#include "agent/jobs/delete_job.h"

#include "agent/jobs/job_work.h"
#include "agent/providers/retry.h"
#include "shared/api/provider_types.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include <QDeadlineTimer>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// How long to wait for a delete or restore to become visible in AWS and Azure. In the meantime,
/// Azure shows neither the secret nor a deleted one.
constexpr std::chrono::seconds maxDeleteLag{60};

/// One claim of a delete or restore job. It rereads the secret before each attempt, because a blind
/// retry could delete what someone has written in the meantime.
class DeleteJob
{
public:
    DeleteJob(const JobTools &tools, const ParsedJob &job, const Work &work,
              const api::DeletedVersion &named, JobState &state)
        : m_tools(tools), m_job(job), m_work(work), m_named(named),
          m_store(api::factsOf(job.payload.providerType)), m_state(state)
    {}

    Result<JobResult> run(const std::stop_token &stop);

private:
    enum class Next { Send, Wait, Succeed };

    [[nodiscard]] bool isDelete() const { return m_job.payload.toDelete.has_value(); }

    [[nodiscard]] bool isNamed(const QString &version, const VersionTimes &times) const;
    [[nodiscard]] QString otherVersionText(const QString &version) const;
    [[nodiscard]] bool mayBeUnderWay() const;
    [[nodiscard]] Result<Next> nextOfDelete(const StoredSecret &now) const;
    [[nodiscard]] Result<Next> nextOfRestore(const StoredSecret &now) const;
    /// Sends the delete or restore. Succeeds if the job should read the secret again, which
    /// includes most cases where the store refused the call.
    [[nodiscard]] Result<void> send(const StoredSecret &now, const std::stop_token &stop);
    /// Called while the secret isn't in the desired state yet. Fails if the job should give up.
    [[nodiscard]] Result<void> checkShouldContinue() const;
    [[nodiscard]] JobResult resultOfDelete(const KeptVersion &deleted) const;
    [[nodiscard]] JobResult resultOfRestore() const;

    const JobTools &m_tools;
    const ParsedJob &m_job;
    const Work &m_work;
    const api::DeletedVersion &m_named;
    const api::ProviderType &m_store;
    JobState &m_state;
    /// The secret as this claim read it before its last delete or restore call.
    std::optional<client::SecretState> m_before;
    /// The error of the last delete or restore call, if it failed.
    std::optional<core::Error> m_fault;
    bool m_isRecorded = false;
    /// The store has accepted the call.
    bool m_isAccepted = false;
    /// True if the last read began after the retry deadline.
    bool m_isLate = false;
};

bool DeleteJob::isNamed(const QString &version, const VersionTimes &times) const
{
    return version == m_named.version &&
           areTimesOfOneVersion(m_store, times.createdAt, m_named.versionCreatedAt);
}

/// Returns the end of a sentence that explains how `version` differs from the one named in the job.
QString DeleteJob::otherVersionText(const QString &version) const
{
    if (!m_store.hasReadableVersions)
        return u"was written at a different time"_s;
    return version == m_named.version
               ? u"is at version %1, but that version was written at a different time"_s.arg(
                     version)
               : u"is at version %1, not %2"_s.arg(version, m_named.version);
}

/// True if our call may still be in progress. Used when the store shows neither the secret nor a
/// deleted one.
bool DeleteJob::mayBeUnderWay() const
{
    return m_store.deletesAllVersions && m_state.isInDoubt && (m_isAccepted || !m_isLate);
}

Result<DeleteJob::Next> DeleteJob::nextOfDelete(const StoredSecret &now) const
{
    const auto refusal = [](const QString &why) { return failure(ErrorCode::InvalidValue, why); };
    if (now.exists && isNamed(now.shownVersion, now.times))
        return Next::Send;
    if (now.exists && m_state.isInDoubt)
        return refusal(u"The agent may have deleted the approved version, but someone has written "
                       u"to the secret since then: it %1. The agent left that secret untouched. "
                       u"Check it in the store."_s.arg(otherVersionText(now.shownVersion)));
    if (now.exists)
        return refusal(u"The secret has changed since the request was created: it %1. Nothing was "
                       u"deleted. If you still want to delete it, create a new request."_s.arg(
                           otherVersionText(now.shownVersion)));
    if (!m_state.isInDoubt)
        return refusal(u"The secret does not exist%1, so nothing was deleted."_s.arg(
            now.place.isEmpty() ? QString() : u' ' + now.place));
    if (now.kept && (m_store.deletesAllVersions || isNamed(now.kept->version, now.kept->times)))
        return Next::Succeed;
    if (mayBeUnderWay())
        return Next::Wait;
    return refusal(u"The secret is gone, but the store does not show the approved version as "
                   u"deleted. Someone else may have deleted it. Check it in the store."_s);
}

Result<DeleteJob::Next> DeleteJob::nextOfRestore(const StoredSecret &now) const
{
    const auto refusal = [](const QString &why) { return failure(ErrorCode::InvalidValue, why); };
    if (now.exists && isNamed(now.shownVersion, now.times))
        return Next::Succeed;
    if (now.exists)
        return refusal(u"A different secret now has this name: it %1. A restore never replaces an "
                       u"existing secret. Request a change with the values you need."_s.arg(
                           otherVersionText(now.shownVersion)));
    if (now.kept && isNamed(now.kept->version, now.kept->times))
        return Next::Send;
    if (now.kept && !now.kept->fileName.isEmpty())
        return refusal(
            u"The deleted file's timestamp has changed because the file was edited, copied or "
            u"restored from a backup. To recover it, rename “%1” to “%2.json” in the secret's "
            u"directory."_s.arg(now.kept->fileName, m_work.target.secretRef.section(u'/', -1)));
    if (now.kept)
        return refusal(u"The deleted secret in the store is not the one that this request deleted: "
                       u"it %1. To recover that secret, restore it directly in the store."_s.arg(
                           otherVersionText(now.kept->version)));
    if (mayBeUnderWay())
        return Next::Wait;
    return refusal(u"The deleted secret is no longer available in the store, so the agent cannot "
                   u"restore it. Request a change with the values you need."_s);
}

Result<void> DeleteJob::send(const StoredSecret &now, const std::stop_token &stop)
{
    if (!std::exchange(m_isRecorded, true)) {
        const client::WriteRecord write{.version = m_named.version, .exists = now.exists};
        if (auto recorded = recordWrite(m_tools, m_job, write, stop); !recorded)
            return recorded;
    }
    if (stop.stop_requested())
        return stopped();
    m_before = m_state.lastRead;
    const WriteStep<void> sent = isDelete() ? m_work.provider->remove(m_work.target, now, stop)
                                            : m_work.provider->restore(m_work.target, now, stop);
    m_isAccepted = sent.has_value();
    m_state.isInDoubt = m_state.isInDoubt || sent || sent.error().mayHaveWritten;
    m_fault = sent ? std::nullopt : std::optional<core::Error>(sent.error());
    if (m_fault && (isTrouble(*m_fault) || m_fault->code == ErrorCode::ClaimLost))
        return failure(*m_fault);
    return {};
}

Result<void> DeleteJob::checkShouldContinue() const
{
    if (m_fault && m_fault->code != ErrorCode::Unavailable && m_fault->code != ErrorCode::Conflict)
        return explained(isDelete() ? u"Could not delete the secret."_s
                                    : u"Could not restore the secret."_s,
                         *m_fault);
    if (m_isLate && m_isRecorded)
        return placeTrouble(
            m_fault ? m_fault->message
                    : u"The store accepted the operation, but the result is not visible yet."_s);
    return {};
}

JobResult DeleteJob::resultOfDelete(const KeptVersion &deleted) const
{
    JobResult result{.versionBefore = deleted.version,
                     .secretBefore = m_before,
                     .secret = client::SecretState{.exists = false}};
    if (!m_before || m_before->version != deleted.version)
        result.secretBefore =
            client::SecretState{.exists = true,
                                .version = deleted.version,
                                .versionCreatedAt = reportableTime(deleted.times.createdAt)};
    return result;
}

JobResult DeleteJob::resultOfRestore() const
{
    JobResult result{.versionAfter = m_named.version,
                     .secretBefore = client::SecretState{.exists = false},
                     .secret = m_state.lastRead};
    if (!m_state.isInDoubt) {
        result.note = u"The secret already existed, so the agent made no changes."_s;
        result.secretBefore = result.secret;
    }
    return result;
}

Result<JobResult> DeleteJob::run(const std::stop_token &stop)
{
    client::Backoff backoff(
        m_tools.random, {.first = std::chrono::milliseconds(100), .max = std::chrono::seconds(3)});
    const QDeadlineTimer end(m_store.deletesAllVersions ? maxDeleteLag : maxRetry);
    for (;;) {
        const auto now = readTarget(m_tools, m_work, m_state, stop);
        if (!now)
            return explained(u"Could not read the secret."_s, now.error());
        const auto next = isDelete() ? nextOfDelete(*now) : nextOfRestore(*now);
        if (!next)
            return failure(next);
        if (*next == Next::Succeed)
            return isDelete() ? resultOfDelete(now->kept.value()) : resultOfRestore();
        auto step = checkShouldContinue();
        if (step && *next == Next::Send && !m_isAccepted)
            step = send(*now, stop);
        if (!step)
            return failure(step);
        const int retryAfter = std::min(m_fault ? m_fault->retryAfterSeconds : 0,
                                        static_cast<int>(maxRetryAfterPause.count()));
        if (!client::pauseFor(backoff.next(retryAfter), stop))
            return stopped();
        m_isLate = end.hasExpired();
    }
}

} // namespace

bool isDeleteOrRestore(const ParsedJob &job)
{
    return job.jobType == "patch"_L1 && (job.payload.toDelete || job.payload.toRestore);
}

Result<JobResult> deleteOrRestore(const JobTools &tools, const ParsedJob &job, JobState &state,
                                  const std::stop_token &stop)
{
    const api::JobPayload &payload = job.payload;
    auto work = workFrom(tools, job);
    if (!work)
        return failure(work);
    if ((payload.toDelete && payload.toRestore) || payload.undo || !work->keys.isEmpty())
        return invalidJob(u"a delete or restore cannot be combined with other operations"_s);
    const api::DeletedVersion &named = payload.toDelete ? *payload.toDelete : *payload.toRestore;
    work->target.deleteRequestId = payload.toDelete ? payload.requestId : named.requestId;
    if (named.version.isEmpty() || work->target.deleteRequestId.isNull())
        return invalidJob(
            u"a version is required, and a restore also requires the delete request"_s);
    if (!api::factsOf(payload.providerType).canDelete)
        return cannotDelete();
    return DeleteJob(tools, job, *work, named, state).run(stop);
}

} // namespace sb::agent
