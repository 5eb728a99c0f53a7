#include "server/platform/rest/routes.h"
#include "server/policies/protection/protection_admin.h"
#include "server/policies/routes.h"

namespace sb::handlers {

void addProtectionRoutes(Routes &routes, const services::ProtectionAdmin &protections)
{
    // This requires a session because it grants a role, which API tokens may not do. The service
    // checks the other permissions.
    routes.post(paths::protections,
                {.auth = AuthClass::Session, .permission = permissions::policyEdit},
                [&](const Request &request) {
                    const auto input = newObjectFrom<api::ProtectionInput>(request);
                    return respondWith(orRefuse(protections.protect(request.call, input)));
                });
    routes.post(paths::protectionsRemove,
                {.auth = AuthClass::Session, .permission = permissions::policyEdit},
                [&](const Request &request) {
                    const auto input = newObjectFrom<api::ProtectionRemoval>(request);
                    return respondWith(orRefuse(protections.unprotect(request.call, input)));
                });
}

} // namespace sb::handlers
