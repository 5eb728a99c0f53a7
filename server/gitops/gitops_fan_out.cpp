#include "server/gitops/gitops_fan_out.h"

#include "server/gitops/gitops_app_mapping.h"
#include "server/gitops/gitops_app_mapping_repository.h"
#include "server/gitops/gitops_audit.h"
#include "server/gitops/gitops_observation_repository.h"
#include "shared/core/timestamp_text.h"

#include <QJsonArray>

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

/// Observation of a rollout ends after this time.
constexpr qint64 timeoutSeconds = 30 * 60;

} // namespace

std::vector<AuditEvent> GitopsFanOut::start(storage::Transaction &tx,
                                            const domain::AccessRequest &request) const
{
    if (request.type != domain::RequestType::Patch || request.deletesOrRestores())
        return {};
    const domain::ScopeTarget place = domain::placeOf(request);
    QJsonArray applications;
    core::Timestamp timeoutAt;
    for (const api::GitopsAppMapping &mapping : storage::app_mappings::listCandidates(
             tx, place.location.providerType, place.location.effectiveRef)) {
        if (!domain::mappingMatches(mapping, place))
            continue;
        // If two mappings name the same application, only the first one creates an observation.
        const auto observation =
            storage::observations::insert(tx, request.id, mapping, timeoutSeconds);
        if (!observation)
            continue;
        applications.append(mapping.applicationName);
        timeoutAt = observation->timeoutAt;
    }
    if (applications.isEmpty())
        return {observationEvent(u"skipped"_s, request.id, {{u"reason"_s, u"no_mapping"_s}})};
    return {observationEvent(u"started"_s, request.id,
                             {{u"applications_observed"_s, applications.size()},
                              {u"applications"_s, applications},
                              {u"timeout_at"_s, QString::fromLatin1(core::toTextTs(timeoutAt))}})};
}

} // namespace sb::services
