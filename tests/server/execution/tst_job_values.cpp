// The calls that move all of a job's values at once.
#include "shared/crypto/dek_envelope.h"
#include "shared/crypto/x25519.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/metric_value.h"
#include "tests/support/services/job_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::JobFixture;
using test::Reply;

namespace {

const QString unknownId = u"00000000-0000-4000-8000-00000000000a"_s;
const QJsonObject writeWithValues{{u"version"_s, u"5"_s}, {u"return_values"_s, true}};

QString inBase64(const QByteArray &bytes)
{
    return QString::fromLatin1(bytes.toBase64());
}

QByteArray bytesAt(const QJsonValue &object, QLatin1StringView member)
{
    return QByteArray::fromBase64(object[member].toString().toLatin1());
}

/// Returns status and error code, such as `409 claim_lost`.
QString outcomeOf(const Reply &reply)
{
    return (QString::number(reply.status) + u' ' + (reply.status < 400 ? QString() : reply.error()))
        .trimmed();
}

QStringList keyNames(int count)
{
    QStringList keys;
    for (int key = 0; key < count; ++key)
        keys.append(u"K%1"_s.arg(key));
    return keys;
}

/// Submits and approves a patch in which each key has its own name as its value.
QString approvedPatch(BrokerFixture &fixture, const QStringList &keys, const QString &padding = {})
{
    QJsonObject values;
    for (const QString &key : keys)
        values.insert(key, key + padding);
    const QString request = fixture.submitPatch(QJsonDocument(values).toJson());
    fixture.approve(request);
    return request;
}

QString approvedRead(BrokerFixture &fixture, const QByteArray &keys = "[]")
{
    const QString request = fixture.submitRead(keys);
    fixture.approve(request);
    return request;
}

/// An agent with its own key pair, and the job that it claimed last.
class KeyedAgent
{
public:
    explicit KeyedAgent(BrokerFixture &fixture) : m_fixture(fixture), m_agent(fixture.mintAgent())
    {
        crypto::SystemRandom random;
        m_keys = crypto::makeX25519KeyPair(random);
        if (fixture.asAgent(m_agent, "PUT", u"/public-key"_s, ownKey()).status != 204)
            qFatal("the key was refused");
    }

    void claim() { claimWith(ownKey()); }

    void claimWith(const QByteArray &body)
    {
        job = m_fixture.asAgent(m_agent, "POST", u"/jobs/claim"_s, body).object();
    }

    Reply call(const QByteArray &method, const QString &verb, const QJsonObject &body = {})
    {
        return m_fixture.asAgent(m_agent, method,
                                 u"/jobs/%1/%2"_s.arg(job["id"_L1].toString(), verb),
                                 method == "POST" ? QJsonDocument(body).toJson() : QByteArray(),
                                 {{"X-Claim-Id"_ba, job["claim_id"_L1].toString().toLatin1()}});
    }

    Reply post(const QJsonArray &values)
    {
        return call("POST", u"values"_s, {{u"values"_s, values}});
    }

    Reply complete(const QJsonArray &values, const QString &status = u"succeeded"_s)
    {
        return call("POST", u"complete"_s, {{u"status"_s, status}, {u"values"_s, values}});
    }

    /// Each key has its own name as its value, followed by `padding`.
    [[nodiscard]] QJsonArray valuesFor(const QStringList &keys,
                                       const QByteArray &padding = {}) const
    {
        const core::SecretBytes dataKey = open(job["data_key"_L1]);
        QJsonArray values;
        for (const QString &key : keys) {
            const auto text =
                core::SecretBytes::copyOf(QByteArray(key.toUtf8() + padding).toStdString());
            const auto sealed = crypto::sealDekEnvelope(dataKey, text, key).value();
            values.append(QJsonObject{{u"key_name"_s, key},
                                      {u"ciphertext"_s, inBase64(sealed.ciphertext)},
                                      {u"nonce"_s, inBase64(sealed.nonce)}});
        }
        return values;
    }

