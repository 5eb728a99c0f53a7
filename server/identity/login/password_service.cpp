#include "server/identity/login/password_service.h"

#include "server/identity/login/api_token_repository.h"
#include "server/identity/login/session_repository.h"
#include "server/identity/oidc/user_identity_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/platform/common/email_rules.h"
#include "server/platform/crypto/password_hash.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/api/typed_input.h"
#include "shared/core/uuid_text.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

const QString loginResource = u"auth:login"_s;

core::Error lockedOut(int seconds)
{
    return {.code = ErrorCode::LockedOut,
            .message = u"Too many incorrect passwords. Try again later."_s,
            .retryAfterSeconds = seconds};
}

/// Audits a lock that was triggered by wrong passwords or codes. `locked` says what is blocked: one
/// client address, all new addresses, authenticator codes, or one session. `resource` is the
/// account, if it exists. The lock always gets its own audit row, even if this minute's failed
/// attempts already have one.
void recordLock(const UnitOfWork &unitOfWork, const domain::CallContext &call,
                const QString &resource, const QString &locked,
                const storage::LockRule &rule = lockRule)
{
    const AuditEvent event{.action = u"auth.locked"_s,
                           .resource = resource,
                           .metadata = {{u"address"_s, call.peerAddress},
                                        {u"locked"_s, locked},
                                        {u"seconds"_s, rule.lockSeconds}}};
    // The result can be ignored, because this write never returns an error.
    (void)unitOfWork.write(
        call, [&](Transaction &) -> Result<Audited<bool>> { return Audited<bool>(true, event); });
}

/// Each session has its own counter. Failed attempts elsewhere, even in another stolen session,
/// cannot block the owner's password change.
storage::LoginAttemptKey attemptKeyOf(const FingerprintKey &fingerprints,
                                      const domain::Caller &actor)
{
    return {fingerprints.ofLoginSubject(actor.email),
            u"session:"_s + core::toText(actor.sessionId.value())};
}

core::Error wrongPassword(const QString &pointer)
{
    const QString message = u"Your current password is incorrect."_s;
    return {
        .code = ErrorCode::InvalidCredentials, .message = message, .details = {{pointer, message}}};
}

/// Refuses a caller who could not prove their identity again.
core::Failure refuseOwner(const domain::CallContext &call, core::Error error, const QString &action)
{
    error.auditAction = action;
    error.auditResource = call.actor.actor();
    return failure(std::move(error));
}

core::Failure disableFirst()
{
    return failure(
        ErrorCode::Conflict,
        u"Your account has a second factor, so it cannot be linked with just a password. Log in "
        u"with your password and disable the second factor, or ask an administrator to remove it "
        u"(sbctl user reset-second-factor). Then try again."_s);
}

/// Returns whether the account still has the same password and second-factor status as when the
/// password was verified.
bool isSame(const storage::UserWithPassword &verified, const storage::UserWithPassword &now)
{
    return now.passwordHash == verified.passwordHash &&
           now.user.hasSecondFactor == verified.user.hasSecondFactor;
}

} // namespace

Result<ProvenUser> PasswordService::prove(const domain::CallContext &call, const QString &given,
                                          const core::SecretBytes &password, PasswordUse use,
                                          const core::SecretBytes &code) const
{
    if (const auto admitted = m_parts.throttle.admit(call); !admitted)
        return failure(admitted);
    const QString email = domain::normalisedEmail(given);
    if (email.isEmpty() || password.isEmpty())
        return refuse(call, email, use, u"missing_fields"_s);

    const auto account = countLogin(call, email);
    if (!account)
        return failure(account);
    const auto &stored = account->stored;
    const auto known = stored ? std::optional(stored->user.id) : std::nullopt;
    if (const auto &seconds = account->counted.lockedSeconds) {
        recordRefusal(call, email, u"locked_out"_s, known);
        return failure(lockedOut(*seconds));
    }
    // Always verify a password, even for an unknown account, so that the timing is the same
    // (invariant S10).
    const bool isRight =
        crypto::verifyPassword(stored ? stored->passwordHash : QString(), password);
    // An account that may not log in with a password gets the same error as a wrong password, so
    // the response doesn't reveal which accounts may.
    const bool isAllowed =
        use == PasswordUse::Link || m_parts.logins.allow(email, account->isLinked);
    if (stored && isRight && stored->user.enabled && isAllowed)
        return proven(call, *account, use, code);
    // Audit a lock only after a failed login, because a correct password removes it.
    recordLocks(call, *account);
    return refuse(call, email, use,
                  !stored      ? u"user_not_found"_s
                  : !isRight   ? u"wrong_password"_s
                  : !isAllowed ? u"password_login_disabled"_s
                               : u"user_disabled"_s,
                  known);
}

