// One step of a plan, and its text for users.
#pragma once

#include <QJsonObject>
#include <QJsonValue>
#include <QString>
#include <QStringList>

namespace sb::cli {

enum class StepKind { Create, Update, Delete };
enum class StepObject {
    Role,
    Workflow,
    Policy,
    Project,
    Environment,
    Mapping,
    Grant,
    GroupRole,
    Store
};

struct ConfigStep
{
    StepKind kind = StepKind::Create;
    StepObject object = StepObject::Role;
    /// `joined` names of project and environment, `mappingName` of a mapping, `grantName` of a
    /// grant or a group's role, `storeName` of a store.
    QString name = {};
    /// State before the step. Empty for Create.
    QJsonObject before = {};
    /// State after the step. Empty for Delete, which archives a project.
    QJsonObject after = {};

    bool operator==(const ConfigStep &) const = default;
};

/// Returns the value as text on one line.
[[nodiscard]] QString compact(const QJsonValue &value);
/// Identifies a mapping by its whole content: application, endpoint and all other members.
[[nodiscard]] QString mappingName(const QJsonObject &mapping);

/// Identifies a store by its type and its name.
[[nodiscard]] QString storeName(const QJsonObject &store);

/// Joins both names with a separator that is not a slash, because names may contain slashes.
[[nodiscard]] QString joined(const QString &first, const QString &second);
/// Returns the first of the joined names.
[[nodiscard]] QString firstOf(const QString &names);

/// Returns true for objects that are identified by their content, so that no route edits them.
[[nodiscard]] bool isContentItsName(StepObject object);
/// Returns `role`, `workflow` and so on.
[[nodiscard]] QString nounOf(StepObject object);
/// Returns the name for users, such as `admin` or `shop/prod`.
[[nodiscard]] QString shownName(StepObject object, const QString &name);
/// Returns a title such as `role admin` or `environment shop/prod`.
[[nodiscard]] QString titleOf(StepObject object, const QString &name);
/// Returns a sentence such as `There is no role “admn”. Did you mean “admin”?`
[[nodiscard]] QString noSuch(const QString &noun, const QString &name, const QStringList &known);
/// Returns the title line, followed by one line per change.
[[nodiscard]] QStringList linesOf(const ConfigStep &step);
/// Returns the step for programs: `action`, `kind`, `name`, `before` and `after`.
[[nodiscard]] QJsonObject jsonOf(const ConfigStep &step);

} // namespace sb::cli
