// Code shared by all jobs that work on a single secret.
#pragma once

#include "agent/jobs/job_execution.h"
#include "agent/providers/bundle.h"
#include "shared/api/provider_types.h"

#include <QStringList>
#include <QUuid>

namespace sb::agent {

/// The size at which a long list is split across calls. nginx accepts request bodies of up to 1 MiB
/// by default, and this leaves room for the rest of the body.
inline constexpr qsizetype maxPartBytes = 900 * 1024;

/// What a patch, a read or an inspection operates on.
struct Work
{
    QUuid requestId = {};
    Target target = {};
    Provider *provider = nullptr;
    QStringList keys = {};
    /// Only set in a store with numbered versions.
    std::optional<api::LatestVersion> latest = {};
    QStringList plainKeys = {};
    BootClock::time_point startedAt = BootClock::now();
};

/// Returns the value for Work::latest.
[[nodiscard]] std::optional<api::LatestVersion> latestVersionIn(const api::JobPayload &payload);

/// Returns whether the store returned an earlier version than the server knows about, other than
/// because the secret was recreated.
[[nodiscard]] bool isBehind(const Work &work, const StoredSecret &secret);

/// Returns false if the times show that two versions with the same name are different ones.
[[nodiscard]] bool areTimesOfOneVersion(const api::ProviderType &store,
                                        const std::optional<core::Timestamp> &one,
                                        const std::optional<core::Timestamp> &other);

/// Returns InvalidValue if the payload is invalid or names a store that this agent does not have.
[[nodiscard]] core::Result<Work> workFrom(const JobTools &tools, const ParsedJob &job);

/// Returns the error for an invalid job. `fault` is a sentence without a final period, such as `it
/// has no values`.
[[nodiscard]] core::Failure invalidJob(const QString &fault);

[[nodiscard]] core::Failure stopped();

/// Returns the error for a job that needs a store this agent does not have. It names the store.
[[nodiscard]] core::Failure noStore(const Stores &stores, const QString &type,
                                    const QString &cluster);

/// Returns the key names to send to the server, or nullopt if there are too many. A name that no
/// request could use is replaced with an empty string, so that it is still counted.
[[nodiscard]] std::optional<QStringList> reportableKeys(QStringList keys);

/// Returns the state of the secret after `content` was written over `before` as the new `version`.
[[nodiscard]] client::SecretState stateOf(const JobTools &tools, const Work &work,
                                          const StoredSecret &before,
                                          const core::SecretBytes &content, const QString &version,
                                          const VersionTimes &times);

/// Reads the secret and sets `state.lastRead`. Retries while the store is unavailable, and waits
/// for a replica that isBehind() to catch up. Fails if the job is no longer allowed by the time the
/// store responds.
[[nodiscard]] core::Result<StoredSecret> readTarget(const JobTools &tools, const Work &work,
                                                    JobState &state, const std::stop_token &stop);

/// Reports to the server which version this agent read. Nothing may be written unless the server
/// agrees.
[[nodiscard]] core::Result<void> recordWrite(const JobTools &tools, const ParsedJob &job,
                                             const client::WriteRecord &write,
                                             const std::stop_token &stop);

/// Converts the error of a call that records a write.
[[nodiscard]] core::Failure writeRefusal(const QString &what, const client::ApiError &error);

/// Converts an error from the server. Preserves the code ClaimLost, after which this agent must not
/// report the job's outcome.
template <typename T>
core::Failure serverRefusal(const QString &what, const client::ApiResult<T> &failed)
{
    const client::ApiError &error = failed.error();
    const bool isLost = error.error.code == core::ErrorCode::ClaimLost;
    return core::failure(isLost ? core::ErrorCode::ClaimLost : core::ErrorCode::Unavailable,
                         what + u' ' + error.toText());
}

} // namespace sb::agent
