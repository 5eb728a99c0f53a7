#include "cli/config/config_plan.h"

#include "cli/admin/workflow_roles.h"
#include "cli/config/channel_urls.h"
#include "cli/config/config_grants.h"
#include "shared/core/clock.h"
#include "shared/core/timestamp_text.h"

#include <algorithm>
#include <map>

#include <QSet>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

using ByName = std::map<QString, QJsonObject>;

ByName byName(const std::optional<QJsonArray> &list)
{
    ByName objects;
    for (const QJsonValue &value : list.value_or(QJsonArray()))
        objects.emplace(value.toObject().value("name"_L1).toString(), value.toObject());
    return objects;
}

/// Sorts a list whose order has no meaning, so that two lists can be compared.
QJsonArray sorted(const QJsonArray &list)
{
    std::vector<QJsonValue> values(list.begin(), list.end());
    std::sort(values.begin(), values.end(), [](const QJsonValue &left, const QJsonValue &right) {
        return compact(left) < compact(right);
    });
    QJsonArray ordered;
    for (const QJsonValue &value : values)
        ordered.append(value);
    return ordered;
}

/// Returns the names that exist before or after the plan.
QSet<QString> combinedNames(const std::optional<QJsonArray> &current,
                            const std::optional<QJsonArray> &wanted)
{
    QSet<QString> names;
    for (const auto &list : {current, wanted}) {
        for (const QJsonValue &object : list.value_or(QJsonArray()))
            names.insert(object["name"_L1].toString());
    }
    return names;
}

void sortMember(QJsonObject &object, const QString &name)
{
    object.insert(name, sorted(object.value(name).toArray()));
}

ByName workflowsOf(const std::optional<QJsonArray> &list)
{
    ByName workflows = byName(list);
    for (auto &[name, workflow] : workflows) {
        sortMember(workflow, u"notification_channels"_s);
        sortMember(workflow, u"plain_keys"_s);
    }
    return workflows;
}

ByName mappingsOf(const std::optional<QJsonArray> &list)
{
    ByName mappings;
    for (const QJsonValue &value : list.value_or(QJsonArray()))
        mappings.emplace(mappingName(value.toObject()), value.toObject());
    return mappings;
}

ByName storesOf(const std::optional<QJsonArray> &list)
{
    ByName stores;
    for (const QJsonValue &value : list.value_or(QJsonArray()))
        stores.emplace(storeName(value.toObject()), value.toObject());
    return stores;
}

/// Returns all environments, keyed by their `joined` names and with their targets sorted.
ByName environmentsOf(const ByName &projects)
{
    ByName environments;
    for (const auto &[project, object] : projects) {
        for (const QJsonValue &value : object.value("environments"_L1).toArray()) {
            QJsonObject environment = value.toObject();
            sortMember(environment, u"targets"_s);
            environments.emplace(joined(project, environment.value("name"_L1).toString()),
                                 environment);
        }
    }
    return environments;
}

bool contains(const QJsonObject &environment, const QJsonValue &target)
{
    return environment.value("targets"_L1).toArray().contains(target);
}

/// Returns the objects of one kind as they are after all steps.
ByName objectsAfter(StepObject object, const std::optional<QJsonArray> &list,
                    const std::vector<ConfigStep> &steps)
{
    ByName objects = byName(list);
    for (const ConfigStep &step : steps) {
        if (step.object != object)
            continue;
        if (step.kind == StepKind::Delete)
            objects.erase(step.name);
        else
            objects[step.name] = step.after;
    }
    return objects;
}

/// Returns the titles of the objects whose `member` refers to `used`.
QStringList usersOf(const ByName &objects, StepObject object, QLatin1StringView member,
                    const QString &used, bool ofEnabledAlone)
{
    QStringList users;
    for (const auto &[name, one] : objects) {
        const bool counts = !ofEnabledAlone || one.value("enabled"_L1).toBool();
        if (counts && one.value(member).toString() == used)
            users.append(titleOf(object, name));
    }
    return users;
}

/// Returns the titles of the workflows that refer to the role.
QStringList workflowsWith(const ByName &workflows, const QString &role)
{
    QStringList users;
    for (const auto &[name, workflow] : workflows) {
        if (std::ranges::contains(rolesOf(workflow), role, &RoleReference::role))
            users.append(titleOf(StepObject::Workflow, name));
    }
    return users;
}

