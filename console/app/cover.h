// Content of the main window: the pages, a message, or a form in the middle.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/widgets/empty_state.h"

#include <QStackedWidget>

namespace sb::console {

class Cover : public QStackedWidget
{
    Q_OBJECT

public:
    /// Takes ownership of `pages`.
    explicit Cover(QWidget *pages, QWidget *parent = nullptr);

    /// Adds a button for the menu while the pages are covered.
    void offerMenu(QMenu &menu);

    void showPages();
    void showText(const EmptyStateText &text);
    /// The form becomes a part of the window. It is still closed like a dialog.
    void showForm(FormDialog &form);

Q_SIGNALS:
    /// The user pressed the button of the message.
    void actionTriggered();

private:
    QWidget *m_pages;
    EmptyState *m_text;
    QWidget *m_place;
    QVBoxLayout *m_card;
};

} // namespace sb::console
