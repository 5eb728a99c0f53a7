#include "server/identity/invitations/invitation_admin.h"
#include "server/identity/invitations/invitation_links.h"
#include "server/identity/routes.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

void addInvitationRoutes(Routes &routes, const services::InvitationAdmin &invitations,
                         const services::InvitationLinks &links)
{
    // This requires a session, because API tokens may neither set passwords nor grant roles, and an
    // invitation can do both.
    routes.post(paths::invitations,
                {.auth = AuthClass::Session,
                 .permission = permissions::userEdit,
                 .idempotency = Idempotency::Secret},
                [&](const Request &request) {
                    const auto made = orRefuse(
                        invitations.invite(request.call, newObjectFrom<api::Invitee>(request)));
                    return respondWithSecret(made.invitation, made.url);
                });

    routes.get(paths::invitations,
               {.permission = permissions::userEdit, .query = {names::limit, names::cursor}},
               [&](const Request &request) {
                   return respondWithPage(request,
                                          [&](const auto &page) { return invitations.list(page); });
               });

    routes.get(paths::invitation, {.permission = permissions::userEdit},
               [&](const Request &request) {
                   return respondWith(orRefuse(invitations.get(idOf(request))));
               });

    // The link's token is sent in the body, which is never logged.
    routes.post(paths::invitationOpen, {.auth = AuthClass::Public, .bodyLimit = smallBodyLimit},
                [&](const Request &request) {
                    const auto body = orRefuse(request.jsonObject());
                    codec::ObjectReader reader(body.root());
                    const auto token = reader.secret(u"token");
                    reader.require(u"token");
                    orRefuse(reader.finish());
                    return respondWith(orRefuse(links.open(request.call, *token)));
                });

    routes.post(paths::invitationAccept,
                {.auth = AuthClass::Public,
                 .workerPool = WorkerPool::Password,
                 .bodyLimit = smallBodyLimit},
                [&](const Request &request) {
                    const auto body = orRefuse(request.jsonObject());
                    codec::ObjectReader reader(body.root());
                    const auto token = reader.secret(u"token");
                    const auto password = reader.secret(u"password");
                    reader.require(u"token");
                    reader.require(u"password");
                    orRefuse(reader.finish());
                    orRefuse(links.accept(request.call, *token, *password));
                    return Response::noContent();
                });
}

} // namespace sb::handlers
