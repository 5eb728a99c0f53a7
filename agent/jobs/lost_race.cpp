#include "agent/jobs/lost_race.h"

#include "agent/providers/bundle.h"
#include "agent/providers/retry.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::Result;

namespace {

Result<Bundle> bundleAt(const JobTools &tools, const Work &work, const QString &version,
                        const std::stop_token &stop)
{
    if (version.isEmpty())
        return Bundle();
    const auto stored = retryProvider<StoredSecret>(tools.random, stop, [&] {
        return work.provider->readEarlier(work.target, {.name = version}, stop);
    });
    if (!stored)
        return core::failure(stored);
    return stored->exists ? Bundle::parse(stored->content, stored->values)
                          : Result<Bundle>(Bundle());
}

QString lossText(const JobTools &tools, const Work &work, const QString &read,
                 const QString &replaced, const std::stop_token &stop)
{
    if (work.target.isWhole)
        return u"That value was overwritten."_s;
    const auto base = bundleAt(tools, work, read, stop);
    const auto other = bundleAt(tools, work, replaced, stop);
    if (!base || !other)
        return u"The agent could not compare the versions, so a change to any key may have been "
               u"lost."_s;
    QStringList keys = other->keys() + base->keys();
    keys.removeDuplicates();
    keys.removeIf([&](const QString &key) { return other->holdsAsIn(*base, key); });
    if (keys.isEmpty())
        return u"That version did not change any keys."_s;
    // Only name the request's own keys and count the others, because people can read the note
    // without permission to list the secret.
    const auto others = keys.removeIf([&](const QString &key) { return !work.keys.contains(key); });
    std::ranges::transform(keys, keys.begin(),
                           [](const QString &key) { return core::quoted(key); });
    if (others > 0)
        keys.append(others == 1 ? u"1 other key"_s : u"%1 other keys"_s.arg(others));
    return noteOf(u"Their changes to these keys were lost"_s, keys) + u'.';
}

} // namespace

JobResult withWriteRace(const JobTools &tools, const Work &work, JobResult result,
                        const WriteRace &race, const std::stop_token &stop)
{
    QStringList notes;
    if (race.replaced && race.replaced != result.versionBefore) {
        const QString &replaced = *race.replaced;
        notes = {u"Someone else wrote version %1 just before the agent's write."_s.arg(replaced),
                 lossText(tools, work, result.versionBefore, replaced, stop)};
        result.versionBefore = replaced;
        result.secretBefore = client::SecretState{.exists = true, .version = replaced};
    }
    // Put the notes about the race first, because long notes are truncated.
    notes << race.note << result.note;
    notes.removeAll(QString());
    result.note = notes.join(u' ');
    return result;
}

} // namespace sb::agent
