// Sends the requests of one dialog. That for a locked secret goes as a signed order.
#pragma once

#include "console/locks/known_locks.h"
#include "console/session/session.h"
#include "shared/api/placed_draft.h"
#include "shared/lock/new_order.h"
#include "shared/lock/plain_values.h"

#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace sb::console {

/// What the user asks for besides the draft, as in lock::OrderOptions.
struct RequestContent
{
    std::shared_ptr<const std::vector<client::PatchValue>> values = {};
    QStringList keys = {};
    QString undo = {};
};

/// Wraps `done` for a request without an order. It fails if the response has a kept order's ID.
[[nodiscard]] client::ResponseCallback<api::AccessRequest>
withoutOrder(client::ResponseCallback<api::AccessRequest> done);

class RequestSender
{
public:
    /// `session` must outlive the sender.
    explicit RequestSender(Session &session) : m_session(session) {}

    /// Asks for the preview of `draft`. Once that says “locked”, no plain value goes to the secret.
    /// `context` must not outlive the sender.
    void preview(const api::PlacedDraft &draft, QObject *context,
                 const client::ResponseCallback<api::RequestPreview> &done);
    /// True if one of the secrets may be locked without this machine knowing it.
    [[nodiscard]] bool mustAskForLocks(const std::vector<client::RequestDraft> &drafts) const;
    /// Asks for the missing previews. After a success, mustAskForLocks() is false.
    void askForLocks(const std::vector<client::RequestDraft> &drafts, QObject *context,
                     const client::ResponseCallback<void> &done);
    /// Also fails for a secret that only the server calls locked.
    [[nodiscard]] FoundLock lockOf(const api::AccessRequest &draft) const;

    /// The user has typed or confirmed these secrets. A plain value goes to no other.
    void noteIntended(const lock::Secrets &secrets);
    /// For one value that goes to all of `drafts`. Fails like lockOf().
    [[nodiscard]] core::Result<lock::Secrets>
    unconfirmedOf(const std::vector<client::RequestDraft> &drafts) const;

    /// May call back at once. `context` must not outlive the sender.
    void send(const client::RequestDraft &draft, const RequestContent &content,
              const client::KeyText &key, QObject *context,
              const client::ResponseCallback<api::AccessRequest> &done);

    /// True once an order has left. It is kept only when the answer arrives.
    [[nodiscard]] bool hasSigned() const { return !m_attempts.empty(); }

private:
    struct Attempt
    {
        lock::NewOrder made = {};
        /// Tells whether the user has changed a value since, without keeping one.
        QByteArrayList valueMarks = {};
    };

    /// The secret as typed, and whether its store is the one without a name.
    using AskedPlace = std::pair<api::Location, std::optional<bool>>;

    [[nodiscard]] bool mustAskFor(const client::RequestDraft &draft) const;
    void sendPlain(const client::RequestDraft &draft, const RequestContent &content,
                   const client::KeyText &key, QObject *context,
                   const client::ResponseCallback<api::AccessRequest> &done);
    /// Returns the earlier order of this key, unless the user now asks for something else.
    [[nodiscard]] core::Result<std::shared_ptr<const Attempt>>
    attemptFor(const lock::LockedSecret &locked, const core::SecretBytes &signingKey,
               const client::RequestDraft &draft, const RequestContent &content,
               const client::KeyText &key);

    Session &m_session;
    lock::Secrets m_lockedOnServer;
    std::vector<AskedPlace> m_checkedPlaces;
    lock::Secrets m_intended;
    std::map<client::KeyText, std::shared_ptr<const Attempt>> m_attempts;
};

} // namespace sb::console
