#include "console/session/proof_queue.h"

#include <algorithm>
#include <utility>

namespace sb::console {

void ProofQueue::add(const client::ApiError &why, std::function<void(bool)> done)
{
    const bool isFirst = m_waiting.empty();
    const int maxAge = why.error.maxAgeSeconds;
    m_maxAgeSeconds = isFirst ? maxAge : std::min(m_maxAgeSeconds, maxAge);
    m_waiting.push_back(std::move(done));
    if (isFirst)
        Q_EMIT proofWanted();
}

void ProofQueue::end(bool isProven)
{
    if (m_waiting.empty())
        return;
    const auto waiting = std::exchange(m_waiting, {});
    // Emit this first so that the dialog closes, because the calls may open other dialogs.
    Q_EMIT ended();
    for (const auto &done : waiting)
        done(isProven);
}

} // namespace sb::console

#include "moc_proof_queue.cpp"
