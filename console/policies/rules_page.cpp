// The page that lists the rules in evaluation order, below a bar that shows what they cover.
#include "console/policies/policy_simulator.h"
#include "console/policies/protection_preview.h"
#include "console/policies/rule_describer.h"
#include "console/tables/columns.h"
#include "console/tables/row_mover.h"
#include "console/texts/workflow_text.h"
#include "shared/client/dry_run_calls.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

Confirmation ruleSwitching(Session &session, const NameOf &nameOf, const Rule &rule)
{
    api::Policy changed = rule;
    changed.enabled = !rule.enabled;
    const QString name = oneLine(rule.name);
    return withEffect(changed.enabled
                          ? Confirmation{.title = tr("Enable rule “%1”?").arg(name),
                                         .what = policyEffect(changed, rule.workflow, nameOf).text,
                                         .action = tr("E&nable rule"),
                                         .isDanger = false}
                          : Confirmation{.title = tr("Disable rule “%1”?").arg(name),
                                         .what = tr("The next matching rule will apply to its "
                                                    "requests and may require fewer approvals."),
                                         .action = tr("&Disable rule")},
                      session, {client::dry_run::saving(changed)});
}

bool mayUnprotect(const Session &session)
{
    namespace permissions = model::permissions;
    return session.may(permissions::projectEdit) && session.may(permissions::roleEdit) &&
           session.may(permissions::userRoleEdit) && session.may(permissions::workflowEdit);
}

/// Returns the confirmation for removing a protected folder's rule, along with everything that was
/// created for it when the folder was protected.
QDialog *protectionRemoval(Session &session, const Confirmation &question, const QUuid &id,
                           QWidget *parent)
{
    using Response = client::ApiResult<api::Protection>;
    const auto remove = [&session, id](QObject *context,
                                       const client::ResponseCallback<void> &done) {
        session.apis().rules.unprotect({.policyId = id, .weaken = true}, context,
                                       [done](const Response &response) {
                                           if (!response)
                                               return done(client::apiFailure(response));
                                           done({});
                                       });
    };
    const auto tryIt = [&session, id](QObject *context,
                                      const client::ResponseCallback<PreviewResult> &done) {
        session.apis().rules.unprotect(
            {.policyId = id, .dryRun = true}, context, [done](const Response &response) {
                PreviewResult result = protectionPreview(response);
                for (const QString &step : response ? response->steps : QStringList())
                    result.details.append(oneLine(step));
                if (result.lines.isEmpty())
                    result.lines.swap(result.details);
                done(result);
            });
    };
    auto *dialog = new ConfirmDialog(question, remove, parent);
    ChangePreview &preview = dialog->addPreview(session);
    preview.follow(QJsonArray{core::toText(id)}, tryIt);
    preview.hurry();
    return dialog;
}

QDialog *ruleRemoval(Session &session, const Rule &rule, QWidget *parent)
{
    Confirmation question{.title = tr("Remove rule “%1”?").arg(oneLine(rule.name)),
                          .action = tr("&Remove rule"),
                          .name = rule.name};
    if (rule.isProtection && mayUnprotect(session)) {
        question.what = tr("This will also remove the folder's workflow, role and grants, unless "
                           "they have been edited or are in use.");
        return protectionRemoval(session, question, rule.id, parent);
    }
    question.what =
        tr("The next matching rule will apply to its requests and may require fewer approvals. "
           "This rule cannot be restored, but its settings will be kept as a workflow.");
    const auto remove = [&session, id = rule.id](QObject *context,
                                                 client::ResponseCallback<void> done) {
        session.apis().rules.removePolicy(id, context, std::move(done));
    };
    return new ConfirmDialog(
        withEffect(question, session, {client::dry_run::removingPolicy(rule.id)}), remove, parent);
}

Confirmation workflowRemoval(const Rule &rule)
{
    return {.title = tr("Remove workflow “%1”?").arg(oneLine(rule.name)),
            .what = tr(
                "The workflow cannot be restored. Pending requests will keep their current rules."),
            .action = tr("&Remove workflow"),
            .name = rule.name};
}

