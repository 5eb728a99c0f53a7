#include "server/identity/scim/scim_users.h"

#include "server/identity/oidc/user_identity_repository.h"
#include "server/identity/scim/scim_group_repository.h"
#include "server/identity/scim/scim_tokens.h"
#include "server/platform/common/not_found.h"
#include "server/platform/transactions/change_record.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::ScimUser;
using storage::ProvisionedUser;
using storage::Transaction;

namespace {

core::Failure userExists(const QString &attribute)
{
    return failure(ErrorCode::Conflict, u"Another user already has this %1."_s.arg(attribute));
}

/// Attributes for the audit trail.
QJsonObject recordOf(const ScimUser &user)
{
    return {{u"user_name"_s, user.userName},
            {u"external_id"_s, user.externalId},
            {u"display_name"_s, nameOf(user)},
            {u"email"_s, user.email},
            {u"active"_s, user.active}};
}

} // namespace

domain::ExternalPerson ScimUsers::personOf(const ScimUser &user) const
{
    return {.issuer = m_rules.issuer,
            .subject = m_rules.isSubject ? user.externalId : QString(),
            .email = emailOf(user).value_or(QString()),
            .displayName = nameOf(user),
            .externalId = user.externalId};
}

Result<ScimUser> ScimUsers::create(const domain::CallContext &call,
                                   const QJsonObject &resource) const
{
    const auto wanted = withOperations(ScimUser{}, domain::scimOperationsOf(resource));
    if (!wanted)
        return failure(wanted);
    if (const auto email = emailOf(*wanted); !email)
        return failure(email);
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<ScimUser>> {
        const LastAdmin lastAdmin(tx);
        if (const auto live = checkScimCaller(tx, call); !live)
            return failure(live);
        // A person who was deleted or deactivated gets their old account back.
        auto known = storage::scim_users::findByExternalId(tx, wanted->externalId);
        if (known && known->scim.active && !known->isDeleted)
            return userExists(u"externalId"_s);
        Events events;
        if (known) {
            // Clear their old memberships. The provider will add them to groups again.
            events = leaveGroups(tx, *known, lastAdmin);
        } else {
            known.emplace(ProvisionedUser{.scim = *wanted});
            known->scim.id = QUuid::createUuid();
            if (wanted->active && storage::scim_users::isNameTaken(tx, known->scim))
                return userExists(u"userName"_s);
            auto account = m_accounts.provision(tx, personOf(*wanted));
            if (!account)
                return failure(account);
            if (const auto fit = checkAddress(tx, account->userId, *wanted); !fit)
                return failure(fit);
            known->userId = account->userId;
            events = std::move(account->events);
            storage::scim_users::save(tx, *known);
        }
        ScimUser after = *wanted;
        after.id = known->scim.id;
        if (const auto fit = checkChange(tx, *known, after); !fit)
            return failure(fit);
        events.push_back({.action = u"user.provision"_s,
                          .resource = userResource(known->userId),
                          .metadata = {{u"cause"_s, u"SCIM"_s}, {u"after"_s, recordOf(after)}}});
        known->isDeleted = false;
        const auto settled = settle(tx, *known, after, lastAdmin);
        if (!settled)
            return failure(settled);
        events.append_range(*settled);
        return Audited<ScimUser>(storage::scim_users::find(tx, after.id).value().scim,
                                 std::move(events));
    });
}

/// Returns the externalId of the person who logs in to the account. Returns an empty string if it
/// is unknown, and nullopt if the account isn't linked to the identity provider.
std::optional<QString> ScimUsers::ownerOf(Transaction &tx, const ProvisionedUser &user) const
{
    const auto identity = storage::user_identities::find(tx, m_rules.issuer, user.userId);
    if (!identity)
        return std::nullopt;
    if (m_rules.isSubject)
        return identity->subject;
    const QString fromLogin =
        storage::user_identities::externalIdOf(tx, m_rules.issuer, user.userId);
    return fromLogin.isEmpty() ? user.scim.externalId : fromLogin;
}

Result<void> ScimUsers::checkChange(Transaction &tx, const ProvisionedUser &before,
                                    const ScimUser &after) const
{
    if (after.active && storage::scim_users::isNameTaken(tx, after))
        return userExists(u"userName"_s);
    if (after.externalId == before.scim.externalId)
        return {};
    if (storage::scim_users::findByExternalId(tx, after.externalId))
        return userExists(u"externalId"_s);
    const auto owner = ownerOf(tx, before);
    // Entra ID finds users by userName, which can be reassigned after a person leaves. The new
    // owner of the name must not take over the account.
    if (owner && !owner->isEmpty() && *owner != after.externalId)
        return failure(ErrorCode::Forbidden,
                       u"This user's account is linked to a different externalId. Delete the user "
                       u"and create a new one."_s);
    // Don't give an account with direct grants a new externalId before its first login. The next
    // person to log in could get roles that an administrator granted to someone else.
    if (!owner && storage::user_roles::hasGrantByHand(tx, before.userId))
        return failure(ErrorCode::Forbidden,
                       u"This user's externalId cannot be changed before their first login, "
                       u"because an administrator has granted them roles."_s);
    return {};
}

/// Returns Conflict if the account couldn't be given the user's email address. The provider then
/// retries later.
Result<void> ScimUsers::checkAddress(Transaction &tx, const QUuid &accountId,
                                     const ScimUser &user) const
{
    const QString email = personOf(user).email;
    // Never fail for an inactive user, because someone who leaves must be locked out regardless.
    if (!user.active || email.isEmpty() ||
        storage::users::find(tx, accountId).value().user.email == email)
        return {};
    return failure(ErrorCode::Conflict,
                   u"Another account already uses the email address %1."_s.arg(email));
}

