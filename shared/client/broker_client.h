// Client for the routes that users call, for sbctl and the console. Objects without secrets are
// returned as JSON. Secret values and tokens are returned as SecretBytes.
#pragma once

#include "shared/api/access_request.h"
#include "shared/api/reveal_selection.h"
#include "shared/client/api_channel.h"
#include "shared/codec/json_reader.h"
#include "shared/core/secret_bytes.h"
#include "shared/core/timestamp.h"

#include <chrono>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <QDeadlineTimer>
#include <QJsonValue>
#include <QUuid>

namespace sb::client {

struct LoginSession
{
    core::SecretBytes token = {};
    core::Timestamp expiresAt = {};
    QUuid userId = {};
    QString email = {};
};

struct JsonResponse
{
    QJsonValue value = {};
    /// Cursor of the next page. Empty on the last page.
    QString nextCursor = {};
    /// The server had already executed this call under the same Idempotency-Key.
    bool isReplayed = false;
};

/// A parsed response for the typed clients, such as RequestApi.
struct DocumentResponse
{
    int status = 0;
    /// Empty for 204.
    std::optional<codec::JsonDocument> document = {};
    /// Cursor of the next page. Empty on the last page.
    QString nextCursor = {};
    /// The ETag exactly as sent, for use in If-Match. Empty if there is none.
    QByteArray entityTag = {};
};

struct RevealedValue
{
    QUuid wrapId = {};
    QUuid requestId = {};
    QString keyName = {};
    core::SecretBytes value = {};
    /// Unset if the agent didn't report a type.
    std::optional<api::ValueType> type = {};
};

struct RevealedPage
{
    /// At least one.
    std::vector<RevealedValue> values = {};
    /// What to pass to BrokerClient::reveal for the next page. Empty after the last one.
    std::vector<api::RevealSelection> remaining = {};
};

/// One key of a patch.
struct PatchValue
{
    QString keyName = {};
    core::SecretBytes value = {};
    /// Set if the agent generates the value, in which case `value` isn't sent.
    std::optional<api::GeneratedValue> generate = {};
    /// For a correction: the server reuses this key's value from the corrected request.
    bool isKept = false;
    /// The key is removed from the secret.
    bool isRemoved = false;
    /// Set if somebody else enters the value.
    std::optional<api::ValueAsk> ask = {};
    /// The type to write `value` with. By default, the key keeps its type where possible.
    std::optional<api::ValueType> type = {};
    /// For an unencrypted type: the wrap in which the requester revealed the original, or the
    /// secret that shows it as a plain value.
    std::optional<QUuid> originalId = {};
};

/// An access request before it's submitted, without values. Only the fields that a requester can
/// set are used.
struct RequestDraft : api::AccessRequest
{
    /// Id of the project as the user wrote it. The server checks it.
    QString project = {};
};

using Query = std::vector<std::pair<QString, QString>>;

template <typename T> using ResponseCallback = std::function<void(ApiResult<T>)>;

/// Outcome of one call, for the observer of all calls.
struct CallReport
{
    /// nullptr after a success.
    const ApiError *error = nullptr;
    /// Unset if there was no response.
    std::optional<core::Timestamp> serverTime = {};
};

/// How long BrokerClient::reveal keeps retrying after transient errors.
inline constexpr std::chrono::seconds revealTimeout{50};

/// Asks the user to prove their identity again. Calls `done` at most once, passing true if they
/// did.
using ProofRequest = std::function<void(const ApiError &why, std::function<void(bool)> done)>;

class BrokerClient
{
public:
    /// `client` must outlive this object.
    BrokerClient(HttpClient &client, const QUrl &server) : m_channel(client, server) {}

    /// Sets the bearer token of all later calls. An empty token sends none.
    void setToken(core::SecretBytes token) { m_token = std::move(token); }

