// The frame of a form: a heading, the fields, notes below them, and a footer. Nothing moves while
// the user fills in the form, because the notes have reserved space and scroll if they need more.
#pragma once

#include "console/forms/form_area.h"
#include "console/forms/plain_dialog.h"
#include "console/parts/chip.h"
#include "console/style/text_style.h"
#include "console/widgets/banner.h"
#include "console/widgets/busy_bar.h"

#include <QDialogButtonBox>

namespace sb::console {

class FormFrame : public PlainDialog
{
    Q_OBJECT

public:
    /// Set the window flag Qt::Widget to embed the form in another window.
    FormFrame(const QString &title, QWidget *parent);

    void setVisible(bool isVisible) override;
    /// When embedded in another window, the form is as tall as its content.
    [[nodiscard]] QSize sizeHint() const override;
    /// Returns false when embedded in another window, so that the window's layout uses `sizeHint`.
    [[nodiscard]] bool hasHeightForWidth() const override;

protected:
    [[nodiscard]] FormArea &area() { return *m_area; }

    [[nodiscard]] QVBoxLayout &column() { return m_area->column(); }

    /// The button box. It starts with a “Cancel” button, which rejects the dialog.
    [[nodiscard]] QDialogButtonBox &buttons() { return *m_buttons; }

    /// The error banner, which sits above the footer and never scrolls.
    [[nodiscard]] Banner &problemNote() const { return *m_problem; }

    [[nodiscard]] BusyBar &busyBar() { return *m_busy; }

    void setHeading(const QString &text, const Chip &chip = {});
    /// Sets the grey line below the heading.
    void setSubheading(const QString &text);
    /// Adds a note above the buttons, where it stays visible while the form scrolls.
    void addBelowForm(QWidget &widget);
    /// Hides the notes added with `addBelowForm`, and releases their space.
    void hideNotes();
    /// Overrides how much space is reserved for notes, errors and fields that appear later.
    void reserveRoom(int pixels);
    /// Adds a column to the right of the form, which widens the dialog.
    [[nodiscard]] QVBoxLayout &addSide();

    /// Makes the form wider than usual, for a table. Call it before the dialog is shown.
    void widenBy(int pixels) { m_extraWidth = scaled(pixels); }

    /// Adds a link or a text to the left of the buttons.
    void addToFooter(QWidget &widget);

    /// Resizes the dialog to its content. Call it when a new step replaces the content.
    void fit();
    /// Makes the dialog taller if its content doesn't fit. Use it for content that the user has
    /// asked to see.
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
    int m_extraWidth = 0;
    std::optional<int> m_reservedRoom;
    /// The notes may always use this much height, even if the form then has to scroll.
    int m_noteRoom = 0;
    /// Set by the first key press or click. Until then, the dialog still grows to fit data that
    /// arrives from the server.
    bool m_isInUse = false;
    bool m_isResizeWaiting = false;
};

} // namespace sb::console
