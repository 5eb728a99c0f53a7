#include "server/platform/http/body_budget.h"

#include "server/platform/http/route.h"

#include <algorithm>
#include <utility>

#include <QHash>

namespace sb::http {

namespace {

constexpr std::size_t users = 0;
constexpr std::size_t agents = 1;
constexpr std::size_t reports = 2;
constexpr std::size_t largeReports = 3;
/// One identity may use a share divided by this number, or hold a single body of any size.
constexpr qint64 identitiesInShare = 4;

} // namespace

BodyBudget::BodyBudget(const Limits &limits)
    : m_limits{limits.userBodyBytes, limits.agentBodyBytes, limits.reportBodyBytes,
               limits.largeReportBodyBytes}
{}

bool BodyBudget::isForJob(const Route &route) const
{
    return route.workerPool == WorkerPool::Reserved && route.bodyLimit <= m_limits[agents];
}

std::size_t BodyBudget::shareOf(const Route &route, qint64 bytes) const
{
    if (route.workerPool != WorkerPool::Reserved)
        return users;
    if (isForJob(route))
        return agents;
    // A report this large would fill the report share by itself, so it goes to a separate share,
    // and smaller reports don't have to wait for it.
    return bytes > m_limits[reports] / 2 ? largeReports : reports;
}

void BodyBudget::ask(const void *who, const QString &identity, const Route &route, qint64 bytes,
                     Granted granted)
{
    const std::size_t share = shareOf(route, bytes);
    m_claims.push_back({who, share, identity, bytes, std::move(granted)});
    serve(share);
}

void BodyBudget::keep(const void *who, qint64 bytes)
{
    const auto claim = std::find_if(m_claims.begin(), m_claims.end(),
                                    [&](const Claim &each) { return each.who == who; });
    if (claim == m_claims.end())
        return;
    const std::size_t share = claim->share;
    claim->bytes = std::min(claim->bytes, bytes);
    if (bytes == 0)
        m_claims.erase(claim);
    serve(share);
}

void BodyBudget::serve(std::size_t share)
{
    qint64 all = 0;
    QHash<QString, qint64> takenBy;
    for (const Claim &claim : m_claims) {
        if (claim.share == share && !claim.granted) {
            all += claim.bytes;
            takenBy[claim.identity] += claim.bytes;
        }
    }
    std::vector<Granted> served;
    for (Claim &claim : m_claims) {
        if (claim.share != share || !claim.granted)
            continue;
        qint64 &has = takenBy[claim.identity];
        // This claim has to wait for its own identity's other bodies, but later claims don't.
        if (has > 0 && has + claim.bytes > m_limits[share] / identitiesInShare)
            continue;
        if (all + claim.bytes > m_limits[share])
            break;
        all += claim.bytes;
        has += claim.bytes;
        served.push_back(std::exchange(claim.granted, {}));
    }
    // Run the callbacks after the loop, because they may modify the claims.
    for (const Granted &granted : served)
        granted();
}

qint64 BodyBudget::taken() const
{
    qint64 all = 0;
    for (const Claim &claim : m_claims)
        all += claim.granted ? 0 : claim.bytes;
    return all;
}

} // namespace sb::http
