// For tests of notifications: receivers on this machine, a server that may call them, and workflows
// that use them.
#pragma once

#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/tls_identity.h"

#include <QStringList>

namespace sb::test {

/// The key for the signatures of webhooks.
inline constexpr std::string_view webhookSecret = "a secret of webhooks, long enough";

/// The certificate of all receivers, created once.
[[nodiscard]] const TlsIdentity &receiverIdentity();
/// Allows the server to call this machine, to trust the certificate above, and to poll often.
void allowReceivers(config::ServerConfig &config);
/// Returns the notification channel for the server.
[[nodiscard]] QString hookAt(const ScriptedHttpServer &server,
                             const QString &kind = QStringLiteral("webhook"));
/// Sets the channels of all workflows.
void setChannels(const BrokerFixture &fixture, const QStringList &channels);

inline void setChannels(const BrokerFixture &fixture, const QString &channel)
{
    setChannels(fixture, QStringList{channel});
}

[[nodiscard]] ScriptedHttpServer::Handler always(int status);
/// Accepts requests and never responds.
[[nodiscard]] ScriptedHttpServer::Handler neverResponds();

} // namespace sb::test
