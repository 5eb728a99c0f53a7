#include "cli/config/config_apply.h"

#include "cli/config/config_calls.h"
#include "cli/core/effect_notice.h"
#include "cli/core/parsed_object.h"
#include "cli/terminal/terminal_text.h"
#include "shared/client/call_series.h"

#include <algorithm>
#include <set>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Compares two states of an object, ignoring the order of lists where it doesn't matter.
bool isSame(StepObject object, QJsonObject left, QJsonObject right)
{
    const QString list = object == StepObject::Role          ? u"permissions"_s
                         : object == StepObject::Workflow    ? u"notification_channels"_s
                         : object == StepObject::Environment ? u"targets"_s
                                                             : QString();
    if (!list.isEmpty()) {
        const QJsonArray one = left.take(list).toArray();
        const QJsonArray other = right.take(list).toArray();
        if (one.size() != other.size() ||
            !std::all_of(one.begin(), one.end(),
                         [&](const QJsonValue &value) { return other.contains(value); }))
            return false;
    }
    return left == right;
}

/// Fetches the step's object from the server. Ends the command if it has changed since the plan was
/// made.
NamedObject asPlanned(Session &session, const ConfigState &state, const ConfigStep &step)
{
    auto found = lookUp(session, routesOf(step.object), state.idOf(step.object, step.name));
    const QJsonObject now = state.fromServer(step.object, found.object);
    QJsonObject planned = step.before;
    planned.remove(u"environments"_s);
    if (!isSame(step.object, now, planned))
        stop(u"Someone else changed %1 while this command was running."_s.arg(
                 terminalSafe(titleOf(step.object, step.name))),
             exit_codes::conflict);
    return found;
}

class Applier
{
public:
    Applier(Session &session, ConfigState &state, const ApplyRules &rules)
        : m_session(session), m_state(state), m_rules(rules)
    {}

    void apply(const ConfigStep &step)
    {
        // A grant's expiration is updated by granting it again.
        if (step.kind == StepKind::Create ||
            (step.kind == StepKind::Update && step.object == StepObject::Grant))
            return create(step);
        // These objects can't be edited, so there is no concurrent change to check for before
        // deleting.
        if (isContentItsName(step.object))
            return warnOf(
                deleteObject(m_session, routesOf(step.object),
                             {.object = {{u"id"_s, m_state.idOf(step.object, step.name)}}}));
        const auto found = asPlanned(m_session, m_state, step);
        const StepCall call = changeOf(m_state, step);
        if (call.method == "DELETE")
            warnOf(deleteObject(m_session, routesOf(step.object), found));
        else
            replace(call, found.entityTag);
    }

private:
    void create(const ConfigStep &step)
    {
        const auto made =
            createObject(m_session, routesOf(step.object), creationOf(m_state, step).body);
        m_state.remember(step.object, step.name, made.value("id"_L1).toString());
        warnOf(made);
        for (const StepCall &completion : completionsOf(m_state, step))
            replace(completion, {});
    }

    void replace(const StepCall &call, const QByteArray &entityTag)
    {
        // Only the files decide what a protected folder's workflow contains.
        warnOf(replaceObject(m_session, call.path, call.body, entityTag, {"keep-protections"_ba}));
    }

    void warnOf(const QJsonObject &response) const
    {
        if (m_rules.showsWarnings)
            return warnOfChange(response);
        // The review showed the combined effect of all steps on the rules as they were then. A
        // later step can still fail, or someone else may have changed a rule since, so warn about
        // any weakening that the review didn't show.
        const QJsonValue effectJson = response.value("effect"_L1);
        if (!effectJson["is_weaker"_L1].toBool())
            return;
        const auto effect = parsed<api::Effect>(effectJson.toObject());
        const auto isShown = [this](const QString &line) {
            return m_rules.shownEffect.contains(line);
        };
        // Compare the detailed lines too, because a summary line can cover several folders and this
        // step may change only some of them.
        if (std::ranges::all_of(effect.displayLines(), isShown) ||
            std::ranges::all_of(effect.lines, isShown))
            return;
        printError(
            effect.isMixed
                ? u"One step changed rules, as shown below. A later step may reverse this."_s
                : u"One step weakened rules, as shown below. A later step may reverse this."_s);
        for (const QString &line : effect.displayLines())
            printError(terminalSafe(line));
    }

