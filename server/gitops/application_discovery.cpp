#include "server/gitops/application_discovery.h"

#include "server/gitops/argocd_access.h"
#include "server/gitops/gitops_audit.h"
#include "server/platform/common/not_found.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using gitops::ArgocdApplication;
using storage::Transaction;

namespace {

constexpr int retryAfterSeconds = 5;

AuditEvent discoverEvent(const QUuid &endpointId, const QString &project,
                         const Result<std::vector<ArgocdApplication>> &found)
{
    AuditEvent event{.action = u"argocd_endpoint.discover"_s,
                     .resource = endpointResource(endpointId),
                     .metadata = {{u"project_filter"_s, project}}};
    if (found) {
        event.metadata.insert(u"app_count"_s, static_cast<qint64>(found->size()));
        return event;
    }
    event.status = AuditStatus::Failure;
    event.metadata.insert(u"error_kind"_s, u"list_failed"_s);
    event.metadata.insert(u"error"_s, found.error().message);
    return event;
}

} // namespace

Result<ApplicationDiscovery::Opened> ApplicationDiscovery::open(const QUuid &endpointId) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<Opened> {
        const auto endpoint = storage::argocd_endpoints::find(tx, endpointId);
        const auto token = storage::argocd_endpoints::findToken(tx, endpointId);
        if (!endpoint || !token)
            return notFound(u"Argo CD server");
        return Opened{.endpoint = *endpoint, .token = *token};
    });
}

Result<std::vector<ArgocdApplication>> ApplicationDiscovery::ask(const Opened &opened,
                                                                 const QString &project) const
{
    const auto access = openAccess(m_kms, opened.endpoint, opened.token);
    if (!access)
        return failure(ErrorCode::Unavailable,
                       u"The key service cannot decrypt this Argo CD server's token."_s);
    auto found =
        gitops::ArgocdClient(m_transport, *access).applications(project, m_stop.get_token());
    if (!found)
        return failure(ErrorCode::Unavailable, found.error().message);
    return found;
}

Result<std::vector<ArgocdApplication>>
ApplicationDiscovery::discover(const domain::CallContext &call, const QUuid &endpointId,
                               const QString &project) const
{
    const auto opened = open(endpointId);
    if (!opened)
        return failure(opened);
    const Slot place = m_places.take();
    if (!place)
        return failure(
            core::Error{.code = ErrorCode::Unavailable,
                        .message = u"Too many calls are already waiting for Argo CD. Try again."_s,
                        .retryAfterSeconds = retryAfterSeconds});
    const bool isOff = !opened->endpoint.enabled;
    // No transaction may be open during the call to ArgoCD, because it can be slow.
    auto found =
        isOff ? Result<std::vector<ArgocdApplication>>(failure(
                    ErrorCode::Unavailable, u"This Argo CD server is disabled. Enable it first."_s))
              : ask(*opened, project);
    const auto recorded = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        // A call that was aborted by a shutdown doesn't indicate a problem with ArgoCD.
        if (!isOff && (found || !m_stop.stop_requested()))
            storage::argocd_endpoints::recordHealth(tx, endpointId,
                                                    found ? QString() : found.error().message);
        return Audited<bool>(true, discoverEvent(endpointId, project, found));
    });
    if (!recorded)
        return failure(recorded);
    return found;
}

} // namespace sb::services
