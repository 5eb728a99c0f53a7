// Enrollment: a token is used once, for one agent, and a lost answer costs neither the token nor
// the agent.
#include "shared/crypto/sha256.h"
#include "tests/support/broker/broker_fixture.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

class TestAgentEnrollment : public QObject
{
    Q_OBJECT

private:
    static Reply invite(BrokerFixture &fixture, const QByteArray &body = "{\"name\":\"edge\"}")
    {
        return fixture.post(u"/api/v1/agents/enrollments"_s, u"admin"_s, body);
    }

    static Reply enroll(BrokerFixture &fixture, const QString &token, const QByteArray &secret)
    {
        const QJsonObject body{
            {u"token"_s, token},
            {u"secret_sha256"_s, QString::fromLatin1(crypto::sha256(secret).toHex())}};
        return fixture.post(u"/api/v1/agents/enroll"_s, {}, QJsonDocument(body).toJson());
    }

    static int beats(BrokerFixture &fixture, const QString &id, const QByteArray &secret)
    {
        return fixture.asAgent({.id = id, .secret = secret}, "POST", u"/heartbeat"_s, "{}").status;
    }

    const QByteArray m_secret = QByteArray(43, 'a');

private Q_SLOTS:

    void enrollmentTokenWorksOnceButAllowsIdenticalRetry()
    {
        BrokerFixture fixture;
        const QJsonObject invited =
            invite(fixture, "{\"name\":\"edge\",\"scope\":{\"provider\":\"file\"}}").object();
        const QString id = invited.value("id"_L1).toString();
        const QString token = invited.value("token"_L1).toString();
        QVERIFY2(token.startsWith("sbe_"_L1) && token.size() == 47, qPrintable(token));
        QCOMPARE(enroll(fixture, u"sbe_unknown"_s, m_secret).status, 401);
        const Reply enrolled = enroll(fixture, token, m_secret);
        QCOMPARE(enrolled.status, 200);
        QCOMPARE(enrolled.object().value("id"_L1).toString(), id);
        QCOMPARE(beats(fixture, id, m_secret), 204);
        // The agent did not get the answer, and repeats the call even after the token has expired.
        fixture.sql("UPDATE agents SET enrollment_until = now()");
        QCOMPARE(enroll(fixture, token, m_secret).status, 200);
        QCOMPARE(enroll(fixture, token, QByteArray(43, 'b')).status, 401);
        QCOMPARE(beats(fixture, id, m_secret), 204);
        QCOMPARE(fixture.value("SELECT scope_providers::text FROM agents"), u"{file}"_s);
        QCOMPARE(fixture.count("audit_events WHERE action = 'agent.enroll' AND status = 'success'"),
                 1);
        QVERIFY(fixture.count("audit_events WHERE action = 'agent.enroll' AND status = 'denied'") >
                0);
    }

    void expiredTokenFreesAgentName()
    {
        BrokerFixture fixture;
        const QString token = invite(fixture).object().value("token"_L1).toString();
        QCOMPARE(invite(fixture).status, 409);
        fixture.sql("UPDATE agents SET enrollment_until = now()");
        QCOMPARE(enroll(fixture, token, m_secret).status, 401);
        const QByteArray gone = fixture.value("SELECT id::text FROM agents").toLatin1();
        QCOMPARE(invite(fixture).status, 201);
        QCOMPARE(
            fixture.count("audit_events WHERE action = 'agent.mint' AND metadata -> 'replaces' = "
                          "'[\"agent:" +
                          gone + "\"]'"),
            1);
        QCOMPARE(invite(fixture, "{\"name\":\"b\",\"valid_seconds\":59}").status, 422);
    }

    void secretRotationInvalidatesEnrollmentToken()
    {
        BrokerFixture fixture;
        const QJsonObject invited = invite(fixture).object();
        QCOMPARE(fixture
                     .post(u"/api/v1/agents/"_s + invited.value("id"_L1).toString() + u"/rotate"_s,
                           u"admin"_s)
                     .status,
                 200);
        QCOMPARE(enroll(fixture, invited.value("token"_L1).toString(), m_secret).status, 401);
    }

    void agentsRenewTheirSecret()
    {
        BrokerFixture fixture;
        const auto agent = fixture.mintAgent();
        const QByteArray next(43, 'n');
        const QByteArray body = "{\"secret_sha256\":\"" + crypto::sha256(next).toHex() + "\"}";
        // The second call repeats the first, whose answer was lost.
        for (int call = 0; call < 2; ++call)
            QCOMPARE(fixture.asAgent(agent, "PUT", u"/secret"_s, body).status, 204);
        QCOMPARE(beats(fixture, agent.id, next), 204);
        QCOMPARE(beats(fixture, agent.id, agent.secret), 204);
        fixture.sql("UPDATE agents SET previous_secret_until = now()");
        QCOMPARE(beats(fixture, agent.id, agent.secret), 401);
        QCOMPARE(fixture.count("audit_events WHERE action = 'agent.rotate'"), 1);
    }

    /// An operator replaces a stolen secret. Until it ends, it must not get the thief another one.
    void replacedSecretCannotBeUsedForRenewal()
    {
        BrokerFixture fixture;
        const auto agent = fixture.mintAgent();
        const Reply rotated =
            fixture.post(u"/api/v1/agents/"_s + agent.id + u"/rotate"_s, u"admin"_s);
        const QByteArray now = rotated.object().value("agent_secret"_L1).toString().toLatin1();
        const QByteArray next(43, 'n');
        const QByteArray body = "{\"secret_sha256\":\"" + crypto::sha256(next).toHex() + "\"}";
        const Reply refused = fixture.asAgent(agent, "PUT", u"/secret"_s, body);
        QCOMPARE(refused.status, 409);
        QCOMPARE(refused.error(), u"wrong_state"_s);
        QCOMPARE(beats(fixture, agent.id, next), 401);
        QCOMPARE(fixture.count("audit_events WHERE action = 'agent.rotate' AND status = 'denied'"),
                 1);
        QCOMPARE(fixture.asAgent({.id = agent.id, .secret = now}, "PUT", u"/secret"_s, body).status,
                 204);
        QCOMPARE(beats(fixture, agent.id, next), 204);
    }
};

QTEST_GUILESS_MAIN(TestAgentEnrollment)
#include "tst_agent_enrollment.moc"
