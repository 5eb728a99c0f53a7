// A set is shown as one row and decided with one confirmation.
#include "console/app/notifier.h"
#include "console/forms/confirm_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/sample_sets.h"
#include "tests/console/support/settle.h"

#include <QFileDialog>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::DecisionDialog;
using console::InboxPage;
using test::awaitOffer;
using test::ConsoleFixture;
using test::expectText;
using test::SampleShop;

class TestConsoleSets : public QObject
{
    Q_OBJECT

    static InboxPage *inboxOf(ConsoleFixture &fixture, const QString &user)
    {
        fixture.signIn(user);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::settle(fixture.session());
        return inbox;
    }

    static void press(QWidget *parent, const QString &name, const QString &text = {})
    {
        ConsoleFixture::click(awaitOffer(parent, name, text));
    }

    static void confirm(console::FormDialog *dialog, const QString &button)
    {
        const QPointer<QDialog> open = dialog;
        if (auto *text = dialog->findChild<QPlainTextEdit *>())
            text->setPlainText(u"OPS-1"_s);
        press(dialog, u"send"_s, button);
        test::waitUntilClosed(open);
    }

    static QCheckBox *tickOf(QWidget *dialog, const QString &id)
    {
        return ConsoleFixture::child<QCheckBox>(dialog, u"tick-"_s + id);
    }

    static QString toneOfOutcome(InboxPage *inbox)
    {
        return ConsoleFixture::child<QWidget>(inbox, u"outcome"_s)->property("tone").toString();
    }

    static void openMember(ConsoleFixture &fixture, InboxPage *inbox, const QString &id)
    {
        Q_EMIT inbox->detail().otherWanted(QUuid(id));
        test::settle(fixture.session());
    }

private Q_SLOTS:

