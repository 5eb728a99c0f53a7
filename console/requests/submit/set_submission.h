// Submits several requests as one set: either all of them exist afterwards, or the set is
// withdrawn.
#pragma once

#include "console/locks/request_sender.h"
#include "shared/client/idempotency_key.h"

#include <QCheckBox>

namespace sb::console {

/// True if these secrets can form a set. This is only a local check, and the server may still
/// refuse.
[[nodiscard]] bool canFormSet(const std::vector<client::RequestDraft> &secrets,
                              const RequestSender &sender);
/// Creates the “Decide together” check box, which is initially hidden.
[[nodiscard]] QCheckBox *makeTogetherBox(QWidget *parent);

class SetSubmission
{
public:
    struct Member
    {
        client::RequestDraft draft = {};
        RequestContent content = {};
        /// For an undo: the change to undo, and the value from the preview that the user saw.
        QUuid undoneId = {};
        std::optional<bool> overwriteNewer = {};
    };

    /// Receives either all created requests, or an empty list and an error message.
    using Done = std::function<void(const std::vector<api::AccessRequest> &, const QString &)>;

    /// All arguments must outlive this object.
    SetSubmission(Session &session, RequestSender &sender, client::CallSlot &call)
        : m_session(session), m_sender(sender), m_call(call)
    {}

    /// Checks every change before it submits the first one.
    void start(std::vector<Member> members, Done done);

private:
    void checkFrom(std::size_t at);
    void submitNext();
    void takeResponse(const client::ApiResult<api::AccessRequest> &response);
    /// Withdraws the requests created so far. One call withdraws a whole set of changes, but reads
    /// need one call each.
    void withdrawFrom(std::size_t at, const QString &cause);
    void finish(const QString &problem);
    [[nodiscard]] QString causeAt(std::size_t at, const client::ApiError &error) const;

    Session &m_session;
    RequestSender &m_sender;
    client::CallSlot &m_call;
    std::vector<Member> m_members;
    std::vector<api::AccessRequest> m_created;
    Done m_done;
    /// The idempotency key of the set's first request. It's kept between attempts, so that a retry
    /// doesn't create that request again if its response was lost.
    client::IdempotencyKey m_firstKey;
};

/// Submits an unsigned undo for a member that has an `undoneId`.
void sendUndo(Session &session, const SetSubmission::Member &member, const client::KeyText &key,
              QObject *context, const client::ResponseCallback<api::AccessRequest> &done);

} // namespace sb::console
