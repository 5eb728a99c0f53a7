// GET /kms and POST /kms/rewrap: a running server encrypts its values with the current key.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/gitops_fixture.h"
#include "tests/support/fakes/fake_vault.h"
#include "tests/support/programs/program_fixture.h"

#include <QProcess>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

namespace {

const QString statusPath = u"/api/v1/kms"_s;
const QString rewrapPath = u"/api/v1/kms/rewrap"_s;

std::function<void(config::ServerConfig &)> keysIn(const FakeVault &vault)
{
    return [&vault](config::ServerConfig &config) {
        config.kms.backend = config::KmsBackend::VaultTransit;
        config.kms.vault.address = vault.url();
        config.kms.vault.login.token = core::SecretBytes::copyOf("s.token");
        config.kms.vault.key = u"broker"_s;
    };
}

std::unique_ptr<BrokerFixture> benchWith(const FakeVault &vault)
{
    return std::make_unique<BrokerFixture>(keysIn(vault));
}

int countIn(const Reply &status, const QString &what, const QString &which)
{
    return status.object().value(what).toObject().value(which).toInt(-1);
}

/// Result of an sbctl process. The server runs in the event loop of the same thread.
struct SbctlEnd
{
    int exitCode = -1;
    QByteArray output = {};
};

SbctlEnd sbctl(const BrokerFixture &fixture, const QString &runtimeDirectory,
               const QStringList &arguments, const QByteArray &input = {})
{
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"SB_SERVER"_s, fixture.application->url());
    environment.insert(u"XDG_RUNTIME_DIR"_s, runtimeDirectory);
    process.setProcessEnvironment(environment);
    process.setProcessChannelMode(QProcess::MergedChannels);
    QSignalSpy finished(&process, &QProcess::finished);
    process.start(programPath(u"sbctl"_s), arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!finished.wait(deadlineMs))
        return {};
    return {.exitCode = process.exitCode(), .output = process.readAll()};
}

} // namespace

class TestKmsRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void rewrapMovesValuesToNewKeyVersion();
    void rewrapRunsInBatches();
    void rewrapHoldsNoRowLocksDuringKmsCalls();
    void rewrapSkipsConcurrentlyShreddedValue();
    void rewrapReportsRemainingCount();
    void sbctlRewrapRetriesLockedRows();
    void rewrapIncludesArgocdTokens();
    void oldKeyVersionCanBeRetiredAfterRewrap();
    void incorrectlyRewrappedFingerprintKeyIsNotSaved();
    void replacedKmsKeyReturns409();
    void issuedDataKeysCountAsRemainingUntilExpiry();
    void undecryptableValuesAreKeptAndCountedAsFailed();
    void kmsOutageLeavesValuesUnchanged();
    void invalidBodyOrMissingPermissionIsRejected();
};

