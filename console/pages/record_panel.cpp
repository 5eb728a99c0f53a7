#include "console/pages/record_panel.h"

#include "console/session/error_text.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "shared/core/uuid_text.h"

#include <utility>

#include <QPushButton>

namespace sb::console {

using namespace Qt::StringLiterals;

RecordPanelBase::RecordPanelBase(const QString &name, const QString &title,
                                 std::unique_ptr<RecordTable> table, QWidget *parent)
    : RecordsOfPanel{std::move(table)}, TablePanel(records->model(), title, parent)
{
    setObjectName(name);
    setEmptyText(records->empty);
    setRowName(records->one, records->many);
    if (!records->creation.name.isEmpty()) {
        const auto create = [this] { follow(records->beginCreation(window())); };
        connect(makeButton(records->creation), &QPushButton::clicked, this, create);
        connect(this, &TablePanel::emptyActionTriggered, this, create);
    }
    for (std::size_t action = 0; action < records->actions.size(); ++action) {
        QPushButton *button = makeButton(records->actions[action]);
        connect(button, &QPushButton::clicked, this, [this, action] { runForRow(action); });
        if (records->actions[action].isUsual)
            connect(&view(), &TableView::rowActivated, button, &QPushButton::click);
    }
    connect(this, &TablePanel::refreshWanted, this, &RecordPanelBase::reload);
    connect(&m_call, &client::CallSlot::slowChanged, this, &TablePanel::setSlow);
    connect(&view(), &TableView::currentSourceRowChanged, this, &RecordPanelBase::offer);
    offer();
}

RecordPanelBase::~RecordPanelBase()
{
    // Disconnect now, because the base classes delete the view later, which can change its
    // selection.
    view().disconnect(this);
}

void RecordPanelBase::reload()
{
    TableModel &model = records->model();
    if (model.rowCount() == 0)
        model.beginLoading();
    records->fetch({.limit = 1000}, m_call,
                   [this, &model](const client::ApiResult<QString> &response) {
                       if (!response)
                           return model.fail(problemText(response.error()));
                       model.showCollected();
                       if (const int row = model.rowOf(std::exchange(m_madeId, {})); row >= 0)
                           view().selectSourceRow(row);
                       offer();
                   });
}

QPushButton *RecordPanelBase::makeButton(const RecordTable::Button &spec)
{
    auto *button = new QPushButton(spec.text, this);
    if (!spec.icon.isEmpty())
        button->setIcon(icon(spec.icon));
    button->setObjectName(spec.name);
    button->setToolTip(spec.what);
    button->setAutoDefault(false);
    if (spec.isDangerous)
        setTone(*button, u"danger"_s);
    m_buttons.push_back(button);
    return button;
}

void RecordPanelBase::offer()
{
    const int row = view().currentSourceRow();
    const std::size_t first = m_buttons.size() - records->actions.size();
    for (std::size_t action = 0; action < records->actions.size(); ++action)
        m_buttons[first + action]->setEnabled(records->actions[action].isForAll
                                                  ? isPossibleForAnyRow(action)
                                                  : row >= 0 && records->isPossible(action, row));
}

bool RecordPanelBase::isPossibleForAnyRow(std::size_t action) const
{
    for (int row = 0; row < records->model().rowCount(); ++row) {
        if (records->isPossible(action, row))
            return true;
    }
    return false;
}

void RecordPanelBase::runForRow(std::size_t action)
{
    const int row = view().currentSourceRow();
    if (row >= 0 || records->actions[action].isForAll)
        follow(records->begin(action, row, window()));
}

void RecordPanelBase::follow(const RecordTable::Begun &action)
{
    if (!action.dialog)
        return;
    action.dialog->setAttribute(Qt::WA_DeleteOnClose);
    if (const auto *form = qobject_cast<FormDialog *>(action.dialog))
        connect(form, &FormDialog::made, this, [this](const QUuid &id) {
            m_madeId = core::toText(id);
            reload();
        });
    connect(action.dialog, &QDialog::accepted, this, &RecordPanelBase::reload);
    action.dialog->open();
}

} // namespace sb::console
