#include "server/projects/watch_gap.h"

#include "shared/core/wording.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView howToWatch =
    u"To turn on monitoring, run “sbctl environment set-watch NAME --outside-changes”.";

} // namespace

QString gapPlaceText(const WatchGap &gap, const api::SecretNames &names)
{
    if (gap.providerType.isEmpty())
        return {};
    const api::Location where{.providerType = gap.providerType,
                              .clusterName = gap.clusterName,
                              .kvMount = gap.kvMount,
                              .effectiveRef = gap.place};
    const QString name = names.nameOf(where);
    // The root of the only store has an empty short name, so use the long name for it.
    return core::quoted(name.isEmpty() ? names.longNameOf(where) : name);
}

QString gapCauseText(const WatchGap &gap)
{
    if (gap.kind == "no_targets"_L1)
        return u"The environment has no targets, so it contains no secrets. Add a target."_s;
    if (gap.kind == "not_listed"_L1)
        return u"The agent cannot list everything in this location. For details, see the note on "
               u"its last discovery job."_s;
    const QString cause =
        u"Discovery has not completed for this location in the last two days. Run “sbctl store "
        u"list” to see each store's agents and discovery status."_s;
    return gap.kvMount.isEmpty() ? cause
                                 : QString(cause + u" Automatic discovery covers the default mount "
                                                   u"and any mount specified in a target."_s);
}

QString unwatchedText(const UnwatchedEnvironments &unwatched)
{
    if (unwatched.count == 0)
        return unwatchedText(QString());
    QStringList names;
    for (const QString &name : unwatched.firstNames)
        names.append(core::quoted(name));
    if (unwatched.count > names.size())
        names.append(u"%1 more"_s.arg(unwatched.count - names.size()));
    return u"Changes made outside Secret Broker are not detected in %1 or in secrets that have no "
           u"environment. %2"_s.arg(core::enumeration(names), howToWatch);
}

QString unwatchedText(const QString &environment)
{
    if (environment.isEmpty())
        return u"Outside changes are not detected for secrets without an environment. To turn on "
               u"monitoring, protect their folder."_s;
    return u"Outside changes are not detected in %1. %2"_s.arg(core::quoted(environment),
                                                               howToWatch);
}

} // namespace sb::domain