/// Returns a fault for each step that the server would reject partway through the plan: deleting or
/// disabling a workflow that policies use, or deleting a role that a workflow or one of the file's
/// grants uses.
std::vector<PlanFault> brokenReferences(const ConfigDocument &current, const ConfigDocument &wanted,
                                        const std::vector<ConfigStep> &steps)
{
    const ByName policies = objectsAfter(StepObject::Policy, current.policies, steps);
    const ByName workflows = objectsAfter(StepObject::Workflow, current.workflows, steps);
    const ByName grants = grantsByName(wanted.grants.value_or(QJsonArray()));
    const ByName groupRoles = grantsByName(wanted.groupRoles.value_or(QJsonArray()));
    std::vector<PlanFault> faults;
    for (const ConfigStep &step : steps) {
        const bool isDeleted = step.kind == StepKind::Delete;
        const bool isDisabled = step.kind == StepKind::Update &&
                                step.before.value("enabled"_L1).toBool() &&
                                !step.after.value("enabled"_L1).toBool();
        QStringList users;
        if (step.object == StepObject::Workflow && (isDeleted || isDisabled))
            users = usersOf(policies, StepObject::Policy, "workflow"_L1, step.name, isDisabled);
        else if (step.object == StepObject::Role && isDeleted)
            users = workflowsWith(workflows, step.name) +
                    usersOf(grants, StepObject::Grant, "role"_L1, step.name, false) +
                    usersOf(groupRoles, StepObject::GroupRole, "role"_L1, step.name, false);
        if (!users.isEmpty())
            faults.push_back({.object = step.object,
                              .name = step.name,
                              .text = u"This cannot be %1 because it is in use: %2."_s.arg(
                                  isDeleted ? u"deleted"_s : u"disabled"_s, users.join(u", "_s))});
    }
    return faults;
}

class Planner
{
public:
    Planner(const ConfigDocument &current, const ConfigDocument &wanted, const PlanRules &rules)
        : m_current(current), m_wanted(wanted), m_rules(rules),
          m_roles(combinedNames(current.roles, wanted.roles)),
          m_projects(combinedNames(current.projects, wanted.projects))
    {}

    ConfigPlan run()
    {
        planRoles();
        planWorkflows();
        planProjects();
        planEnvironments();
        planPolicies();
        planMappings();
        planStores();
        planGrants(StepObject::Grant, m_current.grants, m_wanted.grants);
        planGrants(StepObject::GroupRole, m_current.groupRoles, m_wanted.groupRoles);
        // Add the changes that have to wait until no policy refers to their object anymore.
        m_steps.append_range(m_late);
        planDeletions();
        for (PlanFault &broken : brokenReferences(m_current, m_wanted, m_steps))
            m_faults.push_back(std::move(broken));
        return {.steps = std::move(m_steps), .faults = std::move(m_faults)};
    }

private:
    void fault(StepObject object, const QString &name, const QString &member, const QString &text)
    {
        m_faults.push_back({.object = object, .name = name, .member = member, .text = text});
    }

    /// Reports a fault if `member` differs, because the API can't change it.
    void checkFixed(StepObject object, const QString &name, const QJsonObject &before,
                    const QJsonObject &after, const QString &member)
    {
        if (before.value(member) != after.value(member))
            fault(object, name, u'/' + member,
                  u"“%1” cannot be changed. Its value on the server is %2."_s.arg(
                      member, compact(before.value(member))));
    }

    /// Returns `wanted` with its channel URLs in the same form as those of `current`, so that they
    /// can be compared. `wanted` and `current` are either workflows or watches, located at
    /// `pointer` in the named object.
    QJsonObject withComparableUrls(StepObject object, const QString &name, const QString &pointer,
                                   const QJsonObject &current, QJsonObject wanted)
    {
        // The server doesn't show this caller the full URLs.
        if (hasShortenedUrl(current))
            return withShortenedUrls(wanted);
        // If `current` has no URLs, we can only tell from the caller's permissions whether the
        // server is hiding any. It may be hiding the whole object.
        const bool seesAllUrls =
            object == StepObject::Workflow ? m_rules.seesWorkflowUrls : m_rules.seesWatchUrls;
        if (!seesAllUrls && withShortenedUrls(current) == current)
            return wanted;
        for (const QString &error : restoreUrls(wanted, current))
            fault(object, name, pointer + u"/notification_channels"_s, error);
        return wanted;
    }

