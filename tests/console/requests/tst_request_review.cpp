// What approvers see on the request page and in its confirmations, on a laptop screen.
// SB_TEST_PICTURES=FOLDER saves screenshots in both themes.
#include "console/requests/inbox/inbox_page.h"
#include "console/style/time_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/painted_texts.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/sample_company.h"
#include "tests/console/support/screen.h"
#include "tests/console/support/settle.h"

#include <QApplication>
#include <QCheckBox>
#include <QDir>
#include <QJsonDocument>
#include <QTest>
#include <QTextBlock>

using namespace Qt::StringLiterals;
using namespace sb;
using console::Banner;
using console::InboxPage;
using test::ConsoleFixture;

class TestRequestReview : public QObject
{
    Q_OBJECT

    static constexpr auto newPassword = R"("key_values":{"PASSWORD":"v"})";
    static inline const QString objection = u"Do not approve: Emil's hotfix is live."_s;

    static InboxPage *showRequest(ConsoleFixture &fixture, const QString &user, const QString &id)
    {
        fixture.signIn(user);
        // A maximized window, without its title bar.
        fixture.window().resize(1366, 740);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::settle(fixture.session());
        inbox->open(id);
        test::settle(fixture.session());
        return inbox;
    }

    static void addComment(ConsoleFixture &fixture, const QString &id, const QString &author,
                           const QString &text)
    {
        const QByteArray body = QJsonDocument(QJsonObject{{u"text"_s, text}}).toJson();
        QCOMPARE(
            fixture.broker.post(u"/api/v1/requests/%1/comments"_s.arg(id), author, body).status,
            201);
    }

    static QString statusOf(ConsoleFixture &fixture, const QString &id)
    {
        return fixture.broker.value("SELECT status FROM access_requests WHERE id = '" +
                                    id.toUtf8() + '\'');
    }

    static QPushButton *awaitSend(QWidget *dialog)
    {
        auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
        if (!ConsoleFixture::waitFor([send] { return send->isEnabled(); }))
            qFatal("the dialog's button stays disabled");
        test::settle();
        return send;
    }

    /// Returns the names of the parts that are fully visible without scrolling, from top to bottom.
    static QStringList partsInView(QWidget *parent, const QStringList &names)
    {
        QMap<int, QString> visible;
        for (const QString &name : names) {
            const auto *part = ConsoleFixture::child<QWidget>(parent, name);
            if (part->isVisible() && part->visibleRegion().boundingRect().size() == part->size())
                visible.insert(part->mapToGlobal(QPoint()).y(), name);
        }
        return visible.values();
    }

    static QString textOf(const QWidget *parent)
    {
        QStringList texts;
        for (const auto *block : parent->findChildren<console::TextBlock *>()) {
            if (block->isVisible())
                texts.append(block->toPlainText());
        }
        return texts.join(u'\n');
    }

    static QString boldTextOf(const QWidget *banner)
    {
        QString bold;
        const QTextBlock block =
            banner->findChild<console::TextBlock *>()->document()->firstBlock();
        for (const QTextLayout::FormatRange &range : block.textFormats()) {
            if (range.format.fontWeight() > QFont::Normal)
                bold += block.text().mid(range.start, range.length);
        }
        return bold;
    }

    static void savePictures(ConsoleFixture &fixture, QWidget &widget, const QString &name)
    {
        const QString folder = qEnvironmentVariable("SB_TEST_PICTURES");
        if (folder.isEmpty())
            return;
        for (const bool isDark : {true, false}) {
            fixture.console().theme().apply(isDark ? console::ThemeChoice::Dark
                                                   : console::ThemeChoice::Light);
            test::settle();
            const QString file = name + (isDark ? u"-dark.png"_s : u"-light.png"_s);
            QVERIFY(widget.grab().save(QDir(folder).filePath(file)));
        }
    }

private Q_SLOTS:

