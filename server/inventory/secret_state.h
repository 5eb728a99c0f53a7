// What an agent reports about one secret, and how that updates what the server knows.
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

/// A secret as an agent saw it. Never contains a value, or a value's length or digest.
struct SecretState
{
    bool exists = true;
    /// Empty if the agent didn't report a version.
    QString version = {};
    /// `keys`, `text` or `binary`. Empty if the agent didn't report a form.
    QString form = {};
    /// Why a single value that looks like a JSON object cannot be parsed. Otherwise empty.
    QString jsonError = {};
    /// Unset if the agent didn't report the keys.
    std::optional<QStringList> keys = {};
    /// When the value of this version was written.
    std::optional<core::Timestamp> versionCreatedAt = {};
    /// The value was written at or before this time. The time can advance without a new value, such
    /// as when someone tags the secret or runs `touch`.
    std::optional<core::Timestamp> updatedAt = {};
    std::optional<core::Timestamp> expiresAt = {};
};

/// Two versions are the same if their names and times match, ignoring any field that either one
/// lacks. In AWS, matching names are enough.
struct KnownVersion
{
    QString name = {};
    std::optional<core::Timestamp> createdAt = {};
    /// True if an undo or a key removal created this version, so the value is older than the
    /// version.
    bool hasOlderValue = false;

    bool operator==(const KnownVersion &) const = default;
};

struct ValueAge
{
    /// Unset if all we know about the age is when the secret was first seen.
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
    /// When an agent detected an outside change whose values may still be in the secret. Unset once
    /// someone has acknowledged the change.
    std::optional<core::Timestamp> changedOutsideAt = {};

    bool operator==(const ValueDates &) const = default;
};

/// The dates that are stored with a patch, so that an undo can restore them.
struct ReplacedDates
{
    ValueDates before = {};
    ValueDates after = {};
};

/// What the server knows about a secret. A missing secret keeps its version and dates.
struct KnownState
{
    QUuid id = {};
    api::SecretState status = api::SecretState::Unknown;
    KnownVersion version = {};
    ValueDates dates = {};
    core::Timestamp firstSeenAt = {};
    core::Timestamp lastSeenAt = {};
    /// When an agent first failed to find the secret.
    std::optional<core::Timestamp> missingAt = {};
    std::optional<core::Timestamp> expiresAt = {};
    QString form = {};
    QString jsonError = {};
    /// Only the keys that can be used in a request. `keyCount` also counts the others.
    std::optional<QStringList> keys = {};
    std::int64_t keyCount = 0;
    std::optional<core::Timestamp> keysKnownAt = {};
    /// When an agent started the job that last read or confirmed the keys and plain values.
    std::optional<core::Timestamp> keysReadAt = {};
    /// This state reflects all writes that finished before this time.
    std::optional<core::Timestamp> knownSince = {};
    /// When the last accepted report arrived.
    std::optional<core::Timestamp> knownUntil = {};
    /// True if an agent may be writing the secret right now.
    bool isBeingWritten = false;
    QString providerType = {};
};

/// An executed patch.
struct DonePatch
{
    /// `Change` sets a value, and may remove keys too.
    enum class Kind { Change, Removal, Undo, Delete, Restore };

    Kind kind = Kind::Change;
    /// The secret before the write, if the agent reported it.
    std::optional<SecretState> before = {};
    /// True if `before` was inferred from a version alone. In Vault, a deleted secret has a version
    /// too.
    bool mayHaveBeenDeleted = false;
    std::optional<core::Timestamp> dueAt = {};
    /// For an undo or a restore, the dates stored with the patch that it reverts. Unset if that
    /// patch was executed by a server older than 0.5.0.
    std::optional<ReplacedDates> undone = {};
    /// The keys that the patch sets or removes.
    QStringList keys = {};
    bool isOfWholeSecret = false;
    /// Unset if the job's claim has lapsed.
    std::optional<core::Timestamp> claimedAt = {};
};

