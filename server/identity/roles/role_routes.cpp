#include "server/identity/roles/access_response.h"
#include "server/identity/roles/role_admin.h"
#include "server/identity/routes.h"
#include "server/platform/rest/routes.h"
#include "shared/codec/json_writer.h"

namespace sb::handlers {

namespace {

Response respondToRoleEdit(const Request &request, const services::RemovalAdvice &advice,
                           const std::function<core::Result<api::WithAccess<api::Role>>()> &edit)
{
    api::WithAccess<api::Role> role;
    Response response = respondToRemoval(request, advice, {}, [&] {
        role = orRefuse(edit());
        return api::AccessResponse{.access = role.access};
    });
    addEntityTag(response, role.revision);
    return response;
}

} // namespace

void addRoleRoutes(Routes &routes, const services::RoleAdmin &roles,
                   const services::RemovalAdvice &advice)
{
    const Route roleEdit{.permission = permissions::roleEdit};

    routes.get(paths::permissions, {.cacheControl = "private, max-age=300"}, [&](const Request &) {
        codec::JsonWriter json;
        json.beginArray();
        for (const model::Permission &permission : model::permissionCatalogue()) {
            json.beginObject()
                .field(u"key", permission.key)
                .field(u"group", permission.group)
                .field(u"description", permission.description)
                .field(u"ability", permission.ability)
                .field(u"subject", model::subjectOf(permission.key))
                .endObject();
        }
        json.endArray();
        return Response::json(json.take());
    });

    // API tokens may edit roles, so that configuration can be kept as code. The service does not
    // let them add permissions to a role that a user holds, because that would grant permissions.
    routes.post(paths::roles,
                {.permission = permissions::roleEdit, .idempotency = Idempotency::Replay},
                [&](const Request &request) {
                    return respondWith(
                        orRefuse(roles.add(request.call, newObjectFrom<api::Role>(request))), 201);
                });

    routes.get(paths::roles, paged, [&](const Request &request) {
        return respondWithPage(
            request, [&](const auto &page) { return orRefuse(roles.list(request.call, page)); });
    });

    routes.get(paths::role, [&](const Request &request) {
        return respondWith(orRefuse(roles.get(request.call, idOf(request))));
    });

    routes.put(paths::role, roleEdit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto match = orRefuse(ifMatchOf(request));
        const auto body = orRefuse(request.jsonObject());
        codec::ObjectReader reader(body.root(), codec::Strictness::Lenient);
        const services::RoleEdit edit{.description = reader.text(u"description"),
                                      .permissions = reader.textList(u"permissions")};
        orRefuse(reader.finish());
        return respondToRoleEdit(request, advice,
                                 [&] { return roles.change(request.call, id, edit, match); });
    });

    routes.put(paths::rolePermissions, roleEdit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto match = orRefuse(ifMatchOf(request));
        const auto wanted = changeFrom<api::Role>(request).permissions;
        return respondToRoleEdit(request, advice, [&] {
            return roles.change(request.call, id, {.permissions = wanted}, match);
        });
    });

    routes.remove(paths::role, roleEdit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto match = orRefuse(ifMatchOf(request));
        return respondToRemoval(request, advice, {},
                                [&] { return orRefuse(roles.remove(request.call, id, match)); });
    });
}

} // namespace sb::handlers
