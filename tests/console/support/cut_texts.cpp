#include "tests/console/support/cut_texts.h"

#include "console/parts/bar.h"
#include "console/tables/table_view.h"
#include "tests/console/support/painted_texts.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QStyleOptionComboBox>
#include <QStyleOptionFrame>
#include <QTabBar>
#include <QToolButton>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

QString errorMessage(const QString &text, const QSize &has, const QSize &needs)
{
    return u"“%1” has %2×%3, needs %4×%5"_s.arg(text.left(60))
        .arg(has.width())
        .arg(has.height())
        .arg(needs.width())
        .arg(needs.height());
}

template <typename Widget> std::vector<Widget *> visibleIn(const QWidget &window)
{
    std::vector<Widget *> found;
    for (Widget *each : window.findChildren<Widget *>()) {
        if (each->isVisible())
            found.push_back(each);
    }
    return found;
}

QStringList cutInCharts(const QWidget &window)
{
    QStringList cut;
    for (console::Bar *chart : visibleIn<console::Bar>(window)) {
        QRectF before;
        for (const PaintedText &each : textsPaintedBy(*chart)) {
            // Letters do not fill their box.
            const QRectF ink = each.place.adjusted(1, 1, -1, -1);
            if (!QRectF(chart->rect()).contains(ink) || ink.intersects(before))
                cut.append(u"“%1” in a chart"_s.arg(each.text));
            before = ink;
        }
    }
    return cut;
}

QStringList cutLabels(const QWidget &window)
{
    QStringList cut;
    for (const QLabel *label : visibleIn<QLabel>(window)) {
        const bool mayBeCut = label->sizePolicy().horizontalPolicy() == QSizePolicy::Ignored;
        if (label->text().isEmpty() || mayBeCut)
            continue;
        const QSize needed =
            label->wordWrap() ? QSize(0, label->heightForWidth(label->width())) : label->sizeHint();
        if (needed.width() > label->width() || needed.height() > label->height())
            cut.append(errorMessage(label->text(), label->size(), needed));
    }
    return cut;
}

QStringList cutButtons(const QWidget &window)
{
    QStringList cut;
    for (const QAbstractButton *button : visibleIn<QAbstractButton>(window)) {
        const auto *tool = qobject_cast<const QToolButton *>(button);
        const bool hasText = !button->text().isEmpty() &&
                             !(tool && tool->toolButtonStyle() == Qt::ToolButtonIconOnly);
        if (hasText && button->sizeHint().width() > button->width())
            cut.append(errorMessage(button->text(), button->size(), button->sizeHint()));
    }
    for (const QTabBar *tabs : visibleIn<QTabBar>(window)) {
        const int last = tabs->count() - 1;
        if (last >= 0 && tabs->tabRect(last).right() > tabs->width())
            cut.append(u"the tabs up to “%1” have %2, need %3"_s.arg(tabs->tabText(last))
                           .arg(tabs->width())
                           .arg(tabs->tabRect(last).right()));
    }
    return cut;
}

QStringList cutFields(const QWidget &window)
{
    QStringList cut;
    for (const QComboBox *list : visibleIn<QComboBox>(window)) {
        QStyleOptionComboBox option;
        option.initFrom(list);
        const int room =
            list->style()
                ->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, list)
                .width();
        const int needed = list->fontMetrics().horizontalAdvance(list->currentText());
        if (!list->isEditable() && needed > room)
            cut.append(errorMessage(list->currentText(), {room, 0}, {needed, 0}));
    }
    for (const QLineEdit *field : visibleIn<QLineEdit>(window)) {
        QStyleOptionFrame option;
        option.initFrom(field);
        // Qt's own distance between the frame and the text.
        constexpr int margin = 4;
        int room =
            field->style()->subElementRect(QStyle::SE_LineEditContents, &option, field).width() -
            margin;
        for (const QToolButton *icon : visibleIn<QToolButton>(*field))
            room -= icon->width();
        const int needed = field->fontMetrics().horizontalAdvance(field->placeholderText());
        if (field->text().isEmpty() && needed > room)
            cut.append(errorMessage(field->placeholderText(), {room, 0}, {needed, 0}));
    }
    return cut;
}

/// A table shows a text whole if any column has more width than its own texts need.
QStringList cutInTable(const console::TableView &table)
{
    QStringList cut;
    QStringList cells;
    const QHeaderView &header = *table.horizontalHeader();
    int spare = table.viewport()->width() - header.length();
    for (const int column : table.shownColumns()) {
        const QString title = table.model()->headerData(column, Qt::Horizontal).toString();
        const int has = header.sectionSize(column);
        if (header.sectionSizeHint(column) > has)
            cut.append(errorMessage(title, {has, 0}, {header.sectionSizeHint(column), 0}));
        const int needed = std::max(table.widthOfTexts(column), header.sectionSizeHint(column));
        if (needed > has)
            cells.append(u"column “%1” has %2, needs %3"_s.arg(title).arg(has).arg(needed));
        spare += std::max(0, has - needed);
    }
    // Less would not make another word visible.
    const int useful = table.fontMetrics().averageCharWidth() * 6;
    if (spare > useful && !cells.isEmpty())
        cut.append(u"%1 pixels are free, but %2"_s.arg(spare).arg(cells.join(u", "_s)));
    return cut;
}

} // namespace

QStringList cutTextsIn(const QWidget &window)
{
    QStringList cut =
        cutInCharts(window) + cutLabels(window) + cutButtons(window) + cutFields(window);
    for (const console::TableView *table : visibleIn<console::TableView>(window))
        cut += cutInTable(*table);
    return cut;
}

} // namespace sb::test
