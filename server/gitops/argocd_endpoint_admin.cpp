#include "server/gitops/argocd_endpoint_admin.h"

#include "server/gitops/argocd_access.h"
#include "server/gitops/argocd_endpoint_rules.h"
#include "server/gitops/gitops_app_mapping_repository.h"
#include "server/gitops/gitops_audit.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/crypto/ca_certificates.h"
#include "server/platform/transactions/change_record.h"
#include "server/projects/environment_repository.h"
#include "shared/core/wording.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using api::ArgocdEndpoint;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

/// Checks everything that needs no database or network, and reports all errors at once.
Result<ArgocdEndpoint> endpointFrom(const ArgocdEndpoint &wanted, const core::SecretBytes &token)
{
    core::Error error{.code = ErrorCode::InvalidValue};
    const auto note = [&](const auto &checked) {
        if (!checked)
            error.details.append_range(checked.error().details);
    };
    const auto name = domain::checkName(wanted.name, u"/name"_s);
    note(name);
    const auto baseUrl = domain::checkBaseUrl(wanted.baseUrl, u"/base_url"_s);
    note(baseUrl);
    note(domain::checkTlsServerName(wanted.tlsServerName, u"/tls_server_name"_s));
    note(domain::checkBearerToken(token.view(), u"/token_b64"_s));
    if (!wanted.tlsCaPem.isEmpty()) {
        const auto trusted = crypto::checkCaCertificates(wanted.tlsCaPem.toUtf8());
        if (!trusted)
            error.details.push_back({u"/tls_ca_pem"_s, trusted.error().message});
    }
    if (!error.details.empty())
        return failure(std::move(error));
    return ArgocdEndpoint{.id = QUuid::createUuid(),
                          .name = *name,
                          .baseUrl = *baseUrl,
                          .environmentId = wanted.environmentId,
                          .tlsCaPem = wanted.tlsCaPem,
                          .tlsServerName = wanted.tlsServerName};
}

AuditEvent createEvent(const ArgocdEndpoint &endpoint)
{
    QJsonObject metadata{{u"name"_s, endpoint.name},
                         {u"base_url"_s, endpoint.baseUrl},
                         {u"kms_key_id"_s, endpoint.kmsKeyId}};
    if (endpoint.environmentId)
        metadata.insert(u"environment"_s, endpoint.environmentId->toString(QUuid::WithoutBraces));
    return {.action = u"argocd_endpoint.create"_s,
            .resource = endpointResource(endpoint.id),
            .metadata = std::move(metadata)};
}

} // namespace

Result<ArgocdEndpoint> ArgocdEndpointAdmin::create(const domain::CallContext &call,
                                                   const ArgocdEndpoint &wanted,
                                                   const core::SecretBytes &token) const
{
    auto endpoint = endpointFrom(wanted, token);
    if (!endpoint)
        return endpoint;
    // Seal before the transaction starts, because the KMS can be slow.
    const auto sealed = crypto::sealForStorage(m_kms, tokenBindingOf(*endpoint), token.span());
    if (!sealed)
        return failure(sealed);
    endpoint->kmsKeyId = sealed->kmsKeyId;

    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<ArgocdEndpoint>> {
        if (endpoint->environmentId &&
            !storage::environments::lockExisting(tx, *endpoint->environmentId))
            return failure(ErrorCode::InvalidValue, u"There is no environment with this ID."_s,
                           u"/environment_id"_s);
        if (!storage::argocd_endpoints::insert(tx, *endpoint,
                                               {.ciphertext = sealed->ciphertext,
                                                .nonce = sealed->nonce,
                                                .wrappedKey = sealed->wrappedKey,
                                                .kmsKeyId = sealed->kmsKeyId}))
            return failure(
                ErrorCode::Conflict,
                u"An Argo CD server named %1 already exists."_s.arg(core::quoted(endpoint->name)),
                u"/name"_s);
        return Audited<ArgocdEndpoint>(storage::argocd_endpoints::find(tx, endpoint->id).value(),
                                       createEvent(*endpoint));
    });
}

Result<domain::Page<ArgocdEndpoint>>
ArgocdEndpointAdmin::list(const domain::PageRequest &page) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<domain::Page<ArgocdEndpoint>> {
        return storage::argocd_endpoints::list(tx, page);
    });
}

Result<ArgocdEndpoint> ArgocdEndpointAdmin::get(const QUuid &id) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<ArgocdEndpoint> {
        auto endpoint = storage::argocd_endpoints::find(tx, id);
        if (!endpoint)
            return notFound(u"Argo CD server");
        return std::move(*endpoint);
    });
}

Result<ArgocdEndpoint> ArgocdEndpointAdmin::liveForUpdate(Transaction &tx, const QUuid &id,
                                                          const domain::RevisionMatch &match) const
{
    auto endpoint = storage::argocd_endpoints::findForUpdate(tx, id);
    if (!endpoint || endpoint->deletedAt)
        return notFound(u"Argo CD server");
    if (const auto matches = domain::checkRevision(match, endpoint->revision); !matches)
        return failure(matches);
    return std::move(*endpoint);
}

Result<ArgocdEndpoint> ArgocdEndpointAdmin::setEnabled(const domain::CallContext &call,
                                                       const QUuid &id, bool enabled,
                                                       const domain::RevisionMatch &match) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<ArgocdEndpoint>> {
        const auto endpoint = liveForUpdate(tx, id, match);
        if (!endpoint)
            return failure(endpoint);
        if (endpoint->enabled == enabled)
            return MaybeAudited<ArgocdEndpoint>{.value = *endpoint, .events = {}};
        storage::argocd_endpoints::setEnabled(tx, id, enabled);
        AuditEvent event =
            changeEvent(u"argocd_endpoint.set_enabled"_s, endpointResource(id),
                        {{u"name"_s, endpoint->name}, {u"enabled"_s, endpoint->enabled}},
                        {{u"name"_s, endpoint->name}, {u"enabled"_s, enabled}});
        event.metadata.insert(u"enabled"_s, enabled);
        return MaybeAudited<ArgocdEndpoint>{
            .value = storage::argocd_endpoints::find(tx, id).value(), .events = {std::move(event)}};
    });
}

Result<void> ArgocdEndpointAdmin::remove(const domain::CallContext &call, const QUuid &id,
                                         const domain::RevisionMatch &match) const
{
    const auto removed = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        const auto endpoint = liveForUpdate(tx, id, match);
        if (!endpoint)
            return failure(endpoint);
        storage::argocd_endpoints::remove(tx, id);
        std::vector<AuditEvent> events{{.action = u"argocd_endpoint.delete"_s,
                                        .resource = endpointResource(id),
                                        .metadata = {{u"name"_s, endpoint->name}}}};
        for (const api::GitopsAppMapping &mapping :
             storage::app_mappings::removeByEndpoint(tx, id)) {
            AuditEvent event = mappingEvent(u"gitops_app_mapping.delete"_s, mapping);
            event.metadata.insert(u"because"_s, u"endpoint deleted"_s);
            events.push_back(std::move(event));
        }
        return Audited<bool>(true, std::move(events));
    });
    return removed ? Result<void>() : Result<void>(failure(removed));
}

} // namespace sb::services
