// Submission of requests. A request is stored completely or not at all.
#include "shared/api/object_json.h"
#include "shared/core/wording.h"
#include "tests/support/services/request_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <utility>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using services::Submission;
using test::quoted;
using test::RequestFixture;

namespace {

QByteArray textOf(const api::AccessRequest &request)
{
    codec::JsonWriter json;
    api::writeObject(json, request);
    return json.take();
}

} // namespace

class TestRequestSubmission : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void patchIsStoredEncryptedAndAudited();
    void submitResponseMatchesLaterGet_data();
    void submitResponseMatchesLaterGet();
    void readRequestStoresNoWrappedValues();
    void emptyAndBinaryValuesAreAccepted();
    void invalidSubmissionIsNotStored_data();
    void invalidSubmissionIsNotStored();
    void tooManyKeysDuplicateKeysAndLongReasonsAreRejected();
    void justificationIsOptionalIfWorkflowAllows();
    void projectAndEnvironmentMustBelongTogether();
    void environmentIsInferredFromSecretLocation();
    void clusterIsFilledFromDiscovery();
    void storeNameIsRequiredIfAmbiguous_data();
    void storeNameIsRequiredIfAmbiguous();
    void grantScopeMustCoverSecret();
    void policyAndWorkflowArePinnedAtSubmission();
    void zeroApprovalWorkflowApprovesImmediately();
    void pendingPatchExpiresAtShorterOfRequestAndWrapTtl();
    void kmsOutageFailsSubmissionWithoutStoringRequest();
    void warnsWithoutALiveAgent();
};

void TestRequestSubmission::patchIsStoredEncryptedAndAudited()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const auto made = fixture.submission.submit(
        fixture.as(user), RequestFixture::aPatch({{u"A"_s, "canary-7f3a"}, {u"B"_s, "x"}}));
    QVERIFY2(made, qPrintable(made ? QString() : made.error().message));
    QCOMPARE(made->status, domain::RequestStatus::Pending);
    QCOMPARE(made->requesterId, user);
    QCOMPARE(made->requesterName, u"Dora"_s);
    QCOMPARE(made->targetKeys, (QStringList{u"A"_s, u"B"_s}));
    QCOMPARE(made->effectiveRef, u"app/db"_s);
    QCOMPARE(made->snapshot.workflowName, u"standard"_s);
    QVERIFY(!made->jobId);
    QVERIFY(!made->mayDecide);

    const QByteArray id = quoted(made->id);
    QCOMPARE(
        fixture.count("secret_wraps WHERE request_id = " + id + " AND encrypted_value IS NOT NULL"),
        2);
    QCOMPARE(fixture.count("secret_wraps WHERE encode(encrypted_value, 'escape') LIKE '%canary%'"),
             0);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.submit' AND correlation_id = " +
                           id + " AND actor = 'user:' || " + quoted(user)),
             1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.create' AND correlation_id = " + id),
             2);
    QCOMPARE(fixture.count("audit_events WHERE metadata::text LIKE '%canary%'"), 0);
    QCOMPARE(fixture.count("sync_jobs"), 0);
}

void TestRequestSubmission::submitResponseMatchesLaterGet_data()
{
    QTest::addColumn<QString>("name");
    QTest::newRow("display name") << u"Zoë \ufeffQuinn"_s;
    QTest::newRow("address only") << QString();
}

void TestRequestSubmission::submitResponseMatchesLaterGet()
{
    QFETCH(QString, name);
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s, u"approver"_s});
    fixture.addUser(u"Abe"_s, {u"approver"_s});
    fixture.sql("UPDATE users SET display_name = '" + name.toUtf8() + "'");
    fixture.setWorkflow("min_approvers = 2, allow_self_approval = true");
    auto patch = RequestFixture::aPatch({{u"K"_s, "1"}, {u"Ö"_s, "2"}});
    patch.values.push_back({.keyName = u"made"_s, .generate = api::GeneratedValue{}});
    patch.justification = u"a \"reason\"\nin two lines"_s;
    patch.projectId = fixture.addProject(u"shop"_s, {u"prod"_s});
    fixture.addTarget(u"prod"_s);
    patch.environment = u"prod"_s;
    fixture.sql(test::listedSecret("eu", "file", "app/other"));
    patch.clusterName = u"eu"_s;
    auto read = RequestFixture::aRead({u"A"_s});
    for (const services::Submission *submission : {&patch, &patch, &read}) {
        const auto made = fixture.submission.submit(fixture.as(user), *submission);
        QVERIFY2(made, qPrintable(made ? QString() : made.error().message));
        auto found = fixture.query.get(fixture.as(user), made->id);
        // Only a read has them, because they cost a statement.
        QVERIFY(std::exchange(found->reminders, std::nullopt));
        QCOMPARE(textOf(*made), textOf(*found));
        QVERIFY(api::AccessRequest(*made) == *found);
        const auto stored = fixture.stored(made->id);
        QVERIFY(made->snapshot == stored->snapshot);
    }
}

