// The list of secrets, and the detail of one.
#include "console/app/command_palette.h"
#include "console/forms/edit_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/chip_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/settle.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;
using test::detailTextIn;
using test::press;
using test::rowsIn;
using test::sectionIn;

#define SB_TRY_CONTAINS(text, part) QTRY_VERIFY2((text).contains(part), qPrintable(text))

namespace {

const QString database = u"shop/db"_s;

test::PlayedVault shopIn(ConsoleFixture &fixture)
{
    test::PlayedVault vault(fixture.broker);
    vault.write(database, {u"DB_PASSWORD"_s, u"DB_USER"_s});
    vault.write(u"mail/relay"_s, {u"TOKEN"_s});
    vault.discover();
    return vault;
}

/// The project shop has `db` in three of its environments. Nobody has looked up keys yet.
test::PlayedVault environmentsIn(ConsoleFixture &fixture)
{
    fixture.broker.sql(R"(
        INSERT INTO projects (name) VALUES ('shop');
        INSERT INTO environments (project_id, name, type)
        SELECT id, e, CASE e WHEN 'prod' THEN e ELSE 'other' END FROM projects, unnest('{dev,prod,staging,test,uat}'::text[]) e;
        INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
        SELECT id, 'vault', 'shop/' || name || '/' FROM environments)");
    test::PlayedVault vault(fixture.broker);
    vault.write(u"shop/prod/db"_s, {u"PASSWORD"_s, u"REPLICA"_s});
    vault.write(u"shop/staging/db"_s, {u"PASSWORD"_s});
    vault.write(u"shop/dev/db"_s, {u"DEBUG"_s, u"PASSWORD"_s, u"REPLICA"_s});
    vault.discover();
    return vault;
}

console::TablePage *shownPage(ConsoleFixture &fixture)
{
    return qobject_cast<console::TablePage *>(fixture.window().currentPage());
}

/// Links of earlier versions name a page `secret`.
console::TablePage *openSecret(ConsoleFixture &fixture, const QString &argument)
{
    fixture.window().showPage(u"secrets"_s, argument);
    test::settle(fixture.session());
    return shownPage(fixture);
}

/// Returns the texts of the column with that ID.
QStringList textsIn(console::TablePanel &list, const QString &id)
{
    const console::TableModel &table = list.filter().table();
    QStringList texts;
    for (int column = 0; column < table.columnCount(); ++column) {
        for (int row = 0; table.styleOf(column).id == id && row < table.rowCount(); ++row)
            texts.append(table.index(row, column).data().toString());
    }
    return texts;
}

QString keysOn(QWidget *page)
{
    return sectionIn(page, u"keys"_s);
}

void choose(QWidget *parent, const QString &name, const QString &text)
{
    ConsoleFixture::child<QComboBox>(parent, name)->setCurrentText(text);
}

} // namespace

