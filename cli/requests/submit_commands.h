// Submits access requests.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "cli/requests/patch_values.h"
#include "cli/requests/request_targets.h"
#include "shared/lock/plain_values.h"

namespace sb::cli {

/// Returns the options of a new read request, except those for its keys.
[[nodiscard]] std::vector<Option> readTargetOptions();
/// Changes what the options name. Finds the project by its name.
void applyRequestOptions(Session &session, const Invocation &given, client::RequestDraft &draft);
/// Returns `first` and the secrets of `--also`, each once.
[[nodiscard]] QStringList withFurtherSecrets(const Invocation &given, const QString &first);
/// Returns the requests that the options and the arguments `provider` and `secret` name. Logs in.
[[nodiscard]] RequestTargets literalTargets(Session &session, const Invocation &given);

/// Adds `--key value` if sbctl can prompt, no key is named, and each target takes a plain value.
[[nodiscard]] Invocation withImpliedKey(Session &session, Invocation given,
                                        const RequestTargets &targets);

/// Reads the values that the options name, and requests them for each target. Returns the exit
/// code.
[[nodiscard]] int submitChanges(Session &session, const Invocation &given, RequestTargets targets);
/// Requests the keys that the options name from each target, without waiting. Returns the exit
/// code.
[[nodiscard]] int submitReads(Session &session, const Invocation &given, RequestTargets targets);

/// Send the request. Several attempts of one call create one request. `intended` is as for
/// confirmPlain().
[[nodiscard]] client::ApiResult<api::AccessRequest> sendPatch(Session &session,
                                                              const client::RequestDraft &draft,
                                                              const PatchValues &values,
                                                              const lock::Secrets &intended);
/// Without keys, the request covers the whole secret.
[[nodiscard]] client::ApiResult<api::AccessRequest>
sendRead(Session &session, const client::RequestDraft &draft, const QStringList &keys);

} // namespace sb::cli
