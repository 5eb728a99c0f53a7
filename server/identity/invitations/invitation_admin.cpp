#include "server/identity/invitations/invitation_admin.h"

#include "server/identity/oidc/user_identity_repository.h"
#include "server/identity/roles/access_results.h"
#include "server/identity/roles/grant_audit.h"
#include "server/identity/roles/grant_parts.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/identity/users/account_takeover.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/common/email_rules.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/permission_rules.h"
#include "shared/contract/browser_routes.h"
#include "shared/core/base64_text.h"
#include "shared/core/uuid_text.h"
#include "shared/crypto/sha256.h"
#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

/// Returns the ID of the invitee's account, which is created if necessary. An existing account is
/// locked, and is only returned if the actor may renew its invitation.
Result<QUuid> accountToInvite(Transaction &tx, const domain::Caller &actor, const QString &email,
                              const QString &name, std::vector<AuditEvent> &events)
{
    const api::User user{.id = QUuid::createUuid(), .email = email, .displayName = name};
    if (storage::users::insert(tx, user, {})) {
        events.push_back({.action = u"user.create"_s,
                          .resource = userResource(user.id),
                          .metadata = {{u"email"_s, email},
                                       {u"kind"_s, user.kind.text()},
                                       {u"cause"_s, u"invitation"_s}}});
        return user.id;
    }
    const auto holder = storage::users::findByEmail(tx, email);
    // The lock makes us wait if someone is accepting the earlier invitation right now.
    const auto locked = holder ? storage::users::findForUpdate(tx, holder->user.id) : std::nullopt;
    if (!locked || locked->user.email != email)
        return domain::addressTaken(email);
    const QUuid id = locked->user.id;
    const domain::InviteesAccount account{.user = locked->user,
                                          .hasUnusedInvitation =
                                              storage::invitations::hasUnused(tx, id),
                                          .hasPassword = !locked->passwordHash.isEmpty(),
                                          .isLinked = storage::user_identities::isLinked(tx, id)};
    if (const auto renewable = domain::checkRenewable(account); !renewable)
        return failure(renewable);
    if (const auto may = checkMayTakeOver(tx, actor, id); !may)
        return failure(may);
    return id;
}

Result<api::AccessResult> grantToInvitee(Transaction &tx, const domain::CallContext &call,
                                         const domain::Caller &actor, const QUuid &userId,
                                         const QUuid &roleId, std::vector<AuditEvent> &events)
{
    if (!actor.holdsGlobally(model::permissions::userRoleEdit))
        return domain::lacksGlobally(model::permissions::userRoleEdit);
    const auto role = grantedRole(tx, actor, roleId, {});
    if (!role)
        return failure(role);
    const api::UserRole grant{
        .id = QUuid::createUuid(), .userId = userId, .roleId = roleId, .grantedBy = actor.actor()};
    // When renewing an invitation, keep any expiry that has been set on the grant in the meantime.
    const bool isNew =
        !storage::user_roles::findSame(tx, grant).ending && storage::user_roles::insert(tx, grant);
    if (isNew)
        events.push_back(grantEvent(grant, role->name));
    return AccessResults(tx, call).granted(grant, *role, isNew).access.value();
}

} // namespace

core::SecretBytes InvitationAdmin::makeLink(storage::InvitationRow &row) const
{
    constexpr std::size_t secretBytes = 32;
    QByteArray token = core::toBase64Url(m_random.bytes(secretBytes).view());
    row.linkHash = crypto::sha256(token);
    QByteArray address =
        m_settings.pagesUrl.toUtf8() + contract::routes::invitationPage + '#' + token;
    core::wipe(token);
    auto link = core::SecretBytes::takeFrom(address);
    if (row.hasMail)
        row.sealedLink = m_fingerprints.sealInvitationLink(row.email, link);
    return link;
}

