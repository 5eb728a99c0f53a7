// A check box for each permission, in a card with one line for each subject.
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

    /// Accepts keys that are not in the catalogue.
    void setPicked(const QStringList &permissions);
    /// Returns the selected keys. Those of `setPicked` keep their order, so that an unchanged list
    /// is equal.
    [[nodiscard]] QStringList picked() const;
    /// Returns nullptr when there is no such permission.
    [[nodiscard]] QCheckBox *boxOf(const QString &permission) const;

Q_SIGNALS:
    void changed();

private:
    void addSubject(const QString &name, const QStringList &keys);

    QStringList m_held;
    QStringList m_given;
    /// The object name of each is its key.
    std::vector<QCheckBox *> m_boxes;
};

} // namespace sb::console
