#include "agent/aws/aws_settings.h"

#include "agent/providers/setting_forms.h"
#include "shared/process/setting_source.h"

#include <QRegularExpression>

namespace sb::agent {

using namespace Qt::StringLiterals;
using process::SettingSource;

namespace {

/// Reads the settings of one AWS service. The AWS_* variables are only read if the agent serves it,
/// because they may be meant for other programs on this machine.
aws::Settings readAwsService(SettingSource &settings, const QString &regionSetting,
                             const QString &endpointSetting, bool mayBePlain)
{
    static const QRegularExpression form(u"\\A[a-z0-9-]{1,32}\\z"_s);
    aws::Settings aws{.endpoint = endpointFrom(settings, endpointSetting, false, mayBePlain),
                      .caSetting = u"SB_AWS_CA_FILE"_s};
    for (const QSslCertificate &certificate : certificatesFrom(settings, aws.caSetting))
        aws.caPem += certificate.toPem();
    const auto region = settings.text(regionSetting);
    if (!region)
        return aws;
    aws.credentials = aws::readCredentialSettings(settings, u"sb-agent"_s);
    const bool isAutomatic = *region == "auto"_L1;
    aws.region = isAutomatic ? aws::findRegion(settings, aws.credentials) : *region;
    if (aws.region.isEmpty())
        settings.addProblem(regionSetting,
                            u"is “auto”, but no region is set in AWS_REGION or the AWS profile"_s);
    else if (!form.match(aws.region).hasMatch())
        settings.addMalformed(isAutomatic ? u"AWS_REGION"_s : regionSetting,
                              u"must be a region such as eu-central-1"_s);
    const bool isIsolated =
        aws.region.startsWith("us-iso"_L1) || aws.region.startsWith("eu-iso"_L1);
    if (isIsolated && aws.endpoint.isEmpty())
        settings.addProblem(endpointSetting, u"must be set for region %1"_s.arg(aws.region));
    return aws;
}

} // namespace

aws::Settings readSecretsManager(SettingSource &settings, bool mayBePlain)
{
    return readAwsService(settings, u"SB_AWS_REGION"_s, u"SB_AWS_ENDPOINT"_s, mayBePlain);
}

ParameterSettings readParameterStore(SettingSource &settings, bool mayBePlain)
{
    static const QRegularExpression keyForm(u"\\A[A-Za-z0-9:/_-]{0,256}\\z"_s);
    const QString keySetting = u"SB_AWS_PARAMS_KMS_KEY"_s;
    const QString key = settings.text(keySetting).value_or(QString());
    if (!keyForm.match(key).hasMatch())
        settings.addMalformed(keySetting, u"must be a KMS key ID, ARN or alias, like alias/shop"_s);
    return {.aws = readAwsService(settings, u"SB_AWS_PARAMS_REGION"_s, u"SB_AWS_PARAMS_ENDPOINT"_s,
                                  mayBePlain),
            .kmsKey = key};
}

} // namespace sb::agent
