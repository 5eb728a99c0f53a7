#include "console/parts/detail_view.h"

#include "console/parts/section_view.h"
#include "console/widgets/banner.h"

#include <algorithm>
#include <ranges>

#include <QJsonDocument>
#include <QMenu>

namespace sb::console {

using namespace Qt::StringLiterals;

DetailView::DetailView(const QString &name, QWidget *parent)
    : Detail(name, parent), m_caption(new TextBlock(tr("Kind"), this)),
      m_noteBox(new QWidget(this)), m_facts(new FactList(this)),
      m_source(new TextBlock(tr("JSON"), this)),
      m_more(addLink(u"more"_s, tr("More"), tr("Show more actions"))),
      m_details(addLink(u"details"_s, tr("Detai&ls"), tr("Show or hide IDs, exact times and JSON")))
{
    setObjectName(u"detail"_s);
    m_caption->setFont(fontOf(TextRole::Small));
    m_caption->setIsName(true);
    setTone(*m_caption, u"muted"_s);
    static_cast<QBoxLayout *>(headline().layout())->insertWidget(0, m_caption);
    m_source->setFont(fontOf(TextRole::Mono));
    m_source->setIsName(true);
    auto *notes = new QVBoxLayout(m_noteBox);
    notes->setContentsMargins(0, 0, 0, 0);
    notes->setSpacing(6);
    for (QWidget *part : std::initializer_list<QWidget *>{m_noteBox, m_facts, m_source})
        sections().addWidget(part);
    m_more->setMenu(new QMenu(m_more));
    connect(m_more->menu(), &QMenu::aboutToShow, this, [this] {
        m_more->menu()->clear();
        for (QPushButton *button : std::as_const(m_offered)) {
            if (button->isHidden())
                m_more->menu()
                    ->addAction(button->text(), button, &QPushButton::click)
                    ->setEnabled(button->isEnabled());
        }
    });
    m_details->setCheckable(true);
    connect(m_details, &QPushButton::toggled, this, [this](bool isShown) {
        m_details->setText(isShown ? tr("Hide detai&ls") : tr("Detai&ls"));
        showContent();
        fitFooter();
        scrollToTop();
    });
    hide();
}

QPushButton *DetailView::addToFooter(Placement placement, const QString &name, const QString &text,
                                     const QString &what)
{
    const bool isLink = placement == Placement::Link || placement == Placement::Menu;
    QPushButton *button = isLink ? addLink(name, text, what) : addButton(name, text, what);
    button->hide();
    m_footerButtons.emplace_back(button, placement);
    // Keep the main buttons, “More” and “Details” at the end.
    for (const auto &[other, itsPlacement] : m_footerButtons) {
        if (itsPlacement == Placement::Main)
            moveToEnd(*other);
    }
    moveToEnd(*m_more);
    moveToEnd(*m_details);
    return button;
}

void DetailView::offer(const QList<QPushButton *> &buttons)
{
    m_offered = buttons;
    fitFooter();
}

bool DetailView::offers(const QPushButton *button) const
{
    return !isHidden() && m_offered.contains(button);
}

void DetailView::fitFooter()
{
    const auto widthOf = [](const QPushButton *button) {
        return button->sizeHint().width() + spacing::one;
    };
    int room = width() - 2 * sideOfDetail - widthOf(m_details);
    int ofLinks = 0;
    bool hasMenu = false;
    bool hasBlue = false;
    for (const auto &[button, placement] : m_footerButtons | std::views::reverse) {
        if (!m_offered.contains(button))
            continue;
        if (placement == Placement::Main)
            setTone(*button, std::exchange(hasBlue, true) ? QString() : u"primary"_s);
        if (placement == Placement::Menu)
            hasMenu = true;
        else if (placement == Placement::Link)
            ofLinks += widthOf(button);
        else
            room -= widthOf(button);
    }
    hasMenu = hasMenu || ofLinks > room;
    room -= hasMenu ? widthOf(m_more) : 0;
    for (const auto &[button, placement] : m_footerButtons) {
        const bool isOffered = m_offered.contains(button) && placement != Placement::Menu;
        room -= isOffered && placement == Placement::Link ? widthOf(button) : 0;
        button->setVisible(isOffered && (placement != Placement::Link || room >= 0));
    }
    m_more->setVisible(std::ranges::any_of(m_offered, &QWidget::isHidden));
}

QSize DetailView::minimumSizeHint() const
{
    return {widthOfButtons() + 2 * sideOfDetail, Detail::minimumSizeHint().height()};
}

void DetailView::resizeEvent(QResizeEvent *event)
{
    Detail::resizeEvent(event);
    fitFooter();
}

void DetailView::setContent(const QString &id, const DetailContent &content,
                            const QJsonObject &json)
{
    m_content = content;
    m_json = json;
    if (std::exchange(m_id, id) != id) {
        for (SectionView *view : m_views)
            view->startOver();
        scrollToTop();
    }
    showContent();
    show();
}

void DetailView::showContent()
{
    m_caption->setSentence(m_content.caption);
    m_caption->setVisible(!m_content.caption.isEmpty());
    QFont font = fontOf(TextRole::Title);
    if (std::ranges::contains(m_content.title.marks, Emphasis::Bold, &Sentence::Mark::emphasis))
        font.setWeight(QFont::Normal);
    headline().title().setFont(font);
    headline().title().setSentence(m_content.title);
    headline().showLine(m_content.chips, m_content.line);
    showNotes();
    const bool showsDetails = m_details->isChecked();
    while (m_views.size() < m_content.sections.size()) {
        m_views.push_back(new SectionView(this));
        sections().addWidget(m_views.back());
    }
    for (std::size_t at = 0; at < m_views.size(); ++at) {
        if (showsDetails)
            m_views[at]->hide();
        else
            m_views[at]->setSection(at < m_content.sections.size() ? m_content.sections[at]
                                                                   : Section());
    }
    m_facts->setVisible(showsDetails);
    m_source->setVisible(showsDetails && !m_json.isEmpty());
    if (!showsDetails)
        return;
    m_facts->setFacts(m_content.details);
    m_source->setSentence(QString::fromUtf8(QJsonDocument(m_json).toJson()).trimmed());
}

void DetailView::showNotes()
{
    std::erase_if(m_content.notes, [](const Note &note) { return note.text.text.isEmpty(); });
    while (m_notes.size() < m_content.notes.size()) {
        auto *banner = new Banner(m_noteBox);
        banner->setObjectName(u"note"_s);
        banner->layout()->addWidget(new ActionButton(banner));
        m_noteBox->layout()->addWidget(banner);
        m_notes.push_back(banner);
    }
    for (std::size_t at = 0; at < m_notes.size(); ++at) {
        if (at >= m_content.notes.size()) {
            m_notes[at]->hide();
            continue;
        }
        const Note &note = m_content.notes[at];
        m_notes[at]->showMessage(note.tone, note.text);
        m_notes[at]->makeRoomForButton(note.action.isButton);
        m_notes[at]->findChild<ActionButton *>()->setAction(note.action, note.text.text);
    }
    m_noteBox->setVisible(!m_content.notes.empty());
}

} // namespace sb::console

#include "moc_detail_view.cpp"
