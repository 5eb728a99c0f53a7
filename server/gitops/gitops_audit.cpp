#include "server/gitops/gitops_audit.h"

#include "server/audit/change_event.h"
#include "server/requests/request_audit.h"

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

QString idText(const QUuid &id)
{
    return id.toString(QUuid::WithoutBraces);
}

void insertIfPresent(QJsonObject &object, const QString &name, const QString &value)
{
    if (!value.isEmpty())
        object.insert(name, value);
}

} // namespace

QString endpointResource(const QUuid &endpointId)
{
    return u"argocd_endpoint:"_s + idText(endpointId);
}

AuditEvent mappingEvent(const QString &action, const api::GitopsAppMapping &mapping)
{
    QJsonObject metadata{{u"argocd_endpoint_id"_s, idText(mapping.endpointId)},
                         {u"application_name"_s, mapping.applicationName}};
    insertIfPresent(metadata, u"application_namespace"_s, mapping.applicationNamespace);
    insertIfPresent(metadata, u"project_name"_s, mapping.projectName);
    for (const auto &[name, rule] : api::rulesOf(mapping))
        insertIfPresent(metadata, name, rule);
    return {.action = action,
            .resource = u"gitops_app_mapping:"_s + idText(mapping.id),
            .metadata = std::move(metadata)};
}

AuditEvent observationEvent(const QString &what, const QUuid &requestId,
                            const QJsonObject &metadata)
{
    AuditEvent event = requestEvent(domain::rolloutActions.toString() + what, requestId, metadata);
    event.actor = u"system"_s;
    return event;
}

AuditEvent finishedEvent(const api::GitopsObservation &observation, api::PollingState state,
                         const std::optional<api::RolloutEvidence> &evidence, const QString &reason)
{
    QJsonObject metadata{{u"application_name"_s, observation.applicationName},
                         {u"polling_state"_s, api::toName(state)}};
    insertIfPresent(metadata, u"application_namespace"_s, observation.applicationNamespace);
    insertIfPresent(metadata, u"reason"_s, reason);
    if (evidence)
        metadata.insert(u"evidence"_s, api::toName(*evidence));
    AuditEvent event = observationEvent(u"finished"_s, observation.requestId, metadata);
    if (state == api::PollingState::Failed)
        event.status = AuditStatus::Failure;
    return event;
}

} // namespace sb::services
