// Typed client for access requests. Values are revealed through BrokerClient::reveal.
#pragma once

#include "shared/api/explanation.h"
#include "shared/api/overview.h"
#include "shared/api/secret_details.h"
#include "shared/client/typed_response.h"

#include <QMap>

namespace sb::client {

/// Empty fields do not filter.
struct RequestFilter
{
    QString status = {};
    QString type = {};
    QString requesterId = {};
    QString projectId = {};
    QString environment = {};
    /// Only requests that the caller may decide now.
    bool mayDecide = false;
    /// With `mayDecide`: also those whose review the caller can close.
    bool withReviews = false;
    std::optional<core::Timestamp> since = {};
    std::optional<core::Timestamp> until = {};
    /// Only the first requests of accesses that run.
    bool runningAccess = false;
    /// Only emergencies whose review is open.
    bool toReview = false;
    QString secretId = {};
    /// Only the members of this set, without the requests that corrections have replaced.
    QString setId = {};
    /// Only pending and approved requests, and accesses that run.
    bool isOpen = false;
    /// Only requests on which the caller has voted.
    bool decidedByMe = false;
    /// Only requests that the caller can approve in an emergency.
    bool mayUseEmergency = false;
    /// Text in the secret's name, a key, the justification or the requester's name.
    QString search = {};
    /// Servers up to version 0.3.0 refuse it, see lacksSummaries().
    bool withSummary = false;
};

[[nodiscard]] bool lacksSummaries(const ApiError &error);

struct ApprovalVote
{
    QString comment = {};
    /// The `approveCount` of the request that the voter saw. If it has changed, the server casts no
    /// vote and answers with PreconditionFailed. A server of version 0.1.0 does not check it.
    std::optional<int> seenApprovals = {};
    /// For a request with an order.
    QString signature = {};
    /// The voter was shown that the request deletes its secret. A delete takes no other approval.
    bool deletesSecret = false;
    /// The `warnings` of the request that the voter saw. If it has a new one, the server casts no
    /// vote and responds with PreconditionFailed. Servers before 0.9.0 don't check this.
    std::optional<QStringList> seenWarnings = {};
    /// The IDs of the `colleagueComments` that the voter saw. If there's a new one, the server
    /// casts no vote and responds with PreconditionFailed.
    std::optional<QStringList> seenComments = {};
};

/// A member of a set that an emergency approval covers.
struct EmergencyMember
{
    QUuid id = {};
    /// These two are the same as in ApprovalVote.
    std::optional<QStringList> seenWarnings = {};
    std::optional<QStringList> seenComments = {};
};

struct EmergencyVote
{
    QString reason = {};
    /// The next three are the same as in ApprovalVote.
    QString signature = {};
    std::optional<QStringList> seenWarnings = {};
    std::optional<QStringList> seenComments = {};
    /// For a set of changes: every member that still needs approvals.
    std::vector<EmergencyMember> setMembers = {};
};

/// Whether the server rejected a vote because of a warning that `seenWarnings` lacks.
[[nodiscard]] bool isUnseenWarning(const ApiError &error);
/// Whether the server rejected a vote because of a comment that `seenComments` lacks.
[[nodiscard]] bool isUnseenComment(const ApiError &error);

/// Returns the IDs of the request's `colleagueComments`, for `seenComments`.
[[nodiscard]] QStringList colleagueCommentIds(const api::AccessRequest &request);

/// A request for a locked secret (shared/lock/new_order.h).
struct SignedDraft
{
    QString order = {};
    QString signature = {};
    QMap<QString, QByteArray> sealedValues = {};
    /// Only its project, environment, due date, and the corrected and undone request are sent.
    RequestDraft rest = {};
};

/// What a requester adds to an undo. Everything else comes from the undone request.
struct UndoDraft
{
    QString justification = {};
    std::optional<core::Timestamp> notBefore = {};
    std::optional<QUuid> correctsId = {};
    /// That of the preview whose warnings the requester has accepted.
    std::optional<bool> overwriteNewer = {};
    /// As in AccessRequest.
    std::optional<QUuid> setId = {};
    std::optional<std::int64_t> setSize = {};
};

struct NewLink
{
    api::ValueLink link = {};
    core::SecretBytes url = {};
};

class RequestApi
{
public:
    /// `broker` must outlive this object.
    explicit RequestApi(const BrokerClient &broker);

