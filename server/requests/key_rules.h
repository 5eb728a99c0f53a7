// Size and character limits for the content of a request.
#pragma once

#include "shared/api/access_request.h"
#include "shared/contract/limits.h"
#include "shared/core/result.h"

#include <cstddef>

#include <QString>
#include <QStringList>
#include <QStringView>

namespace sb::domain {

constexpr std::size_t maxValueBytes = contract::maxValueBytes;
constexpr qsizetype maxKeys = contract::maxKeysOfRequest;
constexpr qsizetype maxJustificationCharacters = 4000;

/// Checks a key of a request: 1 to 253 characters, not blank, no control characters. Invisible
/// characters are allowed: some stores have such keys, and no access rule depends on key names.
/// Fails with 422 invalid_value at `pointer`.
core::Result<void> checkKeyName(const QString &name, const QString &pointer);

/// Checks a key posted by an agent: 1 to 1,024 bytes, no U+0000. Whitespace and control characters
/// are allowed, because the name comes from the provider and one rejected key would fail the whole
/// read. Fails with 422 invalid_value at `/key_name`. Agent routes return 400 instead.
core::Result<void> checkPostedKeyName(const QString &name);

/// Fails with 422 invalid_value at `pointer` if the names total more than 16 KiB in UTF-8. Lists,
/// events and jobs all repeat them.
core::Result<void> checkKeyNamesSize(const QStringList &names, const QString &pointer);

/// Checks the key names of a request: at most 100 and 16 KiB, all valid, no duplicates. `pointer`
/// points to the list, and errors about one name point to its element.
core::Result<void> checkTargetKeys(const QStringList &names, const QString &pointer);

/// Checks the keys of a read, including the rules that are specific to its store type.
[[nodiscard]] core::Result<void> checkKeysToRead(const api::AccessRequest &request);

/// Checks the options for a random value: 8 to 1,024 characters, from an alphabet of 10 to 94
/// distinct visible ASCII characters. Returns the options with the alphabet filled in, which
/// defaults to letters and digits. Fails with 422 invalid_value under `pointer`.
core::Result<api::GeneratedValue> checkGenerated(const api::GeneratedValue &wanted,
                                                 const QString &pointer);

/// Fails with 422 invalid_value at `pointer` when a value is larger than 1 MiB.
core::Result<void> checkValueSize(std::size_t bytes, const QString &pointer);

/// Checks a justification, comment or reason. It has at most 4,000 characters and no control
/// characters other than line breaks and tabs. It may be blank unless `required`, but must not
/// consist of invisible characters. Fails with 422 invalid_value at `pointer`.
core::Result<void> checkJustification(const QString &text, bool required, const QString &pointer);

} // namespace sb::domain