void TestRequestSubmission::readRequestStoresNoWrappedValues()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const auto made = fixture.submission.submit(fixture.as(user), RequestFixture::aRead({u"A"_s}));
    QVERIFY(made);
    QCOMPARE(made->type, domain::RequestType::Read);
    QCOMPARE(made->targetKeys, QStringList{u"A"_s});
    QCOMPARE(fixture.count("secret_wraps"), 0);
}

void TestRequestSubmission::emptyAndBinaryValuesAreAccepted()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QByteArray binary("\x00\xff\x01", 3);
    Submission patch = RequestFixture::aPatch({{u"E"_s, ""}, {u"B"_s, binary}});
    patch.targetProviderType = u"kubernetes"_s;
    QVERIFY(fixture.submission.submit(fixture.as(user), patch));
    QCOMPARE(fixture.value("SELECT byte_length FROM secret_wraps WHERE key_name = 'E'"), u"0"_s);
    QCOMPARE(fixture.value("SELECT byte_length FROM secret_wraps WHERE key_name = 'B'"), u"3"_s);
}

void TestRequestSubmission::invalidSubmissionIsNotStored_data()
{
    using Change = void (*)(Submission &);
    QTest::addColumn<Change>("change");
    QTest::addColumn<ErrorCode>("code");
    QTest::addColumn<QString>("pointer");
    const auto row = [](const char *name, Change change, ErrorCode code, const QString &pointer) {
        QTest::newRow(name) << change << code << pointer;
    };
    row(
        "unknown provider", [](Submission &s) { s.targetProviderType = u"ftp"_s; },
        ErrorCode::InvalidTarget, u"/target_provider_type"_s);
    row(
        "dot dot", [](Submission &s) { s.targetSecretRef = u"app/../other"_s; },
        ErrorCode::InvalidTarget, u"/target_secret_ref"_s);
    row(
        "credential in the config",
        [](Submission &s) {
            s.targetProviderConfig = {{u"token"_s, u"t"_s}};
        },
        ErrorCode::InvalidTarget, u"/target_provider_config/token"_s);
    row(
        "no value", [](Submission &s) { s.values.clear(); }, ErrorCode::InvalidValue,
        u"/key_values"_s);
    row(
        "blank key", [](Submission &s) { s.values[0].keyName = u" "_s; }, ErrorCode::InvalidValue,
        u"/key_values/K"_s);
    row(
        "value of more than 1 MiB",
        [](Submission &s) { s.values[0].value = core::SecretBytes(1024 * 1024 + 1); },
        ErrorCode::InvalidValue, u"/key_values/K"_s);
    row(
        "Kubernetes, no namespace",
        [](Submission &s) {
            s.targetProviderType = u"kubernetes"_s;
            s.targetSecretRef = u"db"_s;
        },
        ErrorCode::InvalidTarget, u"/target_secret_ref"_s);
    row(
        "Kubernetes, key with a blank",
        [](Submission &s) {
            s.targetProviderType = u"kubernetes"_s;
            s.values[0].keyName = u"MY KEY"_s;
        },
        ErrorCode::InvalidValue, u"/key_values/K"_s);
    row(
        "Kubernetes, key to read with a blank",
        [](Submission &s) {
            s.targetProviderType = u"kubernetes"_s;
            s.type = api::RequestType::Read;
            s.values.clear();
            s.targetKeys = {u"A"_s, u"MY KEY"_s};
        },
        ErrorCode::InvalidValue, u"/target_keys/1"_s);
    row(
        "Vault, bytes",
        [](Submission &s) {
            s.targetProviderType = u"vault"_s;
            s.values[0].value = core::SecretBytes::copyOf("\xff");
        },
        ErrorCode::InvalidValue, u"/key_values/K"_s);
    row(
        "AWS, too large",
        [](Submission &s) {
            s.targetProviderType = u"aws-sm"_s;
            s.values[0].value = core::SecretBytes::copyOf(std::string(70'000, 'x'));
        },
        ErrorCode::InvalidValue, u"/key_values"_s);
    row(
        "no justification", [](Submission &s) { s.justification = u"  "_s; },
        ErrorCode::InvalidValue, u"/justification"_s);
}

void TestRequestSubmission::invalidSubmissionIsNotStored()
{
    using Change = void (*)(Submission &);
    QFETCH(Change, change);
    QFETCH(ErrorCode, code);
    QFETCH(QString, pointer);
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    Submission submission = RequestFixture::aPatch();
    change(submission);
    const auto made = fixture.submission.submit(fixture.as(user), submission);
    QVERIFY(!made);
    QCOMPARE(made.error().code, code);
    QVERIFY(!made.error().details.empty());
    if (!pointer.isEmpty())
        QCOMPARE(made.error().details.front().pointer, pointer);
    QCOMPARE(fixture.count("access_requests"), 0);
    QCOMPARE(fixture.count("secret_wraps"), 0);
    QCOMPARE(fixture.count("audit_events"), 0);
}

void TestRequestSubmission::tooManyKeysDuplicateKeysAndLongReasonsAreRejected()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    std::vector<std::pair<QString, QByteArray>> values;
    for (int key = 0; key < 100; ++key)
        values.push_back({u"K%1"_s.arg(key), "v"});
    QVERIFY(fixture.submission.submit(fixture.as(user), RequestFixture::aPatch(values)));
    values.push_back({u"K100"_s, "v"});
    QVERIFY(!fixture.submission.submit(fixture.as(user), RequestFixture::aPatch(values)));
    values = {{u"K"_s, "1"}, {u"K"_s, "2"}};
    QVERIFY(!fixture.submission.submit(fixture.as(user), RequestFixture::aPatch(values)));

    Submission submission = RequestFixture::aRead();
    submission.justification = QString(4000, u'j');
    QVERIFY(fixture.submission.submit(fixture.as(user), submission));
    submission.justification += u'j';
    QVERIFY(!fixture.submission.submit(fixture.as(user), submission));
    QVERIFY(!fixture.submission.submit(fixture.as(user), RequestFixture::aRead({u"A"_s, u"A"_s})));
}

void TestRequestSubmission::justificationIsOptionalIfWorkflowAllows()
{
    RequestFixture fixture;
    fixture.setWorkflow("require_justification = false");
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    Submission submission = RequestFixture::aPatch();
    submission.justification.clear();
    const auto made = fixture.submission.submit(fixture.as(user), submission);
    QVERIFY(made);
    QCOMPARE(made->justification, QString());
}

void TestRequestSubmission::projectAndEnvironmentMustBelongTogether()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid shop = fixture.addProject(u"shop"_s, {u"prod"_s});
    fixture.addTarget(u"prod"_s);
    Submission submission = RequestFixture::aPatch();
    submission.projectId = shop;
    submission.environment = u"prod"_s;
    QVERIFY(fixture.submission.submit(fixture.as(user), submission));
    submission.environment = u"Prod"_s;
    QCOMPARE(fixture.submission.submit(fixture.as(user), submission).error().code,
             ErrorCode::EnvironmentMismatch);
    submission.environment = u"prod"_s;
    fixture.sql("UPDATE projects SET status = 'archived'");
    QCOMPARE(fixture.submission.submit(fixture.as(user), submission).error().code,
             ErrorCode::InvalidValue);
}

