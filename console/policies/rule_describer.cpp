#include "console/policies/rule_describer.h"

#include "console/style/time_text.h"
#include "console/texts/permission_text.h"
#include "console/texts/rule_words.h"
#include "console/texts/workflow_text.h"
#include "shared/client/dry_run_calls.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <map>

#include <QJsonDocument>

namespace sb::console {

using namespace Qt::StringLiterals;
using Approvers = client::Page<api::PolicyApprover>;

namespace {

QString ruleSecretsText(int count)
{
    return counted(count, tr("secret"), tr("secrets"));
}

/// Fills the box with the approvers in `all` who have the role, or with all of them if `role` is
/// empty.
PeopleBox withApprovers(PeopleBox box, const Loaded<Approvers> &all, const QString &role)
{
    constexpr qsizetype most = 6;
    if (!all) {
        box.text = all.text;
        return box;
    }
    QStringList forSome;
    for (const api::PolicyApprover &person : all->items) {
        if (role.isEmpty() || person.groupRoles.contains(role))
            (person.approvesAll ? box.people : forSome).append(oneLine(person.displayName));
    }
    QStringList lines;
    if (box.people.size() > most)
        lines.append(tr("Also: %1").arg(box.people.mid(most).join(u", "_s)));
    if (!forSome.isEmpty())
        lines.append(tr("Only for some requests: %1").arg(forSome.join(u", "_s)));
    box.people = box.people.mid(0, most);
    box.text = box.people.isEmpty() && lines.isEmpty() ? tr("Nobody") : lines.join(u'\n');
    return box;
}

std::vector<Fact> ruleDetails(const Rule &rule, const NameOf &nameOf)
{
    const api::Workflow &workflow = rule.workflow;
    const bool needsReason =
        workflow.requireJustification || !workflow.justificationPattern.isEmpty();
    return {
        {tr("Applies to"), rule.isPolicy() ? boundsText(rule.selector, nameOf) : QString()},
        {tr("Priority"), rule.isPolicy() ? QString::number(rule.priority) : QString()},
        {tr("Workflow"), workflow.name},
        {tr("Reason"), needsReason ? tr("Required") : tr("Optional")},
        {tr("Ticket pattern"), workflow.justificationPattern, true},
        {tr("Hint for requesters"), workflow.justificationHint},
        {tr("Requests expire after"), durationText(workflow.requestTtlSeconds)},
        {tr("Values deleted"),
         tr("%1 after the request, %2 after approval, and no sooner than %3 after an agent starts")
             .arg(durationText(workflow.wrapTtlCreatedSeconds),
                  durationText(workflow.wrapTtlApprovedSeconds),
                  durationText(workflow.wrapTtlClaimedSeconds))},
        {tr("Reveal within"),
         tr("%1 after an agent reads the values").arg(durationText(api::revealTtlOf(workflow)))},
        {tr("Reminder after"),
         workflow.remindAfterSeconds > 0 ? durationText(workflow.remindAfterSeconds) : QString()},
        {tr("Changed"), exactText(std::max(rule.updatedAt, workflow.updatedAt))},
        {tr("Workflow JSON"),
         rule.isPolicy() ? QString::fromUtf8(QJsonDocument(workflow.source).toJson()).trimmed()
                         : QString(),
         true}};
}

Section channelsOf(const api::Workflow &workflow)
{
    Section section{.name = u"channels"_s, .title = tr("Notifications")};
    for (const QString &channel : withHostsOnly(workflow.notificationChannels))
        section.lines.push_back({.lead = labelOfChannelKind(channel.section(u':', 0, 0)),
                                 .leadRole = TextRole::Body,
                                 .text = oneLine(channel.section(u':', 1))});
    if (!section.lines.empty() &&
        std::ranges::all_of(workflow.notificationChannels,
                            [](const QString &each) { return each.startsWith("email:"_L1); }))
        section.text = tr("Emails are only delivered if this server is set up to send them.");
    return section;
}

Section plainKeysSection(const api::Workflow &workflow)
{
    Section section{.name = u"plainKeys"_s, .title = tr("Plain keys")};
    if (workflow.plainKeys.isEmpty())
        return section;
    section.lines.push_back({.title = oneLine(workflow.plainKeys.join(u", "_s))});
    section.text = tr("Where this workflow applies to reads, anyone who can list a secret, and can "
                      "request or approve it, sees these values without approval.");
    return section;
}

} // namespace

void RuleInsights::take(api::Coverage found)
{
    coverage = std::move(found);
    folders.clear();
    for (std::size_t at = 0; at < coverage->rows.size(); ++at) {
        const api::FolderRules &needed = coverage->rows[at].rules;
        for (const api::Requirement &each : {needed.change, needed.read}) {
            std::vector<std::size_t> &own = folders[each.policy];
            if (!each.workflowId.isNull() && (own.empty() || own.back() != at))
                own.push_back(at);
        }
    }
}

Rules::const_iterator RuleDescriber::find(const QUuid &id) const
{
    return std::ranges::find(rules, id, &Rule::id);
}

std::vector<const api::CoverageRow *> RuleDescriber::foldersOf(const Rule &rule) const
{
    std::vector<const api::CoverageRow *> folders;
    if (!insights.coverage || rule.position == 0)
        return folders;
    for (const std::size_t at : insights.folders.value(rule.isPolicy() ? rule.name : QString()))
        folders.push_back(&insights.coverage->rows[at]);
    return folders;
}

std::vector<Chip> RuleDescriber::chipsOf(const Rule &rule) const
{
    std::vector<Chip> chips;
    int others = 0;
    for (const api::LintFinding &finding : insights.findings) {
        const auto stricter = finding.isOtherWeaker && finding.otherPolicyId == rule.id
                                  ? find(finding.policyId)
                                  : rules.end();
        if (stricter != rules.end())
            chips.push_back({tr("weaker than %1").arg(labelOf(*stricter)), Tone::Warning});
        if (finding.policyId == rule.id && !finding.isOtherWeaker)
            ++others;
    }
    if (others > 0)
        chips.push_back({counted(others, tr("warning"), tr("warnings")), Tone::Warning});
    if (!rule.enabled || !rule.workflow.enabled)
        chips.push_back({tr("disabled")});
    if (rule.workflow.isDefault && rule.selector.empty())
        chips.push_back({tr("default")});
    return chips;
}

ListRow RuleDescriber::rowOf(const Rule &rule) const
{
    const bool isUnused = rule.kind == Rule::Kind::UnusedWorkflow;
    int secrets = 0;
    for (const api::CoverageRow *folder : foldersOf(rule))
        secrets += folder->secrets;
    return {.kind = RowKind::ChipsBelow,
            .group = isUnused ? tr("Unused workflows") : tr("The first matching rule applies"),
            .badge = rule.position > 0
                         ? Badge{.number = QString::number(rule.position)}
                         : Badge{.icon = rule.isPolicy() ? u"cancel"_s : u"workflow"_s,
                                 .tone = Tone::Muted},
            .title = whereOf(rule, nameOf()),
            .aside = insights.coverage && rule.position > 0 ? ruleSecretsText(secrets) : QString(),
            .chips = chipsOf(rule),
            .note = needsOf(rule, nameOf())};
}

Action RuleDescriber::moving(const QUuid &id, const QUuid &otherId, bool isAbove) const
{
    // Look up the indexes when the button is clicked, because the list may have changed by then.
    const auto dialog = [=, describer = *this](QWidget *parent) {
        const auto indexOf = [&describer](const QUuid &each) {
            return static_cast<int>(describer.find(each) - describer.rules.begin());
        };
        return moveRule(describer.session, describer.page.names(), describer.rules, indexOf(id),
                        indexOf(otherId) + (isAbove ? 0 : 1), parent);
    };
    return {
        .name = u"moveAsAdvised"_s,
        .text =
            (isAbove ? tr("Move above %1…") : tr("Move below %1…")).arg(labelOf(*find(otherId))),
        .run = page.opening(dialog, tr("Rule moved.")),
        .what = tr("Preview the effect of the new order"),
        .isButton = true};
}

Note RuleDescriber::noteOf(const Rule &rule, const api::LintFinding &finding) const
{
    const auto other = finding.otherPolicyId ? find(*finding.otherPolicyId) : rules.end();
    if (finding.code != api::LintCode::Shadowed || other == rules.end() ||
        finding.summary.isEmpty())
        return {Tone::Warning, withBoldStart(oneLine(finding.summary.isEmpty() ? finding.detail
                                                                               : finding.summary))};
    const QString cause = finding.isOtherWeaker
                              ? tr(" %1 comes first and is less strict.")
                              : tr(" %1 or another earlier rule matches all of its requests.");
    return {Tone::Warning,
            Sentence()
                .add(oneLine(finding.summary), Emphasis::Bold)
                .add(cause.arg(withCapitalStart(labelOf(*other)))),
            moving(rule.id, other->id, true)};
}

Note RuleDescriber::exceptionNote(const api::LintFinding &finding) const
{
    const auto exception = find(finding.otherPolicyId.value_or(QUuid()));
    if (finding.suggestedCondition.empty() || exception == rules.end())
        return {};
    const auto limit = [condition = finding.suggestedCondition](api::Policy &policy) {
        policy.selector.insert(condition.begin(), condition.end());
    };
    api::Policy limited = *exception;
    limit(limited);
    const auto dialog = [limit, limited, describer = *this](QWidget *parent) -> QDialog * {
        const Confirmation question{
            .title = tr("Limit rule “%1” to production?").arg(oneLine(limited.name)),
            .what = tr("This marks the rule as an intended exception and clears the warning. It "
                       "will no longer apply to secrets outside production."),
            .action = tr("&Add condition"),
            .isDanger = false};
        return new ConfirmDialog(
            withEffect(question, describer.session, {client::dry_run::saving(limited)}),
            changingPolicy(describer.session, limited.id, limit), parent);
    };
    return {Tone::Info,
            Sentence()
                .add(tr("Is this intended?"), Emphasis::Bold)
                .add(u' ' + tr("To keep the order and clear the warning, limit %1 to production.")
                                .arg(labelOf(*exception))),
            {.name = u"addSuggestedCondition"_s,
             .text = tr("Add condition…"),
             .run = page.opening(dialog, tr("Condition added.")),
             .what = tr("Keep the rule as an exception for production"),
             .isButton = true}};
}

std::vector<Note> RuleDescriber::notesOf(const Rule &rule) const
{
    std::vector<Note> notes;
    if (!rule.enabled)
        notes.push_back(
            {Tone::Info,
             withBoldStart(tr("This rule is disabled. It does not apply to new requests."))});
    else if (!rule.workflow.enabled)
        notes.push_back(
            {Tone::Info,
             withBoldStart(tr("The workflow is disabled. It does not apply to new requests."))});
    for (const api::LintFinding &finding : insights.findings) {
        const auto stricter = finding.isOtherWeaker && finding.otherPolicyId == rule.id
                                  ? find(finding.policyId)
                                  : rules.end();
        if (finding.policyId == rule.id)
            notes.push_back(noteOf(rule, finding));
        else if (stricter != rules.end())
            notes.push_back({Tone::Warning,
                             withBoldStart(tr("This rule is weaker than %1. Because it comes "
                                              "first, it applies to some production requests.")
                                               .arg(labelOf(*stricter))),
                             moving(rule.id, stricter->id, false)});
        if (finding.policyId == rule.id || stricter != rules.end())
            notes.push_back(exceptionNote(finding));
    }
    if (rule.position == 0)
        return notes;
    if (rule.isPolicy())
        notes.push_back({Tone::Info, insights.withoutFindings});
    if (rule.workflow.minApprovers == 0 || !rule.workflow.notificationChannels.isEmpty())
        return notes;
    Note silent{
        Tone::Info,
        withBoldStart(tr("No one is notified about these requests. The rule has no channels."))};
    const auto dialog = [rule, describer = *this](QWidget *parent) {
        return addChannel(describer.session, describer.page.names(), rule, parent);
    };
    if (session.may(model::permissions::workflowEdit))
        silent.action = {.name = u"addMail"_s,
                         .text = tr("Add email…"),
                         .run = page.opening(dialog, tr("Rule saved.")),
                         .what = tr("Edit this rule"),
                         .isButton = true};
    notes.push_back(std::move(silent));
    return notes;
}

Sentence RuleDescriber::roleLink(Sentence start, const QUuid &role, const QString &name) const
{
    return start.addLink(oneLine(name.isEmpty() ? nameOf()(role) : name),
                         session.may(model::permissions::roleEdit)
                             ? page.linkTo(u"roles"_s, core::toText(role))
                             : Callback());
}

Section RuleDescriber::approversOf(const Rule &rule) const
{
    const api::Workflow &workflow = rule.workflow;
    Section section{
        .name = u"approvers"_s, .title = tr("Approvers"), .text = termsOf(workflow, rule.selector)};
    if (workflow.minApprovers == 0)
        return section;
    // Approvers depend on where a rule applies, so they can only be listed for a policy.
    const auto load = [&](const QString &key, auto method) {
        if (!rule.isPolicy())
            return Loaded<Approvers>();
        if (!session.may(model::permissions::policyEdit))
            return Loaded<Approvers>{.text =
                                         tr("You do not have permission to see who can approve.")};
        return page.load<Approvers>(key, callOf(session, &BrokerApis::rules, method, rule.id));
    };
    const Loaded<Approvers> people = load(u"approvers"_s, &client::RuleApi::approvers);
    const api::ApproverGroups groups = api::groupsOf(workflow);
    for (const api::ApproverGroup &group : groups) {
        const bool hasRole = !group.roleId.isNull();
        const QString role = group.roleName.isEmpty() ? nameOf()(group.roleId) : group.roleName;
        const Sentence count =
            Sentence().add(tr("%1 from ").arg(group.minApprovers), Emphasis::Bold);
        section.boxes.push_back(
            withApprovers({.joint = section.boxes.empty() ? QString() : tr("and"),
                           .title = hasRole ? roleLink(count, group.roleId, role)
                                            : Sentence(count).add(tr("anyone who can approve"))},
                          people, groups.size() > 1 ? role : QString()));
    }
    if (session.may(model::permissions::roleEdit) &&
        std::ranges::any_of(groups,
                            [](const api::ApproverGroup &each) { return !each.roleId.isNull(); }))
        section.aside = tr("Open a role to add people");
    if (workflow.emergencyRoleId)
        section.boxes.push_back(
            withApprovers({.joint = tr("or"),
                           .title = roleLink(Sentence().add(tr("In an emergency "), Emphasis::Bold),
                                             *workflow.emergencyRoleId, {})},
                          load(u"emergency"_s, &client::RuleApi::emergencyApprovers), {}));
    return section;
}

Section RuleDescriber::sharersOf(const Rule &rule) const
{
    Section section{.name = u"sharers"_s};
    for (const Rule &other : rules) {
        if (other.workflowId == rule.workflowId && other.id != rule.id)
            section.lines.push_back(
                {.title = Sentence().addLink(whereOf(other, nameOf()),
                                             page.linkTo(u"policies"_s, core::toText(other.id))),
                 .aside = withCapitalStart(labelOf(other))});
    }
    section.title =
        tr("Also used by %1")
            .arg(counted(static_cast<int>(section.lines.size()), tr("rule"), tr("rules")));
    section.aside = tr("Workflow “%1”").arg(oneLine(rule.workflow.name));
    return section;
}

Section RuleDescriber::placesOf(const Rule &rule) const
{
    Section section{.name = u"folders"_s, .title = tr("Where it applies")};
    if (rule.position == 0)
        return section;
    const QString policy = rule.isPolicy() ? rule.name : QString();
    for (const api::CoverageRow *folder : foldersOf(rule)) {
        const QString only = folder->rules.read.policy != policy     ? tr("changes only")
                             : folder->rules.change.policy != policy ? tr("reads only")
                                                                     : QString();
        section.lines.push_back({.badge = {.icon = u"project"_s},
                                 .lead = oneLine(folder->folder),
                                 .leadRole = TextRole::Body,
                                 .text = Sentence(ruleSecretsText(folder->secrets)).addItem(only)});
    }
    if (!insights.coverage)
        section.text = insights.withoutCoverage;
    else if (insights.coverage->isPartial)
        section.text = tr("Secrets you cannot list are not included.");
    else if (section.lines.empty())
        section.text = tr("This rule does not apply to any known secrets.");
    return section;
}

DetailContent RuleDescriber::contentOf(const Rule &rule) const
{
    const QString needs = needsOf(rule, nameOf());
    const bool isInUse = rule.isPolicy() || rule.position > 0;
    const QString kind = rule.position > 0         ? withCapitalStart(labelOf(rule))
                         : rule.isPolicy()         ? tr("Disabled rule")
                         : rule.workflow.isDefault ? tr("Default workflow")
                                                   : tr("Unused workflow");
    Sentence title = isInUse ? ruleSentence(rule.selector, whereOf(rule, nameOf()), needs)
                             : workflowSentence(needs);
    // Break the line before the approvers. They are the title's second marked range, after the
    // place.
    if (isInUse)
        title.text[title.marks.at(1).from - 1] = u'\n';
    std::vector<Note> notes = notesOf(rule);
    std::erase_if(notes, [](const Note &note) { return note.text.text.isEmpty(); });
    return {.caption = u"%1 · %2"_s.arg(kind, oneLine(rule.name)),
            .title = title,
            .line = oneLine(rule.workflow.description),
            .notes = std::move(notes),
            .sections = {approversOf(rule), placesOf(rule), plainKeysSection(rule.workflow),
                         channelsOf(rule.workflow), sharersOf(rule)},
            .details = ruleDetails(rule, nameOf())};
}

std::vector<Segment> RuleDescriber::segments() const
{
    const QSet<QString> forAll = policiesForAll(rules);
    std::map<RuleCover, int> counts;
    QStringList bare;
    for (const api::CoverageRow &folder : insights.coverage.value().rows) {
        counts[coverOf(folder, forAll)] += folder.secrets;
        if (folder.looksLikeProduction)
            bare.append(folder.folder);
    }
    const auto segment = [&](RuleCover cover, Tone tone, const QString &one, const QString &many) {
        return Segment{.count = counts[cover],
                       .text = counts[cover] == 1 ? one : many,
                       .tone = tone,
                       .open = page.linkTo(u"coverage"_s, u"rule="_s + coverText(cover))};
    };
    const QString place =
        bare.size() == 1 ? oneLine(bare.front()) : tr("%1 folders").arg(bare.size());
    Segment risk = segment(RuleCover::NeedsRule, Tone::Bad,
                           tr("in %1 looks like production but uses the default rule").arg(place),
                           tr("in %1 look like production but use the default rule").arg(place));
    const auto dialog = [describer = *this, first = bare.value(0)](QWidget *parent) {
        return protectFolder(describer.session, first.endsWith(u'/') ? first : QString(), parent);
    };
    if (session.may(model::permissions::policyEdit))
        risk.action = {
            .name = u"protectBare"_s,
            .text = tr("Protect…"),
            .run = page.opening(dialog, tr("Folder protected. This applies to new requests.")),
            .what = tr("Choose who must approve requests in this folder")};
    return {segment(RuleCover::OwnRule, Tone::Info, tr("secret has its own rule"),
                    tr("secrets have their own rule")),
            segment(RuleCover::DefaultRule, Tone::Muted, tr("uses the default rule"),
                    tr("use the default rule")),
            segment(RuleCover::Refused, Tone::Neutral, tr("cannot be requested"),
                    tr("cannot be requested")),
            risk};
}

} // namespace sb::console
