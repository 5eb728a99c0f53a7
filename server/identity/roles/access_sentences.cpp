#include "server/identity/roles/access_sentences.h"

#include "server/platform/common/selector_keys.h"
#include "server/platform/common/sentence_text.h"
#include "shared/api/rule_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QString grantSourceText(const api::HeldRole &grant, bool namesGroups)
{
    if (grant.fromGroups.isEmpty())
        return grant.fromGroup
                   ? u", retained from a former group because they are the last administrator"_s
                   : QString();
    const QString named = (grant.fromGroups.size() == 1 ? u"the group %1"_s : u"the groups %1"_s)
                              .arg(someNamesText(grant.fromGroups));
    return (grant.fromGroup ? u", through %1"_s : u", directly and through %1"_s)
        .arg(namesGroups ? named : u"a group"_s);
}

} // namespace

QString grantPlaceText(const api::Scope &scope, const QString &projectName)
{
    if (scope.empty())
        return u"everywhere"_s;
    const QString where = api::whereText(scope, projectName);
    return u"in %1%2"_s.arg(where.first(1).toLower(), where.sliced(1));
}

QString someNamesText(const QStringList &names, qsizetype most)
{
    QStringList shown;
    for (const QString &name : names.mid(0, most))
        shown.append(core::quoted(name));
    if (names.size() > most)
        shown.append(u"%1 more"_s.arg(names.size() - most));
    return core::enumeration(shown);
}

QString heldRoleText(const std::vector<PlacedGrant> &holdings, bool namesGroups)
{
    QStringList parts;
    for (const PlacedGrant &each : holdings) {
        QString part = withDoubledBraces(each.place + grantSourceText(each.grant, namesGroups));
        if (each.grant.endsAt)
            part += u" until "_s + timePlaceholder(*each.grant.endsAt);
        parts.append(part);
    }
    return u"the role %1 %2"_s.arg(withDoubledBraces(core::quoted(holdings.at(0).roleName)),
                                   parts.join(u", and "_s));
}

QString groupRoleSentence(const QString &group, int knownMembers, const QString &roleName,
                          const QString &place)
{
    return u"Everyone in the group %1 (%2) will have the role %3 %4."_s.arg(
        core::quoted(group), countText(knownMembers, u"known member"_s), core::quoted(roleName),
        place);
}

QString emptyGroupWarning(const QString &group, const QStringList &known)
{
    const auto alike = std::ranges::find_if(
        known, [&](const QString &name) { return name.compare(group, Qt::CaseInsensitive) == 0; });
    return u"The group %1 has no known members. %2"_s.arg(
        core::quoted(group), alike == known.end()
                                 ? u"Check the group name in your identity provider."_s
                                 : u"Did you mean %1?"_s.arg(core::quoted(*alike)));
}

QString grantSummary(const QString &person, const api::Role &role, const PlacedGrant &held)
{
    constexpr qsizetype mostAbilities = 3;
    QStringList keys = role.permissions;
    keys.removeIf([&](const QString &key) {
        return !held.grant.scope.empty() && !model::hasEffectInScope(key);
    });
    const QString power = keys.isEmpty() || keys.size() > mostAbilities
                              ? u"has the role %1"_s.arg(core::quoted(role.name))
                              : u"can %1"_s.arg(core::enumeration(model::abilitiesOf(keys)));
    QString text = withDoubledBraces(u"%1 %2 %3"_s.arg(person, power, held.place));
    if (held.grant.endsAt)
        text += u" until "_s + timePlaceholder(*held.grant.endsAt);
    return text + u'.';
}

QString workflowAbilityText(const RoleInWorkflows &role)
{
    const auto workflows = [](const QStringList &names) {
        constexpr qsizetype most = 3;
        return (names.size() == 1 ? u"the workflow "_s : u"the workflows "_s) +
               someNamesText(names, most);
    };
    QStringList sentences;
    if (!role.inEmergency.isEmpty())
        sentences.append(u"For %1, a person with this role can approve requests alone in an "
                         u"emergency, including their own."_s.arg(workflows(role.inEmergency)));
    if (!role.asApprover.isEmpty())
        sentences.append(u"This role counts toward the approvals for %1%2."_s.arg(
            workflows(role.asApprover),
            role.permissions.contains(model::permissions::secretApprove)
                ? QString()
                : u", but only for people who can approve through another role"_s));
    return sentences.join(u' ');
}

bool staysInFolder(const api::Scope &scope, const api::Scope &folder)
{
    return std::ranges::all_of(folder, [&](const auto &limit) {
        const auto own = scope.find(limit.first);
        return own != scope.end() &&
               (limit.first == refPrefixKey ? own->second.startsWith(limit.second)
                                            : own->second == limit.second);
    });
}

QString validateScopedRole(const api::Role &role, const api::Scope &scope)
{
    QStringList idle = role.permissions;
    idle.removeIf([](const QString &key) {
        // Don't warn about agent.list. The “developer” and “approver” roles include it, but work
        // fine without it.
        return model::hasEffectInScope(key) || key == model::permissions::agentList;
    });
    QStringList sentences;
    if (!scope.empty() && !idle.isEmpty())
        sentences.append(
            u"This grant of %1 does not include %2, which can only be granted without a scope."_s
                .arg(core::quoted(role.name), core::alternatives(idle)));
    if (scope.contains(environmentTypeKey) &&
        role.permissions.contains(model::permissions::projectEdit))
        sentences.append(u"In this scope, project.edit lets users manage due dates and outside "
                         u"changes for secrets, but not projects or environments."_s);
    return sentences.join(u' ');
}

} // namespace sb::domain