    /// Sets a function that runs after every later call, before the call's own callback. It can
    /// track whether the server is reachable and the session valid.
    void setObserver(std::function<void(const CallReport &)> observer)
    {
        m_observer = std::make_shared<Observer>(std::move(observer));
    }

    /// Sets the function to call when the server rejects a call with FreshLoginRequired. Once the
    /// user has proven their identity, the call is sent again, and its callback receives only the
    /// second response.
    void setProofRequest(ProofRequest request)
    {
        m_proofRequest = std::make_shared<ProofRequest>(std::move(request));
    }

    /// Leave `code` empty until the server asks for a second factor (see needsCode).
    void login(const QString &email, const core::SecretBytes &password,
               const core::SecretBytes &code, QObject *context,
               ResponseCallback<LoginSession> callback) const;
    /// Exchanges the code from a browser login (BrowserLogin) for a session. `password` may be
    /// empty.
    void loginWithCode(const QString &code, const QByteArray &verifier,
                       const core::SecretBytes &password, QObject *context,
                       ResponseCallback<LoginSession> callback) const;
    /// Proves the logged-in user's identity again after a FreshLoginRequired error. Leave `code`
    /// empty until the server asks for it (see needsCode).
    void prove(const core::SecretBytes &password, const core::SecretBytes &code, QObject *context,
               ResponseCallback<void> callback) const;
    void logout(QObject *context, ResponseCallback<void> callback) const;
    void changePassword(const core::SecretBytes &current, const core::SecretBytes &wanted,
                        QObject *context, ResponseCallback<void> callback) const;

    /// Sends a GET that returns JSON. `path` is an output of contract::pathOf.
    void get(const QString &path, const Query &query, QObject *context,
             ResponseCallback<JsonResponse> callback) const;
    /// Sends a POST that returns JSON or nothing. `idempotencyKey` makes a retry safe. It is empty
    /// for routes that do not support it.
    void post(const QString &path, const QByteArray &body, const QString &idempotencyKey,
              QObject *context, ResponseCallback<JsonResponse> callback) const;

    /// Sends any call that returns JSON or nothing. Adds the bearer token.
    void exchange(ApiCall call, QObject *context,
                  ResponseCallback<DocumentResponse> callback) const;

    /// Reveals as many of the selected values as fit into a page. This works only once, because the
    /// server then deletes them. If any selected value can't be revealed, none is. Transient errors
    /// are retried, since the server returns the same page again for one minute. All pages can use
    /// the same `idempotencyKey`.
    void reveal(const std::vector<api::RevealSelection> &selections, const QString &idempotencyKey,
                QObject *context, ResponseCallback<RevealedPage> callback) const;

private:
    using Observer = std::function<void(const CallReport &)>;

    template <typename T, typename Read>
    void send(ApiCall call, QObject *context, ResponseCallback<T> callback, Read read) const;

    void revealUntil(const QDeadlineTimer &end, std::chrono::milliseconds pause,
                     const ApiCall &call, QObject *context,
                     ResponseCallback<RevealedPage> callback) const;

    void callWithProof(const ApiCall &call, QObject *context, HttpCallback callback) const;

    ApiChannel m_channel;
    core::SecretBytes m_token;
    /// Shared with pending calls.
    std::shared_ptr<Observer> m_observer = std::make_shared<Observer>();
    /// Shared with pending calls. Empty if there is none.
    std::shared_ptr<ProofRequest> m_proofRequest;
};

/// Returns whether the server asks for a second factor, or for another code after a wrong one.
[[nodiscard]] bool needsCode(const ApiError &error);

/// Writes the members that are common to the request bodies of all drafts.
void writeDraft(codec::JsonWriter &json, const RequestDraft &draft);

/// Returns `?name=value&…` with percent-encoded values, or an empty string without pairs.
[[nodiscard]] QString queryText(const Query &query);

/// Returns a key for one user action. Every attempt at the action must send the same key.
[[nodiscard]] QString makeIdempotencyKey();

} // namespace sb::client
