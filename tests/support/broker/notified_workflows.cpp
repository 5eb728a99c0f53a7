#include "tests/support/broker/notified_workflows.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::test {

using namespace Qt::StringLiterals;

const TlsIdentity &receiverIdentity()
{
    static const TlsIdentity made = makeTlsIdentity(u"localhost"_s);
    return made;
}

void allowReceivers(config::ServerConfig &config)
{
    config.outboundAllow = {QHostAddress::parseSubnet(u"127.0.0.0/8"_s)};
    config.notifications.webhookSecret = core::SecretBytes::copyOf(webhookSecret);
    config.notifications.caPem = receiverIdentity().certificatePem;
    config.hasPeriodicWork = true;
    config.notifications.interval = std::chrono::milliseconds(100);
}

QString hookAt(const ScriptedHttpServer &server, const QString &kind)
{
    return u"%1:https://localhost:%2/hook"_s.arg(kind).arg(server.url().port());
}

void setChannels(const BrokerFixture &fixture, const QStringList &channels)
{
    fixture.sql("UPDATE workflow_definitions SET notification_channels = '" +
                QJsonDocument(QJsonArray::fromStringList(channels)).toJson(QJsonDocument::Compact) +
                "'");
}

ScriptedHttpServer::Handler always(int status)
{
    return [status](const ScriptedRequest &) { return ScriptedResponse{.status = status}; };
}

ScriptedHttpServer::Handler neverResponds()
{
    return [](const ScriptedRequest &) { return ScriptedResponse{.silent = true}; };
}

} // namespace sb::test