    /// Returns the file's environment with the watch that it will have once the plan is applied.
    /// `current` is empty for a new environment.
    QJsonObject withWatchOf(const QString &name, const QJsonObject &current, QJsonObject wanted)
    {
        const QString member = u"watch"_s;
        if (wanted.contains(member))
            wanted.insert(member,
                          completeWatch(withComparableUrls(
                              StepObject::Environment, name, u'/' + member,
                              current.value(member).toObject(), wanted.value(member).toObject())));
        else if (current.contains(member))
            wanted.insert(member, current.value(member));
        return wanted;
    }

    /// Adds a step for each new object in a section, and calls `check` for each changed one to plan
    /// its update.
    template <typename Check>
    void compare(StepObject object, const ByName &before, const ByName &after, Check &&check)
    {
        for (const auto &[name, wanted] : after) {
            const auto there = before.find(name);
            if (there == before.end()) {
                m_steps.push_back({.object = object, .name = name, .after = wanted});
                continue;
            }
            if (there->second == wanted)
                continue;
            check(name, there->second, wanted);
        }
    }

    void update(StepObject object, const QString &name, const QJsonObject &before,
                const QJsonObject &after)
    {
        m_steps.push_back({.kind = StepKind::Update,
                           .object = object,
                           .name = name,
                           .before = before,
                           .after = after});
    }

    void planRoles()
    {
        const auto normal = [](const std::optional<QJsonArray> &list) {
            ByName roles = byName(list);
            for (auto &[name, role] : roles)
                sortMember(role, u"permissions"_s);
            return roles;
        };
        compare(StepObject::Role, normal(m_current.roles), normal(m_wanted.roles),
                [&](const QString &name, const QJsonObject &before, const QJsonObject &after) {
                    update(StepObject::Role, name, before, after);
                });
    }

    static bool isDefault(const QJsonObject &workflow)
    {
        return workflow.value("is_default"_L1).toBool();
    }

    void checkDefaults(const ByName &before, const ByName &after)
    {
        for (const auto &[name, workflow] : after) {
            for (const auto &[other, there] : before) {
                if (isDefault(workflow) && isDefault(there) && !after.contains(other))
                    fault(
                        StepObject::Workflow, name, u"/is_default"_s,
                        u"“%1” is already the default. Add it to the file without this key."_s.arg(
                            other));
            }
            const auto second =
                std::find_if(after.begin(), after.end(), [&, own = name](const auto &one) {
                    return one.first < own && isDefault(one.second);
                });
            if (isDefault(workflow) && second != after.end())
                fault(StepObject::Workflow, name, u"/is_default"_s,
                      u"“%1” is also marked as the default. Only one default is allowed."_s.arg(
                          second->first));
        }
    }

    void planWorkflows()
    {
        const ByName before = workflowsOf(m_current.workflows);
        ByName after = workflowsOf(m_wanted.workflows);
        for (auto &[name, workflow] : after) {
            const auto there = before.find(name);
            workflow =
                withComparableUrls(StepObject::Workflow, name, {},
                                   there == before.end() ? QJsonObject() : there->second, workflow);
            sortMember(workflow, u"notification_channels"_s);
        }
        for (const auto &[name, workflow] : after) {
            for (const auto &[pointer, role] : rolesOf(workflow)) {
                if (!m_roles.contains(role))
                    fault(StepObject::Workflow, name, pointer,
                          noSuch(u"role"_s, role, m_roles.values()));
            }
        }
        checkDefaults(before, after);
        // Only one workflow can be the default, so clear the flag on the current default first.
        for (const auto &[name, wanted] : after) {
            const auto there = before.find(name);
            if (there != before.end() && isDefault(there->second) && !isDefault(wanted))
                planWorkflow(name, there->second, wanted);
        }
        compare(StepObject::Workflow, before, after,
                [&](const QString &name, const QJsonObject &was, const QJsonObject &wanted) {
                    if (!isDefault(was) || isDefault(wanted))
                        planWorkflow(name, was, wanted);
                });
    }

