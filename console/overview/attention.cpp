#include "console/overview/attention.h"

#include "console/policies/rule_list.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/store_type.h"
#include "shared/api/location.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QLocale>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// A page argument that opens a list with its previous filters cleared.
const QString withoutFilter = u"status="_s;

QString spanSince(core::Timestamp time, core::Timestamp now)
{
    return spanText(std::chrono::seconds(now.seconds() - time.seconds()));
}

/// Returns e.g. `3 requests are waiting for you`. If the list has more pages, the text starts with
/// `More than`.
QString countOfPage(const client::Page<api::AccessRequest> &page, const QString &one,
                    const QString &many)
{
    const QString count = counted(static_cast<int>(page.items.size()), one, many);
    return page.nextCursor.isEmpty() ? count : tr("More than %1").arg(count);
}

QString troubleOfStore(const api::Store &store)
{
    const QString title =
        store.hasHealth(api::StoreHealth::Unchecked) ? tr("Store %1 has not been checked yet")
        : store.hasHealth(api::StoreHealth::Failing) ? tr("Store %1 is not working")
                                                     : tr("Store %1 has no agents online");
    return title.arg(nameInOverview(store));
}

Attention lineOfFinding(const api::LintFinding &finding)
{
    QString title = tr("Rule %1 needs attention");
    if (finding.code == api::LintCode::Shadowed)
        title = tr("Another rule overrides %1");
    else if (finding.code == api::LintCode::NeverMatches)
        title = tr("Rule %1 never applies");
    else if (finding.code == api::LintCode::QuorumTooLarge)
        title = tr("Rule %1 has too few approvers");
    else if (finding.code == api::LintCode::NoEmergencyApprover)
        title = tr("Rule %1 has no emergency approver");
    const bool hasRule = !finding.policyId.isNull();
    return {.name = u"finding"_s,
            .icon = u"down"_s,
            .title = hasRule ? title.arg(u"“%1”"_s.arg(oneLine(finding.policyName)))
                             : tr("There is a gap in your rules"),
            .note = oneLine(finding.summary.isEmpty() ? finding.detail : finding.summary),
            .button = hasRule ? tr("Show rule") : tr("Show rules"),
            .page = u"policies"_s,
            .argument = hasRule ? core::toText(finding.policyId) : QString()};
}

class AttentionList
{
public:
    AttentionList(const OverviewFacts &facts, const api::SignedInUser &user, core::Timestamp now)
        : m_facts(facts), m_user(user), m_now(now)
    {
        addFirstSteps();
        addDatabaseUsers();
        addStores();
        addAgents();
        addFailures();
        addReviews();
        addFolders();
        addFindings();
        addSecrets();
        addLostMails();
        addSilentRules();
        addWaiting();
    }

    std::vector<Attention> lines;

private:
    [[nodiscard]] QString ifAllowed(const QString &permission, const QString &button) const
    {
        return m_user.may(permission) ? button : QString();
    }

    /// Adds the lines in `some`. If there are more than three, all but the first two are replaced
    /// with the summary line `rest`, so that other problems stay visible. The `%1` in its title
    /// becomes the number of replaced lines.
    void addSome(std::vector<Attention> some, Attention rest)
    {
        constexpr std::size_t most = 3;
        if (some.size() > most) {
            rest.title = rest.title.arg(QLocale().toString(qulonglong{some.size() - most + 1}));
            rest.name = some.front().name;
            rest.icon = some.front().icon;
            some.resize(most - 1);
            some.push_back(std::move(rest));
        }
        lines.append_range(some);
    }

