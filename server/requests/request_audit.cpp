#include "server/requests/request_audit.h"

namespace sb::services {

using namespace Qt::StringLiterals;

QString requestResource(const QUuid &requestId)
{
    return u"request:"_s + requestId.toString(QUuid::WithoutBraces);
}

QString wrapResource(const QUuid &wrapId)
{
    return u"wrap:"_s + wrapId.toString(QUuid::WithoutBraces);
}

AuditEvent requestEvent(const QString &action, const QUuid &requestId, const QJsonObject &metadata)
{
    return {.action = action,
            .resource = requestResource(requestId),
            .metadata = metadata,
            .correlationId = requestId};
}

QJsonObject withDeleteFlag(QJsonObject metadata, const api::AccessRequest &request)
{
    if (request.deletesOrRestores())
        metadata.insert(request.deletesSecret ? u"deletes_secret"_s : u"restores_secret"_s, true);
    return metadata;
}

QJsonObject withSecretLocation(QJsonObject metadata, const api::AccessRequest &request)
{
    metadata.insert(u"target_provider_type"_s, request.targetProviderType);
    metadata.insert(u"effective_ref"_s, request.effectiveRef);
    if (request.storeId)
        metadata.insert(u"store_id"_s, request.storeId->toString(QUuid::WithoutBraces));
    if (request.clusterName)
        metadata.insert(u"cluster_name"_s, *request.clusterName);
    if (request.kvMount)
        metadata.insert(u"kv_mount"_s, *request.kvMount);
    if (request.environmentType)
        metadata.insert(u"environment_type"_s, request.environmentType->text());
    return metadata;
}

AuditEvent decisionEvent(const QString &action, const domain::AccessRequest &request,
                         QJsonObject metadata)
{
    metadata.insert(u"requester_id"_s, request.requesterId.toString(QUuid::WithoutBraces));
    metadata.insert(u"request_type"_s, request.type.text());
    metadata.insert(u"target_secret_ref"_s, request.targetSecretRef);
    return requestEvent(action, request.id,
                        withSecretLocation(withDeleteFlag(metadata, request), request));
}

core::Failure auditedRefusal(core::Error refusal, const QString &action, const QString &resource,
                             const QUuid &requestId)
{
    refusal.auditAction = action;
    refusal.auditResource = resource;
    refusal.auditCorrelation = requestId;
    return core::failure(std::move(refusal));
}

} // namespace sb::services
