#include "server/notifications/notification_outbox.h"

#include "server/identity/invitations/invitation_repository.h"
#include "server/notifications/reminder_repository.h"
#include "server/notifications/watch_message_repository.h"
#include "server/platform/transactions/caller_repository.h"
#include "server/projects/secret_name_repository.h"
#include "server/requests/query/request_query.h"
#include "server/requests/request_visibility.h"
#include "server/requests/sets/set_repository.h"
#include "server/requests/sets/set_state.h"

#include <QRandomGenerator>

namespace sb::services {

using core::Result;
using storage::Transaction;

namespace {
/// The email lease must be longer than notify::MailSettings::timeout, which is 5 min.
constexpr storage::DeliveryLease lease{.call = std::chrono::minutes(1),
                                       .mail = std::chrono::minutes(6)};

/// Caches the requests of the previous message. A new request produces one message per approver,
/// and those messages are usually processed back to back.
struct LastOpened
{
    QList<QUuid> ids = {};
    bool withQuorum = false;
    QHash<QUuid, storage::OpenedRequest> requests = {};
};

void openRequests(Transaction &tx, const QList<QUuid> &ids, bool withQuorum, LastOpened &last)
{
    if (ids == last.ids && withQuorum == last.withQuorum)
        return;
    last = {.ids = ids,
            .withQuorum = withQuorum,
            .requests = storage::requests::openMany(tx, {ids.begin(), ids.end()}, withQuorum)};
    std::vector<api::AccessRequest *> requests;
    for (storage::OpenedRequest &opened : last.requests)
        requests.push_back(&opened.request);
    addSetStates(tx, requests);
}

/// Returns whether a later message about the set's writes will go to the same channel. That isn't a
/// given, because the members of a set can have different workflows, and so different channels.
bool isFollowedUp(Transaction &tx, const domain::Notification &message,
                  const QHash<QUuid, storage::OpenedRequest> &opened)
{
    if (opened.isEmpty())
        return false;
    const api::AccessRequest &any = opened.begin()->request;
    return domain::reportsWritesOfSet(message.event, any) && any.set->counts.open() > 0 &&
           storage::sets::willReportTo(tx, any.set->id, message.channel);
}

void addRequests(Transaction &tx, domain::Notification &message, LastOpened &last)
{
    if (message.event == domain::NotificationEvent::Waiting) {
        const auto person = storage::callers::findAccount(tx, message.actorId.value());
        message.requestIds =
            person ? storage::reminders::takeList(tx, viewerOf(*person)) : QList<QUuid>();
    }
    const QList<QUuid> ids = message.requestIds.mid(0, domain::maxRequestsPerMessage);
    message.moreCount = message.requestIds.size() - ids.size();
    // Messages for other events need no warnings. They report a comment or the end of a request, or
    // go to a colleague who was asked for a value.
    const bool warns = domain::asksForDecision(message.event) ||
                       message.event == domain::NotificationEvent::Approved ||
                       message.event == domain::NotificationEvent::Emergency;
    openRequests(tx, ids, warns, last);
    auto found = last.requests;
    message.isFollowedUp = isFollowedUp(tx, message, found);
    const auto voted = message.event == domain::NotificationEvent::Rejected
                           ? storage::requests::findWithVotes(tx, {ids.begin(), ids.end()})
                           : QHash<QUuid, domain::AccessRequest>();
    for (const QUuid &id : ids) {
        // A burst can list a request twice, or list one that has since been archived.
        if (!found.contains(id))
            continue;
        storage::OpenedRequest opened = found.take(id);
        if (warns)
            RequestQuery::addWarnings(opened, message.goesTo(opened.request.requesterEmail)
                                                  ? domain::KeyVisibility::Result
                                                  : domain::KeyVisibility::OwnKeys);
        if (voted.contains(id))
            opened.request.approvals = voted.value(id).approvals;
        opened.request.valuesExpireAt = opened.warnings.valuesExpireAt;
        domain::NotifiedRequest notified{std::move(opened.request), opened.projectName,
                                         opened.isOverdue};
        if (!domain::isOutdated(message, notified))
            message.requests.push_back(std::move(notified));
    }
}

void addWatchedNames(Transaction &tx, domain::WatchReport &report)
{
    const api::SecretNames names = storage::secret_names::load(tx);
    for (domain::WatchedSecret &secret : report.secrets)
        secret.secretName = names.nameOf({.providerType = secret.providerType,
                                          .clusterName = secret.clusterName,
                                          .kvMount = secret.kvMount,
                                          .effectiveRef = secret.secretRef});
    for (domain::WatchGap &gap : report.gaps)
        gap.placeText = domain::gapPlaceText(gap, names);
}

bool isEmptyMessage(const domain::Notification &message)
{
    return message.requests.empty() && !message.report && !message.invitation;
}

} // namespace

int NotificationOutbox::remindApprovers(const domain::CallContext &system, int limit) const
{
    const auto taken = m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<int>> {
        return Unaudited<int>{AuditExemption::Outbox, storage::reminders::queueDue(tx, limit)};
    });
    return taken.value_or(0);
}

