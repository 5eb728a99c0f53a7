// Holds calls that the server refused because the last sign-in is too old, until the user has
// reauthenticated.
#pragma once

#include "shared/client/broker_client.h"

#include <functional>
#include <vector>

#include <QObject>

namespace sb::console {

class ProofQueue : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// Queues a refused call. The signature matches client::ProofRequest.
    void add(const client::ApiError &why, std::function<void(bool)> done);

    /// Retries all waiting calls if `isProven` is true. Otherwise, each of them fails with its
    /// refusal.
    void end(bool isProven);

    /// The maximum age of the sign-in that the strictest waiting call accepts, or 0 if unknown.
    [[nodiscard]] int maxAgeSeconds() const { return m_maxAgeSeconds; }

Q_SIGNALS:
    /// Emitted when the first call is queued.
    void proofWanted();
    /// Emitted when no calls are waiting any more.
    void ended();

private:
    std::vector<std::function<void(bool)>> m_waiting;
    int m_maxAgeSeconds = 0;
};

} // namespace sb::console
