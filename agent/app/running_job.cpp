#include "agent/app/running_job.h"

#include "agent/jobs/blocked_report.h"
#include "agent/jobs/discovery.h"
#include "agent/lock/locked_jobs.h"
#include "agent/providers/kept_clients.h"
#include "agent/providers/retry.h"

#include <algorithm>
#include <exception>
#include <utility>

namespace sb::agent {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using client::ApiCallback;
using client::ApiResult;

namespace {

/// How long after the lease expires we keep trying to report the outcome. The server accepts a late
/// completion until another agent claims the job.
constexpr auto completionGrace = 60s;
constexpr auto minRenewal = 200ms;

} // namespace

QString toName(JobOutcome outcome)
{
    switch (outcome) {
    case JobOutcome::Succeeded:
        return u"succeeded"_s;
    case JobOutcome::Failed:
        return u"failed"_s;
    case JobOutcome::Released:
        return u"released"_s;
    case JobOutcome::Lost:
        break;
    }
    return u"lost"_s;
}

RunningJob::RunningJob(const JobContext &jobContext, const client::AgentApi &api,
                       client::ClaimedJob job)
    : m_jobContext(jobContext), m_transport(jobContext.transport),
      m_agentSecret(jobContext.agentSecret.clone()), m_api(api), m_job(std::move(job)),
      m_parsed(parseJob(m_job)), m_state{.isInDoubt = m_job.earlierWrite.has_value()}
{
    m_renewal.setSingleShot(true);
    m_leaseEnd.setSingleShot(true);
    connect(&m_renewal, &QTimer::timeout, this, &RunningJob::renew);
    connect(&m_leaseEnd, &QTimer::timeout, this, &RunningJob::loseLease);
    setLease(BootClock::now(), m_job.leaseLeft);
    m_done = jobContext.workers.run([this] { return work(m_stop.get_token()); });
}

RunningJob::~RunningJob()
{
    abandon();
    m_done.wait();
}

QString RunningJob::store() const
{
    if (!m_parsed)
        return {};
    const Stores &stores = m_jobContext.stores;
    const auto found =
        findStore(stores, m_parsed->payload.providerType, m_parsed->payload.clusterName);
    return found == stores.end() ? QString() : found->first;
}

void RunningJob::abandon()
{
    m_stop.request_stop();
}

void RunningJob::setLease(BootClock::time_point since, std::chrono::milliseconds lease)
{
    m_leaseEndsAt = since + lease;
    const auto left = std::max<std::chrono::milliseconds>(
        std::chrono::floor<std::chrono::milliseconds>(since + lease - BootClock::now()), 0ms);
    m_renewal.start(std::max<std::chrono::milliseconds>(left / 3, minRenewal));
    m_leaseEnd.start(left);
}

void RunningJob::renew()
{
    const auto asked = BootClock::now();
    m_api.renew(m_job.claim, this,
                [this, asked](const ApiResult<std::chrono::milliseconds> &lease) {
                    // Count the lease from when we sent the request, because a suspended agent may
                    // read the response long after the server sent it.
                    if (lease)
                        setLease(asked, *lease);
                    else if (lease.error().codeName == "claim_lost"_L1)
                        loseLease();
                    else // the lease is still valid, so try again before it ends
                        m_renewal.start(
                            std::max<std::chrono::milliseconds>(m_job.leaseLeft / 6, minRenewal));
                });
}

/// Stops the job, unless it is already reporting its outcome. Another agent may now be working on
/// the same target, so this one must not write anymore.
void RunningJob::loseLease()
{
    m_renewal.stop();
    m_leaseEnd.stop();
    if (m_isReporting)
        return;
    m_isLost = true;
    abandon();
}

/// Runs in the worker's thread.
Workers::Announcement RunningJob::work(const std::stop_token &stop)
{
    JobOutcome outcome = JobOutcome::Lost;
    core::Error error;
    try {
        outcome = carryOut(stop, error);
    } catch (const std::exception &fault) {
        // No outcome is reported. After the lease ends, the server gives the job to another agent.
        error.message = QString::fromUtf8(fault.what());
    }
    return [this, outcome, error] {
        QMetaObject::invokeMethod(
            this, [this, outcome, error] { Q_EMIT finished(outcome, error.message); },
            Qt::QueuedConnection);
    };
}

core::Result<JobResult> RunningJob::execute(const client::AgentApi &api,
                                            const std::stop_token &stop)
{
    if (!m_parsed)
        return core::failure(m_parsed);
    const auto holdsClaim = [this] { return BootClock::now() < m_leaseEndsAt.load(); };
    const JobTools tools{.api = api,
                         .stores = m_jobContext.stores,
                         .privateKey = m_jobContext.privateKey,
                         .random = m_jobContext.random,
                         .holdsClaim = holdsClaim,
                         .reportsKeyNames = m_jobContext.config.reportsKeyNames};
    return m_jobContext.lock ? executeUnderLock(*m_jobContext.lock, tools, *m_parsed, m_state, stop)
                             : executeJob(tools, *m_parsed, m_state, stop);
}

JobOutcome RunningJob::carryOut(const std::stop_token &stop, core::Error &error)
{
    KeptClient http(&m_jobContext, m_transport, serverIdleLimit);
    const client::AgentApi api(http.client(), m_jobContext.config.endpoint,
                               m_jobContext.config.agentId, m_agentSecret.clone());
    const auto result = execute(api, stop);
    if (result && result->isReported)
        return JobOutcome::Succeeded;
    if (!result)
        error = result.error();
    if (stop.stop_requested())
        http.discard();
    if (!result && error.code == core::ErrorCode::NotInLock)
        QMetaObject::invokeMethod(
            this, [this, error] { Q_EMIT refused(error.message); }, Qt::QueuedConnection);
    // The claim is lost, so report nothing. Another agent now decides how the job ends.
    if (!result && error.code == core::ErrorCode::ClaimLost)
        return JobOutcome::Lost;
    const bool isOfStore = !result && isTrouble(error);
    if (isOfStore)
        QMetaObject::invokeMethod(
            this, [this, error] { Q_EMIT troubled(error); }, Qt::QueuedConnection);
    // Fail an inspection instead of releasing it. Nobody is waiting for it, and the server asks
    // again when it needs the keys.
    const bool waitsForStore = isOfStore && !isInspection(m_parsed.value());
    if (result || (!waitsForStore && !stop.stop_requested()))
        return report(api, result, stop);
    return m_isLost ? JobOutcome::Lost : release(api, isOfStore ? error.message : QString(), stop);
}

/// Reports the outcome to the server. Only this agent knows it, so we retry until the server
/// responds or the lease is long expired.
JobOutcome RunningJob::report(const client::AgentApi &api, const core::Result<JobResult> &result,
                              const std::stop_token &stop)
{
    m_isReporting = true;
    client::JobReport jobReport{.succeeded = result.has_value()};
    if (result) {
        jobReport.note = result->note;
        jobReport.versionBefore = result->versionBefore;
        jobReport.versionAfter = result->versionAfter;
        jobReport.secretBefore = result->secretBefore;
        jobReport.secret = result->secret;
        jobReport.unchangedKeys = result->unchangedKeys;
        jobReport.receipt = result->receipt;
    } else {
        jobReport.error = result.error().message;
        jobReport.wroteNothing = !m_state.isInDoubt;
        jobReport.secret = m_state.isInDoubt ? std::nullopt : m_state.lastRead;
    }
    ServerRetry retry(m_jobContext.random, {.first = 200ms, .max = 5s});
    for (;;) {
        const auto response =
            client::await<void>([&](QObject *context, ApiCallback<void> callback) {
                api.complete(m_job.claim, jobReport, context, std::move(callback));
            });
        if (response)
            return jobReport.succeeded ? JobOutcome::Succeeded : JobOutcome::Failed;
        const client::ApiError &error = response.error();
        const bool isTooLate = BootClock::now() > m_leaseEndsAt.load() + completionGrace;
        // If the job failed and we get a gateway error, the same outage may have caused both. Don't
        // retry the report in that case, so that the job runs again.
        const bool isInOutage = !jobReport.succeeded && error.isFromGateway();
        // During a shutdown there is only time for one attempt.
        if (!isTooLate && !isInOutage && retry.allowsRetryAfter(error, stop))
            continue;
        if (dropKeyNamesAfter(error, jobReport))
            continue;
        // If a gateway is responding instead of the server, keep retrying a success report for as
        // long as in any other outage.
        if (isTooLate || isInOutage || !error.isFromGateway() || !retry.pauseAfter(error, stop))
            return JobOutcome::Lost;
    }
}

/// Hands the job back to the server. Retries until the server responds, the claim is lost, or the
/// program stops. Letting the lease expire instead would delay the job and count as a failed
/// attempt.
JobOutcome RunningJob::release(const client::AgentApi &api, const QString &storeTrouble,
                               const std::stop_token &stop) const
{
    ServerRetry retry(m_jobContext.random, {.first = 200ms, .max = 5s});
    for (;;) {
        const auto response =
            client::await<void>([&](QObject *context, ApiCallback<void> callback) {
                api.release(m_job.claim,
                            {.storeTrouble = storeTrouble, .wroteNothing = !m_state.isInDoubt},
                            context, std::move(callback));
            });
        if (response)
            return JobOutcome::Released;
        if (!retry.allowsRetryAfter(response.error(), stop))
            return JobOutcome::Lost;
    }
}

} // namespace sb::agent

#include "moc_running_job.cpp"