    /// Returns the decrypted values of a response, sorted.
    [[nodiscard]] QStringList valuesIn(const Reply &reply) const
    {
        QStringList values;
        for (const QJsonValue &value : reply.object().value("values"_L1).toArray())
            values.append(QString::fromUtf8(viewOf(open(value["sealed"_L1]))).trimmed());
        values.sort();
        return values;
    }

    QJsonObject job;

private:
    [[nodiscard]] QByteArray ownKey() const
    {
        return R"({"abilities":["versions"],"public_key":")" + m_keys.publicKey.toBase64() + "\"}";
    }

    [[nodiscard]] core::SecretBytes open(const QJsonValue &sealed) const
    {
        return crypto::openEnvelope(
                   m_keys.privateKey,
                   {.ciphertext = bytesAt(sealed, "ciphertext"_L1),
                    .nonce = bytesAt(sealed, "nonce"_L1),
                    .ephemeralPublicKey = bytesAt(sealed, "ephemeral_public_key"_L1)})
            .value();
    }

    BrokerFixture &m_fixture;
    BrokerFixture::BenchAgent m_agent;
    crypto::X25519KeyPair m_keys;
};

/// Reveals a read's values in the order that the server lists them.
QStringList revealAll(BrokerFixture &fixture, const QString &request)
{
    const QString wraps = u"/api/v1/requests/%1/wraps"_s.arg(request);
    QStringList values;
    for (const QJsonValue &wrap : fixture.get(wraps, u"developer"_s).json().toArray()) {
        const Reply shown =
            fixture.post(u"%1/%2/consume"_s.arg(wraps, wrap["id"_L1].toString()), u"developer"_s);
        values.append(QString::fromUtf8(bytesAt(shown.object(), "value"_L1)));
    }
    return values;
}

int eventsOf(BrokerFixture &fixture, const QByteArray &action)
{
    return fixture.count("audit_events WHERE status = 'success' AND action = '" + action + '\'');
}

void expireLeases(BrokerFixture &fixture)
{
    fixture.sql("UPDATE sync_jobs SET claim_expires_at = now() WHERE status = 'claimed'");
}

std::vector<services::ValueOfRead> sealedValues(JobFixture &fixture, const api::Job &job, int count)
{
    const core::SecretBytes dataKey = fixture.fingerprints.dataKeyOfClaim(job.claimId.value());
    std::vector<services::ValueOfRead> values;
    for (const QString &key : keyNames(count))
        values.push_back(
            {.keyName = key,
             .envelope = crypto::sealDekEnvelope(dataKey, core::SecretBytes(1), key).value()});
    return values;
}

} // namespace

