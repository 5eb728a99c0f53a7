// Comparison without a timing side channel.
#pragma once

#include <QByteArray>

namespace sb::crypto {

/// Takes the same time regardless of the content. The time does depend on the lengths, which aren't
/// secret.
[[nodiscard]] bool equalInConstantTime(QByteArrayView left, QByteArrayView right);

} // namespace sb::crypto
