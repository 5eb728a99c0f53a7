#pragma once

#include <functional>

#include <QByteArray>

namespace sb::services {
class KmsRewrap;
class Readiness;
} // namespace sb::services

namespace sb::handlers {

class Routes;

void addHealthRoutes(Routes &routes, services::Readiness &readiness);
/// `metricsText` returns the metrics in Prometheus text format 0.0.4 and must not block.
void addMetricsRoute(Routes &routes, const std::function<QByteArray()> &metricsText);
void addKmsRoutes(Routes &routes, const services::KmsRewrap &rewrap);

} // namespace sb::handlers
