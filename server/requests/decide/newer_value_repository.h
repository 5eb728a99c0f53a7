// Reads and records what protects newer values from older changes. The SQL function sb_newer_values
// decides which values are newer.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/decide/newer_values.h"
#include "shared/api/job.h"

namespace sb::storage {

/// What the server adds to a claimed job, or fails it for.
struct ClaimFacts
{
    domain::ChangesSince since = {};
    domain::BaseFacts base = {};
    /// See api::LatestVersion::writtenAt.
    std::optional<core::Timestamp> writtenAt = {};
    /// Set for a member of a set of changes.
    std::optional<QUuid> setId = {};
    /// False if no workflow lists a plain key.
    bool mayHavePlainKeys = false;
    /// The plain keys of the job's request.
    QStringList plainKeys = {};
};

/// The keys that someone else has changed since a person last revealed or changed them.
struct OutdatedKeys
{
    QStringList keys = {};
    core::Timestamp changedAt = {};
    /// False if some of the keys are only listed because the secret was changed in the store.
    bool areCertain = true;
};

namespace newer_values {

/// Returns the SQL column that `from` reads, for the request `r`. `sameIds` is an expression for
/// sb_same_secrets of its secret.
[[nodiscard]] QString column(const QString &sameIds);
/// Like `column`, next to a column `same_ids`. It also has what `lastWritesFrom` reads.
[[nodiscard]] QString columnWithLastWrites();
/// Like `columnWithLastWrites`, for lists. It skips a request whose secret has changed many times,
/// so never base a vote or a claim on it. It also ignores the requests that `r` repeats, and finds
/// at most one last write, which is someone else's.
[[nodiscard]] QString boundedColumn();
[[nodiscard]] std::vector<domain::NewerValue> from(const Row &row);
[[nodiscard]] std::vector<domain::LastWrite> lastWritesFrom(const Row &row);
/// Returns whether `boundedColumn` skipped the request.
[[nodiscard]] bool hasUncomparedWrites(const Row &row);
/// Returns the SQL column `deleted_since`, for a request `r` next to a column `same_ids`. It's true
/// even if the secret has been restored, because a secret with its name may be a different one.
[[nodiscard]] QString deletedSinceColumn();

/// Returns the facts of each job, in the same order. They are empty for a job without a secret.
[[nodiscard]] std::vector<ClaimFacts> findForClaims(Transaction &tx,
                                                    std::span<const api::Job> jobs);
[[nodiscard]] ClaimFacts findForClaim(Transaction &tx, const api::Job &job);

/// Returns the open members of a set of changes whose secret has changed since they were submitted,
/// by ID.
[[nodiscard]] QHash<QUuid, domain::ChangesSince> findInSet(Transaction &tx, const QUuid &setId);

/// Records that the correction's values for `keys` are as old as they were in the request that it
/// corrects.
void keepDates(Transaction &tx, const QUuid &correctionId, const QStringList &keys);

/// Lets the change overwrite the values that the server had learned about by this time.
void allowUntil(Transaction &tx, const QUuid &requestId, core::Timestamp until);
/// Returns the time that allowUntil() stored, if any.
[[nodiscard]] std::optional<core::Timestamp> allowedUntil(Transaction &tx, const QUuid &requestId);

/// Returns a user's display name, or their email address if they have none.
[[nodiscard]] QString nameOf(Transaction &tx, const QUuid &userId);

/// Replaces the reason of a failed request with one that names `writerId`.
void nameWriter(Transaction &tx, const QUuid &requestId, const QUuid &writerId,
                const QString &reason);

/// Ignores keys that the user has never revealed. Only compares times.
[[nodiscard]] OutdatedKeys findOutdatedKeys(Transaction &tx, const QUuid &secretId,
                                            const QStringList &keys, const QUuid &userId);

} // namespace newer_values

} // namespace sb::storage
