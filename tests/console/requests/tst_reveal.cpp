// Revealed values: shown once, hidden by default and wiped afterwards.
#include "console/app/command_palette.h"
#include "console/forms/confirm_dialog.h"
#include "console/requests/decide/confirm_removal_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/reveal/reveal_dialog.h"
#include "console/style/time_text.h"
#include "console/widgets/banner.h"
#include "console/widgets/secret_clipboard.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/seeded_data.h"
#include "tests/console/support/settle.h"
#include "tests/support/broker/database_user.h"

#include <QClipboard>
#include <QFile>
#include <QFileDialog>
#include <QMimeData>
#include <QPushButton>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::RevealDialog;
using test::ConsoleFixture;

namespace {

/// Returns a read request of `developer` that an agent has answered with these values.
QString readableRequest(ConsoleFixture &fixture, const std::map<QString, QByteArray> &values)
{
    const QString id = fixture.broker.submitRead();
    const test::BrokerFixture::BenchAgent agent = fixture.broker.mintAgent();
    fixture.broker.approve(id);
    test::completeRead(fixture.broker, agent, id, values);
    return id;
}

RevealDialog *openDialog(ConsoleFixture &fixture, const QString &id)
{
    fixture.signIn(u"developer"_s);
    auto *page = fixture.allRequests();
    page->open(id);
    auto *reveal = ConsoleFixture::child<QPushButton>(page, u"reveal"_s);
    if (!ConsoleFixture::waitFor([&] { return reveal->isVisible() && reveal->isEnabled(); }))
        qFatal("nothing can be revealed");
    ConsoleFixture::click(reveal);
    return fixture.dialog<RevealDialog>();
}

QPushButton *buttonOf(RevealDialog *dialog, const QString &key)
{
    QPushButton *button = nullptr;
    ConsoleFixture::waitFor([&] {
        button = dialog->findChild<QPushButton *>(u"reveal-"_s + key);
        return button && button->isVisible();
    });
    return button;
}

console::SecretReveal &secretIn(RevealDialog *dialog, const QString &key = u"A"_s)
{
    return *ConsoleFixture::child<console::SecretReveal>(dialog, u"secret-"_s + key);
}

QByteArray valueIn(RevealDialog *dialog, const QString &key = u"A"_s)
{
    const std::string_view bytes = secretIn(dialog, key).lines().value().view();
    return {bytes.data(), static_cast<qsizetype>(bytes.size())};
}

void savePicture(QWidget &window, const QString &name)
{
    test::settle();
    if (const QString folder = qEnvironmentVariable("SB_TEST_PICTURES"); !folder.isEmpty())
        QVERIFY(window.grab().save(u"%1/%2.png"_s.arg(folder, name)));
}

} // namespace

