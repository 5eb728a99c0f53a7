#include "server/middleware/admission.h"

#include "server/platform/common/address_block.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/common/reauthentication_rules.h"
#include "server/platform/http/bearer_token.h"
#include "server/platform/http/route.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QHash>
#include <QLoggingCategory>

namespace sb::middleware {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

Q_LOGGING_CATEGORY(admissionLog, "sb.login")

/// Returns whether this is a login from a trusted proxy that lacks `header`. Only logins are
/// checked, because a proxy's own health checks have no client to report.
bool isProxiedLoginWithout(const char *header, const http::Request &request,
                           const TrustedProxies &proxies)
{
    return request.route->path == contract::routes::login &&
           !request.header(QByteArray(header).toLower()) &&
           std::ranges::any_of(proxies.networks, [&](const auto &network) {
               return QHostAddress(request.call.peerAddress).isInSubnet(network);
           });
}

Result<void> checkKind(const http::Request &request)
{
    const domain::Caller &actor = request.call.actor;
    if (request.route->auth == http::AuthClass::Session && !actor.sessionId)
        return failure(ErrorCode::Forbidden,
                       u"This action requires an interactive login. API tokens are not allowed."_s);
    if (actor.mustChangePassword && !request.route->duringPasswordChange)
        return failure(ErrorCode::PasswordChangeRequired,
                       u"You must change your password first."_s);
    if (actor.mustSetUpSecondFactor && !request.route->duringSecondFactorSetup)
        return failure(ErrorCode::SecondFactorSetupRequired,
                       u"This server requires a second factor. Set one up first."_s);
    return {};
}

Result<void> checkPermission(const http::Request &request)
{
    const QString &wanted = request.route->permission;
    if (wanted.isEmpty())
        return {};
    if (domain::hasRoutePermission(request.call.actor, wanted) ||
        (request.route->admitsAuditors &&
         domain::hasRoutePermission(request.call.actor, model::permissions::auditRead)))
        return {};
    const model::Permission *permission = model::findPermission(wanted);
    const bool isScopable = permission && permission->scopable;
    if (!isScopable)
        return domain::lacksGlobally(wanted);
    return failure(ErrorCode::MissingPermission, u"You need the permission %1."_s.arg(wanted));
}

QString validateParameter(const QStringList &known, const QString &name)
{
    return known.isEmpty() ? u"This route does not accept query parameters."_s
                           : core::unknownWord(u"query parameter", name, known);
}

Result<void> checkQuery(const http::Request &request)
{
    if (request.route->anyQuery)
        return {};
    for (const auto &[name, value] : request.query) {
        if (!request.route->query.contains(name))
            return failure(ErrorCode::InvalidQuery, validateParameter(request.route->query, name),
                           name);
    }
    return {};
}

} // namespace

Result<void> Admission::checkActor(const http::Request &request)
{
    if (const auto fit = checkKind(request); !fit)
        return fit;
    return checkPermission(request);
}

http::Sender Admission::senderOf(const http::Request &request) const
{
    const auto ofAddress = [&](const QByteArray &credential) {
        return http::Sender{.known =
                                services::addressBlock(clientAddress(request, m_rules.proxies)),
                            .claimed = credential.isEmpty() ? 0 : qHash(credential)};
    };
    // Return no sender for these routes, because a health probe must not have to wait behind an
    // export from the same address.
    if (request.route->workerPool == http::WorkerPool::Stream)
        return {};
    // Identify agents by secret rather than by address, since many can share an address. A call
    // without a valid secret never reaches a handler.
    if (request.route->auth == http::AuthClass::Agent)
        return {.claimed = qHash(request.header("x-agent-secret").value_or(QByteArray()))};
    // For a login, the request body is the credential.
    if (request.route->auth == http::AuthClass::Public)
        return ofAddress(request.body);
    const auto bearer = http::bearerTokenOf(request);
    const QByteArray token =
        bearer ? *bearer : m_rules.cookie.tokenIn(request).value_or(QByteArray());
    const auto account = m_authentication.accountOfLogin(token);
    return account ? http::Sender{.known = core::toText(*account)} : ofAddress(token);
}

Result<void> Admission::admit(http::Request &request) const
{
    if (const auto admitted = authenticate(request); !admitted)
        return admitted;
    return checkFreshLogin(request);
}

