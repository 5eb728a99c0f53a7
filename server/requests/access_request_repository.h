// Table access_requests. The database's clock decides which requests have expired.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"
#include "shared/core/uuid_text.h"

#include <optional>
#include <vector>

#include <QHash>
#include <QJsonArray>
#include <QSet>
#include <QString>
#include <QUuid>

namespace sb::storage {

/// User for whom a query runs. The SQL decides which requests they may see: their own, those that a
/// `secret.approve` grant covers, or all with `request.read_all`.
struct RequestViewer
{
    QUuid userId = {};
    /// Holds `request.read_all` globally.
    bool readAll = false;
    /// Scopes of the viewer's `secret.approve` grants, each a JSON object.
    QJsonArray approveScopes = {};
    /// False for callers who cannot vote whatever their grants, for example a token without
    /// secret.approve.
    bool canVote = false;
};

struct RequestFilter
{
    std::optional<core::UuidRange> ids = {};
    std::optional<QUuid> requesterId = {};
    std::optional<QString> status = {};
    std::optional<QString> type = {};
    std::optional<QUuid> projectId = {};
    std::optional<QString> environment = {};
    /// Lower limit of created_at, inclusive.
    std::optional<core::Timestamp> since = {};
    /// Upper limit of created_at, exclusive.
    std::optional<core::Timestamp> until = {};
    /// Only requests that the viewer may decide now.
    bool mayDecide = false;
    /// Only the first requests of accesses that run.
    bool runningAccess = false;
    /// With `mayDecide`: also those whose review the viewer can close.
    bool withReviews = false;
    /// Only emergencies whose review is open.
    bool toReview = false;
};

/// A request and its state at this moment.
struct OpenedRequest
{
    domain::AccessRequest request = {};
    /// expires_at has passed.
    bool isOverdue = false;
    bool isRequesterEnabled = false;
    bool hasVotes = false;
    /// An agent that could run its job was seen within the last five minutes.
    bool hasLiveAgent = false;
    /// There are agents, but none of them may run its job, online or not.
    bool isUnserved = false;
};

/// A request with its number of approvals, for a caller who wants to vote on it.
struct RequestToDecide
{
    domain::AccessRequest request = {};
    bool isOverdue = false;
    /// As `isEligible`.
    bool isEligible = false;
};

/// What a request is about, for lists of its jobs.
struct RequestSubject
{
    /// The effective reference.
    QString secretRef = {};
    QString requesterName = {};
};

namespace requests {

/// Sets created_at to now and expires_at to `expiresInSeconds` after now, or after the
/// request's `notBefore`.
void insert(Transaction &tx, const domain::AccessRequest &request, qint64 expiresInSeconds);
// These return a request without its number of approvals.

[[nodiscard]] std::optional<domain::AccessRequest> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<domain::AccessRequest> findForUpdate(Transaction &tx, const QUuid &id);
/// Same by the request's job.
[[nodiscard]] std::optional<domain::AccessRequest> findByJobForUpdate(Transaction &tx,
                                                                      const QUuid &jobId);
[[nodiscard]] std::optional<OpenedRequest> open(Transaction &tx, const QUuid &id);
/// Like `open`, but of the snapshot only the rules about who may vote. Each column that nobody
/// needs would cost time.
[[nodiscard]] std::optional<OpenedRequest> openToRead(Transaction &tx, const QUuid &id);

[[nodiscard]] std::optional<RequestToDecide> openToDecide(Transaction &tx, const QUuid &id,
                                                          const QUuid &voterId);

/// Returns false if the row does not exist.
[[nodiscard]] bool lock(Transaction &tx, const QUuid &id);
/// Locks a user's requests that are still in progress: pending and approved ones, and reads
/// whose values are still stored. Returns their ids.
[[nodiscard]] std::vector<QUuid> lockOpenOf(Transaction &tx, const QUuid &requesterId);
/// Returns the secret and the requester of those of `ids` that the viewer may see, by id.
[[nodiscard]] QHash<QUuid, RequestSubject> subjectsOf(Transaction &tx, const QSet<QUuid> &ids,
                                                      const RequestViewer &viewer);
/// Returns those of `ids` that the viewer may see.
[[nodiscard]] QSet<QUuid> visibleAmong(Transaction &tx, const QSet<QUuid> &ids,
                                       const RequestViewer &viewer);
/// Lists the requests that the viewer may see, newest first. Keyset (created_at, id).
[[nodiscard]] domain::Page<api::AccessRequest> list(Transaction &tx, const RequestViewer &viewer,
                                                    const RequestFilter &filter,
                                                    const domain::PageRequest &page);

/// Returns whether the user may vote on the request, whether or not they have voted already.
/// approveAtQuorum counts votes by the same rule (sb_may_vote).
[[nodiscard]] bool isEligible(Transaction &tx, const QUuid &id, const QUuid &voterId);

} // namespace requests

} // namespace sb::storage
