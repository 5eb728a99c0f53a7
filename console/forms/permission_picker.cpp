#include "console/forms/permission_picker.h"

#include "console/style/text_style.h"
#include "console/texts/permission_text.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QGridLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

PermissionPicker::PermissionPicker(const QStringList &held, QWidget *parent)
    : QFrame(parent), m_held(held)
{
    setObjectName(u"permissions"_s);
    setProperty("role", u"card"_s);
    setAccessibleName(tr("Permissions"));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    for (const model::PermissionSubject &subject : model::permissionSubjects())
        addSubject(subject.name, subject.keys);
    if (const auto first = std::ranges::find_if(m_boxes, &QWidget::isEnabled);
        first != m_boxes.end())
        setFocusProxy(*first);
}

void PermissionPicker::addSubject(const QString &name, const QStringList &keys)
{
    // A dialog has no room for a third column.
    constexpr int columns = 2;
    auto *line = new QFrame(this);
    line->setProperty("role", u"line"_s);
    setTone(*line, m_boxes.empty() ? u"first"_s : QString());
    auto *grid = new QGridLayout(line);
    grid->setContentsMargins(spacing::two, spacing::one, spacing::two, spacing::one);
    grid->setVerticalSpacing(spacing::half);
    QLabel *subject = makeLabel(TextRole::Strong, name, line);
    subject->setFixedWidth(scaled(64));
    grid->addWidget(subject, 0, 0);
    for (int at = 0; at < keys.size(); ++at) {
        const QString &key = keys[at];
        auto *box = new QCheckBox(permissionLabel(key).replace(u'&', u"&&"_s), line);
        box->setObjectName(key);
        box->setEnabled(m_held.contains(key));
        const QString refusal = tr("You cannot grant a permission that you do not have.");
        box->setToolTip(box->isEnabled() ? permissionTip(key)
                                         : QString(permissionTip(key) + u'\n' + refusal));
        // Ignore the size hint, so that the columns are equally wide in all lines.
        box->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        connect(box, &QCheckBox::toggled, this, &PermissionPicker::changed);
        const int span = at == keys.size() - 1 ? columns - at % columns : 1;
        grid->addWidget(box, at / columns, 1 + at % columns, 1, span);
        grid->setColumnMinimumWidth(1 + at % columns, scaled(188));
        grid->setColumnStretch(1 + at % columns, 1);
        m_boxes.push_back(box);
    }
    layout()->addWidget(line);
}

QCheckBox *PermissionPicker::boxOf(const QString &permission) const
{
    const auto found = std::ranges::find(m_boxes, permission, &QObject::objectName);
    return found == m_boxes.end() ? nullptr : *found;
}

void PermissionPicker::setPicked(const QStringList &permissions)
{
    m_given = permissions;
    QStringList unknown = permissions;
    unknown.removeIf([this](const QString &key) { return boxOf(key) != nullptr; });
    if (!unknown.isEmpty())
        addSubject(tr("Newer"), unknown);
    for (QCheckBox *box : m_boxes)
        box->setChecked(permissions.contains(box->objectName()));
}

QStringList PermissionPicker::picked() const
{
    QStringList permissions = m_given;
    for (const QCheckBox *box : m_boxes) {
        if (!box->isChecked())
            permissions.removeAll(box->objectName());
        else if (!permissions.contains(box->objectName()))
            permissions.append(box->objectName());
    }
    return permissions;
}

} // namespace sb::console

#include "moc_permission_picker.cpp"
