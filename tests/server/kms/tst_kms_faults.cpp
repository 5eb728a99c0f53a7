// The key service is unreachable, slow, returns invalid data or has another key. No value is lost
// or consumed, callers get 503, and /readyz reports the fault.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/fake_aws_kms.h"
#include "tests/support/fakes/fake_vault.h"
#include "tests/support/fakes/soft_hsm.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::test;
using config::KmsBackend;

namespace {

enum class Fault { None, Away, Mute, Garbage, Endless, Unwell, Forbids, OtherKey, Amnesia };

/// One key service of each kind. use() configures the server for one of them.
class KeyServices
{
public:
    void use(config::ServerConfig &config, KmsBackend backend) const
    {
        config.kms.backend = backend;
        config.kms.vault.address = m_vault.url();
        config.kms.vault.login.token = core::SecretBytes::copyOf("s.token");
        config.kms.vault.key = u"broker"_s;
        config.kms.aws.region = u"eu-central-1"_s;
        config.kms.aws.keyId = u"alias/broker"_s;
        config.kms.aws.endpoint = m_aws.url();
        config.kms.aws.credentials.accessKeyId = u"AKIDEXAMPLE"_s;
        config.kms.aws.credentials.secretAccessKey = core::SecretBytes::copyOf("s.token");
        config.kms.pkcs11 = m_hsm.settings();
        // Shorter than the defaults, to keep the test short.
        config.kms.timeout = 600ms;
        config.kms.checkInterval = 100ms;
    }

    void have(Fault fault)
    {
        using Mood = FakeVault::Mood;
        static const std::map<Fault, std::pair<Mood, SoftHsm::Mood>> moods{
            {Fault::None, {Mood::Well, SoftHsm::Mood::Well}},
            {Fault::Away, {Mood::Away, SoftHsm::Mood::Gone}},
            {Fault::Mute, {Mood::Mute, SoftHsm::Mood::Hangs}},
            {Fault::Garbage, {Mood::Garbage, SoftHsm::Mood::Garbage}},
            {Fault::Endless, {Mood::Endless, SoftHsm::Mood::Garbage}},
            {Fault::Unwell, {Mood::Sealed, SoftHsm::Mood::Gone}},
            {Fault::Forbids, {Mood::Forbids, SoftHsm::Mood::Gone}},
            {Fault::OtherKey, {Mood::OtherKey, SoftHsm::Mood::Amnesia}},
            {Fault::Amnesia, {Mood::Amnesia, SoftHsm::Mood::Amnesia}}};
        const auto &[mood, hsmMood] = moods.at(fault);
        m_vault.mood = mood;
        m_aws.mood = mood;
        m_hsm.become(hsmMood);
    }

private:
    FakeVault m_vault;
    FakeAwsKms m_aws;
    SoftHsm m_hsm;
};

} // namespace

class TestKmsFaults : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup();
    void valuesSurviveKeyServiceFailure_data();
    void valuesSurviveKeyServiceFailure();
    void serverDoesNotStartIfKmsKeyIsUnavailable_data();
    void serverDoesNotStartIfKmsKeyIsUnavailable();

private:
    /// Returns a server that uses this key service. Reuses the server of the previous test if
    /// possible.
    [[nodiscard]] BrokerFixture &benchWith(KmsBackend backend);

    KeyServices m_services;
    std::optional<KmsBackend> m_backend;
    std::unique_ptr<BrokerFixture> m_fixture;
    BrokerFixture::BenchAgent m_agent;
};

BrokerFixture &TestKmsFaults::benchWith(KmsBackend backend)
{
    if (m_backend != backend) {
        m_fixture.reset();
        m_fixture = std::make_unique<BrokerFixture>(
            [&](config::ServerConfig &config) { m_services.use(config, backend); });
        m_agent = m_fixture->mintAgent();
        m_backend = backend;
    }
    return *m_fixture;
}

/// A PKCS #11 module that still hangs would block the next server.
void TestKmsFaults::cleanup()
{
    m_services.have(Fault::None);
}

void TestKmsFaults::valuesSurviveKeyServiceFailure_data()
{
    QTest::addColumn<KmsBackend>("backend");
    QTest::addColumn<Fault>("fault");
    // Faults that are handled in shared code are tested with one key service only.
    QTest::newRow("Vault: another key's bytes") << KmsBackend::VaultTransit << Fault::OtherKey;
    QTest::newRow("Vault: endless") << KmsBackend::VaultTransit << Fault::Endless;
    QTest::newRow("Vault: sealed") << KmsBackend::VaultTransit << Fault::Unwell;
    QTest::newRow("Vault: forbids") << KmsBackend::VaultTransit << Fault::Forbids;
    const std::vector<std::pair<const char *, Fault>> everywhere{{"away", Fault::Away},
                                                                 {"mute", Fault::Mute},
                                                                 {"garbage", Fault::Garbage},
                                                                 {"another key", Fault::Amnesia}};
    for (const auto &[name, backend] :
         {std::pair("Vault", KmsBackend::VaultTransit), std::pair("AWS", KmsBackend::AwsKms),
          std::pair("HSM", KmsBackend::Pkcs11)}) {
        for (const auto &[what, fault] : everywhere)
            QTest::addRow("%s: %s", name, what) << backend << fault;
    }
}

