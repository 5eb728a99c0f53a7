// Reports what a command created or changed.
#pragma once

#include "cli/core/session.h"

#include <initializer_list>

namespace sb::cli {

/// Prints `sentence` at a terminal. A pipe gets `pipedText` if set and `result` otherwise. With
/// -o json, prints an object with `result` and, unless it's empty, `id`. Returns `done`.
int reportChange(const Session &session, const QString &sentence, const QString &id,
                 const QString &result, const QString &pipedText = {});

/// Prints `sentence` at a terminal. Otherwise shows the new object, so that scripts find its id.
/// Returns `done`.
int reportCreation(Session &session, const QString &sentence, const QJsonValue &object,
                   const std::vector<Column> &columns = {
                       {QStringLiteral("id"), QStringLiteral("id")}});

/// Shows a new token, which the server only returns once. If `file` is set, writes the token there
/// instead. `members` lists the other response members to show, and `advice` is printed after a
/// displayed token.
void reportToken(const Session &session, const codec::JsonNode &made,
                 std::initializer_list<QLatin1StringView> members, const QString &file,
                 const QString &advice);

} // namespace sb::cli
