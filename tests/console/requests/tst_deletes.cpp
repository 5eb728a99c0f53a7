// The console shows, decides and undoes the delete of a secret, which a real agent carries out.
#include "console/requests/decide/decide_request_dialog.h"
#include "console/requests/inbox_page.h"
#include "console/requests/submit/undo_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/settle.h"
#include "tests/support/programs/agent_process.h"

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

    void aDeleteIsApprovedAndUndone()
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
        const QString id =
            broker
                .post(
                    u"/api/v1/requests"_s, u"developer"_s,
                    R"({"target_provider_type":"file","target_secret_ref":"old","cluster_name":"eu-1",)"
                    R"("justification":"retired","deletes_secret":true})")
                .json()[u"id"]
                .toString();
        QVERIFY(!id.isEmpty());

        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return approve->isVisible() && approve->isEnabled(); }));
        ConsoleFixture::click(approve);
        auto *dialog = fixture.dialog<console::DecideRequestDialog>();
        auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return send->isEnabled(); }));
        QVERIFY2(textsOf(dialog).contains(u"asks to DELETE"_s), qPrintable(textsOf(dialog)));
        QCOMPARE(send->text(), u"&Approve delete"_s);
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
        QVERIFY2(textsOf(undo).contains(u"The deleted secret comes back"_s),
                 qPrintable(textsOf(undo)));
        QVERIFY(!undo->findChild<console::ScheduleField *>()->isVisible());
        QTest::keyClicks(undo->focusWidget(), u"needed"_s);
        test::settle(fixture.session());
        test::clickOn(undo, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return shown().restoresSecret; }));
        broker.approve(shown().id.toString(QUuid::WithoutBraces));
        QVERIFY(ConsoleFixture::waitFor([&] { return secret.exists(); }));
    }
};

QTEST_MAIN(TestDeletes)
#include "tst_deletes.moc"
