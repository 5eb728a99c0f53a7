// A Record together with its rows. Pages and panels use it through the RecordTable interface, which
// hides the type of the objects, so that their code is only compiled once.
#pragma once

#include "console/pages/record.h"
#include "console/pages/table_page.h"

namespace sb::console {

/// `action` parameters are indexes into `actions`, and `row` parameters are rows of the model.
class RecordTable
{
public:
    /// The members of a RecordAction that aren't functions.
    struct Button
    {
        QString name = {};
        QString text = {};
        QString what = {};
        QString icon = {};
        bool isUsual = false;
        bool isDangerous = false;
        bool isForAll = false;
        ActionPlacement placement = ActionPlacement::Link;
    };

    /// An action that has been started. `dialog` is null if it has already run.
    struct Begun
    {
        QDialog *dialog = nullptr;
        QString notice = {};
    };

    virtual ~RecordTable() = default;

    [[nodiscard]] virtual TableModel &model() = 0;
    /// Starts fetching `page` of the list. `done` receives the next page's cursor, as in
    /// `collecting`.
    virtual void fetch(const client::PageRequest &page, client::CallSlot &call,
                       const client::ResponseCallback<QString> &done) = 0;

    [[nodiscard]] virtual ListRow listRow(int row) const = 0;
    [[nodiscard]] virtual DetailContent content(int row, ObjectPage &page) const = 0;
    [[nodiscard]] virtual QString textOf(std::size_t action, int row) const = 0;
    [[nodiscard]] virtual bool isShown(std::size_t action, int row) const = 0;
    [[nodiscard]] virtual bool isPossible(std::size_t action, int row) const = 0;
    /// Starts an action on a row. If `row` is -1, the action receives an empty object.
    [[nodiscard]] virtual Begun begin(std::size_t action, int row, QWidget *parent) const = 0;
    [[nodiscard]] virtual Begun beginCreation(QWidget *parent) const = 0;

    // Copied from the Record, which documents these members.
    QString one;
    QString many;
    EmptyStateText empty;
    QString searchHint;
    bool hasRows = false;
    bool hasSections = false;
    bool isListWide = false;
    std::vector<NameDirectory::Kind> names;
    Button creation;
    std::vector<Button> actions;
};

template <typename T>
RecordTable::Begun beginAction(const T &object, const RecordAction<T> &action, QWidget *parent)
{
    if (action.run) {
        action.run(object);
        return {};
    }
    const auto call = [object, make = action.call](QObject *context,
                                                   client::ResponseCallback<void> done) {
        make(object, context, std::move(done));
    };
    return {.dialog = action.dialog ? action.dialog(object, parent)
                                    : new ConfirmDialog(action.question(object), call, parent),
            .notice = action.notice ? action.notice(object) : QString()};
}

template <typename T> class RecordTableOf final : public RowTableModel<T>, public RecordTable
{
public:
    RecordTableOf(Record<T> record, QObject *parent)
        : RowTableModel<T>(std::move(record.columns), parent), m_record(std::move(record))
    {
        one = m_record.one;
        many = m_record.many;
        empty = m_record.empty;
        searchHint = m_record.searchHint;
        hasRows = static_cast<bool>(m_record.row);
        hasSections = static_cast<bool>(m_record.sections);
        isListWide = m_record.isListWide;
        names = m_record.names;
        creation = buttonOf(m_record.creation);
        for (const RecordAction<T> &action : m_record.actions)
            actions.push_back(buttonOf(action));
    }

    [[nodiscard]] RowTableModel<T> &model() override { return *this; }

    void fetch(const client::PageRequest &page, client::CallSlot &call,
               const client::ResponseCallback<QString> &done) override
    {
        QObject *context = call.start();
        m_record.list(page, context, collecting(call, model(), done));
    }

    [[nodiscard]] ListRow listRow(int row) const override { return m_record.row(this->at(row)); }

    [[nodiscard]] DetailContent content(int row, ObjectPage &page) const override
    {
        return m_record.sections(this->at(row), page);
    }

    [[nodiscard]] QString textOf(std::size_t action, int row) const override
    {
        const RecordAction<T> &wanted = m_record.actions[action];
        return wanted.textFor ? wanted.textFor(this->at(row)) : wanted.text;
    }

    [[nodiscard]] bool isShown(std::size_t action, int row) const override
    {
        const auto &holds = m_record.actions[action].isShown;
        return !holds || holds(this->at(row));
    }

    [[nodiscard]] bool isPossible(std::size_t action, int row) const override
    {
        const auto &holds = m_record.actions[action].isPossible;
        return !holds || holds(this->at(row));
    }

    [[nodiscard]] Begun begin(std::size_t action, int row, QWidget *parent) const override
    {
        // Copy the object, because the list may change while the action runs.
        const T object = row < 0 ? T() : this->at(row);
        return beginAction(object, m_record.actions[action], parent);
    }

    [[nodiscard]] Begun beginCreation(QWidget *parent) const override
    {
        return beginAction(T(), m_record.creation, parent);
    }

private:
    static Button buttonOf(const RecordAction<T> &action)
    {
        return {.name = action.name,
                .text = action.text,
                .what = action.what,
                .icon = action.icon,
                .isUsual = action.isUsual,
                .isDangerous = action.isDangerous,
                .isForAll = action.isForAll,
                .placement = action.placement};
    }

    /// The record without its columns, which have been moved into the model.
    Record<T> m_record;
};

} // namespace sb::console
