// One step of a plan, and how it's shown to users.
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
    /// The object's name. This is the `joined` project and environment name for an environment,
    /// `mappingName` for a mapping, `grantName` for a grant or group role, and `storeName` for a
    /// store.
    QString name = {};
    /// State before the step. Empty for Create.
    QJsonObject before = {};
    /// State after the step. Empty for Delete, even for a project, which is only archived.
    QJsonObject after = {};

    bool operator==(const ConfigStep &) const = default;
};

/// Returns the value as text on one line.
[[nodiscard]] QString compact(const QJsonValue &value);
/// Identifies a mapping by its whole content: application, endpoint and all other members.
[[nodiscard]] QString mappingName(const QJsonObject &mapping);

/// Identifies a store by its type and its name.
[[nodiscard]] QString storeName(const QJsonObject &store);

/// Joins two names with a separator other than a slash, because names may contain slashes.
[[nodiscard]] QString joined(const QString &first, const QString &second);
/// Returns the first of the joined names.
[[nodiscard]] QString firstOf(const QString &names);

/// Returns whether objects of this kind are identified by their content, and so can't be edited
/// through the API.
[[nodiscard]] bool isContentItsName(StepObject object);
/// Returns `role`, `workflow` and so on.
[[nodiscard]] QString nounOf(StepObject object);
/// Returns the name as shown to users, such as `admin` or `shop/prod`.
[[nodiscard]] QString shownName(StepObject object, const QString &name);
/// Returns a title such as `role admin` or `environment shop/prod`.
[[nodiscard]] QString titleOf(StepObject object, const QString &name);
/// Returns a sentence such as `There is no role “admn”. Did you mean “admin”?`
[[nodiscard]] QString noSuch(const QString &noun, const QString &name, const QStringList &known);
/// Returns the title line, followed by one line per change.
[[nodiscard]] QStringList linesOf(const ConfigStep &step);
/// Returns the step as JSON, with `action`, `kind`, `name`, `before` and `after`.
[[nodiscard]] QJsonObject jsonOf(const ConfigStep &step);

} // namespace sb::cli