struct SecretReport
{
    enum class Kind {
        Listing,
        /// A job read the secret without changing it.
        Read,
        /// An inspection found the version whose keys the server already knew.
        Confirmation,
        /// The agent running a patch for the secret couldn't find it.
        Loss,
        Write,
    };

    Kind kind = Kind::Listing;
    SecretState seen = {};
    /// When the agent started reading. Unset means now.
    std::optional<core::Timestamp> startedAt = {};
    /// How long after a change a listing can still show the old state.
    std::int64_t lagSeconds = 0;
    /// Only used for `Kind::Write`.
    DonePatch patch = {};
};

/// Which version a secret had when an agent last saw it.
struct ObservedVersion
{
    /// Unset if that's unknown, in which case the other members are empty too.
    std::optional<bool> exists = {};
    KnownVersion version = {};
    std::optional<core::Timestamp> seenAt = {};
};

[[nodiscard]] ObservedVersion observedVersionOf(const KnownState &known);

/// A version that no request is known to have written.
struct OutsideVersion
{
    /// The store's timestamp, limited to the period in which the version must have been written.
    core::Timestamp writtenAt = {};
    ObservedVersion previous = {};
};

/// A difference between a report and what the server knew. It counts as an outside change unless a
/// job explains the difference.
struct SecretDifference
{
    QUuid secretId = {};
    /// `changed`, `appeared` or `gone`.
    QString kind = {};
    /// This member and the next describe the state before the report.
    std::optional<core::Timestamp> knownSince = {};
    bool wasAbsent = false;
    /// Unset if the secret is gone, has its former version back, or gives no hint of its age.
    std::optional<OutsideVersion> outside = {};
};

struct ReportEffect
{
    KnownState state = {};
    std::optional<SecretDifference> difference = {};
    /// Only set for a write.
    ReplacedDates replaced = {};
    /// True if an agent read the secret's value, so it's no longer disabled.
    bool wasRead = false;
    /// True if the stored plain values are still current.
    bool keepsPlainValues = false;
};

/// Applies a report to the known state. Returns nullopt if the report may be older than what the
/// server knows, so that a late report never overwrites a newer one.
[[nodiscard]] std::optional<ReportEffect> afterReport(KnownState known, const SecretReport &report,
                                                      core::Timestamp now);

/// Returns whether a listed secret differs from what the server knows. Only uses the status,
/// version, age, first-seen time and type in `known`.
[[nodiscard]] bool hasChangedInListing(const KnownState &known, const SecretState &listed);

/// The part of a store and mount that a discovery lists.
struct DiscoveredPlace
{
    /// Empty, or a folder with a trailing slash.
    QString prefix = {};
    QJsonObject labels = {};

    bool operator==(const DiscoveredPlace &) const = default;
};

/// Returns the places that a discover job covers. Agents may treat the payload's `scope` either as
/// a folder or as a name prefix, so only the folder is certain to be covered. If `listedOnly` is
/// set, the agent only listed those folders.
std::vector<DiscoveredPlace> placesOfDiscovery(const api::JobPayload &payload,
                                               const std::optional<QStringList> &listedOnly);

/// Splits `notListed` into the entries to store with each place, because storing all entries with
/// every place would take quadratic space. Each place gets:
/// - the entries inside it
/// - the outermost entry that is one of its parent folders
/// - the entries that sort between it and the neighboring places, so that an entry can still be
///   found under any folder that contains both the entry and a place
///
/// The places must be sorted and not nested, which is how placesOfDiscovery returns them.
std::map<QString, QStringList> notListedByPrefix(const std::vector<DiscoveredPlace> &places,
                                                 QStringList notListed);

/// Returns a sentence such as `The agent cannot list 2 locations.`, or an empty string for an empty
/// list. It doesn't name the locations, because its readers may lack `secret.list`.
QString notListedText(const QStringList &notListed);

} // namespace sb::domain
