#include "console/parts/chip_field.h"

#include "console/style/text_style.h"
#include "console/widgets/button_key.h"
#include "console/widgets/icon_label.h"
#include "console/widgets/line_label.h"

#include <algorithm>
#include <array>

#include <QAbstractItemView>
#include <QHBoxLayout>
#include <QToolButton>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Ranks a match from 0 (exact) to 3 (only in the hidden aliases). Returns std::nullopt if the
/// choice doesn't match.
std::optional<std::size_t> distanceOfChoice(const ChipChoice &choice, const QString &typed)
{
    constexpr auto anyCase = Qt::CaseInsensitive;
    for (const QString &whole : {choice.text, choice.name, choice.value}) {
        if (!typed.isEmpty() && whole.compare(typed, anyCase) == 0)
            return 0;
    }
    if (choice.text.startsWith(typed, anyCase) || choice.name.startsWith(typed, anyCase))
        return 1;
    const QString shown = u" %1 %2"_s.arg(choice.name, choice.text);
    const QString all = u"%1 %2"_s.arg(shown, choice.aliases);
    std::size_t distance = 2;
    for (const QString &word : typed.split(u' ')) {
        // Match email addresses from the start, because ann@example.org isn't joann@example.org.
        const bool isInside = word.indexOf(u'@') <= 0 && shown.contains(word, anyCase);
        if (!isInside && !all.contains(QString(u' ' + word), anyCase))
            return std::nullopt;
        if (!shown.contains(word, anyCase))
            distance = 3;
    }
    return distance;
}

ListRow rowOfChoice(const ChipChoice &choice, const QString &typed)
{
    const QString first = choice.name.isEmpty() ? choice.text : choice.name;
    const qsizetype at = first.indexOf(typed, 0, Qt::CaseInsensitive);
    Sentence title(first);
    if (at >= 0 && !typed.isEmpty())
        title.marks.push_back({.from = at, .size = typed.size(), .emphasis = Emphasis::Bold});
    if (!choice.name.isEmpty())
        title.add(u' ' + choice.text, Emphasis::Muted);
    return {.kind = RowKind::Event,
            .badge = {.icon = choice.icon},
            .title = inOneLine(title),
            .aside = choice.kind};
}

} // namespace

ChipChoices choicesMatching(const ChipChoices &all, const QString &typed)
{
    constexpr qsizetype most = 300;
    std::array<ChipChoices, 4> found;
    for (ChipChoice choice : all) {
        // Drop a name that looks like an email address, so that it can't be mistaken for someone
        // else's address.
        if (choice.name.contains(u'@'))
            choice.name.clear();
        if (const auto distance = distanceOfChoice(choice, typed))
            found.at(*distance).append(choice);
    }
    return (found[0] + found[1] + found[2] + found[3]).mid(0, most);
}

ChipField::ChipField(Offer offer, const QString &placeholder, QWidget *parent)
    : QFrame(parent), m_offer(std::move(offer))
{
    setProperty("role", u"chips"_s);
    setFocusPolicy(Qt::StrongFocus);
    setFocusProxy(m_line);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_line->setPlaceholderText(placeholder);
    m_completer->setWidget(m_line);
    m_completer->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
    m_completer->setWrapAround(false);
    QAbstractItemView *list = m_completer->popup();
    list->setObjectName(u"chipChoices"_s);
    list->setAccessibleName(tr("Suggestions"));
    list->setItemDelegate(new RowDelegate(
        [this](const QModelIndex &index) {
            return rowOfChoice(m_suggestions.value(index.row()), m_line->text().trimmed());
        },
        list));
    list->installEventFilter(this);
    m_line->installEventFilter(this);
    connect(list, &QAbstractItemView::clicked, this,
            [this](const QModelIndex &index) { take(index.row()); });
    connect(m_line, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_isEnterWaiting = false;
        m_isMarkedByUser = false;
        if (text.trimmed().isEmpty())
            m_completer->popup()->hide();
        else
            suggest();
    });
    arrange();
}

void ChipField::addIcon(const QString &name)
{
    auto *label = new IconLabel(16, this);
    label->showIcon(name, Tone::Muted);
    label->move(11, scaled(12) - spacing::half);
    m_indent = 28;
    arrange();
}

void ChipField::setChips(const ChipChoices &chips)
{
    for (QWidget *old : std::exchange(m_chipWidgets, {})) {
        old->hide();
        // Delete the chip later, because its own button may have triggered this call.
        old->deleteLater();
    }
    m_chips = chips;
    for (qsizetype at = 0; at < m_chips.size(); ++at)
        m_chipWidgets.append(makeChip(at));
    arrange();
}

