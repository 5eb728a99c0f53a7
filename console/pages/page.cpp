#include "console/pages/page.h"

#include "console/style/text_style.h"

namespace sb::console {

Page::Page(PageInfo info, QWidget *parent)
    : QWidget(parent), m_info(std::move(info)), m_column(new QVBoxLayout),
      m_heading(new PageHeading(m_info.title, this)), m_notices(new NoticeBar(this))
{
    setObjectName(m_info.id);
    setAccessibleName(m_info.title);
    m_column->setContentsMargins(20, spacing::one, 20, 0);
    m_column->setSpacing(spacing::one);
    auto *whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->setSpacing(0);
    whole->addWidget(m_heading);
    whole->addLayout(m_column, 1);
    whole->addWidget(m_notices);
}

Callback Page::linkTo(const QString &pageId, const QString &argument)
{
    return [this, pageId, argument] { Q_EMIT pageWanted(pageId, argument); };
}

} // namespace sb::console

#include "moc_page.cpp"
