// Interface of a secret store. One provider serves all jobs of its type, from several threads.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"
#include "shared/core/timestamp.h"

#include <functional>
#include <optional>
#include <stop_token>
#include <tl/expected.hpp>
#include <vector>

#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::agent {

/// A race with another writer. A store without conditional writes can only detect one afterwards.
struct WriteRace
{
    /// The `shownVersion` that the write has replaced, if another writer has made it after the
    /// read.
    std::optional<QString> replaced = {};
    /// What users must know, such as that the order of two writes is not known.
    QString note = {};
};

/// What a store tells about a version, if anything.
struct VersionTimes
{
    /// When its value was written. It must be the same in each answer, and in listings: the server
    /// takes another time for another version. So it is unset where a label makes a version, too.
    std::optional<core::Timestamp> createdAt = {};
    /// As in ListedSecret.
    std::optional<core::Timestamp> expiresAt = {};
};

/// Target of a job, from its payload.
struct Target
{
    /// The same for each claim of a job. A store that keeps it with a write can tell that an
    /// earlier claim has already written.
    QUuid jobId = {};
    QString secretRef = {};
    /// target_provider_config. The provider validates it and does not rely on the server's check.
    QJsonObject config = {};
    /// Keys that a patch changes. Empty for a read.
    QStringList patchedKeys = {};
    /// Each claim of the job makes other values. If a store keeps those of an earlier claim, they
    /// count.
    bool hasGeneratedValues = false;
    /// Returns whether the agent still holds the job. Unset if nobody else could have it.
    std::function<bool()> holdsClaim = {};
    /// The only key of the job is `value`, in a store where that means the whole content.
    bool isWhole = false;
    /// When the secret is due after a patch, if its request says so.
    std::optional<core::Timestamp> dueAt = {};
    /// The `shownVersion` whose values an undo restores.
    QString restoredVersion = {};
    /// Set for a delete and for its restore: the request of the delete.
    QUuid deleteRequestId = {};
};

/// `write` calls this right before it sends a change that may take effect. After `false` it must
/// return claimEnded(). A login or a frozen process may have taken longer than the claim. If the
/// process freezes later still, the version of the secret decides, in stores that can bind a write
/// to it.
[[nodiscard]] inline bool maySend(const Target &target)
{
    return !target.holdsClaim || target.holdsClaim();
}

[[nodiscard]] core::Failure claimEnded();
/// The Conflict of a write that another writer has overtaken.
[[nodiscard]] core::Failure changedMeanwhile();
/// For a store without ProviderType::canDelete.
[[nodiscard]] core::Failure cannotDelete();

/// Form of the values in a secret's content.
enum class ValueForm {
    /// JSON values. Only text can be written.
    Text,
    /// Bytes in base64. Any value can be written.
    Base64,
};

/// The version of a deleted secret that a restore would bring back.
struct KeptVersion
{
    /// A `shownVersion`.
    QString version = {};
    VersionTimes times = {};
    /// In a store of files: its name in the secret's directory.
    QString fileName = {};
};

struct StoredSecret
{
    bool exists = false;
    /// One JSON object of keys and values.
    core::SecretBytes content = {};
    ValueForm values = ValueForm::Text;
    /// Opaque. `write` compares it with the stored version.
    QString version = {};
    /// The version as the store's own tools name it, for users and for later claims. It differs
    /// after each change, and is no digest of the content. Empty if the store has none for a secret
    /// that does not exist.
    QString shownVersion = {};
    /// For a secret that does not exist: where the store looked, such as `in the region eu-west-1`.
    /// Empty if the name of the secret says it.
    QString place = {};
    /// Why patches of this secret are rejected, such as a controller that would undo them. Empty if
    /// it can be changed. Reads are always possible.
    QString whyReadOnly = {};
    /// What users must know after a patch, such as a tool that may restore the old value. Of an
    /// earlier version: what they must know after an undo.
    QString remark = {};
    /// It does not exist for reads and patches, but listings have it: it has no value yet.
    bool isOnlyName = false;
    /// Listings leave it out.
    bool isUnlisted = false;
    /// The store does not give out this version, so `content` has no keys. Only a patch that
    /// replaces the whole content, a delete and a restore get such a secret.
    bool isDisabled = false;
    VersionTimes times = {};
    /// For a secret that does not exist. Only a read with Target::deleteRequestId must set it.
    std::optional<KeptVersion> kept = {};
    /// Set if the secret is treated as a single value only because its JSON is malformed.
    QString jsonError = {};
};

