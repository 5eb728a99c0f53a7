#include "server/policies/coverage/access_losses.h"

#include "server/identity/roles/access_sentences.h"
#include "server/platform/common/first_few.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/common/selector_keys.h"
#include "server/platform/common/sentence_text.h"
#include "server/policies/coverage/place_search.h"
#include "server/policies/selector_overlap.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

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

bool appliesIn(const PlaceSearch &places, const Scope &scope, const api::Environment &environment)
{
    return !places.boundsOf(scope).isDisjointFrom(boundsOfEnvironment(environment)) &&
           places.isReached(places.areasOf(environment), scope);
}

/// Builds a sentence with the loss's holders as its subject. `verb` must be in the plural form.
/// `rest` follows the verb and may contain placeholders.
QString sentenceOfLoss(const api::AccessLoss &loss, const QString &verb, const QString &rest)
{
    constexpr qsizetype maxNamed = 10;
    QStringList names;
    for (const QString &group : loss.groups)
        names.append(
            (names.isEmpty() ? u"The group %1"_s : u"the group %1"_s).arg(core::quoted(group)));
    for (const QString &user : loss.users)
        names.append(core::quoted(user));
    names = domain::firstFew(names, maxNamed);
    return u"%1 %2%3 %4."_s.arg(names.isEmpty() ? u"At least one user or group"_s
                                                : withDoubledBraces(core::enumeration(names)),
                                verb, names.size() > 1 ? QString() : u"s"_s, rest);
}

class LossFinder
{
public:
    LossFinder(const AccessSnapshot &before, const AccessSnapshot &after, const Caller &caller)
        : m_before(before), m_after(after), m_placesBefore(before), m_placesAfter(after),
          m_namesHolders(maySeePeople(caller))
    {
        for (const NamedHolding &held : after.holdings)
            m_remaining[{held.isGroup, held.holder, held.role}].push_back(&held);
        for (const api::Environment &environment : before.environments) {
            if (!std::ranges::contains(after.environments, environment.id, &api::Environment::id))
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
            loss.text = sentenceOfLoss(loss, std::get<1>(key), std::get<2>(key));
            losses.push_back(loss);
        }
        for (const api::Environment *environment : m_deleted) {
            if (m_before.watchedEnvironments.contains(environment->id))
                losses.push_back(
                    {.text = u"This will also stop monitoring the environment %1."_s.arg(
                         withDoubledBraces(nameOf(*environment)))});
        }
        for (const OwnedMapping &mapping : m_after.mappings) {
            for (const QString &place : placesLostBy(mapping.selector))
                losses.push_back({.text = u"The GitOps mapping for %1 depends on %2."_s.arg(
                                      withDoubledBraces(core::quoted(mapping.application)),
                                      withDoubledBraces(place))});
        }
        return losses;
    }

private:
    void follow(const NamedHolding &was)
    {
        const auto &remaining = m_remaining[{was.isGroup, was.holder, was.role}];
        const auto isSame = [&](const NamedHolding *now) { return hasAllSourcesOf(*now, was); };
        const auto isAsWide = [&](const NamedHolding *now) {
            // Require the same number of keys, because dropping a key doesn't always widen a scope.
            // A scope with fewer keys can cover fewer mounts.
            return now->scope.empty() || now->scope == was.scope ||
                   (now->scope.size() == was.scope.size() && covers(now->scope, was.scope));
        };
        if (std::ranges::none_of(remaining, isAsWide)) {
            addLost(was, scopeText(was.scope));
        } else {
            // Only new requests are affected. Open requests keep their project and environment, so
            // the grant still covers them.
            for (const QString &place : placesLostBy(was.scope))
                addLost(was, u"%1 for new requests in %2"_s.arg(scopeText(was.scope), place));
        }
        if (!remaining.empty())
            addLostPermissions(was);
        if (std::ranges::none_of(remaining, isSame))
            addKept(was, remaining);
    }

    void addLost(const NamedHolding &was, const QString &where)
    {
        add(was, false, u"lose"_s,
            withDoubledBraces(u"the role %1%2"_s.arg(core::quoted(was.role), where)));
    }