QWidget *ChipField::makeChip(qsizetype at)
{
    const ChipChoice &choice = m_chips.at(at);
    auto *chip = new QFrame(this);
    chip->setProperty("role", u"chip"_s);
    auto *label = new LineLabel(chip);
    applyRole(*label, TextRole::Body);
    label->setText(oneLine(choice.text));
    auto *cross = new QToolButton(chip);
    cross->setObjectName(u"removeChip"_s);
    cross->setText(u"✕"_s);
    cross->setFixedWidth(scaled(22));
    cross->setAccessibleName(tr("Remove %1").arg(label->text()));
    cross->setToolTip(tr("Remove this item. Press Backspace to remove the last one"));
    connect(cross, &QToolButton::clicked, this, [this, at] { remove(at); });
    auto *row = new QHBoxLayout(chip);
    row->setContentsMargins(spacing::one, 0, 0, 0);
    row->setSpacing(0);
    row->addWidget(label, 1);
    row->addWidget(cross);
    chip->setMaximumWidth(spacing::one + label->sizeHint().width() + 2 + cross->width());
    chip->show();
    return chip;
}

void ChipField::arrange()
{
    constexpr int gap = spacing::half;
    const int left = gap + m_indent;
    const int right = width() - gap;
    const int lineHeight = scaled(24);
    QPoint next(left, gap);
    const auto place = [&](QWidget &part, int least) {
        if (next.x() > left && next.x() + least > right)
            next = {left, next.y() + lineHeight + gap};
        // Offer the rest of the line. Chips are limited by their maximum width.
        part.setGeometry({next, QSize(right - next.x(), lineHeight)});
        next.rx() += part.width() + gap;
    };
    for (QWidget *chip : std::as_const(m_chipWidgets))
        place(*chip, chip->maximumWidth());
    place(*m_line, fontMetrics().horizontalAdvance(m_line->placeholderText()) + spacing::two);
    setFixedHeight(next.y() + lineHeight + gap);
}

void ChipField::resizeEvent(QResizeEvent *)
{
    arrange();
}

void ChipField::setLoading(bool isLoading)
{
    m_isLoading = isLoading;
    if (isLoading)
        return;
    if (m_isEnterWaiting || m_completer->popup()->isVisible() ||
        (m_line->hasFocus() && !m_line->text().isEmpty()))
        suggest();
    if (std::exchange(m_isEnterWaiting, false))
        takeMarked();
}

void ChipField::suggest()
{
    QAbstractItemView &list = *m_completer->popup();
    const ChipChoice before = m_suggestions.value(list.currentIndex().row());
    m_suggestions = m_offer(m_line->text().trimmed());
    QList<QStandardItem *> rows;
    int marked = -1;
    for (const ChipChoice &choice : std::as_const(m_suggestions)) {
        if (m_isMarkedByUser ? choice.isSameAs(before) : rows.isEmpty() && !choice.isDoubtful)
            marked = static_cast<int>(rows.size());
        rows.append(new QStandardItem(spokenText(rowOfChoice(choice, {}))));
        rows.back()->setSizeHint({0, scaled(32)});
    }
    m_rows->clear();
    m_rows->appendColumn(rows);
    if (rows.isEmpty() || !isVisible())
        return list.hide();
    m_completer->complete({-m_line->pos(), size() + QSize(0, spacing::half)});
    list.setCurrentIndex(list.model()->index(marked, 0));
}

bool ChipField::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_line &&
        (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut))
        setTone(*this, m_line->hasFocus() ? u"focus"_s : QString());
    return event->type() == QEvent::KeyPress && takeKey(*static_cast<QKeyEvent *>(event));
}

bool ChipField::takeKey(const QKeyEvent &key)
{
    const bool isOpen = m_completer->popup()->isVisible();
    const bool hasText = !m_line->text().trimmed().isEmpty();
    if (!isOpen && (key.key() == Qt::Key_Down || (isEnter(key) && hasText))) {
        m_isMarkedByUser = false;
        suggest();
        return true;
    }
    if (isOpen && isEnter(key)) {
        m_isEnterWaiting = m_isLoading && !m_isMarkedByUser;
        if (!m_isEnterWaiting)
            takeMarked();
        return true;
    }
    if (key.key() == Qt::Key_Down || key.key() == Qt::Key_Up)
        m_isMarkedByUser = true;
    if (key.key() == Qt::Key_Escape)
        m_isEnterWaiting = false;
    // Ignore auto-repeat, so that holding Backspace to delete the text doesn't also remove chips.
    if (key.key() == Qt::Key_Backspace && m_line->text().isEmpty() && !key.isAutoRepeat() &&
        !m_chips.isEmpty())
        remove(m_chips.size() - 1);
    return false;
}

void ChipField::takeMarked()
{
    if (const QModelIndex marked = m_completer->popup()->currentIndex(); marked.isValid())
        take(marked.row());
}

void ChipField::take(qsizetype at)
{
    const ChipChoice choice = m_suggestions.at(at);
    m_completer->popup()->hide();
    m_line->clear();
    Q_EMIT chosen(choice);
}

void ChipField::remove(qsizetype at)
{
    m_line->setFocus();
    m_chips.removeAt(at);
    setChips(m_chips);
    Q_EMIT removed();
}

} // namespace sb::console

#include "moc_chip_field.cpp"
