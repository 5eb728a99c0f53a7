// The detail pane for a role: who has it, what it allows, and which rules need it.
#include "console/identity/people.h"
#include "console/style/time_text.h"
#include "console/texts/permission_text.h"
#include "shared/api/rule_text.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Role;
using api::UserRole;

namespace {

using HolderPage = client::Page<UserRole>;

bool seesHolders(const Session &session)
{
    namespace may = model::permissions;
    return holdsEverywhere(session, may::userRoleEdit) || holdsEverywhere(session, may::userEdit) ||
           holdsEverywhere(session, may::auditRead);
}

/// Shows a grant's terms, such as its scope and end date, to the right of the holder's name, or
/// below the name if they are long.
void setGrantTerms(CardLine &line, const QString &terms)
{
    constexpr qsizetype longestAside = 24;
    if (terms.size() <= longestAside)
        line.aside = terms;
    else
        line.note = withCapitalStart(terms);
}

CardLine holderLine(Session &session, const UserRole &grant, ObjectPage &page)
{
    const QString address = oneLine(holderAddress(grant, page.names()));
    const QString name = grant.userDisplayName.isEmpty() ? address : oneLine(grant.userDisplayName);
    CardLine line{.name = tr("Member"),
                  .badge = {.person = name},
                  .actions = grantLinks(session, page, grant)};
    line.title.add(name, Emphasis::Bold);
    if (name != address)
        line.title.add(u"  "_s + address, Emphasis::Muted);
    if (grant.userEnabled == false)
        line.status = {tr("Disabled")};
    else if (grant.userKind && *grant.userKind == api::UserKind::Service)
        line.status = {tr("Service account")};
    setGrantTerms(line, u"%1, %2"_s.arg(grantPlace(grant.scope, page.names()), grantTerm(grant)));
    return line;
}

Section holderSection(Session &session, const Role &role, const Loaded<HolderPage> &grants,
                      ObjectPage &page)
{
    Section section{.name = u"holders"_s, .title = tr("Who has this role"), .text = grants.text};
    if (!grants)
        return section;
    if (grants->items.empty()) {
        section.text = tr("No users have this role.");
        return section;
    }
    for (const UserRole &grant : grants->items)
        section.lines.push_back(holderLine(session, grant, page));
    const Callback showAll = page.opening([&session, &page, role](QWidget *parent) {
        return refreshingAfter(showHolders(session, page.names(), role, parent), page);
    });
    section.action = {.name = u"allHolders"_s,
                      .text = tr("Search members…"),
                      .run = showAll,
                      .what = tr("List or export everyone with this role and who granted it")};
    if (!grants->nextCursor.isEmpty())
        section.rest = {{.name = tr("More members"),
                         .text = Sentence().addLink(tr("Show all members…"), showAll)}};
    return section;
}

/// Returns the section that lists the groups with this role. If there are none, it has only a
/// title.
Section groupSection(Session &session, const Role &role, ObjectPage &page)
{
    Section section{.name = u"groups"_s, .title = tr("Groups with this role")};
    if (!holdsEverywhere(session, model::permissions::userEdit) &&
        !holdsEverywhere(session, model::permissions::auditRead)) {
        section.text = tr("You do not have permission to see which groups have this role.");
        return section;
    }
    const auto grants = loadAll<api::GroupRole>(
        page, u"groups"_s, callOf(session, &BrokerApis::groupRoles, &client::GroupRoleApi::list));
    // Show errors, but not “Loading…”. Most roles have no groups, so that text would only flash up
    // and make the sections below jump.
    if (grants.status != 0)
        section.text = grants.text;
    if (!grants)
        return section;
    for (const api::GroupRole &grant : grants->items) {
        if (grant.roleId != role.id)
            continue;
        CardLine line{.name = tr("Group"),
                      .badge = {.icon = u"group"_s, .tone = Tone::Muted},
                      .title = Sentence().add(oneLine(grant.group), Emphasis::Bold),
                      .actions = grantLinks(session, page, grant)};
        setGrantTerms(line, grantPlace(grant.scope, page.names()));
        section.lines.push_back(line);
    }
    if (section.lines.empty())
        return section;
    const Callback showAll = page.opening([&session, &page](QWidget *parent) {
        return showGroupRoles(session, page.names(), parent);
    });
    section.action = {.name = u"allGroupRoles"_s,
                      .text = tr("Show all groups…"),
                      .run = showAll,
                      .what = tr("Search or export the roles of all groups")};
    return section;
}

Section permissionSection(const Role &role)
{
    Section section{.name = u"permissions"_s, .title = tr("What this role allows")};
    std::vector<model::PermissionSubject> subjects = model::permissionSubjects();
    QStringList newer = role.permissions;
    newer.removeIf([](const QString &key) { return model::findPermission(key) != nullptr; });
    if (!newer.isEmpty())
        subjects.push_back({tr("Newer"), newer});
    for (const model::PermissionSubject &subject : subjects) {
        CardLine line{.name = tr("Subject"),
                      .lead = subject.name,
                      .leadRole = TextRole::Strong,
                      .columns = 3};
        for (const QString &key : subject.keys) {
            const bool has = role.permissions.contains(key);
            line.cells.push_back({.check = has ? Cell::Check::Yes : Cell::Check::No,
                                  .text = Sentence().add(permissionLabel(key),
                                                         has ? Emphasis::Bold : Emphasis::Muted),
                                  .tip = permissionTip(key)});
        }
        section.lines.push_back(line);
    }
    section.aside = tr("%1 of %2")
                        .arg(role.permissions.size())
                        .arg(std::ssize(model::permissionCatalogue()) + newer.size());
    return section;
}

/// Adds the approvals that a workflow needs, with this role's part in bold.
void addNeeds(Sentence &sentence, const api::Workflow &workflow, const Role &role,
              const NameDirectory &names)
{
    const api::ApproverGroups groups = api::groupsOf(workflow);
    for (const api::ApproverGroup &group : groups) {
        if (&group != &groups.front())
            sentence.add(&group == &groups.back() ? tr(" and ") : u", "_s);
        const auto known = names.role(group.roleId);
        const api::Workflow part{.minApprovers = group.minApprovers,
                                 .approverRoleId = group.roleId,
                                 .approverRoleName = known ? oneLine(known->name) : tr("a role")};
        sentence.add(api::needsText(part),
                     group.roleId == role.id ? Emphasis::Bold : Emphasis::None);
    }
    sentence.add(u"."_s);
    if (workflow.emergencyRoleId == role.id)
        sentence.add(tr(" In an emergency, "))
            .add(tr("1 approval from %1").arg(oneLine(role.name)), Emphasis::Bold)
            .add(tr(" is enough."));
}

CardLine ruleLine(const api::Policy &policy, const api::Workflow &workflow, const Role &role,
                  const NameDirectory &names, const Callback &open)
{
    CardLine line{.name = tr("Rule"), .badge = {.icon = u"policy"_s}};
    const QString where = oneLine(policy.whereText);
    // If the selector has a request type, `where` is plural, as in `Reads in …`, so it takes
    // “need”.
    if (policy.selector.contains(u"type"_s))
        line.title.addLink(where, open).add(tr(" need "));
    else if (policy.selector.empty())
        line.title.addLink(where, open).add(tr(" needs "));
    else
        line.title.add(tr("A request in ")).addLink(withSmallStart(where), open).add(tr(" needs "));
    addNeeds(line.title, workflow, role, names);
    if (!policy.enabled)
        line.status = {tr("Disabled")};
    return line;
}

Section ruleSection(Session &session, const Role &role, ObjectPage &page)
{
    using client::RuleApi;
    const auto workflows = loadAll<api::Workflow>(
        page, u"workflows"_s, callOf(session, &BrokerApis::rules, &RuleApi::workflows));
    const auto policies = loadAll<api::Policy>(
        page, u"policies"_s, callOf(session, &BrokerApis::rules, &RuleApi::policies));
    Section section{.name = u"rules"_s,
                    .title = tr("Rules that require this role"),
                    .text = workflows ? policies.text : workflows.text};
    if (!workflows || !policies)
        return section;
    const NameDirectory &names = page.names();
    const bool mayOpen = session.may(model::permissions::policyEdit);
    for (const api::Policy &policy : policies->items) {
        const auto workflow =
            std::ranges::find(workflows->items, policy.workflowId, &api::Workflow::id);
        if (workflow != workflows->items.end() && namesRole(*workflow, role.id))
            section.lines.push_back(ruleLine(
                policy, *workflow, role, names,
                mayOpen ? page.linkTo(u"policies"_s, core::toText(policy.id)) : Callback()));
    }
    // Also list workflows that no policy uses, because they too prevent the role from being
    // removed.
    for (const api::Workflow &workflow : workflows->items) {
        if (!namesRole(workflow, role.id) ||
            std::ranges::contains(policies->items, workflow.id, &api::Policy::workflowId))
            continue;
        CardLine line{.name = tr("Workflow"),
                      .badge = {.icon = u"workflow"_s},
                      .title = tr("Workflow “%1” needs ").arg(oneLine(workflow.name))};
        addNeeds(line.title, workflow, role, names);
        section.lines.push_back(line);
    }
    if (section.lines.empty())
        section.text = role.permissions.contains(model::permissions::secretApprove)
                           ? tr("No rules require this role. Its members can approve requests "
                                "under rules that accept any approver.")
                           : tr("No rules require this role.");
    return section;
}

/// Summarises what the role allows. It only says e.g. “3 people can …” if every holder is a person
/// with an unscoped grant.
QString roleSummary(const Role &role, const Loaded<HolderPage> &grants)
{
    const QString abilities = abilitiesText(role.permissions);
    const int count = role.holderCount.value_or(0);
    const auto isPlain = [](const UserRole &grant) {
        return grant.scope.empty() && grant.userKind && *grant.userKind == api::UserKind::Person;
    };
    if (abilities.isEmpty())
        return role.isEmergencyRole ? QString() : tr("This role has no permissions.");
    if (count > 0 && grants && grants->nextCursor.isEmpty() &&
        std::ranges::all_of(grants->items, isPlain))
        return tr("%1 can %2.").arg(counted(count, tr("person"), tr("people")), abilities);
    return tr("People with this role can %1.").arg(abilities);
}

} // namespace

