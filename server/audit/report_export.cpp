#include "server/audit/report_export.h"

#include "shared/api/provider_types.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QDateTime>
#include <QTimeZone>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

QJsonObject recordOfFilter(const storage::ReportFilter &filter)
{
    QJsonObject told;
    if (filter.projectId)
        told.insert(u"project_id"_s, core::toText(*filter.projectId));
    if (filter.environmentType)
        told.insert(u"environment_type"_s, *filter.environmentType);
    if (filter.since)
        told.insert(u"since"_s, QString::fromLatin1(core::toTextTn(*filter.since)));
    if (filter.until)
        told.insert(u"until"_s, QString::fromLatin1(core::toTextTn(*filter.until)));
    return told;
}

/// Some permissions take effect only in a grant without a scope.
void showEffect(api::AccessReportRow &grant)
{
    if (grant.scope.isEmpty()) {
        grant.scope = u"everywhere"_s;
        return;
    }
    grant.permissions.removeIf([](const QString &key) {
        const model::Permission *known = model::findPermission(key);
        return known && !known->scopable;
    });
}

/// Returns a sentence if the time from `since` on reaches into an archive.
QString archiveNoteOf(Transaction &tx, const std::optional<core::Timestamp> &since,
                      const QString &effect)
{
    const QDate before = storage::reports::archivedBefore(tx);
    if (!before.isValid() ||
        (since && since->micros >= before.startOfDay(QTimeZone::utc()).toMSecsSinceEpoch() * 1000))
        return {};
    return u"Requests from before %1 (UTC) were archived. %2"_s.arg(before.toString(Qt::ISODate),
                                                                    effect);
}

} // namespace

/// A caller can make up a cursor. So a further page gets an event too, unless its export has one.
Result<void> ReportExport::audit(const domain::CallContext &call, const AuditEvent &event,
                                 bool isFirstPage) const
{
    const auto done = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        if (!isFirstPage &&
            storage::reports::hasRecentEvent(tx, call.actor.actor(), event.action, event.metadata))
            return MaybeAudited<bool>();
        return MaybeAudited<bool>{.events = {event}};
    });
    return done ? Result<void>() : Result<void>(failure(done));
}

Result<AccessReportPage> ReportExport::access(const domain::CallContext &call,
                                              const std::optional<QUuid> &projectId,
                                              const domain::KeyPageRequest &page) const
{
    const AuditEvent event{.action = u"report.access"_s,
                           .resource = u"report:access"_s,
                           .metadata = recordOfFilter({.projectId = projectId})};
    if (const auto audited = audit(call, event, !page.after); !audited)
        return failure(audited);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<AccessReportPage> {
        auto rows = storage::reports::grants(tx, projectId, page);
        for (api::AccessReportRow &grant : rows.items)
            showEffect(grant);
        const QString note =
            archiveNoteOf(tx, std::nullopt, u"They do not count as a last request or vote."_s);
        return AccessReportPage{.report = {.items = std::move(rows.items), .archiveNote = note},
                                .next = rows.next};
    });
}

Result<RequestsReportPage> ReportExport::requests(const domain::CallContext &call,
                                                  const storage::ReportFilter &filter,
                                                  const domain::PageRequest &page) const
{
    const AuditEvent event{.action = u"report.requests"_s,
                           .resource = u"report:requests"_s,
                           .metadata = recordOfFilter(filter)};
    if (const auto audited = audit(call, event, !page.after); !audited)
        return failure(audited);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<RequestsReportPage> {
        auto rows = storage::reports::requests(tx, filter, page);
        for (api::RequestReportRow &row : rows.items)
            row.allKeys = row.allKeys || api::isValueKey(row.provider, row.keys.value(0));
        const QString note = archiveNoteOf(tx, filter.since, u"This report lacks them."_s);
        return RequestsReportPage{.report = {.items = std::move(rows.items), .archiveNote = note},
                                  .next = rows.next};
    });
}

} // namespace sb::services
