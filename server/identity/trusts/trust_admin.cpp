#include "server/identity/trusts/trust_admin.h"

#include "server/identity/login/token_admin.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/identity/trusts/trust_repository.h"
#include "server/identity/trusts/trust_rules.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/common/not_found.h"
#include "server/platform/crypto/signed_text.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <QJsonArray>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

AuditEvent trustEvent(const QString &action, const api::Trust &trust)
{
    return {.action = action,
            .resource = u"trust:"_s + core::toText(trust.id),
            .metadata = {{u"user_id"_s, core::toText(trust.userId)},
                         {u"name"_s, trust.name},
                         {u"issuer"_s, trust.issuer},
                         {u"claims"_s, trust.claims},
                         {u"has_own_keys"_s, !trust.keys.isEmpty()},
                         {u"permissions"_s,
                          QJsonArray::fromStringList(trust.permissions.value_or(QStringList()))}}};
}

Result<api::User> accountWithRoomForTrust(Transaction &tx, const QUuid &userId)
{
    const auto owner = storage::users::find(tx, userId);
    if (!owner)
        return notFound(u"user");
    if (!owner->user.isService())
        return failure(ErrorCode::WrongState, u"Only service accounts can have trusts."_s);
    if (storage::trusts::listOf(tx, userId, {.limit = domain::maxTrustsOfAccount - 1}).next)
        return failure(ErrorCode::WrongState,
                       u"An account can have at most %1 trusts. Delete one first."_s.arg(
                           domain::maxTrustsOfAccount));
    return owner->user;
}

} // namespace

Result<api::Trust> TrustAdmin::add(const domain::CallContext &call, const QUuid &userId,
                                   const api::Trust &wanted) const
{
    auto trust = domain::checkTrust(wanted);
    if (!trust)
        return trust;
    if (!trust->keys.isEmpty() && !crypto::hasUsableKey(trust->keys))
        return failure(ErrorCode::InvalidValue,
                       u"must contain a complete key for RS256, PS256, ES256 or EdDSA. If the key "
                       u"has a “use”, it must be “sig”"_s,
                       u"/keys"_s);
    trust->id = QUuid::createUuid();
    trust->userId = userId;
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::Trust>> {
        // The lock prevents the account from gaining permissions between our check and the creation
        // of the trust.
        storage::user_roles::lockChanges(tx);
        const auto actor = currentActor(tx, call, model::permissions::userEdit);
        if (!actor)
            return failure(actor);
        const auto owner = accountWithRoomForTrust(tx, userId);
        if (!owner)
            return failure(owner);
        const auto permissions = permissionsOfNewToken(tx, *actor, userId, wanted.permissions);
        if (!permissions)
            return failure(permissions);
        if (!m_hasPublicUrl)
            return failure(ErrorCode::WrongState,
                           u"Set SB_PUBLIC_URL on the server first. Pipeline tokens must use it as "
                           u"their audience."_s);
        trust->permissions = domain::permissionsOfTrust(*permissions);
        const auto made = storage::trusts::insert(tx, *trust);
        if (!made)
            return failure(ErrorCode::Conflict,
                           u"The account already has a trust named %1. Choose another name."_s.arg(
                               core::quoted(trust->name)));
        return Audited<api::Trust>(*made, trustEvent(u"trust.create"_s, *made));
    });
}

Result<domain::Page<api::Trust>> TrustAdmin::list(const QUuid &userId,
                                                  const domain::PageRequest &page) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<domain::Page<api::Trust>> {
        if (!storage::users::find(tx, userId))
            return notFound(u"user");
        return storage::trusts::listOf(tx, userId, page);
    });
}

Result<void> TrustAdmin::remove(const domain::CallContext &call, const QUuid &userId,
                                const QUuid &trustId) const
{
    const auto removed = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        storage::user_roles::lockChanges(tx);
        const auto actor = currentActor(tx, call, model::permissions::userEdit);
        if (!actor)
            return failure(actor);
        // As with API tokens, a stolen login must not be able to lock out the real pipelines.
        if (actor->id == userId)
            return failure(ErrorCode::Forbidden,
                           u"An account cannot delete its own trusts. Ask an administrator."_s);
        const auto trust = storage::trusts::remove(tx, userId, trustId);
        if (!trust)
            return notFound(u"trust");
        return Audited<bool>(true, trustEvent(u"trust.delete"_s, *trust));
    });
    return removed ? Result<void>() : Result<void>(failure(removed));
}

} // namespace sb::services