void TestRequestSubmission::environmentIsInferredFromSecretLocation()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid shop = fixture.addProject(u"shop"_s, {u"prod"_s, u"dev"_s});
    fixture.sql(
        "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
        "SELECT id, 'file', 'app/' FROM environments WHERE name = 'prod'");
    const auto made = fixture.submission.submit(fixture.as(user), RequestFixture::aPatch());
    QVERIFY(made);
    QCOMPARE(made->projectId, shop);
    QCOMPARE(made->environment, u"prod"_s);

    Submission lax = RequestFixture::aPatch();
    lax.projectId = shop;
    lax.environment = u"dev"_s;
    QCOMPARE(fixture.submission.submit(fixture.as(user), lax).error().code,
             ErrorCode::EnvironmentMismatch);
}

void TestRequestSubmission::clusterIsFilledFromDiscovery()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    QCOMPARE(fixture.submission.submit(fixture.as(user), RequestFixture::aRead())->clusterName,
             u"default"_s);
    fixture.sql(test::listedSecret("eu", "file", "app/db"));
    QCOMPARE(fixture.submission.submit(fixture.as(user), RequestFixture::aRead())->clusterName,
             u"eu"_s);
    fixture.sql(test::listedSecret("us", "file", "app/db"));
    const auto ambiguous = fixture.submission.submit(fixture.as(user), RequestFixture::aRead());
    QCOMPARE(ambiguous.error().code, ErrorCode::ClusterAmbiguous);
    Submission pinned = RequestFixture::aRead();
    pinned.clusterName = u"us"_s;
    QCOMPARE(fixture.submission.submit(fixture.as(user), pinned)->clusterName, u"us"_s);
}

