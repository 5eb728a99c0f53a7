// Clicks and typed text, for tests of pages and dialogs.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/pages/table_page.h"
#include "tests/console/support/console_fixture.h"

#include <QLineEdit>
#include <QPointer>
#include <QPushButton>

namespace sb::test {

void clickOn(QWidget *parent, const QString &name);
/// Chooses the visible menu item with that text, which has its `&`.
void triggerMenu(console::MainWindow &window, const QString &text);
/// Chooses the item with that text in the menu “Options” of the page Secrets.
void chooseOption(QWidget *page, const QString &text);
/// Types into the line edit with that object name.
void typeInto(QWidget *parent, const QString &name, const QString &text);
/// Selects the row that contains the text, ignoring case. Waits for the row and fails the test if
/// it does not appear.
void chooseRow(console::TablePage *page, const QString &text);
/// Returns the list with that object name, such as the `environments` of a project.
[[nodiscard]] console::TablePanel &listIn(QWidget *parent, const QString &name);
/// Returns the field for that key of a scope or selector.
[[nodiscard]] QComboBox *boundIn(QWidget *dialog, const QString &key);
/// Returns the sentence that says what the form causes.
[[nodiscard]] QString effectIn(QWidget *dialog);
/// Returns the text that the details of the page show under that name.
[[nodiscard]] QString factIn(QWidget *page, const QString &name);
/// Returns the shown items of the cards, such as the keys of a request, each as a line.
[[nodiscard]] QString cardIn(QWidget *page);
/// Returns the people at the first open step of a timeline.
[[nodiscard]] QString approversIn(QWidget *page);
/// Waits until the dialog has closed itself. Otherwise fails the test with the dialog's error
/// message.
void waitUntilClosed(const QPointer<QDialog> &dialog);

} // namespace sb::test
