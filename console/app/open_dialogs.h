// Manages the main window's dialogs. They are hidden while the session is locked or has ended, and
// shown again if the same user signs back in. They are destroyed before the pages are rebuilt.
#pragma once

#include <vector>

#include <QDialog>
#include <QLineEdit>
#include <QPointer>

namespace sb::console {

class OpenDialogs
{
public:
    /// `window` must outlive this object.
    explicit OpenDialogs(QWidget &window) : m_window(window) {}

    /// True if there are no open or temporarily hidden dialogs. This class ignores login and
    /// password dialogs.
    [[nodiscard]] bool isEmpty() const;
    /// Hides all dialogs and closes open menus. Typed text is kept.
    void hide();
    /// Shows the hidden dialogs again, and restores the focus and cursor position.
    void showAgain();
    /// Deletes the dialogs immediately, because they refer to pages that are about to be deleted.
    void destroy();

private:
    struct Hidden
    {
        QPointer<QDialog> dialog = {};
        /// The focused field, if it's a line edit, and its cursor position.
        QPointer<QLineEdit> field = {};
        int cursor = 0;
    };

    [[nodiscard]] std::vector<QPointer<QDialog>> all() const;

    QWidget &m_window;
    std::vector<Hidden> m_hidden;
};

} // namespace sb::console