void TestKmsRoutes::rewrapMovesValuesToNewKeyVersion()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    const auto agent = fixture->mintAgent();
    const QString request = fixture->submitPatch(R"({"A":"one","B":"two"})");
    Reply status = fixture->get(statusPath, u"admin"_s);
    QCOMPARE(status.status, 200);
    QCOMPARE(status.object().value("kms_key_id"_L1).toString(), u"vault-transit:transit/broker"_s);
    QCOMPARE(status.object().value("fingerprint_kms_key_id"_L1).toString(),
             u"vault-transit:transit/broker"_s);
    QCOMPARE(countIn(status, u"wraps"_s, u"current"_s), 2);
    QCOMPARE(countIn(status, u"wraps"_s, u"outdated"_s), 0);

    vault.version = 2;
    status = fixture->get(statusPath, u"admin"_s);
    QCOMPARE(countIn(status, u"wraps"_s, u"outdated"_s), 2);
    const Reply moved = fixture->post(rewrapPath, u"admin"_s);
    QCOMPARE(moved.status, 200);
    QCOMPARE(moved.object().value("wraps"_L1).toInt(), 2);
    QCOMPARE(moved.object().value("failed"_L1).toInt(), 0);
    QVERIFY(!moved.object().contains("next"_L1));
    status = fixture->get(statusPath, u"admin"_s);
    QCOMPARE(countIn(status, u"wraps"_s, u"outdated"_s), 0);
    QCOMPARE(countIn(status, u"wraps"_s, u"current"_s), 2);
    QCOMPARE(fixture->count("secret_wraps WHERE data_key_ciphertext LIKE 'vault:v2:%'"), 2);
    QCOMPARE(
        fixture->count("audit_events WHERE action = 'kms.rewrap' AND metadata->>'wraps' = '2'"), 1);

    // A second call finds nothing to move and adds no audit row.
    QCOMPARE(fixture->post(rewrapPath, u"admin"_s).object().value("wraps"_L1).toInt(), 0);
    QCOMPARE(fixture->count("audit_events WHERE action = 'kms.rewrap'"), 1);
    // The values themselves are unchanged.
    fixture->approve(request);
    QCOMPARE(fixture->asAgent(agent, "POST", u"/jobs/claim"_s, "{}").status, 200);
    const QString wrap = fixture->value("SELECT id FROM secret_wraps WHERE key_name = 'A'");
    const Reply fetched = fixture->asAgent(agent, "GET", u"/wraps/"_s + wrap);
    QCOMPARE(QByteArray::fromBase64(fetched.object().value("value"_L1).toString().toLatin1()),
             "one"_ba);
    QCOMPARE(vault.faults(), QStringList());
}

void TestKmsRoutes::rewrapRunsInBatches()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    fixture->submitPatch(R"({"A":"1","B":"2","C":"3","D":"4","E":"5"})");
    vault.version = 2;
    QByteArray body = R"({"limit":2})";
    int moved = 0;
    int batches = 0;
    for (; batches < 10; ++batches) {
        const Reply reply = fixture->post(rewrapPath, u"admin"_s, body);
        QCOMPARE(reply.status, 200);
        moved += reply.object().value("wraps"_L1).toInt();
        const QString next = reply.object().value("next"_L1).toString();
        if (next.isEmpty())
            break;
        body = R"({"limit":2,"after":")" + next.toLatin1() + "\"}";
    }
    QCOMPARE(moved, 5);
    QCOMPARE(batches, 2);
    QCOMPARE(fixture->count("secret_wraps WHERE data_key_ciphertext LIKE 'vault:v2:%'"), 5);
}

void TestKmsRoutes::rewrapHoldsNoRowLocksDuringKmsCalls()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    fixture->submitPatch(R"({"A":"1","B":"2"})");
    vault.version = 2;
    // Checks that the rows are unlocked while the key service decrypts the data keys, because
    // agents need them.
    int held = 0;
    vault.beforeDecrypt([&] {
        held +=
            fixture->value("SELECT count(*) FROM (SELECT FROM secret_wraps WHERE encrypted_value "
                           "IS NOT NULL FOR UPDATE SKIP LOCKED) AS free") == u"2"_s
                ? 0
                : 1;
    });
    const Reply reply = fixture->post(rewrapPath, u"admin"_s);
    vault.beforeDecrypt({});
    QCOMPARE(reply.object().value("wraps"_L1).toInt(), 2);
    QCOMPARE(held, 0);
}

void TestKmsRoutes::rewrapSkipsConcurrentlyShreddedValue()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    fixture->submitPatch(R"({"A":"1","B":"2"})");
    vault.version = 2;
    // Shreds one value before its new form is stored.
    vault.beforeDecrypt([&] {
        fixture->sql("UPDATE secret_wraps SET encrypted_value = NULL, nonce = NULL, "
                     "data_key_ciphertext = NULL, shredded_at = now() WHERE key_name = 'A'");
    });
    const Reply reply = fixture->post(rewrapPath, u"admin"_s);
    vault.beforeDecrypt({});
    QCOMPARE(reply.object().value("wraps"_L1).toInt(), 1);
    QCOMPARE(reply.object().value("failed"_L1).toInt(), 0);
    QCOMPARE(reply.object().value("remaining"_L1).toInt(-1), 0);
    QCOMPARE(fixture->count("secret_wraps WHERE key_name = 'A' AND encrypted_value IS NULL"), 1);
}

