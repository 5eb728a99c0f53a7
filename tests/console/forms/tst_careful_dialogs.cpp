// Confirmation before irreversible losses: keys without values, and secrets that are still being
// loaded.
#include "console/agents/create_agent_dialog.h"
#include "console/forms/confirm_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/decide/reveal_dialog.h"
#include "console/requests/requests_page.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/seeded_data.h"

#include <QMessageBox>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using console::SubmitRequestDialog;
using test::clickOn;
using test::ConsoleBench;

namespace {

/// Answers the question whether empty values are intended.
void answerEmptyValues(ConsoleBench &bench, bool isMeant)
{
    auto *question = bench.dialog<QMessageBox>();
    for (QAbstractButton *button : question->buttons()) {
        const bool writes = question->buttonRole(button) == QMessageBox::DestructiveRole;
        if (writes == isMeant)
            return ConsoleBench::click(button);
    }
    qFatal("the question has no such answer");
}

} // namespace

class TestCarefulDialogs : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void valuesThatALockTookAreNotWrittenEmpty()
    {
        ConsoleBench bench;
        bench.signIn(u"developer"_s);
        clickOn(bench.page<console::RequestsPage>(u"requests"_s), u"newRequest"_s);
        auto *dialog = bench.dialog<SubmitRequestDialog>();
        ConsoleBench::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"file"_s);
        test::typeInto(dialog, u"secret"_s, u"shop/db"_s);
        ConsoleBench::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(u"x"_s);
        test::typeInto(dialog, u"key"_s, u"PASSWORD"_s);
        test::typeInto(dialog, u"value"_s, u"s3cret"_s);
        dialog->keys().forget();
        QVERIFY(ConsoleBench::child<QLineEdit>(dialog, u"value"_s)
                    ->placeholderText()
                    .contains(u"locked"_s));
        clickOn(dialog, u"send"_s);
        answerEmptyValues(bench, false);
        QTest::qWait(200);
        QCOMPARE(bench.broker.count("access_requests"), 0);
        clickOn(dialog, u"send"_s);
        answerEmptyValues(bench, true);
        QVERIFY(ConsoleBench::waitFor([&] { return bench.broker.count("access_requests") == 1; }));
    }

    void aValueOnItsWayIsWaitedFor()
    {
        test::ProxiedBench bench;
        const QString id = bench.broker.submitRead();
        const test::BrokerBench::BenchAgent agent = bench.broker.mintAgent();
        bench.broker.approve(id);
        test::answerRead(bench.broker, agent, id, {{u"A"_s, "value of A"}});
        bench.signIn(u"developer"_s);
        auto *page = bench.page<console::RequestsPage>(u"requests"_s);
        page->open(id);
        auto *open = ConsoleBench::child<QPushButton>(page, u"reveal"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return open->isVisible() && open->isEnabled(); }));
        ConsoleBench::click(open);
        auto *dialog = bench.dialog<console::RevealDialog>();
        QPushButton *reveal = nullptr;
        QVERIFY(ConsoleBench::waitFor([&] {
            reveal = dialog->findChild<QPushButton *>(u"reveal-A"_s);
            return reveal && reveal->isVisible();
        }));
        bench.proxy.delay("POST /api/v1/requests", 1500ms);
        ConsoleBench::click(reveal);
        dialog->reject();
        QVERIFY(dialog->isVisible());
        QVERIFY2(dialog->problem().contains(u"on its way"_s), qPrintable(dialog->problem()));
        QVERIFY(ConsoleBench::waitFor([&] {
            return dialog->findChild<console::SecretReveal *>()->lines().value().view() ==
                   "value of A";
        }));
        QCOMPARE(dialog->problem(), QString());
    }

    void aNewAgentsSecretIsWaitedFor()
    {
        test::ProxiedBench bench;
        bench.signIn(u"admin"_s);
        clickOn(bench.page<console::ObjectPage>(u"agents"_s), u"newAgent"_s);
        auto *dialog = bench.dialog<console::MintAgentDialog>();
        test::typeInto(dialog, u"name"_s, u"eu-1"_s);
        bench.proxy.delay("POST /api/v1/agents", 1500ms);
        clickOn(dialog, u"send"_s);
        dialog->reject();
        QVERIFY(dialog->isVisible());
        auto *stored = ConsoleBench::child<QCheckBox>(dialog, u"stored"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return stored->isVisible(); }));
        QCOMPARE(dialog->problem(), QString());
        // A change of the theme must not offer to create the agent again.
        bench.console().theme().apply(console::LookChoice::Dark);
        QVERIFY(ConsoleBench::child<QPushButton>(dialog, u"send"_s)->isHidden());
    }

    void aWithdrawalIsConfirmedAndDone()
    {
        ConsoleBench bench;
        const QString id = bench.broker.submitPatch();
        bench.signIn(u"developer"_s);
        auto *page = bench.page<console::RequestsPage>(u"requests"_s);
        page->open(id);
        auto *withdraw = ConsoleBench::child<QPushButton>(page, u"withdraw"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return withdraw->isVisible(); }));
        ConsoleBench::click(withdraw);
        auto *confirm = bench.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        test::waitUntilClosed(confirm);
        QCOMPARE(bench.broker.value("SELECT status FROM access_requests"), u"cancelled"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return !withdraw->isVisible(); }));
    }
};

QTEST_MAIN(TestCarefulDialogs)
#include "tst_careful_dialogs.moc"
