// Submits several requests as a set, so that they are decided together. The server creates all of
// a set's requests or none.
#pragma once

#include "cli/requests/submit/request_targets.h"
#include "cli/requests/view/set_view.h"

namespace sb::cli {

/// Submits a set with one member per target, or ends the command. Call this while an Interruption
/// exists, so that Ctrl+C can't leave the user unsure whether it was submitted.
[[nodiscard]] VisibleSet submitSet(Session &session, const RequestTargets &targets,
                                   const client::SetDraft &set);
/// Submits the set of changes that `makeSet` builds from `targets`, asking for another reason if
/// the server rejects it. Shows the result, and waits if --wait is given. Returns the exit code.
/// If the changes need several sets and one can't be submitted, withdraws the earlier ones.
[[nodiscard]] int submitChangesTogether(Session &session, const Invocation &given,
                                        RequestTargets &targets,
                                        const std::function<client::SetDraft()> &makeSet);
/// Like submitChangesTogether(), for changes that set each target's whole value to its element of
/// `values`. A single target becomes an ordinary request. `reasonSuffix` is appended to the reason.
[[nodiscard]] int submitWholeValues(Session &session, const Invocation &given,
                                    RequestTargets targets,
                                    const std::vector<client::PatchValue> &values,
                                    const QString &reasonSuffix = {});

/// Prints the set's title and its secrets.
void printSubmittedSet(const VisibleSet &set, void (*printLine)(const QString &));
/// Prints to standard error the warnings that only become known once the set is submitted.
void warnOfMembers(const std::vector<VisibleSet> &sets);
/// Prints the links to the sets that need approval, and the one command that approves them all.
void printHowToApproveSets(const std::vector<VisibleSet> &sets, void (*printLine)(const QString &));

/// Withdraws one request, or those of the given members of a set that can still be withdrawn.
/// Returns how many were withdrawn, and warns about any that may still be open.
[[nodiscard]] qsizetype withdrawRequests(Session &session, const QList<QUuid> &ids);

} // namespace sb::cli
