// What a request does to the keys of its secret: in its form, its details and the approve dialog.
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/requests/submit/undo_dialog.h"
#include "console/widgets/banner.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/settle.h"

#include <QAbstractItemView>
#include <QPlainTextEdit>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;
using test::factIn;

namespace {

const QString database = u"shop/db"_s;
const QString misspelt = u"DB_PASWORD: new, one letter away from “DB_PASSWORD”"_s;

/// The server knows the secret, but not its keys.
test::PlayedVault shopIn(ConsoleFixture &fixture)
{
    test::PlayedVault vault(fixture.broker);
    vault.write(database, {u"DB_PASSWORD"_s, u"DB_URL"_s, u"DB_USER"_s, u"OLD"_s});
    vault.discover();
    return vault;
}

console::SubmitRequestDialog *formIn(ConsoleFixture &fixture, api::RequestType type)
{
    auto *form =
        new console::SubmitRequestDialog(fixture.session(), fixture.store(), &fixture.window());
    form->startWith(api::AccessRequest{.type = type,
                                       .justification = u"OPS-822"_s,
                                       .targetProviderType = u"vault"_s,
                                       .targetSecretRef = database});
    form->open();
    // Deletes the rows that `startWith` has replaced.
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    return form;
}

/// Returns e.g. `DB_URL Keep` for each row of a change.
QStringList rowsOfKeys(const QWidget *form)
{
    QStringList rows;
    for (const auto *row : form->findChildren<console::KeyRow *>()) {
        if (!row->isHidden())
            rows.append(row->name() + u' ' + row->findChild<QComboBox *>()->currentText());
    }
    return rows;
}

/// Plays the agent until the form has the keys.
bool offersKeys(QWidget *form, test::PlayedVault &vault)
{
    return ConsoleFixture::waitFor([&] {
               return factIn(form, u"Key check"_s).contains(u"Waiting for an agent to look"_s);
           }) &&
           vault.work() == 1 &&
           ConsoleFixture::waitFor([&] { return rowsOfKeys(form).size() == 4; });
}

QString warningsIn(QWidget *form)
{
    const auto *banner = ConsoleFixture::child<console::Banner>(form, u"keyWarnings"_s);
    return banner->isVisible() ? banner->text() : QString();
}

} // namespace

