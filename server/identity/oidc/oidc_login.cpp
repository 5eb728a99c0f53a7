#include "server/identity/oidc/oidc_login.h"

#include "server/identity/oidc/oidc_tokens.h"
#include "server/identity/oidc/user_identity_repository.h"
#include "server/identity/scim/scim_group_repository.h"
#include "server/identity/scim/scim_token_repository.h"
#include "shared/core/base64_text.h"
#include "shared/core/wording.h"
#include "shared/crypto/constant_time.h"
#include "shared/crypto/sha256.h"

#include <QJsonArray>
#include <QLoggingCategory>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::AskingProgram;
using domain::ExternalPerson;
using domain::LoginFault;
using storage::Transaction;

namespace {

Q_LOGGING_CATEGORY(providerLoginLog, "sb.login")

constexpr std::size_t stateBytes = 32;
/// How long the person has to log in at the provider, including any second factor.
constexpr int loginSeconds = 600;
/// How long a program has to exchange the code for a session.
constexpr int codeSeconds = 60;
/// How long a person has to type the code, or the password of the account being linked.
constexpr int typedCodeSeconds = 300;

/// Logs why a login failed, for administrators.
void logLoginFault(const domain::CallContext &call, const QString &reason)
{
    qCWarning(providerLoginLog, "Login with the identity provider failed. %s Request ID: %s",
              qUtf8Printable(reason), qUtf8Printable(call.requestId));
}

LoginFault loginFaultOf(const core::Error &error)
{
    switch (error.code) {
    case ErrorCode::Unavailable:
        return LoginFault::ProviderAway;
    case ErrorCode::InvalidCredentials:
        return LoginFault::Expired;
    default:
        return LoginFault::Rejected;
    }
}

core::Failure expiredCode()
{
    return failure(ErrorCode::InvalidCredentials,
                   u"This login has expired or was already used. Log in again."_s, u"/code"_s);
}

} // namespace

OidcLogin::OidcLogin(const OidcLoginParts &parts, OidcLoginRules rules)
    : m_parts(parts), m_rules(std::move(rules)), m_accounts(m_rules.accounts)
{}

QByteArray OidcLogin::randomText() const
{
    return core::toBase64Url(core::viewOf(m_parts.random.bytes(stateBytes)));
}

bool OidcLogin::mayBegin(const domain::CallContext &call) const
{
    return m_parts.throttle.admit(call).has_value();
}

Result<oidc::Metadata> OidcLogin::fetchMetadata() const
{
    return m_parts.provider.metadata();
}

LoginStep OidcLogin::begin(const domain::CallContext &call, const AskingProgram &program,
                           const QByteArray &browser, const Result<oidc::Metadata> &metadata) const
{
    if (!metadata) {
        logLoginFault(call, metadata.error().message);
        return {.fault = loginFaultOf(metadata.error()), .program = program};
    }
    const QByteArray state = randomText();
    const QByteArray secret = browser.isEmpty() ? randomText() : browser;
    const auto begun =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Unaudited<bool>> {
            storage::oidc_logins::begin(tx, crypto::sha256(state),
                                        {.program = program, .browserHash = crypto::sha256(secret)},
                                        loginSeconds);
            return Unaudited<bool>{AuditExemption::LoginCounters, true};
        });
    if (!begun)
        return {.fault = LoginFault::Busy, .program = program};
    const auto secrets = m_parts.fingerprints.ofProviderLogin(state);
    const QUrl page = m_parts.provider.loginPage(
        *metadata, {.redirectUrl = m_rules.callbackUrl,
                    .scopes = m_rules.scopes,
                    .state = state,
                    .nonce = secrets.nonce,
                    .challenge = core::toBase64Url(crypto::sha256(secrets.verifier)),
                    .maxAgeSeconds = program.maxAgeSeconds});
    return {.provider = page, .program = program, .browser = secret};
}

