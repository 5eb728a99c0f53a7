#include "cli/locks/order_view.h"

#include "cli/locks/own_orders.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/lock/execution_check.h"
#include "shared/lock/order_request.h"
#include "shared/lock/order_text.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

QStringList linesAboutOrder(const AccessRequest &unverified)
{
    if (const auto kept = keptOrderOf(unverified.id)) {
        QStringList lines = orderLines(u"Order (as you signed it)"_s, kept->order);
        // Only report a mismatch if the request still has an order. The server removes an old
        // request's order along with its justification.
        if (const auto same = lock::checkMatchesOrder(unverified, kept->order);
            !same && unverified.isSigned())
            lines.append(same.error().message);
        return lines;
    }
    if (!unverified.isSigned())
        return {};
    const auto order = lock::orderFrom(unverified.order.toUtf8());
    if (!order)
        return {u"The request's order is not valid. "_s + terminalSafe(order.error().message)};
    const auto known = lock::knownOrderOf(ownLocks(), unverified);
    if (!known)
        return orderLines(u"Order (not verified)"_s, *order) << terminalSafe(known.error().message);
    return orderLines(u"Order (verified against your lock file)"_s, *order);
}

} // namespace

QStringList orderLines(const QString &heading, const lock::Order &order)
{
    // Put the line that lists all of the secret's keys last, so that the requester's free text
    // can't push it off the screen.
    const QStringList words = lock::linesOf(order);
    const QStringList own = words.first(words.size() - order.why.size());
    QStringList lines{heading};
    for (const QString &line : words.sliced(own.size()) + own.sliced(1) + own.first(1))
        lines += markedRows(u"  "_s + terminalSafe(line), terminalWidth());
    return lines << u"  ID: "_s + lock::idOf(order);
}

std::optional<OrderExecution> executionOf(const AccessRequest &unverified)
{
    const auto check = lock::checkExecution(unverified);
    if (!check)
        return std::nullopt;
    const bool isFine =
        check->result == lock::Execution::Confirmed || check->result == lock::Execution::Unchecked;
    return OrderExecution{.text = check->text,
                          .exitCode = isFine ? exit_codes::done : exit_codes::refused};
}

void showOrder(const Session &session, const AccessRequest &unverified)
{
    const QStringList lines = linesAboutOrder(unverified);
    if (lines.isEmpty())
        return;
    if (session.form() == OutputForm::Json)
        printError(lines.join(u'\n'));
    else
        print(u'\n' + lines.join(u'\n'));
}

int showExecution(const Session &session, const AccessRequest &unverified)
{
    const auto execution = executionOf(unverified);
    if (!execution)
        return exit_codes::done;
    const bool isForPerson = session.form() == OutputForm::Table && terminalWidth();
    (isForPerson ? print : printError)(execution->text);
    return execution->exitCode;
}

QString lockTextOf(const api::SecretDetails &secret)
{
    const auto locked = lock::findLockAt(ownLocks(), secret.location);
    if (locked && *locked)
        return u"Locked. The agent acts on this secret only with a signed order."_s;
    if (!locked)
        return u"Locked, or named very similarly to a locked location. See “sbctl lock list”."_s;
    return secret.isLocked
               ? u"Locked, according to the server. You don't have a lock file for it."_s
               : QString();
}

} // namespace sb::cli
