#include "server/identity/second_factor/second_factor_admin.h"

#include "server/identity/login/api_token_repository.h"
#include "server/identity/login/session_repository.h"
#include "server/identity/oidc/user_identity_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/identity/users/account_takeover.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/crypto/storage_envelope.h"
#include "server/platform/crypto/totp.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;
using storage::SealedTotpSecret;
using storage::Transaction;

namespace {

core::Failure alreadyEnabled()
{
    return failure(ErrorCode::WrongState,
                   u"You already have a second factor. To replace it, disable it first."_s);
}

core::Failure notBegun()
{
    return failure(ErrorCode::WrongState,
                   u"There is nothing to confirm. Start again by entering your password."_s);
}

core::Failure notTheFirstCode()
{
    return failure(ErrorCode::InvalidValue,
                   u"This code does not match your authenticator app. Check that the time on your "
                   u"phone is correct."_s,
                   u"/code"_s);
}

core::Failure notEnabled()
{
    return failure(ErrorCode::WrongState, u"You have not set up a second factor."_s);
}

/// Confirmation attempts are counted separately for each secret.
storage::LoginAttemptKey attemptKeyForSetup(const FingerprintKey &fingerprints,
                                            const domain::Caller &owner,
                                            const SealedTotpSecret &sealed)
{
    return {fingerprints.ofLoginSubject(owner.email), u"key:"_s + core::toText(sealed.id)};
}

SecretBytes withoutDashes(const SecretBytes &code)
{
    return std::move(domain::secondFactorCodeFrom(code).value().text);
}

} // namespace

Result<api::SecondFactor> SecondFactorAdmin::get(const domain::CallContext &call) const
{
    return m_parts.unitOfWork.readOnce([&](Transaction &tx) -> Result<api::SecondFactor> {
        api::SecondFactor factor = storage::second_factors::find(tx, call.actor.id);
        factor.isRequired = m_rules.isRequired;
        return factor;
    });
}

Result<NewSecondFactor> SecondFactorAdmin::begin(const domain::CallContext &call,
                                                 const SecretBytes &password) const
{
    const auto before = get(call);
    if (!before)
        return failure(before);
    if (before->enabled)
        return alreadyEnabled();
    const auto owner = m_parts.passwords.proveAgain(call, password, {});
    if (!owner)
        return failure(owner);
    const SecretBytes secret = m_parts.random.bytes(crypto::totpSecretBytes);
    const auto sealed = crypto::sealForStorage(
        m_parts.kms, crypto::TotpSecretBinding{.userId = owner->id}, secret.span());
    if (!sealed)
        return failure(sealed);
    const SealedTotpSecret stored{.id = QUuid::createUuid(),
                                  .userId = owner->id,
                                  .ciphertext = sealed->ciphertext,
                                  .nonce = sealed->nonce,
                                  .wrappedKey = sealed->wrappedKey,
                                  .kmsKeyId = sealed->kmsKeyId};
    const auto begun =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
            const auto now = storage::users::findForUpdate(tx, owner->id);
            if (!now || !owner->confirm(tx, *now) ||
                !storage::second_factors::insertSecret(tx, stored))
                return failure(
                    ErrorCode::WrongState,
                    u"Your account was changed while you were doing this. Start again."_s);
            return Audited<bool>(true, AuditEvent{.action = u"second_factor.begin"_s,
                                                  .resource = call.actor.actor()});
        });
    if (!begun)
        return failure(begun);
    NewSecondFactor made{.secret = crypto::totpSecretText(secret)};
    made.url = domain::otpauthUrl(m_rules.issuer, call.actor.email, made.secret);
    return made;
}

/// Verifies the first code for a new secret and returns its time step. Attempts are limited,
/// because otherwise a stolen session could try every code for a secret that its owner hasn't
/// confirmed.
Result<std::int64_t> SecondFactorAdmin::stepOfFirstCode(const domain::CallContext &call,
                                                        const SealedTotpSecret &sealed,
                                                        const SecretBytes &code) const
{
    const auto typed = domain::secondFactorCodeFrom(code);
    if (!typed || typed->isRecovery)
        return notTheFirstCode();
    const auto attemptKey = attemptKeyForSetup(m_parts.fingerprints, call.actor, sealed);
    const auto counted = m_parts.unitOfWork.write(
        call, [&](Transaction &tx) -> Result<Unaudited<storage::CountedLogin>> {
            return Unaudited<storage::CountedLogin>{
                AuditExemption::LoginCounters,
                storage::login_counters::raise(tx, attemptKey, lockRule)};
        });
    if (!counted)
        return failure(counted);
    if (counted->lockedSeconds)
        return failure(core::Error{
            .code = ErrorCode::LockedOut,
            .message = u"Too many incorrect codes. Start again by entering your password."_s,
            .retryAfterSeconds = *counted->lockedSeconds});
    const auto step = m_parts.codes.stepOf(sealed, typed->text);
    if (!step) {
        takeBackAttempt(m_parts.unitOfWork, call, [&](Transaction &tx) {
            storage::login_counters::takeBack(tx, attemptKey);
        });
        return failure(step);
    }
    if (!*step)
        return notTheFirstCode();
    return **step;
}

