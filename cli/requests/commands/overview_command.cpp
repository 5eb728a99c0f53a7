#include "cli/core/command_groups.h"
#include "cli/core/session.h"
#include "shared/contract/routes.h"
#include "shared/core/time_zone.h"

#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace names = contract::query_names;

namespace {

const QString daysOption = u"--days"_s;

int showOverview(Session &session, const Invocation &given)
{
    session.requireLogin();
    client::Query query{{names::timeZone, core::localTimeZone()}};
    if (given.has(daysOption))
        query.emplace_back(names::days, given.value(daysOption));
    const auto shown = session.get(contract::pathOf(contract::routes::overview), query);
    const int exitCode = session.showObject(
        shown.value, {{u"pending requests"_s, u"pending/count"_s},
                      {u"oldest"_s, u"pending/oldest_at"_s},
                      {u"agents online"_s, u"agents/active"_s},
                      {u"agents offline"_s, u"agents/stale"_s},
                      {u"never connected"_s, u"agents/never_connected"_s, Shown::AtTerminal}});
    if (session.form() == OutputForm::Json)
        return exitCode;
    print({});
    return session.showList(shown.value[u"days"], {{u"DAY"_s, u"day"_s},
                                                   {u"PENDING"_s, u"pending"_s},
                                                   {u"APPROVED"_s, u"approved"_s},
                                                   {u"EXECUTED"_s, u"executed"_s},
                                                   {u"FAILED"_s, u"failed"_s},
                                                   {u"REJECTED"_s, u"rejected"_s},
                                                   {u"EXPIRED"_s, u"expired"_s},
                                                   {u"WITHDRAWN"_s, u"cancelled"_s}});
}

} // namespace

std::vector<Command> overviewCommands()
{
    return {{.words = {u"overview"_s},
             .options = {{daysOption, u"NUMBER"_s,
                          u"Number of days including today, from 1 to 31 (default: 14)"_s}},
             .help = u"Count pending requests, offline agents and recent requests\n\nEach request "
                     u"is counted on the day it was submitted, under its current status. Only "
                     u"requests you have access to are included."_s,
             .examples = {u"sbctl overview"_s, u"sbctl overview --days 7"_s},
             .run = showOverview}};
}

} // namespace sb::cli
