#include "tests/console/screenshots/photographer.h"

#include "console/forms/form_area.h"
#include "tests/console/support/cut_texts.h"

#include <QMenu>
#include <QProgressBar>
#include <QScreen>
#include <QScrollBar>

namespace sb::test {

using namespace Qt::StringLiterals;

Photographer::Photographer(ConsoleFixture &fixture, const QDir &directory)
    : m_fixture(fixture), m_directory(directory)
{}

void Photographer::settle()
{
    constexpr int pause = 250;
    QTest::qWait(pause);
    const auto isLoading = [] {
        for (QWidget *each : QApplication::allWidgets()) {
            const auto *label = qobject_cast<QLabel *>(each);
            const auto *progress = qobject_cast<QProgressBar *>(each);
            if (each->isVisible() &&
                ((label && label->text() == u"Loading…") || (progress && progress->maximum() == 0)))
                return true;
        }
        return false;
    };
    if (ConsoleFixture::waitFor([&] { return !isLoading(); }))
        QTest::qWait(pause);
}

void Photographer::choose(const QString &theme)
{
    // The menu of the window does more than the class Theme.
    for (QAction *action : m_fixture.window().menu().findChildren<QAction *>()) {
        if (action->text() == theme)
            return action->trigger();
    }
    qFatal("there is no menu item %s", qPrintable(theme));
}

void Photographer::examine(const QWidget &widget, const QString &name)
{
    for (const QString &text : cutTextsIn(widget))
        m_faults.append(u"%1: %2"_s.arg(name, text));
    // A scroll bar for a few pixels shows nothing new.
    constexpr int useful = 5;
    for (const console::FormArea *form : widget.findChildren<console::FormArea *>()) {
        const int hidden = form->verticalScrollBar()->maximum();
        if (form->verticalScrollBar()->isVisible() && hidden < useful)
            m_faults.append(u"%1: the form scrolls by %2 pixels"_s.arg(name).arg(hidden));
    }
    const QRect room = widget.screen()->availableGeometry();
    const QRect taken = widget.window()->frameGeometry();
    if (!room.contains(taken))
        m_faults.append(u"%1: takes %2×%3 at %4, %5 of a screen of %6×%7"_s.arg(name)
                            .arg(taken.width())
                            .arg(taken.height())
                            .arg(taken.x())
                            .arg(taken.y())
                            .arg(room.width())
                            .arg(room.height()));
}

template <typename Grab> void Photographer::inBothThemes(const QString &name, Grab grab)
{
    settle();
    for (const auto &[theme, suffix] :
         {std::pair{u"&Light"_s, u"-light"_s}, std::pair{u"&Dark"_s, u"-dark"_s}}) {
        choose(theme);
        // A new style sheet causes a new layout.
        QTest::qWait(50);
        m_prepare();
        const QString path = m_directory.filePath(name + suffix + u".png"_s);
        if (!grab().save(path))
            qFatal("%s cannot be written", qPrintable(path));
    }
    choose(u"&Light"_s);
}

void Photographer::shoot(QWidget &widget, const QString &name)
{
    inBothThemes(name, [&widget] { return widget.grab(); });
    m_prepare();
    examine(widget, name);
    if (&widget == &m_fixture.window() && m_fixture.session().isSignedIn())
        m_seen.insert(m_fixture.window().currentPage()->info().id);
}

void Photographer::shootScreen(QWidget &widget, const QString &name)
{
    inBothThemes(name, [&widget] {
        const QRect place(widget.mapToGlobal(QPoint()), widget.size());
        return widget.screen()->grabWindow(0, place.x(), place.y(), place.width(), place.height());
    });
}

} // namespace sb::test
