#include "agent/jobs/patch_job.h"

#include "agent/jobs/job_work.h"
#include "agent/jobs/lost_race.h"
#include "agent/jobs/new_values.h"
#include "agent/jobs/newer_values.h"
#include "agent/jobs/unchanged_keys.h"
#include "agent/jobs/value_fetch.h"
#include "agent/providers/plain_value.h"
#include "agent/providers/retry.h"
#include "shared/checks/plain_settings.h"
#include "shared/codec/json_fault.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// How many times to try a patch while other writers keep changing the secret. The number is high
/// because the patch is already approved, and even a busy writer leaves gaps.
constexpr int writeAttempts = 40;

/// What a patch needs in each attempt.
struct PatchJob
{
    const JobTools &tools;
    const ParsedJob &job;
    const Work &work;
    const std::vector<NewValue> &values;
    /// The write mark of the values that this claim generated.
    QString mark = {};
    /// True if the first attempt's write was recorded in the call that fetched the values.
    bool isFirstWriteRecorded = false;
    const std::stop_token &stop;
};

/// Returns where the secret was looked for, with a leading space, or an empty string if that is
/// unknown.
QString placeText(const StoredSecret &missing)
{
    return missing.place.isEmpty() ? QString() : u' ' + missing.place;
}

/// The quoted names of keys for which a patch did something other than simply replace the value.
struct OddKeys
{
    /// Keys that the secret didn't have before.
    QStringList added = {};
    /// Keys that had another JSON type and now hold a string.
    QStringList madeText = {};
    /// Keys that had another JSON type than the one that the job specifies.
    QStringList retyped = {};
    /// Keys whose objects lost fields. We don't name the fields, because their names are part of
    /// the value.
    QStringList reduced = {};
    /// Keys that were to be removed, but weren't in the secret.
    QStringList absent = {};
};

bool writesOnlyPlainSettings(const PatchJob &run)
{
    const Target &target = run.work.target;
    return !run.tools.order && std::ranges::all_of(run.values, [&](const NewValue &value) {
        return checks::isListedKey(run.work.plainKeys, value.key, target.secretRef,
                                   target.isWhole) &&
               checks::plainValueOf(value.bytes.view(), api::ValueType::String) &&
               // A JSON object has keys of its own, which may be hidden.
               !(target.isWhole && codec::looksLikeJsonObject(QByteArrayView(value.bytes.view())));
    });
}

/// Returns the store's notes about the new values and the secret.
QStringList notesOfStore(const PatchJob &run, const StoredSecret &secret)
{
    QStringList notes;
    for (const NewValue &value : run.values) {
        if (!value.asIn)
            notes.append(run.work.provider->noteOnValue(secret, value.key, value.bytes));
    }
    // The remark goes last, because it may end with a command. For an unencrypted parameter, it
    // only points out the lack of encryption, which a plain setting doesn't need.
    if (!api::isUnencrypted(secret.stringType) || !writesOnlyPlainSettings(run))
        notes.append(secret.remark);
    notes.removeAll(QString());
    return notes;
}

/// Builds the note about a patch for users. It points out a new secret or new keys, because they
/// may result from a wrong name or setting.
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
        keys.madeText);
    add(u"Changed to the new value's JSON type"_s, keys.retyped);
    add(u"Nested fields were removed because the new value replaces the whole object"_s,
        keys.reduced);
    add(u"Not removed (not found in the secret)"_s, keys.absent);
    if (before.isDisabled)
        notes.append(u"The replaced version is disabled and will remain disabled."_s);
    return (notes + notesOfStore(run, before)).join(u' ');
}

/// For an undo, extends the note if the secret was no longer at the version that the undone change
/// wrote.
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

/// Values with types are copies, which need encryption unless their source had none.
bool needsEncryption(const ParsedJob &job, const Work &work)
{
    const auto hasType = [](const api::WrapOfKey &wrap) { return wrap.type.has_value(); };
    return !work.target.unencryptedType && job.payload.wraps &&
           std::ranges::any_of(*job.payload.wraps, hasType);
}

Result<StoredSecret> readForPatch(const JobTools &tools, const ParsedJob &job, const Work &work,
                                  JobState &state, const std::stop_token &stop)
{
    auto before = readTarget(tools, work, state, stop);
    if (!before)
        return explained(u"Could not read the secret."_s, before.error());
    if (api::isUnencrypted(before->stringType) && needsEncryption(job, work))
        return failure(ErrorCode::InvalidValue,
                       u"The copy wasn't written, because this parameter isn't encrypted. Make it "
                       u"a SecureString in AWS, then copy again. To store the value unencrypted, "
                       u"use “sbctl change”."_s);
    return before->whyReadOnly.isEmpty() ? std::move(before)
                                         : failure(ErrorCode::InvalidValue, before->whyReadOnly);
}

