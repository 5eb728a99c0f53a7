#include "console/parts/section_view.h"

namespace sb::console {

using namespace Qt::StringLiterals;

SectionView::SectionView(QWidget *parent)
    : QWidget(parent), m_column(new QVBoxLayout(this)), m_heading(new QWidget(this)),
      m_title(new TextBlock(tr("Section"), m_heading)), m_action(new ActionButton(m_heading)),
      m_export(new ActionButton(m_heading)), m_card(new Card(this)), m_timeline(new Timeline(this)),
      m_text(new TextBlock(tr("Remark"), this))
{
    m_title->setIsName(true);
    m_text->setIsName(true);
    setTone(*m_text, u"muted"_s);
    auto *line = new QHBoxLayout(m_heading);
    line->setContentsMargins(0, spacing::half, 0, 0);
    line->addWidget(m_title, 1);
    line->addWidget(m_export, 0, Qt::AlignTop);
    line->addWidget(m_action, 0, Qt::AlignTop);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(spacing::one);
    for (QWidget *part : std::initializer_list<QWidget *>{m_heading, m_card, m_timeline, m_text})
        m_column->addWidget(part);
    hide();
}

void SectionView::setSection(const Section &section)
{
    setObjectName(section.name);
    setAccessibleName(section.title);
    Sentence title = Sentence().add(section.title, Emphasis::Bold);
    if (!section.aside.isEmpty())
        title.add(u"  "_s + section.aside, Emphasis::Muted);
    m_title->setSentence(title);
    m_action->setAction(section.action, section.title);
    m_heading->setVisible(!section.title.isEmpty());
    m_lines = section.lines;
    m_rest = section.rest;
    const bool isList = section.exportAll && !m_lines.empty();
    m_export->setAction(isList ? Action{.name = u"exportSection"_s,
                                        .text = tr("Export…"),
                                        .run = section.exportAll,
                                        .what = tr("Save the full list as CSV or JSON lines")}
                               : Action(),
                        section.title);
    offerSearch(isList && m_lines.size() > Card::itemsAtFirst);
    showLines();
    showBoxes(section.boxes);
    m_timeline->setEntries(section.steps);
    m_timeline->setVisible(!section.steps.empty());
    showWidget(section.widget);
    m_text->setSentence(section.text);
    m_text->setVisible(!section.text.text.isEmpty());
    setVisible(!m_card->isHidden() || m_boxRow || !m_timeline->isHidden() || m_widget ||
               !m_text->isHidden());
}

void SectionView::startOver()
{
    m_card->setUnfolded(false);
    if (m_search)
        m_search->clear();
}

void SectionView::offerSearch(bool isOffered)
{
    if (isOffered && !m_search) {
        m_search = new QLineEdit(this);
        m_search->setObjectName(u"searchSection"_s);
        m_search->setAccessibleName(tr("Search"));
        m_search->setPlaceholderText(tr("Search"));
        m_search->setToolTip(tr("Show only rows that contain this text"));
        m_column->insertWidget(m_column->indexOf(m_card), m_search);
        connect(m_search, &QLineEdit::textChanged, this, &SectionView::showLines);
    }
    if (m_search)
        m_search->setVisible(isOffered);
}

void SectionView::showLines()
{
    if (!m_search || m_search->isHidden())
        return m_card->setLines(m_lines, m_rest);
    std::vector<CardLine> found = m_lines;
    std::erase_if(found, [text = m_search->text().trimmed()](const CardLine &line) {
        return !spokenText(line).contains(text, Qt::CaseInsensitive);
    });
    const CardLine none{.name = tr("Search"), .text = tr("No matching rows.")};
    m_card->setLines(found, found.empty() ? std::vector{none} : m_rest);
}

void SectionView::showWidget(QWidget *widget)
{
    // Remove the previous widget, unless another section has taken it over.
    if (m_widget && m_widget != widget && m_widget->parent() == this) {
        m_column->removeWidget(m_widget);
        m_widget->hide();
    }
    m_widget = widget;
    if (!widget || m_column->indexOf(widget) >= 0)
        return;
    m_column->insertWidget(m_column->indexOf(m_text), widget);
    widget->show();
}

void SectionView::showBoxes(const std::vector<PeopleBox> &boxes)
{
    if (std::exchange(m_boxes, boxes) == boxes) {
        for (std::size_t at = 0; at < boxes.size(); ++at)
            m_boxTitles[at]->setSentence(boxes[at].title);
        return;
    }
    m_boxTitles.clear();
    if (QWidget *former = std::exchange(m_boxRow, nullptr)) {
        former->hide();
        former->deleteLater();
    }
    if (boxes.empty())
        return;
    constexpr int boxesInRow = 3;
    m_boxRow = new QWidget(this);
    auto *grid = new QGridLayout(m_boxRow);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(10);
    int at = 0;
    for (const PeopleBox &box : boxes) {
        const int row = at / boxesInRow;
        const int column = 2 * (at++ % boxesInRow);
        if (!box.joint.isEmpty())
            grid->addWidget(makeLabel(TextRole::Muted, box.joint, m_boxRow), row, column);
        auto *frame = new QFrame(m_boxRow);
        frame->setProperty("role", u"card"_s);
        auto *inside = new QVBoxLayout(frame);
        inside->setContentsMargins(14, 11, 14, 11);
        inside->setSpacing(6);
        m_boxTitles.push_back(new TextBlock(tr("Group"), frame));
        m_boxTitles.back()->setIsName(true);
        m_boxTitles.back()->setSentence(box.title);
        inside->addWidget(m_boxTitles.back());
        if (!box.people.isEmpty())
            inside->addWidget(makePeople(box.people, true, frame));
        if (!box.text.isEmpty()) {
            auto *text = new TextBlock(tr("Remark"), frame);
            setTone(*text, u"muted"_s);
            text->setSentence(box.text);
            inside->addWidget(text);
        }
        inside->addStretch(1);
        grid->addWidget(frame, row, column + 1);
        grid->setColumnStretch(column + 1, 1);
    }
    m_column->insertWidget(m_column->indexOf(m_timeline), m_boxRow);
    m_boxRow->show();
}

} // namespace sb::console

#include "moc_section_view.cpp"