/// A secret without its values.
struct Outline
{
    /// `keys`, or for a single value `text` or `binary`.
    QString form = {};
    /// The names that a read returns.
    QStringList keys = {};
    /// Why a single value that looks like a JSON object cannot be parsed. Reveals neither the
    /// content nor the length of a value.
    QString jsonError = {};
};

/// The version of a secret that a patch has replaced.
struct EarlierVersion
{
    /// A `shownVersion`.
    QString name = {};
    /// The version that the patch has made. Empty if the job does not tell.
    QString next = {};
    /// That one was made between these times. Unset if the job does not tell.
    std::optional<core::Timestamp> requestedAt = {};
    std::optional<core::Timestamp> executedAt = {};
};

/// Whether a secret has the new values of a job.
enum class Holds {
    Yes,
    No,
    /// Only another agent could recognise them.
    Unclear,
};

/// The outcome of a write whose response was lost, or whose claim has ended.
enum class WriteOutcome { NotWritten, Written, Unknown };

struct Settled
{
    WriteOutcome outcome = WriteOutcome::Unknown;
    /// For Written: the version that the write created. Empty if the store no longer reports it.
    QString version = {};
    WriteRace race = {};
    VersionTimes times = {};
};

/// Target of a discovery job, from its payload.
struct ListTarget
{
    /// target_provider_config, validated as in Target.
    QJsonObject config = {};
    /// Prefix of the refs to list. It replaces a configured prefix. Unset lists everything.
    std::optional<QString> scope = {};
    /// Call it for every secret and every folder (with a trailing slash) that cannot be listed
    /// while the rest can. The job still succeeds. Users see `ref` and `why` with the job. The
    /// server keeps its current entries for these places. `ref` need not be a valid name.
    std::function<void(const QString &ref, const QString &why)> leaveOut = [](const QString &,
                                                                              const QString &) {};
};

/// A cause for `ListTarget::leaveOut`.
inline constexpr QStringView invalidName = u"no request can have this name";

/// Metadata of a secret, without its content.
struct ListedSecret
{
    /// The name for a request. It includes a `kvPrefix` of the payload, but not the agent's own
    /// prefix.
    QString secretRef = {};
    /// All values are strings.
    QJsonObject labels = {};
    /// The `shownVersion` of a read. Otherwise each patch would look like a change outside.
    QString version = {};
    std::optional<core::Timestamp> createdAt = {};
    /// The value is at least this old.
    std::optional<core::Timestamp> updatedAt = {};
    /// The store's own date, after which the value is not to be used.
    std::optional<core::Timestamp> expiresAt = {};
    /// As in VersionTimes.
    std::optional<core::Timestamp> versionCreatedAt = {};
};

/// Returns InvalidValue if the configuration has an option that the type lacks
/// (shared/api/provider_types.h).
[[nodiscard]] core::Result<void> checkOptionNames(const QString &providerType,
                                                  const QJsonObject &config);

/// A longer listing fails. A partial report would mark the unreported secrets as missing.
inline constexpr std::size_t maxListed = 200'000;
inline constexpr int deepestListed = 32;
/// The end of the year 9999, in seconds since 1970. RFC 3339 has no later time.
inline constexpr qint64 lastSecond = 253'402'300'799;
/// Returns nullopt for a time that cannot be written. The server would reject the whole report.
[[nodiscard]] std::optional<core::Timestamp>
reportableTime(const std::optional<core::Timestamp> &time);
/// Appends `found` if it is set. Returns InvalidValue beyond `maxListed`.
[[nodiscard]] core::Result<void> addListed(std::vector<ListedSecret> &listed,
                                           std::optional<ListedSecret> found);

