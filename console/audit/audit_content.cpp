#include "console/audit/audit_content.h"

#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"

#include <QDate>
#include <QLocale>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AuditEvent;
using api::AuditName;

namespace {

/// Returns the position where the actor's name and address end in the event's text, or 0 if the
/// text doesn't begin with the actor.
qsizetype endOfActor(const AuditEvent &event)
{
    const auto &names = event.names;
    if (names.empty() || !event.actor.endsWith(core::toText(names.front().id)) ||
        (names.front().kind == "user"_L1 && names.front().start > 0))
        return 0;
    const bool hasAddress = names.size() > 1 && names[1].kind == "address"_L1;
    const AuditName &last = names[hasAddress ? 1 : 0];
    const auto end =
        std::clamp<qsizetype>(qsizetype{last.start} + last.length, 0, event.text.size());
    // A name's range excludes its quotation marks, so skip the closing one.
    return event.text.mid(end).startsWith(u'”') ? end + 1 : end;
}

/// Appends the event's text from `from` to `to`. Names are shown with `emphasis` or as links.
void addEventText(Sentence &sentence, const AuditEvent &event, qsizetype from, qsizetype to,
                  Emphasis emphasis, const AuditLink &link = {})
{
    for (const AuditName &name : event.names) {
        if (name.start < from || name.length < 0 || name.length > to - name.start)
            continue;
        const QString text = event.text.mid(name.start, name.length);
        sentence.add(event.text.mid(from, name.start - from));
        sentence.addLink(text, link ? link(name, text) : Callback(),
                         name.kind == "address"_L1 ? Emphasis::Muted
                         : name.kind == "key"_L1   ? Emphasis::Mono
                                                   : emphasis);
        from = name.start + name.length;
    }
    sentence.add(event.text.mid(from, to - from));
}

/// Returns e.g. `Dora (dora@example.org) and 2 others signed in`.
QString signInsText(const AuditRow &row)
{
    QStringList people;
    for (const AuditEvent &event : row.events)
        people.append(endOfActor(event) > 0 ? event.text.first(endOfActor(event))
                                            : actorText(event.actor, event.actorDisplay));
    people.removeDuplicates();
    if (people.size() == 1)
        return tr("%1 signed in").arg(people.first());
    const auto others = static_cast<int>(people.size()) - 1;
    return tr("%1 and %2 signed in")
        .arg(people.first(), counted(others, tr("other"), tr("others")));
}

QString dayHeading(core::Timestamp time)
{
    const auto dayOf = [](core::Timestamp at) {
        return QDate::fromString(exactText(at).section(u' ', 0, 0), Qt::ISODate);
    };
    const qint64 age = dayOf(time).daysTo(dayOf(currentTime()));
    const QString form = age == 0   ? tr("'Today', d MMMM")
                         : age == 1 ? tr("'Yesterday', d MMMM")
                                    : tr("dddd, d MMMM yyyy");
    return QLocale::c().toString(dayOf(time), form) + u" · "_s + exactText(time).section(u' ', 2);
}

/// True if the event records a trade-off between rules or a change of approvers. The server audits
/// both as a weakening, but they aren't shown as alarms.
bool isMixedChange(const AuditEvent &event)
{
    return event.action == "protection.weaken"_L1 && event.metadata.value("is_mixed"_L1).toBool();
}

Badge badgeOfEvent(const AuditEvent &event)
{
    struct BadgeStyle
    {
        const char *start;
        const char *icon;
        Tone tone = Tone::Muted;
    };

    static constexpr BadgeStyle styles[] = {{"agent.stale", "offline", Tone::Bad},
                                            {"request.approve", "approve", Tone::Good},
                                            {"request.reject", "reject"},
                                            {"request.submit", "submit"},
                                            {"request.", "requests"},
                                            {"wrap.re", "reveal", Tone::Info},
                                            {"protection.", "policy", Tone::Info},
                                            {"policy.", "policy"},
                                            {"workflow.", "policy"},
                                            {"project.", "project"},
                                            {"environment.", "environment"},
                                            {"report.", "export"},
                                            {"agent.", "agents"},
                                            {"job.", "job"},
                                            {"discovery.", "store"},
                                            {"store.", "store"},
                                            {"secret.", "secret"},
                                            {"wrap.", "secret"},
                                            {"role.", "roles"},
                                            {"user", "user"},
                                            {"auth.", "user"}};
    const auto *found = std::ranges::find_if(styles, [&](const BadgeStyle &each) {
        return event.action.startsWith(QLatin1StringView(each.start));
    });
    const BadgeStyle style = found == std::end(styles) ? BadgeStyle{"", "audit"} : *found;
    const bool isAlarm =
        standsAlone(event) && event.action != "request.review"_L1 && !isMixedChange(event);
    return {.icon = QString::fromLatin1(style.icon), .tone = isAlarm ? Tone::Bad : style.tone};
}

std::vector<Chip> chipsOfEvent(const AuditEvent &event)
{
    if (event.status == api::AuditStatus::Denied)
        return {{tr("Denied"), Tone::Bad}};
    if (event.status != api::AuditStatus::Success)
        return {{tr("Failed"), Tone::Bad}};
    if (event.action == "request.emergency"_L1)
        return {{tr("Emergency"), Tone::Bad}};
    if (isMixedChange(event))
        return {{tr("Rules changed"), Tone::Info}};
    if (event.action == "protection.weaken"_L1)
        return {{tr("Weaker"), Tone::Bad}};
    return {};
}

/// Returns the event's note and facts on one line. Unless `hasAllFacts` is set, only facts that
/// show a change are included.
QString eventDetailsText(const AuditEvent &event, bool hasAllFacts)
{
    Sentence more(api::withLocalTimes(event.note));
    for (const api::AuditFact &fact : event.facts) {
        if (hasAllFacts || fact.text.contains(u" → "))
            more.addItem(u"%1: %2"_s.arg(fact.label, api::withLocalTimes(fact.text)));
    }
    return more.text;
}

/// Returns the event's sentence starting at `from`, without the full stop.
Sentence eventTitle(const AuditEvent &event, qsizetype from, const AuditLink &link)
{
    Sentence title;
    addEventText(title, event, from, event.text.size() - 1, Emphasis::None, link);
    if (from > 0 && !title.text.isEmpty())
        title.text.front() = title.text.front().toUpper();
    return title;
}

Section foldedSection(const AuditRow &row, const AuditLink &link, bool hasAllFacts,
                      const Callback &toggle, const AuditEventLinks &linksOf)
{
    const bool isRun = row.hasOnlySignIns();
    Section section{
        .name = u"events"_s,
        .title = (isRun ? tr("%1 sign-ins") : tr("%1 events from one call")).arg(row.events.size()),
        .action = {.name = u"allFacts"_s,
                   .text = hasAllFacts ? tr("Show less") : tr("Show more"),
                   .run = toggle,
                   .what = tr("Show full event details or only the changes")}};
    for (auto event = row.events.rbegin(); event != row.events.rend(); ++event) {
        const qsizetype actor = isRun ? 0 : endOfActor(*event);
        section.lines.push_back(
            {.title = eventTitle(*event, actor > 0 ? actor + 1 : 0, link),
             .note = eventDetailsText(*event, hasAllFacts),
             .aside = isRun ? exactText(event->occurredAt).section(u' ', 1, 1) : QString(),
             .actions = linksOf ? linksOf(*event, isRun) : std::vector<Action>()});
    }
    return section;
}

} // namespace

