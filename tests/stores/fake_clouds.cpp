// Serves the fakes of the clouds until its input ends. The first line of its output has what their
// clients need. For each name of a cloud in its input, it prints the calls that this fake has got.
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
    for (std::string cloud; std::getline(std::cin, cloud);)
        print(QJsonDocument(callsOf(cloud == "azure" ? azure.server() : google.server())));
    return 0;
}
