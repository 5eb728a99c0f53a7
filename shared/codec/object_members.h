// Splits a JSON object into its members, so that one member of a bundle can be changed while all
// others keep their exact value, including the digits of numbers.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <optional>
#include <vector>

#include <QByteArrayView>
#include <QString>

namespace sb::codec {

struct ObjectMember
{
    QString name = {};
    /// The value as JSON text.
    core::SecretBytes json = {};
    /// The decoded value in UTF-8, if it is a string.
    std::optional<core::SecretBytes> text = {};
};

/// Returns the members in their order. Returns InvalidJson if the text is not a JSON object (RFC
/// 8259) or repeats a name. The message names the position and the cause, and never quotes the
/// text. The limits of request bodies do not apply.
[[nodiscard]] core::Result<std::vector<ObjectMember>> membersOf(QByteArrayView utf8);

/// Returns the members as one compact object.
[[nodiscard]] core::SecretBytes objectFrom(const std::vector<ObjectMember> &members);

/// Returns a member with a string as its value. `utf8` must be valid UTF-8.
[[nodiscard]] ObjectMember textMember(const QString &name, const core::SecretBytes &utf8);

} // namespace sb::codec
