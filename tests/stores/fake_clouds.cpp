// Serves the fakes of the clouds until its input ends. The first line of its output has what their
// clients need. Then it answers each line of its input, which is a JSON list: a cloud, an order,
// and its arguments.
#include "tests/support/fakes/azure_vault_server.h"
#include "tests/support/fakes/google_secrets_server.h"
#include "tests/support/fakes/tls_identity.h"

#include <iostream>
#include <string>

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

QJsonObject objectOf(const std::map<QString, QString> &settings)
{
    QJsonObject object;
    for (const auto &[name, value] : settings)
        object[name] = value;
    return object;
}

QJsonArray callsOf(const ScriptedHttpServer &server)
{
    QJsonArray calls;
    for (const ScriptedRequest &call : server.requests())
        calls.append(QJsonObject{{u"target"_s, QString::fromUtf8(call.target)},
                                 {u"user_agent"_s, QString::fromUtf8(call.header("user-agent"))},
                                 {u"body"_s, QString::fromUtf8(call.body)}});
    return calls;
}

/// Returns the calls that the fake has got, or else the content of the secret after the order.
template <typename Fake>
QJsonArray obey(Fake &fake, void (Fake::*erase)(const QString &), const QJsonArray &order)
{
    if (order[1] == "calls"_L1)
        return callsOf(fake.server());
    const QString name = order[2].toString();
    if (order[1] == "put"_L1)
        fake.put(name, order[3].toString().toUtf8());
    if (order[1] == "delete"_L1)
        (fake.*erase)(name);
    return {QString::fromUtf8(fake.content(name))};
}

void print(const QJsonDocument &document)
{
    std::cout << document.toJson(QJsonDocument::Compact).toStdString() << '\n' << std::flush;
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    GoogleSecretsServer google;
    // Azure's SDK sends no token without TLS.
    const TlsIdentity identity = makeTlsIdentity(u"127.0.0.1"_s);
    AzureVaultServer azure(identity.configuration);
    const QJsonObject ofGoogle{{u"settings"_s, objectOf(google.settings())},
                               {u"key_file"_s, google.keyFile()},
                               {u"external_account"_s, google.externalAccount()}};
    const QJsonObject ofAzure{{u"settings"_s, objectOf(azure.settings())},
                              {u"certificate"_s, QString::fromLatin1(identity.certificatePem)}};
    print(QJsonDocument(QJsonObject{{u"google"_s, ofGoogle}, {u"azure"_s, ofAzure}}));
    for (std::string line; std::getline(std::cin, line);) {
        const QJsonArray order = QJsonDocument::fromJson(QByteArray::fromStdString(line)).array();
        print(QJsonDocument(order[0] == "azure"_L1
                                ? obey(azure, &AzureVaultServer::purge, order)
                                : obey(google, &GoogleSecretsServer::remove, order)));
    }
    return 0;
}
