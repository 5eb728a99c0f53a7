// Before voting, a user must have selected the request and had its location and warnings in view.
#include "console/requests/inbox/inbox_page.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/painted_texts.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/settle.h"

#include <QMenu>
#include <QScrollBar>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::InboxPage;
using test::ConsoleFixture;

class TestBeforeAVote : public QObject
{
    Q_OBJECT

    static InboxPage *loadedInbox(ConsoleFixture &fixture, const QString &user = u"approver"_s)
    {
        fixture.signIn(user);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::settle(fixture.session());
        return inbox;
    }

    static bool isInView(const QWidget &widget)
    {
        QRect part = widget.rect();
        for (const QWidget *each = &widget; !each->isWindow(); each = each->parentWidget())
            part = part.translated(each->pos()) & each->parentWidget()->rect();
        return widget.isVisible() && part.size() == widget.size();
    }

    /// The first request's key is misspelt.
    static void submitWithTypo(test::PlayedVault &vault, int count, int sentences)
    {
        const QString path = u"shop/staging/service-%1"_s;
        for (int number = 0; number < count; ++number)
            vault.write(path.arg(number), {u"PASSWORD"_s});
        vault.discover();
        const QByteArray reason = QByteArray("THE OLD VALUE IS KNOWN. ").repeated(sentences);
        for (int number = 0; number < count; ++number) {
            const QByteArray key = number == 0 ? "PASWORD" : "PASSWORD";
            vault.submit(path.arg(number), "{\"key_values\":{\"" + key +
                                               "\":\"v\"},\"justification\":\"" + reason + "\"}");
        }
    }

private Q_SLOTS:

    void colleaguesVoteDoesNotSelectAnotherRequest()
    {
        ConsoleFixture fixture;
        for (int number = 0; number < 3; ++number)
            QVERIFY(!fixture.broker.submitPatch().isEmpty());
        InboxPage *inbox = loadedInbox(fixture);
        console::TableView &list = inbox->panel().view();
        QTRY_COMPARE(list.model()->rowCount(), 3);
        list.selectSourceRow(1);
        const QUuid chosen = inbox->detail().shownId();
        const QString path = u"/api/v1/requests/%1/reject"_s.arg(core::toText(chosen));
        QCOMPARE(fixture.broker.post(path, u"admin"_s, R"({"reason":"No"})").status, 200);
        QVERIFY(ConsoleFixture::waitFor([&] { return list.model()->rowCount() == 2; }));
        inbox->refresh();
        test::settle(fixture.session());
        QCOMPARE(inbox->detail().shownId(), chosen);
        QCOMPARE(list.currentSourceRow(), -1);
        QTRY_VERIFY(inbox->detail().outcome().startsWith(u"Rejected by admin"_s));
        QVERIFY(!test::offers(inbox, u"approve"_s) && !test::offers(inbox, u"reject"_s));
        list.setFocus();
        QTest::keyClick(&list, Qt::Key_A);
        QTest::keyClick(&list, Qt::Key_A, Qt::ShiftModifier);
        QVERIFY(!QApplication::activeModalWidget());
        QCOMPARE(inbox->detail().shownId(), chosen);
        QTest::keyClick(&list, Qt::Key_Down);
        QTest::keyClick(&list, Qt::Key_A);
        QVERIFY(QApplication::activeModalWidget());
    }

    void contextMenuActsOnlyOnRequestItWasOpenedFor()
    {
        ConsoleFixture fixture;
        for (int number = 0; number < 2; ++number)
            QVERIFY(!fixture.broker.submitPatch().isEmpty());
        console::TableView &list = loadedInbox(fixture)->panel().view();
        QTRY_COMPARE(list.model()->rowCount(), 2);
        list.selectSourceRow(0);
        QMenu menu;
        Q_EMIT list.contextMenuWanted(&menu, 0);
        QAction *approve = menu.actions().front();
        QCOMPARE(approve->text(), u"Approve…\tA"_s);
        list.selectSourceRow(1);
        approve->trigger();
        QVERIFY(!QApplication::activeModalWidget());
        list.selectSourceRow(0);
        approve->trigger();
        QVERIFY(QApplication::activeModalWidget());
    }