class TestReveal : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void revealDialogWarnsThatValuesMayBeOutdated()
    {
        ConsoleFixture fixture;
        api::AccessRequest request;
        request.id = QUuid(readableRequest(fixture, {{u"A"_s, "a"}}));
        request.warnings = QStringList{u"read_before_change"_s, u"changed_after_read"_s};
        fixture.signIn(u"developer"_s);
        RevealDialog dialog(fixture.session(), request);
        QVERIFY(ConsoleFixture::child<console::Banner>(&dialog, u"warnings"_s)
                    ->text()
                    .contains(u"had not been written yet"_s));
        QVERIFY(ConsoleFixture::child<console::Banner>(&dialog, u"warnings"_s)
                    ->text()
                    .contains(u"may be outdated"_s));
    }

    void oneClickShowsEachValueOnce()
    {
        ConsoleFixture fixture;
        // The last one stays, so that the window can be opened again.
        const QString id =
            readableRequest(fixture, {{u"A"_s, "value of A"}, {u"B"_s, "b"}, {u"C"_s, "c"}});
        RevealDialog *dialog = openDialog(fixture, id);
        QPushButton *first = buttonOf(dialog, u"A"_s);
        ConsoleFixture::click(first);
        QVERIFY(ConsoleFixture::waitFor([&] { return valueIn(dialog) == "value of A"; }));
        QVERIFY(secretIn(dialog).lines().isShown());
        QCOMPARE(first->text(), u"Hide"_s);
        // The first value stays open.
        ConsoleFixture::click(buttonOf(dialog, u"B"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return valueIn(dialog, u"B"_s) == "b"; }));
        QVERIFY(secretIn(dialog).lines().isShown() && secretIn(dialog, u"B"_s).lines().isShown());
        // Otherwise, closing the window would lose them.
        for (const QString &key : {u"A"_s, u"B"_s})
            ConsoleFixture::child<QPushButton>(&secretIn(dialog, key), u"copy"_s)->click();
        const QPointer<RevealDialog> open = dialog;
        dialog->reject();
        QVERIFY(!open || valueIn(dialog).isEmpty());
        QVERIFY(ConsoleFixture::waitFor([&] { return open.isNull(); }));
        auto *page = fixture.allRequests();
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(page, u"reveal"_s));
        dialog = fixture.dialog<RevealDialog>();
        QVERIFY(ConsoleFixture::waitFor([&] {
            const auto *again = dialog->findChild<QPushButton *>(u"reveal-A"_s);
            return again && !again->isVisible();
        }));
    }

    void copyAndSaveDoNotDisplayValue()
    {
        ConsoleFixture fixture;
        const QString longKey = u"REPLICA_PASSWORD"_s;
        RevealDialog *dialog = openDialog(
            fixture,
            readableRequest(fixture,
                            {{u"A"_s, "shop"}, {u"B"_s, "b"}, {longKey, QByteArray(150, 'c')}}));
        QVERIFY(buttonOf(dialog, u"A"_s));
        test::settle(fixture.session());
        const QSize size = dialog->size();
        console::SecretClipboard::ofProgram().copy(
            core::SecretBytes::copyOf(std::string_view("other")));
        test::clickOn(&secretIn(dialog), u"copy"_s);
        QVERIFY(QGuiApplication::clipboard()->text() != u"other"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [] { return QGuiApplication::clipboard()->text() == u"shop"_s; }));
        QVERIFY(!secretIn(dialog).lines().isShown());
        const QString status = ConsoleFixture::child<QLabel>(dialog, u"status"_s)->text();
        QVERIFY2(status.contains(u"clipboard will be cleared in"_s) &&
                     status.contains(u"Values will be cleared in"_s),
                 qPrintable(status));
        test::settle(fixture.session());
        QCOMPARE(dialog->size(), size);

        ConsoleFixture::click(buttonOf(dialog, u"A"_s));
        ConsoleFixture::click(buttonOf(dialog, longKey));
        test::settle(fixture.session());
        const auto isBelow = [dialog](const QString &key) {
            return secretIn(dialog, key).lines().y() > buttonOf(dialog, key)->geometry().bottom();
        };
        QCOMPARE(console::isDark(secretIn(dialog).lines().palette()),
                 console::isDark(console::currentPalette()));
        QVERIFY(isBelow(longKey) && !isBelow(u"A"_s));

        test::clickOn(&secretIn(dialog, u"B"_s), u"save"_s);
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"b"_s));
        Q_EMIT fixture.dialog<QFileDialog>()->fileSelected(file.fileName());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), "b"_ba);
        QVERIFY(!secretIn(dialog, u"B"_s).lines().isShown());
    }

    void valueIsWipedWhenItExpires()
    {
        ConsoleFixture fixture;
        RevealDialog *dialog = openDialog(fixture, readableRequest(fixture, {{u"A"_s, "a"}}));
        ConsoleFixture::click(buttonOf(dialog, u"A"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return valueIn(dialog) == "a"; }));
        const core::Timestamp now = console::currentTime();
        QVERIFY(ConsoleFixture::waitFor([&] {
            // Each answer of the server sets the clock again.
            console::setServerTime(now.plusSeconds(3'700));
            return valueIn(dialog).isEmpty();
        }));
        console::setServerTime(now);
    }

    void timedAccessAllowsRepeatRevealsUntilEnded()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("UPDATE workflow_definitions SET max_access_seconds = 14400");
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        const auto press = [](QWidget *parent, const QString &name) {
            auto *button = ConsoleFixture::child<QPushButton>(parent, name);
            QVERIFY(ConsoleFixture::waitFor(
                [&] { return button->isVisible() && button->isEnabled(); }));
            ConsoleFixture::click(button);
        };
        const auto says = [page](const QString &words) {
            return ConsoleFixture::waitFor(
                [&] { return test::factIn(page, u"Access"_s).contains(words); });
        };
        const auto newest = [&] {
            return fixture.broker.value(
                "SELECT id FROM access_requests ORDER BY created_at DESC LIMIT 1");
        };
        page->open(u"new"_s);
        auto *form = fixture.dialog<console::SubmitRequestDialog>();
        form->startWith(api::AccessRequest{.type = api::RequestType::Read,
                                           .justification = u"migration"_s,
                                           .targetProviderType = u"file"_s,
                                           .targetSecretRef = u"app/db"_s,
                                           .accessSeconds = 7200});
        press(form, u"send"_s);
        QVERIFY(says(u"Access for 2 hours, starting at the first reveal."_s));
        const auto agent = fixture.broker.mintAgent();
        fixture.broker.approve(newest());
        test::completeRead(fixture.broker, agent, newest(), {{u"A"_s, "old"}});
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/wraps/%2/consume"_s.arg(
                               newest(), fixture.broker.value("SELECT id FROM secret_wraps")),
                           u"developer"_s)
                     .status,
                 200);
        QVERIFY(says(u"Ends in "_s));
        const auto *reveal = ConsoleFixture::child<QPushButton>(page, u"reveal"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return reveal->text() == u"&Reveal again"_s; }));
        press(page, u"reveal"_s);
        QVERIFY(says(u"Repeat reveal"_s));
        test::completeRead(fixture.broker, agent, newest(), {{u"A"_s, "new"}});
        auto *dialog = fixture.dialog<RevealDialog>();
        ConsoleFixture::click(buttonOf(dialog, u"A"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return valueIn(dialog) == "new"; }));
        ConsoleFixture::child<QPushButton>(&secretIn(dialog), u"copy"_s)->click();
        dialog->reject();
        press(page, u"endAccess"_s);
        press(fixture.dialog<console::ConfirmDialog>(), u"send"_s);
        QVERIFY(says(u". Ended."_s));
        QVERIFY(!reveal->isVisible());
    }

    void databaseUserCanBeRequestedAndAppearsInRequestDetails()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("UPDATE workflow_definitions SET max_access_seconds = 14400");
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        page->open(u"new"_s);
        auto *form = fixture.dialog<console::SubmitRequestDialog>();
        form->startWith(api::AccessRequest{.justification = u"OPS-123"_s,
                                           .targetProviderType = u"vault-db"_s,
                                           .targetSecretRef = u"shop-read"_s});
        auto *send = ConsoleFixture::child<QPushButton>(form, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return send->isEnabled(); }));
        ConsoleFixture::click(send);
        QTRY_COMPARE(fixture.broker.count("access_requests WHERE access_seconds = 3600"), 1);
        test::leaveUnremovedUser(fixture.broker);
        QTRY_VERIFY(test::factIn(page, u"Database user"_s).contains(u"dora-x4k2m9qa"));
        QTRY_COMPARE(test::factIn(page, u"Access"_s),
                     u"A database user for 1 hour, starting at approval."_s);
        QVERIFY(!ConsoleFixture::child<QPushButton>(page, u"confirmRemoval"_s)->isVisible());
        savePicture(*page->window(), u"console-database-user"_s);
    }

    void adminCanFindDatabaseUserAndConfirmItWasRemoved()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("UPDATE workflow_definitions SET max_access_seconds = 14400");
        QCOMPARE(
            fixture.broker
                .post(
                    u"/api/v1/requests/read"_s, u"developer"_s,
                    R"({"target_provider_type":"vault-db","target_secret_ref":"shop-read","justification":"OPS-123","access_seconds":3600})")
                .status,
            201);
        test::leaveUnremovedUser(fixture.broker);
        test::addFailedRemovals(fixture.broker, 6);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.allRequests();
        test::triggerMenu(fixture.window(), u"&Search…"_s);
        auto *palette = fixture.dialog<console::CommandPalette>();
        test::typeInto(palette, u"words"_s, u"dora-x4k2m9qa"_s);
        QTRY_COMPARE(ConsoleFixture::child<QListWidget>(palette, u"commands"_s)->count(), 1);
        QTest::keyClick(ConsoleFixture::child<QLineEdit>(palette, u"words"_s), Qt::Key_Return);
        // The details load again once the list has the request's row.
        QTRY_COMPARE(page->panel().filter().rowCount(), 1);
        test::settle();
        QTRY_COMPARE(test::factIn(page, u"Other users"_s), u"4 more users: 4 not removed."_s);
        savePicture(*page->window(), u"console-unremoved-users"_s);

        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(page, u"confirmRemoval"_s));
        auto *dialog = fixture.dialog<console::ConfirmRemovalDialog>();
        auto *users = ConsoleFixture::child<QListWidget>(dialog, u"users"_s);
        for (int row = 0; row < users->count(); ++row)
            QCOMPARE(users->item(row)->checkState(), Qt::Unchecked);
        ConsoleFixture::click(ConsoleFixture::child<QAbstractButton>(dialog, u"selectAll"_s));
        users->item(1)->setCheckState(Qt::Unchecked);
        ConsoleFixture::child<QPlainTextEdit>(dialog, u"reason"_s)
            ->setPlainText(u"Dropped by hand"_s);
        savePicture(*dialog, u"console-confirm-removal"_s);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"send"_s));
        QTRY_COMPARE(test::factIn(page, u"Other users"_s), u"4 more users: 4 removed."_s);
        QCOMPARE(
            fixture.broker.value(
                "SELECT string_agg(username, ',') FROM database_users WHERE confirmed_by IS NULL"),
            u"dora-copy-1"_s);
        savePicture(*page->window(), u"console-confirmed-users"_s);
    }

    void theSearchForADatabaseUserStopsAfterAFewPages()
    {
        ConsoleFixture fixture;
        // These match on the server only, and fill more pages than the search reads.
        for (int request = 0; request < 25; ++request)
            fixture.broker.submitRead(R"(["ORDINARY_KEY_NAME"])");
        fixture.signIn(u"admin"_s);
        test::triggerMenu(fixture.window(), u"&Search…"_s);
        auto *palette = fixture.dialog<console::CommandPalette>();
        test::typeInto(palette, u"words"_s, u"ORDINARY_KEY_NAME"_s);
        QTRY_COMPARE(ConsoleFixture::child<QLabel>(palette, u"nothing"_s)->text(),
                     u"No results. To search older requests, use sbctl request list --search."_s);
    }

    void searchFindsAnyRequestByItsShortId()
    {
        ConsoleFixture fixture;
        const QString listed = fixture.broker.submitRead().left(8);
        fixture.signIn(u"admin"_s);
        test::triggerMenu(fixture.window(), u"&Search…"_s);
        auto *palette = fixture.dialog<console::CommandPalette>();
        auto *words = ConsoleFixture::child<QLineEdit>(palette, u"words"_s);
        const auto *results = ConsoleFixture::child<QListWidget>(palette, u"commands"_s);
        const auto findsOnce = [&](const QString &id) {
            words->clear();
            QTest::keyClicks(words, id);
            return ConsoleFixture::waitFor(
                [&] { return results->count() == 1 && results->item(0)->text().contains(id); });
        };
        QVERIFY(findsOnce(listed));
        // The palette fetches the newest requests only once, so it has never seen this one.
        QVERIFY(findsOnce(fixture.broker.submitRead().left(8)));
    }

    void requestShowsRevealDeadline()
    {
        ConsoleFixture fixture;
        const QString id = readableRequest(fixture, {{u"A"_s, "a"}});
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        page->open(id);
        const auto says = [page](const QString &words) {
            return ConsoleFixture::waitFor(
                [&] { return page->detail().outcome().contains(words); });
        };
        QVERIFY(says(u"reveal each value once, until "_s));
        const auto *again = ConsoleFixture::child<QPushButton>(page, u"again"_s);
        QVERIFY(!again->isVisible());
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/wraps/%2/consume"_s.arg(
                               id, fixture.broker.value("SELECT id FROM secret_wraps")),
                           u"developer"_s)
                     .status,
                 200);
        page->detail().refresh();
        QVERIFY(says(u"All values have been revealed."_s));
        QVERIFY(again->isVisible());
        QVERIFY(!ConsoleFixture::child<QPushButton>(page, u"reveal"_s)->isVisible());
    }

    void allValuesAreRevealedWithOneCall()
    {
        ConsoleFixture fixture;
        RevealDialog *dialog =
            openDialog(fixture, readableRequest(fixture, {{u"A"_s, "a"}, {u"B"_s, "b"}}));
        QVERIFY(buttonOf(dialog, u"A"_s));
        auto *all = ConsoleFixture::child<QPushButton>(dialog, u"revealAll"_s);
        ConsoleFixture::click(all);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return valueIn(dialog) == "a" && valueIn(dialog, u"B"_s) == "b"; }));
        QVERIFY(!all->isVisible());
        QCOMPARE(fixture.broker.value("SELECT count(DISTINCT call_uuid) FROM audit_events WHERE "
                                      "action = 'wrap.retrieve'"),
                 u"1"_s);
    }

    void escapeHidesValueButKeepsDialogOpenUntilCopied()
    {
        ConsoleFixture fixture;
        RevealDialog *dialog = openDialog(fixture, readableRequest(fixture, {{u"A"_s, "a"}}));
        ConsoleFixture::click(buttonOf(dialog, u"A"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return secretIn(dialog).lines().isShown(); }));
        QTest::keyClick(dialog, Qt::Key_Escape);
        QVERIFY(dialog->isVisible() && !secretIn(dialog).lines().isShown());
        QCOMPARE(dialog->problem(), QString());
        QTest::keyClick(dialog, Qt::Key_Escape);
        QTest::keyClick(dialog, Qt::Key_Escape);
        dialog->close();
        QVERIFY(dialog->isVisible());
        QVERIFY2(dialog->problem().contains(u"not copied or saved “A”"_s),
                 qPrintable(dialog->problem()));
        QCOMPARE(valueIn(dialog), "a"_ba);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(&secretIn(dialog), u"copy"_s));
        QCOMPARE(dialog->problem(), QString());
        QTest::keyClick(dialog, Qt::Key_Escape);
        QVERIFY(!dialog->isVisible());
    }

    void staleUpdateDoesNotMakeConsumedValueAvailable()
    {
        ConsoleFixture fixture;
        api::WrapInfo wrap{.id = QUuid::createUuid(),
                           .keyName = u"A"_s,
                           .consumed = true,
                           .expiresAt = console::currentTime().plusSeconds(600)};
        console::RevealedValue value(fixture.session(), wrap, nullptr);
        wrap.consumed = false;
        value.update(wrap);
        QVERIFY(!value.isAvailable());
    }

    void valueWithByteOrderMarkIsCopiedAndCleared()
    {
        console::SecretClipboard clipboard(std::chrono::milliseconds(50));
        const QByteArray value = "\xef\xbb\xbfs3cret";
        clipboard.copy(core::SecretBytes::copyOf(std::string_view(value.constData(), 9)));
        QCOMPARE(QGuiApplication::clipboard()->text().toUtf8(), value);
        QVERIFY(
            ConsoleFixture::waitFor([] { return QGuiApplication::clipboard()->text().isEmpty(); }));
    }

    void valueAlreadyRevealedElsewhereShowsError()
    {
        ConsoleFixture fixture;
        const QString id = readableRequest(fixture, {{u"A"_s, "a"}});
        RevealDialog *dialog = openDialog(fixture, id);
        QPushButton *button = buttonOf(dialog, u"A"_s);
        const QString wrap = fixture.broker.value("SELECT id FROM secret_wraps");
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/wraps/%2/consume"_s.arg(id, wrap), u"developer"_s)
                     .status,
                 200);
        ConsoleFixture::click(button);
        QVERIFY(ConsoleFixture::waitFor([&] { return !dialog->problem().isEmpty(); }));
        QVERIFY2(dialog->problem().contains(u"already been revealed"_s),
                 qPrintable(dialog->problem()));
        QVERIFY(valueIn(dialog).isEmpty());
    }

    void valueIsHiddenWhenWindowLosesFocus()
    {
        ConsoleFixture fixture;
        RevealDialog *dialog = openDialog(fixture, readableRequest(fixture, {{u"A"_s, "a"}}));
        ConsoleFixture::click(buttonOf(dialog, u"A"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return !valueIn(dialog).isEmpty(); }));
        QVERIFY(secretIn(dialog).lines().isShown());
        QWidget other;
        other.show();
        other.activateWindow();
        QVERIFY(ConsoleFixture::waitFor([&] { return !secretIn(dialog).lines().isShown(); }));
        QCOMPARE(valueIn(dialog), "a"_ba);
    }

    void lockingConsoleWipesRevealedValue()
    {
        ConsoleFixture fixture;
        QPointer<RevealDialog> dialog =
            openDialog(fixture, readableRequest(fixture, {{u"A"_s, "a"}}));
        ConsoleFixture::click(buttonOf(dialog, u"A"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return !valueIn(dialog).isEmpty(); }));
        QVERIFY(QTest::qWaitForWindowActive(dialog, test::deadlineMs));
        QTest::keyClick(dialog->windowHandle(), Qt::Key_L, Qt::ControlModifier);
        QVERIFY(!dialog->isVisible());
        QVERIFY(valueIn(dialog).isEmpty());
        fixture.signIn(u"developer"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog->isVisible(); }));
        QVERIFY2(dialog->problem().contains(u"locked"_s), qPrintable(dialog->problem()));
    }

    void closingWithUnsavedBinaryValueNeedsConfirmation()
    {
        ConsoleFixture fixture;
        // Binary data cannot be shown, only saved.
        RevealDialog *dialog =
            openDialog(fixture, readableRequest(fixture, {{u"A"_s, "a"}, {u"B"_s, "\xff"}}));
        ConsoleFixture::click(buttonOf(dialog, u"B"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return !valueIn(dialog, u"B"_s).isEmpty(); }));
        QTest::keyClick(dialog, Qt::Key_Escape);
        QVERIFY(dialog->isVisible());
        QCOMPARE(valueIn(dialog, u"B"_s), "\xff"_ba);
        QVERIFY(!dialog->problem().isEmpty());
        ConsoleFixture::click(buttonOf(dialog, u"A"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return !valueIn(dialog).isEmpty(); }));
        QVERIFY(dialog->problem().isEmpty());
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(&secretIn(dialog), u"copy"_s));
        dialog->reject();
        QVERIFY(dialog->isVisible());
        // The button of the question discards the value and closes the dialog.
        ConsoleFixture::click(ConsoleFixture::child<console::Banner>(dialog, u"problem"_s)
                                  ->findChild<QPushButton *>());
        QVERIFY(!dialog->isVisible());
        // The copy is meant for another window, so it stays after the dialog has closed. Locking
        // clears it.
        QCOMPARE(QGuiApplication::clipboard()->text(), u"a"_s);
        fixture.session().lock();
        QVERIFY(QGuiApplication::clipboard()->text().isEmpty());
    }

    void savingWipedValueDoesNotOverwriteFile()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"kept"_s);
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("before") == 6);
        file.close();
        console::SecretReveal widget({.name = u"K"_s});
        widget.setVisible(true);
        widget.setValue(core::SecretBytes::copyOf(std::string_view("value")));
        ConsoleFixture::child<QPushButton>(&widget, u"save"_s)->click();
        auto *asking = widget.findChild<QFileDialog *>();
        QVERIFY(asking && asking->isVisible());
        asking->selectFile(path);
        // The value expires while the file dialog is open.
        widget.wipe();
        QVERIFY(!asking->isVisible());
        Q_EMIT asking->fileSelected(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), "before"_ba);
    }

    void lineWrappingAccountsForWideCharacters()
    {
        console::SecretReveal widget({.name = u"K"_s});
        widget.resize(400, 200);
        widget.setVisible(true);
        const auto linesOf = [&widget](const QString &text) {
            QByteArray utf8 = text.toUtf8();
            widget.setValue(core::SecretBytes::takeFrom(utf8));
            widget.use(console::SecretReveal::Use::Show);
            const QScrollBar &bar = *widget.lines().verticalScrollBar();
            return bar.maximum() + bar.pageStep();
        };
        const int narrow = linesOf(QString(4000, u'a'));
        QVERIFY(narrow > 0);
        // The last line may have a single character.
        QVERIFY(linesOf(QString(4000, QChar(0x6f22))) >= 2 * narrow - 1);
    }

    void revealWorksWithKeyboardOnly()
    {
        ConsoleFixture fixture;
        QVERIFY(!readableRequest(fixture, {{u"A"_s, "a"}, {u"B"_s, "b"}}).isEmpty());
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        const auto *reveal = ConsoleFixture::child<QPushButton>(page, u"reveal"_s);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return reveal->isVisible() && reveal->isEnabled(); }));
        QTest::keyClick(&page->panel().view(), Qt::Key_Return);
        auto *dialog = fixture.dialog<RevealDialog>();
        const QPushButton *first = buttonOf(dialog, u"A"_s);
        QTRY_COMPARE(dialog->focusWidget(), first->parent()->findChild<QWidget *>(u"copy"_s));
        QTest::keyClick(dialog->focusWidget(), Qt::Key_Backtab);
        QTest::keyClick(dialog->focusWidget(), Qt::Key_Backtab);
        QCOMPARE(dialog->focusWidget(), first);
        QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
        // A second press must not reveal the next value.
        QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
        QVERIFY(ConsoleFixture::waitFor([&] { return !valueIn(dialog).isEmpty(); }));
        QVERIFY(secretIn(dialog).lines().isShown());
        QCOMPARE(dialog->focusWidget(), &secretIn(dialog).lines());
        QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
        QTest::keyClick(dialog->focusWidget(), Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), u"a"_s);
        const auto *next = ConsoleFixture::child<console::RevealedValue>(dialog, u"secret-B"_s);
        QVERIFY(next->isAvailable() && !next->isLoading());
        const auto tabTo = [&](const QString &name) {
            for (int step = 0; step < 12; ++step) {
                QWidget *focus = dialog->focusWidget();
                if (focus && focus->objectName() == name)
                    return true;
                QTest::keyClick(focus ? focus : dialog, Qt::Key_Tab);
            }
            return false;
        };
        QVERIFY(tabTo(u"reveal-A"_s));
        QTest::keyClick(dialog->focusWidget(), Qt::Key_Space);
        QVERIFY(!secretIn(dialog).lines().isShown());
        QTest::keyClick(dialog, Qt::Key_Escape);
        QVERIFY(!dialog->isVisible());
    }

    void theClipboardIsClearedUnlessItHasChanged()
    {
        using namespace std::chrono_literals;
        QClipboard &clipboard = *QGuiApplication::clipboard();
        console::SecretClipboard secret(50ms);
        secret.copy(core::SecretBytes::copyOf(std::string_view("s3cret")));
        QCOMPARE(clipboard.text(), u"s3cret"_s);
        QCOMPARE(clipboard.mimeData()->data(u"x-kde-passwordManagerHint"_s), "secret"_ba);
        QVERIFY(ConsoleFixture::waitFor([&] { return clipboard.text().isEmpty(); }));
        secret.copy(core::SecretBytes::copyOf(std::string_view("s3cret")));
        clipboard.setText(u"something else"_s);
        QTest::qWait(150);
        QCOMPARE(clipboard.text(), u"something else"_s);
        {
            console::SecretClipboard brief;
            QCOMPARE(brief.keepFor(), std::chrono::milliseconds(10s));
            brief.copy(core::SecretBytes::copyOf(std::string_view("s3cret")));
        }
        QVERIFY(clipboard.text().isEmpty());
    }

    void onlyNonEmptyTextValuesCanBeShownAndCopied_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<bool>("canBeShown");
        QTest::newRow("empty") << QByteArray() << false;
        QTest::newRow("binary") << QByteArray("\x00\xff", 2) << false;
        QTest::newRow("1 MiB in one line") << QByteArray(1024 * 1024, 'v') << true;
        QTest::newRow("lines") << QByteArray("a\nb\n\xd7\xa9") << true;
    }

    void onlyNonEmptyTextValuesCanBeShownAndCopied()
    {
        QFETCH(QByteArray, value);
        QFETCH(bool, canBeShown);
        console::SecretReveal widget({.name = u"K"_s});
        widget.resize(400, 300);
        widget.setVisible(true);
        widget.setValue(core::SecretBytes::copyOf(
            std::string_view(value.constData(), static_cast<std::size_t>(value.size()))));
        auto *toggle = ConsoleFixture::child<QPushButton>(&widget, u"toggle"_s);
        QCOMPARE(toggle->isEnabled(), canBeShown);
        QCOMPARE(ConsoleFixture::child<QPushButton>(&widget, u"copy"_s)->isEnabled(), canBeShown);
        toggle->click();
        QCOMPARE(widget.lines().isShown(), canBeShown);
        const QImage shown = widget.grab().toImage();
        widget.conceal();
        QCOMPARE(widget.grab().toImage() != shown, canBeShown);
    }
};

QTEST_MAIN(TestReveal)
#include "tst_reveal.moc"
