#include "server/policies/coverage/access_losses.h"

#include "server/platform/common/scope_match.h"
#include "server/platform/common/selector_keys.h"
#include "server/policies/coverage/rule_index.h"
#include "server/policies/selector_overlap.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

bool hasAllSourcesOf(const NamedHolding &now, const NamedHolding &was)
{
    return now.scope == was.scope && (now.isByHand || !was.isByHand) &&
           std::ranges::all_of(was.viaGroups,
                               [&](const QString &group) { return now.viaGroups.contains(group); });
}

QString sourcesOfHolding(const NamedHolding &held)
{
    QStringList sources;
    if (held.isByHand)
        sources.append(held.endsAt ? u"a direct grant until %1"_s.arg(
                                         QString::fromLatin1(core::toTextTs(*held.endsAt)))
                                   : u"a direct grant"_s);
    for (const QString &group : held.viaGroups)
        sources.append(u"the group %1"_s.arg(core::quoted(group)));
    return sources.isEmpty() ? QString() : u", through %1"_s.arg(core::enumeration(sources));
}

/// `rest` follows the name of the role.
QString sentenceOfLoss(const api::AccessLoss &loss, const QString &rest)
{
    constexpr qsizetype maxNamed = 10;
    QStringList names;
    for (const QString &group : loss.groups)
        names.append(
            (names.isEmpty() ? u"The group %1"_s : u"the group %1"_s).arg(core::quoted(group)));
    names += loss.users;
    if (const qsizetype more = names.size() - maxNamed; more > 0)
        names = names.first(maxNamed) << u"%1 more"_s.arg(more);
    return u"%1 %2%3 the role %4%5."_s.arg(
        names.isEmpty() ? u"At least one user or group"_s : core::enumeration(names),
        loss.isKept ? u"still hold"_s : u"lose"_s, names.size() > 1 ? QString() : u"s"_s,
        core::quoted(loss.role), rest);
}

class LossFinder
{
public:
    LossFinder(const AccessSnapshot &before, const AccessSnapshot &after, const Caller &caller)
        : m_before(before), m_after(after),
          m_namesHolders(caller.holdsGlobally(model::permissions::userEdit) ||
                         caller.holdsGlobally(model::permissions::auditRead))
    {
        for (const NamedHolding &held : after.holdings)
            m_remaining[{held.isGroup, held.holder, held.role}].push_back(&held);
        for (const api::Environment &environment : before.environments) {
            if (std::ranges::count(after.environments, environment.id, &api::Environment::id) == 0)
                m_deleted.push_back(&environment);
        }
        for (const api::Project &project : before.projects) {
            const auto now = std::ranges::find(after.projects, project.id, &api::Project::id);
            if (project.isActive() && now != after.projects.end() && !now->isActive())
                m_archived.append(project.id);
        }
    }

    std::vector<api::AccessLoss> find()
    {
        for (const NamedHolding &was : m_before.holdings)
            follow(was);
        std::vector<api::AccessLoss> losses;
        for (auto &[key, loss] : m_losses) {
            loss.users.removeDuplicates();
            loss.groups.removeDuplicates();
            loss.text = sentenceOfLoss(loss, std::get<2>(key));
            losses.push_back(loss);
        }
        for (const api::Environment *environment : m_deleted) {
            if (m_before.watchedEnvironments.contains(environment->id))
                losses.push_back({.text = u"The watch of the environment %1 ends with it."_s.arg(
                                      nameOf(*environment))});
        }
        for (const OwnedMapping &mapping : m_after.mappings) {
            for (const QString &place : placesLostBy(mapping.selector))
                losses.push_back({.text = u"The GitOps mapping of %1 depends on %2."_s.arg(
                                      core::quoted(mapping.application), place)});
        }
        return losses;
    }

private:
    void follow(const NamedHolding &was)
    {
        const auto &remaining = m_remaining[{was.isGroup, was.holder, was.role}];
        const auto isSame = [&](const NamedHolding *now) { return hasAllSourcesOf(*now, was); };
        const auto isAsWide = [&](const NamedHolding *now) {
            // A scope with fewer keys can reach fewer mounts.
            return now->scope.empty() || now->scope == was.scope ||
                   (now->scope.size() == was.scope.size() && covers(now->scope, was.scope));
        };
        if (std::ranges::none_of(remaining, isAsWide)) {
            add(was, false, scopeText(was.scope));
        } else {
            for (const QString &place : placesLostBy(was.scope))
                add(was, false, u"%1 in %2"_s.arg(scopeText(was.scope), place));
        }
        if (std::ranges::any_of(remaining, isSame))
            return;
        for (const NamedHolding *now : remaining) {
            if (mayOverlap(now->scope, was.scope))
                add(was, true,
                    m_namesHolders ? QString(scopeText(now->scope) + sourcesOfHolding(*now))
                                   : u" after losing a grant of it"_s);
        }
    }

