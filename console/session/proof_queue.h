// Calls that the server has refused because the last sign-in is too long ago. They wait until the
// user has proven their identity again.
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

    /// A client::ProofRequest.
    void add(const client::ApiError &why, std::function<void(bool)> done);

    /// Sends all waiting calls again, or reports to each that it was refused.
    void end(bool isProven);

    /// How long ago the proof may be, for the strictest of the waiting calls. 0: unknown.
    [[nodiscard]] int maxAgeSeconds() const { return m_maxAgeSeconds; }

Q_SIGNALS:
    /// The first call waits.
    void proofWanted();
    /// No call waits any longer.
    void ended();

private:
    std::vector<std::function<void(bool)>> m_waiting;
    int m_maxAgeSeconds = 0;
};

} // namespace sb::console