/// Returns the previous claim's write record if that claim may have written on top of `version`,
/// and null otherwise.
const client::EarlierWrite *earlierWriteAt(const PatchJob &run, const QString &version)
{
    const auto &earlier = run.job.earlierWrite;
    return earlier && earlier->version == version ? &*earlier : nullptr;
}

/// Determines the outcome of a write on top of `version`, made by this claim or the previous one.
/// Returns nullopt if it had no effect. `now` is the result of the last read.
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
        // If there is a later version, this job didn't write it. Report only our own version, so
        // that the next discovery notices the later one.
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
                          return one.key == other.key && one.type == other.type &&
                                 one.bytes.equals(other.bytes);
                      });
}

/// A stored secret with a patch's changes applied.
struct Merged
{
    Bundle bundle;
    bool isChanged = false;
    QString note = {};
};

/// Returns the secret's current keys and values, or an error if this patch can't be applied to
/// them.
Result<Bundle> bundleToPatch(const PatchJob &run, const StoredSecret &before)
{
    // Removing or restoring a key requires the secret to exist. If the name is wrong, reporting
    // success would claim that a key is gone while it is still in use.
    const auto needsSecret = [](const NewValue &value) { return value.asIn != nullptr; };
    if (!before.exists && std::any_of(run.values.begin(), run.values.end(), needsSecret))
        return failure(
            ErrorCode::InvalidValue,
            before.isOnlyName
                ? u"The secret has no value yet, so nothing was changed."_s
                : u"The secret does not exist%1, so nothing was changed or created."_s.arg(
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
                                       : bundle->set(value.key, value.bytes, value.type);
        if (!change)
            return explained(u"Could not write the secret."_s, change.error());
        isChanged = isChanged || *change != Bundle::Change::None;
        if (*change == Bundle::Change::MadeText)
            odd.madeText.append(core::quoted(value.key));
        if (*change == Bundle::Change::Retyped)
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

/// Retries the write while the store is unavailable. If any attempt may have written, a failure
/// says so.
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

/// Records a write on top of `before`. Nothing may be written unless this succeeds.
Result<void> announceWrite(const PatchJob &run, const StoredSecret &before, bool isFirst)
{
    if (!isFirst || !run.isFirstWriteRecorded) {
        const auto recorded = recordWrite(
            run.tools, run.job,
            {.version = before.shownVersion, .exists = before.exists, .mark = run.mark}, run.stop);
        if (!recorded)
            return recorded;
    }
    return run.tools.order
               ? run.tools.order->beforeWrite({.version = before.shownVersion, .mark = run.mark})
               : Result<void>();
}

/// Merges the values into the stored secret and writes it. Returns nullopt if this patch had no
/// effect because the secret has changed since `before` was read. `checked` is what the previous
/// attempt read, or null in the first attempt.
Result<std::optional<JobResult>> patchOnce(const PatchJob &run, const StoredSecret &before,
                                           const StoredSecret *checked, JobState &state)
{
    // An outdated version may already have the values, although the latest one doesn't.
    if (before.exists && isBehind(run.work, before))
        return failure(
            ErrorCode::InvalidValue,
            u"Nothing was written, because the store returns version %1 of the secret, but it had "
            u"version %2 before. Either it was restored from a backup, or the agent is connected "
            u"to "
            u"an outdated replica. Check the secret, then request the change again."_s.arg(
                before.shownVersion, run.work.latest.value().version));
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
    // The secret already has the values, for example from a previous attempt, so write nothing
    // (invariant S2).
    if (!merged->isChanged)
        return std::optional(std::move(result));
    auto kept = checkNoneIsNewer(tools, run.job, run.work, run.values, before, run.stop);
    if (kept)
        kept = checkAgainstBases(tools, run.job, run.work, run.values, before, checked, run.stop);
    if (!kept)
        return failure(kept);
    if (const auto recorded = announceWrite(run, before, checked == nullptr); !recorded)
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
    // The other writer may be an earlier claim of this job whose write arrived late. Unless we can
    // rule that out, check the store.
    if (!state.isInDoubt && !earlierWriteAt(run, before.shownVersion))
        return std::optional<JobResult>();
    state.isInDoubt = true;
    const auto now = readTarget(tools, run.work, state, run.stop);
    if (!now)
        return explained(u"Could not read the secret."_s, now.error());
    auto settled = settle(run, before.shownVersion, *now, state);
    if (!run.work.provider->bindsWrites())
        return settled;
    // A store without history can't show who changed the secret. But if the patched keys are
    // unchanged, our write had no effect.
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

struct PatchAttempt
{
    bool isFirst = false;
    /// Whether the secret has been deleted since the job began.
    bool isDeleted = false;
};

/// Settles an earlier claim's write, or else tries to write. Returns nullopt to read and try again.
Result<std::optional<JobResult>> attemptPatch(const PatchJob &run, const StoredSecret &before,
                                              const std::optional<StoredSecret> &checked,
                                              JobState &state, PatchAttempt attempt)
{
    // With numbered versions, check again each time, because a replica may not have had the
    // earlier claim's write yet.
    if (run.job.earlierWrite &&
        (attempt.isFirst || api::factsOf(run.job.payload.providerType).hasNumberedVersions)) {
        if (auto settled = settle(run, run.job.earlierWrite->version, before, state);
            !settled || *settled)
            return settled;
    }
    // If someone deleted the secret after the job began, wait instead of recreating it. Tools
    // that replace a secret create it again right away, and would otherwise find a secret with
    // only the patched keys in its place.
    if (attempt.isDeleted)
        return std::nullopt;
    return patchOnce(run, before, checked ? &*checked : nullptr, state);
}

/// Returns whether to record the write before the values are known, in the call that fetches them.
/// If the agent dies after that, the record makes the outcome doubtful, so this is only for a patch
/// that nothing but its values could stop. It must also never replace an earlier claim's record.
bool isWriteExpected(const JobTools &tools, const ParsedJob &job, const Work &work,
                     const StoredSecret &before, const std::stop_token &stop)
{
    if (job.earlierWrite || !isAtBases(tools, job, work, before, stop))
        return false;
    return before.exists ? !isBehind(work, before) : job.payload.removedKeys.isEmpty();
}

/// All values of a patch.
struct PatchValues
{
    std::vector<NewValue> values = {};
    QString mark = {};
    bool isWriteRecorded = false;
};

Result<PatchValues> valuesFor(const JobTools &tools, const ParsedJob &job, const Work &work,
                              const StoredSecret &before, const std::stop_token &stop)
{
    auto own = ownValuesFor(tools, job, work, stop);
    // An undo's own write can push the version that it restores out of the store's history, so this
    // error doesn't prove that nothing was written.
    if (!own && job.payload.undo && job.earlierWrite &&
        job.earlierWrite->version != before.shownVersion)
        return explained(u"An earlier attempt may already have applied the undo."_s, own.error());
    if (!own)
        return failure(own);
    PatchValues all{.values = std::move(*own)};
    all.mark = writeMarkOf(tools, work.target.jobId, all.values);
    if (!job.payload.undo && job.payload.wraps && !job.payload.wraps->empty()) {
        all.isWriteRecorded = isWriteExpected(tools, job, work, before, stop);
        const client::WriteRecord write{
            .version = before.shownVersion, .exists = before.exists, .mark = all.mark};
        auto fetched = fetchValues(tools, job,
                                   all.isWriteRecorded ? std::optional(write) : std::nullopt, stop);
        if (!fetched)
            return failure(fetched);
        std::ranges::move(*fetched, std::back_inserter(all.values));
    }
    if (all.values.empty())
        return invalidJob(u"it has no values"_s);
    return all;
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
    auto before = readForPatch(tools, job, *work, state, stop);
    if (!before)
        return failure(before);
    const auto values = valuesFor(tools, job, *work, *before, stop);
    if (!values)
        return failure(values);
    // Check the lock again. The server may have delayed the values, and settle() is about to
    // compare them with the store.
    if (const auto allowed = tools.checkAllowed(); !allowed)
        return failure(allowed);
    const PatchJob run{.tools = tools,
                       .job = job,
                       .work = *work,
                       .values = values->values,
                       .mark = values->mark,
                       .isFirstWriteRecorded = values->isWriteRecorded,
                       .stop = stop};
    client::Backoff backoff(tools.random, {.first = std::chrono::milliseconds(20),
                                           .max = std::chrono::milliseconds(250)});
    const bool wasThere = before->exists;
    std::optional<StoredSecret> checked;
    for (int attempt = 1; attempt <= writeAttempts; ++attempt) {
        const bool isDeleted = wasThere && !before->exists;
        auto written = attemptPatch(run, *before, checked, state,
                                    {.isFirst = attempt == 1, .isDeleted = isDeleted});
        if (!written)
            return failure(written);
        if (*written)
            return withUndoNote(run, std::move(**written));
        if (!client::pauseFor(backoff.next(), stop))
            return stopped();
        if (!isDeleted)
            checked = std::move(*before);
        before = readForPatch(tools, job, *work, state, stop);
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
