// Rules for names and descriptions that users enter.
#pragma once

#include "shared/core/result.h"

#include <QString>
#include <QStringView>

namespace sb::domain {

/// Counts Unicode characters, not UTF-16 units.
qsizetype characterCount(QStringView text);

/// Control characters include C0, DEL, C1, and the line and paragraph separators. They also include
/// bidirectional controls, which can make one string look like another.
bool isControlCharacter(QChar character);
bool containsControlCharacter(QStringView text);

/// Returns the name without surrounding white space. Fails with 422 invalid_value at `pointer` when
/// the name is blank, invisible or longer than 200 characters. Control characters and unneeded
/// invisible characters are rejected too.
core::Result<QString> checkName(QStringView name, const QString &pointer);
/// Like `checkName`, but accepts the current name, `kept`, without checking it, so that names
/// stored under older rules stay valid.
core::Result<QString> checkChangedName(QStringView name, const QString &kept,
                                       const QString &pointer);

/// Returns the text without surrounding white space. Fails with 422 invalid_value at `pointer` when
/// it is longer than 1,000 characters. Control characters other than line breaks and tabs are
/// rejected too.
core::Result<QString> checkDescription(QStringView text, const QString &pointer);

} // namespace sb::domain
