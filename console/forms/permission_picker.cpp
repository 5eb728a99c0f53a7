#include "console/forms/permission_picker.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QHeaderView>
#include <QItemSelectionModel>
#include <QScreen>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns the heading under which the console lists a permission. The names of the API's groups
/// stay as they are, because programs may use them.
QString headingOf(const model::Permission &permission)
{
    if (permission.key == model::permissions::secretList)
        return tr("Secrets");
    if (permission.group == "RBAC"_L1)
        return tr("Users and roles");
    if (permission.group == "Workflows"_L1)
        return tr("Workflows and policies");
    if (permission.group == "Observability"_L1)
        return tr("Oversight");
    if (permission.group == "Tenancy"_L1)
        return tr("Projects");
    return permission.group;
}

} // namespace

PermissionPicker::PermissionPicker(const QStringList &held, int otherHeight, QWidget *parent)
    : QTreeWidget(parent), m_held(held)
{
    setObjectName(u"permissions"_s);
    setHeaderLabels({tr("Permission"), tr("Description")});
    setAccessibleName(tr("Permissions"));
    setAccessibleDescription(tr("The space bar selects a permission. You can only select "
                                "permissions that you have yourself."));
    setRootIsDecorated(false);
    setIndentation(spacing::two);
    setUniformRowHeights(true);
    header()->setStretchLastSection(true);
    for (const model::Permission &permission : model::permissionCatalogue())
        addPermission(headingOf(permission), permission.key, permission.description);
    expandAll();
    const int rows = static_cast<int>(model::permissionCatalogue().size()) + topLevelItemCount();
    // With the header and the frame.
    const int whole = (rows + 1) * (fontMetrics().height() + spacing::one) + spacing::two;
    constexpr int minHeight = 160;
    setMinimumHeight(
        std::clamp(screen()->availableGeometry().height() - otherHeight, minHeight, whole));
    header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    // A heading, so that a stray Space selects no permission and none looks selected.
    setCurrentItem(topLevelItem(0), 0, QItemSelectionModel::NoUpdate);
}

int PermissionPicker::sizeHintForColumn(int column) const
{
    // Qt reserves room for the check box of its own style. The one of the theme is 2 pixels wider.
    return QTreeWidget::sizeHintForColumn(column) + spacing::half;
}

QTreeWidgetItem *PermissionPicker::groupOf(const QString &name)
{
    for (int at = 0; at < topLevelItemCount(); ++at) {
        if (topLevelItem(at)->data(0, Qt::UserRole).toString() == name)
            return topLevelItem(at);
    }
    auto *group = new QTreeWidgetItem(this, {name});
    group->setData(0, Qt::UserRole, name);
    group->setFirstColumnSpanned(true);
    group->setSizeHint(0, QSize(0, fontMetrics().height() + spacing::one));
    group->setFlags(Qt::ItemIsEnabled);
    group->setFont(0, fontOf(TextRole::Section));
    group->setExpanded(true);
    return group;
}

QTreeWidgetItem *PermissionPicker::addPermission(const QString &group, const QString &key,
                                                 const QString &description)
{
    auto *item = new QTreeWidgetItem(groupOf(group), {key, description});
    item->setData(0, Qt::UserRole, key);
    item->setCheckState(0, Qt::Unchecked);
    item->setToolTip(1, description.toHtmlEscaped());
    if (!m_held.contains(key)) {
        item->setFlags(item->flags() & ~Qt::ItemIsEnabled);
        item->setToolTip(0, tr("You do not have this permission, so you cannot grant it."));
    }
    return item;
}

QTreeWidgetItem *PermissionPicker::itemOf(const QString &permission) const
{
    for (int group = 0; group < topLevelItemCount(); ++group) {
        for (int at = 0; at < topLevelItem(group)->childCount(); ++at) {
            QTreeWidgetItem *item = topLevelItem(group)->child(at);
            if (item->data(0, Qt::UserRole).toString() == permission)
                return item;
        }
    }
    return nullptr;
}

void PermissionPicker::setPicked(const QStringList &permissions)
{
    for (const QString &permission : permissions) {
        if (!itemOf(permission))
            addPermission(tr("Unknown to this version"), permission, {});
    }
    for (int group = 0; group < topLevelItemCount(); ++group) {
        for (int at = 0; at < topLevelItem(group)->childCount(); ++at) {
            QTreeWidgetItem *item = topLevelItem(group)->child(at);
            const bool isPicked = permissions.contains(item->data(0, Qt::UserRole).toString());
            item->setCheckState(0, isPicked ? Qt::Checked : Qt::Unchecked);
        }
    }
}

QStringList PermissionPicker::picked() const
{
    QStringList permissions;
    for (int group = 0; group < topLevelItemCount(); ++group) {
        for (int at = 0; at < topLevelItem(group)->childCount(); ++at) {
            const QTreeWidgetItem *item = topLevelItem(group)->child(at);
            if (item->checkState(0) == Qt::Checked)
                permissions.append(item->data(0, Qt::UserRole).toString());
        }
    }
    return permissions;
}

} // namespace sb::console

#include "moc_permission_picker.cpp"
