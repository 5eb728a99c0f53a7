#include "server/identity/scim/scim_tokens.h"

#include "server/identity/roles/user_role_repository.h"
#include "server/identity/scim/scim_token_repository.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/crypto/agent_secret.h"
#include "server/platform/transactions/current_actor.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using api::ScimToken;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

AuditEvent scimTokenEvent(const QString &action, const ScimToken &token)
{
    return {.action = action,
            .resource = u"scim_token:"_s + core::toText(token.id),
            .metadata = {{u"name"_s, token.name}}};
}

core::Failure unknownScimToken()
{
    return failure(ErrorCode::Unauthenticated, u"This call requires a valid SCIM token."_s);
}

} // namespace

Result<MadeScimToken> ScimTokens::add(const domain::CallContext &call, const QString &name) const
{
    const auto checked = domain::checkName(name, u"/name"_s);
    if (!checked)
        return failure(checked);
    const QUuid id = QUuid::createUuid();
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<MadeScimToken>> {
        storage::user_roles::lockChanges(tx);
        const auto actor = currentActor(tx, call, model::permissions::userRoleEdit);
        if (!actor)
            return failure(actor);
        if (const auto may = domain::checkHoldsAll(*actor); !may)
            return failure(may);
        auto secret = crypto::makeScimToken(m_random);
        storage::scim_tokens::insert(tx,
                                     {.id = id, .name = *checked, .createdBy = call.actor.actor()},
                                     crypto::hashApiToken(secret.view()));
        ScimToken made = storage::scim_tokens::find(tx, id).value();
        AuditEvent event = scimTokenEvent(u"scim_token.create"_s, made);
        return Audited<MadeScimToken>({.token = std::move(made), .secret = std::move(secret)},
                                      std::move(event));
    });
}

Result<domain::Page<ScimToken>> ScimTokens::list(const domain::PageRequest &page) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<domain::Page<ScimToken>> {
        return storage::scim_tokens::list(tx, page);
    });
}

Result<void> ScimTokens::revoke(const domain::CallContext &call, const QUuid &id) const
{
    const auto revoked = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        const auto token = storage::scim_tokens::find(tx, id);
        if (!token || !storage::scim_tokens::revoke(tx, id))
            return notFound(u"SCIM token");
        return Audited<bool>(true, scimTokenEvent(u"scim_token.revoke"_s, *token));
    });
    return revoked ? Result<void>() : Result<void>(failure(revoked));
}

Result<domain::Caller> ScimTokens::identify(const domain::CallContext &call,
                                            const QByteArray &credential) const
{
    if (!crypto::isScimToken(credential))
        return unknownScimToken();
    const QByteArray hash = crypto::hashApiToken(credential);
    using Found = std::optional<storage::UsedScimToken>;
    const auto found = m_unitOfWork.readOnce([&](Transaction &tx) -> Result<Found> {
        return storage::scim_tokens::findByHash(tx, hash);
    });
    if (!found)
        return failure(found);
    if (!*found) {
        m_failedAttempts.record(call, u"scim"_s,
                                {.action = u"auth.scim_token"_s, .resource = u"auth:scim"_s});
        return unknownScimToken();
    }
    const ScimToken &token = (*found)->token;
    if ((*found)->useIsDue) {
        const auto written =
            m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Unaudited<bool>> {
                storage::scim_tokens::rememberUse(tx, token.id);
                return Unaudited<bool>{AuditExemption::LastSeen, true};
            });
        if (!written)
            return failure(written);
    }
    return domain::Caller{.kind = domain::IdentityKind::Scim, .id = token.id, .name = token.name};
}

Result<void> checkScimCaller(Transaction &tx, const domain::CallContext &call)
{
    if (!storage::scim_tokens::find(tx, call.actor.id))
        return unknownScimToken();
    return {};
}

} // namespace sb::services
