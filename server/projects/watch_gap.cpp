#include "server/projects/watch_gap.h"

#include "shared/core/wording.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView howToWatch = u"To switch that on, edit the environment's watch: “sbctl "
                                   u"environment set-watch NAME --outside-changes”.";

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
    // The whole of the only store has an empty name.
    return core::quoted(name.isEmpty() ? names.longNameOf(where) : name);
}

QString gapCauseText(const WatchGap &gap)
{
    if (gap.kind == "no_targets"_L1)
        return u"The environment has no targets, so no secret belongs to it. Give it targets."_s;
    if (gap.kind == "not_listed"_L1)
        return u"The agent cannot list everything there. The note of its last discovery job says why."_s;
    const QString cause =
        u"No discovery has finished there in the last two days. “sbctl store list” shows the "
        "agents and the discovery of each store."_s;
    return gap.kvMount.isEmpty()
               ? cause
               : QString(
                     cause +
                     u" Automatic discovery covers the default mount and any mount that a target names."_s);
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
    return u"Changes outside are not noticed in %1, nor for secrets without an environment. %2"_s
        .arg(core::enumeration(names), howToWatch);
}

QString unwatchedText(const QString &environment)
{
    if (environment.isEmpty())
        return u"Changes outside are not noticed for secrets without an environment. To switch that on, protect their folder."_s;
    return u"Changes outside are not noticed in %1. %2"_s.arg(core::quoted(environment),
                                                              howToWatch);
}

} // namespace sb::domain
