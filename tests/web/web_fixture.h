// Everything around the pages: a server with an identity provider and a mail server, an agent with
// files, and haproxy, which publishes the server below a path (docs/reference/proxies.md).
#pragma once

#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/scripted_provider.h"
#include "tests/support/fakes/smtp_server.h"
#include "tests/support/programs/agent_process.h"

#include <QTemporaryDir>

namespace sb::test {

class WebFixture
{
public:
    WebFixture();
    ~WebFixture();

    /// Starts a second server, which requires a second factor and has no provider. Returns its
    /// address.
    [[nodiscard]] QString startStrictServer();
    /// Submits a request for a secret of the project “shop”, and returns its ID. A list of keys is
    /// a read, and an object is a patch.
    QString submit(const QString &who, const QString &ref, const QJsonValue &keys,
                   const QString &justification = QStringLiteral("OPS-812: quarterly rotation"),
                   const QJsonObject &otherMembers = {});
    /// Submits a set with the same keys for each secret, and returns the members' IDs.
    QStringList submitSet(const QStringList &refs, const QJsonValue &keys,
                          const QJsonObject &otherMembers = {},
                          const QString &who = QStringLiteral("developer"));
    /// Posts to `/requests/{id}/{verb}`. The test fails if the server refuses.
    void post(const QString &id, const QString &verb, const QString &who,
              const QJsonObject &body = {}) const;
    /// Withdraws the pending requests of “developer”.
    void withdrawAll() const;
    /// Returns the link in the text of the newest mail to this user, or nothing.
    [[nodiscard]] QString linkInMailTo(const QByteArray &name) const;
    /// Writes secrets with the key PASSWORD, and waits until the agent has found them.
    void addSecrets(const QStringList &refs);
    void writeSecret(const QString &ref, const QByteArray &content) const;
    [[nodiscard]] QJsonObject secret(const QString &ref) const;

    ScriptedProvider provider;
    SmtpServer mail;
    /// SB_PUBLIC_URL, which leads through the proxy.
    QString publicUrl;
    /// The server itself, without a path.
    QString directUrl;
    std::unique_ptr<BrokerFixture> broker;

private:
    void configure(config::ServerConfig &config) const;
    void startProxy(quint16 port);
    void startAgent();
    void addProject();
    void waitForSecrets(const QStringList &refs);

    QTemporaryDir m_folder;
    QProcess m_proxy;
    quint16 m_strictPort = 0;
    std::unique_ptr<app::Application> m_strict;
    std::unique_ptr<AgentProcess> m_agent;
    QString m_project;
};

} // namespace sb::test
