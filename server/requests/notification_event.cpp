#include "server/requests/notification_event.h"

#include "server/platform/common/enum_names.h"

namespace sb::domain {

namespace {

constexpr EnumNames<NotificationEvent, 20> eventNames{
    {{NotificationEvent::Submitted, u"submitted"},
     {NotificationEvent::Approved, u"approved"},
     {NotificationEvent::Rejected, u"rejected"},
     {NotificationEvent::Executed, u"executed"},
     {NotificationEvent::Failed, u"failed"},
     {NotificationEvent::Expired, u"expired"},
     {NotificationEvent::Cancelled, u"cancelled"},
     {NotificationEvent::Expiring, u"expiring"},
     {NotificationEvent::Commented, u"commented"},
     {NotificationEvent::Emergency, u"emergency"},
     {NotificationEvent::Waiting, u"waiting"},
     {NotificationEvent::ValueAsked, u"value_asked"},
     {NotificationEvent::ValueUnneeded, u"value_unneeded"},
     {NotificationEvent::Answered, u"answered"},
     {NotificationEvent::Reminded, u"reminded"},
     {NotificationEvent::EmergencyCalled, u"emergency_called"},
     {NotificationEvent::UndoRequested, u"undo_requested"},
     {NotificationEvent::SecretsDue, u"secrets_due"},
     {NotificationEvent::ChangedOutside, u"changed_outside"},
     {NotificationEvent::Invited, u"invited"}}};

} // namespace

QString toName(NotificationEvent event)
{
    return toName(eventNames, event);
}

std::optional<NotificationEvent> notificationEventFromName(QStringView name)
{
    return fromName(eventNames, name);
}

QStringList notificationEventNames()
{
    QStringList names;
    for (const auto &[event, name] : eventNames)
        names.append(name.toString());
    return names;
}

} // namespace sb::domain