class RulesPage final : public RecordPage<Rule>
{
public:
    RulesPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent), m_band(new QWidget(this)),
          m_bar(new Bar(tr("Secrets by rule"), Qt::Horizontal, m_band)),
          m_partial(
              makeLabel(TextRole::Muted, tr("Secrets you cannot list are not included."), m_band))
    {
        start(record());
        m_bar->setObjectName(u"coverageBar"_s);
        m_partial->setObjectName(u"partial"_s);
        auto *lines = new QVBoxLayout(m_band);
        lines->setContentsMargins(0, 0, 0, 0);
        lines->addWidget(m_bar);
        lines->addWidget(m_partial);
        addBand(*m_band);
        m_band->parentWidget()->hide();
        if (mayEditPolicies())
            connect(new RowMover(panel().view()), &RowMover::rowMoved, this, &RulesPage::drop);
    }

    void followChange(const ReceivedEvents &events) override
    {
        m_costly.follow(events);
        RecordPage::followChange(events);
    }

    void refreshAll() override
    {
        m_costly.demand();
        RecordPage::refreshAll();
    }

protected:
    /// Given a workflow's ID, returns the row of the first rule that uses it.
    int rowShowing(const QString &id) override
    {
        if (const int row = model().rowOf(id); row >= 0)
            return row;
        const auto user = std::ranges::find(model().rows(), QUuid(id), &Rule::workflowId);
        return user == model().rows().end() ? -1 : model().rowOf(core::toText(user->id));
    }

    void showEvent(QShowEvent *event) override
    {
        m_costly.demand();
        RecordPage::showEvent(event);
    }

    void received() override
    {
        RecordPage::received();
        if (m_costly.isDue() || model().rows() != m_examined)
            examine();
    }

private:
    Record<Rule> record();
    void addPolicyActions(Record<Rule> &record);
    void addWorkflowActions(Record<Rule> &record);

    [[nodiscard]] bool mayEditPolicies() const
    {
        return session().may(model::permissions::policyEdit);
    }

    [[nodiscard]] RuleDescriber describer()
    {
        return {session(), *this, model().rows(), m_insights};
    }

    [[nodiscard]] int policyCount()
    {
        return static_cast<int>(std::ranges::count_if(model().rows(), &Rule::isPolicy));
    }

    /// Fetches the lint findings and coverage.
    void examine()
    {
        using Findings = client::Page<api::LintFinding>;
        m_costly.noteLoad();
        m_examined = model().rows();
        const auto takeFindings = [this](const client::ApiResult<Findings> &response) {
            m_insights.findings = response ? response->items : std::vector<api::LintFinding>();
            m_insights.withoutFindings = response ? QString()
                                                  : tr("Could not check this rule for problems. %1")
                                                        .arg(problemText(response.error()));
            refreshTexts();
        };
        if (mayEditPolicies()) {
            session().apis().rules.lint(m_lint, takeFindings);
        }
        if (!session().may(model::permissions::secretList))
            return;
        session().apis().rules.coverage(m_coverage,
                                        std::bind_front(&RulesPage::takeCoverage, this));
    }

    void takeCoverage(client::ApiResult<api::Coverage> response)
    {
        if (response) {
            m_insights.take(std::move(*response));
            m_bar->setSegments(describer().segments());
            m_partial->setVisible(m_insights.coverage->isPartial);
        } else {
            m_insights.coverage.reset();
            m_insights.withoutCoverage = problemText(response.error());
        }
        m_band->parentWidget()->setVisible(response && !m_insights.coverage->rows.empty());
        refreshTexts();
    }

    void drop(int row, int before)
    {
        before = std::min(before, policyCount());
        if (row < policyCount() && before != row && before != row + 1)
            openDialog(moveRule(session(), names(), model().rows(), row, before, window()),
                       tr("Rule moved."));
    }

    QWidget *m_band;
    Bar *m_bar;
    QLabel *m_partial;
    RuleInsights m_insights{.withoutCoverage =
                                session().may(model::permissions::secretList)
                                    ? tr("Loading…")
                                    : tr("You do not have permission to list secrets.")};
    CostlyLoad m_costly;
    /// The rules that `m_insights` was fetched for.
    Rules m_examined;
    client::CallSlot m_lint{this};
    client::CallSlot m_coverage{this};
};

