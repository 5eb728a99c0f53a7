#include "console/policies/approvers_editor.h"

#include "console/style/text_style.h"

#include <QBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

ApproversEditor::ApproversEditor(NameDirectory &names, QWidget *parent)
    : QWidget(parent), m_names(names)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::half);
    while (m_lines.size() <= api::maxFurtherGroups)
        addLine();
    setFocusProxy(m_lines.front().number);
    connect(&names, &NameDirectory::changed, this, [this] {
        for (const Line &line : m_lines)
            offerRoles(line, line.role->currentData().toUuid());
    });
    names.refresh(NameDirectory::Kind::Roles);
}

void ApproversEditor::addLine()
{
    const std::size_t at = m_lines.size();
    auto *widget = new QWidget(this);
    const Line line{.widget = widget,
                    .number = new QSpinBox(widget),
                    .of = makeLabel(TextRole::Body, tr("of"), widget),
                    .role = new QComboBox(widget)};
    line.number->setObjectName(at == 0 ? u"min_approvers"_s : u"groupNumber%1"_s.arg(at - 1));
    line.number->setAccessibleName(tr("Approvals from group %1").arg(at + 1));
    line.number->setToolTip(tr("Number of different people who must approve"));
    line.number->setRange(at == 0 ? 0 : 1, api::maxApprovers);
    line.role->setObjectName(at == 0 ? u"approver_role_id"_s : u"groupRole%1"_s.arg(at - 1));
    line.role->setAccessibleName(tr("Role of group %1").arg(at + 1));
    line.role->setToolTip(tr("Only users with this role count. A person counts for one group"));
    line.role->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    auto *row = new QHBoxLayout(widget);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(spacing::one);
    if (at > 0)
        row->addWidget(makeLabel(TextRole::Body, tr("and"), widget));
    row->addWidget(line.number);
    row->addWidget(line.of);
    row->addWidget(line.role, 1);
    layout()->addWidget(widget);
    m_lines.push_back(line);
    connect(line.number, &QSpinBox::valueChanged, this, &ApproversEditor::edited);
    connect(line.role, &QComboBox::currentIndexChanged, this, [this] {
        showNeededLines();
        Q_EMIT edited();
    });
}

void ApproversEditor::offerRoles(const Line &line, const QUuid &chosen)
{
    const QSignalBlocker quiet(line.role);
    line.role->clear();
    line.role->addItem(&line == &m_lines.front() ? tr("all who can approve") : tr("nobody else"),
                       QUuid());
    for (const auto &[id, name] : m_names.entries(NameDirectory::Kind::Roles))
        line.role->addItem(oneLine(name), id);
    if (line.role->findData(chosen) < 0)
        line.role->addItem(oneLine(m_names.nameOf(chosen)), chosen);
    line.role->setCurrentIndex(line.role->findData(chosen));
}

void ApproversEditor::showNeededLines()
{
    bool isNeeded = true;
    for (std::size_t at = 1; at < m_lines.size(); ++at) {
        const Line &line = m_lines[at];
        line.widget->setVisible(isNeeded);
        isNeeded = isNeeded && line.role->currentIndex() > 0;
        line.number->setVisible(isNeeded);
        line.of->setVisible(isNeeded);
    }
}

void ApproversEditor::show(const api::Workflow &workflow)
{
    api::ApproverGroups groups = api::groupsOf(workflow);
    groups.resize(m_lines.size());
    for (std::size_t at = 0; at < m_lines.size(); ++at) {
        const QSignalBlocker quiet(m_lines[at].number);
        m_lines[at].number->setValue(groups[at].minApprovers);
        offerRoles(m_lines[at], groups[at].roleId);
    }
    showNeededLines();
}

void ApproversEditor::read(api::Workflow &workflow) const
{
    const QUuid first = m_lines.front().role->currentData().toUuid();
    workflow.minApprovers = m_lines.front().number->value();
    workflow.approverRoleId = first.isNull() ? std::nullopt : std::optional(first);
    workflow.furtherGroups.clear();
    for (std::size_t at = 1; at < m_lines.size() && m_lines[at].role->currentIndex() > 0; ++at)
        workflow.furtherGroups.push_back({.roleId = m_lines[at].role->currentData().toUuid(),
                                          .minApprovers = m_lines[at].number->value()});
}

void ApproversEditor::chooseRole(const QUuid &id)
{
    offerRoles(m_lines.front(), id);
    m_lines.front().role->setFocus();
    m_names.reload(NameDirectory::Kind::Roles);
    Q_EMIT edited();
}

} // namespace sb::console

#include "moc_approvers_editor.cpp"
