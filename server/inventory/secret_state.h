// What an agent tells about one secret, and what that changes in the server's knowledge.
#pragma once

#include "shared/api/job_payload.h"
#include "shared/api/secret_details.h"
#include "shared/core/timestamp.h"

#include <map>
#include <optional>
#include <vector>

#include <QJsonObject>
#include <QStringList>
#include <QUuid>

namespace sb::domain {

/// Never has a value, or the length or digest of one.
struct SecretState
{
    bool exists = true;
    /// Empty if the agent tells none.
    QString version = {};
    /// `keys`, `text` or `binary`. Empty if the agent tells none.
    QString form = {};
    /// Why a single value that looks like a JSON object cannot be parsed. Otherwise empty.
    QString jsonError = {};
    /// Unset if the agent tells none.
    std::optional<QStringList> keys = {};
    /// When the value of this version was written.
    std::optional<core::Timestamp> versionCreatedAt = {};
    /// The value is at least this old. A tag or a `touch` can move this time.
    std::optional<core::Timestamp> updatedAt = {};
    std::optional<core::Timestamp> expiresAt = {};
};

/// Two versions are the same if they agree in name and time, as far as both have these. In AWS, the
/// name is enough.
struct KnownVersion
{
    QString name = {};
    std::optional<core::Timestamp> createdAt = {};
    /// An undo or a removal has made it, so its time is not that of its value.
    bool hasOlderValue = false;

    bool operator==(const KnownVersion &) const = default;
};

struct ValueAge
{
    /// Unset if nothing but the first sight of the secret tells its age.
    std::optional<core::Timestamp> changedAt = {};
    /// If false, the value may be older.
    bool isExact = false;

    bool operator==(const ValueAge &) const = default;
};

struct OwnDueDate
{
    std::optional<core::Timestamp> at = {};
    bool isNever = false;

    bool operator==(const OwnDueDate &) const = default;
};

struct ValueDates
{
    ValueAge age = {};
    OwnDueDate own = {};
    /// When an agent has noticed a change outside, of which a value may be left. Unset once
    /// somebody has acknowledged it.
    std::optional<core::Timestamp> changedOutsideAt = {};

    bool operator==(const ValueDates &) const = default;
};

/// What a patch keeps for its undo.
struct ReplacedDates
{
    ValueDates before = {};
    ValueDates after = {};
};

/// What the server knows of a secret. A missing one keeps its version and dates.
struct KnownState
{
    QUuid id = {};
    api::SecretState status = api::SecretState::Unknown;
    KnownVersion version = {};
    ValueDates dates = {};
    core::Timestamp firstSeenAt = {};
    core::Timestamp lastSeenAt = {};
    /// Since when agents look for it in vain.
    std::optional<core::Timestamp> missingAt = {};
    std::optional<core::Timestamp> expiresAt = {};
    QString form = {};
    QString jsonError = {};
    /// Only the names that a request can have. `keyCount` includes the others.
    std::optional<QStringList> keys = {};
    std::int64_t keyCount = 0;
    std::optional<core::Timestamp> keysKnownAt = {};
    /// Writes that have ended before this time are part of the knowledge.
    std::optional<core::Timestamp> knownSince = {};
    /// When the last report that counted has arrived.
    std::optional<core::Timestamp> knownUntil = {};
    /// An agent may be writing it.
    bool isBeingWritten = false;
    QString providerType = {};
};

/// An executed patch.
struct DonePatch
{
    /// `Change` sets a value, and may remove keys too.
    enum class Kind { Change, Removal, Undo, Delete, Restore };

    Kind kind = Kind::Change;
    /// The secret that the agent has replaced, if it tells that.
    std::optional<SecretState> before = {};
    /// `before` follows from a version alone, which a deleted secret of Vault has, too.
    bool mayHaveBeenDeleted = false;
    std::optional<core::Timestamp> dueAt = {};
    /// For an undo or a restore. Unset if a server before version 0.5.0 has executed the undone
    /// patch.
    std::optional<ReplacedDates> undone = {};
    /// Those that it sets or removes.
    QStringList keys = {};
    bool isOfWholeSecret = false;
};

struct SecretReport
{
    enum class Kind {
        Listing,
        /// A job has read the secret, and has not changed it.
        Read,
        /// An inspection has found the version whose keys the server knew.
        Confirmation,
        /// The agent that holds the secret's patch has not found the secret.
        Loss,
        Write,
    };

    Kind kind = Kind::Listing;
    SecretState seen = {};
    /// When the agent began to look. Unset: now.
    std::optional<core::Timestamp> startedAt = {};
    /// For so long, a listing can still show the state before a change.
    std::int64_t lagSeconds = 0;
    /// For a write.
    DonePatch patch = {};
};

/// A difference that is a change outside, unless a job explains it.
struct SecretDifference
{
    QUuid secretId = {};
    /// `changed`, `appeared` or `gone`.
    QString kind = {};
    /// The next two are from before the report.
    std::optional<core::Timestamp> knownSince = {};
    bool wasAbsent = false;
};

struct ReportEffect
{
    KnownState state = {};
    std::optional<SecretDifference> difference = {};
    /// For a write.
    ReplacedDates replaced = {};
};

/// Returns nullopt if the report may be older than what the server knows. So a late report never
/// hides a newer one.
[[nodiscard]] std::optional<ReportEffect> afterReport(KnownState known, const SecretReport &report,
                                                      core::Timestamp now);

/// Returns false if a listed secret matches what the server knows. Uses only the status, version,
/// age, first-seen time and type.
[[nodiscard]] bool hasChangedInListing(const KnownState &known, const SecretState &listed);

/// The secrets of a store and mount that a discovery lists.
struct DiscoveredPlace
{
    /// Empty, or a folder with a slash at its end.
    QString prefix = {};
    QJsonObject labels = {};

    bool operator==(const DiscoveredPlace &) const = default;
};

/// Reads the payload of a discover job. Agents may take its `scope` for a folder or for the
/// beginning of a name, so only the folder is certain. With `listedOnly`, the agent has looked into
/// these folders alone.
std::vector<DiscoveredPlace> placesOfDiscovery(const api::JobPayload &payload,
                                               const std::optional<QStringList> &listedOnly);

/// Returns the entries of `notListed` to store with each place. Storing all of them with every
/// place would take quadratic space. A place gets the entries in it and the outermost folder above
/// it. It also gets those between it and its neighbors, so any folder that contains both an entry
/// and a place still has that entry. The places must be sorted, and none may be inside another, as
/// placesOfDiscovery returns them.
std::map<QString, QStringList> notListedByPrefix(const std::vector<DiscoveredPlace> &places,
                                                 QStringList notListed);

/// Returns `The agent cannot list 2 places.`, or nothing for an empty list. It names none, because
/// its readers may lack `secret.list`.
QString notListedText(const QStringList &notListed);

} // namespace sb::domain