class TestJobValues : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void completeStoresValuesOnceAndInOrder()
    {
        BrokerFixture fixture;
        KeyedAgent agent(fixture);
        const QString request = approvedRead(fixture);
        agent.claim();
        const QStringList keys = keyNames(20) << u"\u00e4 \"x\"\n"_s;
        QJsonArray values = agent.valuesFor(keys);
        QJsonObject typed = values.first().toObject();
        typed.insert(u"type"_s, u"number"_s);
        values[0] = typed;
        // The second call is a retry after a lost response.
        for (int call = 0; call < 2; ++call)
            QCOMPARE(outcomeOf(agent.complete(values)), u"204"_s);
        QCOMPARE(fixture.statusOf(request), u"executed"_s);
        QCOMPARE(eventsOf(fixture, "wrap.create"), keys.size());
        QCOMPARE(
            fixture.value("SELECT string_agg(key_name || ' ' || value_type, '') FROM secret_wraps"),
            u"K0 number"_s);
        QCOMPARE(revealAll(fixture, request), keys);
        // A late retry must not bring revealed values back.
        QCOMPARE(outcomeOf(agent.complete(values)), u"204"_s);
        QCOMPARE(outcomeOf(agent.post(values)), u"409 claim_lost"_s);
        QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NULL"), 0);
    }

    void onlyReadsWithPublicKeyGetDataKey()
    {
        BrokerFixture fixture;
        KeyedAgent agent(fixture);
        (void)approvedRead(fixture);
        agent.claimWith(R"({"public_key":"AAAA"})");
        QCOMPARE(fixture.count("sync_jobs WHERE status = 'claimed'"), 0);
        agent.claimWith({});
        QVERIFY(agent.job.contains("id"_L1) && !agent.job.contains("data_key"_L1));
        (void)approvedPatch(fixture, {u"K"_s});
        agent.claim();
        QVERIFY(agent.job.contains("id"_L1) && !agent.job.contains("data_key"_L1));
    }

    void invalidValueRefusesWholeCall()
    {
        BrokerFixture fixture;
        KeyedAgent agent(fixture);
        const QString request = approvedRead(fixture, R"(["A","B"])");
        agent.claim();
        const auto secondWith = [&](const QString &member, const QJsonValue &value) {
            QJsonObject changed = agent.valuesFor({u"A"_s}).first().toObject();
            changed.insert(member, value);
            return agent.valuesFor({u"A"_s}) << changed;
        };
        const std::pair<QJsonArray, QByteArray> cases[] = {
            {agent.valuesFor({u"A"_s, u"C"_s}), "/values/1/key_name"},
            {agent.valuesFor({u"A"_s, u"A"_s}), "/values/1/key_name"},
            {agent.valuesFor({u"B"_s}, QByteArray(1024 * 1024, 'x')), "/values/0/key_name"},
            {secondWith(u"key_name"_s, u"B"_s), "/values/1/ciphertext"},
            {secondWith(u"nonce"_s, u"AAAA"_s), "/values/1/nonce"},
            {secondWith(u"type"_s, u"date"_s), "/values/1/type"},
            {agent.valuesFor({u"A"_s}) << 1, "/values/1"}};
        for (const auto &[values, pointer] : cases) {
            for (const Reply &reply : {agent.post(values), agent.complete(values)}) {
                QCOMPARE(outcomeOf(reply), u"400 invalid_field"_s);
                QVERIFY2(reply.body.contains('"' + pointer + '"'), reply.body.constData());
            }
        }
        QCOMPARE(outcomeOf(agent.complete(agent.valuesFor({u"A"_s}), u"failed"_s)),
                 u"400 invalid_field"_s);
        QCOMPARE(fixture.count("secret_wraps"), 0);
        QCOMPARE(fixture.statusOf(request), u"approved"_s);
    }

    void keyLimitCoversAllCalls()
    {
        BrokerFixture fixture;
        KeyedAgent agent(fixture);
        (void)approvedRead(fixture);
        agent.claim();
        QCOMPARE(outcomeOf(agent.post(agent.valuesFor({QString()}))), u"400 invalid_field"_s);
        QCOMPARE(outcomeOf(agent.post(agent.valuesFor(keyNames(1000)))), u"204"_s);
        QCOMPARE(outcomeOf(agent.complete(agent.valuesFor({u"more"_s}))), u"400 invalid_field"_s);
        QCOMPARE(outcomeOf(agent.complete(agent.valuesFor({u"K7"_s}))), u"204"_s);
        QCOMPARE(fixture.count("secret_wraps WHERE shredded_at IS NULL"), 1000);
    }

    void secondAgentTakesOverHalfSentRead()
    {
        BrokerFixture fixture;
        KeyedAgent first(fixture);
        KeyedAgent second(fixture);
        const QString request = approvedRead(fixture);
        first.claim();
        const QJsonArray old = first.valuesFor({u"A"_s}, " old");
        QCOMPARE(outcomeOf(first.post(old)), u"204"_s);
        second.job = first.job;
        QCOMPARE(outcomeOf(second.post(old)), u"409 claim_lost"_s);
        expireLeases(fixture);
        QCOMPARE(outcomeOf(first.complete(old)), u"409 claim_lost"_s);
        second.claim();
        QCOMPARE(outcomeOf(first.complete(old)), u"409 claim_lost"_s);
        // Each claim has its own data key.
        QCOMPARE(outcomeOf(second.post(old)), u"400 invalid_field"_s);
        QCOMPARE(outcomeOf(second.complete(second.valuesFor({u"A"_s, u"B"_s}))), u"204"_s);
        QCOMPARE(revealAll(fixture, request), QStringList({u"A"_s, u"B"_s}));
    }

    void stoppedRequestNeitherTakesNorGivesValues()
    {
        BrokerFixture fixture;
        KeyedAgent agent(fixture);
        const auto claimAndCancel = [&](const QString &request) {
            agent.claim();
            return fixture.post(u"/api/v1/requests/%1/cancel"_s.arg(request), u"developer"_s)
                .status;
        };
        QCOMPARE(claimAndCancel(approvedRead(fixture)), 200);
        QCOMPARE(outcomeOf(agent.post(agent.valuesFor({u"A"_s}))), u"409 claim_lost"_s);
        QCOMPARE(outcomeOf(agent.complete(agent.valuesFor({u"A"_s}))), u"409 claim_lost"_s);
        QCOMPARE(fixture.count("secret_wraps"), 0);
        QCOMPARE(claimAndCancel(approvedPatch(fixture, {u"K"_s})), 200);
        QCOMPARE(outcomeOf(agent.call("POST", u"write"_s, writeWithValues)), u"409 claim_lost"_s);
        QCOMPARE(outcomeOf(agent.call("GET", u"values"_s)), u"409 claim_lost"_s);
    }

    void writeReturnsValuesOnlyToCurrentClaim()
    {
        BrokerFixture fixture;
        KeyedAgent first(fixture);
        KeyedAgent second(fixture);
        const QStringList keys = keyNames(3);
        const QString request = approvedPatch(fixture, keys);
        first.claim();
        QCOMPARE(first.call("HEAD", u"values"_s).status, 200);
        QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
        // The second call is a retry after a lost response.
        for (int call = 0; call < 2; ++call)
            QCOMPARE(first.valuesIn(first.call("POST", u"write"_s, writeWithValues)), keys);
        QCOMPARE(eventsOf(fixture, "wrap.retrieve"), 3);
        QCOMPARE(eventsOf(fixture, "wrap.refetch"), 3);
        QCOMPARE(fixture.post(u"/api/v1/requests/%1/cancel"_s.arg(request), u"developer"_s).status,
                 409);
        second.job = first.job;
        QCOMPARE(outcomeOf(second.call("GET", u"values"_s)), u"409 claim_lost"_s);
        expireLeases(fixture);
        QCOMPARE(outcomeOf(first.call("GET", u"values"_s)), u"409 claim_lost"_s);
        second.claim();
        QCOMPARE(second.job["earlier_write"_L1].toObject()["version"_L1].toString(), u"5"_s);
        QCOMPARE(second.valuesIn(second.call("GET", u"values"_s)), keys);
        QCOMPARE(eventsOf(fixture, "wrap.rearm"), 3);
        QCOMPARE(fixture.value("SELECT attempts FROM sync_jobs WHERE job_type = 'patch'"), u"2"_s);
        QCOMPARE(outcomeOf(first.call("POST", u"write"_s, writeWithValues)), u"409 claim_lost"_s);
    }

    void failureAfterWriteWithValuesCanBeCertain()
    {
        BrokerFixture fixture;
        KeyedAgent agent(fixture);
        (void)approvedPatch(fixture, {u"K"_s});
        agent.claim();
        QCOMPARE(agent.call("POST", u"write"_s, writeWithValues).status, 200);
        QCOMPARE(agent
                     .call("POST", u"complete"_s,
                           {{u"status"_s, u"failed"_s}, {u"wrote_nothing"_s, true}})
                     .status,
                 204);
        QCOMPARE(fixture.count("access_requests WHERE status = 'failed' AND outcome IS NULL"), 1);
    }

    void expiredValueUndoesRecordedWrite()
    {
        BrokerFixture fixture;
        KeyedAgent agent(fixture);
        (void)approvedPatch(fixture, keyNames(2));
        agent.claim();
        fixture.sql("UPDATE secret_wraps SET expires_at = now() WHERE key_name = 'K1'");
        QCOMPARE(outcomeOf(agent.call("POST", u"write"_s, writeWithValues)), u"410 wrap_expired"_s);
        QCOMPARE(outcomeOf(agent.call("GET", u"values"_s)), u"410 wrap_expired"_s);
        QCOMPARE(fixture.count("sync_jobs WHERE write_version IS NOT NULL OR handed_out"), 0);
        QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
    }

    void fetchedValueIsNotSentAgainOnceItHasExpired()
    {
        BrokerFixture fixture;
        KeyedAgent agent(fixture);
        (void)approvedPatch(fixture, keyNames(1));
        agent.claim();
        QCOMPARE(agent.call("GET", u"values"_s).status, 200);
        fixture.sql("UPDATE secret_wraps SET expires_at = now()");
        const QString consumed = u"410 wrap_consumed"_s;
        QCOMPARE(outcomeOf(agent.call("POST", u"write"_s, writeWithValues)), consumed);
        QCOMPARE(outcomeOf(agent.call("GET", u"values"_s)), consumed);
    }

    void largeValuesComeInPages()
    {
        BrokerFixture fixture;
        KeyedAgent agent(fixture);
        const QStringList keys = keyNames(3);
        (void)approvedPatch(fixture, keys, QString(800 * 1024, u' '));
        agent.claim();
        QStringList values = agent.valuesIn(agent.call("POST", u"write"_s, writeWithValues));
        QCOMPARE(values.size(), 2);
        QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NOT NULL"), 2);
        values += agent.valuesIn(agent.call("GET", u"values?offset=2"_s));
        values.sort();
        QCOMPARE(values, keys);
        QCOMPARE(agent.call("GET", u"values?offset=3"_s).body.trimmed(), R"({"values":[]})"_ba);
        QCOMPARE(outcomeOf(agent.call("GET", u"values?offset=-1"_s)), u"400 invalid_query"_s);
    }

    void callsNeedRightKindOfJob()
    {
        BrokerFixture fixture;
        KeyedAgent agent(fixture);
        (void)approvedRead(fixture);
        agent.claim();
        const QJsonArray values = agent.valuesFor({u"K"_s});
        QCOMPARE(outcomeOf(agent.post(values)), u"204"_s);
        QCOMPARE(outcomeOf(agent.call("GET", u"values"_s)), u"409 wrong_state"_s);
        QCOMPARE(outcomeOf(agent.call("POST", u"write"_s, writeWithValues)), u"409 claim_lost"_s);
        (void)approvedPatch(fixture, {u"K"_s});
        agent.claim();
        QCOMPARE(outcomeOf(agent.post(values)), u"409 wrong_state"_s);
        QCOMPARE(outcomeOf(agent.complete(values)), u"409 wrong_state"_s);
        agent.job.insert(u"id"_s, unknownId);
        QCOMPARE(outcomeOf(agent.post(values)), u"404 not_found"_s);
        QCOMPARE(outcomeOf(agent.call("GET", u"values"_s)), u"404 not_found"_s);
    }

    void roundTripsDoNotGrowWithKeys()
    {
        BrokerFixture fixture([](config::ServerConfig &config) { config.requestsPerMinute = 0; });
        KeyedAgent agent(fixture);
        const auto tripsOf = [&](const std::function<Reply()> &call) {
            const int before = test::roundTripsOf(fixture);
            return call().status < 300 ? test::roundTripsOf(fixture) - before : -1;
        };
        const auto tripsFor = [&](int count) {
            (void)approvedPatch(fixture, keyNames(count));
            agent.claim();
            const int write =
                tripsOf([&] { return agent.call("POST", u"write"_s, writeWithValues); });
            (void)agent.complete({});
            (void)approvedRead(fixture);
            agent.claim();
            return QList{write,
                         tripsOf([&] { return agent.complete(agent.valuesFor(keyNames(count))); })};
        };
        // Each worker prepares its statements once, so take the lowest of several counts.
        const auto lowestFor = [&](int count) {
            QList<int> lowest = tripsFor(count);
            for (int round = 0; round < 3; ++round)
                std::ranges::transform(lowest, tripsFor(count), lowest.begin(), std::ranges::min);
            return lowest;
        };
        const QList<int> forOne = lowestFor(1);
        QVERIFY(!forOne.contains(-1));
        QCOMPARE(lowestFor(100), forOne);
    }

    void keyServiceIsCalledOncePerStep()
    {
        JobFixture fixture;
        const QUuid agent = fixture.mint();
        const auto call = JobFixture::asAgent(agent);
        std::vector<std::pair<QString, QByteArray>> values;
        for (const QString &key : keyNames(100))
            values.emplace_back(key, "v");
        fixture.kms.calls = 0;
        (void)fixture.approvedPatch(values);
        QCOMPARE(fixture.kms.calls.exchange(0), 1);
        QCOMPARE(fixture.value("SELECT count(DISTINCT nonce) FROM secret_wraps"), u"100"_s);
        const api::Job patch = fixture.claimed(agent);
        QVERIFY(fixture.exchange.recordWriteAndFetch(
            fixture.queue, call, {patch.id, *patch.claimId}, {.version = u"1"_s}));
        QCOMPARE(fixture.kms.calls.exchange(0), 1);
        QVERIFY(fixture.queue.complete(call, patch.id, {.succeeded = true}));
        (void)fixture.approvedRead({});
        const api::Job read = fixture.claimed(agent);
        QVERIFY(fixture.exchange.postAndComplete(fixture.queue, call, {read.id, *read.claimId},
                                                 sealedValues(fixture, read, 100),
                                                 {.succeeded = true}));
        QCOMPARE(fixture.kms.calls.load(), 1);
    }

    void keyServiceOutageOnlyDelaysJobs()
    {
        JobFixture fixture;
        const QUuid agent = fixture.mint();
        const auto call = JobFixture::asAgent(agent);
        const QUuid request = fixture.approvedRead({});
        (void)fixture.approvedPatch();
        fixture.kms.available = false;
        const api::Job read = fixture.claimed(agent);
        const api::Job patch = fixture.claimed(agent);
        const auto complete = [&] {
            return fixture.exchange.postAndComplete(fixture.queue, call, {read.id, *read.claimId},
                                                    sealedValues(fixture, read, 2),
                                                    {.succeeded = true});
        };
        QVERIFY(fixture.exchange.sealedDataKey(
            *read.claimId, crypto::makeX25519KeyPair(fixture.random).publicKey));
        QCOMPARE(test::codeOf(complete()), u"unavailable"_s);
        QCOMPARE(test::codeOf(fixture.exchange.recordWriteAndFetch(
                     fixture.queue, call, {patch.id, *patch.claimId}, {.version = u"1"_s})),
                 u"unavailable"_s);
        QCOMPARE(fixture.count("sync_jobs WHERE claim_used OR write_version IS NOT NULL"), 0);
        QCOMPARE(fixture.statusOf(request), u"approved"_s);
        fixture.kms.available = true;
        QVERIFY(complete());
        QCOMPARE(fixture.statusOf(request), u"executed"_s);
    }
};

QTEST_GUILESS_MAIN(TestJobValues)
#include "tst_job_values.moc"
