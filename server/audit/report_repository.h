// Queries for the auditors' reports. Each page takes a single statement, which finds everything by
// index.
#pragma once

#include "server/identity/login/password_rules.h"
#include "server/platform/common/key_page.h"
#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/reports.h"

#include <optional>

#include <QDate>

namespace sb::storage {

/// Absent members match everything.
struct ReportFilter
{
    std::optional<QUuid> projectId = {};
    std::optional<QString> environmentType = {};
    /// Earliest submission time (inclusive).
    std::optional<core::Timestamp> since = {};
    /// Latest submission time (exclusive).
    std::optional<core::Timestamp> until = {};
};

struct ReportedGroupRole
{
    QString group = {};
    QUuid roleId = {};
    QString role = {};
    api::Scope scope = {};
    /// The name of the project in the scope.
    QString project = {};
    QString workflowText = {};
    bool isEmergencyRole = false;
};

/// Email addresses of enabled accounts whose access may differ from what the identity provider
/// says.
struct DoubtfulAccounts
{
    /// Accounts that may be missing a role, because their groups didn't fit in the token.
    QStringList withTooManyGroups = {};
    /// Accounts that SCIM has deactivated, but that were enabled while there was no SCIM token.
    QStringList deactivated = {};
    /// Accounts that lack a role that one of their groups gives them. Servers up to version 0.6.0
    /// caused this when a direct grant was removed.
    QStringList regaining = {};
    /// Accounts with a suspended group membership that would otherwise give them a role. No login
    /// has reported their groups since the suspension.
    QStringList unconfirmed = {};
};

namespace reports {

/// Lists the grants that are currently in effect, sorted by email address and ID. Omits grants
/// whose scope is in `leftOut`.
[[nodiscard]] domain::KeyPage<api::AccessReportRow>
grants(Transaction &tx, const std::vector<api::Scope> &leftOut,
       const domain::PasswordLogins &passwordLogins, const domain::KeyPageRequest &page);
/// Lists the roles given to groups, sorted by group and role. Omits those whose scope is in
/// `leftOut`.
[[nodiscard]] std::vector<ReportedGroupRole> groupRoles(Transaction &tx,
                                                        const std::vector<api::Scope> &leftOut);
[[nodiscard]] DoubtfulAccounts doubtfulAccounts(Transaction &tx);
/// Newest first.
[[nodiscard]] domain::Page<api::RequestReportRow>
requests(Transaction &tx, const ReportFilter &filter, const domain::PageRequest &page);

/// Returns the latest cutoff date of any archive that contains requests, or an invalid date if
/// there is none.
[[nodiscard]] QDate archivedBefore(Transaction &tx);
/// Returns the start and end of the time in which data was lost to restores. Only considers
/// restores whose loss overlaps the period in `filter`.
[[nodiscard]] std::optional<std::pair<core::Timestamp, core::Timestamp>>
lostPeriod(Transaction &tx, const ReportFilter &filter);
/// Returns whether the audit trail shows an export by `actor` with this filter in the last hour.
[[nodiscard]] bool hasRecentEvent(Transaction &tx, const QString &actor, const QString &action,
                                  const QJsonObject &filter);

} // namespace reports

} // namespace sb::storage
