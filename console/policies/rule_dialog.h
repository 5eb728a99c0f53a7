// The one form for a rule: where its policy applies, and what its workflow needs. It also edits a
// workflow alone. rule_dialog.cpp has its fields, and rule_saving.cpp its calls.
#pragma once

#include "console/forms/edit_dialog.h"
#include "console/forms/form_fields.h"
#include "console/policies/channels_editor.h"
#include "console/policies/rule_list.h"

#include <set>

namespace sb::console {

/// The content of the form. Its policy has no workflow while that is a new one.
struct RuleDraft : api::Workflow
{
    api::Policy policy = {};
    /// The answer to the question about a shared workflow. Invalid without one.
    QVariant isForAll = {};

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
    enum class Way { Keep, Create, Replace, Undecided };
    using Done = client::PeopleCallback<void>;

    void addApprovers();
    void addChannels();
    void addSharing();
    void addPolicySettings();
    void addWorkflowChoice();
    void addRequirements();
    void addTimeLimits();
    void addWorkflowState();
    void addSeconds(const QString &key, const QString &label, std::int64_t api::Workflow::*member,
                    const std::set<qint64> &usual, const std::function<QString(qint64)> &textOf,
                    const QString &tip);
    /// Hides the last field while the rule has another workflow than that of the form.
    void onlyIfOwn(bool needsVotes = false);
    void explainEffect();
    void askForChannels();
    void tickUsualChannels();

    [[nodiscard]] bool hasOwnWorkflow(const RuleDraft &draft) const;
    [[nodiscard]] bool changesWorkflow(const RuleDraft &draft) const;
    /// True if both the workflow and the requests that the rule decides change. Between two saves,
    /// a mix of both versions would be live. So the policy switches to a new workflow.
    [[nodiscard]] bool needsOneStep(const RuleDraft &draft) const;
    [[nodiscard]] Way wayOf(const RuleDraft &draft) const;
    [[nodiscard]] api::Policy policyOf(const RuleDraft &draft) const;
    [[nodiscard]] api::Workflow workflowOf(const RuleDraft &draft) const;
    [[nodiscard]] TrialCalls callsOf(const RuleDraft &draft) const;
    void doubt(const RuleDraft &draft, QObject *context,
               const client::PeopleCallback<Doubt<std::any>> &done);

    void setSharers(int count);
    void send() override;
    void fetch(QObject *context, const client::PeopleCallback<Version> &done) override;
    void fetchWorkflow(const client::Versioned<api::Policy> &policy, QObject *context,
                       const client::PeopleCallback<Version> &done);

    void create(const std::any &object, QObject *context, const Done &done) override
    {
        replace(object, {}, context, done);
    }

    void replace(const std::any &object, const QByteArray &policyTag, QObject *context,
                 const Done &done) override;
    void saveWorkflow(const RuleDraft &draft, QObject *context, const Done &done);
    void saveRest(RuleDraft rest, const QByteArray &policyTag, QObject *context, const Done &done);
    /// Says where the saved workflow applies while the policy is not saved.
    [[nodiscard]] QString reachOfWorkflow() const;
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
    /// The other rules that use it.
    int m_sharers = 0;
    /// Stands for a new workflow in a dry run.
    QUuid m_newId = QUuid::createUuid();
    bool m_offersChannels = false;
    QStringList m_usualChannels;
    ChannelsEditor *m_channels = nullptr;
    Banner *m_note;
};

} // namespace sb::console