    /// Adds the setup steps for a new server. A server counts as new until it has a store and at
    /// least one secret has its own rule.
    void addFirstSteps()
    {
        namespace may = model::permissions;
        const auto sum = coverageSumOf(m_facts);
        if (!m_user.may(may::policyEdit) || !m_facts.stores || !sum ||
            m_facts.coverage->isPartial || (sum->own > 0 && !m_facts.stores->items.empty()))
            return;
        const auto addStep = [this](Attention step, const QString &result) {
            step.tone = result.isEmpty() ? Tone::Info : Tone::Good;
            if (!result.isEmpty()) {
                step.icon = u"done"_s;
                step.note = result;
            }
            lines.push_back(std::move(step));
        };
        const auto working = std::ranges::find_if(m_facts.stores->items, [](const auto &store) {
            return store.hasHealth(api::StoreHealth::Working);
        });
        addStep({.name = u"connectStore"_s,
                 .icon = u"store"_s,
                 .title = tr("Connect a store"),
                 .note = tr("An agent runs next to your store and lists the names of its secrets."),
                 .button = ifAllowed(may::agentMint, tr("Connect store…")),
                 .nextStep = Attention::NextStep::ConnectStore},
                working == m_facts.stores->items.end()
                    ? QString()
                    : u"%1: %2"_s.arg(nameInOverview(*working), oneLine(working->healthText)));
        // An empty store often means a wrong directory or mount, so don't mark the step as done
        // yet.
        if (std::ranges::all_of(m_facts.stores->items,
                                [](const api::Store &store) { return store.secretCount == 0; })) {
            lines.back().tone = Tone::Info;
            lines.back().icon = u"store"_s;
        }
        addStep({.name = u"invitePeople"_s,
                 .icon = u"user"_s,
                 .title = tr("Invite people"),
                 .note = tr("Each colleague will receive a sign-in link."),
                 .button = ifAllowed(may::userEdit, tr("Invite people…")),
                 .nextStep = Attention::NextStep::InvitePeople},
                colleaguesText());
        addStep({.name = u"protectFolder"_s,
                 .icon = u"project"_s,
                 .title = tr("Protect a folder"),
                 .note = tr("Choose who must approve changes and reads in the folder."),
                 .button = tr("Protect folder…"),
                 .nextStep = Attention::NextStep::ProtectFolder},
                {});
    }

    /// Returns the result of the “Invite people” step, or an empty string if there are no
    /// colleagues or invitations yet.
    [[nodiscard]] QString colleaguesText() const
    {
        if (m_facts.invitations && !m_facts.invitations->items.empty()) {
            const auto &last = *std::ranges::max_element(m_facts.invitations->items, {},
                                                         &api::Invitation::createdAt);
            return oneLine(u"%1: %2"_s.arg(last.email, last.statusText));
        }
        const bool hasColleague =
            m_facts.users && std::ranges::any_of(m_facts.users->items, [this](const auto &user) {
                return !user.isService() && user.id != m_user.id;
            });
        return hasColleague ? tr("Your colleagues have accounts.") : QString();
    }

    void addDatabaseUsers()
    {
        if (!m_facts.stores)
            return;
        for (const api::Store &store : m_facts.stores->items) {
            if (!store.databaseUserNote.isEmpty())
                lines.push_back(
                    {.name = u"databaseUsers"_s,
                     .icon = u"error"_s,
                     .title =
                         tr("Database users in %1 were not removed").arg(nameInOverview(store)),
                     .note = oneLine(store.databaseUserNote),
                     .button = tr("Show requests"),
                     .page = u"inbox"_s,
                     .argument = withoutFilter});
        }
    }

    void addStores()
    {
        if (!m_facts.stores)
            return;
        std::vector<Attention> troubled;
        for (const api::Store &store : m_facts.stores->items) {
            if (store.health && !store.hasHealth(api::StoreHealth::Working))
                troubled.push_back({.name = u"store"_s,
                                    .icon = u"store"_s,
                                    .title = troubleOfStore(store),
                                    .note = oneLine(store.healthText),
                                    .button = tr("Show store"),
                                    .page = u"stores"_s,
                                    .argument = core::toText(store.id)});
        }
        addSome(troubled, {.title = tr("%1 more stores have problems"),
                           .note = tr("Requests for these stores may be delayed."),
                           .button = tr("Show stores"),
                           .page = u"stores"_s,
                           .argument = withoutFilter});
    }

    void addAgents()
    {
        if (!m_facts.figures || !m_facts.figures->agents)
            return;
        const api::AgentStats &agents = *m_facts.figures->agents;
        const auto add = [&](int count, const QString &title, const QString &note) {
            if (count > 0)
                lines.push_back({.name = u"agents"_s,
                                 .icon = u"offline"_s,
                                 .title = title,
                                 .note = note,
                                 .button = tr("Show agents"),
                                 .page = u"stores"_s,
                                 .argument = withoutFilter});
        };
        add(agents.stale, counted(agents.stale, tr("agent is offline"), tr("agents are offline")),
            counted(agents.active, tr("agent is online."), tr("agents are online.")));
        add(agents.neverConnected,
            counted(agents.neverConnected, tr("agent has never connected"),
                    tr("agents have never connected")),
            tr("If you have already started an agent, check its log to find out why."));
    }

