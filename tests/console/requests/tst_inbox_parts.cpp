// The inbox by keyboard, for screen readers, in a narrow window, with long lists and with odd
// names.
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/painted_texts.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/settle.h"

#include <QDesktopServices>
#include <QJsonDocument>
#include <QScrollBar>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::console;
using test::ConsoleFixture;
using test::factIn;

namespace {

QString submitChange(ConsoleFixture &fixture, const QString &path, const QString &why,
                     const QStringList &keys = {u"K"_s})
{
    QJsonObject values;
    for (const QString &key : keys)
        values.insert(key, u"v"_s);
    const QJsonObject body{{u"target_provider_type"_s, u"file"_s},
                           {u"target_secret_ref"_s, path},
                           {u"justification"_s, why},
                           {u"key_values"_s, values}};
    const test::Reply reply =
        fixture.broker.post(u"/api/v1/requests"_s, u"developer"_s, QJsonDocument(body).toJson());
    if (reply.status != 201)
        qFatal("no request: %s", reply.body.constData());
    return reply.object().value("id"_L1).toString();
}

/// Copies the first request. `minutes` is the SQL for the age of copy number `n`.
void copyRequest(ConsoleFixture &fixture, int count, const QByteArray &minutes = "n")
{
    fixture.broker.sql(
        "INSERT INTO access_requests SELECT (jsonb_populate_record(one, jsonb_build_object("
        "'id', gen_random_uuid(), 'effective_ref', 'copy/' || (" +
        minutes + "), 'created_at', now() - (" + minutes +
        ") * interval '1 minute'))).* FROM access_requests one, generate_series(1, " +
        QByteArray::number(count) + ") n WHERE effective_ref = 'app/db'");
}

InboxPage *inboxWith(ConsoleFixture &fixture, int rows)
{
    fixture.signIn(u"approver"_s);
    auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
    if (!ConsoleFixture::waitFor([&] { return inbox->panel().filter().rowCount() == rows; }))
        qFatal("the inbox has %d rows", inbox->panel().filter().rowCount());
    test::settle(fixture.session());
    return inbox;
}

void press(ConsoleFixture &fixture, Qt::Key key, Qt::KeyboardModifiers held = {})
{
    fixture.window().activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&fixture.window(), test::deadlineMs));
    QTest::keyClick(fixture.window().focusWidget(), key, held);
}

QString paintedIn(QWidget &widget)
{
    QString texts;
    for (const test::PaintedText &each : test::textsPaintedBy(widget))
        texts += each.text;
    return texts;
}

} // namespace

class TestInboxParts : public QObject
{
    Q_OBJECT

public Q_SLOTS:

    void visit(const QUrl &url) { m_visited.append(url.host()); }

private Q_SLOTS:

    void f6CyclesPanesAndFocusIsAlwaysVisible()
    {
        ConsoleFixture fixture;
        submitChange(fixture, u"app/db"_s, u"see https://one.example.org"_s);
        InboxPage *inbox = inboxWith(fixture, 1);
        MainWindow &window = fixture.window();
        QCOMPARE(window.focusWidget(), &inbox->panel().view());
        press(fixture, Qt::Key_F6);
        QVERIFY(inbox->detail().isAncestorOf(window.focusWidget()));
        press(fixture, Qt::Key_F6);
        QCOMPARE(window.focusWidget()->objectName(), u"navigation"_s);
        press(fixture, Qt::Key_F6);
        QCOMPARE(window.focusWidget(), &inbox->panel().view());
        press(fixture, Qt::Key_F6, Qt::ShiftModifier);
        QCOMPARE(window.focusWidget()->objectName(), u"navigation"_s);

        const QWidget *first = window.focusWidget();
        int stops = 0;
        do {
            QWidget *focused = window.focusWidget();
            const QImage with = focused->grab().toImage();
            press(fixture, Qt::Key_Tab);
            QVERIFY2(focused->grab().toImage() != with,
                     qPrintable(focused->objectName() + focused->accessibleName()));
        } while (window.focusWidget() != first && ++stops < 30);
        QVERIFY(stops > 10 && stops < 30);
    }