/// True if the server accepts this name: 1 to 1,024 bytes without control characters. No request
/// can name other secrets, and one of them would make the server reject the whole report.
[[nodiscard]] bool isListable(const QString &secretRef);

/// Fault of a store that cannot serve this agent at all. It is sealed, unreachable, being upgraded
/// or full, it rejects the agent's login, or its root is not writable. Operators read `why` in
/// /readyz and in the log. It must name the cause, the setting and the next step, but no secret.
[[nodiscard]] core::Failure storeTrouble(const QString &why);
/// The same for a store that can be read but not written, perhaps on purpose. Only patch jobs wait.
[[nodiscard]] core::Failure writeTrouble(const QString &why);
/// Fault of a single place in a store, such as a webhook that decides about one namespace. Only
/// this job waits.
[[nodiscard]] core::Failure placeTrouble(const QString &why);
/// True for all three kinds of fault.
[[nodiscard]] bool isTrouble(const core::Error &error);
/// True for the first two kinds, which concern the whole store.
[[nodiscard]] bool isStoreTrouble(const core::Error &error);
[[nodiscard]] bool isWriteTrouble(const core::Error &error);

/// A write that has taken effect.
struct Written
{
    /// The new version, for users.
    QString version = {};
    WriteRace race = {};
    VersionTimes times = {};
};

struct WriteError : core::Error
{
    /// False only if it is certain that this call has written nothing.
    bool mayHaveWritten = true;
};

/// Takes no plain core::Failure, so each error must say whether the store may have the values.
template <typename T> using WriteStep = tl::expected<T, WriteError>;
using WriteResult = WriteStep<Written>;
using WriteFailure = tl::unexpected<WriteError>;

[[nodiscard]] WriteFailure writeFailure(core::Error error, bool mayHaveWritten);
[[nodiscard]] WriteFailure notWritten(const core::Failure &why);
[[nodiscard]] WriteFailure maybeWritten(const core::Failure &why);
/// For the error of a call that may take effect. Unavailable is a lost answer, and any other error
/// is a refusal.
[[nodiscard]] WriteFailure lostOrRefused(const core::Failure &why);

/// Errors of `read`, `readEarlier`, `write` and `list`, and what happens to the job:
/// - `storeTrouble(why)`: the fault concerns every secret. Examples are a sealed Vault, an expired
///   token, a rejected login and a missing root. The job is released at once and its request keeps
///   waiting. The agent claims nothing more for this provider until `probe` succeeds.
/// - `writeTrouble(why)`, only from `write`: the same, but reads and discoveries continue. For a
///   read-only or full root.
/// - `placeTrouble(why)`: the fault concerns only this secret or its surroundings. The job is
///   released at once, and the server offers it again after a pause that grows.
/// - Unavailable: the fault may pass within seconds. Examples are no answer, a rate limit, a 5xx
///   status without a better explanation, the upgrade of one mount, and a lock of another process.
///   The call is retried for some seconds. Then it counts as `placeTrouble`, and `probe` finds out
///   whether the whole store has a fault.
/// - Conflict, only from `write`: another writer changed the secret first. The patch starts again.
/// - `claimEnded()`, only from `write`: see maySend().
/// - Any other error is final and fails an approved request. Use it only for what a healthy store
///   would reject again tomorrow: a secret that a policy denies to a valid login, a value that is
///   too large, a wrong name, a mount of the wrong kind.
class Provider
{
public:
    Provider() = default;
    Provider(const Provider &) = delete;
    Provider &operator=(const Provider &) = delete;
    virtual ~Provider() = default;

    /// Returns `exists` as false if there is no such secret. Errors name the cause, but no content.
    /// Returns Unavailable if the provider does not respond.
    [[nodiscard]] virtual core::Result<StoredSecret> read(const Target &target,
                                                          const std::stop_token &stop) = 0;

    /// Returns true if it is certain, without a read of the value, that the secret still has this
    /// `shownVersion`. This implementation is never certain: a secret that is created again can
    /// get the same number.
    [[nodiscard]] virtual core::Result<bool> isAtVersion(const Target &, const QString &,
                                                         const std::stop_token &)
    {
        return false;
    }

