#include "shared/client/audit_event_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace names = contract::query_names;

AuditEventApi::AuditEventApi(const BrokerClient &broker)
    : list(broker,
           [](const AuditFilter &filter, const PageRequest &page) {
               return pageOf(contract::pathOf(routes::auditEvents), page,
                             filters({{names::actor, filter.actor},
                                      {names::action, filter.action},
                                      {names::resource, filter.resource},
                                      {names::correlationId, filter.correlationId},
                                      {names::secretId, filter.secretId},
                                      {names::withoutJobSteps,
                                       filter.withoutJobSteps ? QStringLiteral("true") : QString()},
                                      {names::since, textOf(filter.since)},
                                      {names::until, textOf(filter.until)}}));
           }),
      actors(broker, PagesAt{routes::auditActors})
{}

} // namespace sb::client
