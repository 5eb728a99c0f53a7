// Logs a pipeline in with an ID token issued by its own system (docs/pipelines.md).
#pragma once

#include "shared/client/broker_client.h"

#include <QProcessEnvironment>

namespace sb::cli {

struct PipelineSettings
{
    /// SB_SERVICE_ACCOUNT. Empty if sbctl doesn't log in automatically.
    QString account = {};
    QString idTokenFile = {};
    /// The process environment, which may contain a token.
    QProcessEnvironment environment = {};
};

/// Returns the environment variables that would let another program log in with sbctl's identity.
[[nodiscard]] const QStringList &tokenVariables();

/// Obtains a new ID token, logs in with it, and returns the session's bearer token. Ends the
/// command if the settings don't provide an ID token.
[[nodiscard]] client::ApiResult<core::SecretBytes>
logInAsPipeline(const client::BrokerClient &api, const QUrl &server,
                const PipelineSettings &settings);

} // namespace sb::cli
