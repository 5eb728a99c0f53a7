// Places that the watch of an environment does not see, so that its silence proves nothing.
#pragma once

#include "shared/api/field.h"
#include "shared/api/secret_name.h"

#include <QString>

namespace sb::domain {

/// `Protect`: protecting a folder has set the watch, and nobody has edited it since.
enum class WatchOrigin { ByHand, Protect };

/// A row of the view watch_gaps.
struct WatchGap
{
    /// `not_discovered`, `not_listed` or `no_targets`. The last one has no place.
    QString kind = {};
    QString providerType = {};
    QString clusterName = {};
    QString kvMount = {};
    /// The name of a secret, or the beginning of names.
    QString place = {};
    /// For a message: what gapPlaceText() says when it is sent. It is not stored.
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
/// Returns sentences that say why nothing is seen there, and what to do.
[[nodiscard]] QString gapCauseText(const WatchGap &gap);

/// Those in which changes outside are not noticed.
struct UnwatchedEnvironments
{
    /// As `project/environment`, production first.
    QStringList firstNames = {};
    qint64 count = 0;
};

/// Returns sentences that say where changes outside are not noticed, and how to switch that on.
[[nodiscard]] QString unwatchedText(const UnwatchedEnvironments &unwatched);
/// The same for one environment, as `project/environment`. Empty: for secrets without one.
[[nodiscard]] QString unwatchedText(const QString &environment);

} // namespace sb::domain
