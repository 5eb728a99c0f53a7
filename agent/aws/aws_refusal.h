// Translates error responses from AWS Secrets Manager and Parameter Store.
#pragma once

#include "shared/core/result.h"
#include "shared/outbound/https_client.h"

#include <QByteArray>
#include <QDateTime>
#include <QString>

namespace sb::agent {

enum class AwsService { SecretsManager, ParameterStore };

struct AwsCall
{
    AwsService service = AwsService::SecretsManager;
    /// Name of the operation, which is also the name of the IAM permission.
    QByteArray operation = {};
    QString region = {};
    /// This machine's time when the response arrived.
    QDateTime now = {};
};

/// Converts an error response into a failure. Returns storeTrouble() if AWS rejects the credentials
/// or the clock, Unavailable if the fault may be temporary, NotFound if the secret or its value
/// doesn't exist, and a permanent error otherwise.
[[nodiscard]] core::Failure awsRefusal(const outbound::HttpsResponse &response,
                                       const AwsCall &call);

[[nodiscard]] core::Failure awsInvalidResponse();

/// Returns the error for a secret that is marked for deletion.
[[nodiscard]] core::Failure awsDeletion();
[[nodiscard]] bool isAwsDeletion(const core::Error &error);

} // namespace sb::agent