Record<Rule> RulesPage::record()
{
    const NameOf nameOf = std::cref(names());
    const auto list = [this](const client::PageRequest &, QObject *context,
                             const client::ResponseCallback<client::Page<Rule>> &done) {
        fetchRules(session().apis().rules, context, [done](client::ApiResult<Rules> rules) {
            if (!rules)
                return done(client::apiFailure(rules));
            done(client::Page<Rule>{.items = std::move(*rules)});
        });
    };
    const auto number = [](int value, bool exists) {
        return exists ? QString::number(value) : QString();
    };
    Record<Rule> rules{
        .one = tr("rule"),
        .many = tr("rules"),
        .empty = {.title = tr("No rules"),
                  .detail = tr("Without rules, the server refuses all requests.")},
        // The name comes first, because typing in the list searches the first column.
        .columns =
            {{u"name"_s, tr("Name"), &Rule::name},
             {u"position"_s, tr("Position"),
              [=](const Rule &rule) { return number(rule.position, rule.position > 0); }},
             {u"where"_s, tr("Where"), [=](const Rule &rule) { return whereOf(rule, nameOf); }},
             {u"needs"_s, tr("Needs"), [=](const Rule &rule) { return needsOf(rule, nameOf); }},
             {u"workflow"_s, tr("Workflow"), [](const Rule &rule) { return rule.workflow.name; }},
             {u"priority"_s, tr("Priority"),
              [=](const Rule &rule) { return number(rule.priority, rule.isPolicy()); }},
             {u"state"_s, tr("Status"),
              [](const Rule &rule) {
                  return rule.enabled && rule.workflow.enabled ? tr("Enabled") : tr("Disabled");
              }}},
        .row = [this](const Rule &rule) { return describer().rowOf(rule); },
        .sections = [this](const Rule &rule, ObjectPage &) { return describer().contentOf(rule); },
        .names = {NameDirectory::Kind::Workflows, NameDirectory::Kind::Projects},
        .list = list};
    if (mayEditPolicies())
        addPolicyActions(rules);
    if (session().may(model::permissions::workflowEdit))
        addWorkflowActions(rules);
    return rules;
}

