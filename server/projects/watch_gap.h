// Places that an environment's watch can't see, so that the absence of alerts proves nothing.
#pragma once

#include "shared/api/field.h"
#include "shared/api/secret_name.h"

#include <QString>

namespace sb::domain {

/// `Protect` means that the watch was set by protecting a folder, and nobody has edited it since.
enum class WatchOrigin { ByHand, Protect };

/// A row of the view watch_gaps.
struct WatchGap
{
    /// `not_discovered`, `not_listed` or `no_targets`. The last one has no place.
    QString kind = {};
    QString providerType = {};
    QString clusterName = {};
    QString kvMount = {};
    /// A secret's name, or a name prefix.
    QString place = {};
    /// The result of gapPlaceText() at the time a notification is sent. It isn't stored.
    QString placeText = {};

    static constexpr auto fields()
    {
        using api::field;
        return api::FieldList{field("kind", &WatchGap::kind).readable(),
                              field("provider_type", &WatchGap::providerType).readable(),
                              field("cluster_name", &WatchGap::clusterName).readable(),
                              field("kv_mount", &WatchGap::kvMount).readable(),
                              field("place", &WatchGap::place).readable()};
    }
};

/// Returns a name such as `“eu:shop/”`, in one line of limited length. Empty for a gap without a
/// place.
[[nodiscard]] QString gapPlaceText(const WatchGap &gap, const api::SecretNames &names);
/// Explains why the watch can't see this place, and what to do about it.
[[nodiscard]] QString gapCauseText(const WatchGap &gap);

/// The environments in which outside changes aren't detected.
struct UnwatchedEnvironments
{
    /// The first few names, as `project/environment`, with production first.
    QStringList firstNames = {};
    qint64 count = 0;
};

/// Explains where outside changes aren't detected, and how to turn on monitoring.
[[nodiscard]] QString unwatchedText(const UnwatchedEnvironments &unwatched);
/// Like the overload above, for a single environment given as `project/environment`. Pass an empty
/// string for secrets without an environment.
[[nodiscard]] QString unwatchedText(const QString &environment);

} // namespace sb::domain
