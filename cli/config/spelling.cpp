#include "cli/config/spelling.h"

#include "cli/admin/workflow_roles.h"

#include <map>
#include <utility>
#include <vector>

#include <QStringList>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

class Spelling
{
public:
    Spelling() = default;

    /// Adds the `name` of each object.
    explicit Spelling(const QJsonArray &objects)
    {
        for (const QJsonValue &object : objects)
            add(object["name"_L1].toString());
    }

    void add(const QString &name)
    {
        QStringList &alike = m_names[name.normalized(QString::NormalizationForm_C)];
        if (!alike.contains(name))
            alike.append(name);
    }

    /// Adds the file's names that differ from each other only in how their accents are encoded. A
    /// file that uses both forms means two separate objects.
    void addPairsOf(const Spelling &file)
    {
        for (const auto &[composed, alike] : file.m_names) {
            for (const QString &name : alike.size() > 1 ? alike : QStringList())
                add(name);
        }
    }

    /// Returns the stored name that matches `text`, preferring an exact match over one whose
    /// accents are encoded differently. Returns `text` if there is no match.
    [[nodiscard]] QString of(const QString &text) const
    {
        const auto known = m_names.find(text.normalized(QString::NormalizationForm_C));
        return known == m_names.end() || known->second.contains(text) ? text
                                                                      : known->second.first();
    }

private:
    /// Names by their composed form (Unicode NFC).
    std::map<QString, QStringList> m_names;
};

/// The members of an object that contain a name, each paired with the names of that kind that exist
/// on the server.
using Names = std::vector<std::pair<QLatin1StringView, const Spelling *>>;

QJsonObject respelled(QJsonObject object, const Names &names)
{
    for (const auto &[member, spelling] : names) {
        if (const QJsonValue name = object.value(member); name.isString())
            object.insert(member, spelling->of(name.toString()));
    }
    return object;
}

/// Respells the names in each object of `list`. `inner` is the member that holds a nested object or
/// list of objects, and `innerNames` describes the names in those.
void respell(std::optional<QJsonArray> &list, const Names &names, QLatin1StringView inner = {},
             const Names &innerNames = {})
{
    if (!list)
        return;
    for (QJsonValueRef value : *list) {
        QJsonObject object = respelled(value.toObject(), names);
        const QJsonValue part = object.value(inner);
        if (part.isObject())
            object.insert(inner, respelled(part.toObject(), innerNames));
        if (part.isArray()) {
            QJsonArray parts;
            for (const QJsonValue &one : part.toArray())
                parts.append(respelled(one.toObject(), innerNames));
            object.insert(inner, parts);
        }
        value = object;
    }
}

Spelling spellingOf(const std::optional<QJsonArray> &current,
                    const std::optional<QJsonArray> &wanted)
{
    Spelling spelling(current.value_or(QJsonArray()));
    spelling.addPairsOf(Spelling(wanted.value_or(QJsonArray())));
    return spelling;
}

Spelling environmentsOf(const std::optional<QJsonArray> &projects)
{
    Spelling environments;
    for (const QJsonValue &project : projects.value_or(QJsonArray())) {
        for (const QJsonValue &environment : project["environments"_L1].toArray())
            environments.add(environment["name"_L1].toString());
    }
    return environments;
}

} // namespace

ConfigDocument spelledAsIn(const ConfigDocument &current, ConfigDocument wanted)
{
    const Spelling roles = spellingOf(current.roles, wanted.roles);
    const Spelling workflows = spellingOf(current.workflows, wanted.workflows);
    const Spelling policies = spellingOf(current.policies, wanted.policies);
    const Spelling projects = spellingOf(current.projects, wanted.projects);
    Spelling environments = environmentsOf(current.projects);
    environments.addPairsOf(environmentsOf(wanted.projects));
    const Names place{{"project"_L1, &projects}, {"environment"_L1, &environments}};
    respell(wanted.roles, {{"name"_L1, &roles}});
    respell(wanted.workflows, {{"name"_L1, &workflows}});
    if (wanted.workflows) {
        for (QJsonValueRef workflow : *wanted.workflows)
            workflow = withRolesRenamed(workflow.toObject(),
                                        [&](const QString &name) { return roles.of(name); });
    }
    respell(wanted.policies, {{"name"_L1, &policies}, {"workflow"_L1, &workflows}}, "selector"_L1,
            place);
    respell(wanted.projects, {{"name"_L1, &projects}}, "environments"_L1,
            {{"name"_L1, &environments}});
    respell(wanted.mappings, {}, "selector"_L1, place);
    respell(wanted.grants, {{"role"_L1, &roles}}, "scope"_L1, place);
    respell(wanted.groupRoles, {{"role"_L1, &roles}}, "scope"_L1, place);
    return wanted;
}

} // namespace sb::cli
