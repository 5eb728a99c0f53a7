#include "server/identity/users/account_switch.h"

#include "server/identity/invitations/invitation_repository.h"
#include "server/identity/login/api_token_repository.h"
#include "server/identity/login/session_repository.h"
#include "server/identity/scim/scim_user_repository.h"
#include "server/identity/trusts/trust_repository.h"
#include "server/identity/users/user_repository.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;

Result<std::vector<AuditEvent>> AccountSwitch::turn(storage::Transaction &tx, const api::User &user,
                                                    bool enabled, const LastAdmin &lastAdmin,
                                                    SwitchedBy by) const
{
    const bool isByScim = by == SwitchedBy::Scim;
    storage::users::setEnabled(tx, user.id, enabled);
    storage::scim_users::setDisabling(tx, user.id, isByScim && !enabled);
    QJsonObject metadata{{u"email"_s, user.email},
                         {u"before"_s, QJsonObject{{u"enabled"_s, !enabled}}},
                         {u"after"_s, QJsonObject{{u"enabled"_s, enabled}}}};
    if (isByScim)
        metadata.insert(u"cause"_s, u"SCIM"_s);
    EndedRequests ended;
    if (!enabled) {
        ended = m_endRequests(tx, user.id);
        metadata.insert(u"requests_stopped"_s, ended.stopped);
        metadata.insert(u"requests_too_late"_s, ended.tooLate);
        metadata.insert(u"links_ended"_s, ended.links);
        storage::invitations::endFor(tx, user.id);
        if (const int invitations = storage::invitations::endAllBy(tx, user.id); invitations > 0)
            metadata.insert(u"invitations_ended"_s, invitations);
        metadata.insert(u"sessions_ended"_s, storage::sessions::revokeAllOf(tx, user.id));
        if (user.isService())
            metadata.insert(u"trusts_deleted"_s, storage::trusts::removeAllOf(tx, user.id));
        metadata.insert(u"tokens_revoked"_s, storage::api_tokens::revokeAllOf(tx, user.id));
        if (const auto left = lastAdmin.check(); !left)
            return failure(left);
    }
    std::vector<AuditEvent> events{{.action = enabled ? u"user.enable"_s : u"user.disable"_s,
                                    .resource = userResource(user.id),
                                    .metadata = std::move(metadata)}};
    events.append_range(ended.events);
    return events;
}

} // namespace sb::services
