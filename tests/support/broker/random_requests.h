// Random activity around a few secrets, for testing clients that update their lists from events.
#pragma once

#include "tests/support/broker/secret_fixture.h"
#include "tests/support/seeded_generator.h"

#include <QJsonDocument>

namespace sb::test {

class RandomRequests
{
public:
    /// The store's default mount is unknown, so requests with and without a mount compete although
    /// their secret IDs differ.
    RandomRequests(BrokerFixture &broker, const QRandomGenerator &random)
        : m_broker(broker), m_agent(broker, servedVault(QStringLiteral("random"), {})),
          m_random(random)
    {
        for (int count = 0; count < 10; ++count)
            submit();
    }

    /// Takes one or two steps.
    void play()
    {
        for (int steps = m_random.bounded(1, 3); steps > 0; --steps)
            step();
    }

    /// Returns the ID of the last event about a request or a job.
    [[nodiscard]] QString lastEventId() const
    {
        return m_broker.value("SELECT xid || '-' || seq FROM audit_events WHERE resource ~ "
                              "'^(request|job):' ORDER BY xid DESC, seq DESC LIMIT 1");
    }

private:
    void step()
    {
        using namespace Qt::StringLiterals;
        const int choice = m_random.bounded(10);
        if (choice < 3 || m_pending.size() < 7)
            return submit();
        if (choice < 6 && runJob())
            return;
        const qsizetype at = m_random.bounded(m_pending.size());
        if (choice == 6)
            post(m_pending.at(at) + u"/comments"_s, u"developer"_s, R"({"text":"Any news?"})");
        else if (choice == 7)
            post(m_pending.takeAt(at) + u"/cancel"_s, u"developer"_s, "{}");
        else if (choice == 8)
            post(m_pending.takeAt(at) + u"/reject"_s, u"admin"_s, R"({"reason":"Not now"})");
        else
            post(m_pending.takeAt(at) + u"/approve"_s, u"admin"_s, "{}");
    }

    void submit()
    {
        using namespace Qt::StringLiterals;
        const int mount = m_random.bounded(3);
        const QJsonObject body = SecretFixture::patchOf(
            u"random/%1"_s.arg(m_random.bounded(4)), {randomKey()},
            mount > 0 ? SecretFixture::inMount(u"kv%1"_s.arg(mount)) : QJsonObject());
        const Reply reply = post({}, u"developer"_s, QJsonDocument(body).toJson());
        m_pending.append(u'/' + reply.object().value("id"_L1).toString());
    }

    /// Writes a change, or reports the keys of a secret. Returns false if no job is queued.
    bool runJob()
    {
        using namespace Qt::StringLiterals;
        const QJsonObject job = m_agent.claim();
        if (job.isEmpty())
            return false;
        const QJsonObject state = secretWith(++m_version, {randomKey()});
        if (job.value("job_type"_L1) == "patch"_L1)
            m_agent.write(job, state, secretWith(++m_version, {u"KEY0"_s, u"KEY1"_s}));
        else
            m_agent.complete(job, {{u"secret"_s, state}});
        return true;
    }

    QString randomKey() { return QStringLiteral("KEY%1").arg(m_random.bounded(2)); }

    Reply post(const QString &path, const QString &user, const QByteArray &body)
    {
        Reply reply = m_broker.post(QStringLiteral("/api/v1/requests") + path, user, body);
        if (reply.status / 100 != 2)
            qFatal("%s: %s", qPrintable(path), reply.body.constData());
        return reply;
    }

    BrokerFixture &m_broker;
    PlayedAgent m_agent;
    QRandomGenerator m_random;
    /// Paths below /requests.
    QStringList m_pending;
    int m_version = 0;
};

} // namespace sb::test
