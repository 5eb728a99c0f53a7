#include "cli/audit/audit_filters.h"
#include "cli/core/command_groups.h"
#include "cli/core/listing.h"
#include "cli/requests/request_view.h"
#include "cli/terminal/output.h"
#include "shared/contract/routes.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

int audit(Session &session, const Invocation &given)
{
    session.requireLogin();
    client::Query filters = auditFiltersFrom(session, given);
    // Whoever names one of these may be looking for the steps.
    const bool isNarrow = given.has(u"--action"_s) || given.has(u"--actor"_s) ||
                          given.has(u"--resource"_s) || given.has(u"--correlation-id"_s);
    if (!isNarrow && !isForPrograms(session) &&
        session.hasFeature(contract::query_names::withoutJobSteps)) {
        filters.emplace_back(contract::query_names::withoutJobSteps, u"true"_s);
        printNote(u"Steps of jobs are left out. A pipe has them."_s);
    }
    return showPage(
        session,
        session.get(contract::pathOf(contract::routes::auditEvents), pageQuery(given, filters)),
        {{u"AT"_s, u"occurred_at"_s},
         {u"ACTION"_s, u"action"_s},
         {u"STATUS"_s, u"status"_s},
         {u"WHO"_s, u"actor_display"_s, Shown::InPipes},
         {u"ACTOR"_s, u"actor"_s, Shown::InPipes},
         {u"WHO"_s, u"actor_display|actor"_s, Shown::AtTerminal},
         {u"RESOURCE"_s, u"resource"_s},
         {u"MORE"_s, u"metadata"_s}});
}

} // namespace

std::vector<Command> auditCommands()
{
    return {{.words = {u"audit"_s},
             .options = withPaging(auditFilterOptions()),
             .help = u"Show the audit trail, newest first"_s,
             .examples = {u"sbctl audit --actor ada@example.org --since 7d"_s,
                          u"sbctl audit --secret shop/db --since 7d"_s,
                          u"sbctl audit --resource request:d68d11b5"_s},
             .run = audit}};
}

} // namespace sb::cli
