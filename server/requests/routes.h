#pragma once

#include <QString>

namespace sb::services {
class Comparisons;
class DecisionService;
class OverviewQuery;
class PolicySimulation;
class RequestComments;
class RequestDecision;
class RequestEmergency;
class RequestExplainer;
class RequestQuery;
class RequestSubmission;
class RequestTimeline;
class RequestUndo;
class RequestWatch;
class SetSubmission;
class SignedSubmission;
class TimedAccess;
class UnitOfWork;
class ValueSupply;
class WrapReveal;
} // namespace sb::services

namespace sb::handlers {

class Routes;

// If `pagesUrl` is empty, requests are returned without a link.
void addSubmitRoutes(Routes &routes, const services::RequestSubmission &submission,
                     const services::RequestUndo &undo, const services::RequestQuery &query,
                     const QString &pagesUrl);
void addRequestQueryRoutes(Routes &routes, const services::RequestQuery &query,
                           const services::RequestExplainer &explainer,
                           const services::RequestTimeline &timeline, services::RequestWatch &watch,
                           const QString &pagesUrl);
void addSignedSubmitRoutes(Routes &routes, const services::SignedSubmission &submission,
                           const QString &pagesUrl);
void addSetRoutes(Routes &routes, const services::SetSubmission &sets, const QString &pagesUrl);
void addPreviewRoutes(Routes &routes, const services::UnitOfWork &unitOfWork);
void addSecretHistoryRoutes(Routes &routes, const services::UnitOfWork &unitOfWork);
void addComparisonRoutes(Routes &routes, const services::Comparisons &comparisons,
                         services::RequestWatch &watch);
void addSimulationRoutes(Routes &routes, const services::PolicySimulation &simulation);
void addOverviewRoutes(Routes &routes, const services::OverviewQuery &query);
void addDecisionRoutes(Routes &routes, const services::RequestDecision &decisions,
                       const services::RequestQuery &query, const QString &pagesUrl);
void addConfirmationRoutes(Routes &routes, const services::DecisionService &decisions,
                           const QString &pagesUrl);
void addEmergencyRoutes(Routes &routes, const services::RequestEmergency &emergency,
                        const services::RequestQuery &query, const QString &pagesUrl);
void addReminderRoutes(Routes &routes, const services::UnitOfWork &unitOfWork,
                       const services::RequestQuery &query, const QString &pagesUrl);
void addCommentRoutes(Routes &routes, const services::RequestComments &comments);
void addRevealRoutes(Routes &routes, const services::WrapReveal &reveal);
void addTimedAccessRoutes(Routes &routes, const services::TimedAccess &access,
                          const services::RequestQuery &query, const QString &pagesUrl);
void addDatabaseUserRoutes(Routes &routes, const services::UnitOfWork &unitOfWork,
                           const services::RequestQuery &query, const QString &pagesUrl);
void addValueSupplyRoutes(Routes &routes, const services::ValueSupply &supply);

} // namespace sb::handlers
