// What happened around a request since it was submitted: to its values, its place and its secret.
#pragma once

#include "server/inventory/secret_facts.h"
#include "server/platform/database/transaction.h"
#include "server/requests/submit/undo_rules.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/api/access_request.h"
#include "shared/api/secret_details.h"
#include "shared/core/timestamp.h"

#include <optional>

#include <QList>
#include <QString>
#include <QUuid>

namespace sb::storage {

/// The users who may give a pending order their vote, and can sign it.
struct OrderSigners
{
    QList<QUuid> approve = {};
    /// Whatever their roles are.
    QList<QUuid> emergency = {};
};

struct OtherRequest
{
    QUuid id = {};
    QUuid requesterId = {};
};

struct RequestWarnings
{
    domain::ValueTraces values = {};
    bool isProjectArchived = false;
    /// The project has no environment with this name any more.
    bool isEnvironmentGone = false;
    /// For a patch: a request that has written one of its keys since its submission.
    std::optional<OtherRequest> newerChange = {};
    /// Its job will fail (jobs::isOvertaken).
    bool isDeletedSince = false;
    /// For a patch: another pending or approved request that would write one of its keys.
    std::optional<OtherRequest> rival = {};
    /// For a queued patch: an earlier change of its secret has been due for over a minute. For a
    /// queued read: it waits for an earlier change.
    bool isHeldUp = false;
    /// Its job has been due for 30 seconds, and no agent has claimed the job.
    bool isUntaken = false;
    /// The claim of its job has lapsed.
    bool isAbandoned = false;
    /// For an executed read: it has not waited for an earlier change, which no agent could take.
    bool hasPassedChange = false;
    /// What an agent has said of the job that is queued or has succeeded.
    QString jobNote = {};
    /// It would write bytes that are no text to AWS.
    bool hasBinaryValue = false;
    /// A live agent can make the values that the request wants to have made.
    bool hasGeneratingAgent = false;
    /// It removes keys or is an undo, and no live agent can do that.
    bool lacksAbleAgent = false;
    /// For an undo: the secret has changed since the undone request.
    bool isChangedSince = false;
    /// For an undo: since its submission, another request has written one of its keys, or an agent
    /// has found a version from outside.
    bool isWrittenAfterUndo = false;
    /// The requester has an approved access to a key whose value they are not meant to know.
    bool hasRequesterAccess = false;
    /// It waits for a value from somebody whose account is disabled.
    bool isColleagueDisabled = false;
    /// Only while the request is open.
    domain::SecretFacts secret = {};
    /// While it waits for an agent: why none can use the store. Empty if one can.
    QString storeTrouble = {};
    /// For an executed read: when the next value that nobody has revealed is deleted.
    std::optional<core::Timestamp> valuesExpireAt = {};
    /// The requester may still request this secret. Also holds for a disabled account.
    bool mayRequesterRequest = true;
    /// An agent that could run its job was seen within the last five minutes.
    bool hasLiveAgent = false;
    /// There are agents, but none of them may run its job, online or not.
    bool isUnserved = false;
    /// False if no online agent can tell the keys of secrets. Only RequestExtras::ForVoter checks
    /// that.
    bool mayHaveInspector = true;
    /// As the member of a request.
    bool isUrgent = false;
    std::optional<OrderSigners> signers = {};

    // The rest needs RequestExtras::ForRequester.

    /// For a read: the requester has another request for one of its keys that is still of use.
    bool isAskedTwice = false;
    /// Enough people can vote. For an order, this needs no extras.
    bool isQuorumReachable = true;
};

/// What takes too long to find for each read of a request.
enum class RequestExtras {
    None,
    /// For the response to a submission: two more warnings, and none that need time to arise.
    ForRequester,
    /// The history, for somebody who may vote.
    ForVoter,
    /// Only for requests::openMany and requests::openListed.
    ForMany
};

namespace request_warnings {

/// Returns the column `same_ids` for the request `r`, which `columns` needs from a subquery. Only
/// open requests have warnings.
[[nodiscard]] QString sameIds(RequestExtras extras);

/// Returns the WITH clause that RequestExtras::ForMany needs. It asks once for the agents of each
/// store among the requests `:ids`.
[[nodiscard]] QString withServedStores();
/// Returns SQL columns about the request `r`.
[[nodiscard]] QString columns(RequestExtras extras);
[[nodiscard]] RequestWarnings from(const Row &row, const api::AccessRequest &request,
                                   RequestExtras extras);
/// Needs RequestExtras::ForVoter.
[[nodiscard]] api::RequestHistory historyFrom(const Row &row);

/// Returns what the server knows of changes of the secret after this executed patch.
[[nodiscard]] domain::NewerValues newerValuesAfter(Transaction &tx, const QUuid &requestId);
/// Returns whether an open request of somebody else would write a key of the draft. The
/// requester's own may be the one that the draft corrects.
[[nodiscard]] bool hasForeignRival(Transaction &tx, const QUuid &secretId,
                                   const api::RequestDraft &draft, const QUuid &requesterId);
/// Returns whether the server knows that the secret is no longer as this executed read has found
/// it.
[[nodiscard]] bool isChangedAfterRead(Transaction &tx, const QUuid &readId);
/// As the member of RequestWarnings.
[[nodiscard]] bool isWrittenAfterUndo(Transaction &tx, const QUuid &undoId);

} // namespace request_warnings

} // namespace sb::storage
