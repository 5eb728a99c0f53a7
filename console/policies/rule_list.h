// Policies and workflows as one list of rules, in the order in which they decide.
#pragma once

#include "console/forms/change_preview.h"
#include "console/pages/records.h"
#include "console/texts/rule_sentence.h"
#include "console/texts/workflow_text.h"
#include "shared/api/coverage.h"

#include <QDeadlineTimer>

namespace sb::console {

/// A policy with its workflow. A workflow that stands alone has its own ID, name and source here.
struct Rule : api::Policy
{
    enum class Kind { Policy, DefaultWorkflow, UnusedWorkflow };

    Kind kind = Kind::Policy;
    api::Workflow workflow = {};
    /// Counts from 1. A rule that is never tried has 0.
    int position = 0;

    [[nodiscard]] bool isPolicy() const { return kind == Kind::Policy; }

    bool operator==(const Rule &) const = default;
};

using Rules = std::vector<Rule>;

/// Policies come first, then the default workflow unless a policy stands for it, and then the
/// unused workflows.
void fetchRules(const client::RuleApi &calls, QObject *context,
                const client::ResponseCallback<Rules> &done);

/// Returns `Folder crm/prod/`, or the name of a workflow that applies nowhere.
[[nodiscard]] QString whereOf(const Rule &rule, const NameOf &nameOf);
[[nodiscard]] QString needsOf(const Rule &rule, const NameOf &nameOf);
/// Returns `rule 2`, or the name of a rule without a position.
[[nodiscard]] QString labelOf(const Rule &rule);

/// What protects the secrets of a folder.
enum class RuleCover { OwnRule, DefaultRule, NeedsRule, Refused };

/// Returns the names of the policies that are for all requests.
[[nodiscard]] QSet<QString> policiesForAll(const Rules &rules);
[[nodiscard]] RuleCover coverOf(const api::CoverageRow &folder, const QSet<QString> &forAll);
[[nodiscard]] QString coverText(RuleCover cover);

/// Lint and coverage cost the server much. This says when a page may ask for them again.
class CostlyLoad
{
public:
    /// For the opening of a page, and for F5.
    void demand() { m_rest = {}; }

    /// Only a change of rules ends the rest.
    void follow(const ReceivedEvents &events);

    [[nodiscard]] bool isDue() const { return m_rest.hasExpired(); }

    void noteLoad() { m_rest.setRemainingTime(std::chrono::minutes(5)); }

private:
    QDeadlineTimer m_rest;
};

/// The place that is offered at first is that before the rule at the index `before`.
[[nodiscard]] QDialog *moveRule(Session &session, NameDirectory &names, const Rules &rules,
                                int from, int before, QWidget *parent);
/// The form of the rule, which offers to tell people by e-mail.
[[nodiscard]] QDialog *addChannel(Session &session, NameDirectory &names, const Rule &rule,
                                  QWidget *parent);
/// Saves all calls or none. They may weaken the rules only if `preview` has warned of that.
void saveTogether(Session &session, ChangePreview &preview, const DryRunCalls &calls,
                  const QString &key, QObject *context,
                  const client::ResponseCallback<api::EffectResponse> &done);
/// Returns a call that changes the current version of a policy, because a list may be out of date.
[[nodiscard]] ConfirmDialog::Action changingPolicy(Session &session, const QUuid &id,
                                                   std::function<void(api::Policy &)> change);

} // namespace sb::console
