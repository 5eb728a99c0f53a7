#include "console/parts/headline.h"

namespace sb::console {

using namespace Qt::StringLiterals;

Headline::Headline(const QString &name, TextRole role, QWidget *parent)
    : QWidget(parent), m_title(new TextBlock(name, this)), m_line(new QHBoxLayout),
      m_text(new TextBlock(tr("About"), this))
{
    m_title->setFont(fontOf(role));
    m_title->setIsName(true);
    m_text->setIsName(true);
    setTone(*m_text, u"muted"_s);
    m_line->setSpacing(spacing::one);
    m_line->addWidget(m_text, 1);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::half);
    column->addWidget(m_title);
    column->addLayout(m_line);
}

void Headline::showLine(const std::vector<Chip> &chips, const Sentence &text)
{
    while (m_chips.size() < chips.size()) {
        m_chips.push_back(new ChipLabel(this));
        m_line->insertWidget(m_line->count() - 1, m_chips.back(), 0, Qt::AlignTop);
    }
    for (std::size_t at = 0; at < m_chips.size(); ++at)
        m_chips[at]->setChip(at < chips.size() ? chips[at] : Chip());
    m_text->setSentence(text);
    m_text->setVisible(!chips.empty() || !text.text.isEmpty());
}

} // namespace sb::console

#include "moc_headline.cpp"