ListRow auditListRow(const AuditRow &row)
{
    const AuditEvent &lead = row.lead();
    const core::Timestamp time = row.events.front().occurredAt;
    const auto count = static_cast<int>(row.events.size());
    // Omit the event count if all events but one are routine steps. The space is better used for
    // the secret's name.
    const bool isSingleAction =
        count == 1 || std::ranges::count_if(row.events, isRoutineStep) == count - 1;
    Sentence title;
    if (row.hasOnlySignIns())
        title.add(signInsText(row) + u'.', Emphasis::Muted);
    else
        addEventText(title, lead, 0, lead.text.size(), Emphasis::Bold);
    return {.kind = RowKind::Event,
            .group = dayHeading(time),
            .time = exactText(time).section(u' ', 1, 1).left(5),
            .badge = badgeOfEvent(lead),
            .title = inOneLine(title),
            .aside = isSingleAction ? QString() : counted(count, tr("event"), tr("events")),
            .chips = chipsOfEvent(lead)};
}

DetailContent auditContent(const AuditRow &row, const AuditLink &link, bool hasAllFacts,
                           const Callback &toggle, const AuditEventLinks &linksOf)
{
    const AuditEvent &lead = row.lead();
    if (row.events.size() > 1 && row.hasOnlySignIns())
        return {.title = signInsText(row),
                .line = dayHeading(lead.occurredAt),
                .sections = {foldedSection(row, link, hasAllFacts, toggle, linksOf)}};
    DetailContent content{
        .chips = chipsOfEvent(lead),
        .notes = {{.tone = standsAlone(lead) && !isMixedChange(lead) ? Tone::Bad : Tone::Info,
                   .text = api::withLocalTimes(lead.note)}},
        .details = {{tr("Action"), lead.action, true},
                    {tr("Object"), lead.resource, true},
                    {accessRequestOf(lead).isEmpty() ? tr("Correlation ID") : tr("Request ID"),
                     core::toText(lead.correlationId), true}}};
    // Show the actor's email address on the line below the title, not in the title itself.
    if (const qsizetype end = endOfActor(lead); end > 0 && lead.actor.startsWith("user:"_L1)) {
        content.title.add(lead.text.left(lead.names.front().length));
        addEventText(content.title, lead, end, lead.text.size() - 1, Emphasis::None, link);
        content.line.add(lead.actorDisplay);
    } else {
        content.title = eventTitle(lead, 0, link);
    }
    content.line.addItem(exactText(lead.occurredAt));
    Section facts{.name = u"facts"_s};
    for (const api::AuditFact &fact : lead.facts)
        facts.rest.push_back(
            {.name = fact.label, .lead = fact.label, .text = api::withLocalTimes(fact.text)});
    if (row.events.size() > 1)
        content.sections.push_back(foldedSection(row, link, hasAllFacts, toggle, linksOf));
    content.sections.push_back(facts);
    return content;
}