Result<RecoveryCodes> SecondFactorAdmin::confirm(const domain::CallContext &call,
                                                 const SecretBytes &code) const
{
    const auto sealed =
        m_parts.unitOfWork
            .readOnce([&](Transaction &tx) -> Result<std::optional<SealedTotpSecret>> {
                return storage::second_factors::findSecret(tx, call.actor.id);
            })
            .value();
    if (!sealed)
        return notBegun();
    if (sealed->isConfirmed)
        return alreadyEnabled();
    const auto step = stepOfFirstCode(call, *sealed, code);
    if (!step)
        return failure(step);
    RecoveryCodes codes;
    std::vector<QByteArray> hashes;
    for (int count = 0; count < domain::recoveryCodeCount; ++count) {
        codes.push_back(
            domain::recoveryCodeOf(m_parts.random.bytes(domain::recoveryCodeBytes).span()));
        hashes.push_back(
            m_parts.fingerprints.ofRecoveryCode(call.actor.id, withoutDashes(codes.back())));
    }
    const auto enabled =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
            // The lock makes us wait for any token that is being created, so that it's revoked too.
            storage::user_roles::lockChanges(tx);
            const auto now = storage::users::findForUpdate(tx, call.actor.id);
            // A password change may have ended this session while we were waiting for the lock.
            if (const auto actor = currentActor(tx, call); !actor)
                return failure(actor);
            if (!now || !storage::second_factors::confirmSecret(tx, *sealed, *step, hashes))
                return notBegun();
            storage::login_counters::forget(
                tx, attemptKeyForSetup(m_parts.fingerprints, call.actor, *sealed));
            // Stop trusting other addresses, because someone who knows only the password may have
            // logged in from them.
            m_parts.guard.distrustOthers(tx, call.actor.email, call.peerAddress);
            const int ended =
                storage::sessions::revokeAllOf(tx, call.actor.id, call.actor.sessionId);
            const int revoked = storage::api_tokens::revokeAllOf(tx, call.actor.id);
            const QJsonObject metadata{{u"sessions_ended"_s, ended},
                                       {u"tokens_revoked"_s, revoked}};
            return Audited<bool>(true, AuditEvent{.action = u"second_factor.enable"_s,
                                                  .resource = call.actor.actor(),
                                                  .metadata = metadata});
        });
    if (!enabled)
        return failure(enabled);
    return codes;
}

Result<void> SecondFactorAdmin::disable(const domain::CallContext &call,
                                        const SecretBytes &password, const SecretBytes &code) const
{
    const auto before = get(call);
    if (!before)
        return failure(before);
    if (!before->enabled)
        return notEnabled();
    const auto owner = m_parts.passwords.proveAgain(call, password, code);
    if (!owner)
        return failure(owner);
    const auto disabled =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
            const auto now = storage::users::findForUpdate(tx, owner->id);
            if (!now || !owner->confirm(tx, *now))
                return failure(wrongCode());
            if (!storage::second_factors::remove(tx, owner->id))
                return notEnabled();
            return Audited<bool>(true, AuditEvent{.action = u"second_factor.disable"_s,
                                                  .resource = call.actor.actor()});
        });
    return disabled ? Result<void>() : Result<void>(failure(disabled));
}

Result<void> SecondFactorAdmin::reset(const domain::CallContext &call, const QUuid &userId) const
{
    // A stolen session must not remove its own second factor without a code.
    if (userId == call.actor.id)
        return failure(ErrorCode::Forbidden,
                       u"To disable your own second factor, use your password and a code."_s);
    const auto done =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
            // The lock prevents the user from gaining permissions between our check and the change.
            storage::user_roles::lockChanges(tx);
            const auto actor = currentActor(tx, call, model::permissions::userEdit);
            if (!actor)
                return failure(actor);
            const auto user = storage::users::findForUpdate(tx, userId);
            if (!user)
                return notFound(u"user");
            // A linked emergency account can still log in with a password, and any login with the
            // provider can add roles from groups. For a linked user, it therefore isn't enough to
            // check the roles that they have now.
            const auto may = storage::user_identities::isLinked(tx, userId)
                                 ? domain::checkMayTakeOver(*actor, {.followsGroups = true})
                                 : checkMayTakeOver(tx, *actor, userId);
            if (!may)
                return failure(may);
            if (!storage::second_factors::remove(tx, userId))
                return MaybeAudited<bool>{};
            const int sessions = storage::sessions::revokeAllOf(tx, userId);
            return MaybeAudited<bool>{.value = true,
                                      .events = {{.action = u"second_factor.reset"_s,
                                                  .resource = userResource(userId),
                                                  .metadata = {{u"email"_s, user->user.email},
                                                               {u"sessions_ended"_s, sessions}}}}};
        });
    return done ? Result<void>() : Result<void>(failure(done));
}

} // namespace sb::services