    void everythingForTheDecisionIsVisibleInOrder()
    {
        ConsoleFixture fixture;
        test::SampleCompany company(fixture.broker);
        InboxPage *inbox = showRequest(fixture, u"ben"_s, company.openChange);
        savePictures(fixture, fixture.window(), u"request"_s);
        company.ask(u"emil"_s, u"shop/prod/database"_s, newPassword, "Hotfix, OPS-823");
        addComment(fixture, company.openChange, u"carla"_s, objection);
        QTRY_VERIFY(test::selectedRowIn(inbox).contains(u"comment"_s));
        test::settle(fixture.session());
        savePictures(fixture, fixture.window(), u"request-with-warning"_s);

        const QStringList ofPage{u"requestReason"_s, u"warnings"_s, u"colleagueComment"_s,
                                 u"requestKeys"_s,   u"thread"_s,   u"next"_s};
        QCOMPARE(partsInView(inbox, ofPage), ofPage);
        const QString page = test::detailTextIn(inbox);
        QVERIFY(page.startsWith(u"Dora Novak"_s));
        QCOMPARE(test::factIn(inbox, u"Author"_s), u"Dora Novak's reason (dora@example.org)"_s);
        QVERIFY(test::factIn(inbox, u"About"_s).startsWith(u"Requested "_s));
        QCOMPARE(page.count(objection), 1);
        // Samira's approval with its comment, and the approval that is still missing.
        QCOMPARE(textOf(ConsoleFixture::child<QWidget>(inbox, u"thread"_s)).split(u'\n').size(), 3);
        QVERIFY2(page.contains(u"random, 32 characters"_s), qPrintable(page));
        QVERIFY2(!page.contains(u"Secret last updated"_s), qPrintable(page));

        test::press(inbox, u"approve"_s);
        auto *dialog = fixture.dialog<console::FormDialog>();
        awaitSend(dialog);
        savePictures(fixture, *dialog, u"confirmation"_s);
        const QStringList ofDialog{u"requestReason"_s, u"colleagueComment"_s, u"warnings"_s,
                                   u"requestKeys"_s, u"effect"_s};
        QCOMPARE(partsInView(dialog, ofDialog), ofDialog);
        for (const QString &text : {u"dora@example.org"_s, u"OPS-822"_s, u"Carla Mendes"_s,
                                    objection, inbox->detail().request().warningTexts.front()})
            QVERIFY2(textOf(dialog).contains(text), qPrintable(text));
        dialog->reject();

        ConsoleFixture::child<Banner>(inbox, u"warnings"_s)->findChild<QPushButton *>()->click();
        QTRY_COMPARE(inbox->detail().request().justification, u"Hotfix, OPS-823"_s);
    }

    void approvalEffectIsShownWholeWithoutBoldFirstSentence()
    {
        ConsoleFixture fixture;
        test::SampleCompany company(fixture.broker);
        InboxPage *inbox =
            showRequest(fixture, u"ben"_s,
                        company.ask(u"emil"_s, u"shop/prod/database"_s, newPassword, "OPS-1"));
        const QString effect = inbox->detail().request().approvalEffect;
        QVERIFY2(effect.contains(u". "_s), qPrintable(effect));
        const auto *next = ConsoleFixture::child<Banner>(inbox, u"next"_s);
        QCOMPARE(next->text(), effect);
        QCOMPARE(boldTextOf(next), QString());
        test::press(inbox, u"approve"_s);
        awaitSend(fixture.dialog<console::FormDialog>());
        const auto *confirmed =
            ConsoleFixture::child<Banner>(fixture.dialog<console::FormDialog>(), u"effect"_s);
        QVERIFY(confirmed->text().endsWith(effect));
        QCOMPARE(boldTextOf(confirmed), u"Production."_s);
    }

    void theCommentTagStaysVisibleInACrowdedRow()
    {
        ConsoleFixture fixture;
        test::SampleCompany company(fixture.broker);
        company.ask(u"emil"_s, u"shop/prod/database"_s, newPassword, "Hotfix, OPS-823");
        addComment(fixture, company.openChange, u"carla"_s, objection);
        InboxPage *inbox = showRequest(fixture, u"ben"_s, company.openChange);
        QStringList painted;
        for (const test::PaintedText &each :
             test::textsPaintedBy(*inbox->panel().view().viewport()))
            painted.append(each.text);
        QVERIFY2(painted.contains(u"comment"_s) && painted.contains(u"+1"_s),
                 qPrintable(painted.join(u'|')));
    }

