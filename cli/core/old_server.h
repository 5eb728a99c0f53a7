// Servers up to version 0.2.0 would answer what came later with an unknown path or member.
#pragma once

#include "cli/core/session.h"

#include <QJsonObject>

namespace sb::cli {

/// Asks the server. Also false if it does not tell: it then refuses the call itself.
[[nodiscard]] bool isOldServer(Session &session);
/// Ends the command at such a server. `feature` follows “too old for”.
void requireNewServer(Session &session, const QString &feature);
/// Ends the command with `refusal` if such a server has sent the request.
void requireNewRequest(const QJsonObject &request, const QString &refusal);

} // namespace sb::cli
