#include "server/maintenance/lost_revocations.h"

#include "server/agents/agent_repository.h"
#include "server/identity/login/api_token_repository.h"
#include "server/identity/login/session_repository.h"
#include "server/identity/scim/scim_token_repository.h"
#include "server/identity/trusts/trust_repository.h"
#include "server/identity/users/user_repository.h"
#include "server/requests/request_stop.h"
#include "shared/core/uuid_text.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using storage::LostRevocation;
using storage::Revoked;
using storage::Transaction;

namespace {

std::vector<AuditEvent> disable(Transaction &tx, const LostRevocation &lost)
{
    const api::User user = storage::users::findForUpdate(tx, lost.id).value().user;
    // Disable the user before counting the administrators. Even the backup's last administrator
    // must stay disabled, and `sb-server user add` can create another.
    storage::users::setEnabled(tx, user.id, false);
    return AccountSwitch(endRequestsOfDisabled)
        .turn(tx, user, false, LastAdmin(tx),
              lost.isByScim ? SwitchedBy::Scim : SwitchedBy::Administrator)
        .value();
}

std::vector<AuditEvent> eventOf(const QString &action, const QString &type,
                                const LostRevocation &lost)
{
    QJsonObject metadata{{lost.what == Revoked::Password ? u"email"_s : u"name"_s, lost.name},
                         {u"cause"_s, u"restore"_s}};
    if (lost.userId)
        metadata.insert(u"user_id"_s, core::toText(*lost.userId));
    return {{.action = action,
             .resource = type + u':' + core::toText(lost.id),
             .metadata = std::move(metadata)}};
}

} // namespace

std::vector<AuditEvent> revokeAgain(Transaction &tx, const LostRevocation &lost)
{
    switch (lost.what) {
    case Revoked::User:
        return disable(tx, lost);
    case Revoked::Password:
        storage::lost_revocations::clearPassword(tx, lost.id);
        (void)storage::sessions::revokeAllOf(tx, lost.id);
        return eventOf(u"user.clear_password"_s, u"user"_s, lost);
    case Revoked::Token:
        (void)storage::api_tokens::revoke(tx, lost.id);
        return eventOf(u"token.revoke"_s, u"token"_s, lost);
    case Revoked::Trust:
        (void)storage::trusts::remove(tx, lost.userId.value(), lost.id);
        return eventOf(u"trust.delete"_s, u"trust"_s, lost);
    case Revoked::ScimToken:
        (void)storage::scim_tokens::revoke(tx, lost.id);
        return eventOf(u"scim_token.revoke"_s, u"scim_token"_s, lost);
    case Revoked::Agent:
        storage::agents::revoke(tx, lost.id);
        return eventOf(u"agent.revoke"_s, u"agent"_s, lost);
    case Revoked::AgentSecret:
        break;
    }
    storage::agents::clearSecret(tx, lost.id);
    return eventOf(u"agent.clear_secret"_s, u"agent"_s, lost);
}

} // namespace sb::services
