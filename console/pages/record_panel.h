// List of objects in a dialog, such as the sessions of a user.
#pragma once

#include "console/pages/record_table.h"

#include <memory>

namespace sb::console {

/// As the first base class, it exists longer than the TablePanel, which refers to the model.
struct RecordsOfPanel
{
    std::unique_ptr<RecordTable> records;
};

/// The part of RecordPanel that does not depend on the type of the objects.
class RecordPanelBase : protected RecordsOfPanel, public TablePanel
{
public:
    ~RecordPanelBase() override;

    /// Those of `creation` and of each action. They belong into a layout.
    [[nodiscard]] const std::vector<QPushButton *> &buttons() const { return m_buttons; }

    void reload();

protected:
    RecordPanelBase(const QString &name, const QString &title, std::unique_ptr<RecordTable> table,
                    QWidget *parent);

private:
    QPushButton *makeButton(const RecordTable::Button &spec);
    /// Enables the actions that are possible for the selected row.
    void offer();
    [[nodiscard]] bool isPossibleForAnyRow(std::size_t action) const;
    void runForRow(std::size_t action);
    void follow(const RecordTable::Begun &action);

    client::CallSlot m_call{this};
    /// The next list selects this new object.
    QString m_madeId;
    std::vector<QPushButton *> m_buttons;
};

template <typename T> class RecordPanel final : public RecordPanelBase
{
public:
    /// The list of `record` must fit into one page.
    RecordPanel(const QString &name, const QString &title, Record<T> record, QWidget *parent)
        : RecordPanelBase(
              name, title,
              std::unique_ptr<RecordTable>(new RecordTableOf<T>(std::move(record), nullptr)),
              parent)
    {}

    [[nodiscard]] RowTableModel<T> &rows() { return static_cast<RecordTableOf<T> &>(*records); }
};

} // namespace sb::console
