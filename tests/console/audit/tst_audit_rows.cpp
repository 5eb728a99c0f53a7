// Which events share a row of the page Audit, and how the rows come in pages.
#include "console/audit/audit_content.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using api::AuditEvent;
using console::AuditRow;

namespace {

/// Noon, so that the events are of one day in every time zone.
const core::Timestamp noon{QDateTime(QDate(2026, 5, 4), QTime(12, 0)).toMSecsSinceEpoch() * 1000};

QUuid idOf(uint number)
{
    return {number, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0};
}

/// Each event is `ACTOR ACTION CALL [STATUS]`, newest first. The call 0 is none. Three events each
/// have the same time.
std::vector<AuditEvent> eventsOf(const QString &text)
{
    std::vector<AuditEvent> events;
    for (const QString &line : text.split(u", "_s, Qt::SkipEmptyParts)) {
        const QStringList parts = line.split(u' ');
        const auto place = static_cast<uint>(events.size());
        events.push_back(
            {.id = idOf(1'000'000 - place),
             .actor = parts.at(0),
             .action = parts.at(1),
             .status = api::OpenEnum<api::AuditStatus>::fromText(parts.value(3, u"success"_s)),
             // A caller can choose these two.
             .correlationId = idOf(1),
             .requestId = u"same"_s,
             .occurredAt = {noon.micros - place / 3},
             .callId = idOf(parts.at(2).toUInt())});
    }
    return events;
}

/// Returns the lead of each row with the number of its events.
QString shapeOf(const std::vector<AuditRow> &rows)
{
    QStringList shapes;
    for (const AuditRow &row : rows)
        shapes.append(u"%1 %2"_s.arg(row.lead().action).arg(row.events.size()));
    return shapes.join(u", "_s);
}

/// Reads all rows as the page does, from a server that sends `atOnce` events for each call.
std::vector<AuditRow> inPages(const std::vector<AuditEvent> &trail, int limit, std::size_t atOnce)
{
    std::vector<AuditRow> rows;
    client::PageRequest wanted{.limit = limit};
    do {
        const auto until = console::filterFrom({}, wanted.cursor).until;
        std::vector<AuditEvent> list = trail;
        std::erase_if(list,
                      [&](const AuditEvent &event) { return until && event.occurredAt >= *until; });
        std::optional<client::Page<AuditRow>> page;
        for (std::size_t sent = atOnce; !page; sent += atOnce)
            page = console::pageOfRows(
                {list.begin(), list.begin() + std::ptrdiff_t(std::min(sent, list.size()))},
                sent < list.size(), wanted);
        rows.insert(rows.end(), page->items.begin(), page->items.end());
        wanted.cursor = page->nextCursor;
    } while (!wanted.cursor.isEmpty());
    return rows;
}

} // namespace

