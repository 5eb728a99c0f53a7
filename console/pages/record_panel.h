// List of objects in a dialog, such as the sessions of a user.
#pragma once

#include "console/pages/record_table.h"

#include <memory>

namespace sb::console {

/// Owns the model. As the first base class, it outlives the TablePanel, which refers to that model.
struct RecordsOfPanel
{
    std::unique_ptr<RecordTable> records;
};

/// The part of RecordPanel that does not depend on the type of the objects.
class RecordPanelBase : protected RecordsOfPanel, public TablePanel
{
public:
    ~RecordPanelBase() override;

    /// The buttons for `creation` and for each action. The caller must add them to a layout.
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
    /// The ID of a newly created object, which is selected after the next reload.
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
