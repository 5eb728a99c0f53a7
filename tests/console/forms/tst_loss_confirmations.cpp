// Confirmation before irreversible losses: keys without values, and secrets that are still being
// loaded.
#include "console/agents/create_agent_dialog.h"
#include "console/forms/confirm_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/reveal/reveal_dialog.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/seeded_data.h"
#include "tests/console/support/settle.h"
#include "tests/console/support/shown_once.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using console::SubmitRequestDialog;
using test::clickOn;
using test::ConsoleFixture;

namespace {

/// Accepts or declines the prompt about empty values.
void confirmEmptyValues(ConsoleFixture &fixture, bool isIntended)
{
    auto *question = fixture.dialog<console::ConfirmDialog>(u"valueQuestion"_s);
    if (isIntended)
        clickOn(question, u"send"_s);
    else
        question->reject();
}

} // namespace

class TestLossConfirmations : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void submittingValuesWipedByLockNeedsConfirmation()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        clickOn(fixture.allRequests(), u"newRequest"_s);
        auto *dialog = fixture.dialog<SubmitRequestDialog>();
        ConsoleFixture::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"file"_s);
        test::typeInto(dialog, u"secret"_s, u"shop/db"_s);
        ConsoleFixture::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(u"x"_s);
        test::typeInto(dialog, u"key"_s, u"PASSWORD"_s);
        test::typeInto(dialog, u"value"_s, u"s3cret"_s);
        dialog->keys().forget();
        QVERIFY(ConsoleFixture::child<QLineEdit>(dialog, u"value"_s)
                    ->placeholderText()
                    .contains(u"locked"_s));
        clickOn(dialog, u"send"_s);
        confirmEmptyValues(fixture, false);
        test::settle(fixture.session());
        QCOMPARE(fixture.broker.count("access_requests"), 0);
        clickOn(dialog, u"send"_s);
        confirmEmptyValues(fixture, true);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return fixture.broker.count("access_requests") == 1; }));
    }

    void revealDialogStaysOpenWhileValueIsLoading()
    {
        test::ProxiedFixture fixture;
        const QString id = fixture.broker.submitRead();
        const test::BrokerFixture::BenchAgent agent = fixture.broker.mintAgent();
        fixture.broker.approve(id);
        test::completeRead(fixture.broker, agent, id, {{u"A"_s, "value of A"}});
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        page->open(id);
        auto *open = ConsoleFixture::child<QPushButton>(page, u"reveal"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return open->isVisible() && open->isEnabled(); }));
        ConsoleFixture::click(open);
        auto *dialog = fixture.dialog<console::RevealDialog>();
        QPushButton *reveal = nullptr;
        QVERIFY(ConsoleFixture::waitFor([&] {
            reveal = dialog->findChild<QPushButton *>(u"reveal-A"_s);
            return reveal && reveal->isVisible();
        }));
        fixture.proxy.delay("POST /api/v1/requests", 1500ms);
        ConsoleFixture::click(reveal);
        dialog->reject();
        QVERIFY(dialog->isVisible());
        QVERIFY2(dialog->problem().contains(u"still loading"_s), qPrintable(dialog->problem()));
        QVERIFY(ConsoleFixture::waitFor([&] {
            return dialog->findChild<console::SecretReveal *>()->lines().value().view() ==
                   "value of A";
        }));
        QCOMPARE(dialog->problem(), QString());
    }

    void createAgentDialogStaysOpenUntilSecretArrives()
    {
        test::ProxiedFixture fixture;
        fixture.signIn(u"admin"_s);
        clickOn(fixture.page<console::ObjectPage>(u"stores"_s), u"connectStore"_s);
        auto *dialog = fixture.dialog<console::CreateAgentDialog>();
        test::typeInto(dialog, u"name"_s, u"eu-1"_s);
        test::chooseStoreType(dialog);
        fixture.proxy.delay("POST /api/v1/agents", 1500ms);
        clickOn(dialog, u"send"_s);
        dialog->reject();
        QVERIFY(dialog->isVisible());
        QVERIFY(!test::shownOnce(dialog).isEmpty());
        QCOMPARE(dialog->problem(), QString());
        // A change of the theme must not offer to create the agent again.
        fixture.console().theme().apply(console::ThemeChoice::Dark);
        QVERIFY(ConsoleFixture::child<QPushButton>(dialog, u"send"_s)->isHidden());
    }

    void withdrawCancelsRequestAfterConfirmation()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        page->open(id);
        auto *withdraw = ConsoleFixture::child<QPushButton>(page, u"withdraw"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return withdraw->isVisible(); }));
        ConsoleFixture::click(withdraw);
        auto *confirm = fixture.dialog<console::FormDialog>();
        clickOn(confirm, u"send"_s);
        test::waitUntilClosed(confirm);
        QCOMPARE(fixture.broker.value("SELECT status FROM access_requests"), u"cancelled"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !withdraw->isVisible(); }));
    }
};

QTEST_MAIN(TestLossConfirmations)
#include "tst_loss_confirmations.moc"
