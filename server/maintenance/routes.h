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
/// If `isOnApiPort`, calls through a proxy are refused, because they may come from anywhere.
void addMetricsRoute(Routes &routes, const std::function<QByteArray()> &metricsText,
                     bool isOnApiPort);
void addKmsRoutes(Routes &routes, const services::KmsRewrap &rewrap);

} // namespace sb::handlers
