#include "agent/lost_race.h"

#include "agent/bundle.h"
#include "agent/retry.h"
#include "shared/core/wording.h"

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
        return u"Its value is lost."_s;
    const auto base = bundleAt(tools, work, read, stop);
    const auto other = bundleAt(tools, work, replaced, stop);
    if (!base || !other)
        return u"The agent cannot compare it, so any key may have lost a change."_s;
    QStringList lost;
    for (const QString &key : other->keys() + base->keys()) {
        if (!other->holdsAsIn(*base, key))
            lost.append(core::quoted(key));
    }
    lost.removeDuplicates();
    if (lost.isEmpty())
        return u"It had changed no key."_s;
    return tools.reportsKeyNames ? noteOf(u"Its change of these keys is lost"_s, lost) + u'.'
                                 : u"Its changes are lost."_s;
}

} // namespace

JobResult withAftermath(const JobTools &tools, const Work &work, JobResult result,
                        const Aftermath &aftermath, const std::stop_token &stop)
{
    QStringList notes;
    if (aftermath.replaced && aftermath.replaced != result.versionBefore) {
        const QString &replaced = *aftermath.replaced;
        notes = {u"Somebody else wrote the version %1 just before the agent."_s.arg(replaced),
                 lossText(tools, work, result.versionBefore, replaced, stop)};
        result.versionBefore = replaced;
        result.secretBefore = client::SecretState{.exists = true, .version = replaced};
    }
    // First, because a long note is cut off.
    notes << aftermath.note << result.note;
    notes.removeAll(QString());
    result.note = notes.join(u' ');
    return result;
}

} // namespace sb::agent
