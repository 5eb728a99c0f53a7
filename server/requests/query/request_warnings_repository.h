// What has happened to a request's values, place and secret since it was submitted.
#pragma once

#include "server/inventory/secret_facts.h"
#include "server/platform/database/transaction.h"
#include "server/requests/decide/newer_values.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/api/access_request.h"
#include "shared/api/secret_details.h"
#include "shared/core/timestamp.h"

#include <optional>

#include <QList>
#include <QSet>
#include <QString>
#include <QUuid>

namespace sb::storage {

/// The users who may vote on a pending request with a signed order, and can sign it.
struct OrderSigners
{
    QList<QUuid> approve = {};
    /// The users who can sign an emergency approval, regardless of their roles.
    QList<QUuid> emergency = {};
};

/// How many other open requests for its secret a request is compared with.
inline constexpr int maxComparedRequests = 20;

struct OtherRequest
{
    QUuid id = {};
    QUuid requesterId = {};
};

struct RequestWarnings
{
    domain::ValueTraces values = {};
    bool isProjectArchived = false;
    /// The project no longer has an environment with this name.
    bool isEnvironmentGone = false;
    /// For a delete or a restore: a request that changed the secret after it was submitted.
    std::optional<OtherRequest> changeSince = {};
    /// For other changes.
    std::vector<domain::NewerValue> newerValues = {};
    std::vector<domain::LastWrite> lastWrites = {};
    /// With RequestExtras::ForMany: the secret has changed too often to fill in `newerValues`.
    bool hasUncomparedWrites = false;
    /// Another member of the request's set would overwrite a newer value. Queries leave this unset.
    bool hasNewerValueInSet = false;
    /// The secret was or may have been deleted since submission, so the job will fail.
    bool isDeletedSince = false;
    /// For a patch: another pending or approved request that would write one of its keys.
    std::optional<OtherRequest> rival = {};
    /// For a patch without a `rival`: there may still be one, because its secret has more than
    /// maxComparedRequests other open changes.
    bool isCrowded = false;
    /// For a queued patch: an earlier change to its secret has been due for over a minute. For a
    /// queued read: the read is waiting for an earlier change.
    bool isHeldUp = false;
    /// The request's job has been due for 30 seconds, and no agent has claimed it.
    bool isUntaken = false;
    /// The claim on the request's job has expired.
    bool isAbandoned = false;
    /// For an executed read: it ran ahead of an earlier change that no agent could claim.
    bool hasPassedChange = false;
    /// An agent's note about the queued or successful job.
    QString jobNote = {};
    /// The request would write binary data to AWS.
    bool hasBinaryValue = false;
    /// A live agent can generate the random values that the request asks for.
    bool hasGeneratingAgent = false;
    /// A live agent can write values with the types that the request specifies.
    bool hasAgentForTypes = false;
    /// The request needs a special ability, such as removing keys or undoing, that no live agent
    /// has.
    bool lacksAbleAgent = false;
    /// For an undo: the secret has changed since the request being undone was executed.
    bool isChangedSince = false;
    /// For an undo: since it was submitted, another request has written one of its keys or an agent
    /// has detected an outside change.
    bool isWrittenAfterUndo = false;
    /// For an undo: other members of the undone request's set will keep their new values.
    bool isPartialUndo = false;
    /// The requester has been granted access to a key whose value they are not meant to know.
    bool hasRequesterAccess = false;
    /// The request is waiting for a value from someone whose account is disabled.
    bool isColleagueDisabled = false;
    /// Only set while the request is open.
    domain::SecretFacts secret = {};
    /// While the request is waiting for an agent: why no agent can use the store. Empty if one can.
    QString storeTrouble = {};
    /// For an executed read: when the next unrevealed value will be deleted.
    std::optional<core::Timestamp> valuesExpireAt = {};
    /// The requester still has permission to request this secret. Ignores whether their account is
    /// disabled.
    bool mayRequesterRequest = true;
    /// An agent that could run the request's job was seen within the last five minutes.
    bool hasLiveAgent = false;
    /// Agents exist, but none of them, online or offline, is allowed to run the request's job.
    bool isUnserved = false;
    /// False if no online agent can list a secret's keys. Only checked with
    /// RequestExtras::ForVoter.
    bool mayHaveInspector = true;
    /// See api::AccessRequest::isUrgent.
    bool isUrgent = false;
    std::optional<OrderSigners> signers = {};

    // The remaining fields require RequestExtras::ForRequester.

    /// For a read: the requester has another read of one of its keys that is still open or has
    /// values to reveal.
    bool isAskedTwice = false;
    /// There are enough eligible voters. For a signed order, this is computed even without
    /// RequestExtras::ForRequester.
    bool isQuorumReachable = true;
};

/// Data that is too slow to load every time a request is read.
enum class RequestExtras {
    None,
    /// For the response to a submission. Adds two warnings, and skips those that can only arise
    /// later.
    ForRequester,
    /// Adds the history, for an eligible voter.
    ForVoter,
    /// Only for requests::openMany and requests::openListed.
    ForMany,
    /// Like ForMany, but also says whether an agent is looking up the keys, so that clients can
    /// reload a set until they arrive.
    ForSet
};

namespace request_warnings {

/// Returns the SQL column `same_ids` for the request `r`. The SQL from `columns()` expects a
/// subquery to provide this column. It is only computed for open requests, since only those have
/// warnings.
[[nodiscard]] QString sameIds(RequestExtras extras);

/// Returns the WITH clause that RequestExtras::ForMany and ForSet need. It looks up agents once per
/// store for the requests in `:ids`.
[[nodiscard]] QString withServedStores();
/// Returns SQL columns about the request `r`.
[[nodiscard]] QString columns(RequestExtras extras);
[[nodiscard]] RequestWarnings from(const Row &row, const api::AccessRequest &request,
                                   RequestExtras extras);
/// Needs RequestExtras::ForVoter.
[[nodiscard]] api::RequestHistory historyFrom(const Row &row);

/// Returns whether the keys of this patch may have changed since it was executed.
[[nodiscard]] bool isChangedAfterPatch(Transaction &tx, const QUuid &requestId);
/// Returns whether someone else's open request would write one of the draft's keys. The requester's
/// own requests are ignored, because the draft may be correcting one of them.
[[nodiscard]] bool hasForeignRival(Transaction &tx, const QUuid &secretId,
                                   const api::RequestDraft &draft, const QUuid &requesterId);
/// Returns the reads whose secrets are known to have changed since they were executed.
[[nodiscard]] QSet<QUuid> outdatedReadsAmong(Transaction &tx, const QList<QUuid> &readIds);
/// See RequestWarnings::isWrittenAfterUndo.
[[nodiscard]] bool isWrittenAfterUndo(Transaction &tx, const QUuid &undoId);
/// Adds the warnings that only an undo can have. They have their own query, because few requests
/// are undos, and they would make the main statement much larger.
void addUndoWarnings(Transaction &tx, const QUuid &undoId, RequestWarnings &warnings);

} // namespace request_warnings

} // namespace sb::storage
