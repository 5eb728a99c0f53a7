#include "server/identity/trusts/trust_login.h"

#include "server/identity/oidc/oidc_tokens.h"
#include "server/identity/trusts/pipeline_run.h"
#include "server/identity/trusts/trust_repository.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/common/email_rules.h"
#include "server/platform/crypto/agent_secret.h"
#include "server/platform/crypto/signed_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QJsonDocument>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

constexpr qint64 trustLoginSeconds = 3600;

struct TrustedAccount
{
    api::User user = {};
    std::vector<api::Trust> trusts = {};
};

std::optional<TrustedAccount> findTrustedAccount(Transaction &tx, const QString &email)
{
    const auto address = domain::checkExistingEmail(email, {});
    const auto found = address ? storage::users::findByEmail(tx, *address) : std::nullopt;
    if (!found)
        return std::nullopt;
    return TrustedAccount{
        .user = found->user,
        .trusts = storage::trusts::listOf(tx, found->user.id, {.limit = domain::maxTrustsOfAccount})
                      .items};
}

core::Failure trustLoginFailed()
{
    return failure(
        ErrorCode::InvalidCredentials,
        u"Login failed. The token does not match any of this account's trusts. An administrator "
        u"can find out why with: sbctl audit --action auth.trust_login -o json"_s);
}

} // namespace

struct TrustLogin::Verdict
{
    /// The trust that accepts the token or, failing that, the closest match. Its ID is null if
    /// there is none.
    api::Trust trust = {};
    /// The token's claims, if the trust accepts it.
    QJsonObject claims = {};
    std::optional<domain::TrustRefusal> refusal = {};
    /// The issuer couldn't be reached, so a trust may still accept the token once it responds.
    bool isIssuerUnreachable = false;

    static Verdict refused(const QString &reason, const QString &claim = {})
    {
        return {.refusal = domain::TrustRefusal{.claim = claim, .reason = reason}};
    }

    /// Issuers are compared exactly. If a trust has the token's issuer spelled differently, this
    /// mentions that trust in the refusal.
    void nameMisspelled(const std::vector<api::Trust> &trusts, const QString &issuer)
    {
        const auto similar = std::ranges::find_if(trusts, [&](const api::Trust &each) {
            return each.issuer != issuer && domain::isSameAddress(each.issuer, issuer);
        });
        if (similar == trusts.end())
            return;
        refusal.value().reason +=
            u" The trust %1 uses the issuer %2. Recreate it with an issuer that matches the token "
            u"exactly."_s.arg(core::quoted(similar->name), core::quoted(similar->issuer));
        if (trust.id.isNull())
            trust = *similar;
    }
};

Result<OpenedSession> TrustLogin::logIn(const domain::CallContext &call, const QString &email,
                                        const core::SecretBytes &token) const
{
    if (const auto admitted = m_parts.throttle.admit(call); !admitted)
        return failure(admitted);
    using Found = std::optional<TrustedAccount>;
    const Found account =
        m_parts.unitOfWork
            .read([&](Transaction &tx) -> Result<Found> { return findTrustedAccount(tx, email); })
            .value();
    if (!account)
        return refuse(call, {}, Verdict::refused(u"No account has this email address."_s));
    // This runs outside any transaction, because the issuer may be slow.
    const Verdict verdict = account->user.enabled ? judge(account->trusts, token)
                                                  : Verdict::refused(u"The account is disabled."_s);
    if (verdict.refusal)
        return refuse(call, account->user.id, verdict);
    return open(call, account->user, verdict);
}

