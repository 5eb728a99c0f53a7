// Checks requests before they're submitted together, with one call per set. A draft here can have
// any number of members (see set_batches.h).
#pragma once

#include "cli/requests/submit/request_targets.h"

namespace sb::cli {

/// Ends the command unless the secrets can be decided together. A single target always passes.
void checkFitTogether(const RequestTargets &targets);

/// Returns a set with one member per target, without values or keys. `reasonSuffix` is appended to
/// the reason.
[[nodiscard]] client::SetDraft setOf(client::SetType type, const RequestTargets &targets,
                                     const QString &reasonSuffix = {});
/// Returns a set that reads each target's element of `keys`.
[[nodiscard]] client::SetDraft setOfReads(const RequestTargets &targets,
                                          const std::vector<QStringList> &keys);
/// Returns the server's findings, one per member. The reason isn't sent, so it may be refused.
[[nodiscard]] std::vector<client::MemberCheck> checkWithoutReason(Session &session,
                                                                  client::SetDraft set);

/// Sets the `preview` of each target, for a read of its element of `keys`. Waits until `end` for an
/// agent to report the secrets' keys, if that could change a warning.
void previewReads(Session &session, RequestTargets &targets, const std::vector<QStringList> &keys,
                  const QDeadlineTimer &end);
/// Like previewReads(), for changes to whole values. Ends the command if the server would refuse
/// one of them, whatever the reason and the values are.
void previewChanges(Session &session, RequestTargets &targets, const QDeadlineTimer &end);
/// Like the above, for the changes that `makeSet` returns, with empty values.
void previewChanges(Session &session, RequestTargets &targets, const QDeadlineTimer &end,
                    const std::function<client::SetDraft()> &makeSet);
/// Ends the command if the server would refuse one of these whole-value changes. If it only rejects
/// the reason, the user is prompted for another. Also updates the targets' previews.
void checkChanges(Session &session, const Invocation &given, RequestTargets &targets,
                  const QString &reasonSuffix);
/// Returns all that a requester without secret.list can learn about a change: its plain keys.
[[nodiscard]] api::RequestPreview
previewWithoutListing(Session &session, const client::RequestDraft &draft, const QStringList &keys);
/// Ends the command if the target's store can't hold this value, so that the user learns that
/// before any further prompt.
void checkValueOfMember(const RequestTarget &target, const core::SecretBytes &value);

/// Like asksForOtherReason(), but gives the new reason to all targets.
[[nodiscard]] bool asksForOtherSetReason(Session &session, const Invocation &given,
                                         const client::ApiError &refusal, RequestTargets &targets);
/// Prints why the server refuses the target's request, and ends the command.
[[noreturn]] void stopAtRefusedMember(Session &session, const RequestTarget &target,
                                      const client::ApiError &refusal);

} // namespace sb::cli