void TestRequestSubmission::storeNameIsRequiredIfAmbiguous_data()
{
    QTest::addColumn<QByteArray>("stores");
    QTest::addColumn<bool>("isRefused");
    QTest::newRow("two") << "('file', 'us'), ('file', 'eu')"_ba << true;
    QTest::newRow("one") << "('file', 'us')"_ba << false;
    QTest::newRow("the oldest is the default") << "('file', 'default'), ('file', 'us')"_ba << true;
    QTest::newRow("two of another type") << "('vault', 'us'), ('vault', 'eu')"_ba << false;
}

void TestRequestSubmission::storeNameIsRequiredIfAmbiguous()
{
    QFETCH(QByteArray, stores);
    QFETCH(bool, isRefused);
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    fixture.sql("INSERT INTO stores (provider_type, name, created_at) SELECT *, now() + "
                "row_number() OVER () * interval '1 us' FROM (VALUES " +
                stores + ") AS listed");
    const auto made = fixture.submission.submit(fixture.as(user), RequestFixture::aRead());
    QCOMPARE(made.has_value(), !isRefused);
    if (isRefused) {
        QCOMPARE(made.error().code, ErrorCode::ClusterAmbiguous);
        QVERIFY(
            core::textOf(made.error())
                .startsWith(u"There is more than one store of this type. Specify the store: “"));
    }
    auto named = RequestFixture::aRead();
    named.clusterName = u"us"_s;
    QCOMPARE(fixture.submission.submit(fixture.as(user), named).has_value(),
             stores.contains("'file'"));
}

void TestRequestSubmission::grantScopeMustCoverSecret()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s);
    fixture.grant(user, u"developer"_s, R"({"secret_ref_prefix": "app/"})");
    QVERIFY(fixture.submission.submit(fixture.as(user), RequestFixture::aPatch()));
    Submission elsewhere = RequestFixture::aPatch();
    elsewhere.targetSecretRef = u"other/db"_s;
    const auto refused = fixture.submission.submit(fixture.as(user), elsewhere);
    QCOMPARE(refused.error().code, ErrorCode::MissingPermission);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.submit' AND status = 'denied' AND "
                           "metadata ->> 'reason' LIKE '%file secret “other/db”%'"),
             1);
    // A grant without a mount covers only requests without a mount.
    Submission mounted = RequestFixture::aPatch();
    mounted.targetProviderType = u"vault"_s;
    mounted.targetProviderConfig = {{u"kvMount"_s, u"team"_s}};
    QCOMPARE(fixture.submission.submit(fixture.as(user), mounted).error().code,
             ErrorCode::MissingPermission);
}

