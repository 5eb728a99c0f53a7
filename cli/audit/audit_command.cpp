#include "cli/audit/audit_filters.h"
#include "cli/core/command_groups.h"
#include "cli/core/listing.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/output.h"
#include "shared/api/request_text.h"
#include "shared/contract/routes.h"

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

QString eventInWords(const QJsonObject &event, bool withFacts)
{
    const QString status = event[u"status"].toString();
    QStringList parts{status == "denied"_L1    ? u"Denied:"_s
                      : status == "failure"_L1 ? u"Failed:"_s
                                               : QString(),
                      event[u"text"].toString(), api::withLocalTimes(event[u"note"].toString())};
    // Always show the facts of a denied or failed event, because they say where it came from.
    const bool showsFacts = withFacts || status != "success"_L1;
    for (const QJsonValue &fact : showsFacts ? event[u"facts"].toArray() : QJsonArray())
        parts.append(u"%1: %2."_s.arg(fact[u"label"].toString(),
                                      api::withLocalTimes(fact[u"text"].toString())));
    // Other commands accept an ID prefix, so 8 characters are enough.
    for (const QJsonValue &name : event[u"names"].toArray()) {
        if (name[u"kind"] == "request"_L1 && name[u"id"].isString())
            parts.append(u"Request %1."_s.arg(name[u"id"].toString().left(8)));
    }
    return parts.join(u' ');
}

int audit(Session &session, const Invocation &given)
{
    session.requireLogin();
    client::Query filters = auditFiltersFrom(session, given);
    // Hide routine agent steps, unless one of these filters is used: the user may then be looking
    // for exactly those steps.
    const bool isNarrow = given.has(u"--action"_s) || given.has(u"--actor"_s) ||
                          given.has(u"--resource"_s) || given.has(u"--correlation-id"_s);
    if (!isNarrow && !isForPrograms(session)) {
        filters.emplace_back(contract::query_names::withoutJobSteps, u"true"_s);
        printNote(
            u"This list omits routine agent steps. Run “sbctl audit export” to get all events."_s);
    }
    const auto page =
        session.get(contract::pathOf(contract::routes::auditEvents), pageQuery(given, filters));
    if (const auto width = terminalWidth()) {
        constexpr int roomForActions = 140;
        return showPage(session, page,
                        {{u"AT"_s, u"occurred_at"_s},
                         {u"ACTION"_s, u"action"_s,
                          *width < roomForActions ? Shown::InPipes : Shown::AtTerminal},
                         {u"EVENT"_s, u"detail"_s}},
                        [&](QJsonObject event) {
                            event.insert(u"detail"_s, eventInWords(event, isNarrow));
                            return event;
                        });
    }
    return showPage(session, page,
                    {{u"AT"_s, u"occurred_at"_s},
                     {u"ACTION"_s, u"action"_s},
                     {u"STATUS"_s, u"status"_s},
                     {u"WHO"_s, u"actor_display"_s, Shown::InPipes},
                     {u"ACTOR"_s, u"actor"_s, Shown::InPipes},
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
