// A person at the pages, who finds things by their words and uses a real mouse and keyboard. A step
// waits until it is possible. If it never is, the test fails, and its further steps do nothing.
#pragma once

#include "tests/support/programs/chromium.h"

#include <source_location>

#include <QSize>

namespace sb::test {

class Visitor
{
public:
    using Where = std::source_location;

    explicit Visitor(Chromium::Edition edition = Chromium::Edition::HeadlessShell);

    /// Closes all tabs for a new one, without cookies.
    void startAfresh();
    void open(const QString &address);
    /// Starts afresh on a laptop, and signs in at this address as a user of BrokerFixture.
    void signIn(const QString &address, const QString &name);
    /// Clicks the button, link or label in the foremost dialog, or on the page. Waits while
    /// a part is still loading, which would move it, or while a dialog ignores clicks. Clicks
    /// again if a live update has moved it.
    void press(const QString &label, int clicks = 1, Where where = Where::current());
    /// Replaces the text of the last field with this label. Without one, that has the focus.
    void type(const QString &label, const QString &text, Where where = Where::current());
    void select(const QString &label, const QString &option, Where where = Where::current());
    /// Answers the question for a file of the last button with this label.
    void chooseFile(const QString &label, const QString &path, Where where = Where::current());
    void saveDownloadsIn(const QString &folder);
    /// Presses a key, or several together. WebDriver has characters for those without one.
    /// Enter waits until a dialog accepts it.
    void pressKey(const QString &keys, Where where = Where::current());
    void see(const QString &text, Where where = Where::current());
    void miss(const QString &text, Where where = Where::current());
    /// Waits until an expression in JavaScript is true.
    void expect(const QString &expression, Where where = Where::current());
    /// Checks that the page fits the screen. Two variables add `screens` and the dark
    /// theme: SB_TEST_PICTURES names a folder for pictures, and SB_TEST_AXE a script that must find
    /// nothing.
    void checkLayout(const QString &name, Where where = Where::current());
    void setScreen(int width, int height, bool isDark = false);

    /// Returns the tab that was in front before.
    QString openTab();
    void switchTo(const QString &tab);

    Chromium browser;
    QList<QSize> screens{{1366, 768}, {360, 800}};
    /// Counts clicks and keys, but not the text of `type`.
    int inputs = 0;

private:
    /// Evaluates an expression through DevTools, which is much cheaper than a WebDriver script.
    Reply attempt(const QString &expression);
    /// Runs a function body until it returns a truthy value. Returns that value, or null on
    /// failure.
    QJsonValue waitFor(const QString &script, const QString &argument, Where where);
    /// Like `waitFor`, for a script that returns an element. Returns the element's WebDriver path.
    QString waitForElement(const QString &script, const QString &argument, Where where);
    /// False if the element was moved, replaced or covered. Then nothing was clicked.
    bool click(const QJsonObject &point, int clicks);
    void devTools(const QString &command, const QJsonObject &parameters = {});

    QSize m_screen;
};

} // namespace sb::test
