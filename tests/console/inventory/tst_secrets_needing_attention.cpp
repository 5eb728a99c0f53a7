// Secrets as a place of work: what needs somebody, and one form for several secrets.
#include "console/pages/object_page.h"
#include "console/requests/submit/change_several_dialog.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/widgets/banner.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/settle.h"

#include <QMenu>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;

namespace {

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

class TestSecretsNeedingAttention : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sixOverdueSecretsAreChangedInOneForm()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = overdueShopIn(fixture);
        fixture.signIn(u"admin"_s);
        test::press(fixture.page<console::Page>(u"overview"_s), u"overdue"_s,
                    u"Most overdue: shop/7, by 70 days. 1 has a pending change."_s);
        auto *page = qobject_cast<console::TablePage *>(fixture.window().currentPage());
        QVERIFY(page);
        QTRY_COMPARE(page->panel().filter().rowCount(), 7);
        QTRY_COMPARE(bannerOf(page, u"listNote"_s).text(),
                     u"7 overdue, 1 of which has a pending change."_s);
        QCOMPARE(page->heading().tabs().tabText(1), u"Overdue 7"_s);
        QCOMPARE(test::rowsIn(page).first(), u"shop/7, 70 days overdue"_s);
        QCOMPARE(test::rowsIn(page).last(), u"shop/1, 10 days overdue, change pending"_s);

