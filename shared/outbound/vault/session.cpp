#include "shared/outbound/vault/session.h"

#include "shared/codec/json_writer.h"
#include "shared/codec/plain_bytes.h"
#include "shared/core/clock.h"
#include "shared/core/timestamp_text.h"
#include "shared/outbound/vault/refusal.h"

#include <algorithm>
#include <array>

#include <QFile>
#include <QLoggingCategory>
#include <QScopeGuard>
#include <QUrl>

namespace sb::vault {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using codec::JsonDocument;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

Q_LOGGING_CATEGORY(vaultLog, "sb.vault")

/// Longest time between two checks of a token, even if it expires much later.
constexpr std::chrono::milliseconds maxPause = 1h;
/// After a failed login, waiting callers get the same error for this long, instead of each retrying
/// the login.
constexpr std::chrono::seconds loginPause = 1s;
/// The delays after a rejected secret ID. The last one repeats. They avoid a lockout: by default,
/// Vault locks the whole role at the fifth rejection, and resets the count after 15 minutes without
/// one.
constexpr std::array<std::chrono::seconds, 3> secretIdPauses{30s, 2min, 16min};

core::Failure refused(const Response &response)
{
    const Refusal why = refusalOf(
        response.status, QByteArrayView(response.body.data(), qsizetype(response.body.size())));
    ErrorCode code = ErrorCode::StoreDown;
    if (why == Refusal::Away)
        code = ErrorCode::Unavailable;
    else if (why == Refusal::Denied)
        code = ErrorCode::Forbidden;
    return failure(code, wordsFor(why, response.status));
}

core::Failure invalidResponse()
{
    return failure(ErrorCode::Unavailable, u"Vault returned an invalid response."_s);
}

/// Applies `read` to an object member of the response. Returns `without` if there is no such
/// member.
template <typename Found, typename Read>
Found memberOf(const Response &response, QStringView name, Found without, Read read)
{
    const auto body = JsonDocument::parseObject(
        QByteArrayView(response.body.data(), qsizetype(response.body.size())));
    const auto member = body ? body->root().member(name) : std::nullopt;
    return member && member->isObject() ? read(*member) : std::move(without);
}

QString encoded(const QString &path)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(path, "/"));
}

} // namespace

Session::Session(Credentials credentials, const QString &nameSpace, std::function<Send()> connect,
                 std::chrono::milliseconds retryPause, Now now)
    : m_credentials(std::move(credentials)),
      m_namespaceHint(
          nameSpace.isEmpty()
              ? u" If you use a namespace (HCP Vault always does), set %1NAMESPACE."_s.arg(
                    m_credentials.settings)
              : QString()),
      m_connect(std::move(connect)), m_retryPause(retryPause), m_now(std::move(now)),
      m_token(m_credentials.token.clone())
{
    if (m_credentials.isGivenToken())
        m_thread = std::jthread([this](const std::stop_token &stop) { keepAlive(stop); });
}

Session::~Session() = default;

Result<SecretBytes> Session::token(const Send &send, const std::stop_token &stop)
{
    // One caller logs in. The others wait for the lock and use the new token.
    const std::lock_guard lock(m_mutex);
    const bool endsSoon = m_renewAt && m_now() >= *m_renewAt;
    if (m_token.isEmpty() || endsSoon) {
        const auto done = logIn(send, stop);
        // If the login fails, keep using the old token, which is still valid for a while.
        if (!done && m_token.isEmpty())
            return failure(done);
    }
    return m_token.clone();
}

Result<SecretBytes> Session::tokenAfter(const SecretBytes &refused, const Send &send,
                                        const std::stop_token &stop)
{
    const std::lock_guard lock(m_mutex);
    if (m_token.equals(refused)) {
        if (m_credentials.isGivenToken())
            readFile();
        else if (const auto done = logIn(send, stop); !done)
            return failure(done);
    }
    return m_token.clone();
}

Result<void> Session::check(const SecretBytes &token, const QString &alsoOpen, const Send &send,
                            const std::stop_token &stop) const
{
    auto response = send({.path = u"auth/token/lookup-self"_s}, token, stop);
    if (response && response->status == 403 && !alsoOpen.isEmpty())
        response = send({.path = alsoOpen}, token, stop);
    if (!response)
        return failure(response);
    // Check the body as well, because a gateway's page or a truncated response can also have status
    // 200.
    if (response->status == 200)
        return memberOf(*response, u"data", Result<void>(invalidResponse()),
                        [](const codec::JsonNode &) { return Result<void>(); });
    if (response->status != 403)
        return refused(*response);
    if (!m_credentials.isGivenToken())
        return failure(ErrorCode::StoreDown,
                       u"Vault rejected a token that it had just issued (403)."_s);
    const bool hasFile = !m_credentials.tokenFile.isEmpty();
    return failure(
        ErrorCode::StoreDown,
        u"Vault rejected the token in %1TOKEN%2 (403) because it has expired or was revoked. "
        u"Replace it."_s.arg(m_credentials.settings, hasFile ? u"_FILE"_s : QString()));
}

