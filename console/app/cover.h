// The main window's content: the pages, a message, or a centred form.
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

    /// Adds a button that opens `menu` while the pages are covered.
    void offerMenu(QMenu &menu);

    void showPages();
    void showText(const EmptyStateText &text);
    /// Embeds the form in the window. It still closes like a dialog.
    void showForm(FormDialog &form);

Q_SIGNALS:
    /// The user clicked the message's button.
    void actionTriggered();

private:
    QWidget *m_pages;
    EmptyState *m_text;
    QWidget *m_place;
    QVBoxLayout *m_card;
};

} // namespace sb::console
