// Settings of AWS Secrets Manager and Parameter Store (docs/configuration.md).
#pragma once

#include "shared/outbound/aws/settings.h"

namespace sb::agent {

struct ParameterSettings
{
    aws::Settings aws = {};
    /// KMS key for new parameters. If empty, the account's default key is used.
    QString kmsKey = {};
};

/// Both functions return an empty region if the agent doesn't serve that store.
[[nodiscard]] aws::Settings readSecretsManager(process::SettingSource &settings, bool mayBePlain);
[[nodiscard]] ParameterSettings readParameterStore(process::SettingSource &settings,
                                                   bool mayBePlain);

} // namespace sb::agent