    /// Plans a workflow's update. Disabling is a separate, late step, because the server only
    /// allows it once no enabled policy uses the workflow.
    void planWorkflow(const QString &name, const QJsonObject &before, const QJsonObject &after)
    {
        const bool isSwitchedOff =
            before.value("enabled"_L1).toBool() && !after.value("enabled"_L1).toBool();
        QJsonObject first = after;
        if (isSwitchedOff)
            first.insert(u"enabled"_s, true);
        if (first != before)
            update(StepObject::Workflow, name, before, first);
        if (isSwitchedOff)
            m_late.push_back({.kind = StepKind::Update,
                              .object = StepObject::Workflow,
                              .name = name,
                              .before = first,
                              .after = after});
    }

    void planProjects()
    {
        const auto normal = [](const std::optional<QJsonArray> &list) {
            ByName projects = byName(list);
            for (auto &[name, project] : projects)
                project.remove(u"environments"_s);
            return projects;
        };
        compare(StepObject::Project, normal(m_current.projects), normal(m_wanted.projects),
                [&](const QString &name, const QJsonObject &before, const QJsonObject &after) {
                    checkFixed(StepObject::Project, name, before, after, u"owner_team_id"_s);
                    update(StepObject::Project, name, before, after);
                });
    }

    void planEnvironments()
    {
        m_environments = environmentsOf(byName(m_current.projects));
        const ByName after = environmentsOf(byName(m_wanted.projects));
        for (const auto &[name, wanted] : after)
            checkClaims(name, wanted, after);
        for (const auto &[name, wanted] : after) {
            // Only one environment can claim a location, so the current owner must release it
            // first.
            for (auto &[other, was] : m_environments) {
                if (other != name)
                    planTargetRelease(other, was, wanted, after);
            }
            const auto there = m_environments.find(name);
            if (there == m_environments.end()) {
                m_steps.push_back({.object = StepObject::Environment,
                                   .name = name,
                                   .after = withWatchOf(name, {}, wanted)});
            } else {
                const QJsonObject whole = withWatchOf(name, there->second, wanted);
                planEnvironment(name, there->second, whole);
                there->second = whole;
            }
        }
    }

    /// Plans separate steps for the type, targets and watch, since each has its own route. The type
    /// changes first when the environment becomes production, and after the targets otherwise. That
    /// way, a target that is being added to or removed from production is never under the
    /// non-production type.
    void planEnvironment(const QString &name, const QJsonObject &before, const QJsonObject &after)
    {
        // Refuse to change `prod` to `other`, because `other` is the default and the file may
        // simply lack a type.
        if (before.value("type"_L1) == "prod"_L1 && after.value("type"_L1) == "other"_L1) {
            fault(StepObject::Environment, name, u"/type"_s,
                  u"This is a production environment on the server. Add “type: prod”, or change "
                  u"its type with “sbctl environment set-type”."_s);
            return;
        }
        const QString first = after.value("type"_L1) == "prod"_L1 ? u"type"_s : u"targets"_s;
        QJsonObject reached = before;
        for (const QString &member : {first, u"type"_s, u"targets"_s, u"watch"_s}) {
            const QJsonObject was = reached;
            reached.insert(member, after.value(member));
            if (reached != was)
                update(StepObject::Environment, name, was, reached);
        }
    }

    void checkClaims(const QString &name, const QJsonObject &environment, const ByName &all)
    {
        for (const QJsonValue &target : environment.value("targets"_L1).toArray()) {
            const auto other = std::find_if(all.begin(), all.end(), [&](const auto &one) {
                return one.first < name && contains(one.second, target);
            });
            if (other != all.end())
                fault(StepObject::Environment, name, u"/targets"_s,
                      u"“%1” has the same location: %2."_s.arg(
                          shownName(StepObject::Environment, other->first), compact(target)));
        }
    }

    /// Adds a step that releases the targets of environment `name` that `wanted` claims, and
    /// updates `was` to match.
    void planTargetRelease(const QString &name, QJsonObject &was, const QJsonObject &wanted,
                           const ByName &after)
    {
        QJsonArray kept;
        for (const QJsonValue &target : was.value("targets"_L1).toArray()) {
            if (!contains(wanted, target))
                kept.append(target);
        }
        if (kept == was.value("targets"_L1).toArray())
            return;
        if (!after.contains(name) && !m_rules.prunes) {
            fault(StepObject::Environment, name, {},
                  u"The file assigns this environment's location to another environment. Add “%1” "
                  u"to the file as well."_s.arg(shownName(StepObject::Environment, name)));
            return;
        }
        QJsonObject left = was;
        left.insert(u"targets"_s, kept);
        update(StepObject::Environment, name, was, left);
        was = left;
    }