    /// Reads an earlier version. Returns `exists` as false only if the version says that there was
    /// no secret. Returns InvalidValue if the store no longer has it, or if the secret is not the
    /// one that the patch has changed. This implementation is for stores that keep only the latest
    /// content.
    [[nodiscard]] virtual core::Result<StoredSecret>
    readEarlier(const Target &target, const EarlierVersion &version, const std::stop_token &stop);
    /// For a patch of a single key. Returns InvalidValue if this value would leave in use what its
    /// requester means to replace. This implementation accepts every value.
    [[nodiscard]] virtual core::Result<void> checkOnlyValue(const StoredSecret &before,
                                                            const QString &key,
                                                            const core::SecretBytes &value) const;
    /// Returns what users must know after this value was set in the secret. Here that is nothing.
    [[nodiscard]] virtual QString noteOnValue(const StoredSecret &secret, const QString &key,
                                              const core::SecretBytes &value) const;
    /// Returns what a read finds once `content` has replaced that of `before`. Makes no call.
    /// Returns nullopt if such a read would fail.
    [[nodiscard]] virtual std::optional<Outline> outlineOf(const Target &target,
                                                           const StoredSecret &before,
                                                           const core::SecretBytes &content) const;
    /// Replaces the whole content if the secret still has the version of `before`. Returns
    /// Conflict, without any write, if another writer changed it. Also succeeds without a write if
    /// the store shows that an earlier write of this job took effect.
    [[nodiscard]] virtual WriteResult write(const Target &target, const StoredSecret &before,
                                            const core::SecretBytes &content,
                                            const std::stop_token &stop) = 0;

    /// Deletes the secret so that `restore` can bring it back, or else refuses. Never destroys a
    /// value. `before` is from a read of this target. No later version is deleted, as far as the
    /// store can promise that. Errors are those of `write`. This implementation and the next are
    /// for stores that cannot delete.
    [[nodiscard]] virtual WriteStep<void> remove(const Target &target, const StoredSecret &before,
                                                 const std::stop_token &stop);
    /// Brings back the version that `deleted`, from a read of this target, has as `kept`. Never
    /// replaces a secret.
    [[nodiscard]] virtual WriteStep<void> restore(const Target &target, const StoredSecret &deleted,
                                                  const std::stop_token &stop);

    /// False if `write` can only notice another writer, and not keep from replacing its version.
    [[nodiscard]] virtual bool bindsWrites() const { return true; }

    /// Finds out what became of an earlier write of this job, which began when the secret had the
    /// `shownVersion` `version`. `now` is the secret as it is. `holds` tells whether a content has
    /// the values of the job. This implementation is for stores that keep only the latest content.
    [[nodiscard]] virtual core::Result<Settled>
    settle(const Target &target, const QString &version, const StoredSecret &now,
           const std::function<Holds(const StoredSecret &)> &holds, const std::stop_token &stop);
    /// Returns names and metadata of all secrets of the target, at most `maxListed`. Returns
    /// InvalidValue for more.
    [[nodiscard]] virtual core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) = 0;

    /// Returns the only folders that `list` looks into, each with a slash at its end. Empty if it
    /// lists all of the target.
    [[nodiscard]] virtual QStringList listedOnly(const ListTarget &) const { return {}; }

    /// Returns the mount of targets that name none. Empty for a store without mounts.
    [[nodiscard]] virtual QString defaultMount() const { return {}; }

    /// Checks whether the store can serve this agent's reads now. Runs in its own thread when the
    /// agent starts, every few minutes, and more often while the store has a fault. It may
    /// make one or two cheap calls that change no secret and end within seconds. Every error means
    /// that the store does not serve yet, including Unavailable. /readyz shows its message.
    [[nodiscard]] virtual core::Result<void> probe(const std::stop_token &stop);
    /// The same for writes. Runs only while patch jobs wait after a `writeTrouble`.
    [[nodiscard]] virtual core::Result<void> probeWriting(const std::stop_token &stop);

    /// Returns when this agent loses its access unless an operator renews it. Unset if no such time
    /// is known.
    [[nodiscard]] virtual std::optional<core::Timestamp> accessEnd() const { return {}; }
};

} // namespace sb::agent