std::vector<Column<AuditRow>> auditRowColumns()
{
    const auto ofAll = [](QString (*text)(const AuditEvent &)) {
        return [text](const AuditRow &row) {
            QStringList texts;
            for (const AuditEvent &event : row.events)
                texts.append(text(event));
            return texts.join(u' ');
        };
    };
    return {{.id = u"occurred_at"_s,
             .title = tr("When"),
             .text = [](const AuditRow &row) { return exactText(row.events.front().occurredAt); }},
            {.id = u"text"_s,
             .title = tr("Event"),
             .text = ofAll([](const AuditEvent &event) {
                 return QString(event.text + u' ' + eventDetailsText(event, true)).trimmed();
             }),
             .isName = true},
            {.id = u"codes"_s, .title = tr("Codes"), .text = ofAll([](const AuditEvent &event) {
                                                         return u"%1 %2 %3"_s.arg(
                                                             event.action, event.status.text(),
                                                             event.resource);
                                                     })}};
}

QString accessRequestOf(const AuditEvent &event)
{
    // A refused request has an ID, but was never created.
    if (event.action == "request.submit"_L1 && event.status != api::AuditStatus::Success)
        return {};
    if (event.resource.startsWith("request:"_L1))
        return event.resource.mid(8);
    const auto name = std::ranges::find(event.names, u"request"_s, &AuditName::kind);
    if (name != event.names.end() && !name->id.isNull())
        return core::toText(name->id);
    return event.action.startsWith("wrap."_L1) ? core::toText(event.correlationId) : QString();
}

QString actorText(const QString &actor, const QString &displayName)
{
    if (!displayName.isEmpty())
        return displayName;
    if (actor == "system"_L1)
        return tr("The server");
    return actor == "anonymous"_L1 ? tr("Not signed in") : actor;
}

} // namespace sb::console
