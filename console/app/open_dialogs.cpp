#include "console/app/open_dialogs.h"

#include "console/login/change_password_dialog.h"
#include "console/login/login_dialog.h"
#include "console/login/second_factor_dialog.h"

#include <algorithm>

#include <QApplication>

namespace sb::console {

namespace {

/// True for a login or password dialog and for every dialog that it opened.
bool isLoginRelated(const QWidget *dialog)
{
    for (; dialog; dialog = dialog->parentWidget()) {
        const bool isInWindow = !dialog->isWindow();
        if (qobject_cast<const LoginDialog *>(dialog) ||
            qobject_cast<const ChangePasswordDialog *>(dialog) ||
            (isInWindow && qobject_cast<const SecondFactorDialog *>(dialog)))
            return true;
    }
    return false;
}

} // namespace

std::vector<QPointer<QDialog>> OpenDialogs::all() const
{
    std::vector<QPointer<QDialog>> found;
    for (QDialog *dialog : m_window.findChildren<QDialog *>()) {
        if (!isLoginRelated(dialog))
            found.emplace_back(dialog);
    }
    return found;
}

bool OpenDialogs::isEmpty() const
{
    const auto isOpen = [](const QPointer<QDialog> &dialog) {
        return dialog && dialog->isVisible();
    };
    const auto isThere = [](const Hidden &hidden) { return !hidden.dialog.isNull(); };
    const auto shown = all();
    return std::none_of(shown.begin(), shown.end(), isOpen) &&
           std::none_of(m_hidden.begin(), m_hidden.end(), isThere);
}

void OpenDialogs::hide()
{
    while (QWidget *menu = QApplication::activePopupWidget()) {
        if (!menu->close())
            break;
    }
    for (const QPointer<QDialog> &dialog : all()) {
        if (!dialog || !dialog->isVisible())
            continue;
        auto *field = qobject_cast<QLineEdit *>(dialog->focusWidget());
        m_hidden.push_back({dialog, field, field ? field->cursorPosition() : 0});
        dialog->hide();
    }
}

void OpenDialogs::showAgain()
{
    // Show the dialogs in stacking order.
    for (const Hidden &hidden : std::exchange(m_hidden, {})) {
        if (!hidden.dialog)
            continue;
        hidden.dialog->show();
        // QDialog selects the field's whole text, so the next keystroke would replace it.
        if (hidden.field) {
            hidden.field->setFocus();
            hidden.field->deselect();
            hidden.field->setCursorPosition(hidden.cursor);
        }
    }
}

void OpenDialogs::destroy()
{
    m_hidden.clear();
    // Deleting a dialog also deletes its children, which may come later in the list.
    for (const QPointer<QDialog> &dialog : all())
        delete dialog;
}

} // namespace sb::console