    /// Newest first.
    const Method<Page<api::AccessRequest>, RequestFilter, PageRequest> list;
    /// Returns the figures of the last days, 1 to 31. The text is a time zone with an IANA name
    /// such as `Europe/Berlin`, or an offset such as `UTC+02:00`.
    const Method<api::Overview, int, QString> overview;
    /// The result includes the votes.
    const Method<api::AccessRequest, QUuid> get;
    /// The same with `possibleApprovers`.
    const Method<api::AccessRequest, QUuid> getWithApprovers;
    /// Returns all events, oldest first.
    void timeline(const QUuid &id, QObject *context,
                  ResponseCallback<Page<api::TimelineEvent>> callback) const;

    void timeline(const QUuid &id, CallSlot &slot,
                  ResponseCallback<Page<api::TimelineEvent>> callback) const
    {
        QObject *context = slot.start();
        timeline(id, context, slot.ending(std::move(callback)));
    }

    const Method<api::Explanation, QUuid> explain;
    /// Returns the values that the requester may reveal, oldest first.
    const Method<Page<api::WrapInfo>, QUuid> wraps;

    /// Creates no request.
    const Method<api::RequestPreview, api::RequestDraft> preview;
    const Method<api::AccessRequest, RequestDraft, std::vector<PatchValue>, KeyText> submitPatch;
    /// Fails as `submitPatch` would with empty values for these keys. Creates no request.
    const Method<void, RequestDraft, QStringList> checkPatch;
    /// An older server refuses the call, see isMissingFeature().
    const Method<api::AccessRequest, RequestDraft, KeyText> submitDelete;
    /// Without keys, the request covers the whole secret.
    const Method<api::AccessRequest, RequestDraft, QStringList, KeyText> submitRead;
    const Method<api::AccessRequest, SignedDraft, KeyText> submitSigned;
    void approve(const QUuid &id, const ApprovalVote &vote, const KeyText &key, QObject *context,
                 ResponseCallback<api::AccessRequest> callback) const;
    /// The text is the reason.
    const Method<api::AccessRequest, QUuid, QString, KeyText> reject;
    const Method<api::AccessRequest, QUuid, KeyText> cancel;
    /// Returns the repeat reveal. Without keys, it has those of the named request.
    const Method<api::AccessRequest, QUuid, QStringList, KeyText> revealAgain;
    const Method<api::AccessRequest, QUuid, KeyText> endAccess;
    /// Takes the names of the database users that are gone, and the reason.
    const Method<api::AccessRequest, QUuid, QStringList, QString, KeyText> confirmRemoval;
    /// Oldest first.
    const Method<Page<api::Comment>, QUuid> comments;
    const Method<api::Comment, QUuid, QString, KeyText> comment;
    /// The id is that of the executed change. Both fail with the reason if it cannot be undone.
    const Method<api::UndoPreview, QUuid> previewUndo;
    const Method<api::AccessRequest, QUuid, UndoDraft, KeyText> undo;
    void approveInEmergency(const QUuid &id, const EmergencyVote &vote, const KeyText &key,
                            QObject *context, ResponseCallback<api::AccessRequest> callback) const;
    /// The text is the comment.
    const Method<api::AccessRequest, QUuid, QString, KeyText> closeReview;
    /// For the requester: tells the approvers again, or those who can approve in an emergency.
    const Method<api::AccessRequest, QUuid, KeyText> remind;
    const Method<api::AccessRequest, QUuid, KeyText> callEmergency;
    /// What others ask of the caller, oldest first.
    const Method<Page<api::WantedValue>> wantedValues;
    /// The text is the name of the key.
    const Method<void, QUuid, QString, core::SecretBytes, KeyText> enterValue;
    /// The text is the reason. It rejects the request.
    const Method<void, QUuid, QString, KeyText> decline;
    /// The text is the name of the key. An earlier link for it stops working.
    const Method<NewLink, QUuid, QString> createLink;

private:
    void goOnWithTimeline(const QUuid &id, Page<api::TimelineEvent> soFar, QObject *context,
                          ResponseCallback<Page<api::TimelineEvent>> callback) const;

    const BrokerClient &m_broker;
};

} // namespace sb::client