void TestRequestSubmission::policyAndWorkflowArePinnedAtSubmission()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    fixture.sql(
        "INSERT INTO workflow_definitions (id, name, min_approvers, approver_role_id, "
        "wrap_ttl_approved_seconds) "
        "SELECT '5b000000-0000-4000-8000-0000000000aa', 'strict', 2, id, 60 FROM roles WHERE "
        "name = 'approver';"
        "INSERT INTO policy_rules (name, selector, workflow_id) VALUES "
        "('files', '{\"provider_type\": \"file\", \"type\": \"patch\"}', "
        "'5b000000-0000-4000-8000-0000000000aa')");
    const QUuid id = fixture.submitted(user, RequestFixture::aPatch());
    fixture.sql(
        "UPDATE workflow_definitions SET min_approvers = 1, name = 'lax' WHERE name = 'strict'");
    const auto seen = fixture.stored(id);
    QVERIFY(seen);
    QCOMPARE(seen->snapshot.policyName, u"files"_s);
    QCOMPARE(seen->snapshot.workflowName, u"strict"_s);
    QCOMPARE(seen->snapshot.minApprovers, 2);
    QCOMPARE(seen->snapshot.approverRoleName, u"approver"_s);
    QCOMPARE(seen->snapshot.wrapTtlApprovedSeconds, 60);
    const auto read = fixture.stored(fixture.submitted(user, RequestFixture::aRead()));
    QCOMPARE(read->snapshot.workflowName, u"standard"_s);

    fixture.sql("UPDATE workflow_definitions SET enabled = false");
    QCOMPARE(fixture.submission.submit(fixture.as(user), RequestFixture::aRead()).error().code,
             ErrorCode::NoWorkflow);
}

void TestRequestSubmission::zeroApprovalWorkflowApprovesImmediately()
{
    RequestFixture fixture;
    fixture.setWorkflow("min_approvers = 0, wrap_ttl_approved_seconds = 100");
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const auto made = fixture.submission.submit(fixture.as(user), RequestFixture::aPatch());
    QVERIFY(made);
    QCOMPARE(made->status, domain::RequestStatus::Approved);
    QVERIFY(made->jobId);
    const QByteArray id = quoted(made->id);
    QCOMPARE(fixture.count(
                 "sync_jobs WHERE status = 'queued' AND job_type = 'patch' AND request_id = " + id),
             1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.approve' AND actor = 'system' AND "
                           "correlation_id = " +
                           id),
             1);
    QCOMPARE(fixture.count("secret_wraps w JOIN access_requests r ON r.id = w.request_id WHERE "
                           "w.expires_at = r.expires_at "
                           "AND w.expires_at = r.decided_at + interval '100 seconds'"),
             1);
}

void TestRequestSubmission::pendingPatchExpiresAtShorterOfRequestAndWrapTtl()
{
    RequestFixture fixture;
    fixture.setWorkflow("request_ttl_seconds = 1000, wrap_ttl_created_seconds = 500");
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QByteArray age =
        "SELECT extract(epoch FROM expires_at - created_at)::int FROM access_requests WHERE id = ";
    QCOMPARE(fixture.value(age + quoted(fixture.submitted(user, RequestFixture::aPatch()))),
             u"500"_s);
    QCOMPARE(fixture.value(age + quoted(fixture.submitted(user, RequestFixture::aRead()))),
             u"1000"_s);
}

void TestRequestSubmission::kmsOutageFailsSubmissionWithoutStoringRequest()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    fixture.kms.available = false;
    QCOMPARE(fixture.submission.submit(fixture.as(user), RequestFixture::aPatch()).error().code,
             ErrorCode::Unavailable);
    QCOMPARE(fixture.count("access_requests"), 0);
}

void TestRequestSubmission::warnsWithoutALiveAgent()
{
    RequestFixture fixture;
    const QUuid user = fixture.addUser(u"Dora"_s, {u"developer"_s});
    fixture.addUser(u"Abe"_s, {u"approver"_s});
    const auto alone = fixture.submission.submit(fixture.as(user), RequestFixture::aRead());
    QCOMPARE(alone->warnings, QStringList{u"no_live_agent"_s});
    fixture.sql("INSERT INTO agents (name, scope_providers, secret_hash, last_seen_at) "
                "VALUES ('a', '{file}', decode(repeat('00', 32), 'hex'), now())");
    QCOMPARE(fixture.query.get(fixture.as(user), alone->id)->warnings, QStringList{});
    fixture.sql("UPDATE agents SET status = 'stale'");
    QCOMPARE(fixture.query.get(fixture.as(user), alone->id)->warnings,
             QStringList{u"no_live_agent"_s});
}

QTEST_GUILESS_MAIN(TestRequestSubmission)
#include "tst_request_submission.moc"
