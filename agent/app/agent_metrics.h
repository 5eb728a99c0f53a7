// Prometheus metrics of the agent.
#pragma once

#include "shared/core/timestamp.h"

#include <memory>
#include <optional>

#include <QByteArray>
#include <QString>

namespace sb::agent {

class AgentMetrics
{
public:
    AgentMetrics();
    AgentMetrics(const AgentMetrics &) = delete;
    AgentMetrics &operator=(const AgentMetrics &) = delete;
    ~AgentMetrics();

    void countJob(const QString &type, const QString &outcome);
    void countLockRefusal();
    void setRunningJobs(int count);
    /// `outcome` is `job`, `idle` or `error`.
    void countClaim(const QString &outcome);
    /// `outcome` is `ok` or `error`.
    void countHeartbeat(const QString &outcome);

    void setStore(const QString &provider, bool isReady);

    /// Returns the metrics in text exposition format 0.0.4. `vaultTokenEnd` is when the Vault token
    /// expires despite renewals, or unset if it can be renewed indefinitely.
    [[nodiscard]] QByteArray text(std::optional<core::Timestamp> vaultTokenEnd = {}) const;

private:
    struct Series;
    std::unique_ptr<Series> m_series;
};

} // namespace sb::agent
