#include "server/config/serve_refusals.h"

#include <QHostAddress>

using namespace Qt::StringLiterals;

namespace sb::config {

namespace {

/// Returns whether `url` uses plain HTTP to another machine. Plain HTTP is only allowed on the same
/// machine.
bool isRemotePlainHttp(const QUrl &url)
{
    return url.scheme() == "http"_L1 && url.host() != "localhost"_L1 &&
           !QHostAddress(url.host()).isLoopback();
}

} // namespace

QStringList refusalsToServe(const ServerConfig &config)
{
    QStringList refusals;
    if (config.databaseUrl.isEmpty())
        refusals << u"DATABASE_URL must be set."_s;
    if (config.jwtSecret.isEmpty())
        refusals << u"SB_JWT_SECRET must be set and at least 32 bytes long. Generate one with: "
                    u"openssl rand -base64 48"_s;
    if (config.environment == Environment::Production)
        return refusals + refusalsOfProduction(config);
    if (config.kms.backend == KmsBackend::Local && config.wrapMasterKey.isEmpty())
        refusals << u"SB_WRAP_MASTER_KEY must be set when SB_KMS_BACKEND=local. Generate one with: "
                    u"openssl rand -base64 32"_s;
    return refusals;
}

QStringList refusalsOfProduction(const ServerConfig &config)
{
    QStringList refusals;
    if (config.kms.backend == KmsBackend::Local && !config.kms.isBackendChosen)
        refusals
            << u"SB_KMS_BACKEND must specify a key service: vault-transit, aws-kms or pkcs11. If "
               u"you don't have one, set it to local and follow “A key file” in docs/install.md."_s;
    else if (config.kms.backend == KmsBackend::Local && !config.hasMasterKeyFile)
        refusals << u"SB_WRAP_MASTER_KEY_FILE must point to the key file when "
                    u"SB_KMS_BACKEND=local. In production, the key cannot be set directly in an "
                    u"environment variable. See “A key file” in docs/install.md."_s;
    if (config.allowUserIdParameter)
        refusals << u"SB_ALLOW_USER_ID_PARAM=true lets anyone read without logging in. Remove it "
                    u"in production."_s;
    if (config.kms.backend == KmsBackend::VaultTransit &&
        isRemotePlainHttp(config.kms.vault.address))
        refusals << u"SB_KMS_VAULT_ADDR must be an https URL, because the server sends keys to "
                    u"it."_s;
    if (config.kms.backend == KmsBackend::AwsKms && isRemotePlainHttp(config.kms.aws.endpoint))
        refusals << u"SB_KMS_AWS_ENDPOINT must be an https URL, because the server sends keys to "
                    u"it."_s;
    if (isRemotePlainHttp(QUrl(config.providerLogin.client.issuer)))
        refusals << u"SB_OIDC_ISSUER must be an https URL, because the server trusts whatever "
                    u"responds at that address."_s;
    const bool isPlain = !config.tls && !config.tlsTerminated;
    if (!config.listen.isLoopback() && isPlain)
        refusals << u"API_ADDR accepts plain HTTP from other machines. Set SB_TLS_CERT_FILE and "
                    u"SB_TLS_KEY_FILE, or listen on 127.0.0.1. If the server is behind a TLS "
                    u"proxy, set SB_TLS_TERMINATED=true."_s;
    if (config.metricsListen && !config.metricsListen->isLoopback() && isPlain)
        refusals << u"SB_METRICS_ADDR accepts plain HTTP from other machines. Set SB_TLS_CERT_FILE "
                    u"and SB_TLS_KEY_FILE, or listen on 127.0.0.1."_s;
    if (!config.devSeedPassword.isEmpty())
        refusals << u"SB_DEV_SEED_PASSWORD creates development users. Remove it in production."_s;
    return refusals;
}

} // namespace sb::config