    void addFailures()
    {
        if (!m_facts.figures)
            return;
        constexpr std::size_t week = 7;
        const std::vector<api::DayStats> &days = m_facts.figures->days;
        int failed = 0;
        for (std::size_t at = days.size() - std::min(week, days.size()); at < days.size(); ++at)
            failed += days[at].failed;
        if (failed > 0)
            lines.push_back({.name = u"failed"_s,
                             .icon = u"error"_s,
                             .title = counted(failed, tr("request failed"), tr("requests failed")),
                             .note = tr("In the last %1 days.").arg(week),
                             .button = tr("Show requests"),
                             .page = u"inbox"_s,
                             .argument = u"status=failed&days=%1"_s.arg(week)});
    }

    void addReviews()
    {
        if (m_facts.reviews && !m_facts.reviews->items.empty())
            lines.push_back(
                {.name = u"reviews"_s,
                 .icon = u"warning"_s,
                 .title = countOfPage(*m_facts.reviews, tr("emergency approval needs review"),
                                      tr("emergency approvals need review")),
                 .note = tr("Someone on call approved without waiting for votes."),
                 .button = tr("Show requests"),
                 .page = u"inbox"_s,
                 .argument = u"status=review"_s});
    }

    void addFolders()
    {
        if (!m_facts.coverage)
            return;
        const bool mayProtect = m_user.may(model::permissions::policyEdit);
        std::vector<Attention> bare;
        for (const api::CoverageRow &row : m_facts.coverage->rows) {
            if (!row.looksLikeProduction)
                continue;
            const QString secrets = counted(row.secrets, tr("secret uses"), tr("secrets use"));
            const QString change = oneLine(row.rules.change.text);
            bare.push_back({.name = u"folder"_s,
                            .icon = u"project"_s,
                            .title = tr("%1 looks like production").arg(oneLine(row.folder)),
                            .note = row.rules.change.policy == row.rules.read.policy
                                        ? tr("%1 the default rule: %2.").arg(secrets, change)
                                        : tr("%1 the default rule for changes or reads. Changes "
                                             "need %2, and reads need %3.")
                                              .arg(secrets, change, oneLine(row.rules.read.text)),
                            .button = mayProtect ? tr("Protect folder…") : tr("Show folders"),
                            .nextStep = mayProtect ? Attention::NextStep::ProtectFolder
                                                   : Attention::NextStep::OpenPage,
                            .page = u"coverage"_s,
                            .argument = mayProtect && !row.secretRefPrefix.isEmpty() ? row.folder
                                                                                     : QString()});
        }
        addSome(bare, {.title = tr("%1 more folders look like production"),
                       .note = tr("Their secrets use the default rule."),
                       .button = tr("Show folders"),
                       .page = u"coverage"_s});
    }

    void addFindings()
    {
        if (!m_facts.findings)
            return;
        std::vector<Attention> found;
        std::ranges::transform(m_facts.findings->items, std::back_inserter(found), lineOfFinding);
        addSome(found, {.title = tr("%1 more problems in your rules"),
                        .note = tr("See each rule for details."),
                        .button = tr("Show rules"),
                        .page = u"policies"_s});
    }

    /// Lists rules that notify nobody. Only production rules are checked, because a server without
    /// email has no channels in any rule and would otherwise list them all.
    /// This is advice and not an alarm: the rule still applies, and requests still reach the inbox.
    void addSilentRules()
    {
        if (!m_facts.policies || !m_facts.workflows)
            return;
        const std::vector<api::Workflow> &workflows = m_facts.workflows->items;
        for (const api::Policy &policy : m_facts.policies->items) {
            const auto type = policy.selector.find(u"environment_type"_s);
            const auto workflow =
                std::ranges::find(workflows, policy.workflowId, &api::Workflow::id);
            if (!policy.enabled || type == policy.selector.end() || type->second != "prod"_L1 ||
                workflow == workflows.end() || !workflow->enabled || workflow->minApprovers == 0 ||
                !workflow->notificationChannels.isEmpty())
                continue;
            lines.push_back({.name = u"silent"_s,
                             .icon = u"info"_s,
                             .tone = Tone::Info,
                             .title = tr("No one is notified about production requests"),
                             .note = tr("Rule “%1” has no channels.").arg(oneLine(policy.name)),
                             .button = tr("Show rule"),
                             .page = u"policies"_s,
                             .argument = core::toText(policy.id)});
        }
    }

