#include "console/dashboard/figure_view.h"

#include "console/style/text_style.h"

#include <QHBoxLayout>
#include <QLocale>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

FigureView::FigureView(QWidget *parent)
    : QFrame(parent), m_icon(new IconLabel(16, this)),
      m_title(makeLabel(TextRole::Heading, {}, this)), m_chart(new FigureChart(this))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    auto *heading = new QHBoxLayout;
    heading->setSpacing(spacing::one);
    heading->addWidget(m_icon);
    heading->addWidget(m_title, 1);
    column->addLayout(heading);
    column->addWidget(m_chart);
    // A curve beside the bars keeps the height of the other curves, which makes them comparable.
    column->addStretch(1);
}

void FigureView::show(const DashboardFigure &figure)
{
    if (figure == shown())
        return;
    m_title->setText(u"%1: %2"_s.arg(figure.title, QLocale().toString(figure.total())));
    m_chart->show(figure);
    m_icon->showIcon(figure.icon, figure.tone);
}

} // namespace sb::console

#include "moc_figure_view.cpp"