    void add(const NamedHolding &held, bool isKept, const QString &rest)
    {
        api::AccessLoss &loss = m_losses[{held.role, isKept, rest}];
        loss.role = held.role;
        loss.isKept = isKept;
        if (m_namesHolders)
            (held.isGroup ? loss.groups : loss.users).append(held.holder);
    }

    /// Returns words for each removed project or environment through which the scope has applied.
    const QStringList &placesLostBy(const Scope &scope)
    {
        const auto [known, isNew] = m_places.try_emplace(scope);
        QStringList &places = known->second;
        if (!isNew || !namesOwner(scope))
            return places;
        if (const QUuid id = QUuid::fromString(ruleIn(scope, projectKey)); m_archived.contains(id))
            return places << u"the project %1, which gets archived"_s.arg(
                       core::quoted(projectName(id)));
        for (const api::Environment *environment : m_deleted) {
            if (mayBeFor(scope, *environment) && !hasSuccessor(scope, *environment))
                places.append(
                    u"the environment %1, which gets deleted"_s.arg(nameOf(*environment)));
        }
        return places;
    }

    /// Whether another environment within the scope takes over all targets.
    [[nodiscard]] bool hasSuccessor(const Scope &scope, const api::Environment &deleted) const
    {
        return !deleted.targets.empty() &&
               std::ranges::any_of(m_after.environments, [&](const api::Environment &other) {
                   const auto hasIt = [&](const api::EnvironmentTarget &target) {
                       return std::ranges::count(other.targets, target) > 0;
                   };
                   return std::ranges::all_of(deleted.targets, hasIt) && mayBeFor(scope, other);
               });
    }

    [[nodiscard]] QString projectName(const QUuid &id) const
    {
        const auto project = std::ranges::find(m_after.projects, id, &api::Project::id);
        return project == m_after.projects.end() ? core::toText(id) : project->name;
    }

    [[nodiscard]] QString nameOf(const api::Environment &environment) const
    {
        return core::quoted(u"%1/%2"_s.arg(projectName(environment.projectId), environment.name));
    }

    [[nodiscard]] QString scopeText(const Scope &scope) const
    {
        if (!m_namesHolders)
            return {};
        QStringList rules;
        for (const auto &[key, value] : scope)
            rules.append(key == projectKey
                             ? u"project=%1"_s.arg(projectName(QUuid::fromString(value)))
                             : u"%1=%2"_s.arg(key, value));
        return u" (%1)"_s.arg(rules.isEmpty() ? u"without a scope"_s : rules.join(u", "_s));
    }

    const AccessSnapshot &m_before;
    const AccessSnapshot &m_after;
    bool m_namesHolders;
    /// By `isGroup`, holder and role.
    std::map<std::tuple<bool, QString, QString>, std::vector<const NamedHolding *>> m_remaining;
    std::vector<const api::Environment *> m_deleted;
    QList<QUuid> m_archived;
    std::map<Scope, QStringList> m_places;
    /// By role, `isKept` and the end of the sentence, so that holders with one fate share it.
    std::map<std::tuple<QString, bool, QString>, api::AccessLoss> m_losses;
};

} // namespace

std::vector<api::AccessLoss> lossesBetween(const AccessSnapshot &before,
                                           const AccessSnapshot &after, const Caller &caller)
{
    return LossFinder(before, after, caller).find();
}

} // namespace sb::domain
