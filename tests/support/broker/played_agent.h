// An agent that a test plays over REST, so that it decides what is reported and when.
#pragma once

#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>

namespace sb::test {

/// Returns the entry of a heartbeat for a Vault. Empty texts are left out.
[[nodiscard]] QJsonObject servedVault(const QString &name, const QString &defaultMount);
/// Returns what an agent reports about a secret that exists.
[[nodiscard]] QJsonObject secretWith(int version, const QStringList &keys);
[[nodiscard]] QJsonObject noSecret();

/// A call that is refused ends the test, unless the function returns the reply.
class PlayedAgent
{
public:
    /// Versions by the names of the secrets.
    using Listing = std::map<QString, int>;

    static QStringList allAbilities();

    PlayedAgent(BrokerFixture &fixture, const QJsonObject &store,
                const QStringList &abilities = allAbilities());

    /// Sends a heartbeat. Later claims report the same store.
    void serve(const QJsonObject &store);
    /// The same with several stores. Discoveries are of the first.
    void serveAll(const QJsonArray &stores);
    /// Returns an empty object if no job waits.
    QJsonObject claim();
    /// Claims a job of this type. Discoveries of one secret that wait before it end without a
    /// result.
    QJsonObject claim(const QString &jobType);
    /// `verb` is the last part of the path, such as "write".
    Reply call(const QJsonObject &job, const QString &verb, const QJsonObject &body);
    void complete(const QJsonObject &job, QJsonObject body = {});
    void fail(const QJsonObject &job, const QString &error, QJsonObject body = {});
    Reply trySendValue(const QJsonObject &job, const QString &key);
    void sendValue(const QJsonObject &job, const QString &key);
    /// Ends a patch as a success.
    void write(const QJsonObject &job, const QJsonObject &before, const QJsonObject &after);

    /// Starts a discovery of the store as the administrator, and claims it.
    QJsonObject beginDiscovery();
    /// `more` adds members to the report. Without a job, it names no claim, as released agents do.
    void list(const QJsonObject &job, const Listing &secrets, const QJsonObject &more = {});
    /// Runs a whole discovery, and returns its job as the administrator sees it.
    QJsonObject discover(const Listing &secrets, const QJsonObject &more = {});

    [[nodiscard]] QString id() const { return m_agent.id; }

private:
    BrokerFixture &m_fixture;
    BrokerFixture::BenchAgent m_agent;
    QJsonObject m_store;
    QJsonObject m_report;
};

} // namespace sb::test
