// Polls the applications of executed patches until each rollout has a result.
#pragma once

#include "server/gitops/rollout_observer.h"
#include "server/platform/crypto/kms.h"
#include "server/platform/transactions/unit_of_work.h"

#include <stop_token>
#include <vector>

namespace sb::services {

/// Settings: SB_WORKER_GITOPS_BATCH_SIZE, _POLL_INTERVAL, _HTTP_TIMEOUT and SB_GITOPS_SOAK.
struct GitopsPollLimits
{
    int batch = 20;
    std::chrono::milliseconds interval{15'000};
    std::chrono::milliseconds httpTimeout{15'000};
    /// See domain::judgeRollout.
    std::optional<std::chrono::seconds> soak = {};
};

/// Several servers may poll at the same time, because each observation is claimed with a lease. If
/// a server is killed, its observations can be claimed again once their leases expire.
class GitopsPolling
{
public:
    /// Largest number of observations that endOverdue() ends in one call.
    static constexpr int overdueBatch = 50;

    /// All references must outlive this object.
    GitopsPolling(const UnitOfWork &unitOfWork, crypto::Kms &kms,
                  const gitops::ReadOnlyTransport &transport, GitopsPollLimits limits)
        : m_unitOfWork(unitOfWork), m_kms(kms), m_transport(transport), m_limits(limits)
    {}

    /// Polls one batch, with the endpoints in parallel. Every endpoint gets a share, and the least
    /// recently polled observations come first. Returns the number of claimed observations. A full
    /// batch means that more may be due.
    int pollDue(const domain::CallContext &system) const;
    /// Ends observations that timed out without a result, and returns how many were ended.
    int endOverdue(const domain::CallContext &system) const;

    [[nodiscard]] int batch() const { return m_limits.batch; }

    /// Aborts running calls. The next poll repeats them.
    void stop() { m_stop.request_stop(); }

private:
    struct Poll;
    struct Group;

    [[nodiscard]] std::vector<Group> claimGroups(const domain::CallContext &system,
                                                 const QUuid &claimId) const;
    void prepare(Group &group) const;
    void pollGroup(Group &group) const;
    void storeHealth(const domain::CallContext &system, const Group &group) const;
    void storePoll(const domain::CallContext &system, const QUuid &claimId, const Poll &poll) const;

    const UnitOfWork &m_unitOfWork;
    crypto::Kms &m_kms;
    const gitops::ReadOnlyTransport &m_transport;
    GitopsPollLimits m_limits;
    std::stop_source m_stop;
};

} // namespace sb::services
