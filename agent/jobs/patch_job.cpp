#include "agent/jobs/patch_job.h"

#include "agent/jobs/job_work.h"
#include "agent/jobs/lost_race.h"
#include "agent/jobs/new_values.h"
#include "agent/jobs/unchanged_keys.h"
#include "agent/providers/plain_value.h"
#include "agent/providers/retry.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Attempts at a patch while other writers keep changing the secret. Many, because the patch is
/// approved and even a busy writer leaves a gap.
constexpr int writeAttempts = 40;

/// What a patch needs in each attempt.
struct PatchJob
{
    const JobTools &tools;
    const ParsedJob &job;
    const Work &work;
    const std::vector<NewValue> &values;
    /// Mark of the values that this claim has made.
    QString mark = {};
    const std::stop_token &stop;
};

/// Begins with a space, or is empty.
QString placeText(const StoredSecret &missing)
{
    return missing.place.isEmpty() ? QString() : u' ' + missing.place;
}

/// Keys with which a patch has not simply replaced a value, in quotes.
struct OddKeys
{
    /// The secret did not have them.
    QStringList added = {};
    /// They hold a string now, and had another type of JSON value.
    QStringList retyped = {};
    /// Their objects have lost fields. The names of those are part of the value.
    QStringList reduced = {};
    /// They were to be removed, and the secret does not have them.
    QStringList absent = {};
};

/// Returns what the store has to say about the new values and the secret.
QStringList notesOfStore(const PatchJob &run, const StoredSecret &secret)
{
    QStringList notes;
    for (const NewValue &value : run.values) {
        if (!value.asIn)
            notes.append(run.work.provider->noteOnValue(secret, value.key, value.bytes));
    }
    // Last, because it may end with a command.
    notes.append(secret.remark);
    notes.removeAll(QString());
    return notes;
}

/// A new secret or a new key may be the result of a wrong name or setting.
QString noteOnPatch(const PatchJob &run, const StoredSecret &before, const OddKeys &keys)
{
    QStringList notes;
    const auto add = [&](const QString &what, const QStringList &named) {
        if (!named.isEmpty())
            notes.append(noteOf(what, named) + u'.');
    };
    if (before.exists)
        add(u"Added as new keys"_s, keys.added);
    else
        notes.append(
            u"The secret did not exist%1, so the agent created it."_s.arg(placeText(before)));
    add(u"Stored as text because the new value does not match the old value's JSON type"_s,
        keys.retyped);
    add(u"Nested fields were removed because the new value replaces the whole object"_s,
        keys.reduced);
    add(u"Not removed (not found in the secret)"_s, keys.absent);
    if (before.isDisabled)
        notes.append(u"The replaced version is disabled and will remain disabled."_s);
    return (notes + notesOfStore(run, before)).join(u' ');
}

/// Adds to the note of an undo if it has found another version than the undone change has left.
JobResult withUndoNote(const PatchJob &run, JobResult result)
{
    result.note = QString(run.values.front().remark + u' ' + result.note).trimmed();
    const QString left = run.job.payload.undo ? run.job.payload.undo->versionAfter : QString();
    if (!left.isEmpty() && left != result.versionBefore)
        result.note =
            (u"Someone had changed the secret in the meantime: it was at version %1, not %2. Only "
             u"the keys in the undone change were reverted. "_s.arg(result.versionBefore, left) +
             result.note)
                .trimmed();
    return result;
}

Result<StoredSecret> readForPatch(const JobTools &tools, const Work &work, JobState &state,
                                  const std::stop_token &stop)
{
    auto before = readTarget(tools, work, state, stop);
    if (!before)
        return explained(u"Could not read the secret."_s, before.error());
    return before->whyReadOnly.isEmpty() ? std::move(before)
                                         : failure(ErrorCode::InvalidValue, before->whyReadOnly);
}

/// Returns the record of the claim before if that may have written when the secret had this
/// version.
const client::EarlierWrite *earlierWriteAt(const PatchJob &run, const QString &version)
{
    const auto &earlier = run.job.earlierWrite;
    return earlier && earlier->version == version ? &*earlier : nullptr;
}

/// Finds out what became of a write that began at `version`, in this claim or the one before.
/// Returns nullopt if it had no effect. `now` is from the last read.
Result<std::optional<JobResult>> settle(const PatchJob &run, const QString &version,
                                        const StoredSecret &now, JobState &state)
{
    const JobTools &tools = run.tools;
    const auto hasValues = [&](const StoredSecret &secret) {
        return holdsValues(tools, run.work.target.jobId, secret, run.values,
                           earlierWriteAt(run, version));
    };
    const auto settled = retryProvider<Settled>(tools.random, run.stop, [&] {
        return run.work.provider->settle(run.work.target, version, now, hasValues, run.stop);
    });
    if (!settled)
        return explained(u"Could not read the secret."_s, settled.error());
    switch (settled->outcome) {
    case WriteOutcome::NotWritten:
        state.isInDoubt = false;
        return std::optional<JobResult>();
    case WriteOutcome::Written:
        // A later version is not the work of this job. The next discovery is to notice it.
        return std::optional(withWriteRace(
            tools, run.work,
            {.note = notesOfStore(run, now).join(u' '),
             .versionBefore = version,
             .versionAfter = settled->version,
             .secret = settled->version == now.shownVersion
                           ? state.lastRead
                           : client::SecretState{.exists = true, .version = settled->version}},
            settled->race, run.stop));
    case WriteOutcome::Unknown:
        break;
    }
    return failure(ErrorCode::InvalidValue,
                   u"An earlier attempt may have written the values, and the secret has changed "
                   u"since then. The agent made no further changes."_s);
}

