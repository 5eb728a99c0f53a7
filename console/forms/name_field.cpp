#include "console/forms/name_field.h"

#include "console/forms/only_match.h"
#include "console/style/text_style.h"
#include "shared/core/uuid_text.h"

#include <QCompleter>
#include <QLineEdit>

namespace sb::console {

namespace {

/// Item data: the plain name, without the characters that isolate right-to-left text.
constexpr int nameRole = Qt::UserRole + 1;

} // namespace

NameField::NameField(const QString &placeholder, const QString &name, QWidget *parent)
    : QComboBox(parent)
{
    setEditable(true);
    setInsertPolicy(QComboBox::NoInsert);
    completer()->setFilterMode(Qt::MatchContains);
    completer()->setCompletionMode(QCompleter::PopupCompletion);
    lineEdit()->setPlaceholderText(placeholder);
    lineEdit()->setAccessibleName(name);
    takeOnlyMatch(*this);
}

void NameField::offer(const std::vector<NameDirectory::Entry> &entries)
{
    const QString typed = currentText();
    const std::optional<QUuid> before = value();
    // Names arrive at any time. That is no input, which would remove the error at the field.
    QSignalBlocker quiet(this);
    clear();
    for (const auto &[id, name] : entries) {
        addItem(oneLine(name), id);
        setItemData(count() - 1, name, nameRole);
    }
    setCurrentIndex(findText(typed));
    if (currentIndex() < 0)
        setEditText(typed);
    quiet.unblock();
    if (value() != before)
        Q_EMIT editTextChanged(currentText());
}

void NameField::choose(const NameDirectory::Entry &entry)
{
    m_given = entry;
    setEditText(entry.second);
}

std::optional<QUuid> NameField::value() const
{
    if (!m_given.first.isNull() && currentText() == m_given.second)
        return m_given.first;
    if (currentIndex() >= 0 && itemText(currentIndex()) == currentText())
        return currentData().toUuid();
    const QString text = currentText().trimmed();
    // Names may differ in case only, so an exact match comes first.
    for (const Qt::MatchFlags match :
         {Qt::MatchFixedString | Qt::MatchCaseSensitive, Qt::MatchFlags(Qt::MatchFixedString)}) {
        const int offered = findText(text, match);
        const int at = offered >= 0 ? offered : findData(text, nameRole, match);
        if (at >= 0)
            return itemData(at).toUuid();
    }
    return core::uuidFromText(text);
}

} // namespace sb::console

#include "moc_name_field.cpp"
