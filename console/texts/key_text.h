// Words for what a request does to the keys of its secret.
#pragma once

#include "console/style/colours.h"
#include "shared/api/key_changes.h"
#include "shared/api/secret_details.h"

#include <chrono>

namespace sb::console {

/// Time until a view reads again while an agent is asked for the keys. No event tells its answer.
inline constexpr std::chrono::milliseconds keysPause(1500);

/// Returns e.g. `replaced`, or `not in the secret`.
[[nodiscard]] QString labelOfKeyState(const api::OpenEnum<api::KeyState> &state);
/// Returns a line for each key that is suspicious, or for each other one, such as
/// `DB_PASWORD: new, one letter from “DB_PASSWORD”`.
[[nodiscard]] QStringList keyLines(const api::KeyChanges &changes, bool areSuspicious);

/// True if a warning is about what is probably a mistake, and so may be red. Servers up to version
/// 0.4.0 send no levels, so that any of their warnings may be.
[[nodiscard]] bool hasMistake(const QStringList &warningLevels);
/// Returns the warnings and the suspicious keys, each as a line.
[[nodiscard]] QStringList previewWarnings(const api::RequestPreview &preview);
[[nodiscard]] Tone toneOfWarnings(const api::RequestPreview &preview);

} // namespace sb::console
