// Desktop integration: single instance, links, notifications, tray and command palette.
#include "console/app/command_palette.h"
#include "console/app/deep_link.h"
#include "console/app/single_instance.h"
#include "console/pages/object_page.h"
#include "console/requests/inbox/inbox_page.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/console_fixture.h"
#include "tests/console/support/detail_reader.h"
#include "tests/support/broker/executed_change.h"

#include <QDir>
#include <QProcess>
#include <QStandardPaths>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::DesktopNotice;
using console::SingleInstance;
using test::ConsoleFixture;

namespace {

/// Collects all notifications from now on.
std::shared_ptr<std::vector<DesktopNotice>> collect(ConsoleFixture &fixture)
{
    auto notices = std::make_shared<std::vector<DesktopNotice>>();
    QObject::connect(&fixture.console().notifier(), &console::Notifier::noticeRaised,
                     &fixture.window(),
                     [notices](const DesktopNotice &notice) { notices->push_back(notice); });
    return notices;
}

void waitUntilLive(ConsoleFixture &fixture)
{
    if (!ConsoleFixture::waitFor([&] { return fixture.session().isLive(); }))
        qFatal("there is no stream");
}

} // namespace

class TestDesktop : public QObject
{
    Q_OBJECT

    const QTemporaryDir m_runtime;

private Q_SLOTS:

    /// Qt warns on a machine without a desktop, which lacks this folder.
    void initTestCase() { qputenv("XDG_RUNTIME_DIR", m_runtime.path().toUtf8()); }

    void onlyPlainRequestLinksAreAccepted()
    {
        const QString id = u"7d444840-9dc0-11d1-b245-5ffdce74fad2"_s;
        const auto request = console::requestOfLink(u"sbroker://request/"_s + id);
        QVERIFY(request);
        QCOMPARE(core::toText(*request), id);
        for (const QString &wrong :
             {QString(), u"sbroker://request/"_s, u"sbroker://request/x"_s,
              u"sbroker://reveal/"_s + id, u"https://request/"_s + id,
              u"sbroker://request/"_s + id + u"/approve"_s,
              u"sbroker://request/"_s + id + u"?approve=1"_s, u"sbroker://me@request/"_s + id,
              u"sbroker://request:1/"_s + id})
            QVERIFY2(!console::requestOfLink(wrong), qPrintable(wrong));
    }

    void secondInstanceForwardsLinkToFirst()
    {
        const QTemporaryDir settings;
        const QString path = settings.filePath(u"console.ini"_s);
        SingleInstance first(path);
        QCOMPARE(first.begin({}), SingleInstance::Role::First);
        QStringList received;
        connect(&first, &SingleInstance::messageReceived, this,
                [&](const QString &message) { received.append(message); });
        QProcess program;
        program.setProgram(qEnvironmentVariable("SB_BINARY_DIR") + u"/sb-console"_s);
        const QString link = u"sbroker://request/7d444840-9dc0-11d1-b245-5ffdce74fad2"_s;
        program.setArguments({u"--settings"_s, path, link});
        program.start();
        QVERIFY(ConsoleFixture::waitFor([&] { return program.state() == QProcess::NotRunning; }));
        QCOMPARE(program.exitCode(), 0);
        QCOMPARE(received, QStringList{link});
        program.setArguments({u"--settings"_s, path, u"sbroker://reveal/1"_s});
        program.start();
        QVERIFY(ConsoleFixture::waitFor([&] { return program.state() == QProcess::NotRunning; }));
        QCOMPARE(program.exitCode(), 2);
        QCOMPARE(received.size(), 1);
    }

    void quitEndsTheRunningConsole()
    {
        const QTemporaryDir settings;
        const QString path = settings.filePath(u"console.ini"_s);
        const QString program = qEnvironmentVariable("SB_BINARY_DIR") + u"/sb-console"_s;
        const QStringList quit{u"--settings"_s, path, u"--quit"_s};
        // It starts none.
        QCOMPARE(QProcess::execute(program, quit), 0);
        QProcess running;
        running.start(program, {u"--settings"_s, path});
        QVERIFY(
            ConsoleFixture::waitFor([&] { return QFile::exists(console::instanceLockOf(path)); }));
        // On a busy machine, the console may still be starting.
        QVERIFY(ConsoleFixture::waitFor([&] { return QProcess::execute(program, quit) == 0; }));
        QVERIFY(running.waitForFinished(test::deadlineMs));
        QCOMPARE(running.exitStatus(), QProcess::NormalExit);
        QCOMPARE(running.exitCode(), 0);
    }

