#include "agent/azure/azure_settings.h"

#include "agent/providers/setting_forms.h"
#include "shared/process/setting_source.h"

#include <algorithm>
#include <array>

#include <QRegularExpression>

namespace sb::agent {

using namespace Qt::StringLiterals;
using process::SettingSource;

namespace {

struct AzureCloud
{
    QStringView suffix;
    QStringView authority;
};

/// Each cloud's vault domain and login authority. A vault also names both in its 401 response, but
/// trusting that would let whoever responds there request tokens for other resources.
constexpr std::array azureClouds{
    AzureCloud{.suffix = u".vault.azure.net", .authority = u"https://login.microsoftonline.com"},
    AzureCloud{.suffix = u".vault.usgovcloudapi.net",
               .authority = u"https://login.microsoftonline.us"},
    AzureCloud{.suffix = u".vault.azure.cn", .authority = u"https://login.chinacloudapi.cn"}};

QUrl withAzurePath(QUrl url, const QString &path)
{
    url.setPath(path);
    return url;
}

void readAzureApplication(SettingSource &settings, const AzureCloud &cloud, bool mayBePlain,
                          AzureSettings &azure)
{
    static const QRegularExpression form(u"\\A[A-Za-z0-9][A-Za-z0-9.-]*\\z"_s);
    const QString tenant = settings.text(u"AZURE_TENANT_ID"_s).value_or(QString());
    if (!form.match(tenant).hasMatch())
        settings.addProblem(u"AZURE_TENANT_ID"_s, u"must be the application's tenant ID"_s);
    if (azure.clientId.isEmpty())
        settings.addProblem(u"AZURE_CLIENT_ID"_s, u"must be the application ID"_s);
    const QUrl authority = endpointFrom(settings, u"AZURE_AUTHORITY_HOST"_s, false, mayBePlain);
    azure.loginUrl =
        withAzurePath(authority.isEmpty() ? QUrl(cloud.authority.toString()) : authority,
                      u"/%1/oauth2/v2.0/token"_s.arg(tenant));
}

void readAzureLogin(SettingSource &settings, bool mayAskMachine, bool mayBePlain,
                    AzureSettings &azure)
{
    const auto *known = std::ranges::find_if(azureClouds, [&](const AzureCloud &cloud) {
        return azure.vault.host().endsWith(cloud.suffix);
    });
    const AzureCloud &cloud = known == azureClouds.end() ? azureClouds.front() : *known;
    azure.resource = u"https://"_s + cloud.suffix.sliced(1).toString();
    azure.clientId = settings.text(u"AZURE_CLIENT_ID"_s).value_or(QString());
    azure.tokenFile = settings.text(u"AZURE_FEDERATED_TOKEN_FILE"_s).value_or(QString());
    if (!azure.tokenCommand.words.isEmpty()) {
        azure.login = AzureSettings::Login::Command;
        if (!azure.tokenFile.isEmpty() || !azure.clientSecret.isEmpty() || mayAskMachine)
            settings.addProblem(
                azure.tokenCommand.setting,
                u"cannot be combined with another login method: AZURE_FEDERATED_TOKEN_FILE, "
                u"SB_AZURE_CLIENT_SECRET or SB_AZURE_MANAGED_IDENTITY"_s);
    } else if (!azure.tokenFile.isEmpty() || !azure.clientSecret.isEmpty()) {
        readAzureApplication(settings, cloud, mayBePlain, azure);
    } else if (settings.text(u"IDENTITY_ENDPOINT"_s)) {
        // Azure serves this endpoint, and the metadata service below, locally and without TLS.
        azure.login = AzureSettings::Login::IdentityEndpoint;
        azure.loginUrl = endpointFrom(settings, u"IDENTITY_ENDPOINT"_s, true, true);
        azure.identityHeader = settings.secretInVariable(u"IDENTITY_HEADER"_s);
        if (azure.identityHeader.isEmpty())
            settings.addProblem(u"IDENTITY_ENDPOINT"_s, u"needs IDENTITY_HEADER"_s);
    } else if (mayAskMachine) {
        azure.login = AzureSettings::Login::Machine;
        const QUrl moved =
            endpointFrom(settings, u"AZURE_POD_IDENTITY_AUTHORITY_HOST"_s, false, true);
        azure.loginUrl = withAzurePath(moved.isEmpty() ? QUrl(u"http://169.254.169.254"_s) : moved,
                                       u"/metadata/identity/oauth2/token"_s);
    } else {
        settings.addProblem(
            u"SB_AZURE_VAULT_URL"_s,
            u"requires AZURE_FEDERATED_TOKEN_FILE, SB_AZURE_CLIENT_SECRET, SB_AZURE_TOKEN_COMMAND, "
            u"or SB_AZURE_MANAGED_IDENTITY=true to use this machine's identity"_s);
    }
}

} // namespace

AzureSettings readAzure(SettingSource &settings, bool mayBePlain)
{
    using namespace std::chrono_literals;
    AzureSettings azure{.vault = endpointFrom(settings, u"SB_AZURE_VAULT_URL"_s, false, mayBePlain),
                        .clientSecret = settings.secret(u"SB_AZURE_CLIENT_SECRET"_s)};
    for (const QSslCertificate &certificate : certificatesFrom(settings, u"SB_AZURE_CA_FILE"_s))
        azure.caPem += certificate.toPem();
    azure.newSecretsValid = std::chrono::duration_cast<std::chrono::seconds>(
        settings.duration(u"SB_AZURE_NEW_SECRETS_VALID"_s, 0h, 1h, 87'600h));
    const bool mayAskMachine = settings.flag(u"SB_AZURE_MANAGED_IDENTITY"_s, false);
    azure.tokenCommand = tokenCommandFrom(settings, u"SB_AZURE_TOKEN_COMMAND"_s);
    if (azure.vault.isEmpty())
        return azure;
    if (azure.vault.path().size() > 1)
        settings.addMalformed(
            u"SB_AZURE_VAULT_URL"_s,
            u"must be a URL without a path, such as https://shop.vault.azure.net"_s);
    readAzureLogin(settings, mayAskMachine, mayBePlain, azure);
    return azure;
}

} // namespace sb::agent
