// Measures the console performance that users notice: the time until the login dialog is ready, the
// time to filter a long list, and the memory use when idle. Run by benchmarks/console.py.
#include "console/app/console_application.h"
#include "console/audit/audit_export.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/tables/table_panel.h"

#include <algorithm>
#include <cstdio>
#include <ctime>

#include <QAbstractEventDispatcher>
#include <QApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QTemporaryDir>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

constexpr int timeoutMillis = 120'000;

double monotonicMillis()
{
    timespec now{};
    ::clock_gettime(CLOCK_MONOTONIC, &now);
    return static_cast<double>(now.tv_sec) * 1000 + static_cast<double>(now.tv_nsec) / 1e6;
}

bool waitFor(const std::function<bool()> &condition)
{
    QElapsedTimer clock;
    clock.start();
    while (!condition()) {
        if (clock.elapsed() > timeoutMillis)
            return false;
        QApplication::processEvents(QEventLoop::WaitForMoreEvents, 5);
    }
    return true;
}

/// Measures the longest stall of the event loop.
class Heartbeat
{
public:
    Heartbeat()
    {
        m_clock.start();
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { beat(); });
        m_timer.start(1);
    }

    qint64 maxGap()
    {
        beat();
        return m_longest;
    }

private:
    void beat() { m_longest = std::max(m_longest, m_clock.restart()); }

    QTimer m_timer;
    QElapsedTimer m_clock;
    qint64 m_longest = 0;
};

/// Prints the time until the login dialog is ready. `startedAt` is the CLOCK_MONOTONIC time in
/// milliseconds from just before the process was created.
int untilLogin(double startedAt)
{
    const QTemporaryDir settings;
    console::ConsoleApplication console({.settingsPath = settings.filePath(u"console.ini"_s)});
    console.window().show();
    console.window().begin();
    const auto isUsable = [&] {
        const console::LoginDialog *login = console.window().loginDialog();
        return login && login->isVisible() && login->focusWidget();
    };
    if (!waitFor(isUsable))
        return 1;
    // Layout and painting are complete when no event is left.
    while (QApplication::eventDispatcher()->processEvents(QEventLoop::AllEvents)) {
    }
    std::printf("%.0f\n", monotonicMillis() - startedAt);
    return 0;
}

std::vector<api::AuditEvent> manyEvents(int count)
{
    std::vector<api::AuditEvent> events;
    events.reserve(static_cast<std::size_t>(count));
    for (int number = 0; number < count; ++number)
        events.push_back(
            {.id = QUuid(static_cast<uint>(number), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0),
             .actor = u"user:%1"_s.arg(number % 97),
             .actorDisplay = u"person%1@example.org"_s.arg(number % 97),
             .action = number % 3 == 0 ? u"request.approve"_s : u"wrap.retrieve"_s,
             .resource = u"request:7d444840-9dc0-11d1-b245-%1"_s.arg(number, 12, 10, QChar(u'0')),
             .occurredAt = {number * 1'000'000LL}});
    return events;
}

