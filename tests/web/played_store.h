// A store whose agent the test plays over REST, so that it decides when the agent answers.
#pragma once

#include "tests/support/broker/broker_fixture.h"

namespace sb::test {

class PlayedStore
{
public:
    struct Secret
    {
        QStringList keys = {};
        int version = 1;
        /// `keys`, or `text` for a single value.
        QString form = QStringLiteral("keys");
        QString jsonError = {};
    };

    /// The secrets are discovered. They belong to the environment “prod” of a new project with the
    /// store's name, which watches for changes outside.
    PlayedStore(BrokerFixture &broker, QString name, std::map<QString, Secret> first,
                QString type = QStringLiteral("vault"));
    /// Revokes the agent.
    ~PlayedStore();

    /// Does all jobs that wait.
    void work();
    void discover();
    /// Submits a request, and returns its ID. A list of keys is a read, and an object is a patch.
    QString submit(const QString &who, const QString &ref, const QJsonValue &keys,
                   QJsonObject otherMembers = {});
    /// Submits a set with these values for each path, and returns the members' IDs.
    QStringList submitSet(const QString &who, const std::map<QString, QJsonObject> &changes);
    [[nodiscard]] QString idOf(const QString &ref) const;

    /// By their paths.
    std::map<QString, Secret> secrets;

private:
    [[nodiscard]] QJsonObject requestBody(const QString &ref, const QJsonValue &keys,
                                          QJsonObject otherMembers = {}) const;
    QJsonObject call(const QByteArray &method, const QString &path, const QJsonObject &body,
                     const QString &who = QStringLiteral("admin"));
    QJsonObject post(const QString &pathBehindId, const QJsonObject &body,
                     const QByteArray &claim = {});
    /// Returns the members of the job's completion.
    QJsonObject perform(const QJsonObject &job, const QByteArray &claim);

    BrokerFixture &m_broker;
    QString m_name;
    QString m_type;
    BrokerFixture::BenchAgent m_agent;
};

} // namespace sb::test
