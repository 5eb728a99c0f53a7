// Submits access requests.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "cli/requests/submit/request_targets.h"

namespace sb::cli {

/// Returns the options for a new read request, except those that select keys.
[[nodiscard]] std::vector<Option> readTargetOptions();
/// Applies the given options to `draft`, and resolves the project's name to its ID.
void applyRequestOptions(Session &session, const Invocation &given, client::RequestDraft &draft);
/// Returns `first` and the secrets given with `--also`, without duplicates.
[[nodiscard]] QStringList withFurtherSecrets(const Invocation &given, const QString &first);
/// Returns the requests specified by the `provider` and `secret` arguments and the options.
/// Requires a login.
[[nodiscard]] RequestTargets literalTargets(Session &session, const Invocation &given);

/// Adds `--key value` if sbctl can prompt, no key is named, and each target takes a plain value.
[[nodiscard]] Invocation withImpliedKey(Session &session, Invocation given,
                                        const RequestTargets &targets);

/// Reads the values specified by the options, and requests the change for each target. Returns the
/// exit code.
[[nodiscard]] int submitChanges(Session &session, const Invocation &given, RequestTargets targets);
/// Requests a read of the specified keys from each target, without waiting. Returns the exit code.
[[nodiscard]] int submitReads(Session &session, const Invocation &given, RequestTargets targets);

} // namespace sb::cli