/// Creates requests in groups of ten similar ones. Every tenth request is a read.
std::vector<api::AccessRequest> manyRequests(int count)
{
    const QUuid project = QUuid::createUuid();
    std::vector<api::AccessRequest> requests(static_cast<std::size_t>(count));
    for (int number = 0; number < count; ++number) {
        api::AccessRequest &request = requests[static_cast<std::size_t>(number)];
        const bool isRead = number % 10 == 0;
        request.id = QUuid::createUuid();
        request.requesterId =
            QUuid(static_cast<uint>(number / 10 + 1), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        request.requesterEmail = u"person%1@example.org"_s.arg(number / 10);
        request.projectId = project;
        request.environment = u"staging"_s;
        request.environmentType = api::EnvironmentType::Staging;
        request.targetKeys = {u"PASSWORD"_s};
        request.justification = u"Please approve the quarterly rotation"_s;
        request.createdAt = {(count - number) * 1'000'000LL};
        request.mayDecide = true;
        request.summary = {.action = isRead ? u"read 1 key"_s : u"change 1 key"_s,
                           .place = u"shop/staging/service-%1"_s.arg(number),
                           .urgency = isRead ? 3 : 2,
                           .isRoutine = !isRead};
    }
    return requests;
}

/// Prints how long it takes to apply a first filter, apply a second one, clear it, and run `last`.
/// Then prints the longest time that the window was unresponsive.
int measure(console::TablePanel &panel, const std::function<void()> &last)
{
    // A real user looks at the list before typing, and the console uses that time to prepare the
    // filter.
    QElapsedTimer readingTime;
    readingTime.start();
    waitFor([&] { return readingTime.elapsed() > 3000; });
    Heartbeat heartbeat;
    const auto timed = [&](const std::function<void()> &act) {
        QElapsedTimer clock;
        clock.start();
        act();
        // The measured time includes the painting of the result.
        panel.repaint();
        const double millis = static_cast<double>(clock.nsecsElapsed()) / 1e6;
        // Run the event loop between actions, as happens with a real user, so that the heartbeat
        // also measures any work that the action deferred.
        waitFor([&] { return static_cast<double>(clock.elapsed()) > millis + 200; });
        return millis;
    };
    const double first = timed([&] { panel.quickFilter().setText(u"a"_s); });
    const double further = timed([&] { panel.quickFilter().setText(u"approve person42"_s); });
    const double back = timed([&] { panel.quickFilter().clear(); });
    const double ofLast = timed(last);
    std::printf("%.1f %.1f %.1f %.1f %lld\n", first, further, back, ofLast,
                static_cast<long long>(heartbeat.maxGap()));
    return 0;
}

int filter(int rows)
{
    console::RowTableModel<api::AuditEvent> model(console::auditEventColumns());
    console::TablePanel panel(model, u"Audit"_s);
    panel.resize(1200, 800);
    panel.show();
    waitFor([&] { return panel.isVisible(); });
    model.setRows(manyEvents(rows));
    return measure(panel, [&] { panel.view().sortByColumn(1, Qt::AscendingOrder); });
}

int inbox(int rows)
{
    const QTemporaryDir settings;
    console::ConsoleApplication console({.settingsPath = settings.filePath(u"console.ini"_s)});
    console::InboxPage page({.session = console.session(), .store = console.store()});
    page.resize(1200, 800);
    page.show();
    waitFor([&] { return page.isVisible(); });
    console::TablePanel &panel = page.panel();
    static_cast<console::InboxModel &>(panel.filter().table()).setRows(manyRequests(rows));
    // Make the page group its rows into sets, as it does when they arrive from a server.
    Q_EMIT panel.filter().filtersChanged();
    return measure(panel, [&] {
        panel.view().setCurrentIndex(panel.filter().index(panel.filter().rowCount() - 1, 0));
    });
}

/// Prints the resident memory in MiB of a logged-in, idle console.
int idle(const QString &server, const QString &email, const QString &password, int seconds)
{
    const QTemporaryDir settings;
    console::ConsoleApplication console({.settingsPath = settings.filePath(u"console.ini"_s)});
    console.window().show();
    console.session().signIn({.server = QUrl(server)}, email,
                             core::SecretBytes::copyOf(password.toStdString()));
    if (!waitFor([&] { return console.session().isSignedIn(); }))
        return 1;
    QElapsedTimer clock;
    clock.start();
    waitFor([&] { return clock.elapsed() > seconds * 1000LL; });
    QFile status(u"/proc/self/status"_s);
    if (!status.open(QIODevice::ReadOnly))
        return 1;
    for (const QByteArray &line : status.readAll().split('\n')) {
        if (line.startsWith("VmRSS:"))
            std::printf("%.0f\n", line.simplified().split(' ').at(1).toDouble() / 1024);
    }
    return 0;
}

} // namespace

int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    const QString what = arguments.value(1);
    if (what == "login"_L1 && arguments.size() == 3)
        return untilLogin(arguments[2].toDouble());
    if (what == "filter"_L1 && arguments.size() == 3)
        return filter(arguments[2].toInt());
    if (what == "inbox"_L1 && arguments.size() == 3)
        return inbox(arguments[2].toInt());
    if (what == "idle"_L1 && arguments.size() == 6)
        return idle(arguments[2], arguments[3], arguments[4], arguments[5].toInt());
    std::fprintf(stderr, "usage: sb-bench-console login MS | filter ROWS | inbox ROWS | idle URL "
                         "EMAIL PASSWORD SECONDS\n");
    return 2;
}
