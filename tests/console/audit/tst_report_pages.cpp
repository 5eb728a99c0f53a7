// The reports for auditors, the filter by secret, and ticket numbers in the form of a workflow.
#include "console/audit/audit.h"
#include "console/widgets/banner.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/chip_clicks.h"
#include "tests/console/support/settle.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

/// Opens a report as a user does.
console::ObjectPage *openReport(ConsoleFixture &fixture, int place)
{
    fixture.page<console::AuditPage>(u"audit"_s)->heading().tabs().setCurrentIndex(place + 1);
    return qobject_cast<console::ObjectPage *>(fixture.window().currentPage());
}

bool getsRows(console::TablePage *page, int count)
{
    return ConsoleFixture::waitFor([&] { return page->panel().filter().rowCount() == count; });
}

} // namespace

class TestReportPages : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void accessReportShowsAuditorPermissionsAndScopes()
    {
        ConsoleFixture fixture;
        fixture.broker.grant(fixture.broker.addUser(u"nina"_s), u"developer"_s,
                             R"({"cluster_name":"eu","secret_ref_prefix":"a, b/"})");
        fixture.signIn(u"auditor"_s);
        console::ObjectPage *page = openReport(fixture, 0);
        QVERIFY(getsRows(page, fixture.broker.count("user_roles")));
        test::chooseRow(page, u"approver@example.org"_s);
        QVERIFY(test::factIn(page, u"Allowed to"_s).contains(u"approve requests"));
        test::chooseRow(page, u"nina@"_s);
        QCOMPARE(test::factIn(page, u"Scope"_s), u"Folder a, b/ in store eu"_s);
        // Its own event, like any other, makes the window refresh the page.
        const auto exports = [&] {
            return fixture.broker.count("audit_events WHERE action = 'report.access'");
        };
        page->refresh();
        test::settle(fixture.session());
        QCOMPARE(exports(), 1);
        openReport(fixture, 0);
        QVERIFY(ConsoleFixture::waitFor([&] { return exports() == 2; }));
    }

    void reportColumnsFitSmallLaptopScreen()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("UPDATE workflow_definitions SET emergency_role_id = "
                           "(SELECT id FROM roles WHERE name = 'approver')");
        const QString id = fixture.broker.submitPatch();
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/emergency"_s.arg(id), u"approver"_s,
                           R"({"reason":"Checkout is down"})")
                     .status,
                 200);
        fixture.broker.sql("UPDATE access_requests SET effective_ref = 'shop/staging/database'");
        fixture.signIn(u"auditor"_s);
        fixture.window().resize(1366, 768);
        for (const auto &[place, last] : {std::pair(0, u"scope"_s), std::pair(1, u"remarks"_s)}) {
            console::ObjectPage *page = openReport(fixture, place);
            test::settle(fixture.session());
            const console::TableView &view = page->panel().view();
            QStringList shown;
            for (const int column : view.shownColumns()) {
                shown.append(view.table()->table().styleOf(column).id);
                QVERIFY2(view.columnWidth(column) >= view.widthOfTexts(column),
                         qPrintable(shown.back()));
            }
            QVERIFY2(shown.contains(last), qPrintable(shown.join(u' ')));
        }
    }

    void reportWarnsWhenPeriodOverlapsArchive()
    {
        ConsoleFixture fixture;
        fixture.broker.submitRead();
        fixture.broker.sql(R"(UPDATE access_requests SET created_at = '2021-01-01T00:00:00Z';
            INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
            VALUES ('system', 'archive.create', 'archive:1', 'success', gen_random_uuid(), '{"before": "2020-01-01", "requests": 3}'))");
        fixture.broker.approve(fixture.broker.submitPatch());
        fixture.signIn(u"auditor"_s);
        console::ObjectPage *page = openReport(fixture, 1);
        QVERIFY(getsRows(page, 2));
        test::chooseRow(page, u"change"_s);
        QVERIFY(test::factIn(page, u"Votes"_s).startsWith(u"approver@example.org approved"));
        const auto *note = ConsoleFixture::child<console::Banner>(page, u"reportNote"_s);
        QVERIFY(note->isVisible() && note->text().contains(u"before 2020-01-01"));
        const auto from = [&](const QString &day) {
            auto *field = ConsoleFixture::child<QLineEdit>(page, u"since"_s);
            field->setText(day);
            QTest::keyClick(field, Qt::Key_Return);
        };
        from(u"2022-01-01"_s);
        QVERIFY(getsRows(page, 1));
        QVERIFY(!note->isVisible());
        from(u"July"_s);
        QVERIFY(note->isVisible() && note->text().contains(u"Enter a date like"));
    }

    void auditTrailCanBeFilteredBySecret()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitRead();
        fixture.broker.approve(id);
        // The secret is not on the first page of all secrets.
        fixture.broker.sql(
            "UPDATE secrets SET status = 'present'; INSERT INTO secrets (cluster_name, "
            "provider_type, secret_ref, status) "
            "SELECT '', 'file', 'aaa/' || n, 'present' FROM generate_series(1, 150) n");
        fixture.signIn(u"auditor"_s);
        auto *page = fixture.page<console::AuditPage>(u"audit"_s);
        test::addChip(page, u"app/d"_s);
        // The submission, and the vote with its job.
        const int events = 2;
        QVERIFY(getsRows(page, events));
        console::SavedSearches searches(fixture.store());
        searches.save(u"db"_s, page->findChild<console::AuditFilterBar *>()->filter());
        page->search({});
        QVERIFY(
            ConsoleFixture::waitFor([&] { return page->panel().filter().rowCount() > events; }));
        page->search(searches.all().at(u"db"_s));
        QVERIFY(getsRows(page, events));
        QCOMPARE(test::chipsIn(page), u"app/db"_s);
    }

    void justificationPatternCanBeSetAndCleared()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        for (const QString &pattern : {u"OPS-[0-9]+"_s, u""_s}) {
            test::chooseRow(page, u"standard"_s);
            test::clickOn(page, u"editPolicy"_s);
            auto *dialog = fixture.dialog<console::FormDialog>(u"editPolicyDialog"_s);
            test::settle(fixture.session());
            ConsoleFixture::child<QLineEdit>(dialog, u"justification_pattern"_s)->setText(pattern);
            const QPointer<QDialog> open(dialog);
            test::clickOn(dialog, u"send"_s);
            test::waitUntilClosed(open);
            QCOMPARE(fixture.broker.value(
                         "SELECT justification_pattern FROM workflow_definitions WHERE is_default"),
                     pattern);
        }
    }
};

QTEST_MAIN(TestReportPages)
#include "tst_report_pages.moc"