bool areKeysAsBefore(const PatchJob &run, const StoredSecret &before, const StoredSecret &now)
{
    const auto valuesIn = [&](const StoredSecret &secret) {
        const auto bundle = secret.exists ? Bundle::parse(secret.content, secret.values)
                                          : Result<Bundle>(Bundle(secret.values));
        QStringList keys;
        for (const NewValue &value : run.values)
            keys.append(value.key);
        return bundle ? std::optional(bundle->values(keys)) : std::nullopt;
    };
    const auto old = valuesIn(before);
    const auto held = valuesIn(now);
    return old && held &&
           std::equal(old->begin(), old->end(), held->begin(), held->end(),
                      [](const Bundle::Value &one, const Bundle::Value &other) {
                          return one.key == other.key && one.bytes.equals(other.bytes);
                      });
}

/// A stored secret with the changes of a patch.
struct Merged
{
    Bundle bundle;
    bool isChanged = false;
    QString note = {};
};

/// Returns the stored keys, or why this patch can't be applied to them.
Result<Bundle> bundleToPatch(const PatchJob &run, const StoredSecret &before)
{
    // After a wrong name, a success would say that a key is gone while it is still in use.
    const auto needsSecret = [](const NewValue &value) { return value.asIn != nullptr; };
    if (!before.exists && std::any_of(run.values.begin(), run.values.end(), needsSecret))
        return failure(ErrorCode::InvalidValue,
                       u"The secret does not exist%1, so nothing was changed or created."_s.arg(
                           placeText(before)));
    if (const auto accessible = checkKeysAreAccessible(before, run.work.keys); !accessible)
        return failure(accessible);
    auto bundle = before.exists ? Bundle::parse(before.content, before.values)
                                : Result<Bundle>(Bundle(before.values));
    if (!bundle)
        return explained(u"Could not read the secret."_s, bundle.error());
    if (const NewValue &only = run.values.front(); run.values.size() == 1 && !only.asIn) {
        if (const auto fit = run.work.provider->checkOnlyValue(before, only.key, only.bytes); !fit)
            return failure(fit);
    }
    return bundle;
}

Result<Merged> mergedWith(const PatchJob &run, const StoredSecret &before)
{
    auto bundle = bundleToPatch(run, before);
    if (!bundle)
        return failure(bundle);
    const QStringList &removed = run.job.payload.removedKeys;
    bool isChanged = !before.exists || before.isDisabled;
    OddKeys odd;
    for (const NewValue &value : run.values) {
        if (!value.asIn && !before.isDisabled && bundle->values({value.key}).empty())
            odd.added.append(core::quoted(value.key));
        const auto change = value.asIn ? bundle->setAsIn(*value.asIn, value.key)
                                       : bundle->set(value.key, value.bytes);
        if (!change)
            return explained(u"Could not write the secret."_s, change.error());
        isChanged = isChanged || *change != Bundle::Change::None;
        if (*change == Bundle::Change::MadeText)
            odd.retyped.append(core::quoted(value.key));
        if (*change == Bundle::Change::LostFields)
            odd.reduced.append(core::quoted(value.key));
        if (*change == Bundle::Change::None && removed.contains(value.key))
            odd.absent.append(core::quoted(value.key));
    }
    return Merged{.bundle = std::move(*bundle),
                  .isChanged = isChanged,
                  .note = noteOnPatch(run, before, odd)};
}

/// Repeats the write while the store is unavailable. One attempt in doubt leaves all in doubt.
WriteResult writeWithRetry(const PatchJob &run, const StoredSecret &before,
                           const core::SecretBytes &content)
{
    bool mayHaveWritten = false;
    auto written = retryProvider<Written>(run.tools.random, run.stop, [&]() -> Result<Written> {
        if (run.stop.stop_requested())
            return stopped();
        if (const auto allowed = run.tools.checkAllowed(); !allowed)
            return failure(allowed);
        auto attempt = run.work.provider->write(run.work.target, before, content, run.stop);
        if (attempt)
            return std::move(*attempt);
        mayHaveWritten = mayHaveWritten || attempt.error().mayHaveWritten;
        return failure(attempt.error());
    });
    if (!written)
        return writeFailure(written.error(), mayHaveWritten);
    return std::move(*written);
}

