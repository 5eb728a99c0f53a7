// Matches keys with the names of secrets, which spell the same setting differently.
#pragma once

#include <QString>

namespace sb::api {

/// Like upperCaseForm(), but keeps slashes.
[[nodiscard]] inline QString upperCasePath(QString key)
{
    return key.replace(u'-', u'_').replace(u'.', u'_').toUpper();
}

/// Normalizes a key for comparisons and variable names. For example, `db-user` and `db/user` become
/// `DB_USER`.
[[nodiscard]] inline QString upperCaseForm(QString key)
{
    return upperCasePath(std::move(key)).replace(u'/', u'_');
}

} // namespace sb::api
