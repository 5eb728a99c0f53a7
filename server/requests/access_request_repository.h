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

/// The user a query runs for. The SQL decides which requests they may see: their own, those covered
/// by a `secret.approve` grant, or all of them with `request.read_all`.
struct RequestViewer
{
    QUuid userId = {};
    /// Has `request.read_all` globally.
    bool readAll = false;
    /// Scopes of the viewer's `secret.approve` grants, each a JSON object.
    QJsonArray approveScopes = {};
    /// False for callers who cannot vote regardless of their grants, such as a token without
    /// secret.approve.
    bool canVote = false;
    /// False for callers who cannot approve in an emergency, regardless of their grants.
    bool canUseEmergency = false;
};

/// SQL condition for a row `r` of access_requests. Parameters: `readAll`, `userId` and
/// `approveScopes` of the viewer.
inline const QString maySeeCondition = QStringLiteral(uR"(
    (?::boolean OR r.requester_id = ?::uuid OR EXISTS (
        SELECT FROM jsonb_array_elements(?::jsonb) AS held (scope)
        WHERE sb_scope_covers(held.scope, r))))");

/// Like `maySeeCondition`, but also true if the viewer can see the request because they have its
/// emergency role. Additional parameters: `canUseEmergency`, then `userId` twice.
inline const QString maySeeWithEmergencyCondition = u'(' + maySeeCondition + QStringLiteral(uR"(
    OR CASE WHEN ?::boolean AND r.emergency_role_id IS NOT NULL AND (r.status = 'pending' OR EXISTS (
                SELECT FROM emergencies e WHERE e.request_id = r.id AND e.user_id = ?::uuid))
            THEN sb_may_use_emergency(r, ?::uuid) END))");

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
    /// Only requests that started a timed access that is still active.
    bool runningAccess = false;
    /// With `mayDecide`: also include requests whose review the viewer can close.
    bool withReviews = false;
    /// Only emergencies whose review is open.
    bool toReview = false;
    /// Only requests for this secret, including those whose secret is provisional and could turn
    /// out to be this one.
    std::optional<QUuid> secretId = {};
    /// Only the current members of this set.
    std::optional<QUuid> setId = {};
    /// Only pending and approved requests, and those that started a timed access that is still
    /// active.
    bool isOpen = false;
    /// Only requests on which the viewer has voted, or whose emergency review they have closed.
    /// They are sorted by the time of that decision.
    bool decidedByMe = false;
    /// The viewer's own requests that have values to reveal or a comment awaiting a reply.
    bool awaitsMe = false;
    /// Only requests that the viewer can approve in an emergency now.
    bool mayUseEmergency = false;
    /// Every word must appear in the secret's location, a key, the justification, a database user's
    /// name, or the requester's name or email address. A search scans a limited number of requests
    /// per page, so a short page may not be the last one.
    QStringList words = {};
    /// The search words as typed, if they differ from the decoded ones in `words`. Either list may
    /// match.
    QStringList typedWords = {};
    /// If one of the search words is a secret name, these are the store type and store that it
    /// specifies.
    std::optional<QString> typeInName = {};
    std::optional<QUuid> storeInName = {};
    /// Lists only the first matching member of each set. A page with very many members ends early.
    bool foldsSets = false;
};

/// A request and its state at this moment.
struct OpenedRequest
{
    domain::AccessRequest request = {};
    /// expires_at has passed.
    bool isOverdue = false;
    bool isRequesterEnabled = false;
    RequestWarnings warnings = {};
    /// Set only by `openMany`.
    QString projectName = {};
};

/// What a request is about, for display in job lists.
struct RequestSubject
{
    QUuid secretId = {};
    /// The effective reference.
    QString secretRef = {};
    QString secretName = {};
    QString requesterName = {};
};

