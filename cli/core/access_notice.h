// Tells what access a change leads to, in the server's words.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

#include <QJsonObject>

namespace sb::cli {

/// Prints the warnings in the `access` of an answer, except those in `shown`. Returns its
/// sentences, or an empty text. They also follow the warnings if standard output will not have
/// them.
QString tellOfAccess(const Session &session, const QJsonObject &answer,
                     const QStringList &shown = {});

/// Sends a change, and asks for its result. Returns `said`, followed by the sentences of
/// tellOfAccess if the change was one of access.
[[nodiscard]] QString sendChange(Session &session, client::ApiCall call, const QString &said);

/// At a terminal and without `--yes`, tries to POST `grant` in a dry run. Offers the scope that was
/// probably meant, and writes it into `grant` after a yes. Otherwise like confirmEffect, but also
/// asks after a warning about access.
QStringList confirmGrant(Session &session, const Invocation &given, const QString &path,
                         QJsonObject &grant);

} // namespace sb::cli
