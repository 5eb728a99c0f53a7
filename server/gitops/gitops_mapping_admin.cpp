#include "server/gitops/gitops_mapping_admin.h"

#include "server/gitops/argocd_endpoint_repository.h"
#include "server/gitops/gitops_app_mapping.h"
#include "server/gitops/gitops_app_mapping_repository.h"
#include "server/gitops/gitops_audit.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/prefix_lint.h"
#include "server/projects/project_repository.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using api::GitopsAppMapping;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

Result<api::WrittenGitopsAppMapping>
GitopsMappingAdmin::create(const domain::CallContext &call, const GitopsAppMapping &wanted) const
{
    if (const auto fit = domain::checkMapping(wanted); !fit)
        return failure(fit);
    GitopsAppMapping mapping = wanted;
    mapping.id = QUuid::createUuid();
    const auto created = [&](Transaction &tx) -> Result<Audited<GitopsAppMapping>> {
        if (!storage::argocd_endpoints::lockLive(tx, mapping.endpointId))
            return failure(ErrorCode::InvalidValue, u"There is no Argo CD server with this ID."_s,
                           u"/argocd_endpoint_id"_s);
        if (mapping.projectId && !storage::projects::find(tx, *mapping.projectId))
            return failure(ErrorCode::InvalidValue, u"There is no project with this ID."_s,
                           u"/project_id"_s);
        if (!storage::app_mappings::insert(tx, mapping))
            return failure(ErrorCode::Conflict, u"An identical mapping already exists."_s,
                           u"/application_name"_s);
        return Audited<GitopsAppMapping>(mapping,
                                         mappingEvent(u"gitops_app_mapping.create"_s, mapping));
    };
    auto made = m_unitOfWork.write(call, created);
    if (!made)
        return failure(made);
    return api::WrittenGitopsAppMapping{std::move(*made),
                                        domain::lintPrefix(api::rulesOf(mapping))};
}

Result<domain::Page<GitopsAppMapping>>
GitopsMappingAdmin::list(const domain::PageRequest &page) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<domain::Page<GitopsAppMapping>> {
        return storage::app_mappings::list(tx, page);
    });
}

Result<void> GitopsMappingAdmin::remove(const domain::CallContext &call, const QUuid &id) const
{
    const auto removed = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        const auto mapping = storage::app_mappings::remove(tx, id);
        if (!mapping)
            return notFound(u"GitOps mapping");
        return Audited<bool>(true, mappingEvent(u"gitops_app_mapping.delete"_s, *mapping));
    });
    return removed ? Result<void>() : Result<void>(failure(removed));
}

} // namespace sb::services