    void oneConfirmationApprovesAProductionSet()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 5);
        InboxPage *inbox = inboxOf(fixture, u"approver"_s);
        QTRY_VERIFY(fixture.session().isLive());
        const QSignalSpy notices(&fixture.console().notifier(), &console::Notifier::noticeRaised);
        const QStringList ids = shop.submitSet(refs.mid(0, 3));
        const QStringList others = shop.submitSet(refs.mid(3));
        QTRY_COMPARE(test::rowsIn(inbox).filter(u"secrets"_s).size(), 2);
        QTRY_VERIFY(notices.size() >= 2);
        test::settle(fixture.session());
        QCOMPARE(test::rowsIn(inbox).size(), 2);
        QCOMPARE(notices.size(), 2);
        inbox->open(ids[1]);
        QTRY_VERIFY(test::selectedRowIn(inbox).contains(u"change 3 secrets"_s));
        press(inbox, u"approve"_s, u"&Approve 3…"_s);
        auto *dialog = fixture.dialog<DecisionDialog>();
        for (const QString &text :
             refs.mid(0, 3) + QStringList{u"Production."_s, u"written one by one"_s})
            expectText(dialog, text);
        confirm(dialog, u"&Approve 3 requests"_s);
        QCOMPARE(fixture.broker.count("access_requests WHERE status = 'approved'"), 3);
        QCOMPARE(shop.votesOn(others[0]), 0);
        QTRY_COMPARE(test::rowsIn(inbox).size(), 1);
        QCOMPARE(inbox->notices().shown().tone, console::Tone::Info);
        shop.vault.work();
        QTRY_VERIFY2(inbox->notice().contains(u"3 of 3 secrets were written"_s),
                     qPrintable(inbox->notice()));
        QCOMPARE(inbox->notices().shown().tone, console::Tone::Good);
    }

    void setMembersWithConcernsStartUnselected()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 3);
        const QStringList ids = shop.submitSet(
            refs + QStringList{u"shop/prod/new-a"_s, u"shop/prod/new-b"_s}, {{2, u"changeme"_s}});
        shop.comment(ids[1], u"carla"_s, u"Do not approve"_s);
        press(inboxOf(fixture, u"approver"_s), u"approve"_s, u"&Approve 5…"_s);
        auto *dialog = fixture.dialog<DecisionDialog>();
        awaitOffer(dialog, u"send"_s, u"&Approve 1 request"_s);
        QVERIFY(tickOf(dialog, ids[0])->isChecked());
        expectText(dialog, u"looks like a placeholder"_s);
        expectText(dialog, u"Do not approve"_s);
        expectText(dialog, u"4 requests are not selected"_s);
        expectText(dialog, u"For shop/prod/new-a and shop/prod/new-b: "_s);
        // This link selects neither the comment nor the problem value.
        press(dialog, u"selectAnyway"_s, u"Select 2 anyway"_s);
        confirm(dialog, u"&Approve 3 requests"_s);
        QCOMPARE(shop.votesOn(ids[1]) + shop.votesOn(ids[2]), 0);
        QCOMPARE(fixture.broker.count("access_requests WHERE status = 'pending'"), 5);
    }

    void correctedSetMemberNeedsItsOwnVote()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/staging/db-"_s, 3);
        const QStringList ids = shop.submitSet(refs);
        InboxPage *inbox = inboxOf(fixture, u"approver"_s);
        press(inbox, u"approve"_s, u"&Approve 3…"_s);
        auto *dialog = fixture.dialog<DecisionDialog>();
        awaitOffer(dialog, u"send"_s, u"&Approve 3 requests"_s);
        const QString correction =
            shop.submit(refs[0], u"r7Tn2pXc"_s, {{u"corrects_id"_s, ids[0]}});
        expectText(dialog, u"Added while this window was open."_s);
        press(dialog, u"send"_s, u"&Approve 2 requests"_s);
        expectText(dialog, u"Nothing was saved. The requester has corrected"_s);
        confirm(dialog, u"&Approve 2 requests"_s);
        QCOMPARE(shop.votesOn(correction), 0);
        QCOMPARE(fixture.broker.count("sync_jobs WHERE job_type = 'patch'"), 0);

        test::settle(fixture.session());
        inbox->open(correction);
        press(inbox, u"approve"_s, u"&Approve…"_s);
        dialog = fixture.dialog<DecisionDialog>();
        expectText(dialog, u"2 requests are already approved."_s);
        QCOMPARE(test::visibleTextOf(dialog).count(u"Corrected by the requester"_s), 1);
        confirm(dialog, u"&Approve 1 request"_s);
        QCOMPARE(fixture.broker.count("sync_jobs WHERE job_type = 'patch'"), 3);
    }

    void newCommentOnApprovedSetMemberInterruptsFinalVote()
    {
        test::ProxiedFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList ids = shop.submitSet(shop.addSecrets(u"shop/staging/db-"_s, 2));
        fixture.broker.approve(ids[0]);
        InboxPage *inbox = inboxOf(fixture, u"approver"_s);
        fixture.stopPolling();
        press(inbox, u"approve"_s);
        auto *dialog = fixture.dialog<DecisionDialog>();
        QPushButton *send = awaitOffer(dialog, u"send"_s, u"&Approve 1 request"_s);
        shop.comment(ids[0], u"carla"_s, u"Do not approve"_s);
        ConsoleFixture::click(send);
        expectText(dialog, u"Do not approve"_s);
        QCOMPARE(shop.votesOn(ids[1]), 0);
        confirm(dialog, u"&Approve 1 request"_s);
        QCOMPARE(fixture.broker.statusOf(ids[0]), u"approved"_s);
    }

    void rejectWithdrawAndEmergencyApplyToWholeSet_data()
    {
        QTest::addColumn<QString>("user");
        QTest::addColumn<QString>("offer");
        QTest::addColumn<QString>("button");
        QTest::addColumn<QByteArray>("status");
        QTest::newRow("reject") << u"approver"_s << u"reject"_s << u"&Reject set"_s
                                << "rejected"_ba;
        QTest::newRow("withdraw") << u"developer"_s << u"withdraw"_s << u"&Withdraw set"_s
                                  << "cancelled"_ba;
        QTest::newRow("emergency")
            << u"approver"_s << u"emergency"_s << u"&Approve set without votes"_s << "approved"_ba;
    }

    void rejectWithdrawAndEmergencyApplyToWholeSet()
    {
        QFETCH(const QString, user);
        QFETCH(const QString, offer);
        QFETCH(const QString, button);
        QFETCH(const QByteArray, status);
        test::ProxiedFixture fixture;
        SampleShop shop(fixture.broker);
        shop.submitSet(shop.addSecrets(u"shop/prod/db-"_s, 3));
        InboxPage *inbox = inboxOf(fixture, user);
        QCOMPARE(test::rowsIn(inbox).size(), 1);
        press(inbox, offer);
        if (offer == "emergency"_L1)
            expectText(fixture.dialog<console::FormDialog>(), u"written one by one"_s);
        confirm(fixture.dialog<console::FormDialog>(), button);
        QCOMPARE(fixture.broker.count("access_requests WHERE status = '" + status + '\''), 3);
    }

    void setOutcomeIsGreenOnlyIfEveryMemberWasWritten()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/staging/db-"_s, 5);
        const QStringList partial = shop.submitSet(refs.mid(0, 3));
        const QStringList whole = shop.submitSet(refs.mid(3));
        for (const QString &id : partial + whole)
            fixture.broker.approve(id);
        shop.vault.refuseWrites(refs[2]);
        shop.vault.work();
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        QCOMPARE(test::rowsIn(inbox).size(), 2);
        QCOMPARE(test::rowsIn(inbox).filter(u"2 of 3 written"_s).size(), 1);
        inbox->panel().quickFilter().setText(u"db-"_s);
        QTRY_COMPARE(test::rowsIn(inbox).filter(u"set: 2 of 3 written"_s).size(), 3);
        inbox->panel().quickFilter().clear();
        QTRY_COMPARE(test::rowsIn(inbox).size(), 2);
        // First the page of the set, then that of a member that was written.
        for (const bool isSet : {true, false}) {
            if (isSet)
                inbox->open(partial[0]);
            else
                openMember(fixture, inbox, partial[0]);
            QTRY_COMPARE(inbox->detail().isSet(), isSet);
            expectText(inbox, u"2 of 3 secrets were written"_s);
            QTRY_VERIFY(inbox->detail().outcome().contains(refs[2]));
            expectText(inbox, u"Vault denied the write."_s);
            QCOMPARE(toneOfOutcome(inbox), u"bad"_s);
        }
        QCOMPARE(console::statusOf(inbox->detail().request()).tone, console::Tone::Neutral);
        inbox->open(whole[0]);
        expectText(inbox, u"2 of 2 secrets were written"_s);
        QCOMPARE(toneOfOutcome(inbox), u"good"_s);
    }

    void setCountsAsOneInPendingBadge()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 6);
        shop.submitSet(refs.mid(0, 3));
        fixture.broker.approve(shop.submitSet(refs.mid(3, 2)).back());
        shop.submit(refs[5], u"k8Qz3mVw"_s);
        InboxPage *inbox = inboxOf(fixture, u"approver"_s);
        for (const InboxPage::View view : {InboxPage::View::Waiting, InboxPage::View::All}) {
            inbox->showView(view);
            test::settle(fixture.session());
            QCOMPARE(fixture.window().windowTitle().left(3), u"(3)"_s);
        }
    }

    void setRowCountsItsApprovedMembers()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        fixture.broker.approve(shop.submitSet(shop.addSecrets(u"shop/prod/db-"_s, 2)).back());
        const QStringList rows = test::rowsIn(inboxOf(fixture, u"developer"_s));
        QCOMPARE(rows.size(), 1);
        QVERIFY2(rows[0].contains(u"1 of 2 approved"_s) && !rows[0].contains(u"waiting for"_s),
                 qPrintable(rows[0]));
    }

    void largeSetsDoNotPushOtherRequestsOffThePage()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 50);
        shop.submit(u"shop/prod/oldest"_s, u"k8Qz3mVw"_s);
        shop.submitSet(refs);
        shop.comment(shop.submitSet(refs)[30], u"carla"_s, u"Not this one"_s);
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        QCOMPARE(inbox->panel().filter().table().rowCount(), 3);
        QVERIFY(test::rowsIn(inbox).back().contains(u"shop/prod/oldest"_s));
        // The member with the comment is in view, although all of them have a warning.
        expectText(ConsoleFixture::child<QWidget>(inbox, u"setMembers"_s), refs[30]);
        expectText(inbox, u"All 50 secrets: "_s);
        test::savePicture(inbox, u"set-of-50"_s);
    }

    void searchAndExportListTheMembersOfSets()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 3);
        const QStringList ids = shop.submitSet(refs);
        InboxPage *inbox = inboxOf(fixture, u"approver"_s);
        for (const QString &words : {refs[1], ids[1].left(8)}) {
            inbox->panel().quickFilter().setText(words);
            QTRY_COMPARE(test::rowsIn(inbox).filter(refs[1]).size(), 1);
            test::settle(fixture.session());
            QCOMPARE(fixture.window().windowTitle().left(3), u"(1)"_s);
            inbox->panel().quickFilter().clear();
            QTRY_COMPARE(test::rowsIn(inbox).filter(u"change 3 secrets"_s).size(), 1);
        }
        inbox->showView(InboxPage::View::All);
        press(inbox, u"showEach"_s, u"List separately"_s);
        QTRY_COMPARE(test::rowsIn(inbox).size(), 3);
        inbox->open(u"status=pending"_s);
        QTRY_COMPARE(test::rowsIn(inbox).size(), 1);
        press(inbox, u"export"_s);
        fixture.dialog<QFileDialog>()->reject();
        QCOMPARE(test::rowsIn(inbox).size(), 3);
    }

    void rejectedSetSaysOnceWhoRejectedItAndWhy()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList ids = shop.submitSet(shop.addSecrets(u"shop/prod/db-"_s, 3));
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/reject"_s.arg(ids[1]), u"carla"_s,
                           R"({"reason":"Change freeze"})")
                     .status,
                 200);
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        QVERIFY(test::rowsIn(inbox).front().contains(u"rejected"_s));
        test::savePicture(inbox, u"set-rejected"_s);
        // First the page of the set, then that of a member without the vote.
        for (const bool isSet : {true, false}) {
            QCOMPARE(inbox->detail().isSet(), isSet);
            QVERIFY(inbox->detail().outcome().contains(u"Rejected by carla"_s));
            QCOMPARE(inbox->detail().outcome().count(u"Change freeze"_s), 1);
            openMember(fixture, inbox, ids[0]);
        }
    }

    void setPageSaysIfTheApprovalWouldNotCount()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        fixture.broker.sql(
            "UPDATE workflow_definitions SET approver_role_id = (SELECT id FROM roles WHERE name = "
            "'approver'), further_groups = (SELECT jsonb_build_array(jsonb_build_object("
            "'role_id', id, 'role_name', name, 'min_approvers', 1)) FROM roles WHERE name = "
            "'admin')");
        for (const QString &id : shop.submitSet(shop.addSecrets(u"shop/prod/db-"_s, 2)))
            fixture.broker.approve(id);
        InboxPage *inbox = inboxOf(fixture, u"carla"_s);
        inbox->showView(InboxPage::View::All);
        expectText(inbox, u"your vote won't count"_s);
    }

    void setOfReadsIsOneRowThatLeadsToEachReveal()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        const QByteArray read = R"({"target_keys":["PASSWORD"]})";
        const QStringList ids = shop.vault.submitSet({{refs[0], read}, {refs[1], read}});
        for (const QString &id : ids)
            fixture.broker.approve(id);
        shop.vault.work();
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        QCOMPARE(test::rowsIn(inbox).size(), 1);
        QVERIFY(test::rowsIn(inbox).front().contains(u"ready to reveal"_s));
        awaitOffer(inbox, u"reveal"_s);
        test::savePicture(inbox, u"set-of-reads"_s);
        for (const QString &id : ids) {
            openMember(fixture, inbox, id);
            awaitOffer(inbox, u"reveal"_s);
        }
    }

    void wholeSetOfReadsIsRevealedWithTwoCalls()
    {
        test::ProxiedFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 4);
        const QByteArray read = R"({"target_keys":["PASSWORD"]})";
        const QStringList ids = shop.vault.submitSet(
            {{refs[0], read}, {refs[1], read}, {refs[2], read}, {refs[3], read}});
        for (const QString &id : ids.first(3))
            fixture.broker.approve(id);
        shop.vault.work();
        const QByteArray first = R"({"requests":[{"id":")" + ids[0].toUtf8() + R"("}]})";
        QCOMPARE(fixture.broker.post(u"/api/v1/reveals"_s, u"developer"_s, first).status, 200);

        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        press(inbox, u"reveal"_s);
        auto *dialog = fixture.dialog<console::RevealDialog>();
        press(dialog, u"revealAll"_s);
        test::settle(fixture.session());
        const auto rows = dialog->findChildren<console::RevealedValue *>();
        QCOMPARE(rows.size(), 3);
        for (qsizetype at = 0; at < rows.size(); ++at) {
            QVERIFY(rows[at]->item().name.startsWith(u"PASSWORD in "_s));
            QVERIFY(rows[at]->item().name.endsWith(refs[at]));
            QTRY_COMPARE(rows[at]->hasValue(), at > 0);
        }
        test::savePicture(dialog, u"reveal-set"_s);
        QCOMPARE(fixture.proxy.requests("POST /api/v1/reveals").size(), 1U);
        std::size_t listings = 0;
        for (const QString &id : ids)
            listings +=
                fixture.proxy.requests("GET /api/v1/requests/" + id.toUtf8() + "/wraps").size();
        QCOMPARE(listings, 1U);
    }

    void revealWarnsIfAnySecretOfTheSetChangedAfterItsRead()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        const QByteArray read = R"({"target_keys":["PASSWORD"]})";
        const QStringList ids = shop.vault.submitSet({{refs[0], read}, {refs[1], read}});
        for (const QString &id : ids)
            fixture.broker.approve(id);
        shop.vault.work();
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        QTRY_VERIFY(fixture.session().isLive());
        QTRY_COMPARE(inbox->detail().members().size(), 2U);
        test::settle(fixture.session());
        shop.vault.execute(refs[1], R"({"key_values":{"PASSWORD":"rotated-4711"}})");
        QTRY_VERIFY(std::ranges::any_of(inbox->detail().members(), [](const auto &member) {
            return member.warnings.contains(u"changed_after_read"_s);
        }));
        press(inbox, u"reveal"_s);
        expectText(fixture.dialog<console::RevealDialog>(),
                   refs[1] + u": The secret was changed or deleted after this read"_s);
    }

    void endedAccessNoLongerOffersUnrevealedValues()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        shop.vault.write(u"shop/prod/db"_s, {u"PASSWORD"_s, u"USER"_s});
        const QString id = shop.vault.execute(
            u"shop/prod/db"_s, R"({"target_keys":["PASSWORD","USER"],"access_seconds":7200})");
        const QString wrap = fixture.broker.value("SELECT min(id::text) FROM secret_wraps");
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/wraps/%2/consume"_s.arg(id, wrap), u"developer"_s)
                     .status,
                 200);
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        press(inbox, u"reveal"_s);
        auto *values = fixture.dialog<console::RevealDialog>();
        expectText(values, u"“Reveal again” until your access ends"_s);
        test::savePicture(values, u"timed-reveal"_s);
        values->reject();
        press(inbox, u"endAccess"_s);
        confirm(fixture.dialog<console::ConfirmDialog>(), {});
        expectText(inbox, u"Access has ended"_s);
        test::savePicture(inbox, u"access-ended"_s);
        QVERIFY(!test::offers(inbox, u"reveal"_s));
    }

    void afterAPartialWriteOnlyTheRestIsRequestedAgain()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        const QStringList ids = shop.submitSet(refs);
        for (const QString &id : ids)
            fixture.broker.approve(id);
        shop.vault.refuseWrites(refs[1]);
        shop.vault.work();
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        openMember(fixture, inbox, ids[0]);
        QVERIFY(!ConsoleFixture::child<QPushButton>(inbox, u"again"_s)->isVisible());
        awaitOffer(inbox, u"undoSet"_s);
        awaitOffer(inbox, u"undoOnly"_s);
        openMember(fixture, inbox, ids[1]);
        awaitOffer(inbox, u"again"_s, u"Re&quest only this secret…"_s);
    }

    void endingAccessToSetReportsSecretsThatRemainAccessible()
    {
        test::ProxiedFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        const QByteArray read = R"({"target_keys":["PASSWORD"],"access_seconds":7200})";
        const QStringList ids = shop.vault.submitSet({{refs[0], read}, {refs[1], read}});
        const QString &id = ids[0];
        fixture.broker.approve(ids[1]);
        fixture.broker.approve(id);
        shop.vault.work();
        const QString path = u"/api/v1/requests/"_s + id;
        const QString wrap = fixture.broker.value(
            "SELECT id FROM secret_wraps WHERE request_id = '" + id.toUtf8() + '\'');
        QCOMPARE(
            fixture.broker.post(u"%1/wraps/%2/consume"_s.arg(path, wrap), u"developer"_s).status,
            200);
        const QString remains = u"Access to 1 secret remains."_s;
        QJsonObject reply =
            QJsonDocument::fromJson(fixture.broker.get(path, u"developer"_s).body).object();
        reply[u"warnings"] = QJsonArray{u"access_remains"_s};
        reply[u"warning_texts"] = QJsonArray{remains};
        reply[u"warning_levels"] = QJsonArray{u"danger"_s};
        fixture.proxy.spoil("POST " + path.toUtf8(), {.body = QJsonDocument(reply).toJson()});
        InboxPage *inbox = inboxOf(fixture, u"developer"_s);
        openMember(fixture, inbox, id);
        press(inbox, u"endAccess"_s);
        auto *dialog = fixture.dialog<console::ConfirmDialog>();
        expectText(
            dialog,
            u"This ends access to all 2 secrets in the set, except any that you lack permission for."_s);
        confirm(dialog, {});
        QCOMPARE(inbox->notice(), remains);
        QCOMPARE(inbox->notices().shown().tone, console::Tone::Bad);
    }

    void theConfirmationLoadsAllMembersWithOneCall()
    {
        test::ProxiedFixture fixture;
        SampleShop shop(fixture.broker);
        shop.submitSet(shop.addSecrets(u"shop/staging/db-"_s, 12));
        fixture.signIn(u"approver"_s);
        fixture.stopPolling();
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::settle(fixture.session());
        QPushButton *offer = awaitOffer(inbox, u"approve"_s, u"&Approve 12…"_s);
        const std::size_t before = fixture.proxy.requests({}).size();
        ConsoleFixture::click(offer);
        awaitOffer(fixture.dialog<DecisionDialog>(), u"send"_s, u"&Approve 12 requests"_s);
        QCOMPARE(fixture.proxy.requests({}).size(), before + 1);
    }

    void openConfirmationDeselectsMemberOnceAgentReportsMisspelledKey()
    {
        test::ProxiedFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/staging/db-"_s, 2);
        const QStringList ids =
            shop.vault.submitSet({{refs[0], R"({"key_values":{"PASSWORD":"k8Qz3mVw"}})"},
                                  {refs[1], R"({"key_values":{"PASWORD":"k8Qz3mVw"}})"}});
        const QString &first = ids[0];
        const QString &misspelled = ids[1];
        fixture.signIn(u"approver"_s);
        fixture.stopPolling();
        press(fixture.page<InboxPage>(u"inbox"_s), u"approve"_s, u"&Approve 2…"_s);
        auto *dialog = fixture.dialog<DecisionDialog>();
        awaitOffer(dialog, u"send"_s, u"&Approve 2 requests"_s);
        test::settle(fixture.session());

        shop.vault.work();
        expectText(dialog, u"Deselected because of a new concern."_s);
        QVERIFY(!tickOf(dialog, misspelled)->isChecked());
        QVERIFY(tickOf(dialog, first)->isChecked());
    }
};

QTEST_MAIN(TestConsoleSets)
#include "tst_console_sets.moc"