    void addLostPermissions(const NamedHolding &was)
    {
        const auto before = m_before.permissions.find(was.role);
        const auto after = m_after.permissions.find(was.role);
        if (before == m_before.permissions.end() || after == m_after.permissions.end())
            return;
        QStringList lost = before->second;
        lost.removeIf([&](const QString &key) { return after->second.contains(key); });
        if (!lost.isEmpty())
            add(was, true, u"no longer receive"_s,
                withDoubledBraces(u"%1 from the role %2"_s.arg(core::alternatives(lost),
                                                               core::quoted(was.role))));
    }

    void addKept(const NamedHolding &was, const std::vector<const NamedHolding *> &remaining)
    {
        std::vector<PlacedGrant> kept;
        for (const NamedHolding *now : remaining) {
            if (mayOverlap(now->scope, was.scope))
                kept.push_back(placed(*now));
        }
        if (!kept.empty())
            add(was, true, u"still hold"_s,
                m_namesHolders ? heldRoleText(kept, true)
                               : u"the role %1 after losing one of its grants"_s.arg(
                                     withDoubledBraces(core::quoted(was.role))));
    }

    [[nodiscard]] PlacedGrant placed(const NamedHolding &held) const
    {
        const QUuid project = QUuid::fromString(scopeValue(held.scope, projectKey));
        PlacedGrant one{.roleName = held.role,
                        .place = grantPlaceText(
                            held.scope, project.isNull() ? QString() : projectName(project))};
        one.grant.fromGroup = !held.isGroup && !held.isByHand;
        one.grant.fromGroups = held.viaGroups;
        one.grant.endsAt = held.endsAt;
        return one;
    }

    void add(const NamedHolding &held, bool isKept, const QString &verb, const QString &rest)
    {
        api::AccessLoss &loss = m_losses[{held.role, verb, rest}];
        loss.role = held.role;
        loss.isKept = isKept;
        if (m_namesHolders)
            (held.isGroup ? loss.groups : loss.users).append(held.holder);
    }

    /// Returns a description of each removed project or environment that the scope applied to.
    const QStringList &placesLostBy(const Scope &scope)
    {
        const auto [known, isNew] = m_places.try_emplace(scope);
        QStringList &places = known->second;
        if (!isNew || !namesOwner(scope))
            return places;
        for (const QUuid &id : std::as_const(m_archived)) {
            const auto hasApplied = [&](const api::Environment &environment) {
                return environment.projectId == id && appliesIn(m_placesBefore, scope, environment);
            };
            if (QUuid::fromString(scopeValue(scope, projectKey)) == id ||
                std::ranges::any_of(m_before.environments, hasApplied))
                places.append(u"the project %1, which is being archived"_s.arg(
                    core::quoted(projectName(id))));
        }
        for (const api::Environment *environment : m_deleted) {
            if (!m_archived.contains(environment->projectId) &&
                appliesIn(m_placesBefore, scope, *environment) &&
                !hasSuccessor(scope, *environment))
                places.append(
                    u"the environment %1, which is being deleted"_s.arg(nameOf(*environment)));
        }
        return places;
    }

    /// Returns whether another environment in the scope takes over all of the deleted one's
    /// targets.
    [[nodiscard]] bool hasSuccessor(const Scope &scope, const api::Environment &deleted) const
    {
        return !deleted.targets.empty() &&
               std::ranges::any_of(m_after.environments, [&](const api::Environment &other) {
                   const auto hasIt = [&](const api::EnvironmentTarget &target) {
                       return std::ranges::contains(other.targets, target);
                   };
                   return std::ranges::all_of(deleted.targets, hasIt) &&
                          appliesIn(m_placesAfter, scope, other);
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
    PlaceSearch m_placesBefore;
    PlaceSearch m_placesAfter;
    bool m_namesHolders;
    /// The grants that remain afterwards, keyed by `isGroup`, holder and role.
    std::map<std::tuple<bool, QString, QString>, std::vector<const NamedHolding *>> m_remaining;
    std::vector<const api::Environment *> m_deleted;
    QList<QUuid> m_archived;
    std::map<Scope, QStringList> m_places;
    /// Keyed by role, verb and the rest of the sentence, so that holders with the same outcome
    /// share one sentence.
    std::map<std::tuple<QString, QString, QString>, api::AccessLoss> m_losses;
};

} // namespace

std::vector<api::AccessLoss> lossesBetween(const AccessSnapshot &before,
                                           const AccessSnapshot &after, const Caller &caller)
{
    return LossFinder(before, after, caller).find();
}

} // namespace sb::domain