LoginStep OidcLogin::resume(const domain::CallContext &call, const ProviderResponse &response) const
{
    using Asked = std::optional<storage::BegunLogin>;
    const auto asked =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Unaudited<Asked>> {
            return Unaudited<Asked>{
                AuditExemption::LoginCounters,
                storage::oidc_logins::take(tx, crypto::sha256(response.state.toUtf8()))};
        });
    if (!asked || !*asked)
        return {.fault = LoginFault::Expired};
    const AskingProgram &program = (*asked)->program;
    // The login must finish in the browser that started it. Otherwise, someone could start a login
    // and trick another person into finishing it.
    if (!crypto::equalInConstantTime((*asked)->browserHash, crypto::sha256(response.browser))) {
        // On a phone, the provider's app may return to a different browser. If one of our pages
        // started the login, send the user back to that page so that they can try again. If a local
        // program started it, don't redirect to the program's port, which must not receive a
        // stranger's login.
        return {.fault = LoginFault::OtherBrowser,
                .program = program.returnTo.isEmpty() ? std::nullopt : std::optional(program)};
    }
    if (!response.error.isEmpty()) {
        logLoginFault(
            call, u"The provider returned %1 %2."_s.arg(core::quoted(response.error),
                                                        core::quoted(response.errorDescription)));
        return {.fault = LoginFault::Cancelled, .program = program};
    }
    const QString &issuer = m_parts.provider.settings().issuer;
    if (!response.issuer.isEmpty() && response.issuer != issuer) {
        logLoginFault(call, u"The response's issuer %1 does not match SB_OIDC_ISSUER."_s.arg(
                                core::quoted(response.issuer)));
        return {.fault = LoginFault::Rejected, .program = program};
    }
    return {.program = program};
}

LoginStep OidcLogin::finish(const domain::CallContext &call, const AskingProgram &program,
                            const Result<Identified> &identified) const
{
    if (!identified) {
        logLoginFault(call, identified.error().message);
        return {.fault = loginFaultOf(identified.error()), .program = program};
    }
    const auto &provenAt = identified->person.provenAt;
    if (program.maxAgeSeconds && provenAt &&
        domain::isOldLogin(*provenAt, *program.maxAgeSeconds, m_parts.clock.now().seconds()))
        return {.fault = LoginFault::OldLogin, .program = program};
    const QByteArray code = randomText();
    if (const auto fault = admit(call, *identified, program, code))
        return {.fault = fault, .program = program};
    return {.program = program,
            .code = code,
            .idToken = core::viewOf(identified->tokens.idToken).toByteArray()};
}

Result<OidcLogin::Identified> OidcLogin::identify(const domain::CallContext &call,
                                                  const ProviderResponse &response) const
{
    const auto secrets = m_parts.fingerprints.ofProviderLogin(response.state.toUtf8());
    auto tokens = m_parts.provider.exchange(
        {.code = response.code, .verifier = secrets.verifier, .redirectUrl = m_rules.callbackUrl});
    if (!tokens)
        return failure(tokens);
    auto claims = signedClaims(m_parts.provider, tokens->idToken);
    if (!claims)
        return failure(claims);
    const std::int64_t now = m_parts.clock.now().seconds();
    const auto fit =
        domain::checkIdToken(*claims, {.issuer = m_parts.provider.settings().issuer,
                                       .clientId = m_parts.provider.settings().clientId,
                                       .nonce = QString::fromLatin1(secrets.nonce),
                                       .now = now});
    if (!fit)
        return failure(fit);
    // Read this before merging in the user info, which isn't signed.
    const auto provenAt = domain::loginTimeIn(*claims, now);
    if (const auto added = addUserInfo(*claims, tokens->accessToken); !added)
        return failure(added);
    ExternalPerson person = domain::personIn(*claims, m_rules.groupsClaim, m_rules.externalIdClaim);
    person.provenAt = provenAt;
    if (!person.groups)
        qCWarning(providerLoginLog,
                  "A user is in too many groups to fit in the token, so only their groups from "
                  "SCIM count. To fix this, %s. Request ID: %s",
                  qUtf8Printable(domain::tooManyGroupsFix.toString()),
                  qUtf8Printable(call.requestId));
    // Without an external ID, the person could end up with a second account that SCIM can't
    // disable.
    if (person.externalId.isEmpty())
        return failure(ErrorCode::InvalidValue,
                       u"The provider did not send the %1 claim (SB_OIDC_EXTERNAL_ID_CLAIM)."_s.arg(
                           core::quoted(m_rules.externalIdClaim)));
    return Identified{.person = std::move(person), .tokens = std::move(*tokens)};
}

