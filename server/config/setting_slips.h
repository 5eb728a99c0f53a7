// Finds settings that are valid but are probably typos.
#pragma once

#include <QProcessEnvironment>
#include <QStringList>

namespace sb::config {

/// Returns a warning for each unknown name that resembles a DATABASE_… setting, and for each
/// network that may be an incomplete address.
[[nodiscard]] QStringList slipsIn(const QProcessEnvironment &environment);

} // namespace sb::config
