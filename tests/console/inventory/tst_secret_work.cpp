// Secrets as a place of work: what needs somebody, and one form for several secrets.
#include "console/pages/object_page.h"
#include "console/pages/records.h"
#include "console/requests/submit/change_several_dialog.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/widgets/banner.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/settle.h"
#include "tests/console/support/story_reader.h"

#include <QImage>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;

namespace {

QStringList cellsOf(console::TablePanel &list, int column)
{
    QStringList texts;
    for (int row = 0; row < list.filter().rowCount(); ++row)
        texts.append(list.filter().index(row, column).data().toString());
    return texts;
}

console::Banner &bannerOf(QWidget *parent, const QString &name)
{
    return *ConsoleFixture::child<console::Banner>(parent, name);
}

void pressActionOf(console::Banner &banner)
{
    ConsoleFixture::click(banner.findChild<QPushButton *>());
}

/// Makes `shop/1` to `shop/7`. The last is the most overdue, and a change waits for the first.
test::PlayedVault overdueShopIn(ConsoleFixture &fixture)
{
    test::PlayedVault vault(fixture.broker);
    for (int number = 1; number <= 7; ++number)
        vault.write(u"shop/%1"_s.arg(number), {u"PASSWORD"_s, u"USER"_s});
    vault.write(u"mail/relay"_s, {u"TOKEN"_s});
    vault.discover();
    for (int number = 1; number <= 7; ++number) {
        const QString id = vault.argumentOf(u"shop/%1"_s.arg(number)).section(u' ', 0, 0);
        const QDateTime due = QDateTime::currentDateTimeUtc().addDays(-10LL * number).addSecs(-600);
        const test::Reply set =
            fixture.broker.call("PUT", u"/api/v1/secrets/%1/due"_s.arg(id), u"admin"_s,
                                R"({"due_at":")" + due.toString(Qt::ISODate).toUtf8() + "\"}");
        if (set.status != 200)
            qFatal("due: %s", set.body.constData());
    }
    vault.submit(u"shop/1"_s, R"({"key_values":{"PASSWORD":"v"}})");
    return vault;
}

} // namespace