    void addSecrets()
    {
        if (!m_facts.secrets)
            return;
        if (const int outside = static_cast<int>(m_facts.secrets->changedOutside); outside > 0)
            lines.push_back(
                {.name = u"outside"_s,
                 .icon = u"patch"_s,
                 .title = counted(outside, tr("secret was changed outside Secret Broker"),
                                  tr("secrets were changed outside Secret Broker")),
                 .note = tr("Someone made a change directly in the store, without a request."),
                 .button = tr("Show secrets"),
                 .page = u"secrets"_s,
                 .argument = u"status=outside"_s});
        const int overdue = static_cast<int>(m_facts.secrets->overdue);
        if (overdue == 0)
            return;
        QStringList notes;
        if (m_facts.mostOverdue && !m_facts.mostOverdue->items.empty()) {
            const api::DiscoveredSecret &first = m_facts.mostOverdue->items.front();
            notes << (first.mayBeDueEarlier.value_or(false)
                          ? tr("Most overdue: %1, by at least %2.")
                          : tr("Most overdue: %1, by %2."))
                         .arg(oneLine(first.shownName()),
                              spanSince(first.dueAt.value_or(m_now), m_now));
        }
        if (const int changing = static_cast<int>(m_facts.secrets->overdueWithChange); changing > 0)
            notes << counted(changing, tr("has a pending change."), tr("have a pending change."));
        lines.push_back(
            {.name = u"overdue"_s,
             .icon = u"clock"_s,
             .title = counted(overdue, tr("secret is overdue"), tr("secrets are overdue")),
             .note = notes.join(u' '),
             .button = tr("Show secrets"),
             .page = u"secrets"_s,
             .argument = u"status=overdue"_s});
    }

    void addLostMails()
    {
        if (!m_facts.invitations)
            return;
        std::vector<Attention> lost;
        Attention line{.name = u"invitation"_s,
                       .icon = u"user"_s,
                       .button = tr("Invite again…"),
                       .nextStep = Attention::NextStep::InvitePeople};
        for (const api::Invitation &each : m_facts.invitations->items) {
            if (each.mailError.isEmpty() && each.status != api::InvitationStatus::Failed)
                continue;
            lost.push_back(line);
            lost.back().title = tr("The invitation to %1 was not sent").arg(oneLine(each.email));
            lost.back().note = oneLine(each.statusText);
        }
        line.title = tr("%1 more invitations were not sent");
        addSome(lost, line);
    }

    /// Adds a line for pending requests. Those waiting for other approvers are only mentioned after
    /// a day.
    void addWaiting()
    {
        if (!m_facts.figures)
            return;
        const api::PendingStats &pending = m_facts.figures->pending;
        const core::Timestamp oldest = pending.oldestAt.value_or(m_now);
        const QString count =
            counted(pending.count, tr("request is pending"), tr("requests are pending"));
        Attention line{.name = u"waiting"_s,
                       .icon = u"inbox"_s,
                       .tone = Tone::Info,
                       .title = counted(pending.count, tr("request is waiting for other approvers"),
                                        tr("requests are waiting for other approvers")),
                       .note = tr("%1 in total. The oldest has been waiting for %2.")
                                   .arg(count, spanSince(oldest, m_now)),
                       .button = tr("Show requests"),
                       .page = u"inbox"_s,
                       .argument = u"status=pending"_s};
        if (m_facts.waiting && !m_facts.waiting->items.empty()) {
            line.title = countOfPage(*m_facts.waiting, tr("request is waiting for you"),
                                     tr("requests are waiting for you"));
            line.button = tr("Open inbox");
            line.argument = u"waiting"_s;
        } else if (m_now.seconds() - oldest.seconds() <= 86'400) {
            return;
        }
        lines.push_back(std::move(line));
    }

    const OverviewFacts &m_facts;
    const api::SignedInUser &m_user;
    core::Timestamp m_now;
};

} // namespace

std::vector<Attention> attentionOf(const OverviewFacts &facts, const api::SignedInUser &user,
                                   core::Timestamp now)
{
    return AttentionList(facts, user, now).lines;
}

std::optional<CoverageSum> coverageSumOf(const OverviewFacts &facts)
{
    if (!facts.coverage || !facts.policies)
        return {};
    QSet<QString> forAll;
    for (const api::Policy &policy : facts.policies->items) {
        if (policy.selector.empty())
            forAll.insert(policy.name);
    }
    CoverageSum sum;
    for (const api::CoverageRow &row : facts.coverage->rows) {
        const RuleCover cover = coverOf(row, forAll);
        (cover == RuleCover::NeedsRule ? sum.likeProduction
         : cover == RuleCover::OwnRule ? sum.own
         : cover == RuleCover::Refused ? sum.refused
                                       : sum.byDefault) += row.secrets;
    }
    return sum;
}

QString nameInOverview(const api::Store &store)
{
    return oneLine(api::isDefaultStore(store.name) ? storeTypeName(store.providerType)
                                                   : store.name);
}

} // namespace sb::console
