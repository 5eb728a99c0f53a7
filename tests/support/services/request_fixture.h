// The services that handle requests, on a new database with users and roles. Helper functions
// replace the steps of agents.
#pragma once

#include "server/platform/transactions/fingerprint_key.h"
#include "server/requests/decide/request_decision.h"
#include "server/requests/query/request_explanation.h"
#include "server/requests/query/request_timeline.h"
#include "server/requests/request_expiry.h"
#include "server/requests/submit/request_submission.h"
#include "server/requests/values/wrap_reveal.h"
#include "tests/support/services/fake_kms.h"
#include "tests/support/services/postgres_fixture.h"

#include <utility>
#include <vector>

namespace sb::test {

class RequestFixture
{
public:
    RequestFixture();

    /// Creates a user with these roles as global grants.
    QUuid addUser(const QString &name, const QStringList &roles = {});
    QUuid addService(const QString &name, const QStringList &roles = {});
    QUuid addRole(const QString &name, const QStringList &permissions);
    void grant(const QUuid &user, const QString &role, const QByteArray &scope = "{}");
    void revokeGrants(const QUuid &user);
    QUuid addProject(const QString &name, const QStringList &environments);
    /// Puts the files under `prefix` into the environment. The default covers `aPatch` and `aRead`.
    void addTarget(const QString &environment, const QString &prefix = QStringLiteral("app/"));
    /// Changes columns of the default workflow, e.g. "min_approvers = 2".
    void setWorkflow(const QByteArray &assignments);

    /// Returns a call by that user with the permissions that the database holds now.
    [[nodiscard]] domain::CallContext as(const QUuid &user);
    /// The same, with a login.
    [[nodiscard]] domain::CallContext loggedIn(const QUuid &user);
    [[nodiscard]] static domain::CallContext asSystem();

    /// Returns a patch of `file` `app/db` with one value per key.
    [[nodiscard]] static services::Submission
    aPatch(const std::vector<std::pair<QString, QByteArray>> &values = {
               {QStringLiteral("K"), QByteArray("v")}});
    [[nodiscard]] static services::Submission aRead(const QStringList &keys = {});
    /// Submits a request. An error fails the test.
    QUuid submitted(const QUuid &user, const services::Submission &submission);
    /// Stores a value for an approved read, like an agent. Returns the wrap's id.
    QUuid postWrap(const QUuid &request, const QString &key, const QByteArray &value);
    /// Completes the job like an agent, so that the request is executed.
    void complete(const QUuid &request);

    void sql(const QByteArray &text) const;
    [[nodiscard]] QString value(const QByteArray &text) const;
    [[nodiscard]] int count(const QByteArray &fromAndWhere) const;
    [[nodiscard]] QString statusOf(const QUuid &request) const;
    [[nodiscard]] std::optional<domain::AccessRequest> stored(const QUuid &request);

    TestDatabase db;
    services::AuditLog auditLog;
    services::UnitOfWork unitOfWork{db.database, auditLog};
    FakeKms kms;
    services::FingerprintKey fingerprints{core::SecretBytes(32)};
    services::PlainSettings plainSettings{fingerprints};
    services::RequestQuery query{unitOfWork, services::PlainChanges(plainSettings, fingerprints)};
    services::RequestSubmission submission{unitOfWork, kms, query};
    services::RequestDecision decision{unitOfWork, query};
    services::WrapReveal reveal{unitOfWork, kms};
    services::RequestExpiry expiry{unitOfWork};
    services::RequestExplainer explainer{unitOfWork, query};
    services::RequestTimeline timeline{unitOfWork};
};

/// Returns the id as SQL text with quotes.
QByteArray quoted(const QUuid &id);

} // namespace sb::test
