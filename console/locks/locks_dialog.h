// Manages this machine's lock files, which sbctl shares, and the console's signing key.
#pragma once

#include "console/forms/plain_dialog.h"
#include "console/tables/row_table_model.h"
#include "console/tables/table_panel.h"
#include "console/widgets/banner.h"
#include "shared/client/call_slot.h"
#include "shared/lock/lock_file.h"

namespace sb::console {

class LocksDialog final : public PlainDialog
{
    Q_OBJECT

public:
    explicit LocksDialog(QWidget *parent = nullptr);

private:
    struct Row
    {
        QString place = {};
        QString ownName = {};
        QString agent = {};
        lock::LockFile file = {};

        bool operator==(const Row &other) const
        {
            return place == other.place && ownName == other.ownName &&
                   file.source == other.file.source;
        }
    };

    [[nodiscard]] static std::vector<Column<Row>> columns();
    void reload();
    void copyKey();
    void chooseFile();
    void addFile(const QString &path);
    void removeFile();
    /// Runs `change`. If `losses` lists anything that would be lost, asks the user to confirm
    /// first.
    void apply(const QString &action, const QStringList &losses, const QString &result,
               const std::function<core::Result<void>()> &change);

    RowTableModel<Row> *m_places;
    TablePanel *m_panel;
    Banner *m_result = new Banner(this);
    client::CallSlot m_keychain{this};
    QPushButton *m_remove = nullptr;
};

} // namespace sb::console