void TestKmsFaults::valuesSurviveKeyServiceFailure()
{
    QFETCH(KmsBackend, backend);
    QFETCH(Fault, fault);
    BrokerFixture &fixture = benchWith(backend);
    QTRY_COMPARE(fixture.http->send({.path = u"/readyz"_s}).status, 200);

    // Creates and claims a patch, but does not fetch its value yet.
    const QString patch = fixture.submitPatch(R"({"K":"canary"})");
    fixture.approve(patch);
    const Reply claim = fixture.asAgent(m_agent, "POST", u"/jobs/claim"_s, "{}");
    QCOMPARE(claim.status, 200);
    const QString wrap =
        fixture.value("SELECT id FROM secret_wraps WHERE request_id = '" + patch.toLatin1() + "'");
    const QString fetch = u"/wraps/"_s + wrap;

    m_services.have(fault);
    const int requests = fixture.count("access_requests");
    const Reply fetched = fixture.asAgent(m_agent, "GET", fetch);
    QCOMPARE(fetched.status, 503);
    QCOMPARE(fetched.error(), u"unavailable"_s);
    QVERIFY(!fetched.header("retry-after").isEmpty());
    QVERIFY(!fetched.body.contains("canary") && !fetched.body.contains("s.token") &&
            !fetched.body.contains("127.0.0.1"));
    const QByteArray itsRow = "secret_wraps WHERE id = '" + wrap.toLatin1() + "' AND ";
    QCOMPARE(fixture.count(itsRow + "(consumed_at IS NOT NULL OR shredded_at IS NOT NULL)"), 0);
    // A key service that only lost its old keys still accepts new values.
    const bool wraps = fault == Fault::OtherKey || fault == Fault::Amnesia;
    const Reply submitted = fixture.post(
        u"/api/v1/requests"_s, u"developer"_s,
        R"({"target_provider_type":"file","target_secret_ref":"x","justification":"y","key_values":{"A":"b"}})");
    QCOMPARE(submitted.status, wraps ? 201 : 503);
    QCOMPARE(fixture.count("access_requests"), requests + (wraps ? 1 : 0));
    QCOMPARE(fixture.asAgent(m_agent, "POST", u"/dek"_s, "{}").status, wraps ? 201 : 503);
    Reply ready;
    QTRY_VERIFY((ready = fixture.http->send({.path = u"/readyz"_s})).status == 503);
    QVERIFY2(ready.object().value("failures"_L1).toObject().contains(u"kms"_s),
             ready.body.constData());
    // All servers have this fault, and they still serve every call that needs no key.
    QCOMPARE(fixture.http->send({.path = u"/routez"_s}).status, 200);

    m_services.have(Fault::None);
    Reply again;
    // QTRY_ macros evaluate the condition again after success, but the value can be fetched only
    // once.
    QVERIFY2(
        waitUntil([&] { return (again = fixture.asAgent(m_agent, "GET", fetch)).status == 200; }),
        again.body.constData());
    QCOMPARE(QByteArray::fromBase64(again.object().value("value"_L1).toString().toLatin1()),
             "canary"_ba);
    QCOMPARE(fixture.count(itsRow + "consumed_at IS NOT NULL"), 1);
    const QString job = claim.object().value("id"_L1).toString();
    QCOMPARE(
        fixture
            .asAgent(m_agent, "POST", u"/jobs/%1/complete"_s.arg(job), R"({"status":"succeeded"})")
            .status,
        204);
}

void TestKmsFaults::serverDoesNotStartIfKmsKeyIsUnavailable_data()
{
    QTest::addColumn<KmsBackend>("backend");
    QTest::newRow("Vault") << KmsBackend::VaultTransit;
    QTest::newRow("AWS") << KmsBackend::AwsKms;
    QTest::newRow("HSM") << KmsBackend::Pkcs11;
}

/// The server does not start if another key service wrapped the keys in the database.
void TestKmsFaults::serverDoesNotStartIfKmsKeyIsUnavailable()
{
    QFETCH(KmsBackend, backend);
    const TestDatabase db;
    const auto configured = [&] {
        config::ServerConfig config;
        config.environment = config::Environment::Development;
        config.listen = {.host = QHostAddress(QHostAddress::LocalHost), .port = 0};
        config.databaseUrl = db.url;
        config.jwtSecret =
            core::SecretBytes::copyOf(std::string_view("0123456789abcdef0123456789abcdef"));
        m_services.use(config, backend);
        return config;
    };
    {
        app::Application first(configured());
        QVERIFY(first.start());
    }
    for (const Fault fault : {Fault::Amnesia, Fault::Unwell}) {
        m_services.have(fault);
        app::Application second(configured());
        const auto started = second.start();
        QVERIFY(!started);
        QVERIFY(!started.error().message.isEmpty());
    }
    m_services.have(Fault::None);
    app::Application third(configured());
    QVERIFY(third.start());
}

QTEST_GUILESS_MAIN(TestKmsFaults)
#include "tst_kms_faults.moc"
