// The options that name the keys of a change and say where their values come from.
#pragma once

#include "cli/requests/patch_values.h"
#include "cli/requests/request_targets.h"

namespace sb::cli {

inline const QString keyOption = QStringLiteral("--key");
inline const QString valueFile = QStringLiteral("--value-file");
inline const QString valueStdin = QStringLiteral("--value-stdin");
inline const QString envFile = QStringLiteral("--env-file");
inline const QString allowEmpty = QStringLiteral("--allow-empty");
inline const QString generateOption = QStringLiteral("--generate");
inline const QString removeKeyOption = QStringLiteral("--remove");
inline const QString lengthOption = QStringLiteral("--length");
inline const QString alphabetOption = QStringLiteral("--alphabet");
inline const QString askOption = QStringLiteral("--ask");
inline const QString askLinkOption = QStringLiteral("--ask-link");
inline const QString askNoteOption = QStringLiteral("--ask-note");

[[nodiscard]] bool namesKeys(const Invocation &given);

/// Returns the keys that need no value, and those of a .env file.
[[nodiscard]] PatchValues valuesFrom(const Invocation &given);

/// Returns the keys of `values`, and those whose values addEntered() reads.
[[nodiscard]] QStringList allKeys(const PatchValues &values, const Invocation &given);

/// Call it before a value is read. Ends the command unless `outline` may go to these secrets.
/// Returns the secrets that the person has typed or confirmed.
[[nodiscard]] lock::Secrets prepareForValues(Session &session, const RequestTargets &targets,
                                             const PatchValues &outline);

/// Reads the prompted values first, then those from files, and the one from standard input.
/// `plainPrompt` replaces the usual prompt for the key `value`.
void addEntered(PatchValues &values, const Invocation &given, const QString &plainPrompt = {});

} // namespace sb::cli
