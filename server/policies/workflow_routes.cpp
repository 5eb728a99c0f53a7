#include "server/platform/channels/notification_channel.h"
#include "server/platform/rest/routes.h"
#include "server/policies/protection/folder_preference.h"
#include "server/policies/routes.h"
#include "server/policies/workflow_admin.h"
#include "shared/api/rule_text.h"

namespace sb::handlers {

using api::WrittenWorkflow;

namespace {

const std::vector<domain::KeyKind> workflowSortKeys{domain::KeyKind::Text, domain::KeyKind::Uuid};

/// Returns the workflow as the caller may see it. Anyone who knows a channel's full address can
/// post to it, so only callers who may edit workflows get it.
template <typename Workflow> Workflow shownTo(const domain::Caller &caller, Workflow workflow)
{
    workflow.revealTtlSeconds = api::revealTtlOf(workflow);
    workflow.needsText = api::needsText(workflow);
    if (caller.holdsGlobally(permissions::workflowEdit))
        return workflow;
    QStringList redacted;
    for (const QString &text : workflow.notificationChannels) {
        if (const auto channel = domain::notificationChannelFrom(text, {}))
            redacted.append(domain::redactedText(*channel));
    }
    workflow.notificationChannels = redacted;
    return workflow;
}

services::WorkflowEdit editFrom(const Request &request)
{
    const auto body = orRefuse(request.jsonObject());
    services::WorkflowEdit edit{.workflow =
                                    orRefuse(api::replacementFrom<WrittenWorkflow>(body.root())),
                                .folders = protectedFoldersOf(request)};
    const codec::ObjectReader reader(body.root());
    api::forEachField<api::Workflow>([&](const auto &field) {
        if (field.changing == api::Changing::Optional && !reader.has(QString(field.name)))
            edit.absent.append(field.name);
    });
    return edit;
}

} // namespace

void addWorkflowRoutes(Routes &routes, const services::WorkflowAdmin &workflows)
{
    const Route workflowEdit{.permission = permissions::workflowEdit};

    routes.post(paths::workflows,
                {.permission = permissions::workflowEdit, .idempotency = Idempotency::Replay},
                [&](const Request &request) {
                    const auto body = orRefuse(request.jsonObject());
                    auto workflow = orRefuse(api::newObjectFrom<WrittenWorkflow>(body.root()));
                    if (!codec::ObjectReader(body.root()).has(u"notification_channels"))
                        workflow.notificationChannels = workflows.usualChannels();
                    const auto written = orRefuse(workflows.create(request.call, workflow));
                    return respondWith(shownTo(request.call.actor, written), 201);
                });

    routes.get(paths::workflows, paged, [&](const Request &request) {
        const auto wanted = orRefuse(keyPageRequestOf(request, workflowSortKeys));
        return respondWithPage(request, wanted, [&](const auto &page) {
            auto found = orRefuse(workflows.list(page));
            for (api::Workflow &workflow : found.items)
                workflow = shownTo(request.call.actor, std::move(workflow));
            return found;
        });
    });

    routes.get(paths::workflow, [&](const Request &request) {
        return respondWith(shownTo(request.call.actor, orRefuse(workflows.get(idOf(request)))));
    });

    routes.put(paths::workflow, workflowEdit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto match = orRefuse(ifMatchOf(request));
        const auto written = orRefuse(workflows.update(request.call, id, editFrom(request), match));
        return respondReplaced(request, shownTo(request.call.actor, written));
    });

    routes.remove(paths::workflow, workflowEdit,
                  [&](const Request &request) { return removeFrom(workflows, request); });
}

} // namespace sb::handlers
