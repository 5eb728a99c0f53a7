#include "cli/config/config_review.h"

#include "cli/admin/workflow_roles.h"
#include "cli/config/config_dry_run.h"
#include "cli/config/policy_order.h"
#include "shared/contract/routes.h"
#include "shared/core/nearest_word.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>
#include <set>

#include <QSet>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::LintFinding;

namespace {

/// Converts a JSON pointer from the server to one into the file, which uses names instead of IDs.
QString pointerInFile(QString pointer)
{
    static const QString id = u"_id"_s;
    if (pointer.endsWith(id))
        pointer.chop(id.size());
    return pointer;
}

/// Returns the last key in a JSON pointer, skipping array indexes.
QString keyIn(const QString &pointer)
{
    const QStringList parts = pointer.split(u'/');
    const auto key = std::find_if(parts.rbegin(), parts.rend(), [](const QString &part) {
        return !part.isEmpty() && !part.front().isDigit();
    });
    return key == parts.rend() ? QString() : *key;
}

class Reviewer
{
public:
    Reviewer(Session &session, const ConfigState &state, const ConfigSource &source,
             const ConfigPlan &plan)
        : m_session(session), m_state(state), m_source(source), m_plan(plan)
    {}

    Review run()
    {
        for (const PlanFault &fault : m_plan.faults)
            addError(fault.object, fault.name, fault.member, fault.text);
        checkNames();
        const std::set<int> outOfOrder =
            prioritiesOutOfOrder(m_state.document(), m_source.document());
        if (!m_plan.steps.empty() || !outOfOrder.empty()) {
            const auto dryRun = trySteps(m_session, m_state, m_plan.steps, !outOfOrder.empty());
            m_review.checkedSteps = dryRun.steps;
            for (const StepResponse &each : dryRun.responses)
                addResponse(each, dryRun);
            addEmergencyWarnings(dryRun);
            if (dryRun.effect && m_review.errors.empty()) {
                addPathMistakes(dryRun.effect->paths);
                if (dryRun.steps == m_plan.steps.size() && !m_review.isForbidden())
                    m_review.effect = dryRun.effect;
            }
            if (m_review.effect)
                m_review.losses = dryRun.losses;
            addFindings(dryRun.findings);
            if (!outOfOrder.empty() && m_review.errors.empty())
                addOrderWarnings(dryRun, outOfOrder);
        }
        std::stable_sort(
            m_review.errors.begin(), m_review.errors.end(),
            [](const auto &one, const auto &other) { return one.position < other.position; });
        return std::move(m_review);
    }

private:
    void addError(StepObject object, const QString &name, const QString &member,
                  const QString &text)
    {
        m_faulty.insert({object, name});
        m_review.errors.push_back(findingOf(object, name, member, text));
    }

    [[nodiscard]] ConfigFinding findingOf(StepObject object, const QString &name,
                                          const QString &member, const QString &text) const
    {
        return {.position = m_source.positionOf(object, name, member),
                .subject = name.isEmpty() ? QString() : subjectOf(object, name),
                .text = text};
    }

    /// Checks references to things that only the server can define. The server would reject unknown
    /// ones too, but with less helpful messages, and only if the caller is allowed to make the
    /// change.
    void checkNames()
    {
        QStringList permissions;
        for (const ConfigStep &step : m_plan.steps) {
            if (step.kind == StepKind::Delete)
                continue;
            const QString endpoint = step.after.value("endpoint"_L1).toString();
            if (step.object == StepObject::Mapping && !m_state.endpoints().contains(endpoint))
                addError(step.object, step.name, u"/endpoint"_s,
                         noSuch(u"Argo CD server"_s, endpoint, m_state.endpoints().keys()));
            const QString user = step.after.value("user"_L1).toString();
            if (step.object == StepObject::Grant && !m_state.users().contains(user))
                addError(step.object, step.name, {}, noSuchUser(user));
            if (step.object != StepObject::Role)
                continue;
            if (permissions.isEmpty()) {
                const auto known = fetchPermissions();
                permissions = known;
            }
            for (const QJsonValue &wanted : step.after.value("permissions"_L1).toArray()) {
                if (!permissions.contains(wanted.toString()))
                    addError(step.object, step.name, u"/permissions"_s,
                             noSuch(u"permission"_s, wanted.toString(), permissions));
            }
        }
    }

    /// Returns the error for an unknown user. Suggestions come from the same domain and compare
    /// only the local part, because most of a company's addresses have the same ending.
    [[nodiscard]] QString noSuchUser(const QString &email) const
    {
        const qsizetype at = email.lastIndexOf(u'@');
        const QString domain = at < 0 ? QString() : email.sliced(at);
        QStringList names;
        for (const QString &user : m_state.users().keys()) {
            if (!domain.isEmpty() && user.endsWith(domain))
                names.append(user.chopped(domain.size()));
        }
        const QString nearest = core::nearestWord(email.left(at), names);
        const QString text = u"User %1 not found."_s.arg(core::quoted(email));
        return nearest.isEmpty() ? text : text + u" Did you mean “%1”?"_s.arg(nearest + domain);
    }

