// The content of a message about a watched environment. It never names a key or a person.
#pragma once

#include "server/projects/watch_gap.h"
#include "shared/api/field.h"
#include "shared/core/timestamp.h"

#include <vector>

#include <QString>
#include <QUuid>

namespace sb::domain {

struct WatchedSecret
{
    QUuid id = {};
    QString providerType = {};
    QString clusterName = {};
    QString kvMount = {};
    QString secretRef = {};
    /// `overdue`, `within_7_days` or `within_30_days`. For an outside change: `changed`, `appeared`
    /// or `gone`.
    QString state = {};
    /// When the secret is due, or when the change was detected.
    core::Timestamp at = {};
    /// Set if the secret is due because of its age, and its value is only known to have been
    /// written at or before this time.
    std::optional<core::Timestamp> leastAgeSince = {};
    /// Resolved at delivery rather than stored, because a store may be added before the message is
    /// sent.
    QString secretName = {};

    static constexpr auto fields()
    {
        using api::field;
        using S = WatchedSecret;
        return api::FieldList{field("secret_id", &S::id).readable(),
                              field("provider_type", &S::providerType).readable(),
                              field("cluster_name", &S::clusterName).readable(),
                              field("kv_mount", &S::kvMount).readable(),
                              field("secret_ref", &S::secretRef).readable(),
                              field("state", &S::state).readable(),
                              field("at", &S::at).readable(),
                              field("least_age_since", &S::leastAgeSince).readableIfSet()};
    }
};

/// The lists may be truncated. The counts include the omitted entries.
struct WatchReport
{
    QUuid environmentId = {};
    QString projectName = {};
    QString environment = {};
    QString environmentType = {};
    std::vector<WatchedSecret> secrets = {};
    int secretCount = 0;
    int overdueCount = 0;
    /// The number of secrets that are due within 7 days but not overdue.
    int soonCount = 0;
    std::vector<WatchGap> gaps = {};
    int gapCount = 0;

    static constexpr auto fields()
    {
        using api::field;
        using R = WatchReport;
        return api::FieldList{field("environment_id", &R::environmentId).readable(),
                              field("project_name", &R::projectName).readable(),
                              field("environment", &R::environment).readable(),
                              field("environment_type", &R::environmentType).readable(),
                              field("secrets", &R::secrets).readable(),
                              field("secret_count", &R::secretCount).readable(),
                              field("overdue_count", &R::overdueCount).readable(),
                              field("soon_count", &R::soonCount).readable(),
                              field("gaps", &R::gaps).readable(),
                              field("gap_count", &R::gapCount).readable()};
    }
};

} // namespace sb::domain