TrustLogin::Verdict TrustLogin::judge(const std::vector<api::Trust> &trusts,
                                      const core::SecretBytes &token) const
{
    if (m_parts.audience.isEmpty())
        return Verdict::refused(u"SB_PUBLIC_URL is not set on this server."_s);
    const auto unverified = crypto::unverifiedContent(core::viewOf(token));
    if (!unverified)
        return Verdict::refused(unverified.error().message);
    // The unverified issuer is only used to select trusts. The trusts themselves determine where
    // the keys come from.
    const QString issuer = unverified->value("iss"_L1).toString();
    Verdict nearest = Verdict::refused(
        u"The account has no trust for the issuer %1."_s.arg(core::quoted(issuer)), u"iss"_s);
    // Trusts without their own keys share one signature check, so that an unreachable issuer is
    // only contacted once.
    std::optional<Result<QJsonObject>> byIssuer;
    for (const api::Trust &trust : trusts) {
        if (trust.issuer != issuer)
            continue;
        if (trust.keys.isEmpty() && !byIssuer)
            byIssuer = signedClaims(providerOf(issuer), token);
        const Result<QJsonObject> claims =
            trust.keys.isEmpty()
                ? byIssuer.value()
                : crypto::verifySigned(core::viewOf(token), QJsonDocument(trust.keys).toJson());
        const auto refusal = claims ? domain::refusalBy(trust, *claims, m_parts.audience,
                                                        m_parts.clock.now().seconds())
                                    : domain::TrustRefusal{.reason = claims.error().message};
        if (!refusal)
            return {.trust = trust, .claims = *claims};
        if (nearest.trust.id.isNull() || refusal->passed > nearest.refusal.value().passed)
            nearest = {.trust = trust, .refusal = refusal};
    }
    nearest.nameMisspelled(trusts, issuer);
    nearest.isIssuerUnreachable =
        byIssuer && !*byIssuer && byIssuer->error().code == ErrorCode::Unavailable;
    return nearest;
}

const oidc::Provider &TrustLogin::providerOf(const QString &issuer) const
{
    const std::lock_guard lock(m_mutex);
    return m_providers.try_emplace(issuer, issuer, m_parts.networks).first->second;
}

Result<OpenedSession> TrustLogin::open(const domain::CallContext &call, const api::User &user,
                                       const Verdict &verdict) const
{
    core::SecretBytes secret = crypto::makeApiToken(m_parts.random);
    const storage::trusts::Login login{.id = QUuid::createUuid(),
                                       .trustId = verdict.trust.id,
                                       .hash = crypto::hashApiToken(secret.view()),
                                       .run = domain::pipelineRunOf(verdict.trust, verdict.claims),
                                       .seconds = trustLoginSeconds};
    const auto expiresAt =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<core::Timestamp>> {
            // This also locks the account. Disabling an account takes the same lock before it
            // deletes the trusts, so the two can't overlap.
            storage::users::rememberLogin(tx, user.id);
            const auto end = storage::trusts::insertLogin(tx, login);
            if (!end)
                return trustLoginFailed();
            m_parts.throttle.refund(tx, call.peerAddress);
            AuditEvent event{.action = u"auth.trust_login"_s,
                             .resource = userResource(user.id),
                             .metadata = login.run,
                             .actor = userResource(user.id)};
            event.metadata.insert(u"token_id"_s, core::toText(login.id));
            event.metadata.insert(u"address"_s, call.peerAddress);
            return Audited<core::Timestamp>(*end, std::move(event));
        });
    if (!expiresAt)
        return refuse(call, user.id, Verdict::refused(u"The trust was just deleted."_s));
    return OpenedSession{.token = std::move(secret), .expiresAt = *expiresAt, .user = user};
}

core::Failure TrustLogin::refuse(const domain::CallContext &call,
                                 const std::optional<QUuid> &userId, const Verdict &verdict) const
{
    const domain::TrustRefusal &why = verdict.refusal.value();
    const QString resource = userId ? userResource(*userId) : u"auth:login"_s;
    QJsonObject metadata{{u"reason"_s, why.reason}};
    if (!why.claim.isEmpty())
        metadata.insert(u"claim"_s, why.claim);
    if (!verdict.trust.id.isNull())
        metadata.insert(u"trust"_s, verdict.trust.name);
    // Failed attempts are audited once a minute per subject. The subject includes the claim, so
    // that once someone fixes one claim, a refusal for the next shows up immediately. Callers can't
    // make up new subjects of this form.
    m_parts.failedAttempts.record(
        call, u"trust:%1:%2:%3"_s.arg(resource, verdict.trust.name, why.claim),
        {.action = u"auth.trust_login"_s, .resource = resource, .metadata = metadata});
    if (!verdict.isIssuerUnreachable)
        return trustLoginFailed();
    return failure(core::Error{.code = ErrorCode::Unavailable,
                               .message = u"The token cannot be verified right now. Try again."_s,
                               .retryAfterSeconds = 1});
}

} // namespace sb::services
