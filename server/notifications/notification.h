// A message to one channel, about a request or a watched environment. It contains no secret value,
// no justification and no reason.
#pragma once

#include "server/notifications/watch_report.h"
#include "server/requests/access_request.h"
#include "server/requests/notification_event.h"

#include <chrono>
#include <optional>

#include <QString>
#include <QUuid>

namespace sb::domain {

/// A line of a reminder.
struct WaitingRequest
{
    QUuid id = {};
    RequestType type = RequestType::Patch;
    QString secretRef = {};
    /// Name and address.
    QString requester = {};
    bool isProduction = false;
    core::Timestamp expiresAt = {};
    /// 0: one reveal.
    std::int64_t accessSeconds = 0;
    bool removesKeys = false;
    bool isWholeValue = false;
    bool isUndo = false;
    bool isChangedSince = false;
    std::optional<core::Timestamp> notBefore = {};
    QString providerType = {};
    QString clusterName = {};
    QString kvMount = {};
    QString projectName = {};
    QString environment = {};
};

/// What waits for a person's decision.
struct Reminder
{
    /// The first ones to expire.
    std::vector<WaitingRequest> requests = {};
    int count = 0;
};

struct Notification
{
    /// The same for all attempts.
    QUuid id = {};
    NotificationEvent event = NotificationEvent::Submitted;
    /// The channel in the workflow's format. `email:requester` and `email:approvers` are already
    /// replaced by a user's address.
    QString channel = {};
    /// The host of the URL, or the mail server. One slow receiver delays only its own messages.
    QString receiver = {};
    /// Includes the current attempt.
    int attempts = 0;
    /// The time of the event.
    core::Timestamp at = {};
    std::chrono::seconds age{0};

    QUuid requestId = {};
    /// Whether the request still waits at the time of this attempt.
    bool isPending = false;
    RequestType type = RequestType::Patch;
    QString requesterName = {};
    QString requesterEmail = {};
    QString providerType = {};
    QString secretRef = {};
    /// Empty in a read: all keys.
    QStringList keys = {};
    /// Those of `keys` that the patch removes.
    QStringList removedKeys = {};
    /// The one value replaces the whole secret.
    bool isWholeValue = false;
    std::optional<QUuid> undoesId = {};
    /// The pending request is an undo, and its secret has newer values.
    bool isChangedSince = false;
    QString clusterName = {};
    QString kvMount = {};
    QString projectName = {};
    QString environment = {};
    std::optional<api::Word<api::EnvironmentType>> environmentType = {};
    QString workflowName = {};
    /// For the message that a request with several groups needs approval.
    std::optional<api::Quorum> quorum = {};
    /// What the agent has noted about a finished change.
    QString note = {};
    /// For an executed read: when the next value is deleted that the requester has not revealed.
    std::optional<core::Timestamp> valuesExpireAt = {};
    std::optional<core::Timestamp> notBefore = {};
    std::optional<QUuid> correctsId = {};
    std::optional<std::int64_t> accessSeconds = {};
    std::optional<QUuid> accessRequestId = {};
    api::AskedValues askedValues = {};
    /// Name and address of whoever has caused the message, such as the author of a comment.
    QString actor = {};
    /// For a reminder, this is whom it is for.
    std::optional<QUuid> actorId = {};
    /// Name and address of whoever has approved the request in an emergency.
    QString emergencyBy = {};
    bool isReviewed = false;
    Reminder reminder = {};
    /// Set for a message about a watched environment. The members about a request are empty then.
    std::optional<WatchReport> report = {};
};

/// Returns the keys whose values the receiver of a mail has still to enter.
QStringList keysAskedOf(const Notification &notification);
/// Returns whether the message would ask a person for something that is no longer needed. Webhooks
/// get all events.
bool isOutdated(const Notification &notification);

/// Returns the delay before the next attempt after `attempts` failed ones. It doubles from 5 s up
/// to one hour. `draw` (0 to 1) varies it by up to 20 %.
/// `asked` is the receiver's Retry-After. It replaces the delay for the first attempts, and later
/// is its minimum.
/// Returns nullopt when the message would then be `maxAge` old or older: the server gives up.
std::optional<std::chrono::seconds> retryPause(int attempts, double draw, std::chrono::seconds age,
                                               std::chrono::seconds maxAge,
                                               std::chrono::seconds asked = {});

} // namespace sb::domain
