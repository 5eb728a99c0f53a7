#include "server/requests/decide/reminder_rules.h"

#include "server/platform/common/sentence_text.h"
#include "shared/core/wording.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Returns why such a message would be of no use, whatever the time. Empty if it would be of use.
QString whyNoMessage(const AccessRequest &request, const ReminderFacts &facts,
                     NotificationEvent event)
{
    const bool isCall = event == NotificationEvent::EmergencyCalled;
    if (isCall && request.deletesSecret)
        return u"A delete cannot be approved in an emergency. It needs its approvals."_s;
    if (isCall && !request.snapshot.emergencyRoleId)
        return u"The workflow had no emergency role when this request was made."_s;
    if (isCall && facts.holders.isEmpty())
        return u"Nobody else has the role %1, which can approve in an emergency."_s.arg(
            core::quoted(request.snapshot.emergencyRoleName));
    if (request.lacksValues())
        return u"Nobody can approve before all values are entered."_s;
    if (!facts.of(event).channels.isEmpty())
        return {};
    return isCall ? u"The server sends no mails, so tell them yourself."_s
                  : u"No mail or chat would reach an approver, so tell them yourself."_s;
}

QString holdersText(QStringList names)
{
    constexpr qsizetype mostNamed = 5;
    if (names.size() > mostNamed)
        names = names.first(mostNamed) << u"others"_s;
    return core::enumeration(names) + u" can approve in an emergency."_s;
}

} // namespace

core::Result<void> checkMayNotify(const AccessRequest &request, const ReminderFacts &facts,
                                  NotificationEvent event)
{
    if (const QString why = whyNoMessage(request, facts, event); !why.isEmpty())
        return core::failure(core::ErrorCode::WrongState, why);
    if (facts.of(event).notifiedAt)
        return core::failure(core::ErrorCode::WrongState,
                             u"You have told them within the last hour. Try again later."_s);
    return {};
}

api::Reminders remindersOf(const AccessRequest &request, const ReminderFacts &facts)
{
    using enum NotificationEvent;
    const auto state = [&](NotificationEvent event, const QString &done) {
        const auto at = facts.of(event).notifiedAt;
        return at ? u"You %1 on %2. You can do that once an hour."_s.arg(done, timePlaceholder(*at))
                  : withDoubledBraces(whyNoMessage(request, facts, event));
    };
    api::Reminders reminders{.mayRemind = checkMayNotify(request, facts, Reminded).has_value(),
                             .mayCallEmergency =
                                 checkMayNotify(request, facts, EmergencyCalled).has_value(),
                             .remindText = state(Reminded, u"reminded the approvers"_s)};
    if (!request.snapshot.emergencyRoleId)
        return reminders;
    const QString who = facts.holders.isEmpty() ? QString() : holdersText(facts.holders);
    reminders.emergencyText =
        QString(withDoubledBraces(who) + u' ' + state(EmergencyCalled, u"called them"_s)).trimmed();
    return reminders;
}

} // namespace sb::domain
