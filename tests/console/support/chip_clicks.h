// Input into a field with chips.
#pragma once

#include "console/parts/chip_field.h"
#include "tests/console/support/console_fixture.h"

namespace sb::test {

/// An open list gets the key, as on a desktop.
inline void pressInChips(QWidget *parent, Qt::Key key)
{
    QWidget *list = QApplication::activePopupWidget();
    QTest::keyClick(list ? list : &parent->findChild<console::ChipField *>()->line(), key);
}

/// Types the text, presses Enter at once, and waits for the chip.
inline void addChip(QWidget *parent, const QString &text)
{
    QLineEdit &line = parent->findChild<console::ChipField *>()->line();
    // A change of the active window would close the list.
    QCoreApplication::processEvents();
    line.setFocus();
    // After the first key, a form keeps its size.
    QTest::keyClick(&line, Qt::Key_End);
    line.setText(text);
    pressInChips(parent, Qt::Key_Return);
    if (!ConsoleFixture::waitFor([&] { return line.text().isEmpty(); }))
        qFatal("“%s” becomes no chip", qPrintable(text));
}

[[nodiscard]] inline QString chipsIn(const QWidget *parent)
{
    QStringList texts;
    for (const console::ChipChoice &chip : parent->findChild<console::ChipField *>()->chips())
        texts.append(chip.text);
    return texts.join(u'|');
}

} // namespace sb::test
