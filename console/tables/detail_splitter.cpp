#include "console/tables/detail_splitter.h"

#include "console/style/text_style.h"

#include <algorithm>
#include <utility>

#include <QEvent>

namespace sb::console {

namespace {

/// The list keeps these rows when the details need the room.
constexpr int keptRows = 6;
/// A list that has lost fewer rows keeps its height, so that the buttons below it do not move with
/// every decision.
constexpr int toleratedRows = 4;
constexpr int minRows = 3;

} // namespace

DetailSplitter::DetailSplitter(QWidget *parent) : QSplitter(Qt::Vertical, parent)
{
    setChildrenCollapsible(false);
    setHandleWidth(spacing::one);
    m_measuring.setSingleShot(true);
    m_measuring.setInterval(0);
    connect(&m_measuring, &QTimer::timeout, this, &DetailSplitter::measure);
    connect(this, &QSplitter::splitterMoved, this, [this] { m_isSetByUser = true; });
}

void DetailSplitter::setList(TablePanel &list)
{
    m_list = &list;
    addWidget(&list);
    list.installEventFilter(this);
}

void DetailSplitter::setDetail(QWidget &detail, const QByteArray &state)
{
    m_detail = &detail;
    addWidget(&detail);
    setStretchFactor(0, 1);
    setStretchFactor(1, 0);
    m_isSetByUser = restoreState(state);
    detail.installEventFilter(this);
}

bool DetailSplitter::eventFilter(QObject *watched, QEvent *event)
{
    if ((watched == m_detail || watched == m_list) &&
        (event->type() == QEvent::LayoutRequest || event->type() == QEvent::ShowToParent))
        m_measuring.start();
    return QSplitter::eventFilter(watched, event);
}

void DetailSplitter::resizeEvent(QResizeEvent *event)
{
    QSplitter::resizeEvent(event);
    fit();
    m_measuring.start();
}

void DetailSplitter::changeEvent(QEvent *event)
{
    QSplitter::changeEvent(event);
    // While the style changes, texts have other heights for a moment.
    if (event->type() == QEvent::StyleChange) {
        m_width = 0;
        m_measuring.start();
    }
}

void DetailSplitter::measure()
{
    if (!m_detail || !m_detail->isVisible())
        return;
    if (std::exchange(m_width, m_detail->width()) != m_detail->width())
        m_needed = 0;
    m_needed = std::max(m_needed, m_detail->sizeHint().height());
    const int rows = std::max(minRows, m_list->filter().table().rowCount());
    if (rows > m_rows || rows <= m_rows - toleratedRows)
        m_rows = rows;
    fit();
}

void DetailSplitter::fit()
{
    if (!m_detail || m_detail->isHidden() || m_isSetByUser || m_needed == 0)
        return;
    const int room = height() - handleWidth();
    const int most = std::max(room / 2, room - m_list->heightFor(m_rows));
    const int kept = room - m_list->heightFor(std::min(m_rows, keptRows));
    const int detail =
        std::max(std::min({m_needed, most, kept}), m_detail->minimumSizeHint().height());
    setSizes({room - detail, detail});
}

} // namespace sb::console

#include "moc_detail_splitter.cpp"
