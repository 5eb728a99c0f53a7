// Takes pictures of windows in both themes, and notes what does not fit.
#pragma once

#include "tests/console/support/console_fixture.h"

#include <QDir>
#include <QSet>

namespace sb::test {

class Photographer
{
public:
    /// Writes the pictures to `directory`. `fixture` must outlive this.
    Photographer(ConsoleFixture &fixture, const QDir &directory);

    /// Saves `NAME-light.png` and `NAME-dark.png`.
    void shoot(QWidget &widget, const QString &name);

    /// Takes the main window.
    void shoot(const QString &name) { shoot(m_fixture.window(), name); }

    /// Takes what the screen shows of the widget, with menus and lists that are open above it.
    void shootScreen(QWidget &widget, const QString &name);

    /// `prepare` is called just before each picture.
    void prepareWith(const std::function<void()> &prepare) { m_prepare = prepare; }

    /// Waits until calls and layout are finished.
    static void settle();

    /// Returns one line for each cut text, each needless scroll bar, and each window that is partly
    /// off the screen.
    [[nodiscard]] const QStringList &faults() const { return m_faults; }

    /// Pages that are in a picture.
    [[nodiscard]] const QSet<QString> &seen() const { return m_seen; }

private:
    template <typename Grab> void inBothThemes(const QString &name, Grab grab);
    void examine(const QWidget &widget, const QString &name);
    void choose(const QString &theme);

    ConsoleFixture &m_fixture;
    QDir m_directory;
    std::function<void()> m_prepare = [] {};
    QStringList m_faults;
    QSet<QString> m_seen;
};

} // namespace sb::test
