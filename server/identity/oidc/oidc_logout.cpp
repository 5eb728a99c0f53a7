#include "server/identity/oidc/oidc_logout.h"

#include "server/identity/login/session_repository.h"
#include "server/identity/oidc/oidc_tokens.h"
#include "server/identity/oidc/user_identity_repository.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/crypto/signed_text.h"

#include <QLoggingCategory>
#include <QUrlQuery>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

Q_LOGGING_CATEGORY(providerLogoutLog, "sb.login")

core::Failure refusedLogout(const domain::CallContext &call, const core::Error &error)
{
    qCWarning(providerLogoutLog,
              "A logout request from the identity provider had no effect. %s Request ID: %s",
              qUtf8Printable(error.message), qUtf8Printable(call.requestId));
    const bool isPassing = error.code == ErrorCode::Unavailable;
    return failure(isPassing ? ErrorCode::Unavailable : ErrorCode::BadRequest,
                   isPassing ? QString() : u"The logout token is not valid."_s);
}

} // namespace

Result<QJsonObject> OidcLogout::verify(const core::SecretBytes &token) const
{
    return signedClaims(m_provider, token);
}

std::optional<QJsonObject> OidcLogout::verifyFromCache(const core::SecretBytes &token) const
{
    const auto keys = m_provider.cachedKeys();
    if (!keys)
        return std::nullopt;
    const auto claims = crypto::verifySigned(core::viewOf(token), *keys);
    return claims ? std::optional(*claims) : std::nullopt;
}

Result<void> OidcLogout::end(const domain::CallContext &call,
                             const Result<QJsonObject> &claims) const
{
    const oidc::ClientSettings &client = m_provider.settings();
    if (!claims)
        return refusedLogout(call, claims.error());
    const auto out = domain::loggedOutBy(
        *claims,
        {.issuer = client.issuer, .clientId = client.clientId, .now = m_clock.now().seconds()});
    if (!out)
        return refusedLogout(call, out.error());
    const auto ended =
        m_unitOfWork.write(call, [&](storage::Transaction &tx) -> Result<MaybeAudited<bool>> {
            const std::vector<QUuid> users = endSessions(tx, *out);
            if (users.empty())
                return MaybeAudited<bool>{};
            return MaybeAudited<bool>{
                .value = true,
                .events = {{.action = u"auth.logout"_s,
                            .resource = userResource(users.front()),
                            .metadata = {{u"cause"_s, u"identity provider"_s},
                                         {u"sessions_ended"_s, static_cast<qint64>(users.size())}},
                            .actor = u"system"_s}}};
        });
    return ended ? Result<void>() : Result<void>(failure(ended));
}

/// Ends the sessions and returns one user ID for each. They all belong to the same user.
std::vector<QUuid> OidcLogout::endSessions(storage::Transaction &tx,
                                           const domain::LoggedOut &out) const
{
    const auto userId =
        out.subject.isEmpty()
            ? std::nullopt
            : storage::user_identities::findUser(tx, m_provider.settings().issuer, out.subject);
    // End only this provider session, so the person stays logged in on other browsers and machines.
    if (!out.session.isEmpty())
        return storage::sessions::revokeOfProvider(tx, out.session, userId);
    if (!userId)
        return {};
    // Locking the user's row makes us wait for any session that is being opened.
    (void)storage::users::findForUpdate(tx, *userId);
    return std::vector<QUuid>(static_cast<std::size_t>(storage::sessions::revokeAllOf(tx, *userId)),
                              *userId);
}

QUrl OidcLogout::page(const domain::CallContext &call, const QString &idToken) const
{
    const auto metadata = m_provider.metadata();
    if (!metadata) {
        qCWarning(providerLogoutLog,
                  "Could not log a user out of the identity provider. %s Request ID: %s",
                  qUtf8Printable(metadata.error().message), qUtf8Printable(call.requestId));
        return {};
    }
    return pageOf(*metadata, idToken);
}

std::optional<QUrl> OidcLogout::pageFromCache(const QString &idToken) const
{
    const auto metadata = m_provider.cachedMetadata();
    return metadata ? std::optional(pageOf(*metadata, idToken)) : std::nullopt;
}

QUrl OidcLogout::pageOf(const oidc::Metadata &metadata, const QString &idToken) const
{
    QUrl page = metadata.endSession;
    if (page.isEmpty())
        return {};
    // These parameters are defined in OpenID Connect RP-Initiated Logout 1.0, 2.
    QUrlQuery query(page);
    query.addQueryItem(u"client_id"_s, QString::fromLatin1(QUrl::toPercentEncoding(
                                           m_provider.settings().clientId)));
    if (!idToken.isEmpty())
        query.addQueryItem(u"id_token_hint"_s, idToken);
    page.setQuery(query);
    return page;
}

} // namespace sb::services
