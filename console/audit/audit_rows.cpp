#include "console/audit/audit_rows.h"

#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QDateTime>
#include <QJsonArray>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AuditEvent;

namespace {

/// A page ends after this many events, even in the middle of a row.
constexpr std::size_t maxEventsOfPage = 3000;

/// The event with the lowest rank provides the row's sentence.
int rankAsLead(const AuditEvent &event)
{
    static const QStringList purposes{u"protection.set"_s, u"protection.remove"_s,
                                      u"protection.apply"_s, u"request.submit"_s, u"user.invite"_s};
    return purposes.contains(event.action) ? 0 : isRoutineStep(event) ? 2 : 1;
}

/// If the events only change one rule, returns the event that names the rule. Otherwise returns
/// null. The rule form saves by applying a configuration, so without this, the row would describe
/// that step instead of the rule.
const AuditEvent *onlyRuleIn(const std::vector<AuditEvent> &events)
{
    const AuditEvent *policy = nullptr;
    const AuditEvent *workflow = nullptr;
    for (const AuditEvent &event : events) {
        if (!policy && event.action.startsWith("policy."_L1))
            policy = &event;
        else if (!workflow && event.action.startsWith("workflow."_L1))
            workflow = &event;
        else if (event.action != "protection.apply"_L1)
            return nullptr;
    }
    return policy ? policy : workflow;
}

bool areFromSameCall(const AuditRow &newer, const AuditRow &older)
{
    const AuditEvent &one = newer.events.back();
    const AuditEvent &other = older.events.front();
    return !one.callId.isNull() && one.callId == other.callId && one.actor == other.actor &&
           !standsAlone(one) && !standsAlone(other);
}

bool areSignInsOfOneDay(const AuditRow &newer, const AuditRow &older)
{
    const auto dayOf = [](const AuditRow &row) {
        return QDateTime::fromSecsSinceEpoch(row.events.front().occurredAt.seconds()).date();
    };
    return newer.hasOnlySignIns() && older.hasOnlySignIns() && dayOf(newer) == dayOf(older);
}

std::vector<AuditRow> joinedRows(std::vector<AuditRow> rows,
                                 bool (*belong)(const AuditRow &, const AuditRow &))
{
    std::vector<AuditRow> joined;
    bool joins = false;
    for (auto row = rows.begin(); row != rows.end(); ++row) {
        const bool nextJoins = row + 1 != rows.end() && belong(*row, *(row + 1));
        if (joins)
            std::ranges::move(row->events, std::back_inserter(joined.back().events));
        else
            joined.push_back(std::move(*row));
        joins = nextJoins;
    }
    return joined;
}

/// A cursor identifies the first event of the next row by its time and ID, which is how the server
/// sorts the list.
QString cursorAt(const AuditEvent &event)
{
    return u"%1 %2"_s.arg(event.occurredAt.micros).arg(core::toText(event.id));
}

core::Timestamp timeOfCursor(const QString &cursor)
{
    return {cursor.section(u' ', 0, 0).toLongLong()};
}

} // namespace

const AuditEvent &AuditRow::lead() const
{
    if (const AuditEvent *rule = onlyRuleIn(events))
        return *rule;
    return *std::ranges::min_element(events.rbegin(), events.rend(), {}, rankAsLead);
}

bool AuditRow::hasOnlySignIns() const
{
    return std::ranges::all_of(events, [](const AuditEvent &event) {
        return event.action == "auth.login"_L1 && !standsAlone(event);
    });
}

bool isRoutineStep(const AuditEvent &event)
{
    return event.action.startsWith("job."_L1) || event.action.startsWith("wrap."_L1) ||
           event.action == "request.transition"_L1 || event.action == "secret.inspect"_L1 ||
           event.action == "dek.issue"_L1;
}

bool standsAlone(const AuditEvent &event)
{
    static const QStringList grave{u"protection.weaken"_s, u"request.emergency"_s,
                                   u"request.call_emergency"_s, u"request.review"_s};
    return event.status != api::AuditStatus::Success || grave.contains(event.action) ||
           event.metadata.value("target"_L1) == "failed"_L1;
}

std::vector<AuditRow> foldEvents(const std::vector<AuditEvent> &events)
{
    std::vector<AuditRow> rows;
    rows.reserve(events.size());
    for (const AuditEvent &event : events)
        rows.push_back({.events = {event}});
    // Fold by call first, so that a sign-in that changed something stays with its changes.
    rows = joinedRows(joinedRows(std::move(rows), areFromSameCall), areSignInsOfOneDay);
    for (AuditRow &row : rows) {
        QJsonArray sources;
        for (const AuditEvent &event : row.events)
            sources.append(event.source);
        row.id = row.events.back().id;
        row.source =
            sources.size() == 1 ? row.events.back().source : QJsonObject{{u"events"_s, sources}};
    }
    return rows;
}

client::AuditFilter filterFrom(client::AuditFilter filter, const QString &cursor)
{
    if (!cursor.isEmpty())
        filter.until = core::Timestamp{timeOfCursor(cursor).micros + 1};
    return filter;
}

std::optional<client::Page<AuditRow>> pageOfRows(std::vector<AuditEvent> events, bool hasMore,
                                                 const client::PageRequest &wanted)
{
    // Drop events from the previous page that have the same time as the cursor.
    if (!wanted.cursor.isEmpty())
        std::erase_if(events, [&, time = timeOfCursor(wanted.cursor)](const AuditEvent &event) {
            return event.occurredAt == time && cursorAt(event) > wanted.cursor;
        });
    std::vector<AuditRow> rows = foldEvents(events);
    const auto limit = static_cast<std::size_t>(wanted.limit);
    if (rows.size() <= limit && !hasMore)
        return client::Page<AuditRow>{.items = std::move(rows)};
    if (rows.size() <= limit && events.size() < maxEventsOfPage)
        return std::nullopt;
    if (rows.size() == 1) {
        const QString next = cursorAt(events.back());
        events.pop_back();
        return client::Page<AuditRow>{.items = foldEvents(events), .nextCursor = next};
    }
    // Leave out the last row, because it may continue in events that haven't been fetched.
    const std::size_t whole = std::min(limit, rows.size() - 1);
    const QString next = cursorAt(rows[whole].events.front());
    rows.resize(whole);
    return client::Page<AuditRow>{.items = std::move(rows), .nextCursor = next};
}

} // namespace sb::console