Result<Audited<api::WithAccess<api::Invitation>>>
InvitationAdmin::inviteIn(Transaction &tx, const domain::CallContext &call,
                          storage::InvitationRow row, const api::Invitee &invitee) const
{
    // The lock prevents the account and the role from gaining permissions between our checks and
    // the creation of the link.
    storage::user_roles::lockChanges(tx);
    const auto actor = currentActor(tx, call, model::permissions::userEdit);
    if (!actor)
        return failure(actor);
    std::vector<AuditEvent> events;
    if (hasProvider()) {
        const auto holder = storage::users::findByEmail(tx, row.email);
        const auto usable = domain::checkCanUseProvider(
            holder ? std::optional(holder->user) : std::nullopt, m_settings.providerCreatesUsers);
        if (!usable)
            return failure(usable);
    } else {
        const auto userId =
            accountToInvite(tx, *actor, row.email, invitee.displayName.trimmed(), events);
        if (!userId)
            return failure(userId);
        row.userId = *userId;
    }
    std::optional<api::AccessResult> access;
    if (invitee.roleId) {
        const auto granted =
            grantToInvitee(tx, call, *actor, row.userId.value(), *invitee.roleId, events);
        if (!granted)
            return failure(granted);
        access = *granted;
    }
    const bool isRenewal = storage::invitations::put(tx, row);
    events.push_back({.action = u"user.invite"_s,
                      .resource = row.userId ? userResource(*row.userId)
                                             : QString(u"invitation:"_s + core::toText(row.id)),
                      .metadata = {{u"email"_s, row.email},
                                   {u"by_mail"_s, row.hasMail},
                                   {u"renewed"_s, isRenewal}}});
    return Audited<api::WithAccess<api::Invitation>>(
        {storage::invitations::find(tx, row.id).value(), access}, std::move(events));
}

Result<CreatedInvitation> InvitationAdmin::invite(const domain::CallContext &call,
                                                  const api::Invitee &invitee) const
{
    const auto email = domain::checkEmail(invitee.email, u"/email"_s);
    if (!email)
        return failure(email);
    if (!invitee.displayName.isEmpty()) {
        if (const auto name = domain::checkName(invitee.displayName, u"/display_name"_s); !name)
            return failure(name);
    }
    if (m_settings.hasMailServer && !domain::mailboxOf(*email))
        return failure(ErrorCode::InvalidValue,
                       u"Cannot send email to %1. The part before the @ must use only ASCII "
                       u"characters that don't require quoting."_s.arg(*email),
                       u"/email"_s);
    if (hasProvider() && invitee.roleId)
        return failure(ErrorCode::InvalidValue,
                       u"Users sign in with the identity provider and get their roles from its "
                       u"groups. Send the invitation without a role."_s,
                       u"/role_id"_s);
    if (!hasProvider() && m_settings.pagesUrl.isEmpty())
        return failure(ErrorCode::WrongState,
                       u"This server cannot create links. An operator needs to set SB_PUBLIC_URL "
                       u"and leave SB_WEB enabled. Until then, create users with a password."_s);
    storage::InvitationRow row{.id = QUuid::createUuid(),
                               .email = *email,
                               .inviterId = call.actor.id,
                               .hasMail = m_settings.hasMailServer};
    core::SecretBytes url =
        hasProvider() ? core::SecretBytes::copyOf(m_settings.providerLoginUrl.toStdString())
                      : makeLink(row);
    auto made =
        m_unitOfWork.write(call, [&](Transaction &tx) { return inviteIn(tx, call, row, invitee); });
    if (!made)
        return failure(made);
    if (row.hasMail)
        url.clear();
    return CreatedInvitation{.invitation = std::move(*made), .url = std::move(url)};
}

Result<api::Invitation> InvitationAdmin::get(const QUuid &id) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<api::Invitation> {
        auto invitation = storage::invitations::find(tx, id);
        if (!invitation)
            return notFound(u"invitation");
        return std::move(*invitation);
    });
}

domain::Page<api::Invitation> InvitationAdmin::list(const domain::PageRequest &page) const
{
    return m_unitOfWork.read([&](Transaction &tx) { return storage::invitations::list(tx, page); });
}

} // namespace sb::services
