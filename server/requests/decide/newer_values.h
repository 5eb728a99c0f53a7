// A change never overwrites a value that is newer than its request, unless the approver who cast
// the deciding vote was shown that (invariant S19).
#pragma once

#include "server/inventory/secret_state.h"
#include "shared/api/access_request.h"
#include "shared/api/job_payload.h"

#include <QHash>

namespace sb::domain {

/// A request that was submitted later, but ran first.
struct LaterWrite
{
    QUuid requestId = {};
    QUuid requesterId = {};
    core::Timestamp at = {};
    /// False if its outcome is unknown.
    bool isCertain = true;
};

/// The versions that were written directly in the store after a submission.
struct OutsideWrites
{
    /// When the last of them was written, and when an agent saw it.
    core::Timestamp at = {};
    core::Timestamp seenAt = {};
    /// The secret before the first of them.
    ObservedVersion previous = {};
};

/// One key of a change that may have a newer value. At least one of the optionals is set.
struct NewerValue
{
    QString key = {};
    std::optional<LaterWrite> write = {};
    std::optional<OutsideWrites> outside = {};
};

/// The request that last wrote one key of a change, since that change was first requested.
struct LastWrite
{
    QString key = {};
    QUuid requesterId = {};
    /// The requester's name and email address. Empty if unknown.
    QString requester = {};
    /// False if its outcome is unknown.
    bool isCertain = true;
};

/// What has happened to the secret of a change since it was submitted, apart from the newer values
/// that its deciding approver was shown.
struct ChangesSince
{
    std::vector<NewerValue> values = {};
    /// Another request has deleted the secret, or may have.
    bool isDeleted = false;
};

/// Returns the first write by a later request, or null.
[[nodiscard]] const LaterWrite *laterWriteIn(const std::vector<NewerValue> &values);

/// Returns the codes of the warnings about these values. An undo has its own warnings.
[[nodiscard]] QStringList newerValueWarnings(const api::AccessRequest &change,
                                             const std::vector<NewerValue> &values);

/// Returns the writes behind the warning `newer_change`.
[[nodiscard]] std::vector<LastWrite> laterWrites(const std::vector<NewerValue> &values,
                                                 const std::vector<LastWrite> &lastWrites);

/// Returns other people's writes that a pending change would replace. They aren't newer than the
/// change, so they don't fail it, but its requester may not have known about them.
[[nodiscard]] std::vector<LastWrite> colleaguesWrites(const api::AccessRequest &change,
                                                      const std::vector<NewerValue> &values,
                                                      const std::vector<LastWrite> &lastWrites);

/// What a reader may learn about the writes that a change would replace.
struct WriteVisibility
{
    bool keys = false;
    bool requesters = false;
};

/// Returns the warning about the result of laterWrites() if `areLater`, and about that of
/// colleaguesWrites() otherwise. It has no times, so that a set's members can share it.
[[nodiscard]] QString overwriteText(const api::AccessRequest &change,
                                    const std::vector<LastWrite> &writes, bool areLater,
                                    WriteVisibility visible);

/// Returns whether the change has newer values, and `seenWarnings` let it overwrite them. They come
/// from the vote on this change if `isOwnVote` is true, and from one on another member of its set
/// otherwise.
[[nodiscard]] bool wasShown(const api::AccessRequest &change, const std::vector<NewerValue> &values,
                            const QStringList &seenWarnings, bool isOwnVote);

/// Returns the time up to which a vote that was shown these values covers the secret's changes.
[[nodiscard]] core::Timestamp shownUntil(const std::vector<NewerValue> &values);

/// Returns whether the server can tell without an agent that the change would overwrite a newer
/// value.
[[nodiscard]] bool isOvertaken(const api::AccessRequest &change,
                               const std::vector<NewerValue> &values);

/// Returns the failure reason of an overtaken change. `writer` names the requester of
/// laterWriteIn(), if there is one.
[[nodiscard]] QString overtakenText(const api::AccessRequest &change,
                                    const std::vector<NewerValue> &values, const QString &writer);

/// Returns the failure reason of a request that predates a deletion of its secret. It doesn't say
/// that nothing was written, because an earlier claim may have written.
[[nodiscard]] QString deletedSinceText(bool isRestore);

/// What an agent needs in order to find the newer values that the server doesn't know about.
struct BaseFacts
{
    QStringList keys = {};
    core::Timestamp submittedAt = {};
    /// The earlier times of the values that a correction kept.
    QHash<QString, core::Timestamp> keptSince = {};
    ObservedVersion latest = {};
};

/// Returns the version that each key must still match, grouping keys that have the same one.
[[nodiscard]] std::vector<api::BaseVersion> basesOf(const BaseFacts &facts,
                                                    const std::vector<NewerValue> &values);

} // namespace sb::domain
