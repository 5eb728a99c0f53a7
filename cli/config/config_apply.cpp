#include "cli/config/config_apply.h"

#include "cli/config/config_calls.h"
#include "cli/core/effect_notice.h"
#include "cli/core/parsed_object.h"
#include "cli/terminal/terminal_text.h"
#include "shared/client/call_series.h"

#include <algorithm>
#include <ranges>
#include <set>

#include <QDeadlineTimer>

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

/// The steps from index `first` up to `end`, which are saved together.
struct StepBatch
{
    std::size_t first = 0;
    std::size_t end = 0;
    StepScript script;
};

/// Collects the calls of up to `size` steps. Ends the command if someone has changed one of their
/// objects since the plan was made.
StepBatch batchOf(Session &session, const ConfigState &state, const std::vector<ConfigStep> &steps,
                  const ApplyRules &rules, std::size_t first, std::size_t size)
{
    StepBatch batch{.first = first, .end = first, .script = StepScript(state)};
    // Only an object's first step checks the ETag. Its later steps run in the same transaction and
    // see that step's result.
    std::set<std::pair<StepObject, QString>> touched;
    // A plan that passed the dry run as a whole must not be split, even if ETags make it larger.
    const auto isFull = [&] { return rules.batchSize && batch.script.isFull(); };
    for (; batch.end < std::min(first + size, steps.size()) && !isFull(); ++batch.end) {
        const ConfigStep &step = steps[batch.end];
        if (rules.skips(batch.end))
            continue;
        const bool isFirst = touched.insert({step.object, step.name}).second;
        const bool mayBeEdited =
            isFirst && step.kind != StepKind::Create && !isContentItsName(step.object);
        batch.script.add(batch.end, step,
                         mayBeEdited ? asPlanned(session, state, step).entityTag : QByteArray());
    }
    return batch;
}

/// True if the server ran out of time and saved nothing. Only the text distinguishes this from an
/// outage, after which we can't tell.
bool wasTooSlow(const client::ApiError &error)
{
    return error.status == 503 && error.error.message.startsWith("The changes took too long"_L1);
}

/// Returns no value if the batch was too slow and may be split. Retrying it would only block other
/// users' edits for longer.
client::ApiResult<std::optional<QJsonValue>>
sendBatch(const Session &session, const StepBatch &batch, const ApplyRules &rules)
{
    using Saved = std::optional<QJsonValue>;
    const QByteArray body = batch.script.body({{u"fail_if_weaker"_s, rules.failIfWeaker}});
    const QString key = client::makeIdempotencyKey();
    const bool maySplit = rules.batchSize && batch.end - batch.first > 1;
    return session.waitWithRetry<Saved>(
        [&](QObject *context, const client::ResponseCallback<Saved> &callback) {
            session.api().post(contract::pathOf(contract::routes::apply), body, key, context,
                               [=](const client::ApiResult<client::JsonResponse> &response) {
                                   if (response)
                                       callback(Saved(response->value));
                                   else if (maySplit && wasTooSlow(response.error()))
                                       callback(Saved());
                                   else
                                       callback(client::apiFailure(response));
                               });
        });
}

/// Prints why the batch wasn't saved, or may not have been. Returns the exit code.
int reportBatchError(const Session &session, client::ApiError error, const StepBatch &batch,
                     const std::vector<ConfigStep> &steps)
{
    const std::vector<core::ErrorDetail> details = std::exchange(error.error.details, {});
    const QString pointer = details.empty() ? QString() : details.front().pointer;
    const std::size_t call = pointer.section(u'/', 2, 2).toULongLong();
    if (pointer.startsWith("/calls/"_L1) && call < batch.script.steps().size()) {
        const ConfigStep &step = steps[batch.script.steps()[call]];
        error.error.message =
            u"Stopped at %1. %2"_s.arg(titleOf(step.object, step.name), error.error.message);
    }
    const int code = session.reportCause(error);
    return pointer == "/fail_if_weaker"_L1 ? exit_codes::weaker : code;
}

