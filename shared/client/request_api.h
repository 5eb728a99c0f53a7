// Typed client for access requests. Values are revealed through BrokerClient::reveal.
#pragma once

#include "shared/api/decision.h"
#include "shared/api/explanation.h"
#include "shared/api/finished_change.h"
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
    /// With `mayDecide`: also include requests whose emergency review the caller can close.
    bool withReviews = false;
    std::optional<core::Timestamp> since = {};
    std::optional<core::Timestamp> until = {};
    /// Only requests that started a timed access that is still running.
    bool runningAccess = false;
    /// Only emergencies whose review is open.
    bool toReview = false;
    QString secretId = {};
    /// Only the members of this set, without the requests that corrections have replaced.
    QString setId = {};
    /// Only pending and approved requests, and running timed accesses.
    bool isOpen = false;
    /// Only requests on which the caller has voted.
    bool decidedByMe = false;
    /// Only requests that the caller can approve in an emergency.
    bool mayUseEmergency = false;
    /// Text to search for in the secret's name, its keys, the justification or the requester's
    /// name.
    QString search = {};
    bool withSummary = false;
    /// One entry for each set, whose summary describes the whole set. Requires `withSummary`.
    bool foldsSets = false;
};

/// A request for a locked secret (shared/lock/new_order.h).
struct SignedDraft
{
    QString order = {};
    QString signature = {};
    QMap<QString, QByteArray> sealedValues = {};
    /// Only the store, project, environment, due date, and the IDs of the corrected and undone
    /// requests are sent.
    RequestDraft rest = {};
};

/// What a requester adds to an undo. Everything else comes from the undone request.
struct UndoDraft
{
    QString justification = {};
    std::optional<core::Timestamp> notBefore = {};
    std::optional<QUuid> correctsId = {};
    /// Copied from the preview whose warnings the requester accepted.
    std::optional<bool> overwriteNewer = {};
};

/// One request of a set, before it's submitted.
struct SetMemberDraft
{
    /// An undo uses only `undoesId`, `justification`, `notBefore` and `overwriteNewer`.
    RequestDraft draft = {};
    /// For a change. In a check, an empty value stands in for one that isn't known yet.
    std::vector<PatchValue> values = {};
    /// For a read. Without keys, it covers the whole secret.
    QStringList keys = {};
};

enum class SetType { Patch, Read, Undo };

struct SetDraft
{
    SetType type = SetType::Patch;
    std::vector<SetMemberDraft> members = {};
};

/// What the server found out about one member of a draft.
struct MemberCheck
{
    /// For a change or a read, if the caller may list the secret.
    std::optional<api::RequestPreview> preview = {};
    std::optional<api::UndoPreview> undoPreview = {};
    /// These two replace those of `preview` if there is none, unless the member is refused.
    QStringList plainKeys = {};
    QString plainText = {};
    /// Why submitting this member would fail, with pointers into the member's own body.
    std::optional<ApiError> refusal = {};
};

struct SetCheck
{
    /// In the order of the draft.
    std::vector<MemberCheck> members = {};
};

/// Returns the index of the member that an error from `submitSet` is about, if any.
[[nodiscard]] std::optional<std::size_t> refusedMemberOf(const ApiError &error);

/// Whether the server refused a decision because of something that its `seen` token lacks.
[[nodiscard]] bool isUnseenUpdate(const ApiError &error);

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
    /// Returns statistics for the given number of past days, from 1 to 31. The string is a time
    /// zone: an IANA name such as `Europe/Berlin`, or an offset such as `UTC+02:00`.
    const Method<api::Overview, int, QString> overview;
    /// The result includes the votes.
    const Method<api::AccessRequest, QUuid> get;
    /// Like `get`, but also returns `possibleApprovers`.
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

    /// Previews a draft without creating a request.
    const Method<api::RequestPreview, api::RequestDraft> preview;
    const Method<api::AccessRequest, RequestDraft, std::vector<PatchValue>, KeyText> submitPatch;
    /// Checks a draft without creating a request. It fails in the same cases as `submitPatch` would
    /// with empty values for these keys.
    const Method<void, RequestDraft, QStringList> checkPatch;
    const Method<api::AccessRequest, RequestDraft, KeyText> submitDelete;
    /// If no keys are given, the request covers the whole secret.
    const Method<api::AccessRequest, RequestDraft, QStringList, KeyText> submitRead;
    const Method<api::AccessRequest, SignedDraft, KeyText> submitSigned;
    /// Checks 1 to 50 members without creating a request.
    const Method<SetCheck, SetDraft> checkSet;
    /// Submits all members or none, and returns them in the order of the draft.
    const Method<Page<api::AccessRequest>, SetDraft, KeyText> submitSet;
    const Method<api::DecisionPreview, api::DecisionPreviewInput> previewDecision;
    /// Decides all requests or none, and returns them in the order of their IDs in the input.
    const Method<Page<api::AccessRequest>, api::DecisionInput, KeyText> decide;
    /// Creates a repeat reveal and returns it. If no keys are given, it uses the original request's
    /// keys.
    const Method<api::AccessRequest, QUuid, QStringList, KeyText> revealAgain;
    const Method<api::AccessRequest, QUuid, KeyText> endAccess;
    /// Confirms that database users were removed. Takes their names and the reason.
    const Method<api::AccessRequest, QUuid, QStringList, QString, KeyText> confirmRemoval;
    /// Oldest first.
    const Method<Page<api::Comment>, QUuid> comments;
    const Method<api::Comment, QUuid, QString, KeyText> comment;
    /// Both of these find changes to the secrets of the caller's team, even if the caller can't see
    /// their requests. The string is an ID, or at least its first 4 characters.
    const Method<Page<api::FinishedChange>, QString> changesById;
    const Method<Page<api::FinishedChange>, QUuid> changesOfSet;
    /// Both of these take the ID of the executed change, and fail with an explanation if it can't
    /// be undone.
    const Method<api::UndoPreview, QUuid> previewUndo;
    const Method<api::AccessRequest, QUuid, UndoDraft, KeyText> undo;
    /// For the requester: `remind` notifies the approvers again, and `callEmergency` alerts the
    /// emergency approvers.
    const Method<api::AccessRequest, QUuid, KeyText> remind;
    const Method<api::AccessRequest, QUuid, KeyText> callEmergency;
    /// Returns the values that others have asked the caller to enter, oldest first.
    const Method<Page<api::WantedValue>> wantedValues;
    /// The string is the key's name.
    const Method<void, QUuid, QString, core::SecretBytes, KeyText> enterValue;
    /// Declines to enter a value, which rejects the request. The string is the reason.
    const Method<void, QUuid, QString, KeyText> decline;
    /// Creates a link for the key that the string names. Any earlier link for that key stops
    /// working.
    const Method<NewLink, QUuid, QString> createLink;

private:
    void fetchRestOfTimeline(const QUuid &id, Page<api::TimelineEvent> soFar, QObject *context,
                             ResponseCallback<Page<api::TimelineEvent>> callback) const;

    const BrokerClient &m_broker;
};

} // namespace sb::client