/// Counts the attempt before the verification, so that concurrent attempts are all counted.
Result<PasswordService::Account> PasswordService::countLogin(const domain::CallContext &call,
                                                             const QString &email) const
{
    return m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Unaudited<Account>> {
        Account account;
        account.counted = m_parts.guard.count(tx, email, call.peerAddress);
        // No password is checked during a lock, so don't count the attempt against the IP address's
        // rate limit. Otherwise, one script with an old password would block everyone at its
        // address. Unknown accounts get locked too, so this reveals nothing.
        if (account.counted.lockedSeconds)
            m_parts.throttle.refund(tx, call.peerAddress);
        // Look up the account even during a lock, because the audit event refers to it.
        account.stored = storage::users::findByEmail(tx, email);
        // An unknown account runs this query too, so that the timing is the same (invariant S10).
        account.isLinked = m_parts.logins.hasProvider &&
                           storage::user_identities::isLinked(
                               tx, account.stored ? account.stored->user.id : QUuid::createUuid());
        return Unaudited<Account>{AuditExemption::LoginCounters, std::move(account)};
    });
}

/// Continues a login once the password has been verified. From here on, errors may reveal that the
/// account has a second factor.
Result<ProvenUser> PasswordService::proven(const domain::CallContext &call, const Account &account,
                                           PasswordUse use, const core::SecretBytes &code) const
{
    const storage::UserWithPassword &verified = account.stored.value();
    ProvenUser user{.id = verified.user.id};
    std::function<bool(Transaction &)> useCode = [](Transaction &) { return true; };
    if (verified.user.hasSecondFactor) {
        const auto right = use == PasswordUse::Link ? Result<RightCode>(disableFirst())
                                                    : checkCode(call, verified.user, code);
        if (!right) {
            if (right.error().code == ErrorCode::InvalidCredentials) {
                recordLocks(call, account);
                recordRefusal(call, verified.user.email, u"wrong_second_factor"_s,
                              verified.user.id);
            } else {
                takeBackAttempt(m_parts.unitOfWork, call, [&](Transaction &tx) {
                    m_parts.guard.takeBack(tx, verified.user.email, call.peerAddress);
                    m_parts.throttle.refund(tx, call.peerAddress);
                });
            }
            return failure(right);
        }
        useCode = right->use;
        user.refusal = wrongCode();
        user.metadata.insert(u"second_factor"_s, right->kind);
    }
    user.confirm = [this, verified, useCode, address = call.peerAddress](
                       Transaction &tx, const storage::UserWithPassword &now) {
        if (!isSame(verified, now) || !useCode(tx))
            return false;
        m_parts.guard.succeeded(tx, verified.user.email, address);
        m_parts.throttle.refund(tx, address);
        return true;
    };
    return user;
}

