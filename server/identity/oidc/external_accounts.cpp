#include "server/identity/oidc/external_accounts.h"

#include "server/identity/invitations/invitation_repository.h"
#include "server/identity/login/api_token_repository.h"
#include "server/identity/login/session_repository.h"
#include "server/identity/oidc/user_identity_repository.h"
#include "server/identity/scim/scim_token_repository.h"
#include "server/identity/second_factor/second_factor_repository.h"
#include "shared/core/uuid_text.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::ExternalPerson;
using domain::LoginFault;
using storage::Transaction;

namespace {

const QString providerAsCause = QStringLiteral("identity provider");

QString causeOf(LinkReason reason)
{
    switch (reason) {
    case LinkReason::OwnersPassword:
        return u"password"_s;
    case LinkReason::VerifiedEmail:
        return u"verified e-mail address"_s;
    case LinkReason::Scim:
        return u"SCIM"_s;
    case LinkReason::Administrator:
        break;
    }
    return u"administrator"_s;
}

/// Returns a replacement email address for a user who has left. It starts with the old address, so
/// that people recognize the account in the audit trail, and ends in `.invalid`, so that no email
/// can reach it (RFC 2606).
QString formerAddress(const api::User &leaver)
{
    constexpr qsizetype maxAddressLength = 254;
    constexpr qsizetype shortId = 8;
    const QString ending = u".former-%1.invalid"_s.arg(core::toText(leaver.id).first(shortId));
    return leaver.email.left(maxAddressLength - ending.size()) + ending;
}

core::Failure taken(const QString &why)
{
    return failure(ErrorCode::Conflict, why);
}

} // namespace

FoundAccount ExternalAccounts::find(Transaction &tx, const ExternalPerson &person,
                                    const std::optional<LastAdmin> &lastAdmin) const
{
    const auto provisioned = storage::scim_users::findByExternalId(tx, person.externalId);
    if (isShutOut(tx, provisioned))
        return {.fault = LoginFault::Deactivated};
    if (const auto userId = storage::user_identities::findUser(tx, person.issuer, person.subject)) {
        FoundAccount found = known(tx, *userId, person);
        if (!found.fault && provisioned && provisioned->userId != *userId && lastAdmin)
            mergeAccounts(tx, *provisioned, found, *lastAdmin);
        return found;
    }
    if (provisioned)
        return firstLogin(tx, provisioned->userId, person);
    ExternalPerson newcomer = person;
    if (person.email.isEmpty()) {
        newcomer.email = person.addressAsName;
        newcomer.isEmailVerified = false;
    }
    const auto sameEmail =
        newcomer.email.isEmpty() ? std::nullopt : storage::users::findByEmail(tx, newcomer.email);
    if (sameEmail)
        return sameAddress(tx, *sameEmail, newcomer);
    if (!m_rules.createsUsers)
        return {.fault = LoginFault::NoAccount};
    if (newcomer.email.isEmpty())
        return {.fault = LoginFault::NoEmail};
    return created(tx, newcomer);
}

FoundAccount ExternalAccounts::known(Transaction &tx, const QUuid &userId,
                                     const ExternalPerson &person) const
{
    const api::User before = storage::users::findForUpdate(tx, userId).value().user;
    // The identity may have been unlinked from the account while this login was waiting for the
    // lock.
    if (storage::user_identities::findUser(tx, person.issuer, person.subject) != userId)
        return {.fault = LoginFault::Busy};
    if (isShutOut(tx, storage::scim_users::findByAccount(tx, userId)))
        return {.fault = LoginFault::Deactivated};
    if (!before.enabled)
        return {.fault = LoginFault::Disabled};
    storage::user_identities::setExternalId(tx, person.issuer, userId, person.externalId);
    return {.userId = userId, .events = follow(tx, before, person, providerAsCause)};
}

std::vector<AuditEvent> ExternalAccounts::follow(Transaction &tx, const api::User &user,
                                                 const ExternalPerson &person,
                                                 const QString &cause) const
{
    // Emergency accounts are configured by email address, so the provider must not change them.
    if (isForEmergencies(user))
        return {};
    const QString email = person.email.isEmpty() ? user.email : person.email;
    const QString name = person.displayName.isEmpty() ? user.displayName : person.displayName;
    if (email == user.email && name == user.displayName)
        return {};
    std::vector<AuditEvent> events;
    const auto holder = email == user.email ? std::nullopt : storage::users::findByEmail(tx, email);
    if (holder && isLeaverWithAddress(tx, holder->user, person))
        events.push_back(freeAddress(tx, holder->user));
    storage::user_identities::follow(tx, user.id, email, name);
    const api::User after = storage::users::find(tx, user.id).value().user;
    if (after.email == user.email && after.displayName == user.displayName)
        return events;
    const auto labels = [](const api::User &labelled) {
        return QJsonObject{{u"email"_s, labelled.email}, {u"display_name"_s, labelled.displayName}};
    };
    AuditEvent event{.action = u"user.update"_s,
                     .resource = userResource(user.id),
                     .metadata = {{u"cause"_s, cause},
                                  {u"before"_s, labels(user)},
                                  {u"after"_s, labels(after)}}};
    if (cause == providerAsCause)
        event.actor = userResource(user.id);
    events.push_back(std::move(event));
    return events;
}

