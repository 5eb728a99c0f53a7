#include "console/app/cover.h"

#include "console/style/text_style.h"

#include <QHBoxLayout>
#include <QToolButton>

namespace sb::console {

using namespace Qt::StringLiterals;

Cover::Cover(QWidget *pages, QWidget *parent)
    : QStackedWidget(parent), m_pages(pages), m_text(new EmptyState(this)),
      m_place(new QWidget(this)), m_card(new QVBoxLayout)
{
    m_text->setObjectName(u"cover"_s);
    auto *product = new QHBoxLayout;
    auto *logo = new IconLabel(32, m_place);
    logo->showIcon(u"app"_s, Tone::Info);
    product->setSpacing(spacing::one);
    product->addStretch(1);
    product->addWidget(logo);
    product->addWidget(makeLabel(TextRole::Title, tr("Secret Broker"), m_place));
    product->addStretch(1);
    auto *card = new QFrame(m_place);
    card->setProperty("role", u"card"_s);
    m_card->setContentsMargins(1, 1, 1, 1);
    card->setLayout(m_card);
    auto *column = new QVBoxLayout;
    column->addStretch(2);
    column->addLayout(product);
    column->addSpacing(spacing::two);
    column->addWidget(card);
    column->addStretch(3);
    auto *row = new QHBoxLayout(m_place);
    row->addStretch(1);
    row->addLayout(column);
    row->addStretch(1);
    for (QWidget *each : std::initializer_list<QWidget *>{m_text, m_place, m_pages})
        addWidget(each);
    connect(m_text, &EmptyState::actionTriggered, this, &Cover::actionTriggered);
}

void Cover::offerMenu(QMenu &menu)
{
    for (QWidget *cover : std::initializer_list<QWidget *>{m_text, m_place}) {
        auto *button = new QToolButton(cover);
        button->setObjectName(u"menu"_s);
        button->setText(tr("Menu"));
        button->setToolTip(tr("Settings, theme and version (F10)"));
        button->setMenu(&menu);
        button->setPopupMode(QToolButton::InstantPopup);
        // Leave the focus with the form. Keyboard users can open the menu with F10.
        button->setFocusPolicy(Qt::NoFocus);
        button->move(10, 10);
    }
}

void Cover::showPages()
{
    setCurrentWidget(m_pages);
}

void Cover::showText(const EmptyStateText &text)
{
    m_text->setText(text);
    setCurrentWidget(m_text);
}

void Cover::showForm(FormDialog &form)
{
    form.setParent(m_place, Qt::Widget);
    // Otherwise QDialog would move it to the middle of the screen.
    form.setAttribute(Qt::WA_Moved);
    m_card->addWidget(&form);
    setCurrentWidget(m_place);
    form.show();
}

} // namespace sb::console

#include "moc_cover.cpp"
