// The single form for a rule: where its policy applies, and what its workflow requires. It can also
// edit a workflow on its own. The fields are in rule_dialog.cpp, and the calls are in
// rule_saving.cpp.
#pragma once

#include "console/forms/edit_dialog.h"
#include "console/forms/form_fields.h"
#include "console/policies/approvers_editor.h"
#include "console/policies/channels_editor.h"
#include "console/policies/conditions_editor.h"
#include "console/policies/rule_outcome.h"
#include "console/policies/sharing_choice.h"

#include <set>

namespace sb::console {

/// The form's content. While the workflow is new, `policy` has no workflow ID.
struct RuleDraft : api::Workflow
{
    api::Policy policy = {};

    bool operator==(const RuleDraft &) const = default;
};

class RuleDialog final : public FormFields<RuleDraft, EditDialogBase>
{
public:
    /// Without a `policy`, the form only edits the workflow.
    RuleDialog(Session &session, NameDirectory &names, const std::optional<api::Policy> &policy,
               const api::Workflow &workflow, const QString &title, const QString &sendText,
               QWidget *parent);

    /// Ticks the server's default channels as soon as the form has loaded.
    void offerChannels();

private:
    /// What saving does to the workflow.
    enum class WorkflowAction { Keep, Create, Replace };
    using Done = client::ResponseCallback<void>;

    void addConditions();
    void addApprovers();
    void addChannels();
    void addMore();
    void addPolicySettings();
    void addWorkflowChoice();
    void addRequirements();
    void addTimeLimits();
    void addPlainKeys();
    void addWorkflowState();
    void addSeconds(const QString &key, const QString &label, std::int64_t api::Workflow::*member,
                    const std::set<qint64> &usual, const std::function<QString(qint64)> &textOf,
                    const QString &tip);
    /// Hides the most recently added field while the rule uses a different workflow from the one
    /// that the form edits.
    void onlyIfOwn();
    void addOutcome();
    void showDecision(const std::optional<api::RuleDecision> &decision);
    /// Updates everything that can be derived from the input without calling the server. Returns
    /// the note to show about the rule.
    RuleEffect follow(const RuleDraft &draft);
    void updateFoldSummaries(const RuleDraft &draft);
    void updateSendText();
    void askForChannels();
    void tickUsualChannels();

    [[nodiscard]] bool hasOwnWorkflow(const RuleDraft &draft) const;
    [[nodiscard]] bool changesWorkflow(const RuleDraft &draft) const;
    /// Returns the workflow settings that the rule will have, or nullopt if no workflow has been
    /// chosen yet.
    [[nodiscard]] std::optional<api::Workflow> settingsOf(const RuleDraft &draft) const;
    [[nodiscard]] WorkflowAction workflowActionOf(const RuleDraft &draft) const;
    [[nodiscard]] api::Policy policyOf(const RuleDraft &draft) const;
    [[nodiscard]] api::Workflow workflowOf(const RuleDraft &draft) const;
    [[nodiscard]] DryRunCalls callsOf(const RuleDraft &draft) const;
    void doubt(const RuleDraft &draft, QObject *context,
               const client::ResponseCallback<Doubt<std::any>> &done);
    void reviewWarnings(const api::DryRun &dryRun, QObject *context,
                        const client::ResponseCallback<Doubt<std::any>> &done);
    void warnIfNeverMatches(QObject *context,
                            const client::ResponseCallback<Doubt<std::any>> &done);
    void offerMoveAbove(const api::LintFinding &finding, QObject *context,
                        const client::ResponseCallback<Doubt<std::any>> &done);

    /// Records which other rules share the workflow. Returns true if any of them didn't before.
    bool noteSharers(const Rules &rules);
    void send() override;
    void fetch(QObject *context, const client::ResponseCallback<Version> &done) override;
    void fetchWorkflow(const client::Versioned<api::Policy> &policy, QObject *context,
                       const client::ResponseCallback<Version> &done);

    void create(const std::any &object, QObject *context, const Done &done) override
    {
        replace(object, {}, context, done);
    }

    void replace(const std::any &object, const QByteArray &policyTag, QObject *context,
                 const Done &done) override;
    void saveBoth(const RuleDraft &draft, const QByteArray &policyTag, QObject *context,
                  const Done &done);
    void saveWorkflow(const api::Workflow &workflow, QObject *context, const Done &done);
    void savePolicy(const api::Policy &policy, const QByteArray &tag, QObject *context,
                    const Done &done);

    [[nodiscard]] const client::RuleApi &calls() const { return m_session.apis().rules; }

    Session &m_session;
    NameDirectory &m_names;
    /// nullopt if the form only edits a workflow. A null ID if the policy is new.
    std::optional<QUuid> m_policyId;
    bool m_mayEditWorkflow;
    /// The policy as stored on the server.
    api::Policy m_policy;
    /// The workflow as stored on the server. It has no ID if it doesn't exist yet.
    client::Versioned<api::Workflow> m_workflow;
    /// Set once the user has chosen to move the rule above one that shadows it.
    std::optional<int> m_priority;
    /// Placeholder IDs that refer to the new objects within a series of calls.
    QUuid m_newWorkflowId = QUuid::createUuid();
    QUuid m_newPolicyId = QUuid::createUuid();
    /// The workflow name used in a series of calls that got no response, but may have been saved. A
    /// retry must send the same calls, so that the server replays its response.
    QString m_sentName;
    QString m_sendText;
    bool m_offersChannels = false;
    QStringList m_usualChannels;
    // These parts only exist if the form needs them and the user may edit them.
    ConditionsEditor *m_conditions = nullptr;
    ApproversEditor *m_approvers = nullptr;
    ChannelsEditor *m_channels = nullptr;
    SharingChoice *m_sharing = nullptr;
    Fold *m_reasonFold = nullptr;
    Fold *m_timeFold = nullptr;
    Fold *m_plainFold = nullptr;
    Fold *m_nameFold = nullptr;
    ChangePreview *m_preview = nullptr;
    RuleOutcome *m_outcome;
    Banner *m_note;
    /// Names the rule that takes precedence. Its priority is `m_otherPriority`.
    Banner *m_outranked;
    int m_otherPriority = 0;
};

} // namespace sb::console