    void tabFocusesEachLinkInTurn()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        vault.write(u"shop/db"_s, {u"K"_s});
        vault.discover();
        vault.submit(u"shop/db"_s, R"({"key_values":{"K":"v"},
            "justification":"https://one.example.org and https://two.example.org"})");
        inboxWith(fixture, 1);
        QDesktopServices::setUrlHandler(u"https"_s, this, "visit");
        press(fixture, Qt::Key_F6);
        QCOMPARE(fixture.window().focusWidget()->accessibleName(), u"Request"_s);
        for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Return, Qt::Key_Tab, Qt::Key_Return})
            press(fixture, key);
        QDesktopServices::unsetUrlHandler(u"https"_s);
        QCOMPARE(m_visited, (QStringList{u"one.example.org"_s, u"two.example.org"_s}));
        for (const Qt::Key key : {Qt::Key_Backtab, Qt::Key_Backtab, Qt::Key_Return})
            press(fixture, key);
        QCOMPARE(fixture.window().currentPage()->info().id, u"secrets"_s);
    }

    void narrowWindowShowsEitherListOrDetail()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        InboxPage *inbox = inboxWith(fixture, 1);
        fixture.window().resize(1099, 700);
        const auto showsOnly = [&](const QWidget &part) {
            test::settle();
            return part.isVisible() && inbox->panel().isVisible() != inbox->detail().isVisible() &&
                   part.isAncestorOf(fixture.window().focusWidget());
        };
        QVERIFY(showsOnly(inbox->panel()));
        press(fixture, Qt::Key_Return);
        QVERIFY(showsOnly(inbox->detail()));
        press(fixture, Qt::Key_Escape);
        QVERIFY(showsOnly(inbox->panel()));
        press(fixture, Qt::Key_A);
        fixture.dialog<DecisionDialog>()->reject();
        fixture.window().openRequest(QUuid(id));
        test::settle(fixture.session());
        QVERIFY(showsOnly(inbox->detail()));
        press(fixture, Qt::Key_A);
        fixture.dialog<DecisionDialog>()->reject();
        fixture.window().resize(1100, 700);
        QTRY_VERIFY(inbox->panel().isVisible() && inbox->detail().isVisible());
    }

    void noticeDoesNotMoveButtons()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        InboxPage *inbox = inboxWith(fixture, 1);
        const auto rectOf = [inbox](const QWidget *part) {
            test::settle();
            return QRect(part->mapTo(inbox, QPoint()), part->size());
        };
        const auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
        for (const int width : {1366, 911}) {
            fixture.window().resize(width, 500);
            test::settle();
            inbox->open(id);
            test::settle(fixture.session());
            const QRect before = rectOf(approve);
            inbox->showNotice({.text = u"A long notice. "_s.repeated(40)});
            QCOMPARE(rectOf(approve), before);
            QVERIFY(inbox->notices().isVisible());
            QVERIFY(!rectOf(&inbox->notices()).intersects(rectOf(&inbox->detail())));
            inbox->notices().removeLatest();
        }
    }

    void accessibleRowTextIncludesHiddenTags()
    {
        api::AccessRequest request{.requesterName = u"Dora"_s,
                                   .requesterEmail = u"dora@example.org"_s,
                                   .justification = u"OPS-1"_s,
                                   .requiredApprovals = 2,
                                   .expiresAt = core::Timestamp::fromSeconds(4'000'000'000)};
        request.summary = {.action = u"change 1 key"_s, .place = u"shop/db"_s};
        for (int number = 0; number < 9; ++number)
            request.summary->tags.push_back(
                {.text = u"tag %1"_s.arg(number), .level = number < 8 ? u"info"_s : u"danger"_s});
        InboxModel model({}, nullptr);
        model.setRows({request});
        TableFilterModel filter(model);
        TableView view;
        view.setTable(filter);
        view.showAsRows(std::bind_front(&InboxModel::rowAt, &model));
        view.resize(450, 200);
        view.show();
        test::settle();
        const QString painted = paintedIn(*view.viewport());
        QVERIFY2(painted.contains(u"tag 8"_s) && !painted.contains(u"tag 7"_s) &&
                     painted.contains(u'+'),
                 qPrintable(painted));
        const QString spoken = filter.index(0, 0).data(Qt::AccessibleTextRole).toString();
        for (const QString &part : {u"Dora (dora@example.org)"_s, u"change 1 key"_s, u"shop/db"_s,
                                    u"tag 7"_s, u"tag 8"_s, u"0 of 2 approvals"_s, u"OPS-1"_s})
            QVERIFY2(spoken.contains(part), qPrintable(spoken));
    }

    void keyListCollapsesAfterEightKeys()
    {
        ConsoleFixture fixture;
        submitChange(fixture, u"app/db"_s, u"x"_s, u"A B C D E F G H I J"_s.split(u' '));
        InboxPage *inbox = inboxWith(fixture, 1);
        QCOMPARE(test::cardIn(inbox).split(u'\n').size(), 8);
        auto *keys = ConsoleFixture::child<QWidget>(inbox, u"requestKeys"_s);
        QCOMPARE(ConsoleFixture::child<QPushButton>(keys, u"showAll"_s)->text(), u"Show all 10"_s);
        test::clickOn(keys, u"showAll"_s);
        QCOMPARE(test::cardIn(inbox).split(u'\n').size(), 10);
    }

    void allRequestsViewLoadsOnePageAndExportsCsv()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        copyRequest(fixture, 1200);
        fixture.signIn(u"auditor"_s);
        InboxPage *inbox = fixture.allRequests();
        QTRY_VERIFY(inbox->panel().filter().rowCount() > 0);
        test::settle(fixture.session());
        QCOMPARE(inbox->panel().filter().rowCount(), 100);
        QVERIFY(ConsoleFixture::child<QPushButton>(inbox, u"export"_s)->isVisible());
        const QTemporaryDir directory;
        QFile file(directory.filePath(u"requests.csv"_s));
        inbox->panel().exportTo(file.fileName());
        QTRY_VERIFY(inbox->notice().contains(u"100 requests"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readLine().contains("Status,Secret,Action,Keys,"));
        QVERIFY(file.readLine().startsWith("pending,app/db,patch,K,"));
    }

    void holdingArrowKeyLoadsOneDetailAtATime()
    {
        test::ProxiedFixture fixture;
        fixture.broker.submitPatch();
        copyRequest(fixture, 30);
        InboxPage *inbox = inboxWith(fixture, 31);
        const auto loads = [&] {
            return std::ranges::count_if(
                fixture.proxy.requests("GET /api/v1/requests/"),
                [](const auto &call) { return call.target.endsWith("/timeline"); });
        };
        const auto before = loads();
        // No answer can arrive between these.
        for (int step = 0; step < 30; ++step) {
            QKeyEvent down(QEvent::KeyPress, Qt::Key_Down, Qt::NoModifier, {}, true);
            QCoreApplication::sendEvent(&inbox->panel().view(), &down);
        }
        QTRY_VERIFY(inbox->detail().request().approvals.has_value());
        test::settle(fixture.session());
        QCOMPARE(inbox->detail().request().effectiveRef, u"app/db"_s);
        QVERIFY2(loads() - before <= 2, qPrintable(QString::number(loads() - before)));
    }

    void liveUpdateKeepsSelectionAndScrollPosition_data()
    {
        QTest::addColumn<int>("added");
        QTest::newRow("some rows") << 3;
        QTest::newRow("so many that the list is replaced") << 80;
    }

    void liveUpdateKeepsSelectionAndScrollPosition()
    {
        QFETCH(int, added);
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        copyRequest(fixture, 30);
        InboxPage *inbox = inboxWith(fixture, 31);
        TableView &view = inbox->panel().view();
        view.setCurrentIndex(view.model()->index(15, 0));
        view.verticalScrollBar()->setValue(view.verticalScrollBar()->value() + 100);
        const QUuid selected = inbox->detail().shownId();
        const QRect place = view.visualRect(view.currentIndex());
        // Older ones come first.
        copyRequest(fixture, added, "n + 100");
        inbox->refresh();
        QTRY_COMPARE(view.model()->rowCount(), 31 + added);
        test::settle(fixture.session());
        QCOMPARE(inbox->detail().shownId(), selected);
        QCOMPARE(view.currentIndex().row(), 15 + added);
        QCOMPARE(view.visualRect(view.currentIndex()), place);
    }

    void approveShortcutIsIgnoredRightAfterRowChanges_data()
    {
        QTest::addColumn<bool>("grows");
        QTest::newRow("the next row has moved up") << false;
        QTest::newRow("the row stands for one more request") << true;
    }

    void approveShortcutIsIgnoredRightAfterRowChanges()
    {
        QFETCH(bool, grows);
        ConsoleFixture fixture;
        fixture.broker.sql(R"(INSERT INTO projects (name) VALUES ('shop');
            INSERT INTO environments (project_id, name, type) SELECT id, 'test', 'dev' FROM projects;
            INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
            SELECT id, 'vault', 'shop/' FROM environments)");
        test::PlayedVault vault(fixture.broker);
        for (const QString &name : {u"shop/a"_s, u"shop/b"_s, u"shop/c"_s})
            vault.write(name, {u"K"_s});
        vault.discover();
        const QByteArray change = R"({"key_values":{"K":"v"}})";
        const QString read = grows ? QString() : fixture.broker.submitRead();
        vault.submit(u"shop/a"_s, change);
        vault.submit(u"shop/b"_s, change);
        InboxPage *inbox = inboxWith(fixture, grows ? 1 : 2);
        if (grows)
            vault.submit(u"shop/c"_s, change);
        else
            QCOMPARE(
                fixture.broker.post(u"/api/v1/requests/%1/approve"_s.arg(read), u"admin"_s).status,
                200);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return inbox->panel().filter().table().rowCount() == (grows ? 3 : 2); }));
        QCOMPARE(inbox->detail().batch().requests.size(), grows ? 3U : 0U);
        if (!grows)
            QTRY_VERIFY(!inbox->detail().request().isPending());
        press(fixture, Qt::Key_A);
        press(fixture, Qt::Key_A, Qt::ShiftModifier);
        QVERIFY(!fixture.window().findChild<QDialog *>(u"decisionDialog"_s));
        if (!grows)
            press(fixture, Qt::Key_Down);
        QTRY_VERIFY(ConsoleFixture::child<QPushButton>(inbox, u"approve"_s)->isEnabled());
        press(fixture, Qt::Key_A);
        fixture.dialog<QDialog>(u"decisionDialog"_s)->reject();
    }

    void markupIsShownAsPlainTextEverywhere()
    {
        ConsoleFixture fixture;
        const QString odd = u"<b>x</b>"_s;
        fixture.broker.sql("UPDATE users SET display_name = '<b>x</b>'");
        const QString id = submitChange(fixture, u"app/"_s + odd, odd, {odd});
        for (const QString &author : {u"admin"_s, u"developer"_s})
            QCOMPARE(fixture.broker
                         .post(u"/api/v1/requests/%1/comments"_s.arg(id), author,
                               R"({"text":"<b>x</b>"})")
                         .status,
                     201);
        InboxPage *inbox = inboxWith(fixture, 1);
        QCOMPARE(paintedIn(*inbox->panel().view().viewport()).count(odd), 3);
        QVERIFY(inbox->panel()
                    .filter()
                    .index(0, 0)
                    .data(Qt::ToolTipRole)
                    .toString()
                    .contains(odd.toHtmlEscaped()));
        QVERIFY(paintedIn(*fixture.window().findChild<Sidebar *>()).contains(odd));
        QVERIFY(paintedIn(*ConsoleFixture::child<QWidget>(inbox, u"people"_s)).contains(odd));
        QCOMPARE(factIn(inbox, u"Step"_s), odd + u" (admin@example.org) commented."_s);
        QCOMPARE(ConsoleFixture::child<TextBlock>(inbox, u"quote"_s)->toPlainText(), odd);
        test::clickOn(inbox, u"approve"_s);
        test::settle(fixture.session());
        for (QWidget *view :
             std::initializer_list<QWidget *>{inbox, fixture.dialog<DecisionDialog>()}) {
            QCOMPARE(factIn(view, u"Request"_s), odd + u" wants to change 1 key in app/"_s + odd);
            QCOMPARE(factIn(view, u"Key"_s), odd);
            QCOMPARE(factIn(view, u"Reason"_s), odd);
            QCOMPARE(factIn(view, u"Author"_s), u"<b>x</b>'s reason (developer@example.org)"_s);
            QVERIFY(factIn(ConsoleFixture::child<QWidget>(view, u"colleagueComment"_s), u"Note"_s)
                        .endsWith(u'\n' + odd));
        }
        Banner note;
        note.showMessage(Tone::Info, odd);
        QCOMPARE(factIn(&note, u"Note"_s), odd);
    }

    void narrowBannerPutsLinkBelowText()
    {
        Banner note;
        note.showMessage(Tone::Warning, u"No secret is there."_s, u"Use the folder above"_s);
        const auto *text = note.findChild<TextBlock *>();
        const auto *link = note.findChild<QPushButton *>();
        note.resize(2 * link->sizeHint().width(), 100);
        QTRY_VERIFY(link->y() > text->geometry().bottom());
        note.resize(5 * link->sizeHint().width(), 100);
        QTRY_VERIFY(link->x() > text->geometry().right());
    }

    void requestThatFailsToLoadShowsError()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"approver"_s);
        fixture.window().openRequest(QUuid::createUuid());
        Page *inbox = fixture.window().currentPage();
        QCOMPARE(factIn(inbox, u"Request"_s), u"Loading…"_s);
        QTRY_COMPARE(factIn(inbox, u"Request"_s), u"Could not load the request"_s);
        QVERIFY(ConsoleFixture::child<Banner>(inbox, u"outcome"_s)->isVisible());
    }

private:
    QStringList m_visited;
};

QTEST_MAIN(TestInboxParts)
#include "tst_inbox_parts.moc"
