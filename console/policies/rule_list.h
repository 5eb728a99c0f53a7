// Presents policies and workflows as one list of rules, in evaluation order.
#pragma once

#include "console/forms/change_preview.h"
#include "console/pages/records.h"
#include "console/texts/rule_sentence.h"
#include "console/texts/workflow_text.h"
#include "shared/api/coverage.h"

#include <QDeadlineTimer>

namespace sb::console {

/// A policy with its workflow. For a standalone workflow, the ID, name and source are the
/// workflow's own.
struct Rule : api::Policy
{
    enum class Kind { Policy, DefaultWorkflow, UnusedWorkflow };

    Kind kind = Kind::Policy;
    api::Workflow workflow = {};
    /// The position in the evaluation order, starting at 1. It's 0 for a rule that is never
    /// evaluated.
    int position = 0;

    [[nodiscard]] bool isPolicy() const { return kind == Kind::Policy; }

    bool operator==(const Rule &) const = default;
};

using Rules = std::vector<Rule>;

/// Fetches all rules. Policies come first, then the default workflow unless a policy already
/// represents it, and then unused workflows.
void fetchRules(const client::RuleApi &calls, QObject *context,
                const client::ResponseCallback<Rules> &done);

/// Returns e.g. `Folder crm/prod/`, or the workflow's name if it doesn't apply anywhere.
[[nodiscard]] QString whereOf(const Rule &rule, const NameOf &nameOf);
[[nodiscard]] QString needsOf(const Rule &rule, const NameOf &nameOf);
/// Returns e.g. `rule 2`, or the rule's name if it has no position.
[[nodiscard]] QString labelOf(const Rule &rule);

/// What protects the secrets of a folder.
enum class RuleCover { OwnRule, DefaultRule, NeedsRule, Refused };

/// Returns the names of the policies that match all requests.
[[nodiscard]] QSet<QString> policiesForAll(const Rules &rules);
[[nodiscard]] RuleCover coverOf(const api::CoverageRow &folder, const QSet<QString> &forAll);
[[nodiscard]] QString coverText(RuleCover cover);

/// Limits how often a page reloads the lint and coverage, which are expensive for the server.
class CostlyLoad
{
public:
    /// Makes a reload due immediately. Call this when the page is opened, or on F5.
    void demand() { m_cooldown = {}; }

    /// Makes a reload due early, but only if the events could affect the rules.
    void follow(const ReceivedEvents &events);

    [[nodiscard]] bool isDue() const { return m_cooldown.hasExpired(); }

    void noteLoad() { m_cooldown.setRemainingTime(std::chrono::minutes(5)); }

private:
    QDeadlineTimer m_cooldown;
};

/// Returns the dialog that moves the rule at index `from`. It initially suggests the position
/// before the rule at index `before`.
[[nodiscard]] QDialog *moveRule(Session &session, NameDirectory &names, const Rules &rules,
                                int from, int before, QWidget *parent);
/// Returns the rule's form, with email notifications preselected if the server offers them.
[[nodiscard]] QDialog *addChannel(Session &session, NameDirectory &names, const Rule &rule,
                                  QWidget *parent);
/// Applies all of the calls or none. They may only weaken the rules if `preview` has warned about
/// it.
void saveTogether(Session &session, ChangePreview &preview, const DryRunCalls &calls,
                  const QString &key, QObject *context,
                  const client::ResponseCallback<api::EffectResponse> &done);
/// Returns a call that changes the current version of a policy, because a list may be out of date.
[[nodiscard]] ConfirmDialog::Action changingPolicy(Session &session, const QUuid &id,
                                                   std::function<void(api::Policy &)> change);

} // namespace sb::console
