// Derives metrics from audit events. Every event is counted, and the ones that operators monitor
// have their own series.
#pragma once

#include "server/platform/metrics/metrics.h"
#include "server/platform/transactions/audit_log.h"

namespace sb::app {

class AuditMetrics final : public services::AuditObserver
{
public:
    /// `metrics` must outlive this object.
    explicit AuditMetrics(metrics::Metrics &metrics);

    void written(const services::WrittenRow &row) override;

private:
    metrics::Metrics &m_metrics;
};

} // namespace sb::app
