// The room of a form: a heading, the fields, notes below them, and a footer. Nothing moves while
// the user fills the form in. The notes have reserved room, and scroll if they need more.
#pragma once

#include "console/forms/form_area.h"
#include "console/forms/plain_dialog.h"
#include "console/parts/chip.h"
#include "console/widgets/banner.h"
#include "console/widgets/busy_bar.h"

#include <QDialogButtonBox>

namespace sb::console {

class FormFrame : public PlainDialog
{
    Q_OBJECT

public:
    /// With the window flag Qt::Widget, the form is a part of another window.
    FormFrame(const QString &title, QWidget *parent);

    void setVisible(bool isVisible) override;
    /// In another window, the form is as high as its content.
    [[nodiscard]] QSize sizeHint() const override;
    /// False in another window, whose layout then uses `sizeHint`.
    [[nodiscard]] bool hasHeightForWidth() const override;

protected:
    [[nodiscard]] FormArea &area() { return *m_area; }

    [[nodiscard]] QVBoxLayout &column() { return m_area->column(); }

    /// Has “Cancel”, which rejects the dialog.
    [[nodiscard]] QDialogButtonBox &buttons() { return *m_buttons; }

    /// Stands above the footer, and never scrolls.
    [[nodiscard]] Banner &problemNote() const { return *m_problem; }

    [[nodiscard]] BusyBar &busyBar() { return *m_busy; }

    void setHeading(const QString &text, const Chip &chip = {});
    /// A grey line below the heading.
    void setSubheading(const QString &text);
    /// Adds a note above the buttons, where it stays visible while the form scrolls.
    void addBelowForm(QWidget &widget);
    /// Hides these notes, and frees their room.
    void hideNotes();
    /// Replaces the room that is kept free for notes, errors and fields that appear later.
    void reserveRoom(int pixels);
    /// Adds a column to the right of the form, which widens the dialog.
    [[nodiscard]] QVBoxLayout &addSide();
    /// Adds a link or a text to the left of the buttons.
    void addToFooter(QWidget &widget);

    /// Gives the dialog a new size, for a step with other content.
    void fit();
    /// Makes the dialog higher if its content does not fit. For what the user has asked to see.
    void makeRoom();

    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] int formWidth() const;
    [[nodiscard]] int notesHeight() const;
    [[nodiscard]] int heightWithoutNotes() const;
    [[nodiscard]] int heightWithRoom() const;
    void grow();
    void resizeToContent();
    void placeNotes();

    BusyBar *m_busy;
    QHBoxLayout *m_columns;
    FormArea *m_area;
    QLabel *m_heading;
    ChipLabel *m_chip;
    QLabel *m_subheading;
    FormArea *m_notes;
    Banner *m_problem;
    QDialogButtonBox *m_buttons;
    int m_sideWidth = 0;
    std::optional<int> m_reservedRoom;
    /// The notes get this height even if the form then scrolls.
    int m_noteRoom = 0;
    /// Until the first key or click, the dialog still grows for what arrives from the server.
    bool m_isInUse = false;
    bool m_isResizeWaiting = false;
};

} // namespace sb::console