bool mayBeSaved(const client::ApiError &error)
{
    return error.error.code == core::ErrorCode::AlreadyDone ||
           (client::mayHaveWorked(error) && !wasTooSlow(error));
}

/// Counts the steps that we save. A failure is reported in these terms.
struct Progress
{
    std::size_t total = 0;
    std::size_t saved = 0;
    /// The size of a batch whose response was lost.
    std::size_t inDoubt = 0;
};

QString failureText(const Progress &progress)
{
    if (progress.inDoubt == progress.total)
        return u"Either all of the changes were saved or none were. Run “sbctl diff” to check."_s;
    if (progress.saved + progress.inDoubt == 0)
        return u"Nothing was changed."_s;
    QString text = u"Saved %1 of %2 changes."_s.arg(progress.saved).arg(progress.total);
    if (progress.inDoubt > 0)
        text += u" The next %1 may also have been saved."_s.arg(
            progress.inDoubt == 1 ? u"one"_s : QString::number(progress.inDoubt));
    return text + u" To apply the rest, run “sbctl apply” again."_s;
}

std::size_t countSteps(const ApplyRules &rules, std::size_t first, std::size_t end)
{
    return static_cast<std::size_t>(
        std::ranges::count_if(std::views::iota(first, end), std::not_fn(rules.skips)));
}

/// Reports the saved steps, and remembers the IDs of new objects for the later batches.
void finishBatch(ConfigState &state, const std::vector<ConfigStep> &steps, const ApplyRules &rules,
                 const StepBatch &batch, const QJsonValue &response)
{
    for (std::size_t at = batch.first; at < batch.end; ++at) {
        const ConfigStep &step = steps[at];
        if (rules.skips(at))
            continue;
        if (step.kind == StepKind::Create)
            state.remember(step.object, step.name,
                           response[u"new_ids"][batch.script.idOf(step)].toString());
        rules.finished(at);
    }
}

/// Warns about any effect that the review didn't show. It can't show that of a large plan, and
/// someone else may have changed a rule or made a request since.
void warnOfBatch(const ApplyRules &rules, const QJsonValue &response)
{
    auto effect = parsed<api::Effect>(response[u"effect"].toObject());
    if (!rules.batchSize) {
        effect.paths.clear();
        effect.decisions.clear();
    }
    warnOfEffect(effect, rules.shownEffect);
}

void saveBatches(Session &session, ConfigState &state, const std::vector<ConfigStep> &steps,
                 const ApplyRules &rules, Progress &progress)
{
    // A batch that was this quick can be doubled, and still stay well within the server's limit.
    constexpr std::chrono::seconds quick(2);
    std::size_t size = rules.batchSize.value_or(steps.size());
    for (std::size_t first = 0; progress.saved < progress.total;) {
        const StepBatch batch = batchOf(session, state, steps, rules, first, size);
        const std::size_t count = countSteps(rules, first, batch.end);
        const QDeadlineTimer quickEnd(quick);
        const auto response = sendBatch(session, batch, rules);
        if (!response) {
            progress.inDoubt = mayBeSaved(response.error()) ? count : 0;
            throw Stop{reportBatchError(session, response.error(), batch, steps)};
        }
        if (!*response) {
            size = (batch.end - first) / 2;
            continue;
        }
        finishBatch(state, steps, rules, batch, **response);
        progress.saved += count;
        first = batch.end;
        warnOfBatch(rules, **response);
        if (!quickEnd.hasExpired())
            size = std::min(size * 2, steps.size());
    }
}

} // namespace

int applySteps(Session &session, ConfigState &state, const std::vector<ConfigStep> &steps,
               const ApplyRules &rules)
{
    Progress progress{.total = countSteps(rules, 0, steps.size())};
    try {
        saveBatches(session, state, steps, rules, progress);
    } catch (const Stop &stop) {
        printError(failureText(progress));
        return stop.exitCode;
    }
    return exit_codes::done;
}

} // namespace sb::cli