        pressActionOf(bannerOf(page, u"listNote"_s));
        auto *form = fixture.dialog<console::ChangeSeveralDialog>();
        const auto editors = form->findChildren<console::KeyValueEditor *>();
        QCOMPARE(editors.size(), 6);
        test::settle(fixture.session());
        vault.work();
        for (const console::KeyValueEditor *editor : editors) {
            QTRY_COMPARE(editor->findChildren<console::KeyRow *>().size(), 2);
            QVERIFY(editor->keys().isEmpty());
        }
        test::settle(fixture.session());
        ConsoleFixture::child<QPlainTextEdit>(form, u"justification"_s)->setPlainText(u"Due"_s);
        for (qsizetype at = 0; at < 5; ++at) {
            console::KeyRow &row = editors[at]->rowOf(u"PASSWORD"_s);
            row.become(console::KeyRow::Kind::Value);
            test::typeInto(&row, u"value"_s, u"value-%1"_s.arg(at));
        }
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
        QTRY_COMPARE(bannerOf(page, u"listNote"_s).text(),
                     u"7 overdue, 7 of which have a pending change."_s);
    }

    void secretListCanBeSortedByDueDateFilteredAndExported()
    {
        ConsoleFixture fixture;
        overdueShopIn(fixture);
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        QTRY_COMPARE(page->heading().tabs().tabText(0), u"All 8"_s);
        test::chooseOption(page, u"S&ort by due date"_s);
        QTRY_COMPARE(test::rowsIn(page).value(0), u"shop/7, 70 days overdue"_s);
        QCOMPARE(test::rowsIn(page).last(), u"mail/relay"_s);
        fixture.broker.sql("UPDATE secrets SET status = 'missing' WHERE secret_ref = 'mail/relay'");
        test::chooseOption(page, u"Missing"_s);
        QTRY_COMPARE(test::rowsIn(page), QStringList{u"mail/relay, missing"_s});
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"secrets.csv"_s));
        page->panel().exportTo(file.fileName());
        QTRY_VERIFY(file.exists());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().contains("mail/relay,vault,eu-1,kv,,,missing,"));
    }

    void selectedSecretsOpenInOneChangeForm()
    {
        ConsoleFixture fixture;
        overdueShopIn(fixture);
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        test::chooseRow(page, u"shop/2"_s);
        QTest::keyClick(&page->panel().view(), Qt::Key_Down, Qt::ShiftModifier);
        QCOMPARE(test::sectionIn(page, u"secrets"_s), u"shop/2\nshop/3"_s);
        QCOMPARE(ConsoleFixture::child<QPushButton>(page, u"change"_s)->text(), u"&Change 2…"_s);
        QVERIFY(!test::offers(page, u"read"_s));
        clickOn(page, u"change"_s);
        auto *form = fixture.dialog<console::ChangeSeveralDialog>();
        QCOMPARE(form->findChildren<console::KeyValueEditor *>().size(), 2);
        QVERIFY(form->findChild<QWidget *>(u"secret-shop/3"_s));
        QCOMPARE(ConsoleFixture::child<QPushButton>(form, u"send"_s)->text(),
                 u"Request 2 &changes"_s);
    }

    void ruleSharedBySeveralSecretsIsShownOnce()
    {
        ConsoleFixture fixture;
        overdueShopIn(fixture);
        fixture.broker.sql(
            R"(INSERT INTO workflow_definitions (name, min_approvers) VALUES ('strict', 2);
            INSERT INTO policy_rules (name, priority, selector, workflow_id)
            SELECT name, 900, '{"secret_ref_prefix": "mail/"}', id FROM workflow_definitions WHERE name = 'strict')");
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        test::chooseRow(page, u"mail/relay"_s);
        for (int more = 0; more < 2; ++more)
            QTest::keyClick(&page->panel().view(), Qt::Key_Down, Qt::ShiftModifier);
        clickOn(page, u"change"_s);
        auto *form = fixture.dialog<console::ChangeSeveralDialog>();
        QTRY_VERIFY(
            test::effectIn(form).contains(u"For shop/1, shop/2: This request needs 1 approval"_s));
        QVERIFY(!test::effectIn(form).contains(u"2 approvals"_s));
        const auto own = form->findChildren<QLabel *>(u"ownEffect"_s);
        QVERIFY(own[0]->text().contains(u"needs 2 approvals"_s));
        QVERIFY(own[1]->isHidden() && own[2]->isHidden());
        form->findChild<QCheckBox *>(u"tick"_s)->click();
        QVERIFY(test::effectIn(form).contains(u"For all 2: This request needs 1 approval"_s));
    }

    void incompleteResultsAreLabeled()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        for (const QString &name : {u"shop/db"_s, u"shop/a"_s, u"shop/b"_s})
            vault.write(name, {u"PASSWORD"_s});
        vault.discover();
        vault.execute(u"shop/db"_s, R"({"key_values":{"PASSWORD":"v"}})");
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        test::typeInto(page, u"quickFilter"_s, u"password"_s);
        QTRY_COMPARE(bannerOf(page, u"listNote"_s).text(), u"Keys are unknown for 2 secrets."_s);
        QTRY_VERIFY(
            test::sectionIn(page, u"history"_s).contains(u"Other people's reads aren't shown."_s));
    }

    void checkedKeysPrefillChangeAndReadForms()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        vault.write(u"shop/db"_s, {u"PASSWORD"_s, u"USER"_s});
        vault.discover();
        vault.execute(u"shop/db"_s, R"({"key_values":{"PASSWORD":"v"}})");
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        QTRY_COMPARE(page->findChildren<QCheckBox *>().size(), 2);
        QTest::keyClick(page->findChildren<QCheckBox *>().last(), Qt::Key_Space);
        page->refresh();
        test::settle(fixture.session());
        clickOn(page, u"change"_s);
        auto *form = fixture.dialog<console::SubmitRequestDialog>();
        QCOMPARE(form->keys().keys(), QStringList{u"USER"_s});
        form->reject();
        test::settle(fixture.session());
        clickOn(page, u"read"_s);
        form = fixture.dialog<console::SubmitRequestDialog>();
        QVERIFY(ConsoleFixture::child<QCheckBox>(form, u"read-USER"_s)->isChecked());
        QCOMPARE(form->findChild<console::KeyTicks *>()->keys(), QStringList{u"USER"_s});
        QCOMPARE(ConsoleFixture::child<QPushButton>(form, u"send"_s)->text(), u"Re&quest read"_s);
    }

    void outsideChangeCanBeAcknowledged()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        vault.write(u"shop/db"_s, {u"PASSWORD"_s});
        vault.discover();
        fixture.broker.sql("UPDATE secrets SET changed_outside_at = now()");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        test::press(page, u"acknowledge"_s, u"Changed outside Secret Broker"_s);
        QTRY_VERIFY(!test::detailTextIn(page).contains(u"Changed outside"_s));
        QCOMPARE(fixture.broker.count("secrets WHERE changed_outside_at IS NOT NULL"), 0);
    }
};

QTEST_MAIN(TestSecretsNeedingAttention)
#include "tst_secrets_needing_attention.moc"
