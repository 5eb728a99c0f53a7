#include "console/policies/approvers_editor.h"

#include "console/forms/choice_detail.h"
#include "console/policies/line_buttons.h"
#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

ApproversEditor::ApproversEditor(NameDirectory &names, QWidget *parent)
    : QWidget(parent), m_names(names),
      m_add(makeLineAdder({u"addGroup"_s, tr("Add role"), [this] { addGroup(); },
                           tr("Also require approval from another role")},
                          parent))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);
    while (m_lines.size() <= api::maxFurtherGroups)
        addLine();
    addEmergency();
    setFocusProxy(m_lines.front().number);
    connect(&names, &NameDirectory::changed, this, [this] {
        for (QComboBox *list : findChildren<QComboBox *>())
            offerRoles(*list, list->currentData().toUuid());
    });
    names.refresh(NameDirectory::Kind::Roles);
}

QHBoxLayout *ApproversEditor::addRow(const QString &start)
{
    auto *widget = new QWidget(this);
    QLabel *label = makeLabel(TextRole::Muted, start, widget);
    label->setMinimumWidth(label->fontMetrics().horizontalAdvance(tr("In an emergency")) + 2);
    auto *row = new QHBoxLayout(widget);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(spacing::one);
    row->addWidget(label);
    layout()->addWidget(widget);
    return row;
}

QComboBox *ApproversEditor::makeRoles(const QString &none, const QString &detail)
{
    auto *list = new QComboBox(this);
    list->addItem(none, QUuid());
    list->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    showChoiceDetail(*list, [this, detail](const QVariant &role) {
        const auto holders =
            role.toUuid().isNull() ? std::nullopt : m_names.holdersOf(role.toUuid());
        return holders ? detail.arg(counted(*holders, tr("person"), tr("people"))) : QString();
    });
    connect(list, &QComboBox::currentIndexChanged, this, &ApproversEditor::edited);
    return list;
}

void ApproversEditor::addLine()
{
    const std::size_t at = m_lines.size();
    QHBoxLayout *row = addRow(at == 0 ? tr("Needs") : tr("and"));
    const Line line{
        .widget = row->parentWidget(),
        .number = new QSpinBox(this),
        .role = makeRoles(at == 0 ? tr("anyone who can approve") : tr("Choose a role"), u"· %1"_s),
        .remover = makeLineRemover({u"removeGroup%1"_s.arg(at), tr("Remove role %1").arg(at + 1),
                                    [this, at] { removeGroup(at); },
                                    tr("Stop requiring approval from this role")},
                                   this)};
    line.number->setObjectName(at == 0 ? u"min_approvers"_s : u"groupNumber%1"_s.arg(at - 1));
    line.number->setAccessibleName(tr("Approvals from role %1").arg(at + 1));
    line.number->setToolTip(tr("Number of different people who must approve"));
    line.number->setRange(at == 0 ? 0 : 1, api::maxApprovers);
    line.number->setFixedWidth(scaled(44));
    line.role->setObjectName(at == 0 ? u"approver_role_id"_s : u"groupRole%1"_s.arg(at - 1));
    line.role->setAccessibleName(tr("Role %1").arg(at + 1));
    line.role->setToolTip(tr("Only approvals from users with this role count. Each person counts "
                             "towards only one role"));
    row->addWidget(line.number);
    row->addWidget(makeLabel(TextRole::Muted, tr("from"), this));
    row->addWidget(line.role, 1);
    row->addWidget(line.remover);
    m_lines.push_back(line);
    connect(line.number, &QSpinBox::valueChanged, this, &ApproversEditor::edited);
}

