// The interpretation of refusals by AWS Secrets Manager and Parameter Store.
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
    /// Name of the operation, which is also the name of the right in IAM.
    QByteArray operation = {};
    QString region = {};
    /// Time of this machine when the answer arrived.
    QDateTime now = {};
};

/// Converts an error response. Returns storeTrouble() if AWS rejects the credentials or the clock,
/// Unavailable if the fault may be temporary, NotFound if the secret or its value does not exist,
/// and a final error otherwise.
[[nodiscard]] core::Failure awsRefusal(const outbound::HttpsResponse &response,
                                       const AwsCall &call);

[[nodiscard]] core::Failure awsInvalidResponse();

/// Returns the message for a secret that is marked for deletion.
[[nodiscard]] core::Failure awsDeletion();
[[nodiscard]] bool isAwsDeletion(const core::Error &error);

} // namespace sb::agent
