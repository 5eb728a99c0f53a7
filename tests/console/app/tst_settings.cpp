// Settings of the console and the effect of closing its window.
#include "console/agents/create_agent_dialog.h"
#include "console/app/settings_dialog.h"
#include "console/forms/duration_field.h"
#include "console/pages/object_page.h"
#include "console/widgets/secret_clipboard.h"
#include "tests/console/support/admin_clicks.h"

#include <QCheckBox>
#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::clickOn;
using test::ConsoleBench;

namespace {

QAction *actionOf(console::MainWindow &window, const QString &text)
{
    for (const QAction *menu : window.menuBar()->actions()) {
        for (QAction *action : menu->menu()->actions()) {
            if (QString(action->text()).remove(u'&').startsWith(text))
                return action;
        }
    }
    qFatal("there is no %s", qPrintable(text));
}

void answerWith(ConsoleBench &bench, const QString &text)
{
    auto *question = bench.dialog<QMessageBox>();
    for (QAbstractButton *button : question->buttons()) {
        if (QString(button->text()).remove(u'&') == text)
            return ConsoleBench::click(button);
    }
    qFatal("there is no button %s", qPrintable(text));
}

} // namespace

class TestSettings : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void timesAreKeptAndFollowed()
    {
        ConsoleBench bench;
        actionOf(bench.window(), u"Settings"_s)->trigger();
        auto *settings = bench.dialog<console::SettingsDialog>();
        auto *idle = ConsoleBench::child<QSpinBox>(settings, u"idleLock"_s);
        QCOMPARE(idle->value(), 10);
        idle->setValue(25);
        ConsoleBench::child<QSpinBox>(settings, u"clipboard"_s)->setValue(7);
        clickOn(settings, u"send"_s);
        test::waitUntilClosed(settings);
        QCOMPARE(bench.store().idleLock(), 25min);
        QCOMPARE(console::SecretClipboard::ofProgram().keepFor(), 7000ms);
        bench.restartConsole();
        QCOMPARE(bench.store().idleLock(), 25min);
        QCOMPARE(bench.store().clipboardTime(), 7s);
    }

    void aDurationIsANumberWithItsUnit()
    {
        console::DurationField field;
        auto *number = ConsoleBench::child<QSpinBox>(&field, u"number"_s);
        auto *unit = ConsoleBench::child<QComboBox>(&field, u"unit"_s);
        const auto shown = [&] { return u"%1 %2"_s.arg(number->value()).arg(unit->currentText()); };
        const std::pair<std::chrono::seconds, QString> values[] = {{14 * 24h, u"14 days"_s},
                                                                   {24h, u"1 day"_s},
                                                                   {90min, u"90 minutes"_s},
                                                                   {75s, u"75 seconds"_s}};
        for (const auto &[value, text] : values) {
            field.setValue(value);
            QCOMPARE(shown(), text);
            QCOMPARE(field.value(), value);
        }
        field.setValue(14 * 24h);
        unit->setCurrentText(u"hours"_s);
        QCOMPARE(field.value(), 14h);
        field.setRange(5min, 2h);
        QCOMPARE(field.value(), 2h);
        QCOMPARE(unit->findText(u"days"_s), -1);
    }

    void aClosedWindowMayStayBesideTheClock()
    {
        ConsoleBench bench;
        bench.window().setHasTray(true);
        bench.signIn(u"approver"_s);
        bench.window().close();
        auto *question = bench.dialog<QMessageBox>();
        QVERIFY(bench.window().isVisible());
        ConsoleBench::child<QCheckBox>(question, u"always"_s)->setChecked(true);
        answerWith(bench, u"Keep running"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return !bench.window().isVisible(); }));
        QVERIFY(bench.session().isSignedIn());
        bench.window().raiseUp();
        QVERIFY(bench.window().isVisible());
        // The choice was saved, so no question appears.
        const QSize size(800, 600);
        bench.window().resize(size);
        bench.window().close();
        QVERIFY(!bench.window().isVisible());
        bench.window().raiseUp();
        QVERIFY(bench.store().closing() == console::ClosingChoice::KeepRunning);
        bench.restartConsole();
        QCOMPARE(bench.window().size(), size);
    }

    void aWindowThatWasPutAwayAsksWhenItIsOpened()
    {
        ConsoleBench bench;
        bench.window().setHasTray(true);
        bench.store().setClosing(console::ClosingChoice::KeepRunning);
        bench.signIn(u"approver"_s);
        bench.window().close();
        bench.session().lock();
        QTest::qWait(200);
        QVERIFY(!bench.window().isVisible());
        QVERIFY(!bench.window().loginDialog()->isVisible());
        QVERIFY(bench.console().tray().trayIcon().toolTip().contains(u"sign in"_s));
        bench.window().raiseUp();
        QVERIFY(bench.dialog<console::LoginDialog>());
        bench.signIn(u"approver"_s);
    }

    void aQuitThatWasRefusedIsForgotten()
    {
        ConsoleBench bench;
        bench.window().setHasTray(true);
        bench.store().setClosing(console::ClosingChoice::KeepRunning);
        bench.signIn(u"admin"_s);
        clickOn(bench.page<console::ObjectPage>(u"agents"_s), u"newAgent"_s);
        const QPointer<console::MintAgentDialog> dialog = bench.dialog<console::MintAgentDialog>();
        test::typeInto(dialog, u"name"_s, u"eu"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return !dialog->secret().lines().value().isEmpty(); }));
        // quit() has an effect only while the event loop runs.
        constexpr int goesOn = 7;
        QTimer::singleShot(0, &bench.window(), [&] {
            bench.window().quit();
            QTimer::singleShot(0, &bench.window(), [] { QCoreApplication::exit(goesOn); });
        });
        QCOMPARE(QApplication::exec(), goesOn);
        QVERIFY(dialog && dialog->isVisible());
        QVERIFY(dialog->problem().contains(u"I have stored the token"_s));
        ConsoleBench::child<QCheckBox>(dialog, u"stored"_s)->setChecked(true);
        dialog->close();
        QVERIFY(bench.window().isVisible());
        // Hides the window without ending the program.
        QVERIFY(!bench.window().close());
        QVERIFY(!bench.window().isVisible());
    }
};

QTEST_MAIN(TestSettings)
#include "tst_settings.moc"
