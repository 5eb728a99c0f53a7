#include "console/audit/audit_event_columns.h"

#include "console/audit/audit_event_text.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/audit_action_text.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"

#include <QJsonDocument>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AuditEvent;
using api::AuditStatus;

namespace {

Tone auditEventTone(const AuditEvent &event)
{
    return event.status == AuditStatus::Success ? Tone::Good : Tone::Bad;
}

QString auditEventIcon(const AuditEvent &event)
{
    if (event.status == AuditStatus::Success)
        return u"done"_s;
    return event.status == AuditStatus::Denied ? u"reject"_s : u"error"_s;
}

/// Returns the details that the other columns do not have.
QString moreText(const AuditEvent &event, const NameOf &nameOf)
{
    const QString name = ownNameOf(event);
    QStringList parts;
    for (const auto &[label, text] : auditFacts(event, nameOf)) {
        if (text != name)
            parts.append(u"%1: %2"_s.arg(label, text));
    }
    return parts.join(u"  ·  "_s);
}

} // namespace

std::vector<Column<AuditEvent>> auditEventColumns(const NameOf &nameOf)
{
    return {
        {.id = u"occurred_at"_s,
         .title = tr("When"),
         // The zone is that of all times.
         .text =
             [](const AuditEvent &row) { return exactText(row.occurredAt).section(u' ', 0, 1); },
         .width = 152,
         .less = [](const AuditEvent &left,
                    const AuditEvent &right) { return left.occurredAt < right.occurredAt; },
         .toolTip = [](const AuditEvent &row) { return exactText(row.occurredAt); },
         .exact =
             [](const AuditEvent &row) {
                 return QString::fromLatin1(core::toTextTn(row.occurredAt));
             }},
        {.id = u"status"_s,
         .title = tr("Outcome"),
         .text = auditStatusText,
         .width = 112,
         .exact = [](const AuditEvent &row) { return row.status.text(); },
         .tone = auditEventTone,
         .icon = auditEventIcon},
        {.id = u"action"_s,
         .title = tr("Action"),
         .text = [](const AuditEvent &row) { return auditActionText(row.action, row.actor); },
         .width = 128,
         .isName = true,
         .toolTip = [](const AuditEvent &row) { return row.action; },
         .exact = [](const AuditEvent &row) { return row.action; }},
        {.id = u"actor_display"_s,
         .title = tr("Who"),
         .text = [](const AuditEvent &row) { return actorText(row.actor, row.actorDisplay); },
         .width = 200,
         .toolTip = [](const AuditEvent &row) { return row.actor; },
         .exact =
             [](const AuditEvent &row) {
                 return row.actorDisplay.isEmpty() ? row.actor : row.actorDisplay;
             }},
        {.id = u"resource"_s,
         .title = tr("What"),
         .text =
             [nameOf](const AuditEvent &row) {
                 // The action says what kind of object it is.
                 const QString name = auditObjectName(row, nameOf);
                 return name.isEmpty() ? auditObjectText(row, nameOf) : name;
             },
         .width = 200,
         .cut = Qt::ElideLeft,
         .toolTip = [](const AuditEvent &row) { return row.resource; },
         .exact = [](const AuditEvent &row) { return row.resource; }},
        {.id = u"metadata"_s,
         .title = tr("More"),
         .text = [nameOf](const AuditEvent &row) { return moreText(row, nameOf); },
         .width = 200,
         .exact =
             [](const AuditEvent &row) {
                 return QString::fromUtf8(
                     QJsonDocument(row.metadata).toJson(QJsonDocument::Compact));
             }},
        {.id = u"actor"_s,
         .title = tr("Actor"),
         .text = [](const AuditEvent &row) { return row.actor; },
         .width = 280,
         .isHidden = true},
        {.id = u"correlation_id"_s,
         .title = tr("Correlation ID"),
         .text = [](const AuditEvent &row) { return core::toText(row.correlationId); },
         .width = 288,
         .isHidden = true,
         .isMono = true},
        {.id = u"id"_s,
         .title = tr("ID"),
         .text = [](const AuditEvent &row) { return core::toText(row.id); },
         .width = 288,
         .isHidden = true,
         .isMono = true},
    };
}

QString accessRequestOf(const AuditEvent &event)
{
    // A refused request has an ID, but has never existed.
    if (event.action == "request.submit"_L1 && event.status != AuditStatus::Success)
        return {};
    if (event.resource.startsWith("request:"_L1))
        return event.resource.mid(8);
    return event.action.startsWith("wrap."_L1) ? core::toText(event.correlationId) : QString();
}

QString auditStatusText(const AuditEvent &event)
{
    if (event.status == AuditStatus::Success)
        return tr("Success");
    if (event.status == AuditStatus::Denied)
        return tr("Denied");
    return event.status == AuditStatus::Failure ? tr("Failure") : event.status.text();
}

QString actorText(const QString &actor, const QString &displayName)
{
    if (!displayName.isEmpty())
        return displayName;
    if (actor == "system"_L1)
        return tr("System");
    return actor == "anonymous"_L1 ? tr("Not signed in") : actor;
}

} // namespace sb::console
