// Field for an object that the user chooses from a list, or types by its name or ID.
#pragma once

#include "console/session/name_directory.h"

#include <QComboBox>

namespace sb::console {

/// Makes a popup list show each entry's accessible text, which has more detail than the field
/// itself.
void listWithDetails(QAbstractItemView &list);

class NameField final : public QComboBox
{
    Q_OBJECT

public:
    NameField(const QString &placeholder, const QString &name, QWidget *parent);

    /// Replaces the list and keeps the typed text. Typing also matches an entry's details.
    void offer(const std::vector<NameDirectory::Entry> &entries,
               const QHash<QUuid, QString> &details = {});
    /// Selects an object, even if it isn't in the list yet.
    void choose(const NameDirectory::Entry &entry);
    /// Returns std::nullopt if the text is neither a known name nor a valid ID.
    [[nodiscard]] std::optional<QUuid> value() const;

private:
    /// The object passed to `choose`.
    NameDirectory::Entry m_given;
};

} // namespace sb::console