class TestSecretWork : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sixOverdueSecretsTakeOneForm()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = overdueShopIn(fixture);
        fixture.signIn(u"admin"_s);
        test::press(fixture.page<console::Page>(u"overview"_s), u"overdue"_s,
                    u"Longest: shop/7, by 70 days. 1 has a change waiting."_s);
        auto *page = qobject_cast<console::ObjectPage *>(fixture.window().currentPage());
        QVERIFY(page);
        QTRY_COMPARE(page->panel().filter().rowCount(), 7);
        QTRY_COMPARE(bannerOf(page, u"alarms"_s).text(),
                     u"7 overdue, 1 of them has a change waiting."_s);
        const std::vector<int> columns = page->panel().view().wantedColumns();
        QCOMPARE(columns.size(), 4U);
        QCOMPARE(cellsOf(page->panel(), columns.front()).first(), u"shop/7"_s);
        QCOMPARE(cellsOf(page->panel(), columns.back()).first(), u"70 days overdue"_s);
        QCOMPARE(cellsOf(page->panel(), columns.back()).last(), u"10 days overdue, change waits"_s);

        clickOn(page, u"changeDue"_s);
        auto *form = fixture.dialog<console::ChangeSeveralDialog>();
        const auto editors = form->findChildren<console::KeyValueEditor *>();
        QCOMPARE(editors.size(), 6);
        test::settle(fixture.session());
        vault.work();
        for (const console::KeyValueEditor *editor : editors) {
            QTRY_COMPARE_WITH_TIMEOUT(editor->keys(), (QStringList{u"PASSWORD"_s, u"USER"_s}),
                                      15'000);
            QVERIFY(editor->generated().isEmpty());
        }
        test::settle(fixture.session());
        ConsoleFixture::child<QPlainTextEdit>(form, u"justification"_s)->setPlainText(u"Due"_s);
        for (qsizetype at = 0; at < 5; ++at)
            test::typeInto(editors[at], u"value"_s, u"value-%1"_s.arg(at));
        // One secret without a value holds back all.
        clickOn(form, u"send"_s);
        QCOMPARE(form->problem(), u"Nothing was sent. Check shop/2."_s);
        editors[5]->setGenerated(QJsonObject{{u"USER"_s, QJsonObject()}});
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form);
        QCOMPARE(fixture.broker.count("access_requests WHERE justification = 'Due'"), 6);
        QCOMPARE(
            fixture.broker.count(
                R"(access_requests WHERE justification = 'Due' AND target_keys = '["PASSWORD"]')"),
            5);
        QCOMPARE(
            fixture.broker.count(
                R"(access_requests WHERE effective_ref = 'shop/2' AND target_keys = '["USER"]')"),
            1);
        QTRY_COMPARE(bannerOf(page, u"alarms"_s).text(),
                     u"7 overdue, 7 of them have a change waiting."_s);
    }

    void eachEnvironmentIsSetApart()
    {
        console::RowTableModel<api::DiscoveredSecret> model(console::secretColumns({}));
        std::vector<api::DiscoveredSecret> secrets;
        for (const QString &environment : {u"eu"_s, u"eu"_s, u"us"_s, u"us"_s}) {
            api::DiscoveredSecret &secret = secrets.emplace_back();
            secret.id = QUuid::createUuid();
            secret.environment = environment;
        }
        model.setRows(secrets);
        console::TableFilterModel filter(model);
        console::TableView view;
        view.setTable(filter);
        view.resize(900, 300);
        const QImage plain = view.grab().toImage();
        view.groupBy({u"project"_s, u"environment"_s});
        QVERIFY(view.grab().toImage() != plain);
        for (int row = 0; row < 4; ++row)
            QCOMPARE(view.startsGroup(row), row % 2 == 0);
        filter.sort(0);
        QVERIFY(!view.startsGroup(2));
    }

    void selectedRowsTakeOneFormToo()
    {
        ConsoleFixture fixture;
        overdueShopIn(fixture);
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::ObjectPage>(u"secrets"_s);
        test::chooseRow(page, u"shop/2"_s);
        QTest::keyClick(&page->panel().view(), Qt::Key_Down, Qt::ShiftModifier);
        clickOn(page, u"changeSelected"_s);
        auto *form = fixture.dialog<console::ChangeSeveralDialog>();
        QCOMPARE(form->findChildren<console::KeyValueEditor *>().size(), 2);
        QVERIFY(form->findChild<QWidget *>(u"secret-shop/3"_s));
    }

    void incompleteAnswersSaySo()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        for (const QString &name : {u"shop/db"_s, u"shop/a"_s, u"shop/b"_s})
            vault.write(name, {u"PASSWORD"_s});
        vault.discover();
        vault.execute(u"shop/db"_s, R"({"key_values":{"PASSWORD":"v"}})");
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::ObjectPage>(u"secrets"_s);
        test::typeInto(page, u"quickFilter"_s, u"password"_s);
        QTRY_COMPARE(ConsoleFixture::child<QLabel>(page, u"searchGap"_s)->text(),
                     u"The keys of 2 secrets are not known."_s);
        fixture.window().showPage(u"secret"_s, vault.argumentOf(u"shop/db"_s));
        QTRY_COMPARE(
            ConsoleFixture::child<QLabel>(fixture.window().currentPage(), u"historyNote"_s)->text(),
            u"You see only your own requests."_s);
    }

    void eachKeyHasChangeAndRead()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        vault.write(u"shop/db"_s, {u"PASSWORD"_s, u"USER"_s});
        vault.discover();
        vault.execute(u"shop/db"_s, R"({"key_values":{"PASSWORD":"v"}})");
        fixture.signIn(u"developer"_s);
        fixture.window().showPage(u"secret"_s, vault.argumentOf(u"shop/db"_s));
        console::TablePanel &keys = test::listIn(fixture.window().currentPage(), u"keys"_s);
        QTRY_COMPARE(keys.filter().rowCount(), 2);
        QVERIFY(keys.isVisible());
        keys.view().selectSourceRow(1);
        QTest::keyClick(&keys.view(), Qt::Key_Return);
        auto *form = fixture.dialog<console::SubmitRequestDialog>();
        QCOMPARE(form->keys().keys(), QStringList{u"USER"_s});
        form->reject();
        test::settle(fixture.session());
        QTest::mouseClick(keys.view().viewport(), Qt::LeftButton, {},
                          keys.view().visualRect(keys.filter().index(0, 3)).center());
        form = fixture.dialog<console::SubmitRequestDialog>();
        QCOMPARE(ConsoleFixture::child<QPlainTextEdit>(form, u"names"_s)->toPlainText(),
                 u"PASSWORD"_s);
    }

    void aChangeOutsideWasInOrder()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        vault.write(u"shop/db"_s, {u"PASSWORD"_s});
        vault.discover();
        fixture.broker.sql("UPDATE secrets SET changed_outside_at = now()");
        fixture.signIn(u"admin"_s);
        fixture.window().showPage(u"secret"_s, vault.argumentOf(u"shop/db"_s));
        console::Banner &alarm = bannerOf(fixture.window().currentPage(), u"changedOutside"_s);
        QTRY_VERIFY(alarm.isVisible());
        pressActionOf(alarm);
        QTRY_VERIFY(!alarm.isVisible());
        QCOMPARE(fixture.broker.count("secrets WHERE changed_outside_at IS NOT NULL"), 0);
    }

    void theAuditTrailHidesTheStepsOfJobsAtFirst()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        vault.discover();
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"audit"_s);
        const auto hasClaim = [page] {
            const console::TableModel &table = page->panel().filter().table();
            for (int row = 0; row < table.rowCount(); ++row) {
                if (table.rowJson(row).value("action"_L1).toString() == "job.claim"_L1)
                    return true;
            }
            return false;
        };
        QTRY_VERIFY(page->panel().filter().rowCount() > 0);
        QVERIFY(!hasClaim());
        ConsoleFixture::child<QCheckBox>(page, u"hideSteps"_s)->click();
        QTRY_VERIFY(hasClaim());
    }
};

QTEST_MAIN(TestSecretWork)
#include "tst_secret_work.moc"