bool Session::isSecretIdRefused() const
{
    const std::lock_guard lock(m_mutex);
    return m_failedLogin && m_failedLogin->refusals > 0;
}

std::optional<core::Timestamp> Session::lastDay() const
{
    const std::int64_t micros = m_lastDay.load();
    return micros == 0 ? std::nullopt : std::optional(core::Timestamp{micros});
}

void Session::readFile()
{
    if (m_credentials.tokenFile.isEmpty())
        return;
    auto content = codec::readSecretFile(m_credentials.tokenFile);
    const QString problem = content ? QString() : content.error().message;
    if (!problem.isEmpty() && problem != m_fileProblem)
        qCWarning(vaultLog, "%sTOKEN_FILE cannot be reloaded: %s",
                  qPrintable(m_credentials.settings), qPrintable(problem));
    m_fileProblem = problem;
    SecretBytes token = content ? std::move(*content) : SecretBytes();
    if (token.isEmpty() || token.view() == m_token.view())
        return;
    m_token = std::move(token);
    m_changed.notify_all();
}

Result<Call> Session::loginCall() const
{
    codec::JsonWriter json;
    json.beginObject();
    if (!m_credentials.appRoleId.isEmpty()) {
        SecretBytes id = m_credentials.appRoleSecretId.clone();
        if (!m_credentials.appRoleSecretIdFile.isEmpty()) {
            auto content = codec::readSecretFile(m_credentials.appRoleSecretIdFile);
            if (!content)
                return failure(ErrorCode::StoreDown,
                               u"%1APPROLE_SECRET_ID_FILE cannot be read: %2"_s.arg(
                                   m_credentials.settings, content.error().message));
            id = std::move(*content);
        }
        json.field(u"role_id", m_credentials.appRoleId);
        if (!id.isEmpty())
            json.key(u"secret_id").utf8(QByteArrayView(id.data(), qsizetype(id.size())));
        json.endObject();
        return Call{.method = "POST"_ba,
                    .path = u"auth/%1/login"_s.arg(encoded(m_credentials.appRoleMountPath)),
                    .body = json.take()};
    }
    QFile file(m_credentials.kubernetesTokenPath);
    if (!file.open(QIODevice::ReadOnly))
        return failure(ErrorCode::StoreDown, u"%1KUBERNETES_TOKEN_PATH cannot be read: %2"_s.arg(
                                                 m_credentials.settings, file.errorString()));
    QByteArray jwt = viewOf(codec::plainBytes(file.readAll())).trimmed().toByteArray();
    json.key(u"jwt").utf8(jwt).field(u"role", m_credentials.kubernetesRole).endObject();
    core::wipe(jwt);
    return Call{.method = "POST"_ba,
                .path = u"auth/%1/login"_s.arg(encoded(m_credentials.kubernetesMountPath)),
                .body = json.take()};
}

Result<void> Session::logIn(const Send &send, const std::stop_token &stop)
{
    auto call = loginCall();
    if (!call)
        return failure(call);
    const auto wiped = qScopeGuard([&] { core::wipe(call->body); });
    if (m_failedLogin && viewOf(m_failedLogin->sent) != call->body)
        m_failedLogin.reset();
    if (m_failedLogin && m_now() < m_failedLogin->nextTry)
        return failure(m_failedLogin->error);
    const auto response = send(*call, {}, stop);
    const auto done = takeLogin(response);
    if (done) {
        m_failedLogin.reset();
        return {};
    }
    FailedLogin failed{.sent = SecretBytes::takeFrom(call->body),
                       .error = done.error(),
                       .refusals = m_failedLogin ? m_failedLogin->refusals : 0};
    std::chrono::seconds pause = loginPause;
    if (response && response->status == 400 && !m_credentials.appRoleId.isEmpty()) {
        pause = secretIdPauses.at(std::min(failed.refusals++, secretIdPauses.size() - 1));
        const auto then =
            core::Timestamp::fromSeconds(core::SystemClock().now().seconds() + pause.count());
        failed.error.message += u" Retrying at %1, or as soon as the secret ID changes."_s.arg(
            QString::fromLatin1(core::toTextTs(then)));
    }
    failed.nextTry = m_now() + pause;
    m_failedLogin = std::move(failed);
    return failure(m_failedLogin->error);
}

Result<void> Session::takeLogin(const Result<Response> &response)
{
    if (!response)
        return failure(response);
    // Vault also responds with these statuses if the login path does not exist.
    if (response->status >= 400 && response->status <= 404)
        return failure(ErrorCode::StoreDown, loginRefused(response->status) + m_namespaceHint);
    if (response->status != 200)
        return refused(*response);
    return memberOf(*response, u"auth", Result<void>(invalidResponse()),
                    [&](const codec::JsonNode &auth) -> Result<void> {
                        const auto token = auth.member(u"client_token");
                        if (!token || !token->isString() || token->utf8().empty())
                            return invalidResponse();
                        m_token = token->toSecret();
                        codec::ObjectReader reader(auth, codec::Strictness::Lenient);
                        const std::chrono::seconds left(
                            reader.integer(u"lease_duration").value_or(0));
                        m_renewAt.reset();
                        if (left > 0s)
                            m_renewAt = m_now() + std::chrono::milliseconds(left) * 9 / 10;
                        return {};
                    });
}

