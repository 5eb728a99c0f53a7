// POST /agents/{id}/rotate: returns a new secret once. The old secret stays valid for a grace
// period.
#include "shared/crypto/sha256.h"
#include "tests/support/broker/broker_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

class TestAgentRotation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void oldAndNewSecretsWorkDuringGracePeriod();
    void oldSecretExpiresImmediatelyWithoutGracePeriod();
    void onlyLastTwoSecretsAreValid();
    void oldSecretCannotReplacePublicKeyOnceNewSecretIsUsed();
    void invalidOrUnauthorizedRotationIsRejected();
    void secretIsNotStoredInPlaintext();
    void idempotentRetryDoesNotReturnSecretAgain();

private:
    [[nodiscard]] static Reply rotate(BrokerFixture &fixture, const QString &id,
                                      const QByteArray &body = {},
                                      const client::HttpHeaders &headers = {})
    {
        return fixture.post(u"/api/v1/agents/"_s + id + u"/rotate"_s, u"admin"_s, body, headers);
    }

    [[nodiscard]] static int beats(BrokerFixture &fixture, BrokerFixture::BenchAgent agent,
                                   const QByteArray &secret)
    {
        agent.secret = secret;
        return fixture.asAgent(agent, "POST", u"/heartbeat"_s, "{}").status;
    }

    [[nodiscard]] static QByteArray secretOf(const Reply &reply)
    {
        return reply.object().value("agent_secret"_L1).toString().toLatin1();
    }
};

void TestAgentRotation::oldAndNewSecretsWorkDuringGracePeriod()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const Reply reply = rotate(fixture, agent.id, R"({"grace_seconds":60})");
    QCOMPARE(reply.status, 200);
    QCOMPARE(reply.object().value("id"_L1).toString(), agent.id);
    QCOMPARE(secretOf(reply).size(), 43);
    QVERIFY(reply.object().contains("previous_valid_until"_L1));
    QVERIFY(secretOf(reply) != agent.secret);
    QCOMPARE(beats(fixture, agent, agent.secret), 204);
    QCOMPARE(beats(fixture, agent, secretOf(reply)), 204);
    QCOMPARE(beats(fixture, agent, QByteArray(43, 'x')), 401);
    fixture.sql("UPDATE agents SET previous_secret_until = now() - interval '1 second'");
    QCOMPARE(beats(fixture, agent, agent.secret), 401);
    QCOMPARE(beats(fixture, agent, secretOf(reply)), 204);
    QCOMPARE(fixture.count("audit_events WHERE action = 'agent.rotate' AND resource = 'agent:" +
                           agent.id.toLatin1() + "' AND metadata->>'grace_seconds' = '60'"),
             1);
}

void TestAgentRotation::oldSecretExpiresImmediatelyWithoutGracePeriod()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const Reply reply = rotate(fixture, agent.id, R"({"grace_seconds":0})");
    QCOMPARE(reply.status, 200);
    QVERIFY(!reply.object().contains("previous_valid_until"_L1));
    QCOMPARE(beats(fixture, agent, agent.secret), 401);
    QCOMPARE(beats(fixture, agent, secretOf(reply)), 204);
}

void TestAgentRotation::onlyLastTwoSecretsAreValid()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QByteArray second = secretOf(rotate(fixture, agent.id));
    const QByteArray third = secretOf(rotate(fixture, agent.id));
    QCOMPARE(beats(fixture, agent, agent.secret), 401);
    QCOMPARE(beats(fixture, agent, second), 204);
    QCOMPARE(beats(fixture, agent, third), 204);
}

/// Values are encrypted to the agent's key, so with another one the agent could not read them.
void TestAgentRotation::oldSecretCannotReplacePublicKeyOnceNewSecretIsUsed()
{
    BrokerFixture fixture;
    auto agent = fixture.mintAgent();
    const auto put = [&](const QByteArray &secret, const QString &path, const QByteArray &body) {
        agent.secret = secret;
        return fixture.asAgent(agent, "PUT", path, body).status;
    };
    const auto setKey = [&](const QByteArray &secret, char key) {
        return put(secret, u"/public-key"_s,
                   R"({"public_key":")" + QByteArray(32, key).toBase64() + "\"}");
    };
    const QByteArray old = agent.secret;
    const QByteArray renewed = secretOf(rotate(fixture, agent.id));
    // Until the new secret is in use, the agent may restart with the old one.
    QCOMPARE(setKey(old, 'a'), 204);
    QCOMPARE(setKey(renewed, 'b'), 204);
    QCOMPARE(setKey(old, 'c'), 401);
    QCOMPARE(setKey(old, 'b'), 204);
    QCOMPARE(fixture.value("SELECT encode(public_key, 'escape') FROM agents"), QString(32, u'b'));
    // The same after the agent has renewed its secret itself.
    const QByteArray next(43, 'n');
    QCOMPARE(
        put(renewed, u"/secret"_s, R"({"secret_sha256":")" + crypto::sha256(next).toHex() + "\"}"),
        204);
    QCOMPARE(setKey(renewed, 'd'), 401);
    QCOMPARE(setKey(next, 'e'), 204);
}

void TestAgentRotation::invalidOrUnauthorizedRotationIsRejected()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    for (const char *grace : {"-1", "604801"}) {
        const Reply reply =
            rotate(fixture, agent.id, R"({"grace_seconds":)" + QByteArray(grace) + "}");
        QCOMPARE(reply.status, 422);
        QCOMPARE(reply.error(), u"invalid_value"_s);
    }
    QCOMPARE(rotate(fixture, u"018f0000-0000-7000-8000-00000000000a"_s).status, 404);
    QCOMPARE(rotate(fixture, u"no-id"_s).status, 400);
    QCOMPARE(fixture.post(u"/api/v1/agents/"_s + agent.id + u"/rotate"_s, u"developer"_s).status,
             403);
    QCOMPARE(fixture.post(u"/api/v1/agents/"_s + agent.id + u"/revoke"_s, u"admin"_s).status, 204);
    const Reply revoked = rotate(fixture, agent.id);
    QCOMPARE(revoked.status, 409);
    QCOMPARE(revoked.error(), u"wrong_state"_s);
    QCOMPARE(beats(fixture, agent, agent.secret), 401);
}

void TestAgentRotation::secretIsNotStoredInPlaintext()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QByteArray secret = secretOf(rotate(fixture, agent.id));
    QCOMPARE(fixture.count("agents WHERE agents::text LIKE '%" + secret + "%'"), 0);
    QCOMPARE(fixture.count("audit_events WHERE audit_events::text LIKE '%" + secret + "%'"), 0);
}

void TestAgentRotation::idempotentRetryDoesNotReturnSecretAgain()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const client::HttpHeaders key{{"Idempotency-Key"_ba, "once"_ba}};
    const Reply first = rotate(fixture, agent.id, "{}", key);
    QCOMPARE(first.status, 200);
    const Reply again = rotate(fixture, agent.id, "{}", key);
    QCOMPARE(again.status, 409);
    QCOMPARE(again.error(), u"already_done"_s);
    QVERIFY(!again.body.contains(secretOf(first)));
    QCOMPARE(beats(fixture, agent, secretOf(first)), 204);
    QCOMPARE(beats(fixture, agent, agent.secret), 204);
}

QTEST_GUILESS_MAIN(TestAgentRotation)
#include "tst_agent_rotation.moc"
