// Works out which secrets `sbctl run` reads, and which variables get their values.
#pragma once

#include "cli/requests/read/current_keys.h"

#include <map>

namespace sb::cli {

inline const QString runKey = QStringLiteral("--key");
inline const QString runEnv = QStringLiteral("--env");
inline const QString runRequest = QStringLiteral("--request");
inline const QString runSecret = QStringLiteral("--secret");
inline const QString runAll = QStringLiteral("--all");
inline const QString runTogether = QStringLiteral("--together");

/// Maps variable names to keys, for the variables that come from one secret.
using KeysByVariable = std::map<QString, QString>;

[[nodiscard]] QStringList keysIn(const KeysByVariable &variables);

/// Reads that are decided together. A group of one is an ordinary request.
struct ReadGroup
{
    /// Empty for an existing request.
    RequestTargets targets = {};
    /// One entry per target, or one for the existing request.
    std::vector<KeysByVariable> variables = {};
};

struct RunReads
{
    std::vector<ReadGroup> groups = {};
    WholeSecrets wholeSecrets = {};
};

/// Ends the command if the options have a mistake that can be detected without the server.
void checkRunOptions(const Invocation &given);

/// Shows any prompts, and returns the reads to request. Ends the command if a variable can't be
/// set.
[[nodiscard]] RunReads readsOfRun(Session &session, const Invocation &given);

} // namespace sb::cli
