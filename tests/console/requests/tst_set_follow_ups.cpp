// What follows a set's submission: opening its members, corrections, emergency reviews and undos.
// SB_TEST_PICTURES=FOLDER saves screenshots.
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/undo_set_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/console_fixture.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/painted_texts.h"
#include "tests/console/support/sample_sets.h"
#include "tests/console/support/settle.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::InboxPage;
using test::ConsoleFixture;
using test::expectText;
using test::SampleShop;
using test::savePicture;

class TestSetFollowUps : public QObject
{
    Q_OBJECT

    static InboxPage *inboxOf(ConsoleFixture &fixture, const QString &user)
    {
        fixture.signIn(user);
        fixture.window().resize(1280, 730);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::settle(fixture.session());
        return inbox;
    }

    static void press(QWidget *parent, const QString &name)
    {
        ConsoleFixture::click(test::awaitOffer(parent, name));
    }

    static void confirm(QDialog *dialog)
    {
        const QPointer<QDialog> open = dialog;
        dialog->findChild<QPlainTextEdit *>()->setPlainText(u"OPS-1"_s);
        press(dialog, u"send"_s);
        test::waitUntilClosed(open);
    }

    static QString toneOfOutcome(InboxPage *inbox)
    {
        return ConsoleFixture::child<QWidget>(inbox, u"outcome"_s)->property("tone").toString();
    }

    static QStringList paintedIn(InboxPage *inbox)
    {
        QStringList texts;
        for (const test::PaintedText &each :
             test::textsPaintedBy(*inbox->panel().view().viewport()))
            texts.append(each.text);
        return texts;
    }

    static void openMember(ConsoleFixture &fixture, InboxPage *inbox, const QString &ref)
    {
        test::followLink(ConsoleFixture::child<QWidget>(inbox, u"setMembers"_s), ref);
        test::settle(fixture.session());
    }

    static void writeSet(ConsoleFixture &fixture, SampleShop &shop, const QStringList &refs)
    {
        for (const QString &id : shop.submitSet(refs))
            fixture.broker.approve(id);
        shop.vault.work();
    }

private Q_SLOTS:

    void setRowKeepsItsTagsWhileAMemberIsOpen()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        const QStringList ids = shop.submitSet(refs, {{0, u"changeme"_s}});
        shop.comment(ids[0], u"carla"_s, u"Do not approve"_s);
        InboxPage *inbox = inboxOf(fixture, u"approver"_s);
        expectText(inbox, u"Open a secret to comment on it."_s);
        savePicture(inbox, u"pending"_s);
        auto *list = &inbox->panel().view();
        const QStringList painted = paintedIn(inbox);
        QVERIFY2(painted.contains(u"comment"_s) && painted.contains(u"value problem"_s),
                 qPrintable(painted.join(u'|')));
        for (const QString &ref : refs) {
            openMember(fixture, inbox, ref);
            QCOMPARE(inbox->detail().request().targetSecretRef, ref);
            QVERIFY(!inbox->detail().isSet());
            QCOMPARE(test::rowsIn(inbox).size(), 1);
            const QString row = test::rowsIn(inbox).filter(u"change 2 secrets"_s).value(0);
            QVERIFY2(row.contains(u"value problem"_s) && row.contains(u"comment"_s),
                     qPrintable(row));
        }
        list->setCurrentIndex(list->model()->index(0, 0));
        QVERIFY(inbox->detail().isSet());
    }

    void correctionOfMemberStartsAtTheValueAndKeepsTheSecret()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        shop.submitSet(refs);
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        expectText(inbox, u"Open a secret to correct it"_s);
        expectText(inbox, u"cannot be reached"_s);
        savePicture(inbox, u"own"_s);
        openMember(fixture, inbox, refs[1]);
        press(inbox, u"again"_s);
        auto *dialog = fixture.dialog<console::SubmitRequestDialog>();
        expectText(dialog, u"It will stay in the set"_s);
        expectText(dialog, u"Replaces 1 key."_s);
        QVERIFY(dialog->keys().rowOf(u"PASSWORD"_s).isAncestorOf(dialog->focusWidget()));
        QVERIFY(!ConsoleFixture::child<QWidget>(dialog, u"secret"_s)->isEnabled());
        savePicture(dialog, u"correct"_s);
        QTest::keyClicks(dialog->focusWidget(), u"r7Tn2pXc"_s);
        const QPointer<QDialog> open = dialog;
        press(dialog, u"send"_s);
        test::waitUntilClosed(open);
        QCOMPARE(fixture.broker.count("access_requests WHERE status = 'pending' AND set_size = 2"),
                 2);
        expectText(ConsoleFixture::child<QWidget>(inbox, u"setMembers"_s), u"corrected"_s);
        QCOMPARE(test::rowsIn(inbox).size(), 1);
    }

    void commentFromBeforeACorrectionAndOwnVotesAreMarked()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        fixture.broker.sql("UPDATE workflow_definitions SET min_approvers = 2");
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 3);
        const QStringList ids = shop.submitSet(refs);
        shop.comment(ids[0], u"carla"_s, u"Do not approve"_s);
        shop.comment(ids[1], u"carla"_s, u"Not sms"_s);
        shop.comment(ids[1], u"carla"_s, u"Freeze ends Monday"_s);
        fixture.broker.approve(ids[1]);
        QCOMPARE(fixture.broker.post(u"/api/v1/requests/%1/approve"_s.arg(ids[2]), u"sam"_s).status,
                 200);
        shop.submit(refs[0], u"r7Tn2pXc"_s, {{u"corrects_id"_s, ids[0]}});
        InboxPage *inbox = inboxOf(fixture, u"approver"_s);
        expectText(inbox, u"commented before the correction:\nDo not approve"_s);
        expectText(inbox, u"For %1: "_s.arg(refs[0]));
        expectText(inbox, u"commented:\nNot sms"_s);
        expectText(inbox, u"commented:\nFreeze ends Monday"_s);
        expectText(inbox, u"corrected"_s);
        press(inbox, u"approve"_s);
        auto *dialog = fixture.dialog<console::DecisionDialog>();
        expectText(dialog, u"commented before the correction:\nDo not approve"_s);
        QCOMPARE(test::visibleTextOf(dialog).count(u"You have already approved this"_s), 1);
        savePicture(dialog, u"approve"_s);
    }

    void emergencyReviewShowsTheOverriddenComment()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList ids = shop.submitSet(shop.addSecrets(u"shop/prod/db-"_s, 2));
        shop.comment(ids[1], u"carla"_s, u"Do not approve"_s);
        InboxPage *inbox = inboxOf(fixture, u"sam"_s);
        press(inbox, u"emergency"_s);
        auto *approval = fixture.dialog<console::DecisionDialog>();
        QVERIFY(!test::visibleTextOf(approval).contains(u"notified"_s));
        confirm(approval);
        shop.vault.work();

        fixture.session().signOut();
        inbox = inboxOf(fixture, u"approver"_s);
        QCOMPARE(test::rowsIn(inbox).size(), 1);
        QCOMPARE(fixture.window().windowTitle().left(3), u"(1)"_s);
        QCOMPARE(paintedIn(inbox).count(u"comment"_s), 1);
        inbox->open(ids[1]);
        expectText(ConsoleFixture::child<QWidget>(inbox, u"colleagueComment"_s),
                   u"Do not approve"_s);
        expectText(inbox, u"has a comment"_s);
        savePicture(inbox, u"review-page"_s);
        press(inbox, u"emergency"_s);
        auto *review = fixture.dialog<console::DecisionDialog>();
        expectText(review, u"Do not approve"_s);
        savePicture(review, u"review"_s);
        ConsoleFixture::child<QCheckBox>(review, u"tick-"_s + ids[0])->click();
        confirm(review);

        fixture.session().signOut();
        inbox = inboxOf(fixture, u"developer"_s);
        QVERIFY(inbox->detail().isSet());
        expectText(inbox, u"gave emergency approval without a vote: “OPS-1”"_s);
        expectText(inbox, u"Emergency review still open: shop/prod/db-0"_s);
        QCOMPARE(toneOfOutcome(inbox), u"warning"_s);
        savePicture(inbox, u"emergency-set"_s);
    }

    void undoOfSetIsANewSet()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 3);
        writeSet(fixture, shop, refs);
        shop.vault.execute(refs[2], R"({"key_values":{"PASSWORD":"r7Tn2pXc"}})", u"admin"_s);
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        press(inbox, u"undoSet"_s);
        auto *dialog = fixture.dialog<console::UndoSetDialog>();
        expectText(dialog, u"See the warning for shop/prod/db-2."_s);
        expectText(dialog, u"Nothing will be written until all 3 are approved."_s);
        savePicture(dialog, u"undo-set"_s);
        confirm(dialog);
        QCOMPARE(
            fixture.broker.count("access_requests WHERE undoes_id IS NOT NULL AND set_size = 3 "
                                 "AND status = 'pending' AND justification = 'OPS-1'"),
            3);
        QCOMPARE(fixture.broker.count("access_requests WHERE overwrite_newer"), 1);
        QTRY_VERIFY(inbox->detail().isSet() && inbox->detail().request().undoesId);
        expectText(inbox, u"Open a secret to correct it"_s);
        savePicture(inbox, u"undo-submitted"_s);

        test::chooseRow(inbox, u"executed"_s);
        expectText(inbox, u"An undo has been requested"_s);
        QVERIFY(!test::offers(inbox, u"undoSet"_s));
        savePicture(inbox, u"undo-pending"_s);
        press(inbox, u"openUndo"_s);
        QTRY_VERIFY(inbox->detail().isSet() && inbox->detail().request().undoesId);
    }

    void undoOfOneMemberWarnsAndIsShownOnItsSet()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        writeSet(fixture, shop, refs);
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        openMember(fixture, inbox, refs[0]);
        const QString id = inbox->detail().shownId().toString(QUuid::WithoutBraces);
        QVERIFY(!test::offers(inbox, u"undo"_s));
        savePicture(inbox, u"written-member"_s);
        press(inbox, u"undoOnly"_s);
        auto *single = fixture.dialog<console::UndoDialog>();
        expectText(single, u"The others keep their new values"_s);
        savePicture(single, u"undo-member"_s);
        test::settle(fixture.session());
        confirm(single);
        fixture.broker.approve(
            fixture.broker.value("SELECT id FROM access_requests WHERE undoes_id IS NOT NULL"));
        shop.vault.work();
        inbox->showView(InboxPage::View::All);
        inbox->panel().quickFilter().setText(u"db-"_s);
        QTRY_COMPARE(test::rowsIn(inbox).filter(u"undone"_s).size(), 1);
        QCOMPARE(test::rowsIn(inbox).filter(u"undone"_s).front().count(u"undone"_s), 1);
        inbox->open(id);
        expectText(inbox, u"Undone since then: "_s + refs[0]);
        QCOMPARE(toneOfOutcome(inbox), u"info"_s);
        savePicture(inbox, u"undone"_s);

        openMember(fixture, inbox, refs[1]);
        press(inbox, u"undoSet"_s);
        auto *rest = fixture.dialog<console::UndoSetDialog>();
        expectText(rest, u"Skipped. It has already been undone."_s);
        expectText(rest, u"This only undoes 1 of the set's 2 secrets."_s);
        savePicture(rest, u"undo-rest"_s);
        confirm(rest);
        QCOMPARE(
            fixture.broker.count("access_requests WHERE undoes_id IS NOT NULL AND set_id IS NULL"),
            2);
    }

    void undoInASecretsHistoryCoversTheWholeSet()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        writeSet(fixture, shop, refs);
        fixture.signIn(u"developer"_s);
        auto *page = fixture.page<console::Page>(u"secrets"_s);
        page->open(shop.vault.argumentOf(refs[0]));
        test::settle(fixture.session());
        test::press(page, u"undo"_s);
        auto *whole = fixture.dialog<console::UndoSetDialog>();
        expectText(whole, u"Nothing will be written until all 2 are approved."_s);
        savePicture(whole, u"undo-from-history"_s);
        press(whole, u"undoOnly"_s);
        expectText(fixture.dialog<console::UndoDialog>(), u"Undo only this secret?"_s);
    }

    void teammateUndoesASetWithoutOpeningIt()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 3);
        writeSet(fixture, shop, refs);
        fixture.broker.sql("SET session_replication_role = replica; "
                           "UPDATE access_requests SET status = 'failed' WHERE effective_ref = '" +
                           refs[2].toUtf8() + "'; RESET session_replication_role");
        fixture.broker.addUser(u"mia"_s, {u"developer"_s});
        fixture.signIn(u"mia"_s);
        fixture.window().resize(1280, 730);
        auto *page = fixture.page<console::Page>(u"secrets"_s);
        page->open(shop.vault.argumentOf(refs[0]));
        test::settle(fixture.session());
        QCOMPARE(test::awaitOffer(page, u"undo"_s)->text(), u"Undo set…"_s);
        const QString history = test::sectionIn(page, u"history"_s);
        QVERIFY2(history.contains(u" changed “") && !history.contains(u"Show request"),
                 qPrintable(history));
        savePicture(page, u"team-history"_s);

        press(page, u"undo"_s);
        press(fixture.dialog<console::UndoSetDialog>(), u"undoOnly"_s);
        auto *single = fixture.dialog<console::UndoDialog>();
        expectText(single, u"Undo only this secret?"_s);
        single->reject();

        press(page, u"undo"_s);
        auto *whole = fixture.dialog<console::UndoSetDialog>();
        expectText(whole, u"Nothing will be written until all 2 are approved."_s);
        expectText(whole, u"Can't undo 1 more that may not have been written"_s);
        savePicture(whole, u"team-undo"_s);
        confirm(whole);
        QCOMPARE(fixture.broker.count("access_requests WHERE undoes_id IS NOT NULL"), 2);
    }

    void storeWithoutVersionsExplainsTheMissingUndo()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        writeSet(fixture, shop, refs);
        fixture.broker.sql("SET session_replication_role = replica; "
                           "UPDATE access_requests SET target_provider_type = 'file'; "
                           "RESET session_replication_role");
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        expectText(inbox, u"so the set can't be undone"_s);
        QVERIFY(!test::offers(inbox, u"undoSet"_s));
    }
};

QTEST_MAIN(TestSetFollowUps)
#include "tst_set_follow_ups.moc"
