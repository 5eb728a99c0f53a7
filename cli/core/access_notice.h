// Prints the server's description of the access that results from a change.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

#include <QJsonObject>

namespace sb::cli {

/// Prints the warnings in the response's `access`, except those in `shown`. Returns the description
/// of the access, or an empty string. If there are warnings or it's an emergency role, and standard
/// output won't include the description, it's also printed after the warnings.
QString printAccessResult(const Session &session, const QJsonObject &response,
                          const QStringList &shown = {});

/// Sends a change and asks for its result. Returns `message`, followed by the description from
/// printAccessResult if the change affects access.
[[nodiscard]] QString sendChange(Session &session, client::ApiCall call, const QString &message);

/// Like confirmEffect, for POSTing `grant`, but also asks for confirmation after an access warning.
/// If the dry run suggests a scope that the user probably intended, offers it, and writes it to
/// `grant` if accepted. Does nothing without a terminal, or with `--yes`.
QStringList confirmGrant(Session &session, const Invocation &given, const QString &path,
                         QJsonObject &grant);

} // namespace sb::cli
