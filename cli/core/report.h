// Says what a command has created or changed.
#pragma once

#include "cli/core/session.h"

#include <initializer_list>

namespace sb::cli {

/// Prints `sentence` at a terminal. In a pipe, prints the text of version 0.1.0, which is `result`
/// unless `released` has another. With -o json, prints an object with `result` and the `id`, which
/// may be empty. Returns `done`.
int reportChange(const Session &session, const QString &sentence, const QString &id,
                 const QString &result, const QString &released = {});

/// Prints `sentence` at a terminal. Otherwise shows the new object, so that scripts find its id.
/// Returns `done`.
int reportCreation(Session &session, const QString &sentence, const QJsonValue &object,
                   const std::vector<Column> &columns = {
                       {QStringLiteral("id"), QStringLiteral("id")}});

/// Shows a new token, which the server returns only once. Writes it to `file` instead if that is
/// not empty. `members` are the other members of the answer to show. `advice` follows the shown
/// token.
void reportToken(const Session &session, const codec::JsonNode &made,
                 std::initializer_list<QLatin1StringView> members, const QString &file,
                 const QString &advice);

} // namespace sb::cli
