// Parts that all jobs on one secret share.
#pragma once

#include "agent/jobs/job_execution.h"

#include <QStringList>
#include <QUuid>

namespace sb::agent {

/// What a patch, a read or an inspection is about.
struct Work
{
    QUuid requestId = {};
    Target target = {};
    Provider *provider = nullptr;
    QStringList keys = {};
};

/// Returns InvalidValue for a payload that is not valid, or for a store that this agent does not
/// have.
[[nodiscard]] core::Result<Work> workFrom(const JobTools &tools, const ParsedJob &job);

/// `fault` is a sentence without its full stop, such as `it has no values`.
[[nodiscard]] core::Failure invalidJob(const QString &fault);

[[nodiscard]] core::Failure stopped();

/// Says which store the agent lacks for a job.
[[nodiscard]] core::Failure noStore(const Stores &stores, const QString &type,
                                    const QString &cluster);

/// Returns the names as the server gets them, or nullopt if they are too many. A name that no
/// request can have is only counted: it becomes empty.
[[nodiscard]] std::optional<QStringList> reportableKeys(QStringList keys);

/// Describes the secret once `content` has replaced that of `before`, and has got this version.
[[nodiscard]] client::SecretState stateOf(const JobTools &tools, const Work &work,
                                          const StoredSecret &before,
                                          const core::SecretBytes &content, const QString &version,
                                          const VersionTimes &times);

/// Reads the secret, and sets `state.lastRead`. Retries while the store is unavailable. Fails if
/// the job is no longer allowed once the store has answered.
[[nodiscard]] core::Result<StoredSecret> readTarget(const JobTools &tools, const Work &work,
                                                    JobState &state, const std::stop_token &stop);

/// Tells the server which version this agent has read. Without its consent nothing is written.
[[nodiscard]] core::Result<void> recordWrite(const JobTools &tools, const ParsedJob &job,
                                             const client::WriteRecord &write,
                                             const std::stop_token &stop);

/// Keeps the code ClaimLost, after which this agent must not report the job's outcome.
template <typename T>
core::Failure serverRefusal(const QString &what, const client::ApiResult<T> &failed)
{
    const client::ApiError &error = failed.error();
    const bool isLost = error.error.code == core::ErrorCode::ClaimLost;
    return core::failure(isLost ? core::ErrorCode::ClaimLost : core::ErrorCode::Unavailable,
                         what + u' ' + error.toText());
}

} // namespace sb::agent
