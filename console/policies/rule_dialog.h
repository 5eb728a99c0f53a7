// The one form for a rule: where its policy applies, and what its workflow needs. It also edits a
// workflow alone. rule_dialog.cpp has its fields, and rule_saving.cpp its calls.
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

/// The content of the form. Its policy has no workflow while that is a new one.
struct RuleDraft : api::Workflow
{
    api::Policy policy = {};

    bool operator==(const RuleDraft &) const = default;
};

class RuleDialog final : public FormFields<RuleDraft, EditDialogBase>
{
public:
    /// Without a `policy`, the form is that of the workflow alone.
    RuleDialog(Session &session, NameDirectory &names, const std::optional<api::Policy> &policy,
               const api::Workflow &workflow, const QString &title, const QString &sendText,
               QWidget *parent);

    /// Ticks the usual channels of the server as soon as the form has its content.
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
    void addWorkflowState();
    void addSeconds(const QString &key, const QString &label, std::int64_t api::Workflow::*member,
                    const std::set<qint64> &usual, const std::function<QString(qint64)> &textOf,
                    const QString &tip);
    /// Hides the last field while the rule has another workflow than that of the form.
    void onlyIfOwn();
    void addOutcome();
    void showDecision(const std::optional<api::RuleDecision> &decision);
    /// Shows all that follows from the input without a call. Returns the note about it.
    RuleEffect follow(const RuleDraft &draft);
    void sumUp(const RuleDraft &draft);
    void updateSendText();
    void askForChannels();
    void tickUsualChannels();

    [[nodiscard]] bool hasOwnWorkflow(const RuleDraft &draft) const;
    [[nodiscard]] bool changesWorkflow(const RuleDraft &draft) const;
    /// Returns the settings that the rule will have. nullopt until a workflow is chosen.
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

    /// Returns true if a rule shares the workflow that did not before.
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
    /// nullopt: the form has only a workflow. Null: the policy is new.
    std::optional<QUuid> m_policyId;
    bool m_mayEditWorkflow;
    /// As the server has it.
    api::Policy m_policy;
    /// As the server has it. Without an ID, it does not exist yet.
    client::Versioned<api::Workflow> m_workflow;
    /// Set once the user has chosen to put the rule above one that hides it.
    std::optional<int> m_priority;
    /// Stand for the new objects in a series of calls.
    QUuid m_newWorkflowId = QUuid::createUuid();
    QUuid m_newPolicyId = QUuid::createUuid();
    /// Name of the workflow in a series that may be saved, although no response has said so. The
    /// next attempt must be the same, so that the server repeats its response.
    QString m_sentName;
    QString m_sendText;
    bool m_offersChannels = false;
    QStringList m_usualChannels;
    // A form has only the parts that it needs and that the user may edit.
    ConditionsEditor *m_conditions = nullptr;
    ApproversEditor *m_approvers = nullptr;
    ChannelsEditor *m_channels = nullptr;
    SharingChoice *m_sharing = nullptr;
    Fold *m_reasonFold = nullptr;
    Fold *m_timeFold = nullptr;
    Fold *m_nameFold = nullptr;
    ChangePreview *m_preview = nullptr;
    RuleOutcome *m_outcome;
    Banner *m_note;
    /// Names the rule that comes first, whose priority is `m_otherPriority`.
    Banner *m_outranked;
    int m_otherPriority = 0;
};

} // namespace sb::console
