#include "console/parts/secret_reveal.h"

#include "console/parts/badge_label.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/widgets/secret_clipboard.h"
#include "console/widgets/text_block.h"
#include "shared/core/private_file.h"

#include <algorithm>

#include <QClipboard>
#include <QEvent>
#include <QFileDialog>
#include <QGuiApplication>
#include <QShortcut>

namespace sb::console {

using namespace Qt::StringLiterals;

SecretReveal::SecretReveal(OnceItem item, QWidget *parent)
    : QFrame(parent), m_item(std::move(item)), m_beside(new QHBoxLayout), m_below(new QVBoxLayout),
      m_lines(new SecretLines(this)), m_absence(makeLabel(TextRole::Muted, {}, this)),
      m_kept(new ChipLabel(this)), m_toggle(new ActionButton(this)), m_save(new ActionButton(this)),
      m_copy(new ActionButton(this)), m_note(makeLabel(TextRole::Muted, {}, this))
{
    QFont narrow = m_lines->font();
    narrow.setPixelSize(scaled(12));
    m_lines->setFont(narrow);
    m_lines->setProperty("role", m_item.isStep() ? u"file"_s : u"value"_s);
    m_lines->setAccessibleDescription(m_item.cover);
    m_lines->setValue({}, m_item.cover);
    m_note->setObjectName(u"note"_s);
    m_note->setWordWrap(true);
    m_note->hide();
    makeButtons();
    arrange();
    showState();
}

void SecretReveal::makeButtons()
{
    const bool isLink = m_item.kind == OnceItem::Kind::Link;
    const auto toggle = [this] { m_lines->isShown() ? conceal() : use(Use::Show); };
    const QString subject = tr("For %1").arg(m_item.name);
    m_toggle->setAction({.name = u"toggle"_s,
                         .text = tr("Show"),
                         .run = toggle,
                         .what = tr("Show the value until you switch to another window")},
                        subject);
    m_save->setAction({.name = u"save"_s,
                       .text = tr("Save…"),
                       .run = [this] { use(Use::Save); },
                       .what = tr("Save to a file that only you can read")},
                      subject);
    m_copy->setAction({.name = u"copy"_s,
                       .text = isLink ? tr("Copy link") : tr("Copy"),
                       .run = [this] { use(Use::Copy); },
                       .what = isLink ? tr("Right-click to show or save the link")
                                      : tr("Copy everything, including hidden text (Ctrl+C)"),
                       .isButton = true},
                      subject);
    m_copy->setIcon(icon(u"copy"_s));
    m_toggle->setMinimumWidth(m_toggle->sizeHint().width());
    auto *copyKey = new QShortcut(QKeySequence::Copy, this);
    copyKey->setContext(Qt::WidgetWithChildrenShortcut);
    connect(copyKey, &QShortcut::activated, m_copy, &QPushButton::click);
    if (!isLink)
        return;
    setContextMenuPolicy(Qt::ActionsContextMenu);
    addAction(tr("Show or hide link"), m_toggle, &QPushButton::click);
    addAction(tr("Save link…"), m_save, &QPushButton::click);
}

void SecretReveal::arrange()
{
    auto *title = new TextBlock(tr("Name"), this);
    // Use a small font, because key names and paths can be long.
    if (m_item.isStep() ||
        std::ranges::contains(m_item.title.marks, Emphasis::Mono, &Sentence::Mark::emphasis))
        title->setFont(fontOf(TextRole::Small));
    title->setIsName(true);
    title->setContextMenuPolicy(Qt::NoContextMenu);
    title->setSentence(m_item.title.text.isEmpty() ? Sentence(m_item.name) : m_item.title);
    auto *head = new QHBoxLayout;
    head->setSpacing(spacing::half / 2);
    if (!m_item.badge.isEmpty()) {
        head->addWidget(new BadgeLabel(m_item.badge, scaled(26), this));
        head->addSpacing(spacing::half);
    }
    auto *middle = new QVBoxLayout;
    middle->addStretch(1);
    middle->addWidget(title);
    middle->addStretch(1);
    head->addLayout(middle, 1);
    head->addLayout(m_beside);
    m_beside->addWidget(m_absence);
    m_absence->setIndent(spacing::one);
    m_absence->setFixedWidth(std::max(m_lines->shortWidth(), scaled(118)));
    m_kept->setFixedWidth(sizeOfChip({tr("copied")}).width());
    for (QWidget *part : std::initializer_list<QWidget *>{m_kept, m_toggle, m_save, m_copy}) {
        // Keep the space of hidden buttons, so that the values of all rows line up.
        QSizePolicy policy = part->sizePolicy();
        policy.setRetainSizeWhenHidden(m_item.kind == OnceItem::Kind::Value || part == m_kept);
        part->setSizePolicy(policy);
        head->addWidget(part);
    }
    head->insertSpacing(head->indexOf(m_copy), spacing::half);
    setLayout(m_below);
    const int edge = m_item.isStep() ? 0 : 14;
    m_below->setContentsMargins(edge, spacing::one, edge, spacing::one - 1);
    m_below->setSpacing(spacing::one);
    m_below->addLayout(head);
    m_below->addWidget(m_note);
}

void SecretReveal::setValue(core::SecretBytes value)
{
    m_hasValue = true;
    m_lines->setValue(std::move(value), m_item.cover);
    const std::optional<Use> pendingUse = std::exchange(m_pendingUse, {});
    // Move the focus to the value, so that another Enter neither hides it nor reveals the next one.
    const bool movesFocus =
        m_toggle->hasFocus() || (isAncestorOf(window()->focusWidget()) &&
                                 (!m_lines->isText() || m_lines->value().isEmpty()));
    placeValue();
    if (movesFocus)
        m_lines->setFocus();
    showState();
    if (m_lines->value().isEmpty())
        return setNote(tr("The value is empty."));
    if (!m_lines->isText())
        setNote(
            tr("%1 of binary data (can only be saved to a file)")
                .arg(counted(static_cast<int>(m_lines->value().size()), tr("byte"), tr("bytes"))));
    // Only use the value while the window is active, because some desktops ignore a copy from a
    // background window.
    if (pendingUse && isActiveWindow())
        use(*pendingUse);
    else if (pendingUse == Use::Copy && m_lines->isText())
        setNote(tr("Not copied because another window was active. Click “Copy” again."));
}

void SecretReveal::use(Use wanted)
{
    if (wanted == Use::Copy) {
        Q_EMIT copyWanted();
        // Clear the clipboard, so that the user can't paste an earlier value by mistake if this one
        // arrives late or never.
        if (!m_hasValue)
            SecretClipboard::ofProgram().clearNow();
    }
    if (m_item.kind == OnceItem::Kind::Plain) {
        QGuiApplication::clipboard()->setText(m_item.cover);
        markAsKept(tr("copied"));
    } else if (!m_hasValue) {
        m_pendingUse = wanted;
        Q_EMIT valueWanted();
    } else if (wanted == Use::Show) {
        m_lines->setShown(true);
        showState();
        Q_EMIT roomWanted();
    } else if (wanted == Use::Save) {
        save();
    } else if (m_lines->isText()) {
        copy();
    }
}

void SecretReveal::cancel(Use unwanted)
{
    if (m_pendingUse == unwanted)
        m_pendingUse.reset();
}

void SecretReveal::conceal()
{
    m_lines->setShown(false);
    showState();
}

void SecretReveal::wipe()
{
    // Closes open file dialogs, because there is no value left to save.
    for (QFileDialog *asking : findChildren<QFileDialog *>())
        asking->reject();
    m_hasValue = false;
    m_pendingUse.reset();
    m_lines->wipe();
    setNote({});
    showState();
}

void SecretReveal::forget()
{
    m_pendingUse.reset();
    if (!m_hasValue)
        return;
    wipe();
    Q_EMIT forgotten();
}

void SecretReveal::markAsKept(const QString &label)
{
    m_kept->setChip({label, Tone::Good});
    setNote({});
    Q_EMIT kept();
}

bool SecretReveal::isUntouched() const
{
    return !m_item.isExcerpt && !m_lines->value().isEmpty() && m_kept->text().isEmpty();
}

void SecretReveal::setAbsence(const QString &state, bool canFetch)
{
    m_absence->setText(state);
    m_canFetch = canFetch;
    showState();
}

bool SecretReveal::event(QEvent *event)
{
    // All widgets of a window receive this event when it loses the focus.
    if (event->type() == QEvent::WindowDeactivate)
        conceal();
    return QFrame::event(event);
}

void SecretReveal::setNote(const QString &text)
{
    m_note->setText(text);
    m_note->setVisible(!text.isEmpty());
    if (!text.isEmpty())
        Q_EMIT roomWanted();
}

void SecretReveal::showState()
{
    const bool isPlain = m_item.kind == OnceItem::Kind::Plain;
    const bool isOffered = m_hasValue || m_canFetch || isPlain;
    const bool hasBytes = m_hasValue ? !m_lines->value().isEmpty() : isOffered;
    m_toggle->setText(m_lines->isShown() ? tr("Hide") : tr("Show"));
    m_toggle->setEnabled(hasBytes && m_lines->isText());
    m_copy->setEnabled(hasBytes && m_lines->isText());
    m_save->setEnabled(hasBytes);
    m_copy->setVisible(isOffered);
    for (QPushButton *link : {m_toggle, m_save})
        link->setVisible(isOffered && !isPlain && m_item.kind != OnceItem::Kind::Link);
    m_lines->setAccessibleName(m_lines->isShown() || isPlain ? tr("%1, shown").arg(m_item.name)
                                                             : tr("%1, hidden").arg(m_item.name));
    placeValue();
}

void SecretReveal::placeValue()
{
    const bool isValue = m_item.kind == OnceItem::Kind::Value;
    const bool isBeside = isValue && m_lines->isShort();
    QBoxLayout *place = isBeside ? static_cast<QBoxLayout *>(m_beside) : m_below;
    if (place->indexOf(m_lines) < 0) {
        m_beside->removeWidget(m_lines);
        m_below->removeWidget(m_lines);
        place->insertWidget(1, m_lines);
        m_lines->setFixedWidth(m_absence->width());
        if (!isBeside)
            m_lines->setMaximumWidth(QWIDGETSIZE_MAX);
    }
    m_absence->setVisible(isValue && !m_hasValue);
    m_lines->setVisible(m_item.isStep() || m_lines->isShown() || (isValue && m_hasValue));
    // Update the layout now, because the new width determines the number of lines, and with it the
    // dialog's height.
    if (isVisible())
        m_below->activate();
}

void SecretReveal::copy()
{
    SecretClipboard::ofProgram().copy(m_lines->value(), m_item.copyTime);
    markAsKept(tr("copied"));
}

void SecretReveal::save()
{
    auto *dialog = new QFileDialog(this, tr("Save %1").arg(m_item.name));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    if (m_item.kind == OnceItem::Kind::File)
        dialog->selectFile(m_item.name);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        // The value may have expired while the dialog was open. An empty value must not overwrite a
        // file.
        if (m_lines->value().isEmpty())
            return;
        const auto written = core::writePrivateFile(path, core::viewOf(m_lines->value()));
        if (!written)
            return setNote(tr("Not saved: %1").arg(written.error().message));
        markAsKept(tr("saved"));
    });
    dialog->open();
}

} // namespace sb::console

#include "moc_secret_reveal.cpp"