FoundAccount ExternalAccounts::created(Transaction &tx, const ExternalPerson &person) const
{
    const api::User user{
        .id = QUuid::createUuid(), .email = person.email, .displayName = person.displayName};
    if (!storage::users::insert(tx, user, {})) {
        // Another login created a user with this address after our lookup. If it was the same
        // person, their account exists now.
        const auto userId = storage::user_identities::findUser(tx, person.issuer, person.subject);
        return userId ? known(tx, *userId, person)
                      : FoundAccount{.fault = LoginFault::AddressTaken};
    }
    // The same person logged in concurrently with a different email address.
    if (!storage::user_identities::insert(tx, person.issuer, person.subject, user.id))
        return {.fault = LoginFault::Busy};
    storage::user_identities::setExternalId(tx, person.issuer, user.id, person.externalId);
    return {.userId = user.id,
            .events = {{.action = u"user.create"_s,
                        .resource = userResource(user.id),
                        .metadata = {{u"email"_s, user.email},
                                     {u"kind"_s, user.kind.text()},
                                     {u"cause"_s, u"first login"_s},
                                     {u"issuer"_s, person.issuer},
                                     {u"subject"_s, person.subject}},
                        .actor = userResource(user.id)}}};
}

/// Handles the first login of a person whose account was created by SCIM.
FoundAccount ExternalAccounts::firstLogin(Transaction &tx, const QUuid &userId,
                                          const ExternalPerson &person) const
{
    const api::User user = storage::users::findForUpdate(tx, userId).value().user;
    if (!user.enabled)
        return {.fault = LoginFault::Disabled};
    auto event = isForEmergencies(user)
                     ? std::nullopt
                     : link(tx, userId, person.issuer, person.subject, LinkReason::Scim);
    // The account is an emergency account, or is already linked to a different subject at the
    // provider.
    if (!event)
        return {.fault = LoginFault::NoAccount};
    event->actor = userResource(userId);
    FoundAccount found = known(tx, userId, person);
    found.events.insert(found.events.begin(), std::move(*event));
    return found;
}

/// Merges a person's two accounts. This is needed when SCIM created an account before a login
/// revealed that the person already had one. From now on SCIM manages the older account, and the
/// newer one is closed.
void ExternalAccounts::mergeAccounts(Transaction &tx, storage::ProvisionedUser provisioned,
                                     FoundAccount &found, const LastAdmin &lastAdmin) const
{
    const QUuid unused = std::exchange(provisioned.userId, found.userId);
    if (isForEmergencies(storage::users::find(tx, found.userId).value().user) ||
        storage::scim_users::findByAccount(tx, found.userId) ||
        storage::user_identities::isLinked(tx, unused))
        return;
    storage::scim_users::save(tx, provisioned);
    found.closed = unused;
    const api::User user = storage::users::findForUpdate(tx, unused).value().user;
    if (!user.enabled)
        return;
    auto events = m_switch.turn(tx, user, false, lastAdmin);
    if (!events) {
        found.fault = LoginFault::Disabled;
        return;
    }
    events->front().metadata.insert(u"cause"_s, u"same person as "_s + userResource(found.userId));
    for (AuditEvent &event : *events)
        event.actor = u"system"_s;
    found.events.append_range(*events);
}

FoundAccount ExternalAccounts::sameAddress(Transaction &tx, const storage::UserWithPassword &user,
                                           const ExternalPerson &person) const
{
    const QUuid &userId = user.user.id;
    if (m_rules.createsUsers && isLeaverWithAddress(tx, user.user, person)) {
        AuditEvent freed = freeAddress(tx, user.user);
        FoundAccount found = created(tx, person);
        found.events.insert(found.events.begin(), std::move(freed));
        return found;
    }
    if (user.user.kind != api::UserKind::Person ||
        storage::user_identities::find(tx, person.issuer, userId) ||
        isSomebodyElse(tx, userId, person))
        return {.fault = LoginFault::AddressTaken};
    if (!user.user.enabled)
        return {.fault = LoginFault::Disabled};
    // Linking by verified email removes the password, so emergency accounts are excluded.
    if (m_rules.linksVerifiedEmail && person.isEmailVerified && !isForEmergencies(user.user)) {
        auto event = link(tx, userId, person.issuer, person.subject, LinkReason::VerifiedEmail);
        if (!event)
            return {.fault = LoginFault::AddressTaken};
        event->actor = userResource(userId);
        storage::user_identities::setExternalId(tx, person.issuer, userId, person.externalId);
        return {.userId = userId, .events = {std::move(*event)}};
    }
    if (user.passwordHash.isEmpty())
        return {.fault = LoginFault::AddressTaken};
    return {.userId = userId, .needsPassword = true};
}

