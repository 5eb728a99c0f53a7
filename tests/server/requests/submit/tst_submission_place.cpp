// Project, environment and cluster of a request that leaves some of them out. Only callers with
// permission for the secret learn why a submission is ambiguous.
#include "shared/core/wording.h"
#include "tests/support/services/request_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using services::Submission;
using test::RequestFixture;

class TestSubmissionPlace : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void storeNameIsRequiredIfEnvironmentDependsOnIt();
    void missingSecretStillResolvesToItsStore();
    void environmentNamesAreUnicodeNormalized();
    void namingEnvironmentDoesNotGrantAccessOutsideItsTargets();
    void errorsDoNotLeakSecretsOutsideCallersScope();
    void namingProjectDoesNotPlaceSecretInIt_data();
    void namingProjectDoesNotPlaceSecretInIt();
    void storedRequestKeepsProjectThatItNamed();
};

/// Without a cluster, an agent of another cluster could claim the job.
void TestSubmissionPlace::storeNameIsRequiredIfEnvironmentDependsOnIt()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    fixture.addProject(u"shop"_s, {u"prod"_s});
    fixture.sql("INSERT INTO environment_targets (environment_id, provider_type, cluster_name, "
                "secret_ref_prefix) SELECT id, 'file', 'eu', 'app/' FROM environments");
    Submission submission = RequestFixture::aPatch();
    const auto refused = fixture.submission.submit(fixture.as(user), submission);
    QCOMPARE(refused.error().code, ErrorCode::ClusterAmbiguous);
    QCOMPARE(refused.error().details.front().pointer, u"/cluster_name"_s);
    fixture.sql(test::awaitingStore("eu", "file") + test::awaitingStore("us", "file"));
    submission.clusterName = u"eu"_s;
    QCOMPARE(fixture.submission.submit(fixture.as(user), submission)->environment, u"prod"_s);
    submission.clusterName = u"us"_s;
    QCOMPARE(fixture.submission.submit(fixture.as(user), submission)->environment, std::nullopt);
    // If discovery has seen the secret in one cluster only, the cluster may be left out.
    fixture.sql(test::listedSecret("eu", "file", "app/db"));
    QCOMPARE(fixture.submission.submit(fixture.as(user), RequestFixture::aPatch())->environment,
             u"prod"_s);
}

/// A secret can be missing for a day because its agent cannot list it. Policies for its cluster
/// must still match.
void TestSubmissionPlace::missingSecretStillResolvesToItsStore()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    fixture.sql("INSERT INTO secrets (cluster_name, provider_type, secret_ref, status) VALUES "
                "('eu', 'file', 'app/db', 'missing')" +
                test::linkStores);
    const auto cluster = [&] {
        return fixture.submission.submit(fixture.as(user), RequestFixture::aPatch())->clusterName;
    };
    QCOMPARE(cluster(), u"eu"_s);
    // The secret of the same name in another store may be another one.
    fixture.sql(test::listedSecret("us", "file", "app/db"));
    QCOMPARE(fixture.submission.submit(fixture.as(user), RequestFixture::aPatch()).error().code,
             ErrorCode::ClusterAmbiguous);
}

/// Some systems send an accent as a separate character. Policies and grants see the stored name.
void TestSubmissionPlace::environmentNamesAreUnicodeNormalized()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QString stored = u"caf\u00e9"_s;
    const QUuid shop = fixture.addProject(u"shop"_s, {stored});
    auto submission = RequestFixture::aPatch();
    submission.projectId = shop;
    submission.environment = u"cafe\u0301"_s;
    fixture.addTarget(stored);
    const auto claimed = fixture.submission.submit(fixture.as(user), submission);
    QVERIFY2(claimed, qPrintable(claimed ? QString() : claimed.error().message));
    QCOMPARE(claimed->environment, stored);
}

/// A permission for one environment does not allow requests for other secrets under the name of
/// that environment.
void TestSubmissionPlace::namingEnvironmentDoesNotGrantAccessOutsideItsTargets()
{
    RequestFixture fixture;
    const QUuid shop = fixture.addProject(u"shop"_s, {u"dev"_s, u"prod"_s});
    fixture.sql(
        "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
        "SELECT id, 'file', 'dev/' FROM environments WHERE name = 'dev'");
    const QUuid user = fixture.addUser(u"Dora"_s);
    fixture.grant(user, u"developer"_s, R"({"environment": "dev"})");
    const auto errorFor = [&](const QString &ref) {
        Submission submission = RequestFixture::aRead();
        submission.targetSecretRef = ref;
        submission.projectId = shop;
        submission.environment = u"dev"_s;
        const auto made = fixture.submission.submit(fixture.as(user), submission);
        return made ? std::nullopt : std::optional(made.error().code);
    };
    QCOMPARE(errorFor(u"dev/db"_s), std::nullopt);
    QCOMPARE(errorFor(u"prod/db"_s), ErrorCode::EnvironmentMismatch);
}

