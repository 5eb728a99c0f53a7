#include "cli/audit/audit_filters.h"

#include "cli/core/listing.h"
#include "cli/terminal/suggestion.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/typed_input.h"
#include "shared/core/uuid_text.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace names = contract::query_names;

namespace {

const QString actorOption = u"--actor"_s;
const QString resourceOption = u"--resource"_s;
const QString correlationOption = u"--correlation-id"_s;

/// Returns the routes for looking up objects of `type` by name, or nullptr if they have no names.
const ObjectRoutes *kindOf(const QString &type)
{
    static const QMap<QString, const ObjectRoutes *> kinds{{u"user"_s, &userRoutes},
                                                           {u"agent"_s, &agentRoutes},
                                                           {u"role"_s, &roleRoutes},
                                                           {u"workflow"_s, &workflowRoutes},
                                                           {u"policy"_s, &policyRoutes},
                                                           {u"project"_s, &projectRoutes},
                                                           {u"environment"_s, &environmentRoutes},
                                                           {u"argocd_endpoint"_s, &argocdRoutes},
                                                           {u"request"_s, &requestRoutes},
                                                           {u"secret"_s, &secretRoutes},
                                                           {u"job"_s, &jobRoutes}};
    return kinds.value(type);
}

/// Returns whether `text` is already in the audit trail's format: `system`, `anonymous` or
/// `user:ID`.
bool isActor(const QString &text)
{
    return text == "system"_L1 || text == "anonymous"_L1 || text.isEmpty() ||
           core::uuidFromText(text.section(u':', 1));
}

/// Returns the actors that `text` matches, either by name or by an ID prefix of at least four
/// characters. Both forms can start with the type, as in `agent:edge-1`.
std::vector<QJsonValue> actorsNamed(const QJsonArray &all, const QString &text)
{
    constexpr qsizetype minAuditIdLength = 4;
    const bool isIdPart = text.section(u':', -1).size() >= minAuditIdLength;
    std::vector<QJsonValue> named;
    std::vector<QJsonValue> begun;
    for (const QJsonValue &each : all) {
        const QString actor = each[u"actor"].toString();
        const QString name = each[u"actor_display"].toString();
        const QString type = actor.section(u':', 0, 0) + u':';
        for (const QString &before : {QString(), type}) {
            if (!name.isEmpty() && text.compare(before + name, Qt::CaseInsensitive) == 0)
                named.push_back(each);
            else if (isIdPart &&
                     (before + actor.section(u':', 1)).startsWith(text, Qt::CaseInsensitive))
                begun.push_back(each);
        }
    }
    return named.empty() ? begun : named;
}

/// Returns everyone who has caused an event. Auditors can read this list, even though they can't
/// list users.
QJsonArray fetchActors(Session &session)
{
    return fetchAll(session, contract::pathOf(contract::routes::auditActors));
}

/// Converts `type:name` to `type:id`. A bare email address refers to a user. Other strings, such as
/// `system`, are returned unchanged.
QString withId(Session &session, const QString &text)
{
    const qsizetype colon = text.indexOf(u':');
    if (colon < 0 && !text.contains(u'@'))
        return text;
    const QString type = colon < 0 ? u"user"_s : text.first(colon);
    const QString name = text.sliced(colon + 1);
    const ObjectRoutes *kind = kindOf(type);
    if (!kind)
        return text;
    const auto id = type == "user"_L1          ? lookUpUser(session, name)
                    : type == "environment"_L1 ? lookUpEnvironment(session, name)
                                               : lookUpId(session, *kind, name);
    return QString(type + u':' + id);
}

QString actorFrom(Session &session, const QString &text)
{
    if (isActor(text))
        return text;
    if (text == "me"_L1)
        return withId(session, u"user:me"_s);
    const auto all = fetchActors(session);
    if (all.isEmpty())
        return withId(session, text);
    const std::vector<QJsonValue> found = actorsNamed(all, text);
    if (found.size() == 1)
        return found.front()[u"actor"].toString();
    QStringList known;
    for (const QJsonValue &each : all)
        known.append(each[u"actor_display"].toString());
    const QString pasted =
        api::validateTypedAddress(text.startsWith("user:"_L1) ? text.sliced(5) : text);
    if (found.empty() && text.contains(u'@') && !pasted.isEmpty())
        stop(u"“%1” %2."_s.arg(terminalSafe(text), pasted), exit_codes::notFound);
    if (found.empty())
        stop(u"No events found for the actor “%1”.%2"_s.arg(terminalSafe(text),
                                                            didYouMean(text, known)),
             exit_codes::notFound);
    printError(u"Multiple users or agents match “%1”. Use one of these:"_s.arg(terminalSafe(text)));
    for (const QJsonValue &each : found)
        printError(terminalSafe(
            u"  %1  %2"_s.arg(each[u"actor"].toString(), each[u"actor_display"].toString())));
    throw Stop{exit_codes::usage};
}

/// Resolves the value of --resource. For a user, searches the actors first, then falls back to the
/// normal lookup, because the user may not have caused any events yet.
QString resourceFrom(Session &session, const QString &text)
{
    if (!text.startsWith("user:"_L1) || isActor(text) || text == "user:me"_L1)
        return withId(session, text);
    const auto all = fetchActors(session);
    const std::vector<QJsonValue> found = actorsNamed(all, text);
    return found.size() == 1 ? found.front()[u"actor"].toString() : withId(session, text);
}

} // namespace

std::vector<Option> auditFilterOptions()
{
    return {{actorOption, u"USER"_s,
             u"Only actions by this user, or by an agent such as agent:edge-1"_s},
            {u"--action"_s, u"ACTION"_s, u"Only this action, such as request.approve"_s},
            {resourceOption, u"TYPE:NAME"_s,
             u"Only actions on this object, such as request:d68d11b5 or role:admin"_s},
            {correlationOption, u"REQUEST"_s, u"Only actions related to this request"_s},
            {u"--secret"_s, u"SECRET"_s, u"Only actions on this secret and its requests"_s},
            {u"--since"_s, u"TIME"_s,
             u"Only actions since this time, such as 2h, 7d or \"2026-03-31 08:00\""_s},
            {u"--until"_s, u"TIME"_s, u"Only actions before this time"_s}};
}

client::Query auditFiltersFrom(Session &session, const Invocation &given)
{
    client::Query query = periodQuery(given);
    for (const auto &[option, name, read] :
         {std::tuple(actorOption, names::actor, &actorFrom),
          std::tuple(resourceOption, names::resource, &resourceFrom)}) {
        if (!given.has(option))
            continue;
        const auto value = read(session, given.value(option));
        query.emplace_back(name, value);
    }
    if (given.has(correlationOption)) {
        const auto request = lookUpId(session, requestRoutes, given.value(correlationOption));
        query.emplace_back(names::correlationId, request);
    }
    if (given.has(u"--action"_s))
        query.emplace_back(names::action, given.value(u"--action"_s));
    if (given.has(u"--secret"_s))
        query.emplace_back(names::secretId,
                           lookUpId(session, secretRoutes, given.value(u"--secret"_s)));
    return query;
}

} // namespace sb::cli
