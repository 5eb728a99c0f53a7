// The dialog that moves a rule to a different position in the evaluation order.
#include "console/forms/form_fields.h"
#include "console/policies/policy_order.h"
#include "console/policies/rule_list.h"
#include "shared/client/dry_run_calls.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// The form's value: the index of the rule that will come after the moved one.
struct RulePosition
{
    QVariant before = {};
};

Rules onlyPolicies(Rules rules)
{
    std::erase_if(rules, [](const Rule &rule) { return !rule.isPolicy(); });
    return rules;
}

class MoveRuleDialog final : public FormFields<RulePosition, FormDialog>
{
public:
    MoveRuleDialog(Session &session, NameDirectory &names, const Rules &rules, const Rule &moved,
                   int before, QWidget *parent)
        : FormFields(tr("Move rule “%1”").arg(oneLine(moved.name)), tr("&Move rule"), Enter::Sends,
                     parent),
          m_session(session), m_names(names), m_rules(onlyPolicies(rules)), m_id(moved.id)
    {
        setObjectName(u"moveRuleDialog"_s);
        choice(u"place"_s, tr("&New position"), &RulePosition::before,
               [this](const QVariant &) { return positions(); },
               {.hint = tr("Rules higher in the list take precedence. If you keep your rules in a "
                           "file, change the order there too, or “sbctl apply” will reset it."),
                .placeholder = positions().empty() ? tr("No other position available")
                                                   : tr("Choose a position"),
                .whenEmpty = tr("Choose a position.")})
            ->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        m_preview = &preview(
            session, [this](const RulePosition &position) { return callsOf(editsFor(position)); });
        reserveRoom(144);
        fillFields({before});
    }

private:
    using Edits = std::vector<client::Versioned<api::Policy>>;

    [[nodiscard]] std::size_t from() const
    {
        return static_cast<std::size_t>(std::ranges::find(m_rules, m_id, &Rule::id) -
                                        m_rules.begin());
    }

    [[nodiscard]] Choices positions() const
    {
        Choices found;
        const std::size_t own = from();
        for (std::size_t at = 0; own < m_rules.size() && at < m_rules.size(); ++at) {
            const Rule &rule = m_rules[at];
            const QString other = u"%1: %2"_s.arg(labelOf(rule), whereOf(rule, std::cref(m_names)));
            if (at < own)
                found.emplace_back(tr("Above %1").arg(other), static_cast<int>(at));
            // Stop at a rule that matches all requests, because the moved rule would never apply
            // below it.
            if (at != own && rule.position > 0 && rule.selector.empty())
                break;
            if (at > own)
                found.emplace_back(tr("Below %1").arg(other), static_cast<int>(at + 1));
        }
        return found;
    }

    [[nodiscard]] Edits editsFor(const RulePosition &position) const
    {
        Edits edits;
        if (!position.before.isValid())
            return edits;
        const std::vector<api::Policy> policies(m_rules.begin(), m_rules.end());
        for (const PriorityChange &change :
             movedPolicy(policies, from(), position.before.toUInt())) {
            edits.push_back(
                {.value = *std::ranges::find(policies, change.policyId, &api::Policy::id)});
            edits.back().value.priority = change.priority;
        }
        return edits;
    }

    static DryRunCalls callsOf(const Edits &edits)
    {
        DryRunCalls calls;
        for (const auto &edit : edits)
            calls.emplace_back(client::dry_run::saving(edit.value)).ifMatch =
                QString::fromUtf8(edit.entityTag);
        return calls;
    }

    void send() override
    {
        if (!isValid())
            return;
        m_edits = editsFor(typed());
        fetchTag(0);
    }

    /// Fetches the ETag of each policy to edit, because the list doesn't include them. The list is
    /// then reloaded. If it's unchanged, the ETags must belong to the versions that the user saw.
    void fetchTag(std::size_t at)
    {
        const client::RuleApi &calls = m_session.apis().rules;
        if (at == m_edits.size()) {
            QObject *context = call().start();
            return fetchRules(
                calls, context,
                call().ending<Rules>(std::bind_front(&MoveRuleDialog::saveIfSame, this)));
        }
        calls.policy(m_edits[at].value.id, call(), [this, at](const auto &policy) {
            if (!policy)
                return fail(policy.error());
            m_edits[at].entityTag = policy->entityTag;
            fetchTag(at + 1);
        });
    }

    void saveIfSame(const client::ApiResult<Rules> &current)
    {
        if (!current)
            return fail(current.error());
        if (const Rules seen = std::exchange(m_rules, onlyPolicies(*current)); seen != m_rules) {
            fillFields({});
            return showProblem(tr(
                "The rules have changed since you opened this window. Choose the position again."));
        }
        QObject *context = call().start();
        if (m_edits.size() > 1)
            return saveTogether(m_session, *m_preview, callsOf(m_edits), key().text(), context,
                                closing<api::EffectResponse>());
        m_session.apis().rules.replacePolicy(m_edits.front().value, m_edits.front().entityTag,
                                             context, closing<void>());
    }

    Session &m_session;
    NameDirectory &m_names;
    /// The rules as the user last saw them.
    Rules m_rules;
    QUuid m_id;
    Edits m_edits;
    ChangePreview *m_preview = nullptr;
};

} // namespace

QDialog *moveRule(Session &session, NameDirectory &names, const Rules &rules, int from, int before,
                  QWidget *parent)
{
    return new MoveRuleDialog(session, names, rules, rules.at(static_cast<std::size_t>(from)),
                              before, parent);
}

} // namespace sb::console
