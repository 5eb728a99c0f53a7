#include "tests/console/support/detail_reader.h"

#include "console/parts/card_line.h"
#include "console/parts/detail_view.h"
#include "console/parts/section_view.h"
#include "tests/console/support/admin_clicks.h"

#include <QScrollArea>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

void readWidget(const QWidget &widget, QStringList &texts);

void readLayout(const QLayout &layout, QStringList &texts)
{
    for (int at = 0; at < layout.count(); ++at) {
        if (const QLayout *inner = layout.itemAt(at)->layout())
            readLayout(*inner, texts);
        else if (const QWidget *widget = layout.itemAt(at)->widget())
            readWidget(*widget, texts);
    }
}

void readWidget(const QWidget &widget, QStringList &texts)
{
    if (widget.isHidden())
        return;
    const auto *view = dynamic_cast<const console::CardLineView *>(&widget);
    if (view && view->line().caption.isEmpty()) {
        QStringList parts{spokenText(view->line()), view->line().aside};
        for (const console::Action &action : view->line().actions)
            parts.append(action.text);
        parts.removeAll(QString());
        texts.append(parts.join(u", "_s));
    } else if (const auto *block = qobject_cast<const console::TextBlock *>(&widget)) {
        texts.append(block->toPlainText());
    } else if (const auto *label = qobject_cast<const QLabel *>(&widget)) {
        texts.append(label->text().isEmpty() ? label->accessibleName() : label->text());
    } else if (const auto *button = qobject_cast<const QPushButton *>(&widget)) {
        texts.append(button->text());
    } else if (widget.layout()) {
        readLayout(*widget.layout(), texts);
    }
}

QString textsOf(const QWidget &widget)
{
    QStringList texts;
    readWidget(widget, texts);
    texts.removeAll(QString());
    return texts.join(u'\n');
}

QPushButton *offeredButton(QWidget *page, const QString &name, const QString &subject)
{
    const auto *detail = page->findChild<console::DetailView *>();
    for (QPushButton *button : page->findChildren<QPushButton *>(name)) {
        if (button->isEnabled() && (button->isVisible() || (detail && detail->offers(button))) &&
            button->accessibleDescription().contains(subject))
            return button;
    }
    return nullptr;
}

/// Returns whether the block has a link with that text, which then has the focus.
bool reachLink(console::TextBlock &block, const QString &text)
{
    if (!block.isVisible() || block.focusPolicy() != Qt::StrongFocus ||
        !block.text().contains(text))
        return false;
    block.clearFocus();
    block.setFocus(Qt::TabFocusReason);
    while (block.hasFocus() && !block.extraSelections().isEmpty()) {
        if (block.extraSelections().front().cursor.selectedText() == text)
            return true;
        QTest::keyClick(&block, Qt::Key_Tab);
    }
    return false;
}

} // namespace

QStringList rowsIn(console::TablePage *page)
{
    const console::TableFilterModel &shown = page->panel().filter();
    QStringList rows;
    for (int row = 0; row < shown.rowCount(); ++row)
        rows.append(shown.index(row, 0).data(Qt::AccessibleTextRole).toString());
    return rows;
}

QString selectedRowIn(console::TablePage *page)
{
    return page->panel().view().currentIndex().data(Qt::AccessibleTextRole).toString();
}

QString detailTextIn(console::Page *page)
{
    const QWidget *detail = page->detailPart();
    return detail && !detail->isHidden()
               ? textsOf(*detail->findChild<QScrollArea *>(u"story"_s)->widget())
               : QString();
}

QString sectionIn(QWidget *page, const QString &name)
{
    for (const auto *section : page->findChildren<console::SectionView *>(name)) {
        if (section->isVisible())
            return textsOf(*section);
    }
    return {};
}

QString detailIn(console::Page *page, const QString &name)
{
    press(page, u"details"_s);
    const QString text = factIn(page, name);
    press(page, u"details"_s);
    return text;
}

bool offers(QWidget *page, const QString &name)
{
    return offeredButton(page, name, {}) != nullptr;
}

void press(QWidget *page, const QString &name, const QString &subject)
{
    if (!ConsoleFixture::waitFor([&] { return offeredButton(page, name, subject) != nullptr; }))
        qFatal("the page does not offer %s %s", qPrintable(name), qPrintable(subject));
    offeredButton(page, name, subject)->click();
}

void followLink(QWidget *page, const QString &text)
{
    // Only the active window has a focus.
    page->activateWindow();
    console::TextBlock *found = nullptr;
    const auto find = [&] {
        for (console::TextBlock *block : page->findChildren<console::TextBlock *>()) {
            if (!found && reachLink(*block, text))
                found = block;
        }
        return found != nullptr;
    };
    if (!ConsoleFixture::waitFor(find))
        qFatal("there is no link %s", qPrintable(text));
    QTest::keyClick(found, Qt::Key_Return);
}

} // namespace sb::test
