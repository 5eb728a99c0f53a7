#include "console/parts/split.h"

#include "console/style/text_style.h"
#include "console/widgets/tab_order.h"

#include <algorithm>

#include <QEvent>
#include <QShortcut>

namespace sb::console {

using namespace Qt::StringLiterals;

Split::Split(QWidget &list, QWidget &detail, QWidget &notices, QWidget *parent)
    : QWidget(parent), m_list(list), m_detail(detail), m_notices(notices),
      m_grid(new QGridLayout(this)), m_pane(new QFrame(this)),
      m_back(new QPushButton(tr("Back to list"), m_pane))
{
    m_pane->setProperty("role", u"pane"_s);
    m_back->setObjectName(u"back"_s);
    m_back->setToolTip(tr("Go back to the list (Esc)"));
    setTone(*m_back, u"back"_s);
    auto *column = new QVBoxLayout(m_pane);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_back, 0, Qt::AlignLeft);
    column->addWidget(&detail, 1);
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setSpacing(0);
    m_grid->setRowStretch(0, 1);
    m_grid->addWidget(&list, 0, 0);
    m_grid->addWidget(&notices, 1, 0);
    detail.installEventFilter(this);
    connect(m_back, &QPushButton::clicked, this, &Split::closeDetail);
    auto *escape = new QShortcut(Qt::Key_Escape, m_pane);
    escape->setContext(Qt::WidgetWithChildrenShortcut);
    connect(escape, &QShortcut::activated, this, &Split::closeDetail);
    arrange();
}

void Split::openDetail()
{
    if (showsDetail() || m_detail.isHidden())
        return;
    m_isAtDetail = true;
    arrange();
    // Focus the back button first, because a detail pane that is still loading has nothing to
    // focus.
    m_back->setFocus();
    focusFirstIn(m_detail);
}

void Split::closeDetail()
{
    m_isAtDetail = false;
    arrange();
    Q_EMIT returned();
}

void Split::arrange()
{
    m_grid->removeWidget(m_pane);
    m_grid->addWidget(m_pane, 0, m_isNarrow ? 0 : 1, m_isNarrow ? 1 : 2, 1);
    m_grid->setColumnStretch(0, m_isNarrow ? 1 : 0);
    m_grid->setColumnStretch(1, m_isNarrow ? 0 : 1);
    // When only the detail pane is shown, always reserve space for a notice below it.
    QSizePolicy policy = m_notices.sizePolicy();
    policy.setRetainSizeWhenHidden(!showsList());
    m_notices.setSizePolicy(policy);
    m_notices.setMaximumHeight(showsList() ? scaled(128) : scaled(spacing::four + spacing::one));
    m_notices.setMinimumHeight(showsList() ? 0 : m_notices.maximumHeight());
    m_back->setVisible(m_isNarrow);
    // Show the new part before hiding the other, so that the focus has somewhere to go.
    (showsList() ? &m_list : m_pane)->show();
    m_list.setVisible(showsList());
    m_pane->setVisible(showsDetail());
}

void Split::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    const bool isNarrow = window()->width() < scaled(1100);
    const int list = m_listWidth == ListWidth::Wide
                         ? width() - std::max(scaled(419), width() / 3)
                         : std::clamp(width() * 2 / 5, scaled(400),
                                      scaled(m_listWidth == ListWidth::Long ? 451 : 400));
    m_list.setMinimumWidth(isNarrow ? 0 : list);
    m_list.setMaximumWidth(isNarrow ? QWIDGETSIZE_MAX : list);
    if (std::exchange(m_isNarrow, isNarrow) == isNarrow)
        return;
    m_isAtDetail = isNarrow && m_detail.isAncestorOf(window()->focusWidget());
    arrange();
}

QSize Split::minimumSizeHint() const
{
    return m_list.minimumSizeHint().expandedTo(m_detail.minimumSizeHint());
}

bool Split::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::HideToParent && !showsList())
        closeDetail();
    return QWidget::eventFilter(watched, event);
}

} // namespace sb::console

#include "moc_split.cpp"
