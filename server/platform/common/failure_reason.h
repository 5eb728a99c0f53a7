#pragma once

#include <QString>

namespace sb::domain {

/// Sanitizes an agent's error message for storage and display: one line of at most 512 characters.
/// Control characters and runs of whitespace become a single space.
QString failureReason(const QString &agentsText);

} // namespace sb::domain
