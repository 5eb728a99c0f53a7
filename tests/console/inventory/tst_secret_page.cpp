// The list of secrets, and the page of one.
#include "console/app/command_palette.h"
#include "console/forms/edit_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/inbox_page.h"
#include "console/requests/submit/key_choice_dialog.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/settle.h"

#include <algorithm>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;
using test::factIn;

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

console::TablePage *shownPage(ConsoleFixture &fixture)
{
    return qobject_cast<console::TablePage *>(fixture.window().currentPage());
}

console::TablePage *openSecret(ConsoleFixture &fixture, const QString &argument)
{
    fixture.window().showPage(u"secret"_s, argument);
    test::settle(fixture.session());
    return shownPage(fixture);
}

/// Returns the texts of the column with that ID.
QStringList textsIn(console::TablePanel &list, const QString &id)
{
    const console::TableModel &table = list.filter().table();
    QStringList texts;
    for (int column = 0; column < table.columnCount(); ++column) {
        for (int row = 0; table.columnId(column) == id && row < table.rowCount(); ++row)
            texts.append(table.index(row, column).data().toString());
    }
    return texts;
}

QString keysOn(QWidget *page)
{
    return textsIn(test::listIn(page, u"keys"_s), u"name"_s).join(u", "_s);
}

bool hasLabelWith(QWidget *page, const QString &text)
{
    return std::ranges::any_of(page->findChildren<QLabel *>(), [&](const QLabel *label) {
        return label->isVisible() && label->text().contains(text);
    });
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

    void aDeveloperStartsAtTheSecretsAndFindsOneByItsKey()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        vault.execute(database, R"({"key_values":{"DB_USER":"v"}})");
        fixture.signIn(u"developer"_s);
        console::TablePage *list = shownPage(fixture);
        QCOMPARE(list->info().id, u"secrets"_s);
        QTRY_COMPARE(list->panel().filter().rowCount(), 2);
        test::typeInto(list, u"quickFilter"_s, u"password"_s);
        QTRY_COMPARE(textsIn(list->panel(), u"ref"_s), QStringList{u"shop/db (DB_PASSWORD)"_s});
        list->panel().enterList();
        QTest::keyClick(&list->panel().view(), Qt::Key_Return);
        console::TablePage *page = shownPage(fixture);
        QCOMPARE(page->info().id, u"secret"_s);
        QTRY_COMPARE(keysOn(page), u"DB_PASSWORD, DB_USER"_s);
        QCOMPARE(textsIn(test::listIn(page, u"keys"_s), u"set"_s),
                 (QStringList{u"not known"_s, u"just now"_s}));
        QVERIFY(factIn(page, u"A change or read needs"_s).startsWith(u"1 approval"_s));
        QVERIFY(!ConsoleFixture::child<QPushButton>(page, u"editWatch"_s)->isVisible());
        // The entry of the list is still the current one, and leads back.
        auto *navigation = ConsoleFixture::child<QListWidget>(&fixture.window(), u"navigation"_s);
        QCOMPARE(navigation->currentItem()->text(), u"Secrets"_s);
        QTest::keyClick(navigation, Qt::Key_Return);
        QCOMPARE(shownPage(fixture), list);
    }

    void aLowerBoundOfTheAgeIsToldAsSuch()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        fixture.broker.sql("UPDATE secrets SET changed_at = now() - interval '400 days 2 hours'");
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
        QTRY_VERIFY(
            factIn(page, u"Last changed"_s).endsWith(u"The value is at least 400 days old."_s));
    }

    void whoReadItIsTwoStepsAway()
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
        QTRY_COMPARE(fixture.window().currentPage()->info().id, u"secret"_s);
        console::TablePage *page = shownPage(fixture);
        QTRY_COMPARE(page->panel().filter().rowCount(), 2);
        choose(page, u"kind"_s, u"Reads"_s);
        QTRY_COMPARE(page->panel().filter().rowCount(), 1);
        QVERIFY(textsIn(page->panel(), u"text"_s)
                    .first()
                    .contains(u" may still reveal “DB_PASSWORD”. A reveal is possible until "_s));
        QCOMPARE(textsIn(page->panel(), u"requester"_s).first(), u"developer@example.org"_s);
        QVERIFY(
            textsIn(page->panel(), u"approval"_s).first().startsWith(u"Approved by approver"_s));
        QTest::keyClick(&page->panel().view(), Qt::Key_Return);
        QCOMPARE(
            core::toText(fixture.window().findChild<console::InboxPage *>()->detail().shownId()),
            read);
    }

    void anotherSecretShowsNothingOfTheFirst()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        vault.execute(database, R"({"key_values":{"DB_USER":"v"}})");
        vault.submit(database, R"({"target_keys":["DB_USER"]})");
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
        console::TablePanel &open = test::listIn(page, u"openRequests"_s);
        QCOMPARE(textsIn(open, u"status"_s), QStringList{u"pending"_s});

        fixture.window().showPage(u"secret"_s, vault.argumentOf(u"mail/relay"_s));
        QCOMPARE(open.filter().rowCount() + page->panel().filter().rowCount(), 0);
        QVERIFY(!ConsoleFixture::child<QPushButton>(page, u"change"_s)->isVisible());
        // The page has asked for the keys, and waits for them without an event.
        QTRY_VERIFY(hasLabelWith(page, u"An agent is asked"_s));
        const QSignalBlocker noEvents(fixture.session());
        QCOMPARE(vault.work(), 1);
        QTRY_COMPARE(keysOn(page), u"TOKEN"_s);
        QCOMPARE(open.filter().rowCount() + page->panel().filter().rowCount(), 0);

        openSecret(fixture, core::toText(QUuid::createUuid()));
        QTRY_VERIFY(!page->notice().isEmpty());
        QCOMPARE(keysOn(page), QString());
    }

    void chosenKeysAreRotatedAndThatIsUndone()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        vault.execute(database, R"({"target_keys":["DB_USER"]})");
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
        QVERIFY(!ConsoleFixture::child<QPushButton>(page, u"undo"_s)->isEnabled());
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
        clickOn(page, u"rotate"_s);
        auto *keys = ConsoleFixture::child<QListWidget>(fixture.dialog<console::KeyChoiceDialog>(),
                                                        u"keys"_s);
        QTest::keyClick(keys, Qt::Key_Space);
        QTest::keyClick(keys, Qt::Key_Return);
        sendAndExecute(fixture.dialog<console::SubmitRequestDialog>());
        QCOMPARE(
            fixture.broker.value(
                "SELECT concat_ws(' ', target_keys, generated_values->'DB_PASSWORD'->'length') "
                "FROM access_requests WHERE type = 'patch'"),
            u"[\"DB_PASSWORD\"] 32"_s);
        clickOn(page, u"undo"_s);
        sendAndExecute(fixture.dialog<console::UndoDialog>());
        const QStringList history = textsIn(page->panel(), u"text"_s);
        QCOMPARE(history.size(), 3);
        QVERIFY(history[0].endsWith(u" undid a change of “DB_PASSWORD”."_s));
        QVERIFY(history[1].endsWith(u" changed “DB_PASSWORD”. Undone just now."_s));
    }

    void changeAndReadOpenTheFormForThisSecret()
    {
        ConsoleFixture fixture;
        const test::PlayedVault vault = shopIn(fixture);
        fixture.signIn(u"developer"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
        // Without known keys, the user names the one to rotate in the form.
        for (const QString &button : {u"change"_s, u"read"_s, u"rotate"_s}) {
            clickOn(page, button);
            auto *form = fixture.dialog<console::SubmitRequestDialog>();
            QCOMPARE(ConsoleFixture::child<QLineEdit>(form, u"secret"_s)->text(), database);
            QCOMPARE(ConsoleFixture::child<QLabel>(form, u"place"_s)->text(),
                     u"vault · eu-1 · kv"_s);
            QCOMPARE(ConsoleFixture::child<QPlainTextEdit>(form, u"names"_s)->isVisible(),
                     button == u"read"_s);
            QCOMPARE(form->keys().generated().size(), button == u"rotate"_s ? 1 : 0);
            form->reject();
        }
    }

    void aDueDateAndAChangeOutsideAreSetShownAndFiltered()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        fixture.signIn(u"admin"_s);
        console::TablePage *page = openSecret(fixture, vault.argumentOf(database));
        const auto edit = [&](const std::function<void(QWidget *)> &change) {
            clickOn(page, u"editWatch"_s);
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
        QVERIFY2(factIn(page, u"Due"_s).startsWith(u"Overdue since Fri 2020-05-01 00:00"_s),
                 qPrintable(factIn(page, u"Due"_s)));
        edit([](QWidget *form) {
            ConsoleFixture::child<QCheckBox>(form, u"outside_changes"_s)->click();
        });
        QCOMPARE(factIn(page, u"Changes outside"_s), u"Ignored"_s);
        QCOMPARE(fixture.broker.count(
                     "audit_events WHERE action IN ('secret.due.set', 'secret.watch.set')"),
                 2);

        fixture.broker.sql(
            "UPDATE secrets SET changed_outside_at = now() WHERE secret_ref = 'mail/relay'");
        auto *list = fixture.page<console::ObjectPage>(u"secrets"_s);
        choose(list, u"status"_s, u"due in 30 days"_s);
        QTRY_COMPARE(textsIn(list->panel(), u"ref"_s), QStringList{database});
        QVERIFY(textsIn(list->panel(), u"status"_s).first().endsWith(u" days overdue"_s));
        choose(list, u"status"_s, u"changed outside"_s);
        QTRY_COMPARE(textsIn(list->panel(), u"outside"_s), QStringList{u"just now"_s});

        openSecret(fixture, vault.argumentOf(database));
        edit([](QWidget *form) { choose(form, u"never_due"_s, u"Never"_s); });
        QCOMPARE(factIn(page, u"Due"_s), u"Never due."_s);
        edit([](QWidget *form) {
            choose(form, u"never_due"_s, u"By its store or its environment"_s);
        });
        QCOMPARE(factIn(page, u"Due"_s), QString());
    }

    void jobsAndAuditEventsLeadToTheirSecret()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        vault.execute(database, R"({"key_values":{"DB_USER":"v"}})");
        fixture.signIn(u"admin"_s);
        for (const auto &[id, row] :
             {std::pair(u"jobs"_s, u"change"_s), std::pair(u"audit"_s, u"Ask agent for keys"_s)}) {
            openSecret(fixture, vault.argumentOf(u"mail/relay"_s));
            auto *list = fixture.page<console::ObjectPage>(id);
            test::typeInto(list, u"quickFilter"_s, database + u' ' + row);
            QTRY_COMPARE(list->panel().filter().rowCount(), 1);
            list->panel().enterList();
            clickOn(list, u"showSecret"_s);
            QTRY_COMPARE(keysOn(shownPage(fixture)), u"DB_PASSWORD, DB_USER"_s);
        }
    }

    void anOlderServerStillListsAndSearches()
    {
        test::ProxiedFixture fixture;
        shopIn(fixture);
        fixture.proxy.spoil("GET /api/v1/openapi.json",
                            {.body = R"({"info":{"version":"0.3.0"}})"});
        fixture.proxy.spoil(
            "GET /api/v1/secrets?search=shop&with_keys",
            {.status = 400,
             .body =
                 R"({"error":"invalid_query","message":"No.","errors":[{"pointer":"with_keys","detail":"No."}]})"});
        for (const char *call :
             {"GET /api/v1/secrets/", "POST /api/v1/secrets/", "GET /api/v1/stores"})
            fixture.proxy.spoil(
                call, {.status = 404, .body = R"({"error":"not_found","message":"No."})"});
        fixture.signIn(u"admin"_s);
        auto *list = fixture.page<console::ObjectPage>(u"secrets"_s);
        test::typeInto(list, u"quickFilter"_s, u"shop"_s);
        QTRY_COMPARE(textsIn(list->panel(), u"ref"_s), QStringList{database});
        list->panel().enterList();
        clickOn(list, u"showSecret"_s);
        QTRY_VERIFY(list->notice().contains(u"too old for the keys and the history"_s));
        QCOMPARE(shownPage(fixture), list);
        QTRY_COMPARE(list->panel().view().currentSourceRow(), 0);
        auto *stores = fixture.page<console::ObjectPage>(u"stores"_s);
        QTRY_VERIFY(ConsoleFixture::child<console::Banner>(stores, u"tooOld"_s)
                        ->text()
                        .contains(u"too old for the list of stores"_s));
    }
};

QTEST_MAIN(TestSecretPage)
#include "tst_secret_page.moc"