/// Without permission, a caller must not learn whether a secret exists, in which clusters, or in
/// which project.
void TestSubmissionPlace::errorsDoNotLeakSecretsOutsideCallersScope()
{
    RequestFixture fixture;
    const QUuid shop = fixture.addProject(u"shop"_s, {u"prod"_s, u"dev"_s});
    fixture.sql(
        "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
        "SELECT id, 'file', name || '/' FROM environments;"
        "INSERT INTO secrets (cluster_name, provider_type, secret_ref) VALUES "
        "('eu', 'file', 'prod/two'), ('us', 'file', 'prod/two'), ('eu', 'file', 'prod/one'), "
        "('eu', 'file', 'dev/two'), ('us', 'file', 'dev/two')" +
        test::linkStores);
    fixture.sql(test::finishedDiscovery("us", "file"));
    const QUuid narrow = fixture.addUser(u"Dora"_s);
    fixture.grant(narrow, u"developer"_s, R"({"environment": "dev"})");
    const QUuid global = fixture.addUser(u"Gert"_s, {u"developer"_s});
    const auto codeFor = [&](const QUuid &user, const QString &ref,
                             const domain::ProjectEnvironment &belonging = {}) {
        Submission submission = RequestFixture::aRead();
        submission.targetSecretRef = ref;
        submission.projectId = belonging.projectId;
        submission.environment = belonging.environment;
        const auto made = fixture.submission.submit(fixture.as(user), submission);
        return made ? std::nullopt : std::optional(made.error().code);
    };
    const domain::ProjectEnvironment dev{.projectId = shop, .environment = u"dev"_s};
    for (const QString &ref : {u"prod/none"_s, u"prod/one"_s, u"prod/two"_s}) {
        QCOMPARE(codeFor(narrow, ref), ErrorCode::MissingPermission);
        QCOMPARE(codeFor(narrow, ref, {.projectId = shop, .environment = u"prod"_s}),
                 ErrorCode::MissingPermission);
    }
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.submit' AND status = 'denied'"),
             6);
    QCOMPARE(codeFor(narrow, u"dev/two"_s), ErrorCode::ClusterAmbiguous);
    QCOMPARE(codeFor(global, u"prod/two"_s), ErrorCode::ClusterAmbiguous);
    QCOMPARE(codeFor(global, u"prod/one"_s, dev), ErrorCode::EnvironmentMismatch);
}

void TestSubmissionPlace::namingProjectDoesNotPlaceSecretInIt_data()
{
    QTest::addColumn<QByteArray>("scope");
    QTest::addColumn<bool>("namesEnvironment");
    const QByteArray project = R"({"project_id": "SHOP"})";
    QTest::newRow("project") << project << false;
    QTest::newRow("project and environment") << project << true;
    QTest::newRow("environment type") << R"({"environment_type": "other"})"_ba << true;
}

/// The error says to add targets, and is the same whether or not another team has the secret.
void TestSubmissionPlace::namingProjectDoesNotPlaceSecretInIt()
{
    QFETCH(QByteArray, scope);
    QFETCH(const bool, namesEnvironment);
    RequestFixture fixture;
    const QUuid shop = fixture.addProject(u"shop"_s, {u"dev"_s});
    const QUuid eva = fixture.addUser(u"Eva"_s);
    fixture.grant(eva, u"developer"_s,
                  scope.replace("SHOP", shop.toByteArray(QUuid::WithoutBraces)));
    Submission read = RequestFixture::aRead();
    read.targetSecretRef = u"hr/payroll"_s;
    read.projectId = shop;
    if (namesEnvironment)
        read.environment = u"dev"_s;
    const auto untargeted = fixture.submission.submit(fixture.as(eva), read);
    QVERIFY(!untargeted);
    QCOMPARE(untargeted.error().code, ErrorCode::EnvironmentMismatch);
    const QString text = core::textOf(untargeted.error());
    QVERIFY2(text.contains(u"targets"), qPrintable(text));

    fixture.addProject(u"hr"_s, {u"live"_s});
    fixture.sql("UPDATE environments SET type = 'prod' WHERE name = 'live'");
    fixture.addTarget(u"live"_s, u"hr/"_s);
    for (const char *store : {"eu", "us"}) {
        fixture.sql(test::listedSecret(store, "file", "hr/payroll"));
        const auto foreign = fixture.submission.submit(fixture.as(eva), read);
        QVERIFY(!foreign);
        QCOMPARE(foreign.error().code, ErrorCode::EnvironmentMismatch);
        QCOMPARE(core::textOf(foreign.error()), text);
    }
    QCOMPARE(fixture.count("access_requests"), 0);
    QCOMPARE(
        fixture.count(
            "audit_events WHERE action = 'request.submit' AND metadata::text LIKE '%hr/payroll%'"),
        3);
}

/// Older versions accepted a project and environment for a secret that no target covers.
void TestSubmissionPlace::storedRequestKeepsProjectThatItNamed()
{
    RequestFixture fixture;
    const QUuid shop = fixture.addProject(u"shop"_s, {u"prod"_s});
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aRead());
    fixture.sql(
        "UPDATE access_requests SET project_id = (SELECT id FROM projects), environment = 'prod'");
    const auto opened = fixture.query.get(fixture.as(dora), id);
    QVERIFY(opened);
    QCOMPARE(opened->projectId, shop);
    QCOMPARE(opened->environment, u"prod"_s);
}

QTEST_GUILESS_MAIN(TestSubmissionPlace)
#include "tst_submission_place.moc"
