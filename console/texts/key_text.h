// Display texts for what a request does to its secret's keys.
#pragma once

#include "console/style/colours.h"
#include "console/style/sentence.h"
#include "shared/api/key_changes.h"
#include "shared/api/secret_details.h"

#include <chrono>

namespace sb::console {

/// How long a view waits before fetching again while an agent looks up a secret's keys. No event
/// reports the result, so we poll.
inline constexpr std::chrono::milliseconds keysPause(1500);

/// Returns e.g. `replaced` or `not in the secret`. Returns an empty string for a key that a read
/// asks for and that exists.
[[nodiscard]] QString labelOfKeyState(const api::OpenEnum<api::KeyState> &state);
/// Returns the tone of the warning that a suspicious key causes.
[[nodiscard]] Tone toneOfSuspiciousKey(const api::KeyChange &key);
/// Returns the server's text for a plain value or its change, in a font that tells `l` from `1`.
[[nodiscard]] Sentence sentenceOfValue(const QString &valueText);

/// Returns the findings for one key. Problems are amber.
[[nodiscard]] Sentence findingsOf(const api::AccessRequest &request, const QString &key);
/// Returns a line for each problem, such as `API_KEY: ends with a line break`.
[[nodiscard]] QStringList problemLines(const std::vector<api::ValueFinding> &findings);

/// Returns the tone for the level of a warning or a tag.
[[nodiscard]] Tone toneOfLevel(const QString &level);
/// Returns the warnings and the suspicious keys, each as a line.
[[nodiscard]] QStringList previewWarnings(const api::RequestPreview &preview);
[[nodiscard]] Tone toneOfWarnings(const api::RequestPreview &preview);

} // namespace sb::console
