// A complete server with GitOps and a fake ArgoCD, with the shortest poll interval.
#pragma once

#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/argocd_server.h"

namespace sb::test {

class GitopsFixture : public BrokerFixture
{
public:
    /// `adjust` has the same meaning as in BrokerFixture.
    explicit GitopsFixture(const std::function<void(config::ServerConfig &)> &adjust = {});

    /// Returns the body of POST /argocd-endpoints for `argocd`. `more` is appended, e.g. `,"x":1`.
    [[nodiscard]] QByteArray endpointBody(const QByteArray &name = "prod",
                                          const QByteArray &token = ArgocdServer::token,
                                          const QByteArray &more = {}) const;
    /// Creates an endpoint as `admin` and returns its id.
    QString addEndpoint(const QByteArray &name = "prod",
                        const QByteArray &token = ArgocdServer::token);
    /// Maps `file` secrets below `app/` to the application and returns the mapping's id.
    QString addMapping(const QString &endpoint, const QByteArray &name = "shop",
                       const QByteArray &more = {});
    /// Submits a patch as `developer`, approves and completes it, and returns the request's id.
    QString executedPatch();
    /// Waits for `polls` more polls of the request's first observation and returns it. Returns an
    /// empty object after ten seconds.
    QJsonObject polled(const QString &request, int polls = 1);
    /// Waits until the first observation has that state. Returns its last version.
    QJsonObject inState(const QString &request, const QString &state);
    /// Moves the execution time of the patch back by `seconds`.
    void shiftExecution(const QString &request, int seconds) const;
    [[nodiscard]] QJsonObject observation(const QString &request);

    ArgocdServer argocd;

private:
    BenchAgent m_agent;
};

} // namespace sb::test