    [[nodiscard]] QStringList fetchPermissions() const
    {
        const auto catalogue = m_session.get(contract::pathOf(contract::routes::permissions));
        QStringList permissions;
        for (const QJsonValue &each : catalogue.value.toArray())
            permissions.append(each["key"_L1].toString());
        return permissions;
    }

    [[nodiscard]] QStringList warningsOf(const ConfigStep &step, const QJsonObject &body,
                                         const DryRunResult &dryRun) const
    {
        QStringList texts;
        // Skip warnings about policies. Those come from the lint, which sees the state after all
        // steps.
        for (const QJsonValue &warning : body.value("warnings"_L1).toArray()) {
            if (!warning.toObject().contains("policy_name"_L1))
                texts.append(warning["detail"_L1].toString());
        }
        // Access warnings also mention the holder's other grants, so they may be out of date if the
        // plan removes one. In that case, skip them and let the losses describe the final result.
        const auto removesAnother = [&](const ConfigStep &other) {
            const auto isSame = [&](QLatin1StringView key) {
                return other.before.value(key) == step.after.value(key);
            };
            return other.kind == StepKind::Delete && isSame("role"_L1) &&
                   (other.object == StepObject::GroupRole || isSame("user"_L1));
        };
        const auto isOfHolder = [&](const api::AccessLoss &loss) {
            return loss.role == step.after.value("role"_L1).toString() &&
                   (loss.users.contains(step.after.value("user"_L1).toString()) ||
                    loss.groups.contains(step.after.value("group"_L1).toString()));
        };
        for (const QJsonValue &warning : body.value("access"_L1)[u"warnings"].toArray()) {
            if (!texts.contains(warning.toString()) &&
                (std::ranges::none_of(m_plan.steps, removesAnother) ||
                 (dryRun.losses && std::ranges::none_of(*dryRun.losses, isOfHolder))))
                texts.append(warning.toString());
        }
        return texts;
    }

    /// Warns about each grant of an emergency role. Prefers the dry run's response, which reflects
    /// the plan's changes to the role. Pipelines usually aren't allowed to try a grant, so we fall
    /// back to the role's current state.
    void addEmergencyWarnings(const DryRunResult &dryRun)
    {
        std::map<std::size_t, QJsonValue> tried;
        for (const StepResponse &each : dryRun.responses) {
            if (const QJsonValue access = each.response.body.value("access"_L1); access.isObject())
                tried.emplace(each.step, access);
        }
        for (std::size_t at = 0; at < m_plan.steps.size(); ++at) {
            const ConfigStep &step = m_plan.steps[at];
            if (step.kind == StepKind::Delete ||
                (step.object != StepObject::Grant && step.object != StepObject::GroupRole))
                continue;
            QString text = m_state.emergencyTextOf(step.after.value("role"_L1).toString());
            if (const auto found = tried.find(at); found != tried.end()) {
                const QJsonValue &access = found->second;
                text = access[u"is_emergency_role"].toBool() ? access[u"workflow_text"].toString()
                                                             : QString();
            }
            if (!text.isEmpty())
                m_review.warnings.push_back(findingOf(step.object, step.name, {}, text));
        }
    }

    void addResponse(const StepResponse &given, const DryRunResult &dryRun)
    {
        const ConfigStep &step = m_plan.steps[given.step];
        const QJsonObject &body = given.response.body;
        const int status = given.response.status;
        if (status < 400) {
            for (const QString &warning : warningsOf(step, body, dryRun))
                m_review.warnings.push_back(findingOf(step.object, step.name, {}, warning));
            return;
        }
        // Skip objects that already have an error, since the cause has been reported.
        if (!m_faulty.insert({step.object, step.name}).second)
            return;
        const QString message = body.value("detail"_L1).toString();
        if (status == 403) {
            const bool isForPeople = body.value("error"_L1).toString() == "forbidden"_L1;
            m_review.denied[given.step] = {
                .reason = isForPeople ? u"API tokens cannot grant permissions."_s : message,
                .isSeparable = isForPeople || step.object == StepObject::Grant ||
                               step.object == StepObject::GroupRole};
            return;
        }
        const QJsonArray details = body.value("errors"_L1).toArray();
        for (const QJsonValue &detail : details) {
            const QString pointer = pointerInFile(detail["pointer"_L1].toString());
            if (!isFollowOnError(step, pointer))
                addError(step.object, step.name, pointer,
                         core::sentencesOf({{pointer, detail["detail"_L1].toString()}}));
        }
        if (details.isEmpty())
            addError(step.object, step.name, {}, message);
    }

