// The rows of the reports for auditors. A page takes one statement, which finds everything by
// index.
#pragma once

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
    /// By the time of the submission. Inclusive.
    std::optional<core::Timestamp> since = {};
    /// Exclusive.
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

/// Addresses of enabled accounts whose access can differ from what the identity provider says.
struct DoubtfulAccounts
{
    /// They have a role only through a group, and can log in with a password.
    QStringList withPassword = {};
    /// They were enabled while SCIM had no token.
    QStringList deactivated = {};
    /// A group gives them a role that they lack. Servers up to version 0.6.0 left that behind when
    /// a direct grant was removed.
    QStringList regaining = {};
    /// They have an API token and a role only through a group, and SCIM does not manage them.
    QStringList withToken = {};
    /// A suspended membership would give them a role, and no login has named their groups since.
    QStringList unconfirmed = {};
};

/// `passwordUsers` is set if only these addresses may log in with a password.
namespace reports {

/// Lists the grants that hold now, by e-mail address and ID. Leaves out those with a scope of
/// `leftOut`.
[[nodiscard]] domain::KeyPage<api::AccessReportRow>
grants(Transaction &tx, const std::vector<api::Scope> &leftOut,
       const std::optional<QStringList> &passwordUsers, const domain::KeyPageRequest &page);
/// By group and role, with the same filter.
[[nodiscard]] std::vector<ReportedGroupRole> groupRoles(Transaction &tx,
                                                        const std::vector<api::Scope> &leftOut);
[[nodiscard]] DoubtfulAccounts doubtfulAccounts(Transaction &tx,
                                                const std::optional<QStringList> &passwordUsers);
/// Newest first.
[[nodiscard]] domain::Page<api::RequestReportRow>
requests(Transaction &tx, const ReportFilter &filter, const domain::PageRequest &page);

/// Returns the latest day before which an archive has taken requests. Invalid if none has.
[[nodiscard]] QDate archivedBefore(Transaction &tx);
/// Returns from when to when restores have lost data, for those restores whose loss reaches into
/// the period of `filter`.
[[nodiscard]] std::optional<std::pair<core::Timestamp, core::Timestamp>>
lostPeriod(Transaction &tx, const ReportFilter &filter);
/// Returns whether the audit trail has an export with this filter from the last hour.
[[nodiscard]] bool hasRecentEvent(Transaction &tx, const QString &actor, const QString &action,
                                  const QJsonObject &filter);

} // namespace reports

} // namespace sb::storage
