// Table access_requests. The database's clock decides which requests have expired.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"
#include "server/requests/query/request_warnings_repository.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/core/uuid_text.h"

#include <optional>
#include <span>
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
    /// False for callers who cannot approve in an emergency, whatever their grants.
    bool canUseEmergency = false;
};

/// SQL condition for a row `r` of access_requests. Parameters: `readAll`, `userId` and
/// `approveScopes` of the viewer.
inline const QString maySeeCondition = QStringLiteral(uR"(
    (?::boolean OR r.requester_id = ?::uuid OR EXISTS (
        SELECT FROM jsonb_array_elements(?::jsonb) AS held (scope)
        WHERE sb_scope_covers(held.scope, r))))");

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
    /// Also requests whose secret is provisional and may be this one.
    std::optional<QUuid> secretId = {};
    /// Only pending and approved requests, and the first ones of accesses that run.
    bool isOpen = false;
    /// Only requests on which the viewer has voted. They are sorted by the time of that vote.
    bool decidedByMe = false;
    /// The viewer's own requests with values to reveal, or with a comment to answer.
    bool awaitsMe = false;
    /// Only requests that the viewer can approve in an emergency now.
    bool mayUseEmergency = false;
    /// Each must occur in the place, a key, the justification, or the requester's name or address.
    /// A page then looks at a limited number of requests, so it can be short and have a next one.
    QStringList words = {};
    /// The words as they were typed, if `words` have them decoded. Either list may match.
    QStringList typedWords = {};
    /// What a name among the words has said about the store.
    std::optional<QString> typeInName = {};
    std::optional<QUuid> storeInName = {};
};

/// A request and its state at this moment.
struct OpenedRequest
{
    domain::AccessRequest request = {};
    /// expires_at has passed.
    bool isOverdue = false;
    bool isRequesterEnabled = false;
    RequestWarnings warnings = {};
    /// Only `openMany` sets it.
    QString projectName = {};
};

/// What a request is about, for lists of its jobs.
struct RequestSubject
{
    QUuid secretId = {};
    /// The effective reference.
    QString secretRef = {};
    QString secretName = {};
    QString requesterName = {};
};

namespace requests {

/// Stores a new request with its values. It expires `ttlSeconds` after now, or after its
/// `notBefore`. With that time, the values expire with it. Locks the roles of its groups against
/// deletion, and returns false if one is gone. The caller must then roll back.
[[nodiscard]] bool insert(Transaction &tx, const domain::AccessRequest &request, qint64 ttlSeconds,
                          std::span<const domain::SecretWrap> values, qint64 valuesTtlSeconds);

// These return a request without its number of approvals.

[[nodiscard]] std::optional<domain::AccessRequest> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<domain::AccessRequest> findForUpdate(Transaction &tx, const QUuid &id);

[[nodiscard]] QHash<QUuid, domain::AccessRequest> findMany(Transaction &tx, const QSet<QUuid> &ids);
[[nodiscard]] QHash<QUuid, domain::AccessRequest> findWithVotes(Transaction &tx,
                                                                const QSet<QUuid> &ids);
/// Also has the votes, each with the name of its group.
[[nodiscard]] std::optional<domain::AccessRequest> findForTimeline(Transaction &tx,
                                                                   const QUuid &id);
/// Returns the request with its votes, and all that its warnings need. One SELECT, and a second for
/// an undo.
[[nodiscard]] std::optional<OpenedRequest> open(Transaction &tx, const QUuid &id,
                                                RequestExtras extras = RequestExtras::None);
/// The same for several requests, without their votes and the times of their keys.
[[nodiscard]] QHash<QUuid, OpenedRequest> openMany(Transaction &tx, const QSet<QUuid> &ids,
                                                   bool withQuorum);
/// The same for the pending and approved requests of a list. They keep their quorum and their
/// names.
[[nodiscard]] QHash<QUuid, OpenedRequest> openListed(Transaction &tx,
                                                     std::span<const api::AccessRequest> listed);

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
/// approveAtQuorum counts votes by the same rule, but for an order only of those who can sign.
[[nodiscard]] bool isEligible(Transaction &tx, const QUuid &id, const QUuid &voterId);

} // namespace requests

} // namespace sb::storage
