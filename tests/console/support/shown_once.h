// Reads and closes the dialogs that show something once.
#pragma once

#include "console/forms/once_dialog.h"
#include "tests/console/support/admin_clicks.h"

#include <QComboBox>

namespace sb::test {

/// Waits for the first row, and returns its secret.
inline QByteArray shownOnce(console::OnceDialog *dialog)
{
    const auto first = [dialog] { return dialog->findChild<console::SecretReveal *>(); };
    if (!ConsoleFixture::waitFor([&] { return first() != nullptr; }))
        qFatal("nothing is shown: %s", qPrintable(dialog->problem()));
    return core::viewOf(first()->lines().value()).toByteArray();
}

/// Copies the first row. After that, a dialog with one secret closes without a question.
inline void copyShown(console::OnceDialog *dialog)
{
    shownOnce(dialog);
    clickOn(dialog, QStringLiteral("copy"));
}

/// Returns the texts of the steps, as they stand on the screen.
inline QString stepsIn(QWidget *dialog)
{
    QStringList texts;
    for (const auto *row : dialog->findChildren<console::SecretReveal *>())
        texts.append(row->item().cover);
    return texts.join(u'\n');
}

/// For “Connect a store”. Without a type, that form needs only a name.
inline void chooseStoreType(QWidget *dialog, const QStringList &type = {})
{
    auto *list = ConsoleFixture::child<QComboBox>(dialog, QStringLiteral("providers"));
    list->setCurrentIndex(list->findData(type));
}

} // namespace sb::test