class TestShownKeys : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void approverSeesMisspelledKeyWarningOnceKeyCheckFinishes()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        vault.submit(database,
                     R"({"key_values":{"DB_PASWORD":"v","DB_USER":"v","OLD":{"remove":true}}})");
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        QTRY_VERIFY(factIn(inbox, u"Key check"_s).contains(u"not known yet"_s));
        QCOMPARE(test::cardIn(inbox), u"OLD, remove\nDB_PASWORD\nDB_USER"_s);
        clickOn(inbox, u"approve"_s);
        auto *dialog = fixture.dialog<console::DecisionDialog>();
        test::settle(fixture.session());
        QCOMPARE(test::cardIn(dialog), test::cardIn(inbox));
        // Neither view may depend on an event.
        const QSignalBlocker noEvents(fixture.session());
        QCOMPARE(vault.work(), 1);
        for (QWidget *view : std::initializer_list<QWidget *>{dialog, inbox}) {
            QVERIFY(ConsoleFixture::waitFor(
                [&] { return test::cardIn(view).startsWith(u"DB_PASWORD, new, one letter"_s); }));
            QVERIFY(test::cardIn(view).endsWith(u"\nOLD, removed\nDB_USER, replaced"_s));
            QVERIFY(ConsoleFixture::child<console::Banner>(view, u"warnings"_s)
                        ->text()
                        .contains(view == dialog ? u"has no key “DB_PASWORD”"_s
                                                 : u"Check the spelling"_s));
        }
    }

    void autoApprovedUndoOverwritesNewerChangeAfterWarning()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        api::AccessRequest change;
        change.id = QUuid(vault.execute(database, R"({"key_values":{"DB_USER":"v"}})"));
        vault.execute(database, R"({"key_values":{"DB_USER":"w"}})");
        fixture.broker.sql("UPDATE workflow_definitions SET min_approvers = 0");
        fixture.signIn(u"developer"_s);
        console::UndoDialog dialog(fixture.session(), change,
                                   console::UndoDialog::Start::FromChange);
        dialog.show();
        const auto *warnings = ConsoleFixture::child<console::Banner>(&dialog, u"warnings"_s);
        QTRY_VERIFY(warnings->text().contains(u"changed"_s));
        ConsoleFixture::child<QPlainTextEdit>(&dialog, u"justification"_s)->setPlainText(u"x"_s);
        clickOn(&dialog, u"send"_s);
        QTRY_COMPARE(fixture.broker.count("access_requests WHERE overwrite_newer"), 1);
    }

    void executedChangeShowsKeyResultsAndLinksToUndo()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        const QString change =
            vault.execute(database, R"({"key_values":{"DB_USER":"v","PORT":"v"}})");
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        page->open(change);
        QTRY_COMPARE(test::cardIn(page), u"DB_USER, replaced\nPORT, new"_s);
        QCOMPARE(factIn(page, u"Key check"_s), u"3 keys unchanged."_s);
        const auto *link = ConsoleFixture::child<QPushButton>(page, u"itsUndo"_s);
        QVERIFY(!link->isVisible());

        const QString undo = fixture.broker
                                 .post(u"/api/v1/requests/%1/undo"_s.arg(change), u"developer"_s,
                                       R"({"justification":"x"})")
                                 .object()
                                 .value(u"id")
                                 .toString();
        page->open(undo);
        QTRY_COMPARE(test::cardIn(page), u"PORT, removed\nDB_USER, restored"_s);
        QCOMPARE(factIn(page, u"Undo"_s), u"Back to version 1"_s);
        page->open(change);
        QTRY_COMPARE(core::toText(page->detail().request().id), change);
        link = ConsoleFixture::child<QPushButton>(page, u"itsUndo"_s);
        fixture.broker.approve(undo);
        QCOMPARE(vault.work(), 1);
        QVERIFY(ConsoleFixture::waitFor([&] { return link->isVisible(); }));
        QTRY_VERIFY(page->detail().outcome().contains(u"Undone on"_s));
        QCOMPARE(console::statusOf(page->detail().request()).text, u"undone"_s);
        clickOn(page, u"itsUndo"_s);
        QCOMPARE(core::toText(page->detail().shownId()), undo);
    }

    void secretNameLinksToSecretPage()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        vault.submit(database, R"({"target_keys":["DB_URL"]})");
        fixture.signIn(u"developer"_s);
        for (const bool byKey : {true, false}) {
            auto *page = fixture.allRequests();
            QTRY_VERIFY(page->detail().request().maySeeSecret.value_or(false));
            test::settle(fixture.session());
            if (byKey)
                QTest::keyClick(&page->panel().view(), Qt::Key_S);
            for (const auto *text : page->findChildren<console::TextBlock *>()) {
                if (!byKey && text->accessibleName() == u"Request"_s) {
                    QTextCursor end(text->document());
                    end.movePosition(QTextCursor::End);
                    QTest::mouseClick(text->viewport(), Qt::LeftButton, {},
                                      text->cursorRect(end).center() - QPoint(12, 0));
                }
            }
            QCOMPARE(fixture.window().currentPage()->info().id, u"secrets"_s);
            QTRY_COMPARE(factIn(fixture.window().currentPage(), u"Secret"_s), database);
        }
    }

    void requestFormSuggestsKeysAndWarnsAboutUnknownNames()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        fixture.signIn(u"developer"_s);
        auto *form = formIn(fixture, api::RequestType::Patch);
        QVERIFY(offersKeys(form, vault));
        clickOn(form, u"addKey"_s);
        auto *key = qobject_cast<QLineEdit *>(form->focusWidget());
        key->setText(u"DB_PASWORD"_s);
        QTRY_VERIFY(warningsIn(form).endsWith(misspelt));
        QVERIFY(test::effectIn(form).startsWith(u"Adds 1 key."_s));

        key->clear();
        form->activateWindow();
        key->setFocus();
        QTRY_VERIFY(key->hasFocus());
        QTest::keyClicks(key, u"pass"_s);
        QTRY_VERIFY(QApplication::activePopupWidget());
        QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Down);
        QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Return);
        QCOMPARE(key->text(), u"DB_PASSWORD"_s);
        QTRY_VERIFY(test::effectIn(form).startsWith(u"Replaces 1 key."_s));
        QTRY_COMPARE(warningsIn(form), QString());
        // No second row says that the key stays.
        QTest::keyClick(key, Qt::Key_Tab);
        QTRY_COMPARE(rowsOfKeys(form).filter(u"DB_PASSWORD"_s),
                     QStringList{u"DB_PASSWORD Enter"_s});

        // The keys of one secret say nothing about another.
        test::typeInto(form, u"secret"_s, u"shop/other"_s);
        QTRY_VERIFY(warningsIn(form).startsWith(u"No agent has reported this secret."_s));
        QCOMPARE(rowsOfKeys(form), QStringList{u"DB_PASSWORD Enter"_s});
    }

    void keysAreChosenFromAList()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        fixture.signIn(u"developer"_s);
        auto *form = formIn(fixture, api::RequestType::Read);
        QVERIFY(offersKeys(form, vault));
        auto *names = ConsoleFixture::child<QPlainTextEdit>(form, u"names"_s);
        QVERIFY(!names->isVisible() && test::effectIn(form).startsWith(u"Reads all keys."_s));
        clickOn(form, u"otherKey"_s);
        QTest::keyClicks(form->focusWidget(), u"NOPE"_s);
        QTRY_VERIFY(warningsIn(form).endsWith(u"NOPE: not in the secret"_s));
        ConsoleFixture::click(ConsoleFixture::child<QCheckBox>(form, u"read-DB_URL"_s));
        QTRY_VERIFY(test::effectIn(form).startsWith(u"Reads 2 keys."_s));
        // A tick that loses its row must not become a read of all keys.
        names->clear();
        test::typeInto(form, u"secret"_s, u"shop/other"_s);
        QTRY_COMPARE(names->toPlainText(), u"DB_URL"_s);
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form);
        QCOMPARE(fixture.broker.value("SELECT target_keys FROM access_requests"),
                 u"[\"DB_URL\"]"_s);
    }

    void formListsKnownKeysAndOmitsUnchangedOnesFromRequest()
    {
        test::ProxiedFixture fixture;
        fixture.broker.sql(R"(INSERT INTO projects (name) VALUES ('shop');
            INSERT INTO environments (project_id, name, type) SELECT id, 'prod', 'prod' FROM projects;
            INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
            SELECT id, 'vault', 'shop/' FROM environments)");
        test::PlayedVault vault = shopIn(fixture);
        vault.execute(database, R"({"key_values":{"DB_USER":"v"}})");
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        QTRY_COMPARE(page->findChildren<QCheckBox *>().size(), 4);
        clickOn(page, u"change"_s);
        auto *form = fixture.dialog<console::SubmitRequestDialog>();
        QCOMPARE(form->windowTitle(), u"Change shop/db"_s);
        QCOMPARE(rowsOfKeys(form).filter(u" Keep"_s).size(), 4);
        QVERIFY(!form->keys().values());
        const auto choose = [form](const QString &key, const QString &kind) {
            console::KeyRow *row = &form->keys().rowOf(key);
            row->findChild<QComboBox *>()->setCurrentText(kind);
            return row;
        };
        test::typeInto(choose(u"DB_PASSWORD"_s, u"Enter"_s), u"value"_s, u" tülip "_s);
        test::typeInto(choose(u"DB_USER"_s, u"Enter"_s), u"value"_s, u"canary"_s);
        QCOMPARE(ConsoleFixture::child<QLabel>(choose(u"DB_USER"_s, u"Keep"_s), u"remark"_s)
                     ->text()
                     .left(4),
                 u"set "_s);
        choose(u"DB_URL"_s, u"Random"_s);
        choose(u"OLD"_s, u"Remove"_s);
        QTRY_VERIFY(test::effectIn(form).startsWith(u"Replaces 2 keys and removes 1 key. This"_s));
        ConsoleFixture::child<QPlainTextEdit>(form, u"justification"_s)->setPlainText(u"OPS-822"_s);
        clickOn(form, u"send"_s);
        clickOn(fixture.dialog<QDialog>(u"valueQuestion"_s), u"send"_s);
        test::waitUntilClosed(form);
        const QByteArray sent = fixture.proxy.submissions().back().body;
        QCOMPARE(QJsonDocument::fromJson(sent)[u"key_values"][u"DB_PASSWORD"], u" tülip "_s);
        QVERIFY(!sent.contains("DB_USER") && !sent.contains("canary"));
    }

    void keyEditorWipesHiddenValueAndKeepsSpaceInKeyName()
    {
        using Kind = console::KeyRow::Kind;
        console::KeyValueEditor keys;
        keys.offerKeys({{.name = u"A "_s}});
        console::KeyRow &row = keys.rowOf(u"A "_s);
        row.become(Kind::Value);
        test::typeInto(&row, u"value"_s, u"canary"_s);
        row.become(Kind::Unchanged);
        keys.forget();
        row.become(Kind::Value);
        QCOMPARE(keys.keysWithoutValue(), QStringList{u"A "_s});
    }

    void requestWithDueDateIsSubmittedEvenIfPreviewFails()
    {
        test::ProxiedFixture fixture;
        shopIn(fixture);
        const QByteArray preview = "POST /api/v1/requests/preview";
        fixture.proxy.spoil(preview,
                            {.status = 404, .body = R"({"error":"not_found","message":"No."})"});
        fixture.signIn(u"developer"_s);
        auto *form = formIn(fixture, api::RequestType::Patch);
        test::typeInto(form, u"key"_s, u"DB_URL"_s);
        test::typeInto(form, u"value"_s, u"canary"_s);
        QTRY_VERIFY(!fixture.proxy.requests(preview).empty());
        test::settle(fixture.session());
        QCOMPARE(form->problem(), QString());
        QVERIFY(!fixture.proxy.requests(preview).back().body.contains("canary"));
        test::typeInto(form, u"due"_s, u"2039-02-30"_s);
        clickOn(form, u"send"_s);
        QVERIFY(ConsoleFixture::child<QLabel>(form, u"fault-due_at"_s)->isVisible());
        test::typeInto(form, u"due"_s, u"2039-02-28"_s);
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form);
        auto *page = fixture.allRequests();
        QTRY_VERIFY(factIn(page, u"Next due"_s).contains(u"2039-02-28 00:00"_s));
    }

    void keysAndSecretLinkAreHiddenWithoutListPermission()
    {
        test::ProxiedFixture fixture;
        test::PlayedVault vault = shopIn(fixture);
        fixture.addRole(u"blind"_s, R"(["secret.request"])");
        fixture.broker.addUser(u"bo"_s, {u"blind"_s});
        fixture.signIn(u"bo"_s);
        QCOMPARE(fixture.window().currentPage()->info().id, u"inbox"_s);
        auto *form = formIn(fixture, api::RequestType::Read);
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form);
        vault.work();
        auto *page = fixture.allRequests();
        QTRY_VERIFY(page->detail().request().maySeeSecret.has_value());
        QTest::keyClick(&page->panel().view(), Qt::Key_S);
        QCOMPARE(fixture.window().currentPage(), page);
        QCOMPARE(factIn(page, u"Key check"_s), QString());
    }
};

QTEST_MAIN(TestShownKeys)
#include "tst_shown_keys.moc"
