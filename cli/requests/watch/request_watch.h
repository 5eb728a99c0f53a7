// Waits for a request, or for the whole set that it belongs to.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// Whether JSON output gets a set's finished request. It must be a single document, so a command
/// that waits for several sets prints its own.
enum class JsonResult { Printed, Omitted };

/// Prints each new state until the request or its set has ended. Returns the exit code, which is
/// `done` only if every request was executed.
[[nodiscard]] int watchRequest(Session &session, const QUuid &id,
                               JsonResult json = JsonResult::Printed);

/// Calls `watch` to wait for what the command has just submitted, and returns its exit code. If the
/// user interrupts the wait, explains how to withdraw the request or the sets.
[[nodiscard]] int watchSubmitted(const QList<QUuid> &ids, bool areSets,
                                 const std::function<int()> &watch);

/// Calls `watch` for each set as soon as it has ended, so that one that is still open doesn't hide
/// the rejection of another. The last set is passed as soon as it's the only one left.
void forEachEndingSet(const Session &session, const QList<QUuid> &setIds,
                      const std::function<void(const QUuid &)> &watch);

} // namespace sb::cli
