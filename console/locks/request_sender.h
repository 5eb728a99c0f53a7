// Sends the requests of one dialog. A request for a locked secret is sent as a signed order.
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

/// The parts of a request that aren't in the draft. See lock::OrderOptions for the members.
struct RequestContent
{
    std::shared_ptr<const std::vector<client::PatchValue>> values = {};
    QStringList keys = {};
    QString undo = {};
};

/// Wraps the callback of an unsigned request. The wrapper reports an error if the server responds
/// with the ID of a signed order that this machine has saved.
[[nodiscard]] client::ResponseCallback<api::AccessRequest>
withoutOrder(client::ResponseCallback<api::AccessRequest> done);

/// Returns the request body for previewing a request on the secret in `draft`.
[[nodiscard]] api::PlacedDraft placedDraftOf(const client::RequestDraft &draft,
                                             api::RequestType type, const QStringList &keys,
                                             const QStringList &removed = {});

class RequestSender
{
public:
    /// A secret that the user may not list has no preview.
    using Previews = std::vector<std::optional<api::RequestPreview>>;

    /// `session` must outlive the sender.
    explicit RequestSender(Session &session) : m_session(session) {}

    /// Fetches the preview of `draft`. Once a preview reports a secret as locked, no plaintext
    /// value is sent for that secret. `context` must not outlive the sender.
    void preview(const api::PlacedDraft &draft, QObject *context,
                 const client::ResponseCallback<api::RequestPreview> &done);
    /// Like `preview`, but fetches the previews of 1 to `api::maxSetSize` changes with one call.
    void previewAll(const std::vector<api::PlacedDraft> &drafts, QObject *context,
                    const client::ResponseCallback<Previews> &done);
    /// True if the server must be asked whether one of the secrets is locked, because this machine
    /// has neither a lock file nor a preview for it.
    [[nodiscard]] bool mustAskForLocks(const std::vector<client::RequestDraft> &drafts) const;
    /// Fetches the missing previews to learn which secrets are locked. If this succeeds,
    /// mustAskForLocks() returns false.
    void askForLocks(const std::vector<client::RequestDraft> &drafts, QObject *context,
                     const client::ResponseCallback<void> &done);
    /// Like ownLockOf(), but also fails if the server reports the secret as locked and this machine
    /// has no lock file for it.
    [[nodiscard]] FoundLock lockOf(const api::AccessRequest &draft) const;

    /// Records that the user typed or confirmed these secrets. Plaintext values aren't sent to any
    /// others without confirmation.
    void noteIntended(const lock::Secrets &secrets);
    /// Returns the secrets that the user must still confirm before one value is sent to all of
    /// `drafts`. Fails like lockOf().
    [[nodiscard]] core::Result<lock::Secrets>
    unconfirmedOf(const std::vector<client::RequestDraft> &drafts) const;

    /// Sends the request. `done` may be called synchronously. `context` must not outlive the
    /// sender.
    void send(const client::RequestDraft &draft, const RequestContent &content,
              const client::KeyText &key, QObject *context,
              const client::ResponseCallback<api::AccessRequest> &done);

    /// Like `send`, for a whole set. It can't include locked secrets.
    void sendSet(const client::SetDraft &set, const client::KeyText &key, QObject *context,
                 const client::ResponseCallback<client::Page<api::AccessRequest>> &done);

    /// True once an order has been sent. The order is only saved on this machine when the response
    /// arrives.
    [[nodiscard]] bool hasSigned() const { return !m_attempts.empty(); }

private:
    struct Attempt
    {
        lock::NewOrder made = {};
        /// Key names and HMACs of their values. They let us detect that the user has changed a
        /// value, without storing the values.
        QByteArrayList valueMarks = {};
    };

    /// The secret as typed, and whether it has `unnamed_store` set.
    using AskedPlace = std::pair<api::Location, std::optional<bool>>;

    [[nodiscard]] bool mustAskFor(const client::RequestDraft &draft) const;
    void notePreview(const api::PlacedDraft &draft, bool isLocked);
    /// Fails if the user must confirm the secret before these values are sent as plaintext.
    [[nodiscard]] core::Result<void>
    checkIntended(const client::RequestDraft &draft,
                  const std::vector<client::PatchValue> &values) const;
    void sendPlain(const client::RequestDraft &draft, const RequestContent &content,
                   const client::KeyText &key, QObject *context,
                   const client::ResponseCallback<api::AccessRequest> &done);
    /// Returns the order already signed for this idempotency key, or signs a new one if there is
    /// none or the request has changed.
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