/// Merges the values into the stored secret and writes it. Returns nullopt if the secret has
/// changed since `before`, which is from the last read, and this patch has had no effect.
Result<std::optional<JobResult>> patchOnce(const PatchJob &run, const StoredSecret &before,
                                           JobState &state)
{
    const auto merged = mergedWith(run, before);
    if (!merged)
        return failure(merged);
    const JobTools &tools = run.tools;
    JobResult result{.note = merged->note,
                     .versionBefore = before.shownVersion,
                     .versionAfter = before.shownVersion,
                     .secretBefore = state.lastRead,
                     .secret = state.lastRead,
                     .unchangedKeys = unchangedKeysOf(tools, run.work, run.values, before)};
    // A previous attempt already wrote the values, so nothing is written again (invariant S2).
    if (!merged->isChanged)
        return std::optional(std::move(result));
    if (const auto kept = checkNoneIsNewer(tools, run.job, run.work, run.values, before, run.stop);
        !kept)
        return failure(kept);
    auto recorded = recordWrite(
        tools, run.job, {.version = before.shownVersion, .exists = before.exists, .mark = run.mark},
        run.stop);
    if (recorded && tools.order)
        recorded = tools.order->beforeWrite({.version = before.shownVersion, .mark = run.mark});
    if (!recorded)
        return failure(recorded);
    const core::SecretBytes content = merged->bundle.toJson();
    const WriteResult written = writeWithRetry(run, before, content);
    state.isInDoubt = written || written.error().mayHaveWritten;
    if (written) {
        result.versionAfter = written->version;
        result.secret = stateOf(tools, run.work, before, content, written->version, written->times);
        return std::optional(
            withWriteRace(tools, run.work, std::move(result), written->race, run.stop));
    }
    if (written.error().code != ErrorCode::Conflict)
        return explained(u"Could not write the secret."_s, written.error());
    // The other writer may be an earlier claim of this job, whose write has arrived late.
    if (!state.isInDoubt && !earlierWriteAt(run, before.shownVersion))
        return std::optional<JobResult>();
    state.isInDoubt = true;
    const auto now = readTarget(tools, run.work, state, run.stop);
    if (!now)
        return explained(u"Could not read the secret."_s, now.error());
    auto settled = settle(run, before.shownVersion, *now, state);
    if (!run.work.provider->bindsWrites())
        return settled;
    // A store without a history does not tell who has changed the secret. But the write has had no
    // effect if its keys are as before.
    if (!settled && areKeysAsBefore(run, before, *now)) {
        state.isInDoubt = false;
        return std::optional<JobResult>();
    }
    if (settled && *settled) {
        (*settled)->note = result.note;
        (*settled)->secretBefore = result.secretBefore;
        (*settled)->unchangedKeys = result.unchangedKeys;
    }
    return settled;
}

} // namespace

Result<JobResult> patch(const JobTools &tools, const ParsedJob &job, JobState &state,
                        const std::stop_token &stop)
{
    const auto work = workFrom(tools, job);
    if (!work)
        return failure(work);
    // Read the store before fetching values. If the store is down, the values stay on the server
    // and the request can still be cancelled.
    auto before = readForPatch(tools, *work, state, stop);
    if (!before)
        return failure(before);
    const auto values = newValuesFor(tools, job, *work, stop);
    // The write of an undo can push its own earlier version out of the store.
    if (!values && job.payload.undo && job.earlierWrite &&
        job.earlierWrite->version != before->shownVersion)
        return explained(u"An earlier attempt may already have applied the undo."_s,
                         values.error());
    if (!values)
        return failure(values);
    // The server may have delayed the values, and settle() compares them with the store.
    if (const auto allowed = tools.checkAllowed(); !allowed)
        return failure(allowed);
    const PatchJob run{.tools = tools,
                       .job = job,
                       .work = *work,
                       .values = *values,
                       .mark = writeMarkOf(tools, work->target.jobId, *values),
                       .stop = stop};
    if (job.earlierWrite) {
        auto settled = settle(run, job.earlierWrite->version, *before, state);
        if (!settled)
            return failure(settled);
        if (*settled)
            return withUndoNote(run, std::move(**settled));
    }
    client::Backoff backoff(tools.random, {.first = std::chrono::milliseconds(20),
                                           .max = std::chrono::milliseconds(250)});
    const bool wasThere = before->exists;
    for (int attempt = 1; attempt <= writeAttempts; ++attempt) {
        // Somebody has deleted the secret since the job began. Tools that replace a secret create
        // it again at once, and would find one with the patched keys alone.
        const bool isDeleted = wasThere && !before->exists;
        auto written =
            isDeleted ? Result<std::optional<JobResult>>() : patchOnce(run, *before, state);
        if (!written)
            return failure(written);
        if (*written)
            return withUndoNote(run, std::move(**written));
        if (!client::pauseFor(backoff.next(), stop))
            return stopped();
        before = readForPatch(tools, *work, state, stop);
        if (!before)
            return failure(before);
    }
    return failure(ErrorCode::Conflict,
                   wasThere && !before->exists
                       ? u"The secret was deleted after the job started, so nothing was written. "
                         u"To recreate it, request the change again."_s
                       : u"Nothing was written because someone else kept changing the secret. "
                         u"Request the change again."_s);
}

} // namespace sb::agent