int NotificationOutbox::notifyAboutDueSecrets(const domain::CallContext &system) const
{
    const auto queued = m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<int>> {
        return Unaudited<int>{AuditExemption::Outbox, storage::watch_messages::queueDueLists(tx)};
    });
    return queued.value_or(0);
}

bool NotificationOutbox::notifyAboutOutsideChanges(const domain::CallContext &system) const
{
    const auto queued = m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<bool>> {
        return Unaudited<bool>{AuditExemption::Outbox,
                               storage::watch_messages::queueOutsideChanges(tx)};
    });
    return queued.value_or(false);
}

std::vector<domain::Notification>
NotificationOutbox::claimCurrent(Transaction &tx, const QUuid &claimId,
                                 const storage::DeliveryRoom &room) const
{
    // Each claim takes one message per channel. If they were all outdated, claim again so that they
    // don't hold up the messages behind them.
    while (true) {
        auto claimed = storage::deliveries::claimDue(tx, claimId, room, lease);
        LastOpened last;
        for (domain::Notification &one : claimed) {
            if (one.event == domain::NotificationEvent::Invited)
                one.invitation = storage::invitations::findMail(tx, one.id);
            else
                addRequests(tx, one, last);
            if (one.report)
                addWatchedNames(tx, *one.report);
            if (isEmptyMessage(one))
                storage::deliveries::markDelivered(tx, one.id, claimId);
        }
        if (std::erase_if(claimed, isEmptyMessage) == 0 || !claimed.empty())
            return claimed;
    }
}

ClaimedNotifications NotificationOutbox::claimDue(const domain::CallContext &system,
                                                  const storage::DeliveryRoom &room) const
{
    ClaimedNotifications claimed{.claimId = QUuid::createUuid()};
    using Claimed = Unaudited<std::vector<domain::Notification>>;
    claimed.notifications =
        m_unitOfWork
            .write(
                system,
                [&](Transaction &tx) -> Result<Claimed> {
                    return Claimed{AuditExemption::Outbox, claimCurrent(tx, claimed.claimId, room)};
                })
            .value();
    return claimed;
}

void NotificationOutbox::markDelivered(const domain::CallContext &system, const QUuid &claimId,
                                       const domain::Notification &notification) const
{
    // When the claim has expired, another server may deliver the message again. The receiver can
    // detect that by the message ID.
    (void)m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<bool>> {
        const bool isKept = storage::deliveries::markDelivered(tx, notification.id, claimId);
        if (isKept && notification.invitation)
            storage::invitations::forgetLink(tx, notification.id);
        return Unaudited<bool>{AuditExemption::Outbox, isKept};
    });
}

std::optional<std::chrono::seconds>
NotificationOutbox::markFailed(const domain::CallContext &system, const QUuid &claimId,
                               const domain::Notification &notification,
                               const core::Error &fault) const
{
    const bool isGone = fault.code == core::ErrorCode::NotFound;
    const auto pause =
        isGone || fault.code == core::ErrorCode::InvalidValue
            ? std::nullopt
            : domain::retryPause(notification.attempts,
                                 QRandomGenerator::global()->generateDouble(), notification.age,
                                 m_maxAge, std::chrono::seconds(fault.retryAfterSeconds));
    (void)m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<bool>> {
        const bool isKept =
            pause
                ? storage::deliveries::postpone(tx, notification.id, claimId, *pause, fault.message)
                : storage::deliveries::giveUp(tx, notification.id, claimId, fault.message);
        if (isKept && !pause && notification.invitation)
            storage::invitations::forgetLink(tx, notification.id);
        if (isGone)
            storage::deliveries::leaveOut(tx, notification.channel);
        return Unaudited<bool>{AuditExemption::Outbox, isKept};
    });
    return pause;
}

void NotificationOutbox::release(const domain::CallContext &system, const QUuid &claimId,
                                 const domain::Notification &notification) const
{
    (void)m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<bool>> {
        return Unaudited<bool>{
            AuditExemption::Outbox,
            storage::deliveries::postpone(tx, notification.id, claimId, std::chrono::seconds(0),
                                          QStringLiteral("the server stopped during delivery"))};
    });
}

} // namespace sb::services
