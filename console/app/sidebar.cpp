#include "console/app/sidebar.h"

#include "console/parts/row.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/widgets/icon_label.h"

#include <QBoxLayout>
#include <QPainter>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// A button that looks like a search field and shows its shortcut.
class SearchButton final : public QToolButton
{
public:
    using QToolButton::QToolButton;

    [[nodiscard]] QSize sizeHint() const override { return {scaled(120), scaled(spacing::four)}; }

protected:
    void paintEvent(QPaintEvent *) override
    {
        const Colours &colours = currentColours();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(hasFocus() ? colours.accent : colours.border);
        painter.setBrush(colours.surface);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
        const int side = scaled(spacing::two);
        console::icon(u"search"_s, Tone::Muted)
            .paint(&painter, 11, (height() - side) / 2, side, side);
        const QRect room = rect().adjusted(19 + side, 0, -11, 0);
        painter.setPen(colours.muted);
        painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter, text());
        painter.setFont(fontOf(TextRole::Small));
        painter.drawText(room, Qt::AlignRight | Qt::AlignVCenter, Sidebar::tr("Ctrl+K"));
    }
};

/// The button with the user's name. It paints its accessible name, because an `&` in a button's
/// text would be treated as an access key.
class PersonButton final : public QToolButton
{
public:
    using QToolButton::QToolButton;

    [[nodiscard]] QSize sizeHint() const override { return {scaled(120), scaled(40)}; }

protected:
    void paintEvent(QPaintEvent *) override
    {
        const Colours &colours = currentColours();
        QPainter painter(this);
        if (hasFocus() || underMouse())
            drawSelection(painter, rect(), colours.surface, hasFocus());
        const int circle = scaled(28);
        const int side = scaled(spacing::two);
        drawInitials(painter, {6, (height() - circle) / 2, circle, circle}, accessibleName());
        console::icon(u"chevron_down"_s, Tone::Muted)
            .paint(&painter, width() - side - 6, (height() - side) / 2, side, side);
        const QRect room = rect().adjusted(circle + 14, 0, -side - 10, 0);
        painter.setPen(colours.text);
        painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter,
                         fontMetrics().elidedText(accessibleName(), Qt::ElideRight, room.width()));
    }
};

Chip chipOf(EnvironmentKind kind)
{
    switch (kind) {
    case EnvironmentKind::Production:
        return {Sidebar::tr("Production"), Tone::Production};
    case EnvironmentKind::Staging:
        return {Sidebar::tr("Staging"), Tone::Info};
    case EnvironmentKind::Development:
        return {Sidebar::tr("Development"), Tone::Good};
    case EnvironmentKind::Other:
        break;
    }
    return {};
}

} // namespace

Sidebar::Sidebar(QMenu &menu, QWidget *parent)
    : QFrame(parent), m_server(new LineLabel(this)), m_environment(new ChipLabel(this)),
      m_navigation(new NavigationList(this)), m_person(new PersonButton(this))
{
    setObjectName(u"sidebar"_s);
    setFixedWidth(scaled(208));
    auto *logo = new IconLabel(scaled(26), this);
    logo->showIcon(u"app"_s, Tone::Info);
    m_server->setObjectName(u"server"_s);
    applyRole(*m_server, TextRole::Small);
    m_environment->setObjectName(u"environmentChip"_s);
    auto *place = new QGridLayout;
    place->setContentsMargins(6, 0, 0, 5);
    place->setHorizontalSpacing(spacing::one);
    place->setVerticalSpacing(0);
    place->setColumnStretch(1, 1);
    place->addWidget(logo, 0, 0, 2, 1);
    place->addWidget(makeLabel(TextRole::Strong, tr("Secret Broker"), this), 0, 1);
    place->addWidget(m_server, 1, 1);
    place->addWidget(m_environment, 2, 1, Qt::AlignLeft);
    auto *search = new SearchButton(this);
    search->setObjectName(u"goTo"_s);
    search->setText(tr("Go to…"));
    search->setToolTip(tr("Search pages, commands, secrets, requests and names (Ctrl+K)"));
    connect(search, &QToolButton::clicked, this, &Sidebar::searchWanted);
    m_person->setObjectName(u"account"_s);
    m_person->setMenu(&menu);
    m_person->setPopupMode(QToolButton::InstantPopup);
    m_person->setToolTip(tr("Account, settings and all commands (F10)"));
    for (QToolButton *button : std::initializer_list<QToolButton *>{search, m_person})
        button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(10, 12, 10, 10);
    column->setSpacing(spacing::one);
    column->addLayout(place);
    column->addWidget(search);
    column->addSpacing(spacing::half);
    column->addWidget(m_navigation, 1);
    column->addWidget(m_person);
}

void Sidebar::setProfile(const ConnectionProfile &profile, const QString &person)
{
    m_server->setText(oneLine(profile.title()));
    m_server->setToolTip(profile.server.toString().toHtmlEscaped());
    m_environment->setChip(chipOf(profile.environment));
    m_person->setAccessibleName(oneLine(person));
    m_person->update();
}

} // namespace sb::console

#include "moc_sidebar.cpp"
