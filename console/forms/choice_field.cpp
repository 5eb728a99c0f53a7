#include "console/forms/choice_field.h"

#include "console/style/text_style.h"

#include <algorithm>

#include <QCompleter>
#include <QLineEdit>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds choicePause(350);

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
    lineEdit()->setPlaceholderText(whenEmpty);
    m_typing.setSingleShot(true);
    m_typing.setInterval(choicePause);
    connect(this, &QComboBox::editTextChanged, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, &ChoiceField::read);
    connect(this, &QComboBox::activated, this, [this](int index) {
        if (itemData(index).toString().isEmpty())
            setEditText({});
        read();
    });
    // Completes a part of a name once the user leaves the field.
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
    // Removes the choice again.
    addItem(lineEdit()->placeholderText(), QString());
    for (const auto &[value, text] : m_choices)
        addItem(text, value);
    // `setValue` accepts values that are in no list.
    if (!m_value.isEmpty() && findData(m_value) < 0)
        addItem(m_value, m_value);
    if (!m_value.isEmpty() && !lineEdit()->hasFocus())
        return setValue(m_value);
    setCurrentIndex(m_value.isEmpty() ? -1 : findData(m_value));
    setEditText(typed);
    lineEdit()->setCursorPosition(cursor);
    // The new entries may fit a text that fitted none before.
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
    // Shows the beginning of a long text.
    lineEdit()->setCursorPosition(0);
}

std::optional<ChoiceField::Choice> ChoiceField::exactly(const QString &text) const
{
    // Also finds a value that `setValue` has added.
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
            m_problem = fitting.empty() ? tr("No entry contains “%1”.").arg(oneLine(text))
                                        : tr("%1 entries contain “%2”. Choose one.")
                                              .arg(QString::number(fitting.size()), oneLine(text));
    }
    setTone(*this, m_problem.isEmpty() ? QString() : u"bad"_s);
    if (m_value != before || m_problem != problemBefore)
        Q_EMIT valueChanged();
}

} // namespace sb::console

#include "moc_choice_field.cpp"
