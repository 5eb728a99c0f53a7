// An agent for a Vault, played over REST. Its secrets are names of keys and a version.
#pragma once

#include "tests/support/broker/broker_fixture.h"

#include <map>

#include <QJsonObject>
#include <QMap>

namespace sb::test {

class PlayedVault
{
public:
    /// Connects with the default mount `kv`. `broker` must outlive this.
    explicit PlayedVault(BrokerFixture &broker, const QString &name = QStringLiteral("eu-1"));

    void reportMount(const QString &mount, const QString &trouble = {});
    /// Writes the secret past the broker.
    void write(const QString &ref, const QStringList &keys);

    /// Like `write`, with values that the agent reports as plain. Changes don't update them.
    void writeSettings(const QString &ref, const QMap<QString, QString> &plain,
                       const QStringList &hiddenKeys = {});

    /// What a read returns for these keys of any secret. Other keys have the value `v`.
    void setValues(const QMap<QString, QByteArray> &values) { m_values = values; }

    /// Makes every change of that secret fail.
    void refuseWrites(const QString &ref) { m_refused.append(ref); }

    /// Starts a discovery as `admin`, and does it.
    void discover();
    /// Does all jobs that wait, and returns their number.
    int work();

    /// Submits a request for that secret and returns its ID. `body` has `key_values` or
    /// `target_keys`.
    QString submit(const QString &ref, const QByteArray &body,
                   const QString &who = QStringLiteral("developer"));
    /// The same, and then approves and executes it.
    QString execute(const QString &ref, const QByteArray &body,
                    const QString &who = QStringLiteral("developer"));
    /// Submits one set, and returns its members' IDs. Each member is a secret's path and a body.
    QStringList submitSet(const std::vector<std::pair<QString, QByteArray>> &members,
                          const QString &who = QStringLiteral("developer"));
    /// Returns what opens the page of a secret that the server knows.
    [[nodiscard]] QString argumentOf(const QString &ref) const;

    [[nodiscard]] const QString &agentId() const { return m_agent.id; }

private:
    struct Secret
    {
        QStringList keys = {};
        QMap<QString, QString> plainValues = {};
        int version = 0;
    };

    QJsonObject send(const QString &path, const QJsonObject &body, const QJsonObject &job = {});
    [[nodiscard]] QJsonObject requestFor(const QString &ref, const QByteArray &body) const;
    [[nodiscard]] QJsonObject stateOf(const QString &ref) const;
    /// Return the members of the job's result.
    QJsonObject list(const QJsonObject &job);
    QJsonObject carryOut(const QJsonObject &job);

    BrokerFixture &m_broker;
    BrokerFixture::BenchAgent m_agent;
    QString m_name;
    /// What the agent says about itself in each heartbeat and claim.
    QJsonObject m_report;
    std::map<QString, Secret> m_secrets;
    QMap<QString, QByteArray> m_values;
    QStringList m_refused;
};

} // namespace sb::test
