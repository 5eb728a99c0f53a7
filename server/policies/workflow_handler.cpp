#include "server/policies/workflow_handler.h"

#include "server/platform/rest/object_response.h"
#include "server/policies/notification_channel.h"
#include "shared/model/permission.h"

namespace sb::handlers {

using api::WrittenWorkflow;
using http::orRefuse;
using http::Request;
using http::Response;

namespace {

const std::vector<domain::KeyKind> workflowSortKeys{domain::KeyKind::Text, domain::KeyKind::Uuid};

/// Returns the workflow as the caller may see it. The full address of a channel allows posting to
/// it, so only callers who may edit workflows get it.
template <typename Workflow> Workflow shownTo(const domain::Caller &caller, Workflow workflow)
{
    workflow.revealTtlSeconds = api::revealTtlOf(workflow);
    if (caller.holdsGlobally(model::permissions::workflowEdit))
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
                                    orRefuse(api::replacementFrom<WrittenWorkflow>(body.root()))};
    const codec::ObjectReader reader(body.root());
    api::forEachField<api::Workflow>([&](const auto &field) {
        if (field.changing == api::Changing::Optional && !reader.has(QString(field.name)))
            edit.absent.append(field.name);
    });
    return edit;
}

} // namespace

Response WorkflowHandler::create(const Request &request) const
{
    const auto workflow = newObjectFrom<WrittenWorkflow>(request);
    const auto written = orRefuse(m_workflows.create(request.call, workflow));
    return respondWith(shownTo(request.call.actor, written), 201);
}

Response WorkflowHandler::list(const Request &request) const
{
    auto workflows =
        orRefuse(m_workflows.list(orRefuse(keyPageRequestOf(request, workflowSortKeys))));
    for (api::Workflow &workflow : workflows.items)
        workflow = shownTo(request.call.actor, std::move(workflow));
    return respondWithPage(request, workflows);
}

Response WorkflowHandler::get(const Request &request) const
{
    return respondWith(shownTo(request.call.actor, orRefuse(m_workflows.get(idOf(request)))));
}

Response WorkflowHandler::replace(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto match = orRefuse(ifMatchOf(request));
    const auto written = orRefuse(m_workflows.update(request.call, id, editFrom(request), match));
    return respondReplaced(request, shownTo(request.call.actor, written));
}

Response WorkflowHandler::remove(const Request &request) const
{
    return removeFrom(m_workflows, request);
}

} // namespace sb::handlers