void TestKmsRoutes::rewrapReportsRemainingCount()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    fixture->submitPatch(R"({"A":"1","B":"2","C":"3"})");
    vault.version = 2;
    const Reply first = fixture->post(rewrapPath, u"admin"_s, R"({"limit":1})");
    QVERIFY(first.object().contains("next"_L1));
    QVERIFY(!first.object().contains("remaining"_L1));
    {
        // Another transaction keeps one of them locked.
        storage::Transaction tx(fixture->db.database.connection());
        QVERIFY(tx.queryRow(u"SELECT id FROM secret_wraps WHERE data_key_ciphertext LIKE "
                            "'vault:v1:%' ORDER BY id LIMIT 1 FOR UPDATE"_s));
        const Reply reply = fixture->post(rewrapPath, u"admin"_s);
        QCOMPARE(reply.status, 200);
        QCOMPARE(reply.object().value("wraps"_L1).toInt(), 1);
        QCOMPARE(reply.object().value("failed"_L1).toInt(), 0);
        QCOMPARE(reply.object().value("remaining"_L1).toInt(), 1);
    }
    const Reply last = fixture->post(rewrapPath, u"admin"_s);
    QCOMPARE(last.object().value("wraps"_L1).toInt(), 1);
    QCOMPARE(last.object().value("remaining"_L1).toInt(-1), 0);
}

void TestKmsRoutes::sbctlRewrapRetriesLockedRows()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    const QTemporaryDir directory;
    fixture->submitPatch(R"({"A":"1","B":"2"})");
    vault.version = 2;
    QCOMPARE(sbctl(*fixture, directory.path(),
                   {u"login"_s, u"admin@example.org"_s, u"--password-stdin"_s},
                   BrokerFixture::password)
                 .exitCode,
             0);
    const auto lockOne = [&] {
        auto tx = std::make_unique<storage::Transaction>(fixture->db.database.connection());
        (void)tx->queryRow(
            u"SELECT id FROM secret_wraps WHERE data_key_ciphertext LIKE 'vault:v1:%' "
            "LIMIT 1 FOR UPDATE"_s);
        return tx;
    };
    // Another transaction keeps one value locked.
    auto held = lockOne();
    const SbctlEnd busy = sbctl(*fixture, directory.path(), {u"kms"_s, u"rewrap"_s});
    QCOMPARE(busy.exitCode, 1);
    QVERIFY2(busy.output.contains("moved 1 values") &&
                 busy.output.contains("Run the command again"),
             busy.output.constData());
    // Releases the lock while sbctl retries.
    QTimer::singleShot(1500, this, [&] { held.reset(); });
    const SbctlEnd done = sbctl(*fixture, directory.path(), {u"kms"_s, u"rewrap"_s});
    QVERIFY2(done.exitCode == 0, done.output.constData());
    QVERIFY(done.output.contains("moved 1 values"));
    QCOMPARE(fixture->count("secret_wraps WHERE data_key_ciphertext LIKE 'vault:v2:%'"), 2);
}

