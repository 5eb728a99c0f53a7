// Interprets errors from Vault's database engine, which include the database's own errors.
#pragma once

#include <QString>

namespace sb::agent {

/// Returns the error on one line, cut before anything that could be part of an SQL statement.
/// Databases quote the statement in their errors, and it contains the new user's password.
[[nodiscard]] QString withoutQuotedSql(const QString &error);

/// True if Vault couldn't connect to the database, so that no statement has run. Takes a result of
/// withoutQuotedSql().
[[nodiscard]] bool isDatabaseUnreachable(const QString &error);

} // namespace sb::agent
