// Shows orders, separately from what the server claims about their requests.
#pragma once

#include "cli/core/session.h"
#include "shared/api/secret_details.h"
#include "shared/lock/order.h"

#include <optional>

namespace sb::cli {

/// Returns terminal-safe lines: the heading, followed by the order's contents and its ID.
[[nodiscard]] QStringList orderLines(const QString &heading, const lock::Order &order);

/// The result of locally verifying a change to a locked secret that the server reports as executed.
struct OrderExecution
{
    QString text = {};
    int exitCode = exit_codes::done;
};

/// Verifies an executed change to a locked secret. Returns std::nullopt for any other request. The
/// caller must make sure that `unverified.id` is the ID that the user intended.
[[nodiscard]] std::optional<OrderExecution> executionOf(const api::AccessRequest &unverified);

/// Shows the request's order, if it has one. With `-o json`, prints it to standard error.
void showOrder(const Session &session, const api::AccessRequest &unverified);
/// Prints the text from executionOf(), and returns its exit code. With piped or JSON output, prints
/// to standard error.
[[nodiscard]] int showExecution(const Session &session, const api::AccessRequest &unverified);

/// Returns a terminal-safe sentence about the secret's lock, or an empty string if neither a lock
/// file nor the server says that it's locked.
[[nodiscard]] QString lockTextOf(const api::SecretDetails &secret);

} // namespace sb::cli
