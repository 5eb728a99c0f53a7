// Complete console and server in the test's process, operated by clicks and typed text.
#pragma once

#include "console/app/console_application.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/deadline.h"

#include <memory>

#include <QTemporaryDir>
#include <QTest>

namespace sb::console {
class InboxPage;
}

namespace sb::test {

class ConsoleFixture
{
public:
    explicit ConsoleFixture(const std::function<void(config::ServerConfig &)> &adjust = {});
    ~ConsoleFixture();

    /// Signs in through the login dialog.
    void signIn(const QString &name);
    /// Creates a role. `permissions` is a JSON array.
    void addRole(const QString &name, const QByteArray &permissions);
    /// Starts a new console with the same settings, as after a restart.
    void restartConsole();

    [[nodiscard]] console::MainWindow &window() { return m_console->window(); }

    [[nodiscard]] console::Session &session() { return m_console->session(); }

    [[nodiscard]] console::ProfileStore &store() { return m_console->store(); }

    [[nodiscard]] console::ConsoleApplication &console() { return *m_console; }

    /// Returns the visible dialog of that type, also if it is a part of the main window. Waits for
    /// it and fails the test if it does not appear. `name` is its object name, if others have the
    /// same type.
    template <typename T> T *dialog(const QString &name = {})
    {
        T *found = nullptr;
        const bool isThere = waitUntil([&] {
            for (QWidget *widget : QApplication::allWidgets()) {
                auto *each = qobject_cast<T *>(widget);
                if (each && each->isVisible() && (name.isEmpty() || each->objectName() == name))
                    found = each;
            }
            return found != nullptr;
        });
        if (!isThere)
            qFatal("no %s is open",
                   name.isEmpty() ? T::staticMetaObject.className() : qPrintable(name));
        return found;
    }

    /// Shows and returns the page with that id.
    template <typename T> T *page(const QString &id)
    {
        window().showPage(id);
        auto *found = qobject_cast<T *>(window().page(id));
        if (!found)
            qFatal("there is no page %s", qPrintable(id));
        return found;
    }

    /// Shows the inbox with all requests that the user may see. Without the right to approve, it
    /// begins with those.
    console::InboxPage *allRequests();

    /// Returns the descendant with that object name. Fails the test when there is none.
    template <typename T> static T *child(QWidget *parent, const QString &name)
    {
        T *found = parent->findChild<T *>(name);
        if (!found)
            qFatal("there is no %s", qPrintable(name));
        return found;
    }

    /// Waits while the event loop runs.
    static bool waitFor(const std::function<bool()> &condition) { return waitUntil(condition); }

    /// Waits for the effect that the dialog shows for its input, and returns it.
    static QString awaitPreview(QWidget *dialog);
    /// Before it sends a form, it waits for the form's effect and for a decision's pause, as a
    /// person who reads it does.
    static void click(QAbstractButton *button);

    BrokerFixture broker;

private:
    void start();

    QTemporaryDir m_settings;
    std::unique_ptr<console::ConsoleApplication> m_console;
};

} // namespace sb::test
