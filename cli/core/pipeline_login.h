// Logs a pipeline in with the token that its own system gives it (docs/pipelines.md).
#pragma once

#include "shared/client/broker_client.h"

#include <QProcessEnvironment>

namespace sb::cli {

struct PipelineSettings
{
    /// SB_SERVICE_ACCOUNT. Empty if sbctl does not log in by itself.
    QString account = {};
    QString idTokenFile = {};
    /// The variables that may hold a token.
    QProcessEnvironment environment = {};
};

/// Returns the variables with which a program could log in as sbctl does.
[[nodiscard]] const QStringList &tokenVariables();

/// Gets a new ID token, and returns the bearer token of a new login. Ends the command if the
/// settings give no ID token.
[[nodiscard]] client::ApiResult<core::SecretBytes>
logInAsPipeline(const client::BrokerClient &api, const QUrl &server,
                const PipelineSettings &settings);

} // namespace sb::cli
