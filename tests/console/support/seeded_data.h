// Sample data of a server after some weeks of use: users, agents, requests in every state, and
// their events.
#pragma once

#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/argocd_server.h"

#include <map>

namespace sb::test {

struct SeededData
{
    QString pendingRequest = {};
    /// Executed read request of `dora` with two unrevealed values.
    QString readableRequest = {};
    QString agentId = {};
    /// The ID of the secret of `readableRequest`.
    QString secret = {};
};

/// Adds users to those of the bench: ann (admin), abe and zoe (approvers), dora and li
/// (developers).
SeededData seed(BrokerFixture &broker);

/// Adds projects, environments, workflows, policies, a service account, a scoped grant and
/// discovered secrets.
void seedAdministration(BrokerFixture &broker);

/// Enables GitOps and allows connections to the test's ArgoCD.
void withGitops(config::ServerConfig &config);
/// Adds that ArgoCD with a mapping for the shop's secrets.
void seedIntegration(BrokerFixture &broker, const ArgocdServer &argocd);

/// Executes the single queued read job as that agent: claims it, posts the values and completes it.
void completeRead(BrokerFixture &broker, const BrokerFixture::BenchAgent &agent,
                  const QString &request, const std::map<QString, QByteArray> &values);

} // namespace sb::test
