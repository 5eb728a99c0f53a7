#include "server/identity/login/token_admin.h"

#include "server/identity/login/api_token_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/identity/trusts/trust_repository.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/crypto/agent_secret.h"
#include "server/platform/transactions/caller_repository.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QJsonArray>

namespace sb::services {

using namespace Qt::StringLiterals;
using api::ApiToken;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

constexpr qint64 maxLifetimeSeconds = 365LL * 24 * 3600;

AuditEvent eventOf(const QString &action, const ApiToken &token)
{
    QJsonObject metadata{{u"user_id"_s, core::toText(token.userId)}, {u"name"_s, token.name}};
    if (!token.hasAllPermissions)
        metadata.insert(u"permissions"_s, QJsonArray::fromStringList(token.permissions));
    return {.action = action,
            .resource = u"token:"_s + core::toText(token.id),
            .metadata = std::move(metadata)};
}

core::Error onlyItself()
{
    return {.code = ErrorCode::Forbidden,
            .message = u"An API token can only revoke itself. Log in to revoke other tokens."_s};
}

/// A session can outlast the time for which a login keeps its owner's tokens active.
Result<void> checkOwnerIsPresent(Transaction &tx, const QUuid &tokenId)
{
    const auto owner = storage::callers::findByTokenId(tx, tokenId);
    if (!owner || !owner->mayHaveLeft)
        return {};
    return failure(ErrorCode::Forbidden,
                   u"A new API token would be inactive because you have not logged in for 7 days. "
                   u"Log in again, then create the token."_s);
}

} // namespace

Result<api::User> TokenAdmin::findManaged(Transaction &tx, const domain::Caller &manager,
                                          const QUuid &userId) const
{
    const bool managesUsers = manager.holdsGlobally(model::permissions::userEdit);
    const auto user = storage::users::find(tx, userId);
    if (!user || (userId != manager.id && !managesUsers))
        return notVisible(u"user");
    if (userId != manager.id && user->user.kind == api::UserKind::Person)
        return failure(ErrorCode::Forbidden,
                       u"Personal API tokens can only be managed by their owner."_s);
    return user->user;
}

Result<QStringList> permissionsOfNewToken(Transaction &tx, const domain::Caller &maker,
                                          const QUuid &ownerId,
                                          const std::optional<QStringList> &wanted)
{
    // Skip the escalation check when users create their own token with the default permissions. It
    // may include permissions that they hold only within a scope.
    if (ownerId == maker.id && !wanted)
        return storage::user_roles::permissionsOf(tx, ownerId);
    QStringList permissions = wanted ? *wanted : storage::user_roles::permissionsOf(tx, ownerId);
    const auto may = ownerId == maker.id
                         ? domain::checkNoEscalation(maker, permissions)
                         : domain::checkMayTakeOver(maker, {.permissions = permissions});
    if (!may)
        return failure(may);
    return permissions;
}

void TokenAdmin::addPermissions(Transaction &tx, ApiToken &token) const
{
    if (token.hasAllPermissions)
        token.permissions = storage::user_roles::permissionsOf(tx, token.userId);
}

Result<MadeToken> TokenAdmin::add(const domain::CallContext &call, const QUuid &userId,
                                  const api::NewApiToken &wanted) const
{
    const auto name = domain::checkName(wanted.name, u"/name"_s);
    if (!name)
        return failure(name);
    if (wanted.lifetimeSeconds < 1 || wanted.lifetimeSeconds > maxLifetimeSeconds)
        return failure(ErrorCode::InvalidValue,
                       u"must be between 1 and 31536000 seconds (365 days)"_s,
                       u"/expires_in_seconds"_s);
    if (const auto known = domain::checkPermissionList(wanted.permissions.value_or(QStringList()),
                                                       u"/permissions"_s);
        !known)
        return failure(known);

    const QUuid id = QUuid::createUuid();
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<MadeToken>> {
        // The lock prevents the account from gaining permissions between our checks and the
        // creation of the token.
        storage::user_roles::lockChanges(tx);
        const auto actor = currentActor(tx, call);
        if (!actor)
            return failure(actor);
        const auto owner = findManaged(tx, *actor, userId);
        if (!owner)
            return failure(owner);
        const auto permissions = permissionsOfNewToken(tx, *actor, userId, wanted.permissions);
        if (!permissions)
            return failure(permissions);
        auto secret = crypto::makeApiToken(m_random);
        storage::api_tokens::insert(
            tx, {.id = id, .userId = userId, .name = *name, .permissions = *permissions},
            crypto::hashApiToken(secret.view()), wanted.lifetimeSeconds);
        if (const auto present = checkOwnerIsPresent(tx, id); m_hasProvider && !present)
            return failure(present);
        ApiToken made = storage::api_tokens::find(tx, id).value();
        AuditEvent event = eventOf(u"token.create"_s, made);
        event.metadata.insert(u"expires_at"_s, QString::fromLatin1(core::toTextTs(made.expiresAt)));
        return Audited<MadeToken>({.token = std::move(made), .secret = std::move(secret)},
                                  std::move(event));
    });
}

Result<domain::Page<ApiToken>> TokenAdmin::list(const domain::CallContext &call,
                                                const QUuid &userId,
                                                const domain::PageRequest &page) const
{
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<domain::Page<ApiToken>> {
        if (const auto owner = findManaged(tx, call.actor, userId); !owner)
            return failure(owner);
        auto tokens = storage::api_tokens::listOf(tx, userId, page);
        for (ApiToken &token : tokens.items)
            addPermissions(tx, token);
        return tokens;
    });
}

Result<void> TokenAdmin::revoke(const domain::CallContext &call, const QUuid &userId,
                                const QUuid &tokenId) const
{
    const auto revoked = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        storage::user_roles::lockChanges(tx);
        const auto actor = currentActor(tx, call);
        if (!actor)
            return failure(actor);
        if (const auto owner = findManaged(tx, *actor, userId); !owner)
            return failure(owner);
        if (actor->tokenId && userId == actor->id && tokenId != *actor->tokenId)
            return failure(onlyItself());
        const auto token = storage::api_tokens::find(tx, tokenId);
        if (!token || token->userId != userId || !storage::api_tokens::revoke(tx, tokenId))
            return notFound(u"API token");
        return Audited<bool>(true, eventOf(u"token.revoke"_s, *token));
    });
    return revoked ? Result<void>() : Result<void>(failure(revoked));
}

Result<api::RevokedAccess> TokenAdmin::revokeAll(const domain::CallContext &call,
                                                 const QUuid &userId) const
{
    using Outcome = MaybeAudited<api::RevokedAccess>;
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Outcome> {
        // The lock makes us wait for any token that is being created, so that it's revoked too.
        storage::user_roles::lockChanges(tx);
        const auto actor = currentActor(tx, call);
        if (!actor)
            return failure(actor);
        if (const auto owner = findManaged(tx, *actor, userId); !owner)
            return failure(owner);
        if (actor->tokenId && userId == actor->id)
            return failure(onlyItself());
        api::RevokedAccess revoked;
        revoked.trusts = storage::trusts::removeAllOf(tx, userId);
        revoked.count = storage::api_tokens::revokeAllOf(tx, userId);
        if (revoked.count + revoked.trusts == 0)
            return Outcome{};
        return Outcome{.value = revoked,
                       .events = {{.action = u"token.revoke"_s,
                                   .resource = userResource(userId),
                                   .metadata = {{u"tokens_revoked"_s, revoked.count},
                                                {u"trusts_deleted"_s, revoked.trusts}}}}};
    });
}

} // namespace sb::services
