// Field for an object that the user chooses from a list, or types by its name or ID.
#pragma once

#include "console/session/name_directory.h"

#include <QComboBox>

namespace sb::console {

/// Lets the open list show the accessible text of its entries, which says more than the field.
void listWithDetails(QAbstractItemView &list);

class NameField final : public QComboBox
{
    Q_OBJECT

public:
    NameField(const QString &placeholder, const QString &name, QWidget *parent);

    /// Replaces the list. The typed text stays. An entry is also found by its detail.
    void offer(const std::vector<NameDirectory::Entry> &entries,
               const QHash<QUuid, QString> &details = {});
    /// Selects an object that need not be in the list yet.
    void choose(const NameDirectory::Entry &entry);
    /// Returns nothing if the text is no name or ID.
    [[nodiscard]] std::optional<QUuid> value() const;

private:
    /// The object of `choose`.
    NameDirectory::Entry m_given;
};

} // namespace sb::console