/// Warns once if the proxy setup hides clients' addresses. Everyone behind the proxy then counts as
/// one client, so one person's wrong passwords can lock out all the others.
void Admission::warnOfUnknownProxy(const http::Request &request) const
{
    const char *header =
        m_rules.proxies.header == ProxyHeader::Forwarded ? "Forwarded" : "X-Forwarded-For";
    if (isProxiedLoginWithout(header, request, m_rules.proxies) && !m_hasWarned.test_and_set())
        qCWarning(
            admissionLog,
            "A login from %s, which is in SB_TRUSTED_PROXIES, is missing the %s header. If it came "
            "through your proxy, configure the proxy to add the client's address. Otherwise, a few "
            "wrong passwords will lock an account for everyone behind the proxy.",
            qUtf8Printable(request.call.peerAddress), header);
    if (!m_rules.proxies.networks.empty() || !request.header("x-forwarded-for") ||
        m_hasWarned.test_and_set())
        return;
    qCWarning(admissionLog,
              "A call from %s has an X-Forwarded-For header, but SB_TRUSTED_PROXIES is not set. If "
              "this is your proxy, set SB_TRUSTED_PROXIES to its address. Otherwise, a few wrong "
              "passwords will lock an account for everyone behind the proxy.",
              qUtf8Printable(request.call.peerAddress));
}

Result<void> Admission::checkFreshLogin(const http::Request &request) const
{
    return request.route->needsFreshLogin
               ? domain::checkFreshLogin(request.call, m_rules.freshLoginSeconds)
               : Result<void>();
}

Result<void> Admission::authenticate(http::Request &request) const
{
    request.call.startedAt = m_authentication.now();
    warnOfUnknownProxy(request);
    request.call.peerAddress = clientAddress(request, m_rules.proxies);
    if (request.route->auth != http::AuthClass::Public) {
        auto identity = identify(request);
        if (!identity)
            return failure(identity);
        request.call.actor = std::move(*identity);
        if (const auto may = checkActor(request); !may)
            return may;
    }
    return checkQuery(request);
}

Result<domain::Caller> Admission::identify(const http::Request &request) const
{
    switch (request.route->auth) {
    case http::AuthClass::Agent:
        return identifyAgent(request);
    case http::AuthClass::Scim:
        return identifyScim(request);
    default:
        return identifyUser(request);
    }
}

Result<domain::Caller> Admission::identifyAgent(const http::Request &request) const
{
    const auto agentId = core::uuidFromText(request.pathText(contract::path_names::id));
    if (!agentId)
        return failure(ErrorCode::InvalidId, u"The agent ID in the path must be a UUID."_s);
    const auto secret = request.header("x-agent-secret");
    if (!secret || secret->isEmpty())
        return failure(ErrorCode::Unauthenticated, u"The X-Agent-Secret header is required."_s);
    if (!request.clientCertificate && m_rules.agentCertificates == AgentCertificates::Required)
        return failure(ErrorCode::Unauthenticated,
                       u"This server requires a client certificate from agents."_s);
    if (!hasAcceptableCertificate(request, *agentId))
        return m_authentication.refuseAgent(request.call, *agentId);
    return m_authentication.agent(request.call, *agentId, *secret);
}

bool Admission::hasAcceptableCertificate(const http::Request &request, const QUuid &agentId) const
{
    const auto &shown = request.clientCertificate;
    if (m_rules.agentCertificates == AgentCertificates::Ignored)
        return true;
    if (!shown)
        return m_rules.agentCertificates == AgentCertificates::Optional;
    const QString wanted = agentId.toString(QUuid::WithoutBraces);
    return shown->isVerified && shown->names.contains(wanted, Qt::CaseInsensitive);
}

Result<domain::Caller> Admission::identifyUser(const http::Request &request) const
{
    if (!request.header("authorization") && m_rules.allowUserId && request.route->takesUserId) {
        const auto claimed = request.queryText(contract::query_names::userId);
        if (const auto userId = claimed.and_then(core::uuidFromText))
            return m_authentication.byUserId(*userId);
    }
    const auto token = http::bearerTokenOf(request);
    if (const auto cookie = m_rules.cookie.tokenIn(request)) {
        if (token)
            return failure(
                ErrorCode::Unauthenticated,
                u"This call includes both a login cookie and a bearer token. Send only one."_s);
        if (!m_rules.cookie.isFromOwnPage(request))
            return failure(ErrorCode::Unauthenticated, http::ownPageRule());
        return m_authentication.bearer(request.call, *cookie);
    }
    if (!token)
        return failure(ErrorCode::Unauthenticated,
                       u"Authentication required. Log in or use an API token."_s);
    return m_authentication.bearer(request.call, *token);
}

Result<domain::Caller> Admission::identifyScim(const http::Request &request) const
{
    // Okta sends the header exactly as the administrator typed it, which may be the token without
    // `Bearer`.
    const QByteArray typed = request.header("authorization").value_or(QByteArray());
    return m_scimTokens.identify(request.call, http::bearerTokenOf(request).value_or(typed));
}

} // namespace sb::middleware
