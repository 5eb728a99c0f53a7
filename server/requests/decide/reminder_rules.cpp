#include "server/requests/decide/reminder_rules.h"

#include "server/platform/common/sentence_text.h"
#include "shared/core/wording.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

const QString noEmailText = u"This server does not send email, so contact them directly."_s;

/// Returns why the notification would be pointless, ignoring the hourly limit. Returns an empty
/// string if it is worth sending.
QString whyNoMessage(const AccessRequest &request, const ReminderFacts &facts,
                     NotificationEvent event)
{
    const bool isCall = event == NotificationEvent::EmergencyCalled;
    if (isCall && request.deletesSecret)
        return u"Deletions are not eligible for emergency approval and require the usual "
               u"approvals."_s;
    if (isCall && !request.snapshot.emergencyRoleId)
        return u"The workflow had no emergency role when this request was created."_s;
    if (isCall && facts.holders.isEmpty())
        return u"No one else has the %1 role, which is required for emergency approval."_s.arg(
            core::quoted(request.snapshot.emergencyRoleName));
    if (request.lacksValues())
        return u"This request cannot be approved until all values have been entered."_s;
    if (request.waitsForSet.value_or(false))
        return u"This request has all its approvals, and is waiting for the rest of its set."_s;
    if (!facts.of(event).channels.isEmpty())
        return {};
    return isCall
               ? noEmailText
               : u"The approvers cannot be reached by email or chat, so contact them directly."_s;
}

QString holdersText(QStringList names)
{
    constexpr qsizetype mostNamed = 5;
    if (names.size() > mostNamed)
        names = names.first(mostNamed) << u"others"_s;
    return core::enumeration(names) + u" can give emergency approval."_s;
}

} // namespace

core::Result<void> checkMayNotify(const AccessRequest &request, const ReminderFacts &facts,
                                  NotificationEvent event)
{
    if (const QString why = whyNoMessage(request, facts, event); !why.isEmpty())
        return core::failure(core::ErrorCode::WrongState,
                             why == noEmailText ? QString(holdersText(facts.holders) + u' ' + why)
                                                : why);
    if (facts.of(event).notifiedAt)
        return core::failure(core::ErrorCode::WrongState,
                             u"You already notified them within the last hour. Try again later."_s);
    return {};
}

api::Reminders remindersOf(const AccessRequest &request, const ReminderFacts &facts)
{
    using enum NotificationEvent;
    const auto state = [&](NotificationEvent event, const QString &done) {
        const auto at = facts.of(event).notifiedAt;
        return at ? u"You %1 on %2. You can do this once per hour."_s.arg(done,
                                                                          timePlaceholder(*at))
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
        QString(withDoubledBraces(who) + u' ' + state(EmergencyCalled, u"alerted them"_s))
            .trimmed();
    return reminders;
}

} // namespace sb::domain
