#include "server/identity/users/user_details_admin.h"

#include "server/identity/invitations/invitation_repository.h"
#include "server/identity/oidc/user_identity_repository.h"
#include "server/identity/scim/scim_token_repository.h"
#include "server/identity/users/account_takeover.h"
#include "server/identity/users/name_erasure_repository.h"
#include "server/platform/common/email_rules.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/reauthentication_rules.h"
#include "server/platform/database/storage_error.h"
#include "server/platform/transactions/change_record.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

/// Changing your own email address requires a login this recent, so that a stolen session can't
/// move the account to the thief's address.
constexpr std::int64_t ownAddressProofSeconds = 15 * 60;

QJsonObject recordOf(const api::User &user)
{
    return {{u"email"_s, user.email}, {u"display_name"_s, user.displayName}};
}

/// Returns the user with the changes, or InvalidValue.
Result<api::User> withEdit(api::User user, const api::UserEdit &edit)
{
    // Only validate a changed address. Forms also send an unchanged one, which an earlier version
    // may have accepted under different rules.
    if (edit.email && domain::normalisedEmail(*edit.email) != user.email) {
        const auto email = domain::checkEmail(*edit.email, u"/email"_s);
        if (!email)
            return failure(email);
        user.email = *email;
    }
    if (edit.displayName && edit.displayName->trimmed().isEmpty())
        user.displayName.clear();
    else if (edit.displayName) {
        const auto name =
            domain::checkChangedName(*edit.displayName, user.displayName, u"/display_name"_s);
        if (!name)
            return failure(name);
        user.displayName = *name;
    }
    return user;
}

/// Returns the placeholder address for an erased user. No email can reach it (RFC 2606).
QString erasedAddress(const QUuid &userId)
{
    return u"user-%1@erased.invalid"_s.arg(core::toText(userId).section(u'-', 0, 0));
}

} // namespace

/// Returns whether the next login or SCIM update would revert a change to the name or address.
bool UserDetailsAdmin::followsProvider(Transaction &tx, const api::User &user) const
{
    if (!user.enabled || m_accounts.isForEmergencies(user))
        return false;
    return (!m_issuer.isEmpty() && storage::user_identities::find(tx, m_issuer, user.id)) ||
           (storage::scim_users::findByAccount(tx, user.id) && storage::scim_tokens::hasAny(tx));
}

Result<void> UserDetailsAdmin::checkNewAddress(Transaction &tx, const domain::CallContext &call,
                                               const domain::Caller &actor, const api::User &before,
                                               const QString &email) const
{
    const auto may = before.id == actor.id ? domain::checkFreshLogin(call, ownAddressProofSeconds)
                                           : checkMayTakeOver(tx, actor, before.id);
    if (!may)
        return may;
    if (m_accounts.isForEmergencies(before) && !m_accounts.isForEmergencies({.email = email}))
        return failure(ErrorCode::WrongState,
                       u"This account's email address is listed in SB_PASSWORD_LOGIN_USERS. Add "
                       u"the new address there and restart the server first."_s,
                       u"/email"_s);
    return {};
}

Result<MaybeAudited<bool>> UserDetailsAdmin::changeIn(Transaction &tx,
                                                      const domain::CallContext &call,
                                                      const QUuid &id,
                                                      const api::UserEdit &edit) const
{
    storage::user_roles::lockChanges(tx);
    const auto actor = currentActor(tx, call, model::permissions::userEdit);
    if (!actor)
        return failure(actor);
    const auto found = storage::users::findForUpdate(tx, id);
    if (!found)
        return notFound(u"user");
    const api::User &before = found->user;
    const auto after = withEdit(before, edit);
    if (!after)
        return failure(after);
    if (*after == before)
        return MaybeAudited<bool>{};
    if (followsProvider(tx, before))
        return failure(ErrorCode::WrongState, u"This user's name and email address come from the "
                                              u"identity provider. Change them there."_s);
    if (after->email != before.email) {
        if (const auto may = checkNewAddress(tx, call, *actor, before, after->email); !may)
            return failure(may);
        storage::invitations::endFor(tx, id);
    }
    storage::users::setDetails(tx, *after);
    return MaybeAudited<bool>{.value = true,
                              .events = {changeEvent(u"user.update"_s, userResource(id),
                                                     recordOf(before), recordOf(*after))}};
}

Result<void> UserDetailsAdmin::change(const domain::CallContext &call, const QUuid &id,
                                      const api::UserEdit &edit) const
{
    if (!edit.email && !edit.displayName)
        return failure(ErrorCode::InvalidValue, u"Set email, display_name or both."_s);
    try {
        const auto changed =
            m_unitOfWork.write(call, [&](Transaction &tx) { return changeIn(tx, call, id, edit); });
        return changed ? Result<void>() : Result<void>(failure(changed));
    } catch (const storage::StorageError &error) {
        if (!error.isUniqueViolation())
            throw;
        return domain::addressTaken(domain::normalisedEmail(edit.email.value_or(QString())));
    }
}

Result<void> UserDetailsAdmin::checkErasable(Transaction &tx, const api::User &user) const
{
    if (user.enabled)
        return failure(ErrorCode::WrongState, u"Disable this user before erasing their name."_s);
    // Erasing would free the address, and whoever took it would be allowed to log in with a
    // password.
    if (m_accounts.isForEmergencies(user))
        return failure(
            ErrorCode::WrongState,
            u"This is an emergency account. Remove it from SB_PASSWORD_LOGIN_USERS and restart the server first."_s);
    const auto provisioned = storage::scim_users::findByAccount(tx, user.id);
    if (provisioned && provisioned->scim.active && storage::scim_tokens::hasAny(tx))
        return failure(ErrorCode::WrongState,
                       u"This user is still active in the identity provider, which would restore "
                       u"their name. Deactivate or delete the user there first."_s);
    return {};
}

Result<api::NameErasure> UserDetailsAdmin::eraseName(const domain::CallContext &call,
                                                     const QUuid &id) const
{
    const QString email = erasedAddress(id);
    const auto erase = [&](Transaction &tx) -> Result<Audited<api::NameErasure>> {
        storage::user_roles::lockChanges(tx);
        const auto actor = currentActor(tx, call, model::permissions::userEdit);
        if (!actor)
            return failure(actor);
        const auto found = storage::users::findForUpdate(tx, id);
        if (!found)
            return notFound(u"user");
        if (const auto allowed = checkMayTakeOver(tx, *actor, id); !allowed)
            return failure(allowed);
        if (const auto erasable = checkErasable(tx, found->user); !erasable)
            return failure(erasable);
        storage::users::setDetails(tx, {.id = id, .email = email});
        storage::name_erasure::overwriteCopies(tx, id, email);
        // This event remains after older ones have been archived, so it must not contain the name.
        return Audited<api::NameErasure>(
            {.email = email, .notErased = api::nameErasureLimits()},
            AuditEvent{.action = u"user.erase_name"_s, .resource = userResource(id)});
    };
    try {
        return m_unitOfWork.write(call, erase);
    } catch (const storage::StorageError &error) {
        if (!error.isUniqueViolation())
            throw;
        return domain::addressTaken(email);
    }
}

} // namespace sb::services