    void linkCannotInjectCommandLineOptions()
    {
        QProcess program;
        program.start(qEnvironmentVariable("SB_BINARY_DIR") + u"/sb-console"_s,
                      {u"--"_s, u"sbroker://x"_s, u"-platform"_s, u"other"_s, u"--version"_s});
        QVERIFY(program.waitForFinished(test::deadlineMs));
        QCOMPARE(program.exitStatus(), QProcess::NormalExit);
        QCOMPARE(program.exitCode(), 2);
    }

    void consoleExitsCleanlyWithPreloadedJemalloc()
    {
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
        QSKIP("a sanitizer brings an allocator of its own");
#endif
        const QTemporaryDir settings;
        const QString path = settings.filePath(u"console.ini"_s);
        SingleInstance first(path);
        QCOMPARE(first.begin({}), SingleInstance::Role::First);
        QProcess program;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"LD_PRELOAD"_s, u"libjemalloc.so.2"_s);
        program.setProcessEnvironment(environment);
        program.start(qEnvironmentVariable("SB_BINARY_DIR") + u"/sb-console"_s,
                      {u"--settings"_s, path});
        QVERIFY(ConsoleFixture::waitFor([&] { return program.state() == QProcess::NotRunning; }));
        const QByteArray stderrText = program.readAllStandardError();
        QVERIFY2(!stderrText.contains("cannot be preloaded"), stderrText.constData());
        QCOMPARE(program.exitStatus(), QProcess::NormalExit);
        QCOMPARE(program.exitCode(), 0);
    }

    void killedInstanceDoesNotBlockNextStart()
    {
        const QTemporaryDir settings;
        const QString path = settings.filePath(u"console.ini"_s);
        QProcess program;
        program.start(qEnvironmentVariable("SB_BINARY_DIR") + u"/sb-console"_s,
                      {u"--settings"_s, path});
        QVERIFY(
            ConsoleFixture::waitFor([&] { return QFile::exists(console::instanceLockOf(path)); }));
        program.kill();
        QVERIFY(program.waitForFinished(test::deadlineMs));
        SingleInstance next(path);
        QCOMPARE(next.begin({}), SingleInstance::Role::First);
    }

    void emptyLockFileDoesNotBlockNextStart()
    {
        const QTemporaryDir settings;
        const QString path = settings.filePath(u"console.ini"_s);
        QVERIFY(QFile(console::instanceLockOf(path)).open(QIODevice::WriteOnly));
        SingleInstance next(path);
        QCOMPARE(next.begin({}), SingleInstance::Role::First);
    }

    void linkOpensRequestAfterLogin()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        fixture.broker.submitRead();
        fixture.console().follow(u"sbroker://request/"_s + id);
        fixture.signIn(u"approver"_s);
        auto *shown = qobject_cast<console::InboxPage *>(fixture.window().currentPage());
        QVERIFY(shown);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return core::toText(shown->detail().shownId()) == id; }));
    }

    void approversAreNotifiedWithoutValues()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"approver"_s);
        waitUntilLive(fixture);
        const auto notices = collect(fixture);
        const QString id = fixture.broker.submitPatch(R"({"KEYNAME":"CANARY-VALUE"})");
        QVERIFY(ConsoleFixture::waitFor([&] { return !notices->empty(); }));
        const DesktopNotice notice = notices->front();
        QVERIFY2(notice.title.contains(u"developer"_s), qPrintable(notice.title));
        QVERIFY2(notice.text.contains(u"app/db"_s), qPrintable(notice.text));
        QVERIFY(!notice.text.contains(u"CANARY"_s) && !notice.title.contains(u"CANARY"_s));
        QCOMPARE(core::toText(notice.requestId), id);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.console().tray().trayIcon().toolTip().contains(u'1'); }));
        // The user's own decision causes no notification.
        fixture.broker.approve(id);
        // Notifications keep the order of their events.
        const QString next = fixture.broker.submitPatch();
        QVERIFY(ConsoleFixture::waitFor([&] { return notices->size() > 1; }));
        QCOMPARE(core::toText(notices->at(1).requestId), next);
        fixture.window().showPage(u"secrets"_s);
        Q_EMIT fixture.console().tray().requestWanted(notice.requestId);
        QCOMPARE(fixture.window().currentPage()->info().id, u"inbox"_s);
    }

    void theRequesterIsNotifiedOfTheOutcome()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        waitUntilLive(fixture);
        const auto notices = collect(fixture);
        const QString id = fixture.broker.submitPatch();
        fixture.broker.approve(id);
        QVERIFY(ConsoleFixture::waitFor([&] { return !notices->empty(); }));
        QCOMPARE(notices->size(), std::size_t{1});
        QCOMPARE(notices->front().title, u"Your request was approved"_s);
    }

    void notificationsContainNoMarkup()
    {
        const QUuid me = QUuid::createUuid();
        api::AccessRequest request{.id = QUuid::createUuid(),
                                   .requesterName = u"<a href='x'>Eve</a>\n\u202e"_s,
                                   .type = api::RequestType::Read,
                                   .mayDecide = true};
        request.environment = QString(4000, u'<');
        const auto notice = console::noticeOf(request, me);
        QVERIFY(notice);
        for (const QString &text : {notice->title, notice->text})
            QVERIFY2(!text.contains(u'<') && !text.contains(QChar(0x202e)), qPrintable(text));
        QVERIFY(notice->text.size() < 400);
        request.mayDecide = false;
        QVERIFY(!console::noticeOf(request, me));
    }

    void commandPaletteMatchesPartialWords()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"approver"_s);
        fixture.window().showPage(u"inbox"_s);
        QTest::keyClick(&fixture.window(), Qt::Key_K, Qt::ControlModifier);
        auto *palette = fixture.dialog<console::CommandPalette>();
        auto *list = ConsoleFixture::child<QListWidget>(palette, u"commands"_s);
        auto *words = ConsoleFixture::child<QLineEdit>(palette, u"words"_s);
        const int all = list->count();
        // The palette does not list itself.
        QVERIFY(list->findItems(u"Search…"_s, Qt::MatchContains).isEmpty());
        QTest::keyClicks(words, u"requ go"_s);
        QVERIFY(list->count() < all);
        QCOMPARE(list->count(), 1);
        QTest::keyClick(words, Qt::Key_Return);
        QTRY_COMPARE(fixture.window().findChild<console::InboxPage *>()->view(),
                     console::InboxPage::View::All);
    }

    void emergencyApprovalIsShownInRedUntilReviewed()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("UPDATE workflow_definitions SET emergency_role_id = "
                           "(SELECT id FROM roles WHERE name = 'admin')");
        const QString id = fixture.broker.submitPatch();
        const auto post = [&](const QString &verb, const QString &who, const QByteArray &body) {
            return fixture.broker.post(u"/api/v1/requests/%1/%2"_s.arg(id, verb), who, body).status;
        };
        QCOMPARE(post(u"emergency"_s, u"admin"_s, R"({"reason":"The shop is down."})"), 200);
        test::executeInVault(fixture.broker, id);
        fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        fixture.window().resize(1366, 768);
        test::press(fixture.page<console::Page>(u"overview"_s), u"reviews"_s,
                    u"1 emergency approval needs review"_s);
        auto *list = qobject_cast<console::InboxPage *>(fixture.window().currentPage());
        QVERIFY(list && ConsoleFixture::waitFor([&] {
                    return list->panel().filter().rowCount() == 1 &&
                           list->detail().outcome().contains(u"Not reviewed yet."_s);
                }));
        const auto *outcome = ConsoleFixture::child<console::Banner>(list, u"outcome"_s);
        QCOMPARE(outcome->property("tone").toString(), u"bad"_s);
        // The only row is selected.
        console::TableView &view = list->panel().view();
        const QImage cell = view.viewport()->grab(view.visualRect(view.currentIndex())).toImage();
        bool hasRed = false;
        for (int at = 0; at < cell.width() * cell.height(); ++at) {
            const QColor colour = cell.pixelColor(at % cell.width(), at / cell.width());
            hasRed = hasRed || colour.red() > colour.blue() + 120;
        }
        QVERIFY(hasRed);
        QCOMPARE(post(u"review"_s, u"approver"_s, R"({"comment":"It was needed."})"), 200);
        QVERIFY(ConsoleFixture::waitFor([&] { return outcome->property("tone") == u"good"_s; }));
    }

    void iconBadgeShowsCappedCount()
    {
        const auto image = [](int count) {
            return console::countedIcon(count).pixmap(32, 32).toImage();
        };
        QVERIFY(image(1) != image(0));
        QVERIFY(image(1) != image(2));
        QCOMPARE(image(100), image(5000));
    }
};

QTEST_MAIN(TestDesktop)
#include "tst_desktop.moc"
