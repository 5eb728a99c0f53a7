// Permission catalogue with check boxes, in groups.
#pragma once

#include <QStringList>
#include <QTreeWidget>

namespace sb::console {

class PermissionPicker : public QTreeWidget
{
    Q_OBJECT

public:
    /// `held` contains the user's own permissions. Other permissions are disabled, because a user
    /// cannot grant them. The list shows all rows if the screen has room for them, and for the
    /// `otherHeight` pixels of the dialog around it.
    PermissionPicker(const QStringList &held, int otherHeight, QWidget *parent = nullptr);

    /// Accepts keys that are not in the catalogue.
    void setPicked(const QStringList &permissions);
    /// Returns the selected keys in the order of the catalogue.
    [[nodiscard]] QStringList picked() const;
    /// Returns nullptr when there is no such permission.
    [[nodiscard]] QTreeWidgetItem *itemOf(const QString &permission) const;

protected:
    [[nodiscard]] int sizeHintForColumn(int column) const override;

private:
    QTreeWidgetItem *addPermission(const QString &group, const QString &key,
                                   const QString &description);
    QTreeWidgetItem *groupOf(const QString &name);

    QStringList m_held;
};

} // namespace sb::console
