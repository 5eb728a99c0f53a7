// Moves a rule to another place in the order.
#include "console/forms/form_fields.h"
#include "console/policies/policy_order.h"
#include "console/policies/rule_list.h"
#include "shared/client/trial_calls.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// The value of the form is the index of the rule that will follow the moved one.
struct RulePlace
{
    QVariant before = {};
};

class MoveRuleDialog final : public FormFields<RulePlace, FormDialog>
{
public:
    MoveRuleDialog(Session &session, NameDirectory &names, const Rules &rules, int from, int before,
                   QWidget *parent)
        : FormFields(tr("Move %1").arg(labelOf(rules.at(static_cast<std::size_t>(from)))),
                     tr("&Move rule"), Enter::Sends, parent),
          m_session(session), m_from(static_cast<std::size_t>(from))
    {
        setObjectName(u"moveRuleDialog"_s);
        Choices places;
        for (const Rule &rule : rules) {
            if (!rule.isPolicy())
                break;
            const int at = static_cast<int>(m_policies.size());
            m_policies.push_back(rule);
            const QString where = whereOf(rule, std::cref(names));
            if (at < from)
                places.emplace_back(tr("Above %1: %2").arg(labelOf(rule), where), at);
            if (at > from)
                places.emplace_back(tr("Below %1: %2").arg(labelOf(rule), where), at + 1);
        }
        choice(u"place"_s, tr("&New place"), &RulePlace::before, always(places),
               {.tip = tr("Of two rules that fit a request, the upper one decides"),
                .placeholder = tr("Choose a place"),
                .whenEmpty = tr("Choose a place.")})
            ->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        tellEffect(always(RuleEffect{
            tr("The first rule that fits decides. If you keep your rules in a file, change the "
               "order there, too. Otherwise the next “sbctl apply” resets it.")}));
        preview(session, [this](const RulePlace &place) {
            TrialCalls calls;
            for (const PriorityChange &change : changesFor(place)) {
                api::Policy moved =
                    *std::ranges::find(m_policies, change.policyId, &api::Policy::id);
                moved.priority = change.priority;
                calls.push_back(client::trial::saving(moved));
            }
            return calls;
        });
        fillFields({before});
    }

private:
    [[nodiscard]] std::vector<PriorityChange> changesFor(const RulePlace &place) const
    {
        return place.before.isValid() ? movedPolicy(m_policies, m_from, place.before.toUInt())
                                      : std::vector<PriorityChange>();
    }

    void send() override
    {
        if (!isValid())
            return;
        QObject *context = call().start();
        apply(changesFor(typed()), context, closing<void>());
    }

    /// Applies the changes one by one, and stops at the first error.
    void apply(std::vector<PriorityChange> changes, QObject *context,
               const client::PeopleCallback<void> &done)
    {
        const PriorityChange next = changes.front();
        changes.erase(changes.begin());
        changingPolicy(m_session, next.policyId, [next](api::Policy &now) {
            now.priority = next.priority;
        })(context, [=, this](client::ApiResult<void> answer) {
            if (!answer || changes.empty())
                return done(std::move(answer));
            apply(changes, context, done);
        });
    }

    Session &m_session;
    std::vector<api::Policy> m_policies;
    std::size_t m_from;
};

} // namespace

QDialog *moveRule(Session &session, NameDirectory &names, const Rules &rules, int from, int before,
                  QWidget *parent)
{
    return new MoveRuleDialog(session, names, rules, from, before, parent);
}

} // namespace sb::console
