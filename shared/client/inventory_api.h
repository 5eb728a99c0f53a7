// Typed client for discovered secrets and jobs.
#pragma once

#include "shared/api/discovered_secret.h"
#include "shared/api/job.h"
#include "shared/client/typed_response.h"

namespace sb::client {

/// Empty fields do not filter.
struct SecretFilter
{
    /// Words that the path, cluster, mount or provider contains. A server of version 0.1.0 cannot
    /// search, and returns the secrets whose path begins with the first word.
    QString search = {};
    QString clusterName = {};
    QString provider = {};
    QString refPrefix = {};
    /// `present` or `missing`.
    QString status = {};
    /// Each is `key:value`. A secret must match all of them.
    QStringList labels = {};
};

/// Empty fields do not filter.
struct JobFilter
{
    QString status = {};
    QString jobType = {};
    QString agentId = {};
    QString requestId = {};
};

class InventoryApi
{
public:
    /// `people` must outlive this object.
    explicit InventoryApi(const PeopleApi &people);

    void secrets(const SecretFilter &filter, const PageRequest &page, QObject *context,
                 PeopleCallback<Page<api::DiscoveredSecret>> callback) const;
    /// Newest first.
    const Method<Page<api::Job>, JobFilter, PageRequest> jobs;
    const Method<api::Job, QUuid> job;
    /// Creates a discovery job for that provider and cluster, and returns its ID. With an empty
    /// cluster, agents of any cluster may run it.
    const Method<QUuid, QString, QString, KeyText> discover;

private:
    const PeopleApi &m_people;
};

} // namespace sb::client
