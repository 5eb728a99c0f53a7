#include "shared/outbound/aws/settings.h"

#include "shared/outbound/aws/profiles.h"
#include "shared/process/setting_source.h"

#include <QDir>

namespace sb::aws {

using namespace Qt::StringLiterals;

CredentialSettings readCredentialSettings(process::SettingSource &settings, const QString &program)
{
    CredentialSettings from;
    const auto text = [&](const char *name) {
        return settings.text(QString::fromLatin1(name)).value_or(QString());
    };
    from.accessKeyId = text("AWS_ACCESS_KEY_ID");
    from.secretAccessKey = settings.secret(u"AWS_SECRET_ACCESS_KEY"_s);
    from.sessionToken = settings.secret(u"AWS_SESSION_TOKEN"_s);
    if (from.accessKeyId.isEmpty() != from.secretAccessKey.isEmpty())
        settings.addProblem(u"AWS_ACCESS_KEY_ID"_s,
                            u"and AWS_SECRET_ACCESS_KEY must be set together"_s);
    from.webIdentityTokenFile = text("AWS_WEB_IDENTITY_TOKEN_FILE");
    from.roleArn = text("AWS_ROLE_ARN");
    from.roleSessionName = text("AWS_ROLE_SESSION_NAME");
    if (from.roleSessionName.isEmpty())
        from.roleSessionName = program;
    if (!from.webIdentityTokenFile.isEmpty() && from.roleArn.isEmpty())
        settings.addProblem(u"AWS_WEB_IDENTITY_TOKEN_FILE"_s, u"needs AWS_ROLE_ARN"_s);
    from.stsEndpoint = settings.baseUrl(u"AWS_ENDPOINT_URL_STS"_s);
    from.sharedFile = text("AWS_SHARED_CREDENTIALS_FILE");
    if (from.sharedFile.isEmpty())
        from.sharedFile = QDir::homePath() + u"/.aws/credentials"_s;
    from.configFile = text("AWS_CONFIG_FILE");
    if (from.configFile.isEmpty())
        from.configFile = QDir::homePath() + u"/.aws/config"_s;
    if (const QString profile = text("AWS_PROFILE"); !profile.isEmpty()) {
        from.profile = profile;
        from.isProfileNamed = true;
    }
    if (const QString path = text("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"); !path.isEmpty())
        from.containerUrl = QUrl(u"http://169.254.170.2"_s + path);
    else
        from.containerUrl = QUrl(text("AWS_CONTAINER_CREDENTIALS_FULL_URI"));
    // We don't use settings.secret() here, because it would read the token file right away.
    // Kubernetes keeps replacing that file's content, and also makes it readable by other users,
    // which secret() would reject.
    from.containerToken = settings.secretInVariable(u"AWS_CONTAINER_AUTHORIZATION_TOKEN"_s);
    from.containerTokenFile = text("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE");
    if (settings.text(u"AWS_EC2_METADATA_SERVICE_ENDPOINT"_s))
        from.metadataUrl = settings.baseUrl(u"AWS_EC2_METADATA_SERVICE_ENDPOINT"_s);
    if (settings.flag(u"AWS_EC2_METADATA_DISABLED"_s, false))
        from.metadataUrl = {};
    return from;
}

QString findRegion(process::SettingSource &settings, const CredentialSettings &from)
{
    for (const QString &name : {u"AWS_REGION"_s, u"AWS_DEFAULT_REGION"_s}) {
        if (const auto region = settings.text(name))
            return *region;
    }
    const auto profile =
        profileFrom({.config = from.configFile, .credentials = from.sharedFile}, from.profile);
    return profile ? profile->text(u"region"_s) : QString();
}

} // namespace sb::aws
