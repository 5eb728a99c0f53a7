// Decides how the values of a read are revealed: sealed by its kept order, in plain, or not at all.
#pragma once

#include "cli/core/session.h"
#include "shared/lock/kept_orders.h"

namespace sb::cli {

class ValueOpener
{
public:
    /// Ends the command if this machine cannot reveal the values. The opener also serves the repeat
    /// reveals of the request.
    ValueOpener(const Session &session, const QUuid &requestId);

    [[nodiscard]] bool isSealed() const { return m_kept.has_value(); }

    /// Returns the value of the wrap's key from the server's response.
    [[nodiscard]] client::ApiResult<client::RevealedValue>
    open(const api::WrapInfo &wrap, client::ApiResult<client::RevealedValue> response);

    /// For a key whose value an earlier command has opened and saved.
    void noteOpened(const QString &key) { m_unopened.removeAll(key); }

    /// Names the keys of the order that were not opened.
    void reportMissing() const;
    /// Deletes the order's key once no value is left.
    void finish() const;

private:
    const Session &m_session;
    QUuid m_requestId;
    std::optional<lock::KeptOrder> m_kept;
    QStringList m_unopened;
};

} // namespace sb::cli