Result<RightCode> PasswordService::checkCode(const domain::CallContext &call, const api::User &user,
                                             const core::SecretBytes &code) const
{
    if (code.isEmpty())
        return failure(m_parts.secondFactors.missingCode(user.id));
    const auto typed = domain::secondFactorCodeFrom(code);
    if (!typed)
        return failure(wrongCode());
    // Recovery codes can't be guessed, so they skip the lockout, and the owner can always log in
    // with one.
    if (typed->isRecovery)
        return m_parts.secondFactors.check(user.id, *typed);
    const auto counted = m_parts.unitOfWork.write(
        call, [&](Transaction &tx) -> Result<Unaudited<storage::CountedLogin>> {
            return Unaudited<storage::CountedLogin>{
                AuditExemption::LoginCounters,
                m_parts.guard.countCode(tx, user.email, call.peerAddress)};
        });
    if (!counted)
        return failure(counted);
    if (counted->lockedSeconds)
        return failure(core::Error{
            .code = ErrorCode::LockedOut,
            .message =
                u"Too many incorrect codes. Log in with a recovery code, or try again later."_s,
            .retryAfterSeconds = *counted->lockedSeconds});
    auto right = m_parts.secondFactors.check(user.id, *typed);
    if (right)
        return right;
    if (right.error().code != ErrorCode::InvalidCredentials)
        takeBackAttempt(m_parts.unitOfWork, call, [&](Transaction &tx) {
            m_parts.guard.takeBackCode(tx, user.email, call.peerAddress);
        });
    else if (counted->isLocking)
        recordLock(m_parts.unitOfWork, call, userResource(user.id), u"codes"_s, codeRule);
    return right;
}

void PasswordService::recordLocks(const domain::CallContext &call, const Account &account) const
{
    const QString resource = account.stored ? userResource(account.stored->user.id) : loginResource;
    if (account.counted.locksAddress)
        recordLock(m_parts.unitOfWork, call, resource, u"address"_s);
    if (account.counted.locksStrangers)
        recordLock(m_parts.unitOfWork, call, resource, u"new addresses"_s);
}

void PasswordService::recordRefusal(const domain::CallContext &call, const QString &email,
                                    const QString &kind, const std::optional<QUuid> &user) const
{
    QJsonObject metadata{{u"error_kind"_s, kind}, {u"email_length"_s, email.size()}};
    if (user)
        metadata.insert(u"user_id"_s, core::toText(*user));
    m_parts.failedAttempts.record(
        call, email, {.action = u"auth.login"_s, .resource = loginResource, .metadata = metadata});
}

core::Failure PasswordService::refuse(const domain::CallContext &call, const QString &email,
                                      PasswordUse use, const QString &kind,
                                      const std::optional<QUuid> &user) const
{
    recordRefusal(call, email, kind, user);
    if (!m_parts.logins.isOn && use == PasswordUse::Login)
        return failure(ErrorCode::InvalidCredentials,
                       u"Login failed. Only emergency accounts can log in with a password. Use "
                       "the identity provider: sbctl login --sso"_s);
    QString text = u"Login failed. Check your email address and password."_s;
    // This hint depends only on what was typed, so it doesn't reveal which accounts exist.
    if (const QString pasted = api::validateTypedAddress(email);
        use == PasswordUse::Login && !pasted.isEmpty())
        text += u" The account name %1."_s.arg(pasted);
    if (m_parts.logins.hasProvider && use == PasswordUse::Login)
        text += u" If your account is linked to the identity provider, use that instead: sbctl "
                u"login --sso"_s;
    return failure(ErrorCode::InvalidCredentials, text);
}

Result<PasswordService::Attempt> PasswordService::countChange(const domain::CallContext &call) const
{
    return m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Unaudited<Attempt>> {
        // Limits password guesses from a stolen session.
        const auto counted = storage::login_counters::raise(
            tx, attemptKeyOf(m_parts.fingerprints, call.actor), lockRule);
        if (counted.lockedSeconds)
            return failure(lockedOut(*counted.lockedSeconds));
        auto user = storage::users::find(tx, call.actor.id);
        if (!user)
            return failure(ErrorCode::Unauthenticated, u"This account no longer exists."_s);
        return Unaudited<Attempt>{AuditExemption::LoginCounters,
                                  {std::move(*user), counted.isLocking}};
    });
}