void RulesPage::addPolicyActions(Record<Rule> &record)
{
    const auto form = [this](const Rule &rule, QWidget *parent) {
        return editPolicy(session(), names(), rule, parent);
    };
    const auto saved = always(tr("Rule saved."));
    const auto switching =
        std::bind_front(ruleSwitching, std::ref(session()), NameOf(std::cref(names())));
    const auto turn = [this](const Rule &rule, QObject *context,
                             client::ResponseCallback<void> done) {
        changingPolicy(session(), rule.id, [isOn = !rule.enabled](api::Policy &now) {
            now.enabled = isOn;
        })(context, std::move(done));
    };
    record.creation = {.name = u"newPolicy"_s,
                       .text = tr("&New rule…"),
                       .what = tr("Define who must approve which requests"),
                       .dialog = form,
                       .notice = saved};
    record.actions = {
        {.name = u"testRequest"_s,
         .text = tr("Test a re&quest…"),
         .what = tr("See which rule would apply to a request and who could approve it"),
         .dialog =
             [this](const Rule &, QWidget *parent) {
                 auto *dialog = new PolicySimulator(session(), names(), parent);
                 connect(dialog, &PolicySimulator::decided, this,
                         [this](const QUuid &id) { select(id); });
                 return dialog;
             },
         .placement = ActionPlacement::HeaderLink},
        {.name = u"protectFolder"_s,
         .text = tr("&Protect folder…"),
         .what = tr("Choose who must approve requests in a folder"),
         .dialog = [this](const Rule &,
                          QWidget *parent) { return protectFolder(session(), {}, parent); },
         .notice = always(tr("Folder protected. This applies to new requests.")),
         .placement = ActionPlacement::Header},
        {.name = u"movePolicy"_s,
         .text = tr("Mo&ve…"),
         .what = tr("Change the rule's position in the list. You can also drag it"),
         .dialog =
             [this](const Rule &, QWidget *parent) {
                 return moveRule(session(), names(), model().rows(), currentRow(), -1, parent);
             },
         .notice = always(tr("Rule moved.")),
         .isShown = [this](const Rule &rule) { return rule.isPolicy() && policyCount() > 1; }},
        {.name = u"enablePolicy"_s,
         .text = tr("Ena&ble…"),
         .what = tr("Apply this rule to new requests"),
         .question = switching,
         .call = turn,
         .notice = always(tr("Rule enabled.")),
         .isShown = [](const Rule &rule) { return !rule.enabled; }},
        {.name = u"disablePolicy"_s,
         .text = tr("&Disable…"),
         .what = tr("Skip this rule for new requests until it is enabled again"),
         .question = switching,
         .call = turn,
         .notice = always(tr("Rule disabled.")),
         .isShown = [](const Rule &rule) { return rule.isPolicy() && rule.enabled; }},
        {.name = u"deletePolicy"_s,
         .text = tr("&Remove…"),
         .what = tr("The next matching rule will apply to new requests"),
         .dialog = std::bind_front(ruleRemoval, std::ref(session())),
         .notice = always(tr("Rule removed.")),
         .isShown = [](const Rule &rule) { return rule.isPolicy() && !rule.isSystem; },
         .isDangerous = true},
        {.name = u"editPolicy"_s,
         .text = tr("&Edit rule…"),
         .what = tr("Changes apply to new requests; pending requests keep their rules. Plain keys "
                    "change immediately"),
         .dialog = form,
         .notice = saved,
         .isShown = &Rule::isPolicy,
         .isUsual = true,
         .placement = ActionPlacement::Main}};
}

void RulesPage::addWorkflowActions(Record<Rule> &record)
{
    const RecordAction<Rule> creation{
        .name = u"newWorkflow"_s,
        .text = tr("New &workflow…"),
        .what = tr("Define approvers and time limits that rules can use later"),
        .dialog = [this](const Rule &,
                         QWidget *parent) { return editWorkflow(session(), names(), {}, parent); },
        .notice = always(tr("Workflow created. To use it, select it in a rule.")),
        // Only offer this on the rows at the end of the list, where the new workflow will appear.
        .isShown = [](const Rule &rule) { return rule.selector.empty(); },
        .placement = ActionPlacement::Menu};
    (mayEditPolicies() ? record.actions.emplace_back() : record.creation) = creation;
    record.actions.push_back(
        {.name = u"deleteWorkflow"_s,
         .text = tr("&Remove…"),
         .what = tr("Remove this unused workflow"),
         .question = workflowRemoval,
         .call = callById(session(), &BrokerApis::rules, &client::RuleApi::removeWorkflow),
         .notice = always(tr("Workflow removed.")),
         .isShown =
             [](const Rule &rule) {
                 return rule.kind == Rule::Kind::UnusedWorkflow && !rule.workflow.isSystem;
             },
         .isDangerous = true});
    record.actions.push_back(
        {.name = u"editWorkflow"_s,
         .text = tr("&Edit workflow…"),
         .what = tr("Changes apply to new requests for all rules that use this workflow. Plain "
                    "keys change immediately"),
         .dialog =
             [this](const Rule &rule, QWidget *parent) {
                 return editWorkflow(session(), names(), rule.workflow, parent);
             },
         .notice = always(tr("Workflow saved.")),
         .isShown = [this](const Rule &rule) { return !rule.isPolicy() || !mayEditPolicies(); },
         .isUsual = true,
         .placement = ActionPlacement::Main});
}

} // namespace

PageEntry policiesPage()
{
    return pageOf<RulesPage>({.id = u"policies"_s,
                              .title = tr("In order"),
                              .icon = u"policy"_s,
                              .permission = model::permissions::policyEdit,
                              .otherPermissions = {model::permissions::workflowEdit}});
}

} // namespace sb::console