Result<ScimUsers::Events> ScimUsers::settle(Transaction &tx, const ProvisionedUser &before,
                                            const ScimUser &after, const LastAdmin &lastAdmin) const
{
    const api::User user = storage::users::findForUpdate(tx, before.userId).value().user;
    if (m_accounts.isForEmergencies(user))
        return failure(
            ErrorCode::Forbidden,
            u"This is an emergency account (SB_PASSWORD_LOGIN_USERS). SCIM cannot change it."_s);
    ProvisionedUser stored = before;
    stored.scim = after;
    storage::scim_users::save(tx, stored);
    Events events;
    // The account may be passing to a different person, so the previous one must lose access.
    if (after.externalId != before.scim.externalId && !ownerOf(tx, before)) {
        AuditEvent ended{.action = u"user.update"_s,
                         .resource = userResource(user.id),
                         .metadata = {{u"cause"_s, u"SCIM"_s}}};
        m_accounts.endAccess(tx, user.id, ended.metadata);
        events.push_back(std::move(ended));
    }
    const domain::ExternalPerson was = personOf(before.scim);
    const domain::ExternalPerson now = personOf(after);
    if (was.email != now.email || was.displayName != now.displayName)
        events.append_range(m_accounts.follow(tx, user, now, u"SCIM"_s));
    if (was.email != now.email) {
        if (const auto fit = checkAddress(tx, user.id, after); !fit)
            return failure(fit);
    }
    const bool shouldEnable = after.active && !user.enabled && before.hasDisabled;
    const bool shouldDisable = !after.active && user.enabled;
    if (shouldEnable || shouldDisable) {
        const auto switched = m_switch.turn(tx, user, shouldEnable, lastAdmin, SwitchedBy::Scim);
        if (!switched)
            return failure(switched);
        events.append_range(*switched);
    }
    if (before.isDeleted || (after.active == before.scim.active && !shouldDisable))
        return events;
    // Okta doesn't report which groups an inactive user leaves, so suspend all of their
    // memberships.
    if (!after.active) {
        for (const QString &group : storage::scim_groups::suspendAll(tx, after.id))
            events.push_back(membershipEvent(user.id, group, true));
    }
    // This also runs on reactivation, to remove a role that the person only kept because they were
    // the last administrator.
    events.append_range(m_groupRoles.apply(tx, user.id, lastAdmin, GroupSource::Scim));
    return events;
}

ScimUsers::Events ScimUsers::leaveGroups(Transaction &tx, const ProvisionedUser &user,
                                         const LastAdmin &lastAdmin) const
{
    storage::scim_groups::removeFromAll(tx, user.scim.id);
    return m_groupRoles.apply(tx, user.userId, lastAdmin, GroupSource::Scim);
}

Result<ScimUser> ScimUsers::change(const domain::CallContext &call, const QUuid &id,
                                   const std::vector<domain::ScimOperation> &operations) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<ScimUser>> {
        const LastAdmin lastAdmin(tx);
        if (const auto live = checkScimCaller(tx, call); !live)
            return failure(live);
        const auto before = storage::scim_users::find(tx, id);
        if (!before || before->isDeleted)
            return notFound(u"user");
        const auto after = withOperations(before->scim, operations);
        if (!after)
            return failure(after);
        if (const auto fit = checkChange(tx, *before, *after); !fit)
            return failure(fit);
        auto events = settle(tx, *before, *after, lastAdmin);
        if (!events)
            return failure(events);
        const QJsonObject changes = changesBetween(recordOf(before->scim), recordOf(*after));
        if (!changes.isEmpty()) {
            AuditEvent event{.action = u"user.provision"_s,
                             .resource = userResource(before->userId),
                             .metadata = changes};
            event.metadata.insert(u"cause"_s, u"SCIM"_s);
            events->insert(events->begin(), std::move(event));
        }
        return MaybeAudited<ScimUser>{.value = storage::scim_users::find(tx, id).value().scim,
                                      .events = std::move(*events)};
    });
}

Result<void> ScimUsers::remove(const domain::CallContext &call, const QUuid &id) const
{
    const auto removed = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        const LastAdmin lastAdmin(tx);
        if (const auto live = checkScimCaller(tx, call); !live)
            return failure(live);
        auto before = storage::scim_users::find(tx, id);
        if (!before || before->isDeleted)
            return notFound(u"user");
        before->isDeleted = true;
        ScimUser after = before->scim;
        after.active = false;
        auto events = settle(tx, *before, after, lastAdmin);
        if (!events)
            return failure(events);
        events->insert(events->begin(), {.action = u"user.deprovision"_s,
                                         .resource = userResource(before->userId),
                                         .metadata = {{u"cause"_s, u"SCIM"_s},
                                                      {u"before"_s, recordOf(before->scim)}}});
        events->append_range(leaveGroups(tx, *before, lastAdmin));
        return Audited<bool>(true, std::move(*events));
    });
    return removed ? Result<void>() : Result<void>(failure(removed));
}

Result<ScimUser> ScimUsers::get(const QUuid &id) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<ScimUser> {
        auto user = storage::scim_users::find(tx, id);
        if (!user || user->isDeleted)
            return notFound(u"user");
        return std::move(user->scim);
    });
}

Result<storage::ScimList<ScimUser>> ScimUsers::list(const std::optional<domain::ScimFilter> &filter,
                                                    const storage::ScimSlice &slice) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<storage::ScimList<ScimUser>> {
        auto found = storage::scim_users::list(tx, filter, slice);
        if (!found)
            return failure(ErrorCode::InvalidQuery,
                           u"Filter by id, userName, externalId, displayName or emails."_s,
                           u"filter"_s);
        return std::move(*found);
    });
}

} // namespace sb::services