namespace requests {

/// Stores a new request with its values. The request expires `ttlSeconds` from now. If it has a
/// `notBefore`, both the request and its values expire `ttlSeconds` after that time. Locks the
/// roles of its approver groups against deletion. Returns false if one of the roles no longer
/// exists, in which case the caller must roll back.
///
/// A new set is stored in one transaction, whose rows would all have the same time. To keep the
/// members in order, each is dated one microsecond earlier for each of its `laterMembers`.
[[nodiscard]] bool insert(Transaction &tx, const domain::AccessRequest &request, qint64 ttlSeconds,
                          std::span<const domain::SecretWrap> values, qint64 valuesTtlSeconds,
                          int laterMembers);

// The `find` functions don't fill in the request's approval count.

[[nodiscard]] std::optional<domain::AccessRequest> find(Transaction &tx, const QUuid &id);
/// Takes the same locks as `lock`.
[[nodiscard]] std::optional<domain::AccessRequest> findForUpdate(Transaction &tx, const QUuid &id);

[[nodiscard]] QHash<QUuid, domain::AccessRequest> findMany(Transaction &tx, const QSet<QUuid> &ids);
[[nodiscard]] QHash<QUuid, domain::AccessRequest> findWithVotes(Transaction &tx,
                                                                const QSet<QUuid> &ids);
/// Includes the votes, each with its group name.
[[nodiscard]] std::optional<domain::AccessRequest> findForTimeline(Transaction &tx,
                                                                   const QUuid &id);
/// Returns the request with its votes and everything needed to compute its warnings. Runs one
/// SELECT, or two for an undo.
[[nodiscard]] std::optional<OpenedRequest> open(Transaction &tx, const QUuid &id,
                                                RequestExtras extras = RequestExtras::None);
/// Like `open` for several requests, but without votes or key timestamps.
[[nodiscard]] QHash<QUuid, OpenedRequest> openMany(Transaction &tx, const QSet<QUuid> &ids,
                                                   bool withQuorum);
/// Like `openMany`, but with votes and the results for each key.
[[nodiscard]] QHash<QUuid, OpenedRequest> openWithVotes(Transaction &tx, const QSet<QUuid> &ids);
/// Like `openMany`, for the pending and approved requests in a list. Reuses the quorum and names
/// they already have.
[[nodiscard]] QHash<QUuid, OpenedRequest> openListed(Transaction &tx,
                                                     std::span<const api::AccessRequest> listed);

/// Locks the request, along with the rest of its set of changes. Returns false if the row does not
/// exist.
[[nodiscard]] bool lock(Transaction &tx, const QUuid &id);
/// Locks a user's requests that are still in progress: pending and approved ones, and reads
/// whose values are still stored. Returns their ids.
[[nodiscard]] std::vector<QUuid> lockOpenOf(Transaction &tx, const QUuid &requesterId);
/// Returns the secret and requester of each request in `ids` that the viewer may see, keyed by id.
[[nodiscard]] QHash<QUuid, RequestSubject> subjectsOf(Transaction &tx, const QSet<QUuid> &ids,
                                                      const RequestViewer &viewer);
/// Returns the subset of `ids` that the viewer may see.
[[nodiscard]] QSet<QUuid> visibleAmong(Transaction &tx, const QSet<QUuid> &ids,
                                       const RequestViewer &viewer);
/// Lists the requests that the viewer may see, newest first, with keyset pagination on (created_at,
/// id). `withRollouts` also sets `rolloutFailure`.
[[nodiscard]] domain::Page<api::AccessRequest> list(Transaction &tx, const RequestViewer &viewer,
                                                    const RequestFilter &filter,
                                                    const domain::PageRequest &page,
                                                    bool withRollouts = false);
/// Returns the requests as `list` does with `withRollouts`, but in the order of `ids`. The viewer
/// must be allowed to see them. Doesn't set `mayDecide`.
[[nodiscard]] std::vector<api::AccessRequest>
listByIds(Transaction &tx, const RequestViewer &viewer, const std::vector<QUuid> &ids);

/// Returns whether the user may vote on the request, even if they have already voted.
/// approveAtQuorum counts votes by the same rule, except that for a signed order it only counts
/// voters who can sign.
[[nodiscard]] bool isEligible(Transaction &tx, const QUuid &id, const QUuid &voterId);

} // namespace requests

} // namespace sb::storage