/// Some providers put nothing but the subject in the ID token.
Result<void> OidcLogin::addUserInfo(QJsonObject &claims, const core::SecretBytes &accessToken) const
{
    if (claims.contains("email"_L1) && claims.contains(m_rules.externalIdClaim) &&
        claims.contains(m_rules.groupsClaim))
        return {};
    const auto more = m_parts.provider.userInfo(accessToken);
    if (!more)
        return failure(more.error().code,
                       u"The user info request failed. "_s + more.error().message);
    // User info with a different subject belongs to a different person (OpenID Connect Core 1.0,
    // 5.3.2).
    if (!more->isEmpty() && more->value("sub"_L1) != claims.value("sub"_L1))
        return failure(ErrorCode::InvalidValue,
                       u"The provider returned user info for a different subject."_s);
    for (auto each = more->begin(); each != more->end(); ++each) {
        if (!claims.contains(each.key()))
            claims.insert(each.key(), each.value());
    }
    return {};
}

std::optional<LoginFault> OidcLogin::admit(const domain::CallContext &call,
                                           const Identified &identified,
                                           const AskingProgram &program,
                                           const QByteArray &code) const
{
    const ExternalPerson &person = identified.person;
    const core::SecretBytes &refreshToken = identified.tokens.refreshToken;
    std::optional<LoginFault> fault;
    const auto admitted =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
            const std::optional<LastAdmin> lastAdmin = lastAdminFor(tx);
            FoundAccount account = m_accounts.find(tx, person, lastAdmin);
            fault = account.fault;
            if (fault)
                return failure(core::Error{.code = ErrorCode::InvalidCredentials,
                                           .message = domain::textOf(*fault),
                                           .auditAction = u"auth.login"_s,
                                           .auditResource = u"auth:login"_s});
            storage::LoginCode stored{.challenge = program.challenge,
                                      .userId = account.userId,
                                      .provenAt = person.provenAt,
                                      .groups = person.groups,
                                      .hasGroupsClaim = person.hasGroupsClaim,
                                      .externalId = person.externalId,
                                      .providerSession = person.session};
            if (!refreshToken.isEmpty())
                stored.refreshToken =
                    m_parts.fingerprints.sealRefreshToken(account.userId, refreshToken);
            if (account.needsPassword) {
                stored.issuer = person.issuer;
                stored.subject = person.subject;
            } else {
                m_parts.throttle.refund(tx, call.peerAddress);
                account.events.append_range(followGroups(tx, stored, lastAdmin));
                if (account.closed && lastAdmin)
                    account.events.append_range(m_groupRoles.apply(tx, account.closed, *lastAdmin));
            }
            const bool isTyped = !program.port || account.needsPassword;
            storage::oidc_logins::insertCode(tx, crypto::sha256(code), stored,
                                             isTyped ? typedCodeSeconds : codeSeconds);
            return MaybeAudited<bool>{.value = true,
                                      .events = std::move(account.events),
                                      .whyNone = AuditExemption::LoginCounters};
        });
    if (!admitted)
        logLoginFault(call, u"%1 Issuer: %2, subject: %3, email address: %4."_s.arg(
                                admitted.error().message, core::quoted(person.issuer),
                                core::quoted(person.subject), core::quoted(person.email)));
    return fault;
}

