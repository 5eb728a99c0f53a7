// Reads the rows and the detail of a page as text, and presses its buttons and links.
#pragma once

#include "console/pages/table_page.h"

namespace sb::test {

/// Returns each displayed row as screen readers tell it: its heading, lines and chips.
[[nodiscard]] QStringList rowsIn(console::TablePage *page);
/// Returns the selected row in the same way.
[[nodiscard]] QString selectedRowIn(console::TablePage *page);
/// Returns all visible texts of the detail, one in each line, without its footer.
[[nodiscard]] QString detailTextIn(console::Page *page);
/// Returns the visible texts of the section with that name. A line of a card is one line, with
/// commas between its parts. Empty without such a section.
[[nodiscard]] QString sectionIn(QWidget *page, const QString &name);
/// Opens “Details”, and returns its text under that name. “Details” is closed again afterwards.
[[nodiscard]] QString detailIn(console::Page *page, const QString &name);
/// True if the page offers an enabled button with that object name, also in the menu “More”.
[[nodiscard]] bool offers(QWidget *page, const QString &name);
/// Waits for such a button, and presses it. With `subject`, it is the one of the line or note that
/// contains this text.
void press(QWidget *page, const QString &name, const QString &subject = {});
/// Waits for a link with that text in a sentence, and follows it with the keyboard.
void followLink(QWidget *page, const QString &text);

} // namespace sb::test
