#include "console/app/navigation_list.h"

#include "console/parts/row.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"

#include <QPainter>
#include <QResizeEvent>
#include <QStyledItemDelegate>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

enum NavigationRole { IdRole = Qt::UserRole + 1, IconRole, CountRole };

void drawCount(QPainter &painter, const QRect &entry, int count)
{
    const Colours &colours = currentColours();
    const QString text = count > 999 ? u"999+"_s : QString::number(count);
    painter.setFont(fontOf(TextRole::Chip));
    const int height = scaled(20);
    const int width = std::max(height, painter.fontMetrics().horizontalAdvance(text) + 14);
    const QRect pill(entry.right() - width - 9, entry.top() + (entry.height() - height) / 2, width,
                     height);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colours.accent);
    painter.drawRoundedRect(pill, height / 2.0, height / 2.0);
    painter.setPen(colours.accentText);
    painter.drawText(pill, Qt::AlignCenter, text);
}

void drawEntry(QPainter &painter, const QStyleOptionViewItem &option, const QModelIndex &index)
{
    const Colours &colours = currentColours();
    const QRect entry = option.rect.adjusted(0, 0, 0, -2);
    const bool isCurrent = option.state.testFlag(QStyle::State_Selected);
    if (isCurrent || option.state.testFlag(QStyle::State_MouseOver))
        drawSelection(painter, entry, colours.hover, isCurrent && option.widget->hasFocus());
    const int side = scaled(spacing::two);
    icon(index.data(IconRole).toString(), isCurrent ? Tone::Info : Tone::Muted)
        .paint(&painter, entry.left() + 10, entry.top() + (entry.height() - side) / 2, side, side);
    painter.setFont(fontOf(isCurrent ? TextRole::Strong : TextRole::Body));
    painter.setPen(colours.text);
    painter.drawText(entry.adjusted(20 + side, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter,
                     index.data().toString());
    if (const int count = index.data(CountRole).toInt(); count > 0)
        drawCount(painter, entry, count);
}

class EntryDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        painter->save();
        if (index.flags().testFlag(Qt::ItemIsEnabled)) {
            drawEntry(*painter, option, index);
        } else {
            painter->setFont(fontOf(TextRole::Section));
            painter->setPen(currentColours().muted);
            painter->drawText(option.rect.adjusted(10, spacing::one, 0, 0),
                              Qt::AlignLeft | Qt::AlignVCenter, index.data().toString());
        }
        painter->restore();
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &,
                                 const QModelIndex &index) const override
    {
        return {0, scaled(index.flags().testFlag(Qt::ItemIsEnabled) ? 34 : 42)};
    }
};

} // namespace

NavigationList::NavigationList(QWidget *parent) : QListWidget(parent)
{
    setObjectName(u"navigation"_s);
    setAccessibleName(tr("Pages"));
    setAccessibleDescription(tr("The selected page is shown next to this list."));
    viewport()->setAttribute(Qt::WA_Hover);
    // A click should move the focus to the page, so this list only accepts the focus through the
    // Tab key.
    setFocusPolicy(Qt::TabFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    // Scrolling per item miscounts hidden entries, which leaves the selected entry cut off.
    setVerticalScrollMode(ScrollPerPixel);
    setItemDelegate(new EntryDelegate(this));
    setUniformItemSizes(false);
    connect(this, &QListWidget::currentItemChanged, this, [this](QListWidgetItem *current) {
        if (current)
            Q_EMIT pageChosen(current->data(IdRole).toString());
    });
}

void NavigationList::addPage(const QString &id, const QString &title, const QString &iconName,
                             const QString &shortcut)
{
    auto *item = new QListWidgetItem(title, this);
    item->setData(IdRole, id);
    item->setData(IconRole, iconName);
    item->setData(Qt::AccessibleTextRole, title);
    item->setToolTip(shortcut.isEmpty() ? title : u"%1 (%2)"_s.arg(title, shortcut));
}

void NavigationList::addHeading(const QString &id, const QString &title)
{
    auto *item = new QListWidgetItem(title, this);
    item->setData(IdRole, id);
    item->setFlags(Qt::NoItemFlags);
}

void NavigationList::setCount(const QString &id, int count)
{
    QListWidgetItem *item = find(id);
    if (!item)
        return;
    item->setData(CountRole, count);
    const QString title = item->text();
    item->setData(Qt::AccessibleTextRole,
                  count > 0 ? tr("%1, %2 waiting").arg(title).arg(count) : title);
}

void NavigationList::setOffered(const QString &id, bool isOffered)
{
    QListWidgetItem *item = find(id);
    if (!item || item->isHidden() != isOffered)
        return;
    item->setHidden(!isOffered);
    // Showing the entry may have pushed the selected one out of view.
    scrollToItem(currentItem());
}

void NavigationList::resizeEvent(QResizeEvent *event)
{
    const QRect current = visualItemRect(currentItem());
    const bool wasVisible = current.top() >= 0 && current.bottom() < event->oldSize().height();
    QListWidget::resizeEvent(event);
    if (wasVisible)
        scrollToItem(currentItem());
}

void NavigationList::choose(const QString &id)
{
    if (QListWidgetItem *item = find(id))
        setCurrentItem(item);
}

QListWidgetItem *NavigationList::find(const QString &id) const
{
    for (int row = 0; row < count(); ++row) {
        if (item(row)->data(IdRole).toString() == id)
            return item(row);
    }
    return nullptr;
}

} // namespace sb::console

#include "moc_navigation_list.cpp"
