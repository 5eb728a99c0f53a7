// Decides how a read's values are revealed: decrypted with the key of its kept order, as plaintext,
// or not at all.
#pragma once

#include "cli/core/session.h"
#include "shared/lock/kept_orders.h"

#include <functional>

namespace sb::cli {

class ValueOpener
{
public:
    /// Ends the command if the values can't be revealed on this machine. The same opener also
    /// handles repeat reveals of the request.
    ValueOpener(const Session &session, const QUuid &requestId);
    /// Saves a call if the caller has already fetched the request.
    ValueOpener(const Session &session, const api::AccessRequest &unverified);

    [[nodiscard]] bool isSealed() const { return m_kept.has_value(); }

    /// Decrypts the value if it's sealed.
    [[nodiscard]] client::ApiResult<client::RevealedValue> open(client::RevealedValue revealed);

    /// Marks a secret key as opened, because an earlier command already opened and saved its value.
    void noteOpened(const QString &key) { m_unopened.removeAll(key); }

    /// The keys in the signed order whose values haven't been opened. Empty without an order.
    [[nodiscard]] const QStringList &unopenedKeys() const { return m_unopened; }

    /// Deletes the order's decryption key once there are no values left to reveal.
    void finish() const;

private:
    void check(const std::function<api::AccessRequest()> &fetch);

    const Session &m_session;
    QUuid m_requestId;
    std::optional<lock::KeptOrder> m_kept;
    QStringList m_unopened;
};

} // namespace sb::cli
