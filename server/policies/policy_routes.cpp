#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"
#include "server/policies/policy_admin.h"
#include "server/policies/protection/folder_preference.h"
#include "server/policies/routes.h"

namespace sb::handlers {

using api::WrittenPolicy;

namespace {

const std::vector<domain::KeyKind> policySortKeys{domain::KeyKind::Integer,
                                                  domain::KeyKind::Integer, domain::KeyKind::Uuid};
const QString notesQuery = QStringLiteral("notes");
const QString emergencyQuery = QStringLiteral("emergency");

} // namespace

void addPolicyRoutes(Routes &routes, const services::PolicyAdmin &policies)
{
    const Route policyEdit{.permission = permissions::policyEdit};

    routes.post(paths::policies,
                {.permission = permissions::policyEdit, .idempotency = Idempotency::Replay},
                [&](const Request &request) {
                    const auto policy = newObjectFrom<WrittenPolicy>(request);
                    return respondWith(orRefuse(policies.create(request.call, policy)), 201);
                });

    routes.get(paths::policies, paged, [&](const Request &request) {
        const auto wanted = orRefuse(keyPageRequestOf(request, policySortKeys));
        return respondWithPage(request, wanted, [&](const auto &page) {
            return orRefuse(policies.list(request.call, page));
        });
    });

    routes.get(paths::policy, [&](const Request &request) {
        return respondWith(orRefuse(policies.get(request.call, idOf(request))));
    });

    routes.put(paths::policy, policyEdit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto match = orRefuse(ifMatchOf(request));
        const auto policy = replacementFrom<WrittenPolicy>(request);
        return respondReplaced(request, orRefuse(policies.update(request.call, id, policy, match,
                                                                 protectedFoldersOf(request))));
    });

    routes.remove(paths::policy, policyEdit,
                  [&](const Request &request) { return removeFrom(policies, request); });

    routes.get(paths::policiesLint, {.permission = permissions::policyEdit, .query = {notesQuery}},
               [&](const Request &request) {
                   const bool wantsNotes = orRefuse(flagQuery(request, notesQuery));
                   return respondWith(orRefuse(wantsNotes ? policies.lintNotes(request.call)
                                                          : policies.lint(request.call)));
               });

    routes.get(
        paths::policyApprovers,
        {.permission = permissions::policyEdit, .query = {emergencyQuery}, .admitsAuditors = true},
        [&](const Request &request) {
            const bool inEmergency = orRefuse(flagQuery(request, emergencyQuery));
            return respondWith(orRefuse(policies.approvers(idOf(request), inEmergency)));
        });
}

} // namespace sb::handlers
