#include "cli/locks/value_opener.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/plain_question.h"
#include "cli/terminal/terminal_text.h"
#include "shared/lock/distrust.h"
#include "shared/lock/order_request.h"
#include "shared/lock/order_text.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::RevealedValue;

namespace {

int exitCodeOfReveal(core::ErrorCode code)
{
    if (code == core::ErrorCode::NotFound)
        return exit_codes::notFound;
    return code == core::ErrorCode::WrapConsumed ? exit_codes::conflict : exit_codes::refused;
}

} // namespace

ValueOpener::ValueOpener(const Session &session, const QUuid &requestId)
    : m_session(session), m_requestId(requestId), m_kept(keptOrderOf(requestId))
{
    check([&] { return session.orStop(fetchRequest(session, requestId)); });
}

ValueOpener::ValueOpener(const Session &session, const api::AccessRequest &unverified)
    : m_session(session), m_requestId(unverified.id), m_kept(keptOrderOf(unverified.id))
{
    check([&] { return unverified; });
}

void ValueOpener::check(const std::function<api::AccessRequest()> &fetch)
{
    // Without a lock file there is nothing to check, so we trust the server. It refuses to reveal
    // an order's values as plaintext.
    if (!m_kept && ownLocks().empty())
        return;
    const api::AccessRequest unverified = m_kept ? lock::requestOf(m_kept->order) : fetch();
    if (const auto may = lock::checkMayReveal(ownLocks(), m_kept, unverified); !may)
        stop(may.error(), exitCodeOfReveal(may.error().code));
    // The server may have chosen the request, so show the user which secret the values belong to.
    if (m_kept) {
        m_unopened = m_kept->order.read;
        printError(u"Locked: "_s + terminalSafe(lock::linesOf(m_kept->order).first()));
    } else {
        warnIfPlain(lock::shownLocationOf(unverified));
    }
}

client::ApiResult<RevealedValue> ValueOpener::open(RevealedValue revealed)
{
    if (!m_kept)
        return revealed;
    // The seal covers the name of the secret's key, so decryption fails if the server sends the
    // value of a different key.
    auto value = lock::openRevealed(*m_kept, revealed.keyName, revealed.value);
    if (!value)
        return refusedHere(value.error());
    m_unopened.removeAll(revealed.keyName);
    // The seal doesn't cover the type, so leave it out.
    return RevealedValue{.wrapId = revealed.wrapId,
                         .requestId = revealed.requestId,
                         .keyName = revealed.keyName,
                         .value = std::move(*value)};
}

void ValueOpener::finish() const
{
    if (!m_kept)
        return;
    // If values may be left, ask the server, since only it knows what earlier commands revealed.
    if (m_kept->order.readsAll || !m_unopened.isEmpty()) {
        const auto wraps = m_session.tryCall(m_session.requests().wraps, m_requestId);
        if (!wraps || !std::ranges::all_of(wraps->items, &api::WrapInfo::consumed))
            return;
    }
    // Only warn on failure, because ending the command would lose values that can't be revealed
    // again.
    if (const auto dropped = lock::keepOrder(m_requestId, m_kept->order, {}); !dropped)
        printError(u"The decryption key for this read is still on disk. "_s +
                   terminalSafe(dropped.error().message));
}

} // namespace sb::cli
