#include "console/forms/form_frame.h"

#include "console/style/text_style.h"
#include "console/widgets/button_box.h"
#include "console/widgets/first_size.h"

#include <algorithm>

#include <QApplication>
#include <QScreen>
#include <QTimer>
#include <QWindow>

namespace sb::console {

using namespace Qt::StringLiterals;

FormFrame::FormFrame(const QString &title, QWidget *parent)
    : PlainDialog(parent), m_busy(new BusyBar(this)), m_columns(new QHBoxLayout),
      m_area(new FormArea(this)), m_heading(makeLabel(TextRole::Heading, {}, this)),
      m_chip(new ChipLabel(this)), m_subheading(makeLabel(TextRole::Muted, {}, this)),
      m_notes(new FormArea(this)), m_problem(new Banner(this)),
      m_buttons(new ButtonBox(QDialogButtonBox::Cancel, this))
{
    m_heading->setWordWrap(true);
    m_subheading->setWordWrap(true);
    auto *line = new QHBoxLayout;
    line->setSpacing(spacing::one);
    line->addWidget(m_heading, 1);
    line->addWidget(m_chip);
    line->addStretch();
    auto *head = new QVBoxLayout;
    head->setSpacing(0);
    head->addLayout(line);
    head->addWidget(m_subheading);
    column().setContentsMargins(spacing::three, spacing::two, spacing::three, spacing::two);
    column().addLayout(head);
    setHeading(title);
    setSubheading({});
    m_notes->setObjectName(u"notes"_s);
    m_notes->column().setContentsMargins(spacing::three, 0, spacing::three, spacing::two);
    m_problem->setObjectName(u"problem"_s);
    auto *left = new QVBoxLayout;
    left->addWidget(m_area, 1);
    left->addWidget(m_notes);
    left->addWidget(m_problem);
    m_columns->addLayout(left, 1);
    auto *outer = new QVBoxLayout(this);
    outer->setContentsMargins(0, 0, 0, 0);
    outer->setSpacing(0);
    outer->addWidget(m_busy);
    outer->addLayout(m_columns, 1);
    addFooter(*outer, *m_buttons);
    QPushButton *cancel = m_buttons->button(QDialogButtonBox::Cancel);
    cancel->setText(tr("Cancel"));
    cancel->setAutoDefault(false);
    cancel->setToolTip(tr("Close without making changes (Esc)"));
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    qApp->installEventFilter(this);
}

void FormFrame::setHeading(const QString &text, const Chip &chip)
{
    setWindowTitle(text);
    m_heading->setText(text);
    m_chip->setChip(chip);
    // Limit the heading's width, so that the chip appears right after its last word.
    m_heading->setMaximumWidth(
        chip.text.isEmpty() ? QWIDGETSIZE_MAX
                            : m_heading->fontMetrics().horizontalAdvance(text) + spacing::half);
}

void FormFrame::setSubheading(const QString &text)
{
    m_subheading->setText(text);
    m_subheading->setHidden(text.isEmpty());
}

void FormFrame::addBelowForm(QWidget &widget)
{
    m_notes->column().addWidget(&widget);
    if (const auto *note = qobject_cast<Banner *>(&widget))
        connect(note, &Banner::detailsToggled, this, &FormFrame::makeRoom);
}

void FormFrame::hideNotes()
{
    for (int at = 0; at < m_notes->column().count(); ++at)
        m_notes->column().itemAt(at)->widget()->hide();
    reserveRoom(0);
}

void FormFrame::reserveRoom(int pixels)
{
    m_reservedRoom = pixels;
}

QVBoxLayout &FormFrame::addSide()
{
    // On a narrow screen, most of the width goes to the form.
    m_sideWidth = sizeOnScreen(*this, {scaled(960), 0}).width() * 5 / 12;
    auto *side = new FormArea(this);
    side->setObjectName(u"side"_s);
    side->setFixedWidth(m_sideWidth);
    side->column().setContentsMargins(column().contentsMargins());
    m_columns->addWidget(side);
    return side->column();
}

void FormFrame::addToFooter(QWidget &widget)
{
    auto *bar = static_cast<QBoxLayout *>(m_buttons->parentWidget()->layout());
    bar->insertWidget(bar->indexOf(m_buttons), &widget);
}

int FormFrame::formWidth() const
{
    return width() - m_sideWidth;
}

int FormFrame::notesHeight() const
{
    return m_notes->column().isEmpty() ? 0 : m_notes->heightNeeded(formWidth());
}

int FormFrame::heightWithoutNotes() const
{
    return layout()->itemAt(0)->sizeHint().height() + m_area->heightNeeded(formWidth()) +
           (m_problem->isHidden() ? 0 : m_problem->heightForWidth(formWidth())) +
           m_buttons->parentWidget()->sizeHint().height();
}

int FormFrame::heightWithRoom() const
{
    constexpr int threeLines = 96;
    const int room = m_reservedRoom.value_or(m_notes->column().count() > 0 ? threeLines : 0);
    return heightWithoutNotes() + std::max(notesHeight(), scaled(room));
}

void FormFrame::fit()
{
    // Labels with word wrap know their height only after the layout has set their width.
    QTimer::singleShot(0, this, [this] {
        m_isInUse = false;
        resizeToContent();
    });
}

void FormFrame::makeRoom()
{
    QTimer::singleShot(0, this, &FormFrame::grow);
}

void FormFrame::grow()
{
    if (!isWindow() || heightWithoutNotes() + notesHeight() > height())
        resizeToContent();
}

void FormFrame::resizeToContent()
{
    if (!isWindow())
        return updateGeometry();
    // Wait until the window is exposed. On X11, a resize also sends the position, which is 0, 0
    // while the window manager is placing the window. The window would then stay there, with its
    // title bar off the screen.
    m_isResizeWaiting = isVisible() && !windowHandle()->isExposed();
    if (m_isResizeWaiting)
        return;
    const QSize size = sizeOnScreen(*this, {width(), heightWithRoom()});
    m_noteRoom = std::min(heightWithRoom() - heightWithoutNotes(), size.height() / 2);
    resize(size);
    placeNotes();
    if (!isVisible())
        return;
    // Keeps the bottom edge on the screen after growing.
    const QRect room = screen()->availableGeometry();
    const int below = frameGeometry().bottom() - room.bottom();
    if (below > 0)
        move(x(), std::max(room.top(), y() - below));
}

void FormFrame::placeNotes()
{
    const int room =
        isWindow() ? std::max(m_noteRoom, height() - heightWithoutNotes()) : QWIDGETSIZE_MAX;
    m_notes->setFixedHeight(std::min(notesHeight(), room));
}

QSize FormFrame::sizeHint() const
{
    return isWindow() ? QDialog::sizeHint()
                      : QSize(minimumWidth(), heightWithoutNotes() + notesHeight());
}

bool FormFrame::hasHeightForWidth() const
{
    return isWindow() && PlainDialog::hasHeightForWidth();
}

void FormFrame::setVisible(bool isVisible)
{
    if (isVisible && !this->isVisible()) {
        setMinimumWidth(usualWidth(m_sideWidth + m_extraWidth));
        // The window manager places a window based on its initial size, so set the final size
        // before showing it. Do this only the first time, so that a dialog that reappears after the
        // console is unlocked keeps its size.
        if (isWindow() && !windowHandle()) {
            // Set an explicit minimum, or the layout would enlarge the window whenever a note
            // appears.
            setMinimumHeight(spacing::four * 3);
            resize(minimumWidth(), height());
            resizeToContent();
        }
    }
    PlainDialog::setVisible(isVisible);
}

bool FormFrame::event(QEvent *event)
{
    const bool isHandled = PlainDialog::event(event);
    const bool hasNewContent = event->type() == QEvent::LayoutRequest;
    if (hasNewContent && isVisible() && (!m_isInUse || !isWindow()))
        grow();
    if (hasNewContent || event->type() == QEvent::Resize)
        placeNotes();
    return isHandled;
}

bool FormFrame::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::KeyPress || event->type() == QEvent::MouseButtonPress)
        m_isInUse = m_isInUse || isAncestorOf(qobject_cast<QWidget *>(watched));
    if (event->type() == QEvent::Expose && m_isResizeWaiting && watched == windowHandle())
        resizeToContent();
    return false;
}

} // namespace sb::console

#include "moc_form_frame.cpp"
