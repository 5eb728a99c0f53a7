// The options that name the keys of a change and say where their values come from.
#pragma once

#include "cli/requests/submit/patch_values.h"
#include "cli/requests/submit/request_targets.h"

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

/// Where values go, which determines whether they can be empty.
struct ValueDestination
{
    QString providerType = {};
    /// Each key is a secret of its own.
    bool isFolder = false;
};

/// Returns the keys that are to be generated, removed or entered by someone else, plus the values
/// from --env-file.
[[nodiscard]] PatchValues valuesFrom(const Invocation &given, const ValueDestination &destination);

/// Returns the keys from --env-file, given the result of valuesFrom().
[[nodiscard]] QStringList importedKeys(const PatchValues &values);

/// Returns the keys in `values`, plus those whose values addEntered() will read.
[[nodiscard]] QStringList allKeys(const PatchValues &values, const Invocation &given);

/// Ends the command if one change can't have that many keys.
void checkKeyCount(const Invocation &given, const QStringList &keys);

/// Ends the command unless `outline` may be sent to these secrets. Call this before reading any
/// value. Returns the secrets that the user typed or confirmed.
[[nodiscard]] lock::Secrets prepareForValues(Session &session, const RequestTargets &targets,
                                             const PatchValues &outline);

/// Reads the remaining values: first from prompts, then from files, then from standard input.
/// `plainPrompt` replaces the usual prompt for the key `value`. The usual prompt includes
/// `secretName`, if given.
void addEntered(PatchValues &values, const Invocation &given, const ValueDestination &destination,
                const QString &plainPrompt = {}, const QString &secretName = {});

} // namespace sb::cli