    void planPolicies()
    {
        const ByName before = byName(m_current.policies);
        const QSet<QString> workflows = combinedNames(m_current.workflows, m_wanted.workflows);
        // The older policy wins a tie, so policies are created in file order.
        for (const QJsonValue &value : m_wanted.policies.value_or(QJsonArray())) {
            const QJsonObject policy = value.toObject();
            const QString name = policy.value("name"_L1).toString();
            const QString workflow = policy.value("workflow"_L1).toString();
            if (!workflows.contains(workflow))
                fault(StepObject::Policy, name, u"/workflow"_s,
                      noSuch(u"workflow"_s, workflow, workflows.values()));
            checkProject(StepObject::Policy, name, policy, u"selector"_s);
            const auto existing = before.find(name);
            if (existing == before.end())
                m_steps.push_back({.object = StepObject::Policy, .name = name, .after = policy});
            else if (existing->second != policy)
                update(StepObject::Policy, name, existing->second, policy);
        }
    }

    void planMappings()
    {
        if (m_wanted.mappings && !m_current.mappings) {
            fault(StepObject::Mapping, {}, {},
                  u"GitOps is disabled on this server. Remove the “gitops_mappings” section."_s);
            return;
        }
        const ByName after = mappingsOf(m_wanted.mappings);
        for (const auto &[name, mapping] : after)
            checkProject(StepObject::Mapping, name, mapping, u"selector"_s);
        compareNames(StepObject::Mapping, mappingsOf(m_current.mappings), after);
    }

    void planStores()
    {
        const ByName before = storesOf(m_current.stores);
        const ByName after = storesOf(m_wanted.stores);
        for (const QJsonValue &store : m_wanted.stores.value_or(QJsonArray())) {
            const QString name = storeName(store.toObject());
            if (after.at(name) != store.toObject())
                fault(StepObject::Store, name, {},
                      u"This store is listed under two names with different settings. Remove one "
                      u"of the entries."_s);
        }
        for (const auto &[name, wanted] : after) {
            const auto there = before.find(name);
            if (there == before.end())
                fault(
                    StepObject::Store, name, {},
                    u"No agent has reported this store. Run “sbctl store list” to see all stores."_s);
            else if (there->second != wanted)
                update(StepObject::Store, name, there->second, wanted);
        }
    }

    void planGrants(StepObject object, const std::optional<QJsonArray> &current,
                    const std::optional<QJsonArray> &wanted)
    {
        if (!wanted || !current)
            return;
        const ByName after = grantsByName(*wanted);
        for (const auto &[name, grant] : after) {
            const QString role = grant.value("role"_L1).toString();
            if (!m_roles.contains(role))
                fault(object, name, {}, noSuch(u"role"_s, role, m_roles.values()));
            checkProject(object, name, grant, u"scope"_s);
        }
        const ByName before = grantsByName(*current);
        for (const auto &[name, grant] : after) {
            const auto there = before.find(name);
            planGrant(object, name, there == before.end() ? QJsonObject() : there->second, grant);
        }
    }

    /// Plans the step for one grant. `before` is empty if the server has no such grant.
    void planGrant(StepObject object, const QString &name, const QJsonObject &before,
                   QJsonObject after)
    {
        const QString until = after.value("until"_L1).toString();
        const QString current = before.value("until"_L1).toString();
        const auto end = core::timestampFromText(until);
        if (end && *end <= core::SystemClock().now()) {
            if (!before.isEmpty())
                m_steps.push_back(
                    {.kind = StepKind::Delete, .object = object, .name = name, .before = before});
        } else if (before.isEmpty()) {
            if (!end)
                after.remove(u"until"_s);
            m_steps.push_back({.object = object, .name = name, .after = after});
        } else if (until.isEmpty() && !current.isEmpty()) {
            // Require `until`. Otherwise, once the grant expires, this file would grant the role
            // again, permanently.
            fault(object, name, {},
                  u"This grant has an expiration on the server. Add “until: %1” to keep it, or "
                  u"“until: never” to remove it."_s.arg(current));
        } else if (current != (end ? until : QString())) {
            update(object, name, before, after);
        }
    }

