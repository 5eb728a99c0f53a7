#include "server/config/provider_login_reader.h"

#include "server/platform/common/email_rules.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace sb::config {

using process::SettingSource;

namespace {

/// Reads the issuer without normalizing it, because it must match the string in the provider's
/// tokens.
QString issuerIn(SettingSource &settings)
{
    const QString name = u"SB_OIDC_ISSUER"_s;
    const QString text = settings.text(name).value_or(QString()).trimmed();
    if (text.isEmpty())
        return {};
    const QUrl url(text, QUrl::StrictMode);
    const bool isWeb = url.scheme() == "https"_L1 || url.scheme() == "http"_L1;
    if (!isWeb || url.host().isEmpty() || !url.userInfo().isEmpty() || url.hasQuery() ||
        url.hasFragment())
        settings.addMalformed(name, u"must be a URL such as https://id.example.org/realms/main"_s);
    else if (text.contains("/.well-known/"_L1))
        settings.addMalformed(name, u"must be the issuer, without “/.well-known/…”"_s);
    return text;
}

QString scopesIn(SettingSource &settings)
{
    const QString name = u"SB_OIDC_SCOPES"_s;
    const QString scopes = settings.text(name).value_or(u"openid email profile"_s).simplified();
    if (!scopes.split(u' ').contains(u"openid"_s))
        settings.addMalformed(name, u"must include openid. Separate scopes with spaces"_s);
    return scopes;
}

QString externalIdClaimIn(SettingSource &settings, const QString &usual)
{
    // These claims aren't stable: people can change them, or be given a value that belonged to
    // someone else.
    static const QStringList labels{
        u"email"_s, u"preferred_username"_s, u"upn"_s, u"unique_name"_s, u"name"_s, u"nickname"_s};
    const QString name = u"SB_OIDC_EXTERNAL_ID_CLAIM"_s;
    const QString claim = settings.text(name).value_or(usual).trimmed();
    if (labels.contains(claim))
        settings.addMalformed(name, u"must be a claim that never changes, such as sub or oid"_s);
    return claim;
}

} // namespace

ProviderLoginSettings readProviderLoginSettings(SettingSource &settings, bool hasPublicUrl)
{
    ProviderLoginSettings login;
    oidc::ClientSettings &client = login.client;
    client.issuer = issuerIn(settings);
    client.clientId = settings.text(u"SB_OIDC_CLIENT_ID"_s).value_or(QString()).trimmed();
    client.clientSecret = settings.secret(u"SB_OIDC_CLIENT_SECRET"_s);
    client.caPem = settings.certificates(u"SB_OIDC_CA_FILE"_s);
    client.timeout = settings.duration(u"SB_OIDC_TIMEOUT"_s, client.timeout, 100ms, 30s);
    login.name = settings.text(u"SB_OIDC_NAME"_s).value_or(u"your company account"_s).trimmed();
    login.scopes = scopesIn(settings);
    login.groupsClaim =
        settings.text(u"SB_OIDC_GROUPS_CLAIM"_s).value_or(login.groupsClaim).trimmed();
    login.externalIdClaim = externalIdClaimIn(settings, login.externalIdClaim);
    login.createsUsers = settings.flag(u"SB_OIDC_CREATE_USERS"_s, login.createsUsers);
    login.linksVerifiedEmail =
        settings.flag(u"SB_OIDC_LINK_VERIFIED_EMAIL"_s, login.linksVerifiedEmail);
    login.maxSessionAge = std::chrono::duration_cast<std::chrono::seconds>(
        settings.duration(u"SB_OIDC_SESSION_MAX"_s, login.maxSessionAge, 1min, 24h * 31));
    login.sessionCheck = std::chrono::ceil<std::chrono::seconds>(
        settings.duration(u"SB_OIDC_SESSION_CHECK"_s, login.sessionCheck, 0s, 1h));

    const bool isOn = !client.issuer.isEmpty();
    for (const auto &[name, isSet] :
         {std::pair(u"SB_OIDC_CLIENT_ID"_s, !client.clientId.isEmpty()),
          {u"SB_OIDC_CLIENT_SECRET"_s, !client.clientSecret.isEmpty()}}) {
        if (isOn && !isSet)
            settings.addProblem(name, u"must be set if SB_OIDC_ISSUER is set"_s);
        if (!isOn && isSet)
            settings.addProblem(name, u"has no effect without SB_OIDC_ISSUER"_s);
    }
    if (isOn && !hasPublicUrl)
        settings.addProblem(u"SB_PUBLIC_URL"_s,
                            u"must be set if SB_OIDC_ISSUER is set, because the identity provider "
                            u"redirects users back to this URL"_s);
    return login;
}

void readPasswordLogin(SettingSource &settings, ServerConfig &config)
{
    const QString usersName = u"SB_PASSWORD_LOGIN_USERS"_s;
    config.hasPasswordLogin = settings.flag(u"SB_PASSWORD_LOGIN"_s, true);
    const QStringList entries = settings.text(u"SB_PASSWORD_LOGIN_USERS"_s)
                                    .value_or(QString())
                                    .split(u',', Qt::SkipEmptyParts);
    for (const QString &entry : entries) {
        if (const auto email = domain::checkExistingEmail(entry, {}))
            config.emergencyUsers.append(*email);
        else
            settings.addMalformed(usersName,
                                  u"must be a comma-separated list of email addresses"_s);
    }
    if (config.hasPasswordLogin)
        return;
    if (config.providerLogin.client.issuer.isEmpty())
        settings.addProblem(
            u"SB_PASSWORD_LOGIN"_s,
            u"must be true unless SB_OIDC_ISSUER is set. Otherwise, no one can log in"_s);
    if (config.emergencyUsers.isEmpty())
        settings.addProblem(
            usersName,
            u"must list at least one emergency account, in case the identity provider fails"_s);
}

} // namespace sb::config
