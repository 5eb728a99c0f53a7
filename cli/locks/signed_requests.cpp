#include "cli/locks/signed_requests.h"

#include "cli/locks/order_view.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/plain_question.h"
#include "cli/locks/signing_key.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/request_warnings.h"
#include "shared/core/clock.h"
#include "shared/core/uuid_text.h"
#include "shared/lock/distrust.h"
#include "shared/lock/order_request.h"
#include "shared/lock/order_text.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using client::ApiResult;
using client::RequestDraft;

namespace {

const QString undoneHeading = u"Order to be undone"_s;

core::Result<lock::NewOrder> orderFor(const lock::LockedSecret &locked, const RequestDraft &draft,
                                      const lock::OrderOptions &options)
{
    const auto key = ownSigningKey();
    if (!key)
        return core::failure(key);
    crypto::SystemRandom random;
    return lock::makeOrder(locked, *key, draft, options, core::SystemClock().now(), random);
}

ApiResult<AccessRequest> sendOrder(Session &session, const lock::LockedSecret &locked,
                                   const RequestDraft &draft, const lock::OrderOptions &options)
{
    auto made = orderFor(locked, draft, options);
    if (!made)
        return refusedHere(made.error());
    if (const auto ready = lock::prepareToKeep(core::SystemClock().now()); !ready)
        return refusedHere(ready.error());
    const auto signature = signOrder(made->order, lock::Role::Request);
    if (!signature)
        return refusedHere(signature.error());
    made->draft.signature = *signature;
    auto response =
        session.tryCall(session.requests().submitSigned, made->draft, client::makeIdempotencyKey());
    if (!response)
        return response;
    if (const auto kept = lock::keepOrder(response->id, made->order, made->down); !kept)
        stop(u"The order was sent as request %1, but could not be saved locally. %2"_s.arg(
                 core::toText(response->id), terminalSafe(kept.error().message)),
             exit_codes::refused);
    return response;
}

ApiResult<AccessRequest> withoutOrder(ApiResult<AccessRequest> response)
{
    if (response)
        orRefuse(lock::checkNewId(keptOrderOf(response->id), std::nullopt));
    return response;
}

/// Prints the lines, and ends the command unless the user confirms this exact order. `summary`
/// comes last, because the requester's text can push the other lines off the screen.
void confirmOrder(const Invocation &given, const QStringList &lines, const QString &summary,
                  const lock::Order &order)
{
    const QString option = orderOption().name;
    // --yes doesn't skip this prompt.
    const bool asks = !given.has(option) && canAsk();
    (asks ? print : printError)(lines.join(u'\n'));
    if (asks) {
        if (!askYesNo(summary + u" Sign?"_s, Usual::No))
            stop(u"Nothing was signed."_s, exit_codes::refused);
        return;
    }
    printError(summary);
    if (!given.has(option))
        stop(u"Nothing was signed. Pass --order ID to confirm this order when running "
             u"non-interactively."_s);
    if (given.value(option) != lock::idOf(order))
        stop(u"Nothing was signed. --order must be the full ID of this order."_s,
             exit_codes::refused);
}

/// Returns the order of the change to undo, after confirming it if necessary. Returns std::nullopt
/// if the change was made without an order.
std::optional<lock::Order> confirmUndone(Session &session, const Invocation &given,
                                         const QUuid &undoneId, const RequestDraft &draft,
                                         bool isRestore)
{
    const auto kept = keptOrderOf(undoneId);
    // Don't fetch the request for a restore, because deletes never have an order.
    if (!kept && !draft.isSigned() && (isRestore || ownLocks().empty()))
        return std::nullopt;
    const AccessRequest unverified =
        kept ? lock::requestOf(kept->order) : session.orStop(fetchChange(session, undoneId));
    // A correction undoes the same order as the request that it corrects, regardless of which
    // request the server names.
    if (draft.isSigned())
        return orRefuse(
            lock::undoneOrderOf(orRefuse(lock::orderFrom(draft.order.toUtf8())), unverified));
    auto order = orRefuse(lock::orderToUndo(ownLocks(), kept, unverified));
    if (!order)
        return std::nullopt;
    // Refuse to correct an unsigned request, because only the server's word says that it's an undo,
    // and which change it undoes.
    if (draft.correctsId)
        stop(noOrderToCorrectText.toString(), exit_codes::refused);
    if (!kept || given.has(orderOption().name))
        confirmOrder(given, orderLines(undoneHeading, *order), lock::summaryOfUndone(*order),
                     *order);
    return order;
}

} // namespace

Option orderOption()
{
    return {u"--order"_s, u"ID"_s,
            u"For locked secrets: full ID of the order to sign without prompting"_s};
}

void refuseOrderOption(const Invocation &given)
{
    if (given.has(orderOption().name))
        stop(u"This request has no order, so nothing was sent."_s, exit_codes::refused);
}

