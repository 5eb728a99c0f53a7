// Prints the server's description of the access that results from a change.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

#include <QJsonObject>

namespace sb::cli {

/// Prints the warnings in the response's `access`, except those in `shown`. Returns the description
/// of the access, or an empty string. Piped or JSON output won't include that description, so in
/// that case it's also printed to standard error if there are warnings or the role is an emergency
/// role.
QString printAccessResult(const Session &session, const QJsonObject &response,
                          const QStringList &shown = {});

/// Sends a change, asking the server to return the result. Returns `message`, followed by the
/// description from printAccessResult if the change affects access.
[[nodiscard]] QString sendChange(Session &session, client::ApiCall call, const QString &message);

/// Like confirmEffect, for POSTing `grant`, but also confirms its access warnings. Granting a
/// folder's role without a scope is a likely mistake. If the dry run suggests a scope that the user
/// probably intended, offers it, and writes it to `grant` if accepted. Does nothing with `--yes`.
QStringList confirmGrant(Session &session, const Invocation &given, const QString &path,
                         QJsonObject &grant);

} // namespace sb::cli
