// Settings of the console and the effect of closing its window.
#include "console/agents/create_agent_dialog.h"
#include "console/app/settings_dialog.h"
#include "console/forms/duration_field.h"
#include "console/pages/object_page.h"
#include "console/widgets/secret_clipboard.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/settle.h"
#include "tests/console/support/shown_once.h"

#include <QCheckBox>
#include <QMenu>
#include <QMessageBox>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;

namespace {

QAction *actionOf(console::MainWindow &window, const QString &text)
{
    for (QAction *action : window.menu().findChildren<QAction *>()) {
        if (QString(action->text()).remove(u'&').startsWith(text))
            return action;
    }
    qFatal("there is no %s", qPrintable(text));
}

void respondWith(ConsoleFixture &fixture, const QString &text)
{
    auto *question = fixture.dialog<QMessageBox>();
    for (QAbstractButton *button : question->buttons()) {
        if (QString(button->text()).remove(u'&') == text)
            return ConsoleFixture::click(button);
    }
    qFatal("there is no button %s", qPrintable(text));
}

} // namespace

class TestSettings : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void timeoutSettingsAreAppliedAndSurviveRestart()
    {
        ConsoleFixture fixture;
        actionOf(fixture.window(), u"Settings"_s)->trigger();
        auto *settings = fixture.dialog<console::SettingsDialog>();
        auto *idle = ConsoleFixture::child<QSpinBox>(settings, u"idleLock"_s);
        QCOMPARE(idle->value(), 10);
        idle->setValue(25);
        ConsoleFixture::child<QSpinBox>(settings, u"clipboard"_s)->setValue(7);
        clickOn(settings, u"send"_s);
        test::waitUntilClosed(settings);
        QCOMPARE(fixture.store().idleLock(), 25min);
        QCOMPARE(console::SecretClipboard::ofProgram().keepFor(), 7000ms);
        fixture.restartConsole();
        QCOMPARE(fixture.store().idleLock(), 25min);
        QCOMPARE(fixture.store().clipboardTime(), 7s);
    }

    void durationFieldShowsNumberAndUnit()
    {
        console::DurationField field;
        auto *number = ConsoleFixture::child<QSpinBox>(&field, u"number"_s);
        auto *unit = ConsoleFixture::child<QComboBox>(&field, u"unit"_s);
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

    void closedWindowCanKeepRunningInTray()
    {
        ConsoleFixture fixture;
        fixture.window().setHasTray(true);
        fixture.signIn(u"approver"_s);
        fixture.window().close();
        auto *question = fixture.dialog<QMessageBox>();
        QVERIFY(fixture.window().isVisible());
        ConsoleFixture::child<QCheckBox>(question, u"always"_s)->setChecked(true);
        respondWith(fixture, u"Keep running"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !fixture.window().isVisible(); }));
        QVERIFY(fixture.session().isSignedIn());
        fixture.window().raiseUp();
        QVERIFY(fixture.window().isVisible());
        // The choice was saved, so no question appears.
        const QSize size(800, 600);
        fixture.window().resize(size);
        fixture.window().close();
        QVERIFY(!fixture.window().isVisible());
        fixture.window().raiseUp();
        QVERIFY(fixture.store().closing() == console::ClosingChoice::KeepRunning);
        fixture.restartConsole();
        QCOMPARE(fixture.window().size(), size);
    }

    void lockedWindowInTrayAsksForLoginOnlyWhenReopened()
    {
        ConsoleFixture fixture;
        fixture.window().setHasTray(true);
        fixture.store().setClosing(console::ClosingChoice::KeepRunning);
        fixture.signIn(u"approver"_s);
        fixture.window().close();
        fixture.session().lock();
        test::settle(fixture.session());
        QVERIFY(!fixture.window().isVisible());
        QVERIFY(!fixture.window().loginDialog()->isVisible());
        QVERIFY(fixture.console().tray().trayIcon().toolTip().contains(u"Sign in"_s));
        fixture.window().raiseUp();
        QVERIFY(fixture.dialog<console::LoginDialog>());
        fixture.signIn(u"approver"_s);
    }

    void blockedQuitDoesNotAffectNextClose()
    {
        ConsoleFixture fixture;
        fixture.window().setHasTray(true);
        fixture.store().setClosing(console::ClosingChoice::KeepRunning);
        fixture.signIn(u"admin"_s);
        clickOn(fixture.page<console::ObjectPage>(u"stores"_s), u"connectStore"_s);
        const QPointer<console::CreateAgentDialog> dialog =
            fixture.dialog<console::CreateAgentDialog>();
        test::typeInto(dialog, u"name"_s, u"eu"_s);
        test::chooseStoreType(dialog);
        clickOn(dialog, u"send"_s);
        QVERIFY(!test::shownOnce(dialog).isEmpty());
        // quit() has an effect only while the event loop runs.
        constexpr int goesOn = 7;
        QTimer::singleShot(0, &fixture.window(), [&] {
            fixture.window().quit();
            QTimer::singleShot(0, &fixture.window(), [] { QCoreApplication::exit(goesOn); });
        });
        QCOMPARE(QApplication::exec(), goesOn);
        QVERIFY(dialog && dialog->isVisible());
        QVERIFY(dialog->problem().contains(u"not copied or saved"_s));
        test::copyShown(dialog);
        dialog->close();
        QVERIFY(fixture.window().isVisible());
        // Hides the window without ending the program.
        QVERIFY(!fixture.window().close());
        QVERIFY(!fixture.window().isVisible());
    }
};

QTEST_MAIN(TestSettings)
#include "tst_settings.moc"
