// A form whose button is disabled for a moment after it opens, after each call and whenever its
// text changes, so that a double click, a second Enter or input intended for another window can't
// confirm something that nobody has read. Each attempt to confirm during that pause restarts it.
#pragma once

#include "console/forms/form_dialog.h"

#include <QTimer>

namespace sb::console {

class GuardedDialog : public FormDialog
{
    Q_OBJECT

protected:
    GuardedDialog(const QString &title, const QString &sendText, QWidget *parent);

    /// True if the decision can be sent once the pause is over.
    [[nodiscard]] virtual bool isReady() const = 0;

    /// Enables or disables the button, and starts a pause if the text has changed. Call it after
    /// each update.
    void offerButton();
    /// Like `offerButton`, after a change that the user has just made and needs no time to read.
    void offerButtonAfterOwnChange();
    void pause();
    /// Focuses the button whenever it's enabled, unless the user has moved to another widget.
    void focusButtonWhenEnabled();

    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// Adds the texts that `part` shows, except error messages.
    void addTextsOf(const QWidget &part, QStringList &texts) const;
    [[nodiscard]] QStringList shownTexts() const;

    QTimer m_pause;
    QStringList m_texts;
    bool m_focusesButton = false;
};

} // namespace sb::console