    void keyCheckOmitsRedundantDetails()
    {
        ConsoleFixture fixture;
        test::SampleCompany company(fixture.broker);
        // Dora's last change of this secret only set PASSWORD.
        const QString ref = u"shop/prod/database"_s;
        const QString sameKey = company.ask(u"emil"_s, ref, newPassword, "OPS-1");
        const QString otherKey = company.ask(
            u"dora"_s, ref,
            R"("key_values":{"USER":{"generate":{"length":40,"alphabet":"0123456789"}}})", "OPS-2");
        InboxPage *inbox = showRequest(fixture, u"ben"_s, sameKey);
        QVERIFY(test::factIn(inbox, u"Key check"_s).endsWith(u"Broker by Dora Novak."_s));
        inbox->open(otherKey);
        QTRY_VERIFY(inbox->detail().request().history);
        const QString time =
            console::relativeText(inbox->detail().request().history.value().lastChangeAt.value());
        QVERIFY(test::factIn(inbox, u"Key check"_s).endsWith(time + u" by Dora Novak."_s));
        QVERIFY(test::cardIn(inbox).contains(u"0123456789"_s));
    }

    void longTextsDoNotPushWarningsOrKeysOutOfView_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("many words") << QString(u"All is well. "_s.repeated(200) + u"The end"_s);
        QTest::newRow("many lines") << QString(u"a\n"_s.repeated(60) + u"The end"_s);
    }

    void longTextsDoNotPushWarningsOrKeysOutOfView()
    {
        QFETCH(const QString, text);
        ConsoleFixture fixture;
        test::SampleCompany company(fixture.broker);
        const QString id = company.ask(u"emil"_s, u"shop/prod/database"_s, newPassword,
                                       text.toUtf8().replace('\n', "\\n"));
        addComment(fixture, id, u"carla"_s, text + u'!');
        InboxPage *inbox = showRequest(fixture, u"ben"_s, id);
        test::press(inbox, u"approve"_s);
        auto *dialog = fixture.dialog<console::FormDialog>();
        awaitSend(dialog);
        savePictures(fixture, *dialog, u"confirmation-long"_s);
        const QStringList parts{u"warnings"_s, u"colleagueComment"_s, u"cardItem"_s};
        for (QWidget *view : std::initializer_list<QWidget *>{inbox, dialog}) {
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            QCOMPARE(partsInView(view, parts).size(), parts.size());
            QCOMPARE(test::factIn(view, u"Full reason"_s), text);
            QCOMPARE(test::factIn(view, u"Full comment"_s), text + u'!');
        }
    }

    void anUnseenWarningStopsTheApproval_data()
    {
        QTest::addColumn<QString>("user");
        QTest::addColumn<QString>("action");
        QTest::newRow("approval") << u"ben"_s << u"approve"_s;
        QTest::newRow("emergency") << u"emil"_s << u"emergency"_s;
    }

    void anUnseenWarningStopsTheApproval()
    {
        QFETCH(const QString, user);
        QFETCH(const QString, action);
        test::ProxiedFixture fixture;
        test::SampleCompany company(fixture.broker);
        const QString id = company.openChange;
        test::press(showRequest(fixture, user, id), action);
        const QPointer<console::FormDialog> dialog = fixture.dialog<console::FormDialog>();
        fixture.stopPolling();
        dialog->findChild<QPlainTextEdit *>()->setPlainText(u"Checked with Dora"_s);
        QPushButton *send = awaitSend(dialog);
        company.ask(u"admin"_s, u"shop/prod/database"_s, newPassword, "Hotfix");
        QVERIFY(!dialog->findChild<Banner *>(u"warnings"_s));
        send->setFocus();
        send->click();
        QTRY_VERIFY(!dialog || dialog->findChild<Banner *>(u"warnings"_s));
        QCOMPARE(statusOf(fixture, id), u"pending"_s);
        QVERIFY(dialog->problem().contains(u"new warning"_s));
        // Pressing Enter again neither approves nor discards the comment.
        QVERIFY(!qobject_cast<QPushButton *>(dialog->focusWidget()));
        awaitSend(dialog);
        savePictures(fixture, *dialog, u"new-warning-"_s + action);
        send->click();
        test::waitUntilClosed(dialog.data());
        QCOMPARE(statusOf(fixture, id), u"approved"_s);
        QVERIFY(fixture.proxy.requests("POST /api/v1/decisions")
                    .back()
                    .body.contains("Checked with Dora"));
    }

    void aSecondWarningDeselectsTheRequestAgain()
    {
        ConsoleFixture fixture;
        test::SampleCompany company(fixture.broker);
        const QString id =
            fixture.broker.value("SELECT id FROM access_requests WHERE status = "
                                 "'pending' AND effective_ref = 'billing/staging/mail'");
        fixture.signIn(u"ben"_s);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::chooseRow(inbox, u"billing/staging/database"_s);
        test::press(inbox, u"approve"_s);
        auto *dialog = fixture.dialog<console::FormDialog>();
        awaitSend(dialog);
        auto *tick = ConsoleFixture::child<QCheckBox>(dialog, u"tick-"_s + id);
        company.ask(u"dora"_s, u"billing/staging/mail"_s, newPassword, "Hotfix");
        Q_EMIT fixture.session().refreshDue();
        QTRY_VERIFY(!tick->isChecked());
        tick->click();
        test::settle(fixture.session());
        QVERIFY(tick->isChecked());

        fixture.broker.sql("UPDATE users SET enabled = false WHERE id = "
                           "(SELECT requester_id FROM access_requests WHERE id = '" +
                           id.toUtf8() + "')");
        Q_EMIT fixture.session().refreshDue();
        QTRY_VERIFY(!tick->isChecked());
        QVERIFY(tick->isEnabled());
    }

    void commentDeselectsOneOfSimilarRequests_data()
    {
        QTest::addColumn<bool>("isLive");
        QTest::newRow("live updates") << true;
        QTest::newRow("polling") << false;
    }

    void commentDeselectsOneOfSimilarRequests()
    {
        QFETCH(const bool, isLive);
        std::optional<ConsoleFixture> direct;
        std::optional<test::ProxiedFixture> proxied;
        ConsoleFixture &fixture = isLive ? direct.emplace() : proxied.emplace();
        const test::SampleCompany company(fixture.broker);
        const auto idOf = [&](const QByteArray &name) {
            return fixture.broker.value("SELECT id FROM access_requests WHERE status = 'pending' "
                                        "AND effective_ref = 'billing/staging/" +
                                        name + '\'');
        };
        const QString early = idOf("payments");
        const QString late = idOf("mail");
        addComment(fixture, early, u"carla"_s, objection);
        fixture.signIn(u"ben"_s);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::chooseRow(inbox, u"billing/staging/database"_s);
        QTRY_COMPARE(fixture.session().isLive(), isLive);
        test::press(inbox, u"approve"_s);
        const QPointer<console::FormDialog> dialog = fixture.dialog<console::FormDialog>();
        awaitSend(dialog);
        QCOMPARE(dialog->findChildren<QCheckBox *>().size(), 2);
        QVERIFY(!dialog->findChild<QCheckBox *>(u"tick-"_s + early));

        addComment(fixture, late, u"carla"_s, objection);
        auto *tick = ConsoleFixture::child<QCheckBox>(dialog, u"tick-"_s + late);
        QTRY_VERIFY(!tick->isChecked());
        awaitSend(dialog);
        savePictures(fixture, *dialog, u"batch"_s);
        QVERIFY(textOf(dialog).contains(objection));
        // Once the user selects the request, the same comment doesn't deselect it again.
        tick->click();
        Q_EMIT fixture.session().refreshDue();
        test::settle(fixture.session());
        // It arrived in the background, so it must be confirmed separately.
        awaitSend(dialog)->click();
        QTRY_VERIFY(dialog->problem().startsWith(u"Nothing was saved."_s));
        awaitSend(dialog)->click();
        test::waitUntilClosed(dialog.data());
        QCOMPARE(statusOf(fixture, late), u"approved"_s);
        QCOMPARE(statusOf(fixture, early), u"pending"_s);
    }

    void aCorrectionShowsItsChangesAndEarlierComments()
    {
        ConsoleFixture fixture;
        test::SampleCompany company(fixture.broker);
        addComment(fixture, company.openChange, u"carla"_s, objection);
        addComment(fixture, company.openChange, u"dora"_s, u"I'll only change the replica."_s);
        const QString id = company.ask(u"dora"_s, u"shop/prod/database"_s,
                                       R"("key_values":{"REPLICA_PASSWORD":"v"},"corrects_id":")" +
                                           company.openChange.toUtf8() + '"',
                                       "Only the replica, OPS-822");
        addComment(fixture, id, u"dora"_s, u"Please look again."_s);
        InboxPage *inbox = showRequest(fixture, u"ben"_s, id);
        savePictures(fixture, fixture.window(), u"correction"_s);
        const QStringList changes = inbox->detail().request().correction.value().changes;
        QVERIFY(!changes.isEmpty());
        QTRY_VERIFY(textOf(inbox).contains(u"Please look again."_s));
        test::press(inbox, u"approve"_s);
        auto *dialog = fixture.dialog<console::FormDialog>();
        awaitSend(dialog);
        for (QWidget *view : std::initializer_list<QWidget *>{inbox, dialog}) {
            QCOMPARE(test::factIn(view, u"Correction"_s), changes.join(u'\n'));
            QVERIFY(ConsoleFixture::child<Banner>(view, u"colleagueComment"_s)
                        ->text()
                        .contains(objection));
            QCOMPARE(textOf(view).count(objection), 1);
            QVERIFY(textOf(view).contains(u"I'll only change the replica."_s));
        }
    }

    void failedRolloutIsNotShownAsSuccess()
    {
        ConsoleFixture fixture;
        const test::SampleCompany company(fixture.broker);
        const QString id = fixture.broker.value("SELECT id FROM access_requests WHERE "
                                                "justification LIKE '%OPS-790'");
        fixture.broker.sql(R"(
            INSERT INTO argocd_endpoints (id, name, base_url, token_ciphertext, token_kms_key_id, enabled)
            VALUES (gen_random_uuid(), 'argo', 'https://argo.example.org', 'x', 'k', false);
            INSERT INTO gitops_observations
                (request_id, argocd_endpoint_id, application_name, polling_state, timeout_at, terminal_at)
            SELECT r.id, e.id, 'shop', 'failed', now(), now() FROM access_requests r, argocd_endpoints e
            WHERE r.justification LIKE '%OPS-790')");
        InboxPage *inbox = showRequest(fixture, u"ben"_s, id);
        savePictures(fixture, fixture.window(), u"failed-rollout"_s);
        const api::AccessRequest request = inbox->detail().request();
        QVERIFY(!request.rolloutFailure.isEmpty());
        QCOMPARE(inbox->detail().outcome().count(request.rolloutFailure), 1);
        QCOMPARE(ConsoleFixture::child<Banner>(inbox, u"outcome"_s)->property("tone"), u"bad"_s);
        QCOMPARE(console::statusOf(request).tone, console::Tone::Bad);
        QVERIFY(
            console::noticeOf(request, request.requesterId).value().title.contains(u"rollout"_s));
        for (const QString &state : {u"failed"_s, u"applied"_s}) {
            const client::ChangeNotice event{
                .type = u"request.gitops_observation_finished"_s,
                .content = {{u"request_id"_s, id},
                            {u"data"_s, QJsonObject{{u"polling_state"_s, state}}}}};
            QCOMPARE(console::mayChangeList(console::ReceivedEvents(1, event)),
                     state == "failed"_L1);
        }
    }

    void losingAccessRemovesTheRequestAndItsActions()
    {
        ConsoleFixture fixture;
        const test::SampleCompany company(fixture.broker);
        InboxPage *inbox = showRequest(fixture, u"ben"_s, company.openChange);
        QVERIFY(test::offers(inbox, u"approve"_s));
        fixture.broker.sql("DELETE FROM user_roles WHERE user_id = "
                           "(SELECT id FROM users WHERE email = 'ben@example.org')");
        inbox->detail().refresh();
        QTRY_VERIFY(!inbox->detail().outcome().isEmpty());
        test::settle(fixture.session());
        savePictures(fixture, fixture.window(), u"lost-access"_s);
        QVERIFY(!test::offers(inbox, u"approve"_s) && !test::offers(inbox, u"reject"_s));
        const QString page = test::detailTextIn(inbox);
        QCOMPARE(page.count(inbox->detail().outcome()), 1);
        QVERIFY(!page.contains(u"OPS-822"_s));
    }
};

int main(int argc, char *argv[])
{
    const test::OffscreenDisplay display({1366, 768});
    const QApplication application(argc, argv);
    TestRequestReview test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_request_review.moc"
