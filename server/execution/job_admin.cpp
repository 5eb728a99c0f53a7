#include "server/execution/job_admin.h"

#include "server/agents/agent_targeting.h"
#include "server/inventory/discovery.h"
#include "server/platform/common/not_found.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_visibility.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::Transaction;

Result<api::Job> JobAdmin::enqueue(const domain::CallContext &call, const DiscoverJob &wanted) const
{
    const auto target = domain::jobTargetFrom(wanted.agentScope);
    if (!target)
        return failure(target);
    if (const auto usable = domain::checkDiscoveryPayload(wanted.payload); !usable)
        return failure(usable);

    const QUuid id = QUuid::createUuid();
    api::Job job{.id = id,
                 .type = api::JobType::Discover,
                 .agentScope = wanted.agentScope,
                 .scopeProvider = target->provider,
                 .scopeCluster = target->cluster,
                 .scopeAgent = target->agentId,
                 .payload = wanted.payload,
                 .correlationId = wanted.correlationId.value_or(call.correlationId)};
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::Job>> {
        storage::jobs::insert(tx, job);
        return Audited<api::Job>(job, AuditEvent{.action = u"job.enqueue"_s,
                                                 .resource = jobResource(id),
                                                 .metadata = {{u"job_type"_s, job.type.text()}},
                                                 .correlationId = job.correlationId});
    });
}

Result<bool> JobAdmin::enqueueScheduled(const domain::CallContext &call,
                                        const domain::DiscoverTarget &target,
                                        std::chrono::milliseconds recent) const
{
    const api::Job job{.id = QUuid::createUuid(),
                       .type = api::JobType::Discover,
                       .agentScope = domain::agentScopeOf(target),
                       .scopeProvider = target.providerType,
                       .scopeCluster = target.cluster,
                       .payload = domain::payloadOf(target),
                       .correlationId = call.correlationId};
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        if (!storage::jobs::insertScheduled(tx, job, {.target = target.name, .recent = recent}))
            return MaybeAudited<bool>{};
        return MaybeAudited<bool>{.value = true,
                                  .events = {{.action = u"job.enqueue"_s,
                                              .resource = jobResource(job.id),
                                              .metadata = {{u"job_type"_s, job.type.text()},
                                                           {u"discover_target"_s, target.name}},
                                              .correlationId = job.correlationId}}};
    });
}

Result<api::Job> JobAdmin::get(const domain::CallContext &call, const QUuid &id) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<api::Job> {
        auto job = storage::jobs::find(tx, id);
        if (!job)
            return notFound(u"job");
        std::vector<api::Job> found{std::move(*job)};
        addSubjects(tx, call, found);
        return std::move(found.front());
    });
}

Result<domain::Page<api::Job>> JobAdmin::list(const domain::CallContext &call,
                                              const storage::JobFilter &filter,
                                              const domain::PageRequest &page) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<domain::Page<api::Job>> {
        domain::Page<api::Job> jobs = storage::jobs::list(tx, filter, page);
        addSubjects(tx, call, jobs.items);
        return jobs;
    });
}

void JobAdmin::addSubjects(Transaction &tx, const domain::CallContext &call,
                           std::vector<api::Job> &jobs) const
{
    QSet<QUuid> ids;
    for (api::Job &job : jobs) {
        if (job.requestId) {
            ids.insert(*job.requestId);
            job.secretId.reset();
        }
    }
    if (ids.isEmpty())
        return;
    const auto subjects = storage::requests::subjectsOf(tx, ids, viewerOf(call.actor));
    for (api::Job &job : jobs) {
        const auto subject = subjects.constFind(job.requestId.value_or(QUuid()));
        if (subject == subjects.constEnd())
            continue;
        job.secretId = subject->secretId;
        job.secretRef = subject->secretRef;
        job.secretName = subject->secretName;
        job.requesterName = subject->requesterName;
    }
}

} // namespace sb::services