class TestAuditRows : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void adjacentRelatedEventsCollapseIntoOneRow_data()
    {
        QTest::addColumn<QString>("events");
        QTest::addColumn<QString>("rows");
        const auto row = [](const char *name, const char *events, const char *rows) {
            QTest::newRow(name) << QString::fromLatin1(events) << QString::fromLatin1(rows);
        };
        row("nothing", "", "");
        row("protect", "a protection.set 1, a policy.create 1, a project.create 1",
            "protection.set 3");
        row("one rule", "a protection.apply 1, a policy.create 1, a workflow.create 1",
            "policy.create 3");
        row("two rules", "a protection.apply 1, a policy.create 1, a policy.update 1",
            "protection.apply 3");
        row("vote", "a job.enqueue 1, a request.approve 1, a wrap.create 1", "request.approve 3");
        row("two calls", "a x 1, a y 2", "x 1, y 1");
        row("no call", "a x 0, a y 0", "x 1, y 1");
        row("two actors", "a x 1, system y 1", "x 1, y 1");
        row("no neighbours", "a x 1, b y 2, a z 1", "x 1, y 1, z 1");
        row("denied", "a x 1, a y 1 denied, a y 1 denied, a z 1", "x 1, y 1, y 1, z 1");
        row("failed", "a x 1, a y 1 failure", "x 1, y 1");
        row("unknown status", "a x 1, a y 1 new", "x 1, y 1");
        row("emergency", "a job.enqueue 1, a request.emergency 1",
            "job.enqueue 1, request.emergency 1");
        row("weaker", "a protection.weaken 1, a protection.set 1, a policy.update 1",
            "protection.weaken 1, protection.set 2");
        row("sign-ins", "a auth.login 1, b auth.login 2, a auth.login 0", "auth.login 3");
        row("refused sign-in", "a auth.login 1, b auth.login 2 denied, a auth.login 3",
            "auth.login 1, auth.login 1, auth.login 1");
        row("sign-in with a grant",
            "a auth.login 1, b auth.login 2, b user_role.grant 2, c auth.login 3",
            "auth.login 1, user_role.grant 2, auth.login 1");
    }

    void partlyWeakeningChangeIsShownAsInfoInsteadOfRed()
    {
        std::vector<AuditEvent> events = eventsOf(u"a protection.weaken 1"_s);
        const auto tones = [&events] {
            const AuditRow row{.events = events};
            const console::ListRow listed = console::auditListRow(row);
            return std::vector{listed.badge.tone.value(), listed.chips.at(0).tone,
                               console::auditContent(row, {}, false, {}, {}).notes.at(0).tone};
        };
        QCOMPARE(tones(), std::vector(3, console::Tone::Bad));
        events.front().metadata.insert(u"is_mixed"_s, true);
        QCOMPARE(tones(), std::vector(3, console::Tone::Info));
    }

    void adjacentRelatedEventsCollapseIntoOneRow()
    {
        QFETCH(QString, events);
        QFETCH(QString, rows);
        QCOMPARE(shapeOf(console::foldEvents(eventsOf(events))), rows);
        // The borders of pages change nothing.
        const auto trail = eventsOf(QString(events + u", z z 0, "_s).repeated(4));
        for (int limit = 1; limit < 6; ++limit) {
            for (std::size_t atOnce = 1; atOnce < 6; ++atOnce)
                QVERIFY(inPages(trail, limit, atOnce) == console::foldEvents(trail));
        }
    }

    void signInsOnDifferentDaysAreNotCollapsed()
    {
        auto events = eventsOf(u"a auth.login 1, b auth.login 2, c auth.login 3"_s);
        events.back().occurredAt = noon.plusSeconds(-86'400);
        const auto rows = console::foldEvents(events);
        QCOMPARE(shapeOf(rows), u"auth.login 2, auth.login 1"_s);
        QCOMPARE(console::auditListRow(rows[0]).title.text, u"a and 1 other signed in."_s);
        QVERIFY(console::auditListRow(rows[1]).group.startsWith(u"Sunday, 3 May 2026 · "_s));
    }

    void aRowKeepsItsIdWhenANewerEventJoins()
    {
        auto events = eventsOf(u"a auth.login 1, b auth.login 2"_s);
        const QUuid after = console::foldEvents(events).front().id;
        events.erase(events.begin());
        QCOMPARE(console::foldEvents(events).front().id, after);
    }

    void veryLongRunOfEventsIsSplitIntoSeveralRows()
    {
        const auto trail = eventsOf(u"a auth.login 0, "_s.repeated(7000));
        const auto rows = inPages(trail, 100, 1000);
        QCOMPARE(rows.size(), 3U);
        std::size_t events = 0;
        for (const AuditRow &row : rows)
            events += row.events.size();
        QCOMPARE(events, trail.size());
    }

    void invalidHighlightRangesAreIgnored()
    {
        const AuditRow row{.events = {{.text = u"Ada left."_s,
                                       .names = {{.start = -2, .length = 3},
                                                 {.start = 0, .length = 3},
                                                 {.start = 1, .length = 1},
                                                 {.start = 4, .length = 2'000'000'000}}}}};
        const console::Sentence title = console::auditListRow(row).title;
        QCOMPARE(title.text, u"Ada left."_s);
        QCOMPARE(title.marks.size(), 1U);
    }
};

QTEST_MAIN(TestAuditRows)
#include "tst_audit_rows.moc"
