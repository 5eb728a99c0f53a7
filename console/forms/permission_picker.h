// A card with a check box for each permission, grouped into one line per subject that the
// permissions apply to.
#pragma once

#include <vector>

#include <QCheckBox>
#include <QFrame>
#include <QStringList>

namespace sb::console {

class PermissionPicker : public QFrame
{
    Q_OBJECT

public:
    /// `held` contains the user's own permissions. Other permissions are disabled, because a user
    /// cannot grant them.
    explicit PermissionPicker(const QStringList &held, QWidget *parent = nullptr);

    /// Checks exactly these permissions. Keys that aren't in the catalogue are accepted too.
    void setPicked(const QStringList &permissions);
    /// Returns the selected keys. Keys passed to `setPicked` keep their order, so that an unchanged
    /// list compares equal.
    [[nodiscard]] QStringList picked() const;
    /// Returns nullptr when there is no such permission.
    [[nodiscard]] QCheckBox *boxOf(const QString &permission) const;

Q_SIGNALS:
    void changed();

private:
    void addSubject(const QString &name, const QStringList &keys);

    QStringList m_held;
    QStringList m_given;
    /// Each box's object name is its permission key.
    std::vector<QCheckBox *> m_boxes;
};

} // namespace sb::console
