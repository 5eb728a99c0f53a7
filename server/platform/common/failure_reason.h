#pragma once

#include <QString>

namespace sb::domain {

/// Makes an agent's error text fit to store and display: one line of at most 512 characters.
/// Control characters and runs of white space become one space.
QString failureReason(const QString &agentsText);

} // namespace sb::domain