class TestSecretPage : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void developerStartsOnSecretsPageAndSearchesByKey()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        vault.execute(database, R"({"key_values":{"DB_USER":"v"}})");
        fixture.signIn(u"developer"_s);
        console::TablePage *page = shownPage(fixture);
        QCOMPARE(page->info().id, u"secrets"_s);
        QTRY_COMPARE(rowsIn(page), (QStringList{u"mail, relay"_s, u"shop, db"_s}));
        SB_TRY_CONTAINS(detailTextIn(page), u"mail/relay"_s);
        test::typeInto(page, u"quickFilter"_s, u"password"_s);
        QTRY_COMPARE(rowsIn(page), QStringList{u"shop, db DB_PASSWORD"_s});
        SB_TRY_CONTAINS(keysOn(page), u"DB_PASSWORD, yes: present\nDB_USER, yes: set just now"_s);
        SB_TRY_CONTAINS(keysOn(page), u"A request needs, 1 approval"_s);
        QVERIFY(!keysOn(page).contains(u"2 keys."_s));
        QVERIFY(!test::offers(page, u"editWatch"_s));
        QVERIFY(!detailTextIn(page).contains(vault.argumentOf(database).left(36)));
        QCOMPARE(test::detailIn(page, u"ID"_s), vault.argumentOf(database).left(36));
    }

    void keysOfOtherEnvironmentsAreFetchedOnlyOnPressingEnter()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = environmentsIn(fixture);
        vault.execute(u"shop/prod/db"_s, R"({"key_values":{"PASSWORD":"v"}})");
        const int jobs = fixture.broker.count("sync_jobs");
        fixture.signIn(u"developer"_s);
        console::TablePage *page = shownPage(fixture);
        QTRY_COMPARE(rowsIn(page).size(), 3);
        QTest::keyClick(&page->panel().view(), Qt::Key_Down);
        QCOMPARE(test::selectedRowIn(page), u"shop/prod, Production, db"_s);
        SB_TRY_CONTAINS(keysOn(page), u"prod · this secret, dev, staging"_s);
        SB_TRY_CONTAINS(keysOn(page), u"REPLICA, yes: present, unknown, unknown"_s);
        page->refreshAll();
        test::settle(fixture.session());
        QCOMPARE(fixture.broker.count("sync_jobs"), jobs);

        QTest::keyClick(&page->panel().view(), Qt::Key_Return);
        test::settle(fixture.session());
        // The page waits for the keys without an event.
        const QSignalBlocker noEvents(fixture.session());
        QCOMPARE(vault.work(), 2);
        SB_TRY_CONTAINS(keysOn(page), u"REPLICA, yes: present, yes: present, not in staging"_s);
        SB_TRY_CONTAINS(keysOn(page), u"DEBUG, not in prod, yes: present, not in staging"_s);
        test::followLink(page, u"staging"_s);
        QCOMPARE(test::selectedRowIn(page), u"shop/staging, db"_s);
    }

    void keysAreComparedWithAtMostThreeOtherEnvironments()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = environmentsIn(fixture);
        for (const QString &ref : {u"shop/test/db"_s, u"shop/uat/db"_s})
            vault.write(ref, {u"PASSWORD"_s});
        vault.discover();
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(u"shop/prod/db"_s));
        SB_TRY_CONTAINS(keysOn(page), u"prod · this secret, dev, staging, test\n"_s);
        SB_TRY_CONTAINS(keysOn(page),
                        u"There are 4 secrets with this name in other environments."_s);
    }

    void keysThatDifferBetweenEnvironmentsAreListedFirst()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = environmentsIn(fixture);
        const QStringList same = u"A B C D E F G H I"_s.split(u' ');
        vault.write(u"shop/prod/db"_s, same + QStringList{u"Z"_s});
        vault.write(u"shop/staging/db"_s, same);
        vault.write(u"shop/dev/db"_s, same);
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(u"shop/prod/db"_s));
        vault.work();
        SB_TRY_CONTAINS(keysOn(page), u"Z, yes: present, not in dev, not in staging\nA,"_s);
        QCOMPARE(
            ConsoleFixture::child<QPushButton>(page->findChild<QWidget *>(u"keys"_s), u"showAll"_s)
                ->text(),
            u"Show all 10"_s);
    }

    void linkToSecretDeepInListLoadsOnlyOnePage()
    {
        test::ProxiedFixture fixture;
        fixture.broker.sql(
            "INSERT INTO secrets (cluster_name, provider_type, secret_ref) SELECT 'eu', "
            "'vault', 'shop/' || lpad(n::text, 5, '0') FROM generate_series(1, 50000) n; ANALYZE "
            "secrets");
        fixture.signIn(u"developer"_s);
        console::TablePage *page = shownPage(fixture);
        SB_TRY_CONTAINS(keysOn(page), u"unknown"_s);
        test::settle(fixture.session());
        // A held key has one detail on its way.
        const auto calls = [&] { return fixture.proxy.requests("GET /api/v1/secrets/").size(); };
        const auto before = calls();
        for (int step = 0; step < 12; ++step) {
            QKeyEvent down(QEvent::KeyPress, Qt::Key_Down, {});
            QCoreApplication::sendEvent(&page->panel().view(), &down);
        }
        test::settle(fixture.session());
        SB_TRY_CONTAINS(detailTextIn(page), u"shop/00013"_s);
        QVERIFY(calls() <= before + 3);

        openSecret(fixture,
                   fixture.broker.value("SELECT id FROM secrets WHERE secret_ref = 'shop/49999'"));
        page->refresh();
        test::settle(fixture.session());
        SB_TRY_CONTAINS(detailTextIn(page), u"shop/49999"_s);
        QVERIFY(test::offers(page, u"change"_s));
        QCOMPARE(page->panel().view().currentSourceRow(), -1);
        QCOMPARE(page->panel().filter().rowCount(), 100);
    }

    void eachPermissionShowsOnlyItsOwnButtons()
    {
        namespace may = model::permissions;
        ConsoleFixture fixture;
        const test::PlayedVault vault = shopIn(fixture);
        const std::pair<QString, QString> cases[] = {
            {may::auditRead, {}},
            {may::secretRequest, u"newSecret read change"_s},
            {may::projectEdit, u"editWatch"_s}};
        for (const auto &[permission, buttons] : cases) {
            fixture.broker.sql(
                uR"(INSERT INTO roles (name, permissions) VALUES ('%1', '["secret.list", "%1"]'))"_s
                    .arg(permission)
                    .toUtf8());
            fixture.broker.addUser(permission, {permission});
            fixture.signIn(permission);
            console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
            SB_TRY_CONTAINS(sectionIn(page, u"history"_s),
                            u"There are no executed requests that you have access to"_s);
            QStringList offered = u"newSecret read change editWatch"_s.split(u' ');
            offered.removeIf([&](const QString &name) { return !test::offers(page, name); });
            QCOMPARE(offered.join(u' '), buttons);
            fixture.session().signOut();
        }
    }

    void markupIsShownAsPlainText()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = environmentsIn(fixture);
        vault.execute(u"shop/prod/db"_s,
                      R"({"key_values":{"PASSWORD":"v"},"justification":"<b>why</b>"})");
        fixture.broker.sql(R"(UPDATE environments SET name = '<b>x</b>' WHERE name = 'dev';
            UPDATE secrets SET labels = '{"a":"<b>label</b>"}';
            INSERT INTO secrets (cluster_name, provider_type, secret_ref) VALUES ('eu-1', 'vault', '<b>x</b>'))");
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(u"shop/prod/db"_s));
        for (const QString &text : {u"<b>x</b>"_s, u"<b>why</b>"_s, u"a:<b>label</b>"_s})
            SB_TRY_CONTAINS(detailTextIn(page), text);
        QCOMPARE(rowsIn(page).last(), u"<b>x<, b>"_s);
    }

    void inexactValueAgeIsLabeledAsLowerBound()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        fixture.broker.sql("UPDATE secrets SET changed_at = now() - interval '400 days 2 hours'");
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
        SB_TRY_CONTAINS(test::detailIn(page, u"Last changed"_s),
                        u"The value is at least 400 days old."_s);
    }

    void readHistoryIsReachableFromSearch()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        const QString read = vault.execute(database, R"({"target_keys":["DB_PASSWORD"]})");
        vault.execute(database, R"({"key_values":{"DB_USER":"v"}})");
        vault.execute(u"mail/relay"_s, R"({"target_keys":["TOKEN"]})");
        fixture.signIn(u"admin"_s);
        test::triggerMenu(fixture.window(), u"&Search…"_s);
        auto *palette = fixture.dialog<console::CommandPalette>();
        test::typeInto(palette, u"words"_s, u"db_password"_s);
        const auto *results = ConsoleFixture::child<QListWidget>(palette, u"commands"_s);
        QTRY_COMPARE(results->count(), 1);
        QTest::keyClick(ConsoleFixture::child<QLineEdit>(palette, u"words"_s), Qt::Key_Return);
        QTRY_COMPARE(fixture.window().currentPage()->info().id, u"secrets"_s);
        console::TablePage *page = shownPage(fixture);
        for (const QString &text :
             {u"developer@example.org can still reveal “DB_PASSWORD”. Available until "_s,
              u"Approved by approver"_s})
            SB_TRY_CONTAINS(sectionIn(page, u"history"_s), text);
        press(page, u"wholeHistory"_s);
        auto *whole = fixture.dialog<QDialog>(u"secretHistoryDialog"_s);
        console::TablePanel &entries = test::listIn(whole, u"history"_s);
        QTRY_COMPARE(entries.filter().rowCount(), 2);
        choose(whole, u"kind"_s, u"Reads"_s);
        QTRY_COMPARE(textsIn(entries, u"requester"_s), QStringList{u"developer@example.org"_s});
        entries.enterList();
        QTest::keyClick(&entries.view(), Qt::Key_Return);
        QCOMPARE(
            core::toText(fixture.window().findChild<console::InboxPage *>()->detail().shownId()),
            read);
    }

    void switchingSecretsClearsPreviousDetails()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        vault.execute(database, R"({"key_values":{"DB_USER":"v"}})");
        const QString open = vault.submit(database, R"({"target_keys":["DB_USER"]})");
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
        SB_TRY_CONTAINS(detailTextIn(page), u"wants to read 1 key (0 of 1 approvals)."_s);
        press(page, u"showRequest"_s);
        QCOMPARE(
            core::toText(fixture.window().findChild<console::InboxPage *>()->detail().shownId()),
            open);

        fixture.window().showPage(u"secrets"_s, vault.argumentOf(u"mail/relay"_s));
        QVERIFY(!detailTextIn(page).contains(u"DB_USER"_s) &&
                !detailTextIn(page).contains(u"wants to"_s));
        // A link looks up the keys.
        SB_TRY_CONTAINS(keysOn(page), u"Waiting for an agent to look"_s);
        QCOMPARE(vault.work(), 1);
        SB_TRY_CONTAINS(keysOn(page), u"TOKEN"_s);

        openSecret(fixture, core::toText(QUuid::createUuid()));
        SB_TRY_CONTAINS(keysOn(page), u"Not found."_s);
        QVERIFY(!detailTextIn(page).contains(u"TOKEN"_s) && !test::offers(page, u"change"_s));
    }

    void selectedKeysCanBeRotatedAndRotationUndone()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        vault.execute(database, R"({"target_keys":["DB_USER"]})");
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
        QVERIFY(!test::offers(page, u"undo"_s));
        const auto sendAndExecute = [&](QDialog *form) {
            test::settle(fixture.session());
            ConsoleFixture::child<QPlainTextEdit>(form, u"justification"_s)->setPlainText(u"x"_s);
            clickOn(form, u"send"_s);
            test::waitUntilClosed(form);
            const auto *requests = qobject_cast<console::InboxPage *>(shownPage(fixture));
            QVERIFY(requests);
            fixture.broker.approve(
                fixture.broker.value("SELECT id FROM access_requests WHERE status = 'pending'"));
            vault.work();
            openSecret(fixture, vault.argumentOf(database));
        };
        QTRY_VERIFY(ConsoleFixture::child<QPushButton>(page, u"rotate"_s)->isEnabled());
        press(page, u"rotate"_s);
        sendAndExecute(fixture.dialog<console::SubmitRequestDialog>());
        QCOMPARE(
            fixture.broker.value(
                "SELECT concat_ws(' ', target_keys, generated_values->'DB_PASSWORD'->'length') "
                "FROM access_requests WHERE type = 'patch'"),
            u"[\"DB_PASSWORD\"] 32"_s);
        press(page, u"undo"_s);
        sendAndExecute(fixture.dialog<console::UndoDialog>());
        SB_TRY_CONTAINS(sectionIn(page, u"history"_s), u" undid a change to “DB_PASSWORD”."_s);
        SB_TRY_CONTAINS(sectionIn(page, u"history"_s),
                        u" changed “DB_PASSWORD”. Undone just now by developer."_s);
    }

    void changeReadAndRotateButtonsPrefillFormWithSecret()
    {
        ConsoleFixture fixture;
        const test::PlayedVault vault = shopIn(fixture);
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
        // Without known keys, the user names the one to rotate in the form.
        for (const QString &button : {u"change"_s, u"read"_s, u"rotate"_s}) {
            QTRY_VERIFY(ConsoleFixture::child<QPushButton>(page, button)->isEnabled());
            press(page, button);
            auto *form = fixture.dialog<console::SubmitRequestDialog>();
            QCOMPARE(ConsoleFixture::child<QLineEdit>(form, u"secret"_s)->text(), database);
            QCOMPARE(ConsoleFixture::child<QLabel>(form, u"place"_s)->text(),
                     u"Vault · eu-1 · kv"_s);
            QCOMPARE(ConsoleFixture::child<QPlainTextEdit>(form, u"names"_s)->isVisible(),
                     button == u"read"_s);
            QCOMPARE(form->keys().generated().size(), button == u"rotate"_s ? 1 : 0);
            form->reject();
        }
        press(page, u"newSecret"_s);
        QCOMPARE(ConsoleFixture::child<QLineEdit>(fixture.dialog<console::SubmitRequestDialog>(),
                                                  u"secret"_s)
                     ->text(),
                 QString());
    }

    void dueDatesAndOutsideChangesAreShownAndFilterable()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        fixture.signIn(u"admin"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
        const auto edit = [&](const std::function<void(QWidget *)> &change) {
            press(page, u"editWatch"_s);
            auto *form = fixture.dialog<console::EditDialogBase>();
            test::settle(fixture.session());
            change(form);
            clickOn(form, u"send"_s);
            test::waitUntilClosed(form);
            test::settle(fixture.session());
        };
        edit([](QWidget *form) {
            choose(form, u"never_due"_s, u"On a date"_s);
            clickOn(form, u"send"_s);
            QCOMPARE(ConsoleFixture::child<QLabel>(form, u"fault-due_at"_s)->text(),
                     u"Enter a date."_s);
            test::typeInto(form, u"due_at"_s, u"2020-05-01"_s);
        });
        SB_TRY_CONTAINS(detailTextIn(page), u"Overdue since Fri 2020-05-01 00:00"_s);
        edit([](QWidget *form) {
            ConsoleFixture::child<QCheckBox>(form, u"outside_changes"_s)->click();
        });
        SB_TRY_CONTAINS(detailTextIn(page), u"Outside changes are ignored"_s);
        QCOMPARE(fixture.broker.count(
                     "audit_events WHERE action IN ('secret.due.set', 'secret.watch.set')"),
                 2);

        fixture.broker.sql(
            "UPDATE secrets SET changed_outside_at = now() WHERE secret_ref = 'mail/relay'");
        page->open(u"status=due"_s);
        QTRY_COMPARE(textsIn(page->panel(), u"ref"_s), QStringList{database});
        QVERIFY(rowsIn(page).first().endsWith(u" days overdue"_s));
        QTabBar &tabs = page->heading().tabs();
        QCOMPARE(tabs.tabText(tabs.currentIndex()), u"Due within 30 days"_s);
        QTRY_COMPARE(tabs.tabText(2), u"Changed outside 1"_s);
        tabs.setCurrentIndex(2);
        QTRY_COMPARE(rowsIn(page), QStringList{u"mail, relay, changed outside"_s});

        openSecret(fixture, vault.argumentOf(database));
        edit([](QWidget *form) { choose(form, u"never_due"_s, u"Never"_s); });
        SB_TRY_CONTAINS(detailTextIn(page), u"Never due"_s);
        edit([](QWidget *form) {
            choose(form, u"never_due"_s, u"Set by its store or environment"_s);
        });
        QVERIFY(!detailTextIn(page).contains(u"due"_s, Qt::CaseInsensitive));
    }

    void jobsAndAuditEventsLinkToTheirSecret()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        vault.execute(database, R"({"key_values":{"DB_USER":"v"}})");
        fixture.signIn(u"admin"_s);
        for (const auto &[id, row] :
             {std::pair(u"jobs"_s, u"change"_s),
              std::pair(u"audit"_s, u"asked an agent to list the keys"_s)}) {
            openSecret(fixture, vault.argumentOf(u"mail/relay"_s));
            auto *list = fixture.page<console::TablePage>(id);
            if (id == "audit"_L1) {
                // Key lookups are hidden along with the job steps.
                QMenu *options =
                    ConsoleFixture::child<QPushButton>(list, u"auditOptions"_s)->menu();
                Q_EMIT options->aboutToShow();
                options->actions().front()->trigger();
                test::addChip(list, database + u' ' + row);
            } else {
                test::typeInto(list, u"quickFilter"_s, database + u' ' + row);
            }
            QTRY_COMPARE(list->panel().filter().rowCount(), 1);
            list->panel().enterList();
            clickOn(list, u"showSecret"_s);
            SB_TRY_CONTAINS(keysOn(shownPage(fixture)), u"DB_PASSWORD"_s);
        }
    }
};

QTEST_MAIN(TestSecretPage)
#include "tst_secret_page.moc"