Result<ProvenUser> PasswordService::proveAgain(const domain::CallContext &call,
                                               const core::SecretBytes &password,
                                               const core::SecretBytes &code) const
{
    if (!call.actor.hasPasswordLogin)
        return failure(ErrorCode::WrongState,
                       u"You logged in with the identity provider, not with a password."_s);
    const auto attempt = countChange(call);
    if (!attempt)
        return failure(attempt);
    const storage::UserWithPassword &verified = attempt->user;
    const auto refused = [&](const core::Error &error) {
        if (attempt->isLocking)
            recordLock(m_parts.unitOfWork, call, call.actor.actor(), u"session"_s);
        return refuseOwner(call, error, u"auth.prove"_s);
    };
    if (!crypto::verifyPassword(verified.passwordHash, password))
        return refused(wrongPassword(u"/password"_s));
    ProvenUser user{.id = verified.user.id, .refusal = wrongCode()};
    std::function<bool(Transaction &)> useCode = [](Transaction &) { return true; };
    if (verified.user.hasSecondFactor) {
        const auto right = checkCode(call, verified.user, code);
        if (!right && right.error().code == ErrorCode::InvalidCredentials)
            return refused(right.error());
        if (!right) {
            takeBackAttempt(m_parts.unitOfWork, call, [&](Transaction &tx) {
                storage::login_counters::takeBack(tx,
                                                  attemptKeyOf(m_parts.fingerprints, call.actor));
            });
            return failure(right);
        }
        useCode = right->use;
    }
    user.confirm = [this, verified, useCode, address = call.peerAddress,
                    attemptKey = attemptKeyOf(m_parts.fingerprints, call.actor)](
                       Transaction &tx, const storage::UserWithPassword &now) {
        if (!isSame(verified, now) || !useCode(tx))
            return false;
        storage::login_counters::forget(tx, attemptKey);
        m_parts.guard.succeeded(tx, verified.user.email, address);
        return true;
    };
    return user;
}

Result<void> PasswordService::change(const domain::CallContext &call,
                                     const core::SecretBytes &current,
                                     const core::SecretBytes &wanted) const
{
    if (const auto fit = domain::checkPassword(wanted, call.actor.email, u"/new_password"_s); !fit)
        return failure(fit);
    if (wanted.equals(current))
        return failure(ErrorCode::InvalidValue, u"must be different from the current password"_s,
                       u"/new_password"_s);
    const auto attempt = countChange(call);
    if (!attempt)
        return failure(attempt);
    const QString &known = attempt->user.passwordHash;
    const bool isRight = crypto::verifyPassword(known, current);
    if (!isRight && attempt->isLocking)
        recordLock(m_parts.unitOfWork, call, call.actor.actor(), u"session"_s);
    const QString hash = isRight ? crypto::hashPassword(wanted) : QString();

    const auto changed =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
            // The lock makes us wait for any token that is being created, so that it's revoked too.
            storage::user_roles::lockChanges(tx);
            const auto now = storage::users::findForUpdate(tx, call.actor.id);
            if (const auto actor = currentActor(tx, call); !actor)
                return failure(actor);
            // Comparing the hashes detects a concurrent password change, which would mean that
            // `current` was verified against an outdated password.
            if (!isRight || !now || now->passwordHash != known)
                return refuseOwner(call, wrongPassword(u"/current_password"_s), u"auth.password"_s);
            storage::users::setPassword(tx, call.actor.id, hash, false);
            const int ended = storage::sessions::revokeAllOf(tx, call.actor.id);
            // Someone who knew the old password may have created a token.
            const int revoked = storage::api_tokens::revokeAllOf(tx, call.actor.id);
            storage::login_counters::forget(tx, attemptKeyOf(m_parts.fingerprints, call.actor));
            return Audited<bool>(true, AuditEvent{.action = u"auth.password"_s,
                                                  .resource = call.actor.actor(),
                                                  .metadata = {{u"sessions_ended"_s, ended},
                                                               {u"tokens_revoked"_s, revoked}}});
        });
    return changed ? Result<void>() : Result<void>(failure(changed));
}

} // namespace sb::services
