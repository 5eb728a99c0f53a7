// Words for what a request does to the keys of its secret.
#pragma once

#include "shared/api/key_changes.h"

#include <chrono>

namespace sb::console {

/// Time until a view reads again while an agent is asked for the keys. No event tells its answer.
inline constexpr std::chrono::milliseconds keysPause(1500);

/// Returns e.g. `replaced`, or `not in the secret`.
[[nodiscard]] QString wordOfKeyState(const api::Word<api::KeyState> &state);
/// Returns a line for each key that is suspicious, or for each other one, such as
/// `DB_PASWORD: new, one letter from “DB_PASSWORD”`.
[[nodiscard]] QStringList keyLines(const api::KeyChanges &changes, bool areSuspicious);

} // namespace sb::console