QString Session::loginRefused(int status) const
{
    if (!m_credentials.appRoleId.isEmpty() && status == 403)
        return u"Vault rejected the login with %1APPROLE_ROLE_ID (403). Incorrect secret IDs may "
               u"have locked the role: see “vault read sys/locked-users”. Also check "
               u"%1APPROLE_MOUNT_PATH."_s.arg(m_credentials.settings);
    if (!m_credentials.appRoleId.isEmpty())
        return u"Vault rejected the login with %1APPROLE_ROLE_ID (%2). Check the role ID, the "
               u"secret ID and %1APPROLE_MOUNT_PATH."_s.arg(m_credentials.settings)
                   .arg(status);
    return u"Vault rejected the login with %1KUBERNETES_ROLE (%2). Check the role, its service "
           u"account and %1KUBERNETES_MOUNT_PATH."_s.arg(m_credentials.settings)
               .arg(status);
}

Result<TokenLife> Session::prolong(const SecretBytes &token, const Send &send,
                                   const std::stop_token &stop) const
{
    const auto lookup = send({.path = u"auth/token/lookup-self"_s}, token, stop);
    if (!lookup)
        return failure(lookup);
    if (lookup->status != 200)
        return refused(*lookup);
    const core::SystemClock clock;
    const auto found =
        memberOf(*lookup, u"data", std::optional<TokenLife>(),
                 [&](const codec::JsonNode &data) { return lifeFromLookUp(data, clock.now()); });
    if (!found)
        return invalidResponse();
    if (!found->left || !found->isRenewable)
        return *found;
    const auto renewed = send(
        {.method = "POST"_ba, .path = u"auth/token/renew-self"_s, .body = "{}"_ba}, token, stop);
    if (!renewed)
        return failure(renewed);
    if (renewed->status == 200) {
        const auto prolonged = memberOf(*renewed, u"auth", std::optional<TokenLife>(),
                                        [&](const codec::JsonNode &auth) {
                                            return lifeFromRenewal(auth, *found, clock.now());
                                        });
        return prolonged ? Result<TokenLife>(*prolonged) : Result<TokenLife>(invalidResponse());
    }
    if (refusalOf(renewed->status, {}) == Refusal::Away)
        return refused(*renewed);
    // If we get here, the token isn't permitted to renew itself.
    TokenLife life = *found;
    life.isRenewable = false;
    life.lastDay = clock.now().plusSeconds(life.left->count());
    return life;
}

void Session::warnIfChanged(const QString &warning)
{
    if (!warning.isEmpty() && warning != m_lastWarning)
        qCWarning(vaultLog, "%s", qPrintable(warning));
    m_lastWarning = warning;
}

void Session::keepAlive(const std::stop_token &stop)
{
    const Send send = m_connect();
    const QString setting =
        m_credentials.settings + (m_credentials.tokenFile.isEmpty() ? u"TOKEN"_s : u"TOKEN_FILE"_s);
    while (!stop.stop_requested()) {
        std::unique_lock lock(m_mutex);
        const SecretBytes token = m_token.clone();
        lock.unlock();
        const auto life = prolong(token, send, stop);
        if (stop.stop_requested())
            return;
        std::chrono::milliseconds pause = maxPause;
        if (life) {
            warnIfChanged(warningOf(*life, setting, core::SystemClock().now()));
            // Renew after half of the remaining time, which leaves room for many failed attempts.
            if (life->left)
                pause = std::clamp<std::chrono::milliseconds>(
                    std::chrono::milliseconds(*life->left) / 2, 100ms, maxPause);
        } else {
            const bool isDenied = life.error().code == ErrorCode::Forbidden;
            warnIfChanged(
                isDenied
                    ? u"Vault does not allow the token in %1 to look itself up (403). It has "
                      u"expired or was revoked, or its policy is missing auth/token/lookup-self."_s
                          .arg(setting)
                    : u"The token in %1 cannot be renewed right now: %2"_s.arg(
                          setting, life.error().message));
            if (!isDenied)
                pause = m_retryPause;
        }
        if (life)
            m_lastDay = life->lastDay ? life->lastDay->micros : 0;
        waitForAnother(token, pause, stop);
    }
}

/// Waits until the token differs from `than`, or `pause` has passed. We poll the token's file,
/// because nothing notifies us when it's replaced.
void Session::waitForAnother(const SecretBytes &than, std::chrono::milliseconds pause,
                             const std::stop_token &stop)
{
    const auto until = std::chrono::steady_clock::now() + pause;
    const auto isAnother = [&] { return !m_token.equals(than); };
    std::unique_lock lock(m_mutex);
    while (!stop.stop_requested() && !isAnother() && std::chrono::steady_clock::now() < until) {
        const auto step = std::min(until, std::chrono::steady_clock::now() + m_retryPause);
        (void)m_changed.wait_until(lock, stop, step, isAnother);
        readFile();
    }
}

} // namespace sb::vault