void TestKmsRoutes::rewrapIncludesArgocdTokens()
{
    FakeVault vault;
    GitopsFixture fixture(keysIn(vault));
    const QString endpoint = fixture.addEndpoint();
    const QString revision = fixture.value("SELECT revision FROM argocd_endpoints");
    vault.version = 2;
    QCOMPARE(countIn(fixture.get(statusPath, u"admin"_s), u"endpoint_tokens"_s, u"outdated"_s), 1);
    const Reply moved = fixture.post(rewrapPath, u"admin"_s);
    QCOMPARE(moved.object().value("endpoint_tokens"_L1).toInt(), 1);
    QCOMPARE(moved.object().value("remaining"_L1).toInt(-1), 0);
    QCOMPARE(countIn(fixture.get(statusPath, u"admin"_s), u"endpoint_tokens"_s, u"current"_s), 1);
    QCOMPARE(fixture.count("argocd_endpoints WHERE token_data_key_ciphertext LIKE 'vault:v2:%'"),
             1);
    QCOMPARE(fixture.value("SELECT revision FROM argocd_endpoints"), revision);
    QCOMPARE(fixture.count("audit_events WHERE action = 'kms.rewrap' AND "
                           "metadata->>'endpoint_tokens' = '1'"),
             1);
    // ArgoCD accepts the token, so it is unchanged.
    const QString apps = u"/api/v1/argocd-endpoints/"_s + endpoint + u"/discovered-apps"_s;
    QCOMPARE(fixture.get(apps, u"admin"_s).status, 200);
}

/// After a complete rewrap, servers start without the older key and still recognize earlier
/// fingerprints.
void TestKmsRoutes::oldKeyVersionCanBeRetiredAfterRewrap()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    const auto restart = [&] {
        fixture->http.reset();
        fixture->application.reset();
        fixture->application = fixture->startAnother();
        fixture->http = std::make_unique<HttpCaller>(QUrl(fixture->application->url()));
    };
    const QByteArray byKey = R"({"name":"once","permissions":["secret.list"]})";
    const client::HttpHeaders once{{"Idempotency-Key", "k1"}};
    QCOMPARE(fixture->post(u"/api/v1/roles"_s, u"admin"_s, byKey, once).status, 201);
    // Moves the key twice, because the first move changes its stored form.
    for (int version = 2; version <= 3; ++version) {
        vault.version = version;
        QCOMPARE(
            countIn(fixture->get(statusPath, u"admin"_s), u"fingerprint_keys"_s, u"outdated"_s), 1);
        // Two concurrent calls, as from two servers. Only one moves the key, and nothing remains
        // after both.
        const Call rewrap{
            .method = "POST", .path = rewrapPath, .headers = bearer(fixture->tokenOf(u"admin"_s))};
        int moved = 0;
        for (const Reply &reply : fixture->http->sendAll({rewrap, rewrap})) {
            QCOMPARE(reply.status, 200);
            moved += reply.object().value("fingerprint_keys"_L1).toInt();
        }
        QCOMPARE(moved, 1);
        QCOMPARE(fixture->post(rewrapPath, u"admin"_s).object().value("remaining"_L1).toInt(-1), 0);
        vault.oldestVersion = version;
        restart();
        const Reply repeated = fixture->post(u"/api/v1/roles"_s, u"admin"_s, byKey, once);
        QCOMPARE(repeated.status, 201);
        QCOMPARE(repeated.header("idempotency-replayed"), "true"_ba);
        QTRY_COMPARE(fixture->get(u"/readyz"_s, {}).status, 200);
    }
}

/// A broken key service can decrypt a data key to other bytes. The server must not store them.
void TestKmsRoutes::incorrectlyRewrappedFingerprintKeyIsNotSaved()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    const QByteArray stored = "SELECT encode(wrapped_key, 'escape') FROM fingerprint_keys";
    const QString before = fixture->value(stored);
    vault.version = 2;
    vault.mood = FakeVault::Mood::OtherKey;
    const Reply reply = fixture->post(rewrapPath, u"admin"_s);
    QCOMPARE(reply.object().value("failed"_L1).toInt(), 1);
    QCOMPARE(reply.object().value("remaining"_L1).toInt(), 1);
    QCOMPARE(fixture->value(stored), before);
    vault.mood = FakeVault::Mood::Well;
    QCOMPARE(fixture->post(rewrapPath, u"admin"_s).object().value("remaining"_L1).toInt(-1), 0);
}

