// The key names that a read can return. The server rejects all others, so agents skip them.
#pragma once

#include <QString>

namespace sb::contract {

/// Returns why a read can't return a key with this name, or an empty string if it can.
[[nodiscard]] inline QString whyKeyIsUnreadable(const QString &name)
{
    constexpr qsizetype maxBytes = 1024;
    if (name.isEmpty())
        return QStringLiteral("Key names cannot be empty.");
    if (name.toUtf8().size() > maxBytes)
        return QStringLiteral("Key names must be at most 1,024 bytes.");
    if (name.contains(QChar(0)))
        return QStringLiteral("Key names cannot contain U+0000.");
    return {};
}

} // namespace sb::contract
