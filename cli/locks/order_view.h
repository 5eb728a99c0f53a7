// Shows orders, apart from what the server says about their requests.
#pragma once

#include "cli/core/session.h"
#include "shared/api/secret_details.h"
#include "shared/lock/order.h"

#include <optional>

namespace sb::cli {

/// Returns terminal-safe lines: the heading, and below it the order's words and its ID.
[[nodiscard]] QStringList orderLines(const QString &heading, const lock::Order &order);

/// What this machine can say about a patch of a locked secret that the server calls executed.
struct OrderExecution
{
    QString text = {};
    int exitCode = exit_codes::done;
};

/// Returns nullopt for any other request. Its `id` must be the one that the person means.
[[nodiscard]] std::optional<OrderExecution> executionOf(const api::AccessRequest &unverified);

/// Shows the order of the request, if it has one. With `-o json`, it goes to standard error.
void showOrder(const Session &session, const api::AccessRequest &unverified);
/// Prints the text of executionOf() in the same way, and returns its exit code.
[[nodiscard]] int showExecution(const Session &session, const api::AccessRequest &unverified);

/// Returns a terminal-safe sentence, or nothing if nobody claims that the secret is locked.
[[nodiscard]] QString lockTextOf(const api::SecretDetails &secret);

} // namespace sb::cli
