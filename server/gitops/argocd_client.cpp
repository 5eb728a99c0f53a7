#include "server/gitops/argocd_client.h"

#include <QByteArrayList>
#include <QUrl>

namespace sb::gitops {

using core::failure;
using core::Result;

namespace {

constexpr char applicationsPath[] = "/api/v1/applications";
/// Only the fields that lists show. Complete applications are about ten times as large.
constexpr char listFields[] = "fields=items.metadata.name,items.metadata.namespace,items.spec,"
                              "items.status.health,items.status.sync.status";

QByteArray encoded(const QString &text)
{
    return QUrl::toPercentEncoding(text);
}

QByteArray pathOf(const domain::ApplicationRef &ref, const QByteArray &behind = {})
{
    QByteArray path = applicationsPath + QByteArray("/") + encoded(ref.name) + behind;
    QByteArrayList query;
    if (!ref.applicationNamespace.isEmpty())
        query.append("appNamespace=" + encoded(ref.applicationNamespace));
    // Without the project, ArgoCD returns 403 instead of 404 for an application that doesn't exist.
    if (!ref.projectName.isEmpty())
        query.append("project=" + encoded(ref.projectName));
    return query.isEmpty() ? path : path + '?' + query.join('&');
}

} // namespace

Result<ArgocdApplication> ArgocdClient::application(const domain::ApplicationRef &ref,
                                                    const std::stop_token &stop) const
{
    const auto body = m_transport.get(m_access, pathOf(ref), stop);
    if (!body)
        return failure(body);
    return applicationFromJson(*body);
}

Result<std::vector<domain::RolloutResource>>
ArgocdClient::resourceTree(const domain::ApplicationRef &ref, const std::stop_token &stop) const
{
    const auto body = m_transport.get(m_access, pathOf(ref, "/resource-tree"), stop);
    if (!body)
        return failure(body);
    return resourcesFromJson(*body);
}

Result<std::vector<ArgocdApplication>> ArgocdClient::applications(const QString &project,
                                                                  const std::stop_token &stop) const
{
    QByteArray path = applicationsPath + QByteArray("?") + listFields;
    if (!project.isEmpty())
        path += "&projects=" + encoded(project);
    const auto body = m_transport.get(m_access, path, stop);
    if (!body)
        return failure(body);
    return applicationsFromJson(*body);
}

} // namespace sb::gitops
