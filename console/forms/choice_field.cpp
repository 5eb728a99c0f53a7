#include "console/forms/choice_field.h"

#include "console/style/text_style.h"

#include <algorithm>

#include <QAbstractItemView>
#include <QCompleter>
#include <QEvent>
#include <QLineEdit>
#include <QScreen>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds choicePause(350);

/// Widens its parent's popups to fit the longest entry, up to the width of the screen. By default,
/// Qt makes a popup as wide as the field.
class ChoicePopupFitter final : public QObject
{
public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() != QEvent::Show && event->type() != QEvent::Move)
            return false;
        const auto *field = static_cast<QComboBox *>(parent());
        auto *popup = static_cast<QWidget *>(watched);
        const QRect room = field->screen()->availableGeometry();
        if (event->type() == QEvent::Show) {
            const QFontMetrics metrics = popup->fontMetrics();
            int longest = 0;
            for (int at = 0; at < field->count(); ++at)
                longest = std::max(longest, metrics.horizontalAdvance(field->itemText(at)));
            // Leave room for the margins and a scroll bar.
            popup->setMinimumWidth(std::min(longest + spacing::four, room.width()));
        }
        if (const int beyond = popup->geometry().right() - room.right();
            beyond > 0 && popup->width() <= room.width())
            popup->move(popup->x() - beyond, popup->y());
        return false;
    }
};

} // namespace

ChoiceField::ChoiceField(const QString &whenEmpty, QWidget *parent) : QComboBox(parent)
{
    setEditable(true);
    setInsertPolicy(NoInsert);
    // Long names must not widen the field.
    setSizeAdjustPolicy(AdjustToMinimumContentsLengthWithIcon);
    setMinimumContentsLength(8);
    completer()->setCompletionMode(QCompleter::PopupCompletion);
    completer()->setFilterMode(Qt::MatchContains);
    auto *fitter = new ChoicePopupFitter(this);
    view()->window()->installEventFilter(fitter);
    completer()->popup()->installEventFilter(fitter);
    lineEdit()->setPlaceholderText(whenEmpty);
    m_typing.setSingleShot(true);
    m_typing.setInterval(choicePause);
    connect(this, &QComboBox::editTextChanged, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, &ChoiceField::read);
    connect(this, &QComboBox::activated, this, [this](int index) {
        if (itemData(index).toString().isEmpty())
            setEditText({});
        read();
        // Scroll to the start of a long text. This is deferred because the completer sets the text
        // after this signal.
        QTimer::singleShot(0, this, [this] {
            if (currentText() == itemText(currentIndex()))
                lineEdit()->setCursorPosition(0);
        });
    });
    // Completes a partial name once the user leaves the field.
    connect(lineEdit(), &QLineEdit::editingFinished, this, [this] {
        read();
        if (!m_value.isEmpty())
            setValue(m_value);
    });
}

void ChoiceField::setChoices(const std::vector<Choice> &choices)
{
    m_choices.clear();
    m_known.clear();
    addChoices(choices);
    if (choices.empty())
        fill();
}

void ChoiceField::addChoices(const std::vector<Choice> &choices)
{
    const std::size_t before = m_choices.size();
    for (const Choice &choice : choices) {
        if (m_known.contains(choice.first))
            continue;
        m_known.insert(choice.first);
        m_choices.push_back(choice);
    }
    if (m_choices.size() > before)
        fill();
}

void ChoiceField::fill()
{
    std::sort(m_choices.begin(), m_choices.end(), [](const Choice &left, const Choice &right) {
        return QString::localeAwareCompare(left.second, right.second) < 0;
    });
    const QSignalBlocker quiet(this);
    const QString typed = currentText();
    const int cursor = lineEdit()->cursorPosition();
    clear();
    // The first entry clears the selection.
    addItem(lineEdit()->placeholderText(), QString());
    for (const auto &[value, text] : m_choices)
        addItem(text, value);
    // `setValue` accepts values that aren't in the list, so add the current one if it's missing.
    if (!m_value.isEmpty() && findData(m_value) < 0)
        addItem(m_value, m_value);
    if (!m_value.isEmpty() && !lineEdit()->hasFocus())
        return setValue(m_value);
    setCurrentIndex(m_value.isEmpty() ? -1 : findData(m_value));
    setEditText(typed);
    lineEdit()->setCursorPosition(cursor);
    // Match the typed text again, because it may match one of the new entries.
    if (!typed.isEmpty())
        m_typing.start();
}

void ChoiceField::setValue(const QString &value)
{
    m_typing.stop();
    m_value = value;
    m_problem.clear();
    setTone(*this, {});
    const QSignalBlocker quiet(this);
    if (!value.isEmpty() && findData(value) < 0)
        addItem(value, value);
    const int at = value.isEmpty() ? -1 : findData(value);
    setCurrentIndex(at);
    setEditText(at < 0 ? QString() : itemText(at));
    // Scroll to the start of a long text.
    lineEdit()->setCursorPosition(0);
}

std::optional<ChoiceField::Choice> ChoiceField::exactly(const QString &text) const
{
    // Search the combo box rather than `m_choices`, to also find a value that `setValue` added.
    for (int at = 0; at < count(); ++at) {
        const Choice choice{itemData(at).toString(), itemText(at)};
        if (choice.second.compare(text, Qt::CaseInsensitive) == 0 ||
            choice.first.compare(text, Qt::CaseInsensitive) == 0)
            return choice;
    }
    return std::nullopt;
}

void ChoiceField::read()
{
    m_typing.stop();
    const QString before = std::exchange(m_value, {});
    const QString problemBefore = std::exchange(m_problem, {});
    const QString text = currentText().trimmed();
    if (const auto choice = text.isEmpty() ? std::nullopt : exactly(text)) {
        m_value = choice->first;
    } else if (!text.isEmpty()) {
        std::vector<Choice> fitting;
        std::copy_if(m_choices.begin(), m_choices.end(), std::back_inserter(fitting),
                     [&](const Choice &each) {
                         return each.second.contains(text, Qt::CaseInsensitive) ||
                                each.first.contains(text, Qt::CaseInsensitive);
                     });
        if (fitting.size() == 1)
            m_value = fitting.front().first;
        else
            m_problem = fitting.empty() ? tr("No matches for “%1”.").arg(oneLine(text))
                                        : tr("%1 entries match “%2”. Choose one.")
                                              .arg(QString::number(fitting.size()), oneLine(text));
    }
    setTone(*this, m_problem.isEmpty() ? QString() : u"bad"_s);
    if (m_value != before || m_problem != problemBefore)
        Q_EMIT valueChanged();
}

} // namespace sb::console

#include "moc_choice_field.cpp"
