// Typed client for stores, their secrets, and jobs.
#pragma once

#include "shared/api/comparison.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/job.h"
#include "shared/api/resolved_secret.h"
#include "shared/api/secret_details.h"
#include "shared/api/store.h"
#include "shared/client/typed_response.h"

#include <chrono>

namespace sb::client {

/// Empty fields do not filter.
struct SecretFilter
{
    /// Words to look for in the path, store, mount or provider.
    QString search = {};
    QString clusterName = {};
    QString provider = {};
    QString refPrefix = {};
    /// `present` or `missing`.
    QString status = {};
    /// Each is `key:value`. A secret must match all of them.
    QStringList labels = {};
    /// `search` also matches the names of keys, if the server knows them.
    bool withKeys = false;
    std::optional<core::Timestamp> dueBefore = {};
    bool changedOutside = false;
    std::optional<api::SecretOrder> order = {};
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
    /// `broker` must outlive this object.
    explicit InventoryApi(const BrokerClient &broker);

    void secrets(const SecretFilter &filter, const PageRequest &page, QObject *context,
                 ResponseCallback<Page<api::DiscoveredSecret>> callback) const;

    void secrets(const SecretFilter &filter, const PageRequest &page, CallSlot &slot,
                 ResponseCallback<Page<api::DiscoveredSecret>> callback) const
    {
        QObject *context = slot.start();
        secrets(filter, page, context, slot.ending(std::move(callback)));
    }

    /// Newest first.
    const Method<Page<api::Job>, JobFilter, PageRequest> jobs;
    const Method<api::Job, QUuid> job;
    /// Creates a discovery job for the given provider and store name, and returns its ID. If the
    /// store name is empty, agents of any store may run the job.
    const Method<QUuid, QString, QString, KeyText> discover;
    /// Like `discover`, but for exactly this store.
    const Method<QUuid, api::Store, KeyText> discoverStore;

    /// Resolves a typed name to a secret. If there is a lock file, verify the response with
    /// lock::typedSecretsOf.
    const Method<api::ResolvedSecret, QString> resolveName;
    /// Resolves up to api::maxSetSize names, in their order. Requires the permission to request.
    const Method<Page<api::ResolvedSecret>, QStringList> resolveNames;
    const Method<api::SecretDetails, QUuid> details;
    /// Like `details`, but also asks an agent for the keys.
    const Method<api::SecretDetails, QUuid> refresh;
    /// Newest first. The string filters by type: `patch`, `read`, or empty for all.
    const Method<Page<api::SecretHistoryEntry>, QUuid, QString, PageRequest> history;
    const Method<void, QUuid, api::SecretDueEdit> setDue;
    /// Passing false makes the server ignore outside changes to the secret.
    const Method<void, QUuid, bool> setOutsideChanges;
    /// Acknowledges the outside change that was detected at the given time.
    const Method<void, QUuid, core::Timestamp> acknowledge;
    const Method<api::SecretsSummary> summary;

    /// Asks agents for the current keys and plain values of both sides.
    const Method<api::StartedComparison, api::ComparisonInput> startComparison;
    /// Takes the `since` that startComparison returned. While agents are reading, the server holds
    /// the call for up to the given time, which must not exceed 20 seconds.
    const Method<api::Comparison, api::ComparisonInput, core::Timestamp, std::chrono::seconds>
        comparison;

    const Method<Page<api::Store>, PageRequest> stores;
    const Method<void, QUuid, bool> setAutoDiscover;
    /// The string is the mount that the agents report.
    const Method<void, QUuid, QString> confirmMount;
    const Method<void, QUuid, QString> renameStore;
    const Method<void, QUuid> forgetStore;

private:
    const BrokerClient &m_broker;
};

} // namespace sb::client