    void elidedPathKeepsLastTwoSegments()
    {
        ConsoleFixture fixture;
        QVERIFY(!fixture.broker.submitPatch().isEmpty());
        fixture.broker.sql("UPDATE access_requests SET effective_ref = "
                           "'company/customer-portal/europe-west/staging/database-login'");
        console::TableView &list = loadedInbox(fixture)->panel().view();
        QTRY_COMPARE(list.model()->rowCount(), 1);
        QStringList texts;
        for (const test::PaintedText &each : test::textsPaintedBy(*list.viewport()))
            texts.append(each.text);
        QVERIFY2(texts.join(QString()).contains(u"…/staging/database-login"_s),
                 qPrintable(texts.join(u'|')));
    }

    void deleteHeadlineLinksOnlySecretName()
    {
        api::AccessRequest request;
        request.deletesSecret = true;
        request.summary = {.place = u"keys"_s,
                           .sentence = u"keys asks to DELETE keys with all its keys, version 3."_s};
        console::Headline headline(u"Request"_s, console::TextRole::Title, nullptr);
        console::showHeadline(headline, request, {}, [] {});
        QTextCursor cursor(headline.title().document());
        QList<int> linked;
        while (cursor.movePosition(QTextCursor::NextCharacter)) {
            if (cursor.charFormat().isAnchor())
                linked.append(cursor.position());
        }
        QCOMPARE(linked, QList<int>({21, 22, 23, 24}));
    }

    void lateWarningIsVisibleAndBrieflyDisablesSubmit_data()
    {
        QTest::addColumn<QString>("button");
        QTest::addColumn<int>("count");
        QTest::addColumn<bool>("isLong");
        QTest::newRow("approval") << u"approve"_s << 1 << false;
        QTest::newRow("long approval") << u"approve"_s << 1 << true;
        QTest::newRow("emergency") << u"emergency"_s << 1 << false;
        QTest::newRow("long emergency") << u"emergency"_s << 1 << true;
        QTest::newRow("set") << u"approve"_s << 2 << false;
        QTest::newRow("long set") << u"approve"_s << 2 << true;
    }

    void lateWarningIsVisibleAndBrieflyDisablesSubmit()
    {
        QFETCH(const QString, button);
        QFETCH(const int, count);
        QFETCH(const bool, isLong);
        ConsoleFixture fixture;
        fixture.broker.sql(R"(INSERT INTO projects (name) VALUES ('shop');
            INSERT INTO environments (project_id, name, type) SELECT id, 'staging', 'staging' FROM projects;
            INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
            SELECT id, 'vault', 'shop/staging/' FROM environments;
            INSERT INTO roles (name, permissions) VALUES ('on-call', '[]');
            UPDATE workflow_definitions SET emergency_role_id = (SELECT id FROM roles WHERE name = 'on-call'))");
        fixture.broker.addUser(u"carl"_s, {u"on-call"_s, u"approver"_s});
        test::PlayedVault vault(fixture.broker);
        submitWithTypo(vault, count, isLong ? 80 : 1);
        test::press(loadedInbox(fixture, u"carl"_s), button);
        auto *dialog = fixture.dialog<console::FormDialog>();
        const auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
        const auto warning = [dialog] { return dialog->findChild<QWidget *>(u"warnings"_s); };
        QVERIFY(ConsoleFixture::waitFor([&] { return send->isEnabled(); }));
        QTest::keyClick(dialog->findChild<QPlainTextEdit *>(), 'x');
        test::settle();
        const auto areas = dialog->findChildren<QScrollArea *>();
        for (const QScrollArea *area : areas)
            area->verticalScrollBar()->triggerAction(QScrollBar::SliderToMaximum);
        QVERIFY(!warning());

        // Looks at every turn of the event loop, also while the agent works.
        bool wasHeldBack = false;
        QTimer watch;
        watch.callOnTimeout(
            &watch, [&] { wasHeldBack = wasHeldBack || (warning() && !send->isEnabled()); });
        watch.start(0);
        vault.work();
        QVERIFY(ConsoleFixture::waitFor([&] { return warning() && send->isEnabled(); }));
        watch.stop();
        QVERIFY(wasHeldBack);
        QVERIFY(isInView(*warning()));
        QVERIFY(isInView(*ConsoleFixture::child<QWidget>(dialog, u"effect"_s)));
        for (const QScrollArea *area : areas)
            QVERIFY(isLong || !area->verticalScrollBar()->isVisible());
    }
};

QTEST_MAIN(TestBeforeAVote)
#include "tst_before_a_vote.moc"
