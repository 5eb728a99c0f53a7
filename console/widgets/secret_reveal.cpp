#include "console/widgets/secret_reveal.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/widgets/secret_clipboard.h"
#include "shared/codec/value_hints.h"
#include "shared/core/private_file.h"

#include <QEvent>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QPaintEvent>
#include <QPainter>
#include <QScrollBar>
#include <QShortcut>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int dots = 12;
/// A longer value scrolls. All recovery codes fit.
constexpr std::size_t maxLinesOfValue = 10;

/// Estimates the width of a character in columns from its first UTF-8 byte. East Asian characters
/// are twice as wide as Latin ones, and emoji are wider.
int columnsOf(unsigned char first)
{
    return first < 0xe0U ? 1 : first < 0xf0U ? 2 : 3;
}

/// An empty note takes no line.
void setRevealNote(QLabel &note, const QString &text)
{
    note.setText(text);
    note.setVisible(!text.isEmpty());
}

} // namespace

SecretLines::SecretLines(QWidget *parent) : QAbstractScrollArea(parent)
{
    setFont(fontOf(TextRole::Mono));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setObjectName(u"secretLines"_s);
}

void SecretLines::show(core::SecretBytes value)
{
    m_value = std::move(value);
    m_isText = codec::isPlainText(m_value.view());
    m_isShown = false;
    layOut();
}

void SecretLines::wipe()
{
    m_value.clear();
    m_lines.clear();
    m_isShown = false;
    viewport()->update();
}

void SecretLines::setShown(bool isShown)
{
    m_isShown = isShown && m_isText;
    layOut();
}

int SecretLines::heightNeeded() const
{
    const auto lines =
        static_cast<int>(std::clamp(m_lines.size(), std::size_t{1}, maxLinesOfValue));
    return fontMetrics().height() * lines + spacing::one;
}

QSize SecretLines::sizeHint() const
{
    return {QAbstractScrollArea::sizeHint().width(), heightNeeded()};
}

QSize SecretLines::minimumSizeHint() const
{
    return {QAbstractScrollArea::minimumSizeHint().width(), heightNeeded()};
}

void SecretLines::layOut()
{
    m_lines.clear();
    const std::string_view text = m_value.view();
    const int perLine =
        std::max(8, (viewport()->width() - spacing::two) / fontMetrics().horizontalAdvance(u'M'));
    std::size_t from = 0;
    int width = 0;
    const auto end = [&](std::size_t at, std::size_t next) {
        m_lines.push_back({from, at - from});
        from = next;
        width = 0;
    };
    for (std::size_t at = 0; m_isShown && at < text.size(); ++at) {
        const auto byte = static_cast<unsigned char>(text[at]);
        if (byte == '\n') {
            end(at, at + 1);
        } else if ((byte & 0xc0U) != 0x80U) {
            if (width + columnsOf(byte) > perLine)
                end(at, at);
            width += columnsOf(byte);
        }
    }
    m_lines.push_back({from, text.size() - from});
    const int page = std::max(1, viewport()->height() / fontMetrics().height());
    verticalScrollBar()->setRange(0, std::max(0, static_cast<int>(m_lines.size()) - page));
    verticalScrollBar()->setPageStep(page);
    updateGeometry();
    viewport()->update();
}

void SecretLines::resizeEvent(QResizeEvent *event)
{
    QAbstractScrollArea::resizeEvent(event);
    layOut();
}

void SecretLines::paintEvent(QPaintEvent *)
{
    QPainter painter(viewport());
    painter.setFont(font());
    if (hasFocus()) {
        // With a scale such as 150 %, a drawn line could lie outside.
        const QRect whole = viewport()->rect();
        painter.fillRect(whole, toneColour(Tone::Info, palette()));
        painter.fillRect(whole.adjusted(1, 1, -1, -1), palette().color(QPalette::Base));
    }
    const QFontMetrics metrics = fontMetrics();
    int baseline = spacing::half + metrics.ascent();
    if (!m_isShown) {
        painter.setPen(toneColour(Tone::Muted, palette()));
        painter.drawText(spacing::one, baseline, QString(dots, QChar(0x2022)));
        return;
    }
    painter.setPen(toneColour(Tone::Neutral, palette()));
    for (auto line = static_cast<std::size_t>(verticalScrollBar()->value());
         line < m_lines.size() && baseline < viewport()->height() + metrics.height(); ++line) {
        const std::string_view bytes =
            m_value.view().substr(m_lines[line].from, m_lines[line].size);
        QString text = QString::fromUtf8(bytes.data(), static_cast<qsizetype>(bytes.size()));
        painter.drawText(spacing::one, baseline, text);
        core::wipe(text);
        baseline += metrics.height();
    }
}

