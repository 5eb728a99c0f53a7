#include "console/dashboard/figure_view.h"

#include "console/dashboard/charts.h"
#include "console/style/text_style.h"

#include <QHBoxLayout>
#include <QLocale>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

FigureView::FigureView(QWidget *parent)
    : QFrame(parent), m_icon(new IconLabel(16, this)),
      m_title(makeLabel(TextRole::Heading, {}, this)), m_stack(new QStackedWidget(this)),
      m_curve(new DayChart(this)), m_bars(new FigureChart(this))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    auto *heading = new QHBoxLayout;
    heading->setSpacing(spacing::one);
    heading->addWidget(m_icon);
    heading->addWidget(m_title, 1);
    column->addLayout(heading);
    column->addWidget(m_stack);
    // A curve beside the bars keeps the height of the other curves, which makes them comparable.
    column->addStretch(1);
    m_stack->addWidget(m_curve);
    m_stack->addWidget(m_bars);
}

void FigureView::show(const DashboardFigure &figure)
{
    if (figure == m_figure)
        return;
    m_figure = figure;
    m_title->setText(u"%1: %2"_s.arg(figure.title, QLocale().toString(figure.total())));
    if (figure.isByDay)
        m_curve->show(figure);
    else
        m_bars->show(figure);
    m_stack->setCurrentWidget(figure.isByDay ? static_cast<QWidget *>(m_curve) : m_bars);
    m_icon->showIcon(figure.icon, figure.tone);
}

} // namespace sb::console

#include "moc_figure_view.cpp"