bool namesRole(const api::Workflow &workflow, const QUuid &roleId)
{
    return workflow.emergencyRoleId == roleId ||
           std::ranges::contains(api::groupsOf(workflow), roleId, &api::ApproverGroup::roleId);
}

DetailContent roleContent(Session &session, const Role &role, ObjectPage &page)
{
    constexpr int holdersAtFirst = 8;
    Loaded<HolderPage> grants{.text = tr("You do not have permission to see who has this role.")};
    if (seesHolders(session))
        grants = page.load<HolderPage>(u"holders"_s, [&](QObject *context, const auto &done) {
            fetchHolders(session, role.id, holdersAtFirst, context, done);
        });
    return {
        .title = oneLine(role.name),
        .line = Sentence(withoutFullStop(role.description)).addItem(roleSummary(role, grants)),
        .notes = {{Tone::Warning, role.isEmergencyRole ? oneLine(role.workflowText) : QString()}},
        .sections = {holderSection(session, role, grants, page), groupSection(session, role, page),
                     permissionSection(role), ruleSection(session, role, page)},
        .details = {{tr("Permissions"), role.permissions.join(u", "_s), true},
                    {tr("Type"), role.isSystem ? tr("built-in (cannot be removed)") : tr("custom")},
                    {tr("Last updated"), exactText(role.updatedAt)}}};
}

} // namespace sb::console
