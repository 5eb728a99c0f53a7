// Adds the agents' side to RequestFixture: job queue, exchange of values, and agents.
#pragma once

#include "server/agents/agent_enrollment.h"
#include "server/agents/agent_lifecycle.h"
#include "server/execution/job_admin.h"
#include "server/execution/job_queue.h"
#include "server/execution/wrap_exchange.h"
#include "shared/crypto/random_source.h"
#include "tests/support/services/request_fixture.h"

namespace sb::test {

class JobFixture : public RequestFixture
{
public:
    explicit JobFixture(services::JobLimits limits = {});

    QUuid mint(const QJsonObject &scope = {});
    [[nodiscard]] static domain::CallContext asAgent(const QUuid &agent);
    /// Submits a patch as `dora`, approves it as `abe` and returns the request's id.
    QUuid approvedPatch(const std::vector<std::pair<QString, QByteArray>> &values = {
                            {QStringLiteral("K"), QByteArray("v")}});
    QUuid approvedRead(const QStringList &keys = {QStringLiteral("K")});
    /// Returns the only wrap of a request with that key.
    [[nodiscard]] QUuid wrapOf(const QUuid &request, const QByteArray &key = "K") const;
    /// Enqueues a discover job with that agent_scope and returns its id.
    QUuid discover(const QJsonObject &scope = {});
    /// Claims a job. The id is null if there is none.
    api::Job claim(const QUuid &agent);
    /// Claims a job. Fails the test if there is none.
    api::Job claimed(const QUuid &agent);
    /// Ends all leases now.
    void lapse() const;
    [[nodiscard]] QUuid jobOf(const QUuid &request) const;
    [[nodiscard]] QString jobStatus(const QUuid &job) const;

    crypto::SystemRandom random;
    services::JobQueue queue;
    services::JobAdmin board{unitOfWork};
    services::WrapExchange exchange{unitOfWork, kms, fingerprints};
    services::AgentEnrollment enrollment{unitOfWork, random};
    services::AgentLifecycle lifecycle{unitOfWork};
    QUuid admin = addUser(QStringLiteral("Ann"), {QStringLiteral("admin")});
    QUuid dora = addUser(QStringLiteral("Dora"), {QStringLiteral("developer")});
    QUuid abe = addUser(QStringLiteral("Abe"), {QStringLiteral("approver")});
};

/// Returns the error code of the API, or "none" for success.
template <typename T> QString codeOf(const core::Result<T> &result)
{
    return result ? QStringLiteral("none") : core::errorCodeName(result.error().code).toString();
}

} // namespace sb::test