void announceLocks(RequestDraft draft, const QStringList &secrets,
                   const std::vector<client::PatchValue> &outline)
{
    for (const QString &secret : secrets) {
        draft.targetSecretRef = secret;
        const auto locked = lockOf(draft);
        if (!locked)
            continue;
        printError(terminalSafe(u"Locked: %1. The server cannot see its values."_s.arg(
            lock::placeText(locked->secret))));
        const auto tried =
            orderFor(*locked, draft, {.values = outline.empty() ? nullptr : &outline});
        if (tried)
            continue;
        printError(terminalSafe(tried.error().message));
        if (std::ranges::any_of(outline, &client::PatchValue::isKept))
            printError(u"Provide each value again (for example, with --key), or use --without."_s);
        throw Stop{exit_codes::refused};
    }
}

void checkHasLock(const api::RequestPreview &preview, const RequestDraft &draft)
{
    if (const auto text = api::findWarning(preview, u"not_in_lock"); text && !lockOf(draft))
        stop(terminalSafe(*text) + u" (not_in_lock)"_s, exit_codes::forbidden);
    if (!preview.isLocked || lockOf(draft))
        return;
    if (const auto text = api::findWarning(preview, u"invalid_target"))
        stop(terminalSafe(*text) + u" (invalid_target)"_s, exit_codes::refused);
    stop(u"The server reports that this secret is locked. Get the lock file from the agent's "
         u"operator, then run: sbctl lock add FILE"_s,
         exit_codes::refused);
}

ApiResult<AccessRequest> sendRequest(Session &session, const RequestDraft &draft,
                                     const lock::OrderOptions &options,
                                     const lock::Secrets &intended)
{
    const auto locked = lock::findLock(ownLocks(), draft);
    if (!locked)
        return refusedHere(locked.error());
    if (const std::optional<lock::LockedSecret> &found = *locked)
        return sendOrder(session, *found, draft, options);
    if (options.values && lock::carriesValue(*options.values))
        confirmPlain({lock::typedLocationOf(draft)}, intended);
    const client::RequestApi &requests = session.requests();
    const QString key = client::makeIdempotencyKey();
    return withoutOrder(options.values
                            ? session.tryCall(requests.submitPatch, draft, *options.values, key)
                            : session.tryCall(requests.submitRead, draft, options.keys, key));
}

ApiResult<AccessRequest> sendUndo(Session &session, const Invocation &given, const QUuid &undoneId,
                                  const api::UndoPreview &accepted, RequestDraft draft)
{
    const auto undone = confirmUndone(session, given, undoneId, draft,
                                      accepted.warnings.contains("restores_secret"_L1));
    if (!undone) {
        refuseOrderOption(given);
        const client::UndoDraft undo{.justification = draft.justification,
                                     .notBefore = draft.notBefore,
                                     .correctsId = draft.correctsId,
                                     .overwriteNewer = accepted.overwriteNewer};
        return withoutOrder(
            session.tryCall(session.requests().undo, undoneId, undo, client::makeIdempotencyKey()));
    }
    const auto locked = orRefuse(lock::findLockAt(ownLocks(), undone->secret));
    if (!locked)
        stop(u"None of your lock files covers the secret in this order."_s, exit_codes::refused);
    draft.undoesId = undoneId;
    return sendOrder(session, *locked, draft, {.undo = lock::idOf(*undone)});
}

QString signVote(Session &session, const Invocation &given, const AccessRequest &unverified,
                 lock::Role role)
{
    const auto known = orRefuse(lock::knownOrderOf(ownLocks(), unverified));
    if (!known) {
        refuseOrderOption(given);
        return {};
    }
    // Only sign pending requests, because the server could use the signature even if it refuses the
    // vote.
    if (!unverified.isPending())
        stop(u"Nothing was signed. The request's status is “%1”."_s.arg(
                 terminalSafe(unverified.status.text())),
             exit_codes::conflict);
    orStop(lock::checkMaySign(*known, orRefuse(ownSigningKey()), role, core::SystemClock().now()),
           exit_codes::forbidden);
    QStringList lines = orderLines(role == lock::Role::Emergency ? u"Order for emergency approval"_s
                                                                 : u"Order to approve"_s,
                                   known->order);
    QString summary = lock::summaryOf(known->order);
    if (!known->order.undo.isEmpty()) {
        const auto unverifiedUndone =
            session.orStop(fetchRequest(session, unverified.undoesId.value_or(QUuid())));
        const lock::Order undone = orRefuse(lock::undoneOrderOf(known->order, unverifiedUndone));
        lines += orderLines(undoneHeading, undone);
        summary += u'\n' + lock::summaryOfUndone(undone);
    }
    confirmOrder(given, lines, summary, known->order);
    return orRefuse(signOrder(known->order, role));
}

} // namespace sb::cli