/// The key was deleted and created again, so it has its old name and version.
void TestKmsRoutes::replacedKmsKeyReturns409()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    fixture->submitPatch(R"({"A":"1"})");
    vault.mood = FakeVault::Mood::Amnesia;
    for (const Reply &reply :
         {fixture->get(statusPath, u"admin"_s), fixture->post(rewrapPath, u"admin"_s)}) {
        QCOMPARE(reply.status, 409);
        QVERIFY2(reply.body.contains("Restore the old key"), reply.body.constData());
    }
}

void TestKmsRoutes::issuedDataKeysCountAsRemainingUntilExpiry()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    const auto agent = fixture->mintAgent();
    const QString request = fixture->submitRead();
    fixture->approve(request);
    QCOMPARE(fixture->asAgent(agent, "POST", u"/jobs/claim"_s, "{}").status, 200);
    QCOMPARE(fixture->asAgent(agent, "POST", u"/dek"_s).status, 201);
    QCOMPARE(countIn(fixture->get(statusPath, u"admin"_s), u"issued_data_keys"_s, u"current"_s), 1);
    vault.version = 2;
    QCOMPARE(fixture->post(rewrapPath, u"admin"_s).object().value("remaining"_L1).toInt(), 1);
    fixture->sql("UPDATE issued_deks SET expires_at = now()");
    QCOMPARE(fixture->post(rewrapPath, u"admin"_s).object().value("remaining"_L1).toInt(-1), 0);
}

void TestKmsRoutes::undecryptableValuesAreKeptAndCountedAsFailed()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    fixture->submitPatch(R"({"A":"1","B":"2","C":"3"})");
    fixture->sql(
        "UPDATE secret_wraps SET nonce = set_byte(nonce, 0, 255 - get_byte(nonce, 0)) "
        "WHERE key_name = 'A'; "
        "UPDATE secret_wraps SET data_key_ciphertext = 'vault:v1:AAAA' WHERE key_name = 'B'");
    vault.version = 2;
    const Reply reply = fixture->post(rewrapPath, u"admin"_s);
    QCOMPARE(reply.status, 200);
    QCOMPARE(reply.object().value("wraps"_L1).toInt(), 1);
    QCOMPARE(reply.object().value("failed"_L1).toInt(), 2);
    QCOMPARE(reply.object().value("remaining"_L1).toInt(), 2);
    QCOMPARE(fixture->count("secret_wraps WHERE encrypted_value IS NOT NULL"), 3);
}

void TestKmsRoutes::kmsOutageLeavesValuesUnchanged()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    fixture->submitPatch(R"({"A":"1","B":"2"})");
    const QString before =
        fixture->value("SELECT string_agg(encode(encrypted_value, 'hex'), ' ' ORDER BY id) FROM "
                       "secret_wraps");
    vault.version = 2;
    vault.mood = FakeVault::Mood::Sealed;
    QCOMPARE(fixture->get(statusPath, u"admin"_s).status, 503);
    QCOMPARE(fixture->post(rewrapPath, u"admin"_s).status, 503);
    QCOMPARE(
        fixture->value("SELECT string_agg(encode(encrypted_value, 'hex'), ' ' ORDER BY id) FROM "
                       "secret_wraps"),
        before);
    QCOMPARE(fixture->count("audit_events WHERE action = 'kms.rewrap'"), 0);
}

void TestKmsRoutes::invalidBodyOrMissingPermissionIsRejected()
{
    FakeVault vault;
    const auto fixture = benchWith(vault);
    for (const char *body :
         {R"({"limit":0})", R"({"limit":201})", R"({"after":"x"})", R"({"more":1})"})
        QCOMPARE(fixture->post(rewrapPath, u"admin"_s, body).status, 400);
    QCOMPARE(fixture->post(rewrapPath, u"developer"_s).status, 403);
    QCOMPARE(fixture->get(statusPath, u"auditor"_s).status, 403);
}

QTEST_GUILESS_MAIN(TestKmsRoutes)
#include "tst_kms_routes.moc"