void ApproversEditor::addEmergency()
{
    QComboBox *role = makeRoles(tr("nobody"), tr("· %1, without votes"));
    role->setObjectName(u"emergency_role_id"_s);
    role->setAccessibleName(tr("Emergency role"));
    role->setToolTip(tr("Users with this role can approve a request without waiting for votes. An "
                        "approver must review the approval afterwards"));
    const auto remove = [role] {
        role->setFocus();
        role->setCurrentIndex(0);
    };
    m_emergency = {.role = role,
                   .remover =
                       makeLineRemover({u"removeEmergency"_s, tr("Remove emergency role"), remove,
                                        tr("No one will be able to give an emergency approval")},
                                       this)};
    QHBoxLayout *row = addRow(tr("In an emergency"));
    row->addWidget(role, 1);
    row->addWidget(m_emergency.remover);
    connect(role, &QComboBox::currentIndexChanged, this,
            [this](int at) { m_emergency.remover->setVisible(at > 0); });
}

void ApproversEditor::offerRoles(QComboBox &list, const QUuid &chosen)
{
    const QSignalBlocker quiet(list);
    list.model()->removeRows(1, list.count() - 1);
    for (const auto &[id, name] : m_names.entries(NameDirectory::Kind::Roles))
        list.addItem(oneLine(name), id);
    if (list.findData(chosen) < 0)
        list.addItem(oneLine(m_names.nameOf(chosen)), chosen);
    list.setCurrentIndex(list.findData(chosen));
}

void ApproversEditor::addGroup()
{
    api::ApproverGroups more = groups();
    more.emplace_back();
    showGroups(more);
    m_lines.at(more.size() - 1).role->setFocus();
    Q_EMIT edited();
}

void ApproversEditor::removeGroup(std::size_t at)
{
    api::ApproverGroups fewer = groups();
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(at));
    setFocus();
    showGroups(fewer);
    Q_EMIT edited();
}

void ApproversEditor::showGroups(const api::ApproverGroups &shown)
{
    const QSignalBlocker quiet(this);
    for (std::size_t at = 0; at < m_lines.size(); ++at) {
        const Line &line = m_lines[at];
        line.widget->setVisible(at < shown.size());
        if (at >= shown.size())
            continue;
        line.number->setValue(shown[at].minApprovers);
        offerRoles(*line.role, shown[at].roleId);
        line.remover->setVisible(shown.size() > 1);
    }
    m_add->setEnabled(shown.size() < m_lines.size());
}

api::ApproverGroups ApproversEditor::groups() const
{
    api::ApproverGroups shown;
    for (const Line &line : m_lines) {
        if (shown.empty() || !line.widget->isHidden())
            shown.push_back({.roleId = line.role->currentData().toUuid(),
                             .minApprovers = line.number->value()});
    }
    return shown;
}

void ApproversEditor::setWorkflow(const api::Workflow &workflow)
{
    showGroups(api::groupsOf(workflow));
    offerRoles(*m_emergency.role, workflow.emergencyRoleId.value_or(QUuid()));
    m_emergency.remover->setVisible(workflow.emergencyRoleId.has_value());
}

void ApproversEditor::read(api::Workflow &workflow) const
{
    const auto ifSet = [](const QUuid &id) {
        return id.isNull() ? std::nullopt : std::optional(id);
    };
    const api::ApproverGroups all = groups();
    workflow.minApprovers = all.front().minApprovers;
    workflow.approverRoleId = ifSet(all.front().roleId);
    workflow.furtherGroups.assign(all.begin() + 1, all.end());
    std::erase_if(workflow.furtherGroups, [](const auto &group) { return group.roleId.isNull(); });
    workflow.emergencyRoleId = ifSet(m_emergency.role->currentData().toUuid());
}

QString ApproversEditor::problem() const
{
    const api::ApproverGroups all = groups();
    if (std::any_of(all.begin() + 1, all.end(),
                    [](const auto &group) { return group.roleId.isNull(); }))
        return tr("Choose a role in each row, or remove the row.");
    return all.size() > 1 && all.front().minApprovers == 0
               ? tr("Each role needs at least 1 approval. Increase the number, or remove the role.")
               : QString();
}

} // namespace sb::console

#include "moc_approvers_editor.cpp"