Result<FoundAccount> ExternalAccounts::provision(Transaction &tx,
                                                 const ExternalPerson &person) const
{
    auto userId = storage::user_identities::findByExternalId(tx, person.issuer, person.externalId);
    if (!userId)
        userId = storage::user_identities::findUser(tx, person.issuer, person.subject);
    if (userId) {
        const api::User user = storage::users::findForUpdate(tx, *userId).value().user;
        if (isForEmergencies(user) || storage::scim_users::findByAccount(tx, *userId))
            return taken(u"SCIM cannot manage this person's account."_s);
        return FoundAccount{.userId = *userId, .events = follow(tx, user, person, u"SCIM"_s)};
    }
    FoundAccount found{.userId = QUuid::createUuid()};
    const auto holder = storage::users::findByEmail(tx, person.email);
    if (holder && isLeaverWithAddress(tx, holder->user, person))
        found.events.push_back(freeAddress(tx, holder->user));
    const api::User user{
        .id = found.userId, .email = person.email, .displayName = person.displayName};
    if (!storage::users::insert(tx, user, {}))
        return taken(
            u"Another account already uses the email address %1. If it belongs to this person, "
            u"they need to log in with the identity provider once before SCIM can manage it. If it "
            u"belongs to someone else, change its email address: sbctl user update"_s.arg(
                person.email));
    found.events.push_back({.action = u"user.create"_s,
                            .resource = userResource(user.id),
                            .metadata = {{u"email"_s, user.email},
                                         {u"kind"_s, user.kind.text()},
                                         {u"cause"_s, u"SCIM"_s}}});
    return found;
}

bool isShutOut(Transaction &tx, const std::optional<storage::ProvisionedUser> &user)
{
    return user && !user->scim.active && storage::scim_tokens::hasAny(tx);
}

/// Returns whether `holder` is the closed account of a different person who used to have this email
/// address.
bool ExternalAccounts::isLeaverWithAddress(Transaction &tx, const api::User &holder,
                                           const ExternalPerson &person) const
{
    return !holder.enabled && !holder.isService() && !isForEmergencies(holder) &&
           isSomebodyElse(tx, holder.id, person);
}

/// Returns whether the account is known to belong to someone other than `person`. Returns false if
/// the provider has never identified the account's owner, or has only done so by a different kind
/// of ID.
bool ExternalAccounts::isSomebodyElse(Transaction &tx, const QUuid &userId,
                                      const ExternalPerson &person) const
{
    const auto provisioned = storage::scim_users::findByAccount(tx, userId);
    const QString externalId =
        provisioned && !provisioned->scim.externalId.isEmpty()
            ? provisioned->scim.externalId
            : storage::user_identities::externalIdOf(tx, person.issuer, userId);
    if (!externalId.isEmpty() && !person.externalId.isEmpty())
        return externalId != person.externalId;
    const auto identity = storage::user_identities::find(tx, person.issuer, userId);
    return identity && !person.subject.isEmpty() && identity->subject != person.subject;
}

AuditEvent ExternalAccounts::freeAddress(Transaction &tx, const api::User &leaver) const
{
    const QString former = formerAddress(leaver);
    storage::user_identities::follow(tx, leaver.id, former, leaver.displayName);
    return {.action = u"user.update"_s,
            .resource = userResource(leaver.id),
            .metadata = {{u"cause"_s, u"address given to another person"_s},
                         {u"before"_s, QJsonObject{{u"email"_s, leaver.email}}},
                         {u"after"_s, QJsonObject{{u"email"_s, former}}}},
            .actor = u"system"_s};
}

void ExternalAccounts::endAccess(Transaction &tx, const QUuid &userId, QJsonObject &metadata) const
{
    storage::user_identities::removePassword(tx, userId);
    // The second factor only protected the password that we just removed.
    metadata.insert(u"second_factor_removed"_s, storage::second_factors::remove(tx, userId));
    metadata.insert(u"sessions_ended"_s, storage::sessions::revokeAllOf(tx, userId));
    metadata.insert(u"tokens_revoked"_s, storage::api_tokens::revokeAllOf(tx, userId));
}

std::optional<AuditEvent> ExternalAccounts::link(Transaction &tx, const QUuid &userId,
                                                 const QString &issuer, const QString &subject,
                                                 LinkReason reason) const
{
    if (!storage::user_identities::insert(tx, issuer, subject, userId))
        return std::nullopt;
    storage::invitations::endFor(tx, userId);
    QJsonObject metadata{
        {u"issuer"_s, issuer}, {u"subject"_s, subject}, {u"cause"_s, causeOf(reason)}};
    if (reason == LinkReason::OwnersPassword) {
        // Sessions opened with an initial password are only allowed to change it. Removing the
        // password would lift that restriction, so end them.
        if (storage::user_identities::removeInitialPassword(tx, userId))
            metadata.insert(u"sessions_ended"_s, storage::sessions::revokeOpenOf(tx, userId));
    } else {
        // The account may now gain the roles of the person's groups, so nobody else may keep access
        // to it.
        endAccess(tx, userId, metadata);
    }
    return AuditEvent{.action = u"user.link"_s,
                      .resource = userResource(userId),
                      .metadata = std::move(metadata)};
}

} // namespace sb::services
