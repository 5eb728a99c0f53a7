#include "cli/locks/value_opener.h"

#include "cli/locks/own_orders.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/wording.h"
#include "shared/lock/order_text.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::RevealedValue;

ValueOpener::ValueOpener(const Session &session, const QUuid &requestId)
    : m_session(session), m_requestId(requestId), m_kept(keptOrderOf(requestId))
{
    if (!m_kept) {
        // Without a lock file, sbctl trusts the server, which refuses the values of an order.
        if (!ownLocks().empty())
            refuseOrderOfOthers(session.orStop(fetchRequest(session, requestId)), u"Reveal"_s);
        return;
    }
    if (!m_kept->order.isRead())
        stop(u"This request changes values. Name one that reads them."_s, exit_codes::notFound);
    if (m_kept->down.isEmpty())
        stop(u"These values were revealed already. Request them again to see them."_s,
             exit_codes::conflict);
    m_unopened = m_kept->order.read;
    // The server may have chosen the request, so the person must see whose values these are.
    printError(u"Locked: "_s + harmless(lock::linesOf(m_kept->order).first()));
}

client::ApiResult<RevealedValue> ValueOpener::open(const api::WrapInfo &wrap,
                                                   client::ApiResult<RevealedValue> answer)
{
    if (!answer || !m_kept)
        return answer;
    // The seal covers the name, so the value of another key does not open.
    auto value = lock::openRevealed(*m_kept, wrap.keyName, answer->value);
    if (!value)
        return refusedHere(value.error());
    m_unopened.removeAll(wrap.keyName);
    return RevealedValue{.wrapId = wrap.id, .keyName = wrap.keyName, .value = std::move(*value)};
}

void ValueOpener::tellMissing() const
{
    for (const QString &key : m_unopened)
        printError(
            u"No value came for %1. It was revealed before, the secret lacks it, or the server withholds it."_s
                .arg(core::quoted(key)));
}

void ValueOpener::finish() const
{
    if (!m_kept)
        return;
    // Only the server knows what earlier commands have revealed.
    if (m_kept->order.readsAll || !m_unopened.isEmpty()) {
        const auto wraps = m_session.tryCall(m_session.requests().wraps, m_requestId);
        if (!wraps || !std::ranges::all_of(wraps->items, &api::WrapInfo::consumed))
            return;
    }
    // The values cannot be revealed again, so this must not end the command.
    if (const auto dropped = lock::keepOrder(m_requestId, m_kept->order, {}); !dropped)
        printError(u"The key of this read stays on the disk. "_s +
                   harmless(dropped.error().message));
}

} // namespace sb::cli