SecretReveal::SecretReveal(QWidget *parent)
    : QWidget(parent), m_title(makeLabel(TextRole::Heading, {}, this)),
      m_lines(new SecretLines(this)), m_toggle(new QPushButton(this)),
      m_copy(new QPushButton(icon(u"copy"_s), tr("&Copy"), this)),
      m_save(new QPushButton(icon(u"save"_s), tr("Sa&ve as…"), this)),
      m_note(makeLabel(TextRole::Muted, {}, this))
{
    m_toggle->setObjectName(u"toggle"_s);
    m_copy->setObjectName(u"copy"_s);
    m_save->setObjectName(u"save"_s);
    m_toggle->setToolTip(tr("The value is hidden when another window is in front"));
    m_copy->setToolTip(tr("The clipboard is cleared after a short time (Ctrl+C)"));
    m_save->setToolTip(tr("Creates a file that only you can read"));
    for (QPushButton *button : {m_toggle, m_copy, m_save})
        button->setAutoDefault(false);
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(spacing::one);
    for (QPushButton *button : {m_toggle, m_copy, m_save})
        buttons->addWidget(button);
    buttons->addStretch(1);
    m_note->setWordWrap(true);
    m_note->hide();
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    column->addWidget(m_title);
    column->addWidget(m_lines);
    column->addLayout(buttons);
    column->addWidget(m_note);
    connect(m_toggle, &QPushButton::clicked, this, [this] { setShown(!m_lines->isShown()); });
    connect(m_copy, &QPushButton::clicked, this, &SecretReveal::copy);
    connect(m_save, &QPushButton::clicked, this, &SecretReveal::save);
    auto *copyKey = new QShortcut(QKeySequence::Copy, this);
    copyKey->setContext(Qt::WidgetWithChildrenShortcut);
    connect(copyKey, &QShortcut::activated, m_copy, &QPushButton::click);
    showState();
}

void SecretReveal::setCompact()
{
    m_title->hide();
    layout()->setSpacing(spacing::half);
}

void SecretReveal::show(const QString &name, core::SecretBytes value)
{
    m_isTouched = false;
    m_title->setText(oneLine(name));
    m_lines->show(std::move(value));
    if (m_lines->value().isEmpty())
        setRevealNote(*m_note, tr("The value is empty."));
    else if (m_lines->isText())
        setRevealNote(*m_note, {});
    else
        setRevealNote(*m_note, tr("%1 of binary data, which can only be saved")
                                   .arg(counted(static_cast<int>(m_lines->value().size()),
                                                tr("byte"), tr("bytes"))));
    showState();
}

void SecretReveal::wipe()
{
    // Closes open file dialogs, because there is no value left to save.
    for (QFileDialog *asking : findChildren<QFileDialog *>())
        asking->reject();
    m_lines->wipe();
    m_title->clear();
    setRevealNote(*m_note, {});
    showState();
}

void SecretReveal::forget()
{
    if (m_lines->value().isEmpty())
        return;
    wipe();
    Q_EMIT forgotten();
}

bool SecretReveal::isUntouched() const
{
    return !m_lines->value().isEmpty() && !m_isTouched;
}

void SecretReveal::conceal()
{
    m_lines->setShown(false);
    showState();
}

bool SecretReveal::event(QEvent *event)
{
    // All widgets of a window receive this event when it loses the focus.
    if (event->type() == QEvent::WindowDeactivate)
        conceal();
    return QWidget::event(event);
}

void SecretReveal::uncover()
{
    if (isActiveWindow() && m_lines->isText() && !m_lines->value().isEmpty())
        setShown(true);
}

void SecretReveal::setShown(bool isShown)
{
    m_lines->setShown(isShown);
    showState();
}

void SecretReveal::showState()
{
    const bool isShown = m_lines->isShown();
    const bool isText = m_lines->isText();
    m_toggle->setText(isShown ? tr("&Hide") : tr("&Show"));
    m_toggle->setIcon(icon(isShown ? u"conceal"_s : u"reveal"_s));
    m_toggle->setEnabled(isText && !m_lines->value().isEmpty());
    m_copy->setEnabled(isText && !m_lines->value().isEmpty());
    m_save->setEnabled(!m_lines->value().isEmpty());
    m_lines->setAccessibleName(isShown ? tr("Value of %1, shown").arg(m_title->text())
                                       : tr("Value of %1, hidden").arg(m_title->text()));
}

void SecretReveal::copy()
{
    copyText(m_lines->value());
}

void SecretReveal::copyText(const core::SecretBytes &text, std::chrono::milliseconds atLeast)
{
    SecretClipboard &clipboard = SecretClipboard::ofProgram();
    const auto time =
        std::chrono::duration_cast<std::chrono::seconds>(clipboard.copy(text, atLeast));
    m_isTouched = true;
    setRevealNote(*m_note, tr("Copied. The clipboard is cleared after %1.")
                               .arg(time < std::chrono::minutes(2) ? tr("%1 s").arg(time.count())
                                                                   : spanText(time)));
    connect(&clipboard, &SecretClipboard::cleared, this, &SecretReveal::noteCleared,
            Qt::UniqueConnection);
    Q_EMIT copied();
}

void SecretReveal::noteCleared()
{
    if (!m_lines->value().isEmpty())
        setRevealNote(*m_note, tr("The clipboard was cleared."));
}

void SecretReveal::save()
{
    auto *dialog = new QFileDialog(this, tr("Save value"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        // The value may have expired while the dialog was open. An empty value must not overwrite a
        // file.
        if (m_lines->value().isEmpty())
            return;
        const std::string_view bytes = m_lines->value().view();
        const auto written = core::writePrivateFile(
            path, QByteArrayView(bytes.data(), static_cast<qsizetype>(bytes.size())));
        m_isTouched = m_isTouched || written;
        setRevealNote(*m_note, written ? tr("Saved. Only you can read the file.")
                                       : tr("Not saved: %1").arg(written.error().message));
        if (written)
            Q_EMIT saved();
    });
    dialog->open();
}

} // namespace sb::console

#include "moc_secret_reveal.cpp"