Result<ProvenPerson> OidcLogin::prove(const domain::CallContext &call, const QByteArray &code,
                                      const QByteArray &verifier,
                                      const std::optional<core::SecretBytes> &password) const
{
    const QByteArray codeHash = crypto::sha256(code);
    const auto found = m_parts.unitOfWork
                           .read([&](Transaction &tx) -> Result<std::optional<storage::LoginCode>> {
                               return storage::oidc_logins::findCode(tx, codeHash);
                           })
                           .value();
    if (!found || !crypto::equalInConstantTime(core::toBase64Url(crypto::sha256(verifier)),
                                               found->challenge.toLatin1()))
        return expiredCode();
    if (found->issuer && !password)
        return failure(
            ErrorCode::Conflict,
            u"An account with your email address already exists. Enter its password "
            u"once to link it to your identity. From then on, you will log in through the "
            u"identity provider. If it belongs to someone else, ask an "
            u"administrator to change its email address (sbctl user update)."_s,
            u"/password"_s);
    if (found->issuer) {
        if (const auto linked = link(call, *found, *password); !linked)
            return failure(linked);
    }
    ProvenUser user{.id = found->userId,
                    .confirm =
                        [codeHash](Transaction &tx, const storage::UserWithPassword &) {
                            return storage::oidc_logins::useCode(tx, codeHash);
                        },
                    .provenAt = found->provenAt,
                    .refreshToken = found->refreshToken,
                    // Lets an administrator see whether this session will end when the person
                    // leaves.
                    .metadata = {{u"refresh_token"_s, !found->refreshToken.isEmpty()}}};
    // Lets an administrator see how the provider spells the group names.
    if (found->groups)
        user.metadata.insert(u"groups"_s, QJsonArray::fromStringList(*found->groups));
    else
        user.metadata.insert(u"too_many_groups"_s, true);
    return ProvenPerson{.user = std::move(user), .providerSession = found->providerSession};
}

Result<void> OidcLogin::link(const domain::CallContext &call, const storage::LoginCode &code,
                             const core::SecretBytes &password) const
{
    const auto user = m_parts.unitOfWork.read(
        [&](Transaction &tx) -> Result<std::optional<storage::UserWithPassword>> {
            return storage::users::find(tx, code.userId);
        });
    if (!user || !*user)
        return expiredCode();
    const auto owner =
        m_parts.passwords.prove(call, (*user)->user.email, password, PasswordUse::Link);
    if (!owner)
        return failure(owner);
    const auto linked =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
            const std::optional<LastAdmin> lastAdmin = lastAdminFor(tx);
            const auto now = storage::users::findForUpdate(tx, code.userId);
            if (owner->id != code.userId || !now || !owner->confirm(tx, *now))
                return expiredCode();
            auto event = m_accounts.link(tx, code.userId, *code.issuer, *code.subject,
                                         LinkReason::OwnersPassword);
            if (!event)
                return expiredCode();
            storage::user_identities::setExternalId(tx, *code.issuer, code.userId, code.externalId);
            event->actor = userResource(code.userId);
            std::vector<AuditEvent> events = followGroups(tx, code, lastAdmin);
            events.insert(events.begin(), std::move(*event));
            return Audited<bool>(true, std::move(events));
        });
    return linked ? Result<void>() : Result<void>(failure(linked));
}

std::optional<LastAdmin> OidcLogin::lastAdminFor(Transaction &tx) const
{
    if (!m_groupRoles.areUsed(tx) && !m_accounts.followScim(tx))
        return std::nullopt;
    return std::optional<LastAdmin>(std::in_place, tx);
}

std::vector<AuditEvent> OidcLogin::followGroups(Transaction &tx, const storage::LoginCode &login,
                                                const std::optional<LastAdmin> &lastAdmin) const
{
    m_groupRoles.remember(tx, m_parts.provider.settings().issuer, login.userId, login.groups);
    std::vector<AuditEvent> events;
    // If there is no SCIM token, SCIM can no longer report that someone left a group, so we rely on
    // the groups reported at login instead. Groups that didn't fit in the token don't count.
    if ((login.hasGroupsClaim || !login.groups) && lastAdmin) {
        const auto changed = storage::scim_groups::followLogin(tx, login.userId,
                                                               login.groups.value_or(QStringList()),
                                                               !storage::scim_tokens::hasAny(tx));
        for (const auto &[group, isSuspended] : changed)
            events.push_back(membershipEvent(login.userId, group, isSuspended));
    }
    if (!lastAdmin || !m_groupRoles.areUsed(tx))
        return events;
    // This login may have attached the account to a SCIM user who is in different groups, so always
    // reapply the group roles.
    events.append_range(m_groupRoles.apply(tx, login.userId, *lastAdmin));
    return events;
}

} // namespace sb::services
