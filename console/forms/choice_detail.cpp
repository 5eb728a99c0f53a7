#include "console/forms/choice_detail.h"

#include "console/style/text_style.h"

#include <QHBoxLayout>
#include <QPainter>

namespace sb::console {

namespace {

/// An overlay that covers the combo box, so Qt repaints it whenever it repaints the combo box.
class ChoiceDetail final : public QWidget
{
public:
    ChoiceDetail(QComboBox &list, std::function<QString(const QVariant &)> detailOf)
        : QWidget(&list), m_list(list), m_detailOf(std::move(detailOf))
    {
        setAttribute(Qt::WA_TransparentForMouseEvents);
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        const QString text = m_list.currentText();
        if (m_list.currentIndex() < 0 || text != m_list.itemText(m_list.currentIndex()))
            return;
        const QRect room =
            rect().adjusted(fontMetrics().horizontalAdvance(text) + spacing::one, 0, 0, 0);
        QPainter painter(this);
        painter.setPen(palette().placeholderText().color());
        painter.drawText(room, Qt::AlignVCenter,
                         fontMetrics().elidedText(oneLine(m_detailOf(m_list.currentData())),
                                                  Qt::ElideRight, room.width()));
    }

private:
    const QComboBox &m_list;
    std::function<QString(const QVariant &)> m_detailOf;
};

} // namespace

void showChoiceDetail(QComboBox &list, std::function<QString(const QVariant &)> detailOf)
{
    auto *cover = new QHBoxLayout(&list);
    cover->setSizeConstraint(QLayout::SetNoConstraint);
    // These margins match the padding and the arrow in the style sheet.
    cover->setContentsMargins(11, 0, spacing::four, 0);
    cover->addWidget(new ChoiceDetail(list, std::move(detailOf)));
}

} // namespace sb::console