    /// Returns whether this is a follow-on error, meaning that the member refers to another object
    /// that has an error and so wasn't created.
    [[nodiscard]] bool isFollowOnError(const ConfigStep &step, const QString &pointer) const
    {
        if (step.object == StepObject::Workflow)
            return std::ranges::any_of(rolesOf(step.after), [&](const RoleReference &named) {
                return named.pointer == pointer &&
                       m_faulty.contains({StepObject::Role, named.role});
            });
        const QString key = keyIn(pointer);
        static const std::map<QString, StepObject> references{{u"role"_s, StepObject::Role},
                                                              {u"workflow"_s, StepObject::Workflow},
                                                              {u"project"_s, StepObject::Project}};
        const auto reference = references.find(key);
        if (reference == references.end())
            return false;
        QString name = step.after.value(key).toString();
        if (step.object == StepObject::Environment)
            name = firstOf(step.name);
        for (const QString &place : {u"selector"_s, u"scope"_s}) {
            if (name.isEmpty())
                name = step.after.value(place)[key].toString();
        }
        return m_faulty.contains({reference->second, name});
    }

    /// Warns about paths that look like mistakes. Any other path with PathState::Dead is already
    /// reported in its call's warnings or by the lint.
    void addPathMistakes(const std::vector<api::PathCheck> &paths)
    {
        for (const api::PathCheck &path : paths) {
            if (path.state != api::PathState::NearMiss && !path.isDeadByMount() &&
                !path.isIncomplete())
                continue;
            if (path.kind == api::RuleKind::Target)
                m_review.warnings.push_back(
                    findingOf(StepObject::Environment,
                              joined(path.rule.section(u'/', 0, 0), path.rule.section(u'/', 1)),
                              u"/targets"_s, path.text));
            else
                m_review.warnings.push_back(findingOf(
                    StepObject::Policy, path.kind == api::RuleKind::Policy ? path.rule : QString(),
                    {}, path.text));
            m_reportedPaths.insert(path.text);
        }
    }

    /// Adds the lint findings that are new or that concern a policy affected by the plan. Does
    /// nothing after an error, because the lint then hasn't seen the whole plan.
    void addFindings(const std::optional<std::vector<LintFinding>> &findings)
    {
        if (!findings || findings->empty() || !m_review.errors.empty())
            return;
        const auto present = m_session.get(contract::pathOf(contract::routes::policiesLint));
        const QJsonArray known = present.value.toArray();
        const QSet<QString> touched = touchedPolicies();
        for (const LintFinding &finding : *findings) {
            const bool isOld = std::any_of(known.begin(), known.end(), [&](const QJsonValue &old) {
                return old["policy_name"_L1].toString() == finding.policyName &&
                       old["code"_L1].toString() == finding.code.text() &&
                       old["detail"_L1].toString() == finding.detail;
            });
            if ((!isOld || touched.contains(finding.policyName)) &&
                !m_reportedPaths.contains(finding.detail))
                m_review.warnings.push_back(
                    findingOf(StepObject::Policy, finding.policyName, {}, finding.detail));
        }
    }

    void addOrderWarnings(const DryRunResult &dryRun, const std::set<int> &priorities)
    {
        if (dryRun.policyTies && dryRun.steps == m_plan.steps.size() && !m_review.isForbidden())
            std::ranges::move(orderWarnings(m_source, *dryRun.policyTies),
                              std::back_inserter(m_review.warnings));
        else
            m_review.warnings.push_back(uncheckedOrderWarning(priorities));
    }

    /// Returns the policies that the plan changes, or whose workflow it changes.
    [[nodiscard]] QSet<QString> touchedPolicies() const
    {
        QSet<QString> workflows;
        QSet<QString> policies;
        for (const ConfigStep &step : m_plan.steps) {
            if (step.object == StepObject::Workflow)
                workflows.insert(step.name);
            if (step.object == StepObject::Policy)
                policies.insert(step.name);
        }
        for (const QJsonValue &policy : m_state.document().policies.value_or(QJsonArray())) {
            if (workflows.contains(policy["workflow"_L1].toString()))
                policies.insert(policy["name"_L1].toString());
        }
        return policies;
    }

    Session &m_session;
    const ConfigState &m_state;
    const ConfigSource &m_source;
    const ConfigPlan &m_plan;
    /// Objects with an error, or with a change that is not allowed.
    std::set<std::pair<StepObject, QString>> m_faulty;
    QSet<QString> m_reportedPaths;
    Review m_review;
};

} // namespace

bool Review::isForbidden() const
{
    return std::any_of(denied.begin(), denied.end(),
                       [](const auto &each) { return !each.second.isSeparable; });
}

Review reviewOf(Session &session, const ConfigState &state, const ConfigSource &source,
                const ConfigPlan &plan)
{
    return Reviewer(session, state, source, plan).run();
}

} // namespace sb::cli
