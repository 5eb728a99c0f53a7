#include "console/forms/name_field.h"

#include "console/forms/only_match.h"
#include "console/style/sentence.h"
#include "console/style/text_style.h"
#include "shared/core/uuid_text.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QLineEdit>
#include <QStandardItemModel>
#include <QStyledItemDelegate>

namespace sb::console {

namespace {

/// Item data: the plain name, without the characters that isolate right-to-left text.
constexpr int nameRole = Qt::UserRole + 1;

class DetailedEntries final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        option->text = index.data(Qt::AccessibleTextRole).toString();
    }
};

/// A completer that also matches an entry's details, but inserts only its name into the field.
class NameCompleter final : public QCompleter
{
public:
    using QCompleter::QCompleter;

    [[nodiscard]] QString pathFromIndex(const QModelIndex &index) const override
    {
        return index.data().toString();
    }
};

} // namespace

void listWithDetails(QAbstractItemView &list)
{
    list.setObjectName(QStringLiteral("suggestions"));
    list.setItemDelegate(new DetailedEntries(&list));
}

NameField::NameField(const QString &placeholder, const QString &name, QWidget *parent)
    : QComboBox(parent)
{
    setEditable(true);
    setInsertPolicy(QComboBox::NoInsert);
    // Long names must not widen the field.
    setSizeAdjustPolicy(AdjustToMinimumContentsLengthWithIcon);
    setCompleter(new NameCompleter(model(), this));
    completer()->setCompletionRole(Qt::AccessibleTextRole);
    completer()->setCaseSensitivity(Qt::CaseInsensitive);
    completer()->setFilterMode(Qt::MatchContains);
    listWithDetails(*completer()->popup());
    listWithDetails(*view());
    lineEdit()->setPlaceholderText(placeholder);
    lineEdit()->setAccessibleName(name);
    takeOnlyMatch(*this);
}

void NameField::offer(const std::vector<NameDirectory::Entry> &entries,
                      const QHash<QUuid, QString> &details)
{
    const QString typed = currentText();
    const std::optional<QUuid> before = value();
    // Names can arrive at any time. Block signals so that this doesn't count as user input, which
    // would clear the field's error.
    QSignalBlocker quiet(this);
    clear();
    QList<QStandardItem *> rows;
    for (const auto &[id, name] : entries) {
        auto *row = rows.emplace_back(new QStandardItem(oneLine(name)));
        row->setData(id, Qt::UserRole);
        row->setData(name, nameRole);
        row->setAccessibleText(Sentence(oneLine(name)).addItem(oneLine(details.value(id))).text);
    }
    // Add all rows at once, because the completer searches again after each change.
    if (!rows.isEmpty())
        static_cast<QStandardItemModel *>(model())->invisibleRootItem()->appendRows(rows);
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
