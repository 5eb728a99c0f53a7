// List of objects as a part of a page or of a dialog, such as the environments of a project.
#pragma once

#include "console/pages/record_page.h"
#include "console/session/error_text.h"
#include "console/style/icon.h"

namespace sb::console {

/// Exists longer than the panel, which refers to it.
template <typename T> struct RowsOfPanel
{
    explicit RowsOfPanel(std::vector<Column<T>> columns) : model(std::move(columns)) {}

    RowTableModel<T> model;
};

template <typename T> class RecordPanel final : private RowsOfPanel<T>, public TablePanel
{
public:
    /// The list of `record` must fit into one page.
    RecordPanel(const QString &name, const QString &title, Record<T> record, QWidget *parent)
        : RowsOfPanel<T>(record.columns), TablePanel(this->model, title, parent),
          m_record(std::move(record)), m_changed([this](const QString &) { reload(); })
    {
        setObjectName(name);
        setEmptyText(m_record.empty);
        setRowName(m_record.one, m_record.many);
        if (!m_record.creation.name.isEmpty()) {
            const auto create = [this] { run(m_record.creation, {}); };
            connect(makeButton(m_record.creation), &QPushButton::clicked, this, create);
            connect(this, &TablePanel::emptyActionTriggered, this, create);
        }
        for (const RecordAction<T> &action : m_record.actions) {
            QPushButton *button = makeButton(action);
            connect(button, &QPushButton::clicked, this, [this, &action] { runForRow(action); });
            if (action.isUsual)
                connect(&view(), &TableView::rowActivated, button, &QPushButton::click);
        }
        connect(this, &TablePanel::refreshWanted, this, &RecordPanel::reload);
        connect(&m_call, &CallSlot::slowChanged, this, &TablePanel::setSlow);
        connect(&view(), &TableView::currentSourceRowChanged, this, &RecordPanel::offer);
        offer();
    }

    ~RecordPanel() override
    {
        // The base classes delete the view later, which can change its selection.
        view().disconnect(this);
    }

    [[nodiscard]] RowTableModel<T> &rows() { return this->model; }

    /// Those of `creation` and of each action. They belong into a layout.
    [[nodiscard]] const std::vector<QPushButton *> &buttons() const { return m_buttons; }

    /// `changed` gets the notice after a change. Without it, the panel only fetches the list again.
    void setChanged(std::function<void(const QString &notice)> changed)
    {
        m_changed = std::move(changed);
    }

    void reload()
    {
        if (rows().rowCount() == 0)
            rows().beginLoading();
        QObject *context = m_call.start();
        m_record.list(
            {.limit = 1000}, context,
            m_call.ending<client::Page<T>>([this](client::ApiResult<client::Page<T>> answer) {
                if (!answer)
                    return rows().fail(problemText(answer.error()));
                rows().setRows(std::move(answer->items));
                if (const int row = rows().rowOf(std::exchange(m_madeId, {})); row >= 0)
                    view().selectSourceRow(row);
                offer();
            }));
    }

    /// Shows rows that are already known, until the next list arrives.
    void showKnown(std::vector<T> known)
    {
        rows().setRows(std::move(known));
        if (m_call.isRunning() && rows().rowCount() == 0)
            rows().beginLoading();
    }

    void clear()
    {
        m_call.cancel();
        rows().clear();
    }

private:
    QPushButton *makeButton(const RecordAction<T> &action)
    {
        auto *button = new QPushButton(action.text, this);
        if (!action.icon.isEmpty())
            button->setIcon(icon(action.icon));
        button->setObjectName(action.name);
        button->setToolTip(action.what);
        button->setAutoDefault(false);
        if (action.isDangerous)
            setTone(*button, QStringLiteral("danger"));
        m_buttons.push_back(button);
        return button;
    }

    /// Enables the actions that are possible for the selected row.
    void offer()
    {
        const int row = view().currentSourceRow();
        const std::size_t first = m_buttons.size() - m_record.actions.size();
        for (std::size_t at = 0; at < m_record.actions.size(); ++at) {
            const RecordAction<T> &action = m_record.actions[at];
            const auto isPossible = [&action](const T &each) {
                return !action.isPossible || action.isPossible(each);
            };
            const std::vector<T> &all = rows().rows();
            m_buttons[first + at]->setEnabled(action.isForAll
                                                  ? std::any_of(all.begin(), all.end(), isPossible)
                                                  : row >= 0 && isPossible(rows().at(row)));
        }
    }

    void runForRow(const RecordAction<T> &action)
    {
        const int row = view().currentSourceRow();
        if (row < 0 && !action.isForAll)
            return;
        const T object = row < 0 ? T() : rows().at(row);
        run(action, object);
    }

    void run(const RecordAction<T> &action, const T &object)
    {
        if (action.run)
            return action.run(object);
        QDialog *dialog = action.makeDialog(object, window());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        if (const auto *form = qobject_cast<FormDialog *>(dialog))
            connect(form, &FormDialog::made, this, [this](const QUuid &id) {
                m_madeId = core::toText(id);
                reload();
            });
        connect(dialog, &QDialog::accepted, this,
                [this, notice = action.notice ? action.notice(object) : QString()] {
                    m_changed(notice);
                });
        dialog->open();
    }

    Record<T> m_record;
    std::function<void(const QString &)> m_changed;
    CallSlot m_call{this};
    /// The next list selects this new object.
    QString m_madeId;
    std::vector<QPushButton *> m_buttons;
};

} // namespace sb::console