    /// Like compare(), for objects that are identified by their content. They're never updated,
    /// since a changed object counts as a new one.
    void compareNames(StepObject object, const ByName &before, const ByName &after)
    {
        compare(object, before, after,
                [](const QString &, const QJsonObject &, const QJsonObject &) {});
    }

    /// Reports a fault if the selector or scope in the member `place` refers to an unknown project.
    void checkProject(StepObject object, const QString &name, const QJsonObject &given,
                      const QString &place)
    {
        const QJsonValue project = given.value(place).toObject().value("project"_L1);
        if (project.isString() && !m_projects.contains(project.toString()))
            fault(object, name, u"/%1/project"_s.arg(place),
                  noSuch(u"project"_s, project.toString(), m_projects.values()));
    }

    void planDeletionsOf(StepObject object, const ByName &before, const ByName &after)
    {
        for (const auto &[name, was] : before) {
            const bool isArchived =
                object == StepObject::Project && was.value("status"_L1).toString() == u"archived";
            if (after.contains(name) || isArchived ||
                m_rules.kept.contains(nounOf(object) + u':' + name))
                continue;
            m_steps.push_back(
                {.kind = StepKind::Delete, .object = object, .name = name, .before = was});
        }
    }

    /// Deletes objects before the objects that they refer to.
    void planDeletions()
    {
        if (!m_rules.prunes)
            return;
        if (m_wanted.mappings)
            planDeletionsOf(StepObject::Mapping, mappingsOf(m_current.mappings),
                            mappingsOf(m_wanted.mappings));
        if (m_wanted.policies)
            planDeletionsOf(StepObject::Policy, byName(m_current.policies),
                            byName(m_wanted.policies));
        if (m_wanted.projects) {
            const ByName before = byName(m_current.projects);
            const ByName after = byName(m_wanted.projects);
            planDeletionsOf(StepObject::Environment, m_environments, environmentsOf(after));
            planDeletionsOf(StepObject::Project, before, after);
        }
        if (m_wanted.workflows)
            planDeletionsOf(StepObject::Workflow, byName(m_current.workflows),
                            byName(m_wanted.workflows));
        if (m_wanted.roles)
            planDeletionsOf(StepObject::Role, byName(m_current.roles), byName(m_wanted.roles));
        const ByName roles = objectsAfter(StepObject::Role, m_current.roles, m_steps);
        if (m_wanted.groupRoles && m_current.groupRoles)
            planDeletionsOf(StepObject::GroupRole, withRoleIn(roles, *m_current.groupRoles),
                            grantsByName(*m_wanted.groupRoles));
        if (m_wanted.grants && m_current.grants)
            planGrantDeletions(roles);
    }

    /// Returns the grants whose role is in `roles`. The others need no step, because deleting a
    /// role also removes its grants.
    static ByName withRoleIn(const ByName &roles, const QJsonArray &section)
    {
        ByName grants = grantsByName(section);
        std::erase_if(grants, [&](const auto &one) {
            return !roles.contains(one.second.value("role"_L1).toString());
        });
        return grants;
    }

    void planGrantDeletions(const ByName &roles)
    {
        ByName others;
        ByName own;
        ByName held = withRoleIn(roles, *m_current.grants);
        // Leftover grants are only considered for deletion if no group role changes. If one does,
        // the server cleans them up itself.
        if (!std::ranges::contains(m_steps, StepObject::GroupRole, &ConfigStep::object))
            held.merge(withRoleIn(roles, m_rules.leftoverGrants));
        for (const auto &[name, grant] : held)
            (grant.value("user"_L1).toString() == m_rules.caller ? own : others)
                .emplace(name, grant);
        const ByName after = grantsByName(m_wanted.grants.value_or(QJsonArray()));
        planDeletionsOf(StepObject::Grant, others, after);
        planDeletionsOf(StepObject::Grant, own, after);
    }

    const ConfigDocument &m_current;
    const ConfigDocument &m_wanted;
    const PlanRules &m_rules;
    QSet<QString> m_roles;
    QSet<QString> m_projects;
    std::vector<ConfigStep> m_steps;
    std::vector<ConfigStep> m_late;
    /// State of the environments after the planned steps.
    ByName m_environments;
    std::vector<PlanFault> m_faults;
};

} // namespace

ConfigPlan planOf(const ConfigDocument &current, const ConfigDocument &wanted,
                  const PlanRules &rules)
{
    return Planner(current, wanted, rules).run();
}

} // namespace sb::cli
