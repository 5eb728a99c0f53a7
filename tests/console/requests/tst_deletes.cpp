// The console requests, decides and undoes the delete of a secret, which a real agent carries out.
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/delete_dialog.h"
#include "console/requests/submit/undo_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/settle.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/services/secret_rows.h"

#include <QLabel>
#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

class TestDeletes : public QObject
{
    Q_OBJECT

    static QString textsOf(const QWidget *place)
    {
        QString texts;
        for (const auto *block : place->findChildren<console::TextBlock *>())
            texts += block->isVisible() ? QString(block->text() + u'\n') : QString();
        return texts;
    }

private Q_SLOTS:

    void secretDeletionCanBeApprovedAndUndone()
    {
        ConsoleFixture fixture;
        test::BrokerFixture &broker = fixture.broker;
        const QTemporaryDir root;
        QFile secret(root.filePath(u"old.json"_s));
        QVERIFY(secret.open(QIODevice::WriteOnly) && secret.write(R"({"A":"b"})") > 0);
        secret.close();
        const auto minted = broker.mintAgent(R"({"cluster":"eu-1"})");
        const test::AgentProcess agent({{u"SB_CP_ENDPOINT"_s, broker.application->url()},
                                        {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                                        {u"SB_AGENT_ID"_s, minted.id},
                                        {u"SB_AGENT_SECRET"_s, QString::fromLatin1(minted.secret)},
                                        {u"SB_CLUSTER_NAME"_s, u"eu-1"_s},
                                        {u"SB_FILE_ROOT"_s, root.path()},
                                        {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
                                        {u"SB_CLAIM_INTERVAL"_s, u"50ms"_s}});
        QCOMPARE(broker
                     .post(u"/api/v1/jobs"_s, u"admin"_s,
                           R"({"job_type":"discover","agent_scope":{"cluster_name":"eu-1"},)"
                           R"("payload":{"target_provider_type":"file"}})")
                     .status,
                 201);
        QVERIFY(ConsoleFixture::waitFor([&] { return broker.count("secrets") == 1; }));
        fixture.signIn(u"developer"_s);
        test::press(fixture.page<console::Page>(u"secrets"_s), u"deleteSecret"_s);
        auto *form = fixture.dialog<console::DeleteSecretDialog>();
        QTRY_VERIFY(test::effectIn(form).contains(u"needs 1"_s));
        QVERIFY2(textsOf(form).contains(u"Deleting a secret does not revoke its values."_s),
                 qPrintable(textsOf(form)));
        QVERIFY(!textsOf(form).contains(u"You can restore the secret"_s));
        QVERIFY(std::ranges::any_of(form->findChildren<console::Banner *>(), [](const auto *note) {
            return note->details().contains(u"You can restore the secret"_s);
        }));
        QTest::keyClicks(form->focusWidget(), u"retired"_s);
        test::clickOn(form, u"send"_s);
        test::waitUntilClosed(form);
        const QString id = broker.value("SELECT id FROM access_requests WHERE deletes_secret");
        QVERIFY(!id.isEmpty());
        fixture.session().signOut();

        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return approve->isVisible() && approve->isEnabled(); }));
        ConsoleFixture::click(approve);
        auto *dialog = fixture.dialog<console::DecisionDialog>();
        auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return send->isEnabled(); }));
        QVERIFY2(textsOf(dialog).contains(u"wants to DELETE"_s), qPrintable(textsOf(dialog)));
        QCOMPARE(send->text(), u"&Approve deletion"_s);
        send->click();
        QVERIFY(ConsoleFixture::waitFor([&] { return broker.statusOf(id) == u"executed"_s; }));
        QVERIFY(!secret.exists());

        fixture.session().signOut();
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        const auto shown = [&] { return page->detail().request(); };
        QVERIFY(ConsoleFixture::waitFor([&] { return shown().mayUndo.value_or(false); }));
        // The form would take it for a change without keys.
        QVERIFY(!ConsoleFixture::child<QPushButton>(page, u"again"_s)->isVisible());
        test::clickOn(page, u"undo"_s);
        auto *undo = fixture.dialog<console::UndoDialog>();
        QVERIFY2(textsOf(undo).contains(u"Restoring brings back the deleted secret"_s),
                 qPrintable(textsOf(undo)));
        QVERIFY(!undo->findChild<console::ScheduleField *>()->isVisible());
        undo->reject();

        // A colleague may not see the request, but may undo it.
        fixture.session().signOut();
        broker.addUser(u"pia"_s, {u"developer"_s});
        fixture.signIn(u"pia"_s);
        auto *secrets = fixture.page<console::Page>(u"secrets"_s);
        QTRY_VERIFY2(test::detailTextIn(secrets).contains(u"Deleted by developer"_s),
                     qPrintable(test::detailTextIn(secrets)));
        for (const QString &button : {u"read"_s, u"rotate"_s, u"deleteSecret"_s})
            QVERIFY(!test::offers(secrets, button));
        test::press(secrets, u"undoDelete"_s);
        undo = fixture.dialog<console::UndoDialog>();
        page = fixture.allRequests();
        QTest::keyClicks(undo->focusWidget(), u"needed"_s);
        test::settle(fixture.session());
        test::clickOn(undo, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return shown().restoresSecret; }));
        broker.approve(shown().id.toString(QUuid::WithoutBraces));
        QVERIFY(ConsoleFixture::waitFor([&] { return secret.exists(); }));
    }

    void deleteFormCannotBeSubmittedBeforePreviewOrAfterRefusal()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(test::listedSecret("eu", "kubernetes", "shop/db"));
        fixture.signIn(u"developer"_s);
        for (const bool isLocked : {false, true}) {
            console::DeleteSecretDialog form(fixture.session(), {.isLocked = isLocked},
                                             {.targetProviderType = u"kubernetes"_s,
                                              .targetSecretRef = u"shop/db"_s,
                                              .clusterName = u"eu"_s});
            form.show();
            auto *send = ConsoleFixture::child<QPushButton>(&form, u"send"_s);
            send->click();
            // A running submission would disable it.
            QVERIFY(send->isEnabled());
            QTRY_VERIFY(!send->isVisible());
            QVERIFY2(form.problem().contains(isLocked ? u"locked"_s : u"kubernetes"_s,
                                             Qt::CaseInsensitive),
                     qPrintable(form.problem()));
        }
    }
};

QTEST_MAIN(TestDeletes)
#include "tst_deletes.moc"