    Session &m_session;
    ConfigState &m_state;
    const ApplyRules &m_rules;
};

/// Collects the steps' API calls into a script. Ends the command if someone has changed an object
/// since the plan was made.
StepScript scriptOf(Session &session, const ConfigState &state,
                    const std::vector<ConfigStep> &steps, const ApplyRules &rules)
{
    StepScript script(state);
    // Only an object's first step checks the ETag. Its later steps run in the same transaction and
    // see that step's result.
    std::set<std::pair<StepObject, QString>> touched;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        const ConfigStep &step = steps[at];
        if (rules.skips(at))
            continue;
        const bool isFirst = touched.insert({step.object, step.name}).second;
        const bool mayBeEdited =
            isFirst && step.kind != StepKind::Create && !isContentItsName(step.object);
        script.add(at, step,
                   mayBeEdited ? asPlanned(session, state, step).entityTag : QByteArray());
    }
    return script;
}

/// Prints why the script wasn't saved, or may not have been. Returns the exit code.
int reportScriptError(const Session &session, client::ApiError error, const StepScript &script,
                      const std::vector<ConfigStep> &steps)
{
    const std::vector<core::ErrorDetail> details = std::exchange(error.error.details, {});
    const QString pointer = details.empty() ? QString() : details.front().pointer;
    const std::size_t call = pointer.section(u'/', 2, 2).toULongLong();
    if (pointer.startsWith("/calls/"_L1) && call < script.steps().size()) {
        const ConfigStep &step = steps[script.steps()[call]];
        error.error.message =
            u"Stopped at %1. %2"_s.arg(titleOf(step.object, step.name), error.error.message);
    }
    const int code = session.reportCause(error);
    printError(
        client::mayHaveWorked(error)
            ? u"Either all of the changes were saved or none were. Run “sbctl diff” to check."_s
            : u"Nothing was changed."_s);
    return pointer == "/fail_if_weaker"_L1 ? exit_codes::weaker : code;
}

} // namespace

int applyTogether(Session &session, const ConfigState &state, const std::vector<ConfigStep> &steps,
                  const ApplyRules &rules)
{
    std::optional<StepScript> script;
    try {
        script = scriptOf(session, state, steps, rules);
    } catch (const Stop &stop) {
        printError(u"Nothing was changed."_s);
        return stop.exitCode;
    }
    const auto response = session.tryPost(contract::pathOf(contract::routes::apply),
                                          script->body({{u"fail_if_weaker"_s, rules.failIfWeaker}}),
                                          client::makeIdempotencyKey());
    if (!response)
        return reportScriptError(session, response.error(), *script, steps);
    for (std::size_t at = 0; at < steps.size(); ++at) {
        if (!rules.skips(at))
            rules.finished(at);
    }
    // Someone else may have changed a rule or made a request since the review, so warn about any
    // effect that the review didn't show.
    auto effect = parsed<api::Effect>(response->value["effect"_L1].toObject());
    effect.paths.clear();
    effect.decisions.clear();
    warnOfEffect(effect, rules.shownEffect);
    return exit_codes::done;
}

int applySteps(Session &session, ConfigState &state, const std::vector<ConfigStep> &steps,
               const ApplyRules &rules)
{
    Applier applier(session, state, rules);
    for (std::size_t at = 0; at < steps.size(); ++at) {
        if (rules.skips(at))
            continue;
        try {
            applier.apply(steps[at]);
        } catch (const Stop &stop) {
            printError(terminalSafe(u"Stopped at %1. To continue, run “sbctl apply” again."_s.arg(
                titleOf(steps[at].object, steps[at].name))));
            return stop.exitCode;
        }
        rules.finished(at);
    }
    return exit_codes::done;
}

} // namespace sb::cli
