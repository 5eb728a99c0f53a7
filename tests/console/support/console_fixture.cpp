#include "tests/console/support/console_fixture.h"

#include "console/forms/change_preview.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/settle.h"
#include "tests/support/deadline.h"
#include "tests/support/services/own_cluster.h"

#include <QAbstractButton>
#include <QPushButton>
#include <QTimer>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

using Adjustment = std::function<void(config::ServerConfig &)>;

/// The console follows events, which wait for open transactions of the whole cluster.
Adjustment inOwnCluster(const Adjustment &adjust)
{
    useOwnCluster();
    return adjust;
}

} // namespace

ConsoleFixture::ConsoleFixture(const std::function<void(config::ServerConfig &)> &adjust)
    : broker(inOwnCluster(adjust))
{
    start();
    // The usual size, whatever the screen of the test.
    window().resize(1280, 840);
    const console::ConnectionProfile profile =
        store().save({.name = u"Test bench"_s,
                      .server = QUrl(broker.application->url()),
                      .environment = console::EnvironmentKind::Development});
    store().setLastUsedId(profile.id);
}

ConsoleFixture::~ConsoleFixture() = default;

void ConsoleFixture::start()
{
    m_console = std::make_unique<console::ConsoleApplication>(
        console::StartOptions{.settingsPath = m_settings.filePath(u"console.ini"_s)});
    // While events arrive, the poll of each minute would make up for a missed one before the
    // deadline.
    auto *updates = session().findChild<console::LiveUpdates *>();
    auto *poll = updates->findChild<QTimer *>(u"poll"_s);
    QObject::connect(updates, &console::LiveUpdates::liveChanged, poll, [poll](bool isLive) {
        if (isLive)
            poll->stop();
    });
    window().show();
}

void ConsoleFixture::addRole(const QString &name, const QByteArray &permissions)
{
    const QByteArray role =
        R"({"name":")" + name.toUtf8() + R"(","permissions":)" + permissions + '}';
    if (broker.post(u"/api/v1/roles"_s, u"admin"_s, role).status != 201)
        qFatal("the role %s was not created", qPrintable(name));
}

void ConsoleFixture::restartConsole()
{
    m_console.reset();
    start();
}

void ConsoleFixture::signIn(const QString &name)
{
    window().askForLogin();
    auto *login = dialog<console::LoginDialog>();
    child<QLineEdit>(login, u"email"_s)->setText(name + u"@example.org"_s);
    child<QLineEdit>(login, u"password"_s)->setText(QString::fromLatin1(BrokerFixture::password));
    click(child<QPushButton>(login, u"send"_s));
    if (!waitFor([&] { return session().isSignedIn(); }))
        qFatal("%s cannot sign in: %s", qPrintable(name), qPrintable(login->problem()));
    // The dialog closes itself after the login.
    if (!waitFor([&] { return window().loginDialog() == nullptr; }))
        qFatal("the login stays open");
    // Only the active window receives keys and mnemonics.
    window().activateWindow();
    if (!QTest::qWaitForWindowActive(&window(), deadlineMs))
        qFatal("the window does not become active");
    // Its many calls must not mix with those that a test counts.
    if (window().currentPage()->info().id == "overview"_L1)
        settle(session());
}

console::InboxPage *ConsoleFixture::allRequests()
{
    auto *inbox = page<console::InboxPage>(u"inbox"_s);
    if (inbox->refreshesInBackground())
        inbox->showView(console::InboxPage::View::All);
    return inbox;
}

QString ConsoleFixture::awaitPreview(QWidget *dialog)
{
    auto previews = dialog->findChildren<console::ChangePreview *>();
    previews.removeIf([dialog](const QWidget *each) { return each->window() != dialog; });
    if (previews.isEmpty())
        return {};
    console::ChangePreview *preview = previews.front();
    const auto isThere = [preview] {
        if (preview->isPending())
            preview->hurry();
        return !preview->isPending();
    };
    if (!waitFor(isThere))
        qFatal("the effect does not appear");
    return preview->isHidden() ? QString() : preview->text();
}

void ConsoleFixture::click(QAbstractButton *button)
{
    if (button->objectName() == "send"_L1)
        awaitPreview(button->window());
    if (button->objectName() == "send"_L1 &&
        button->window()->inherits("sb::console::DecisionDialog"))
        waitFor([button] { return button->isEnabled(); });
    if (!button->isVisible() || !button->isEnabled())
        qFatal("%s cannot be clicked", qPrintable(button->objectName()));
    // A check box is as wide as its form, but reacts only at its box and its text.
    const QPoint middle = button->rect().center();
    QTest::mouseClick(button, Qt::LeftButton, Qt::NoModifier,
                      button->inherits("QCheckBox") ? QPoint(8, middle.y()) : middle);
}

} // namespace sb::test
