// Routes as data: each table row holds everything that the server defines for a path.
#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/platform/http/worker_pool.h"
#include "shared/codec/json_schema.h"
#include "shared/core/result.h"

#include <functional>
#include <optional>
#include <vector>

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace sb::http {

enum class AuthClass {
    Public,
    /// Login JWT or API token.
    Bearer,
    /// Login session of a person. API tokens are rejected.
    Session,
    /// The `X-Agent-Secret` of the agent identified by `{id}` in the path.
    Agent,
    /// An identity provider's SCIM token. It is not valid for any other routes.
    Scim,
};

enum class Idempotency {
    /// The Idempotency-Key header is ignored.
    None,
    /// A 2xx response is stored for 24 h and replayed.
    Replay,
    /// The response carries a secret and is not stored. A repeated call gets 409 already_done with
    /// the resource's id.
    Secret,
    /// The response carries a secret, and the handler decides whether a repeated call gets it.
    Handler,
};

/// What happens to a call that exceeds its identity's rate limit.
enum class OverRate {
    /// 429 with Retry-After.
    Refuse,
    /// 204, which an agent treats as "no work available".
    NoContent,
    /// Served and not counted, because it belongs to work in flight.
    Serve,
};

using Handler = std::function<core::Result<Response>(const Request &)>;

/// An error as the client may see it.
struct ShownError
{
    core::ErrorCode code = core::ErrorCode::Internal;
    int status = 500;
    QString message = {};
    QString requestId = {};
};

/// Renders an error in a custom format. Returns nullopt to use a problem document instead.
using ErrorFormat = std::function<std::optional<Response>(const ShownError &)>;

struct Route
{
    Method method = Method::Get;
    /// For example `/api/v1/requests/{id}/approve`.
    QByteArray path = {};
    AuthClass auth = AuthClass::Bearer;
    /// Required permission, or empty if there is none. For a scoped permission, this check passes
    /// if any of the caller's grants includes it.
    QString permission = {};
    /// Accepted query parameters. Any other parameter causes a 400, unless `anyQuery` is set.
    QStringList query = {};
    Handler handler = {};
    /// If not set, errors are problem documents (RFC 9457).
    ErrorFormat errorFormat = {};
    WorkerPool workerPool = WorkerPool::Normal;
    OverRate overRate = OverRate::Refuse;
    Idempotency idempotency = Idempotency::None;
    /// Must succeed before a stored response is replayed. Not set if `permission` alone decides who
    /// may see the response.
    Handler replayCheck = {};
    /// Converts a stored response before it is replayed. May throw Refusal.
    std::function<Response(const Request &, const Response &)> adaptReplay = {};
    qint64 bodyLimit = 4 * 1024 * 1024;
    bool anyQuery = false;
    /// Value of Cache-Control. Empty means `no-store` under /api/v1.
    QByteArray cacheControl = {};
    /// The query parameter `user_id` may replace a credential if SB_ALLOW_USER_ID_PARAM is set. For
    /// development only.
    bool takesUserId = false;
    /// Schema that the body must match before it is processed, or null if the route doesn't read a
    /// body. Outlives the route table.
    const codec::JsonSchema *bodySchema = nullptr;
    /// Base path, without a trailing `/`, where a resource created by this route can be fetched
    /// with GET. Empty if there is none. Set by `findItems`.
    QByteArray itemsAt = {};
    bool mayOmitBody = false;
    /// Available to users who must change their password first.
    bool duringPasswordChange = false;
    /// Available to users who must set up a second factor first.
    bool duringSecondFactorSetup = false;
    /// An administrative action, for which the user may have to reauthenticate
    /// (SB_ADMIN_FRESH_LOGIN).
    bool needsFreshLogin = false;
    /// audit.read is accepted in place of `permission`.
    bool admitsAuditors = false;
};

using RouteTable = std::vector<Route>;

/// Sets `itemsAt` on each POST route, for the Location header. Looks for a GET route for `{id}`
/// under the route's own path, then under its parent path.
void findItems(RouteTable &table);

/// Processes a request from the parsed head to the handler (server/middleware/pipeline). Runs in
/// the route's pool, never throws and always returns a response. `request.route` and
/// `pathArguments` are set. `request.call` has no authenticated actor yet.
using Pipeline = std::function<Response(Request &)>;
/// Checks the credential using only the head, before more than 64 KiB of the body is read. Returns
/// the identity that the body is charged to. An error is sent to the client immediately.
using HeadCheck = std::function<core::Result<QString>(const Request &)>;

} // namespace sb::http
