// Prints the server's description of the access that results from a change.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

#include <QJsonObject>

namespace sb::cli {

/// Prints the warnings in the response's `access`, except those in `shown`. Returns its
/// description, or an empty string. If there are warnings and standard output won't include the
/// description, it is also printed after them.
QString printAccessResult(const Session &session, const QJsonObject &response,
                          const QStringList &shown = {});

/// Sends a change and asks for its result. Returns `message`, followed by the description from
/// printAccessResult if the change affects access.
[[nodiscard]] QString sendChange(Session &session, client::ApiCall call, const QString &message);

/// At a terminal and without `--yes`, tries to POST `grant` in a dry run. Offers the scope that was
/// probably meant, and writes it into `grant` after a yes. Otherwise like confirmEffect, but also
/// asks after a warning about access.
QStringList confirmGrant(Session &session, const Invocation &given, const QString &path,
                         QJsonObject &grant);

} // namespace sb::cli
