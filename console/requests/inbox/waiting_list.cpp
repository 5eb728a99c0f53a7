#include "console/requests/inbox/waiting_list.h"

#include "console/session/session.h"

#include <algorithm>
#include <utility>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int maxRowsPerCall = 1000;
/// The fixed cost of one call to the server, expressed as a number of rows.
constexpr qsizetype rowsPerCallCost = 5;
constexpr qsizetype maxSecretsPerUpdate = 20;

/// True for agent activity that has no result yet.
bool isAgentProgress(const client::ChangeNotice &event)
{
    static const QStringList types{u"dek.issue"_s, u"secret.inspect"_s, u"job.enqueue"_s,
                                   u"job.claim"_s};
    return types.contains(event.type);
}

} // namespace

bool WaitingList::noteEvents(const ReceivedEvents &events)
{
    if (events.empty()) {
        invalidate();
        return true;
    }
    bool mayHaveChanged = false;
    for (const client::ChangeNotice &event : events) {
        const ReceivedEvents one(1, event);
        // While a fetch is unfinished, the cache may lack some rows, so treat any event that could
        // change a list as relevant.
        if (isAgentProgress(event) ||
            !(m_isUnfinished ? mayChangeList(one) : mayChangeQueue(one, m_rows)))
            continue;
        mayHaveChanged = true;
        const QString secretId = event.content.value("secret_id"_L1).toString();
        // Reload everything if we can't tell which secrets are affected, or if there are too many.
        // Assigning a store can move a request away from a secret that the event doesn't name, and
        // an event for one member of a set changes the rows of all its members.
        if (secretId.isEmpty() || event.type == "request.place"_L1 || setIdOf(event) ||
            m_staleSecrets.size() >= maxSecretsPerUpdate)
            invalidate();
        else
            m_staleSecrets.insert(secretId);
    }
    return mayHaveChanged;
}

void WaitingList::fetch(const client::RequestFilter &filter, const client::PageRequest &page,
                        QObject *context, const client::ResponseCallback<Rows> &done)
{
    const Fetch job{.number = ++m_fetchCount,
                    .filter = filter,
                    .offset = page.cursor.toInt(),
                    .limit = page.limit,
                    .context = context,
                    .done = done};
    if (std::exchange(m_isUnfinished, true))
        invalidate();
    if (!page.cursor.isEmpty())
        return fillPage(job);
    const QStringList secretIds = std::exchange(m_staleSecrets, {}).values();
    if (std::exchange(m_needsFullReload, false) ||
        secretIds.size() > 1 + std::ssize(m_rows) / rowsPerCallCost)
        reloadAll(job);
    else
        reloadSecrets(job, secretIds);
}

WaitingList::SortKey WaitingList::sortKeyOf(const api::AccessRequest &request)
{
    return {request.createdAt, request.id.toRfc4122()};
}

void WaitingList::callServer(const Fetch &job, const QString &secretId,
                             const client::PageRequest &page, const std::function<void(Rows)> &next)
{
    client::RequestFilter filter = job.filter;
    filter.secretId = secretId;
    m_session.requests().list(filter, page, job.context,
                              [this, job, next](client::ApiResult<Rows> response) {
                                  if (job.number != m_fetchCount)
                                      return;
                                  if (response)
                                      next(std::move(*response));
                                  else
                                      job.done(std::move(response));
                              });
}

void WaitingList::reloadAll(const Fetch &job)
{
    callServer(job, {}, {.limit = job.limit}, [this, job](Rows page) {
        m_rows.clear();
        append(std::move(page));
        finish(job);
    });
}

void WaitingList::reloadSecrets(const Fetch &job, QStringList secretIds)
{
    if (secretIds.isEmpty())
        return fillPage(job);
    const QString id = secretIds.takeLast();
    callServer(job, id, {.limit = maxRowsPerCall}, [this, job, id, secretIds](Rows page) {
        // A set's entry may be listed under any of its secrets, so it can't be replaced by secret.
        const auto isItsSet = [&](const api::AccessRequest &row) {
            return row.setId && row.secretId == QUuid(id);
        };
        if (!page.nextCursor.isEmpty() || std::ranges::any_of(m_rows, isItsSet) ||
            std::ranges::any_of(page.items, [](const auto &row) { return row.setId.has_value(); }))
            return reloadAll(job);
        replaceRows(QUuid(id), std::move(page.items));
        reloadSecrets(job, secretIds);
    });
}

void WaitingList::replaceRows(const QUuid &secretId, std::vector<api::AccessRequest> rows)
{
    // A secret can have several IDs, and the server returns the requests for all of them.
    QSet<QUuid> returned;
    for (const api::AccessRequest &row : rows)
        returned.insert(row.id);
    std::erase_if(m_rows, [&](const api::AccessRequest &row) {
        return row.secretId == secretId || returned.contains(row.id);
    });
    for (api::AccessRequest &row : rows) {
        const SortKey key = sortKeyOf(row);
        if (!m_cursor.isEmpty() && key < m_cursorKey)
            continue;
        m_rows.insert(std::ranges::lower_bound(m_rows, key, std::greater(), sortKeyOf),
                      std::move(row));
    }
}

void WaitingList::fillPage(const Fetch &job)
{
    const int missing = job.offset + job.limit - static_cast<int>(m_rows.size());
    if (missing > 0 && !m_cursor.isEmpty())
        return callServer(job, {}, {.limit = std::min(missing, maxRowsPerCall), .cursor = m_cursor},
                          [this, job](Rows page) {
                              append(std::move(page));
                              finish(job);
                          });
    // Queued, because callers don't expect the callback before `fetch` returns.
    QMetaObject::invokeMethod(
        job.context,
        [this, job] {
            if (job.number == m_fetchCount)
                finish(job);
        },
        Qt::QueuedConnection);
}

void WaitingList::append(Rows page)
{
    m_cursor = page.nextCursor;
    if (!page.items.empty())
        m_cursorKey = sortKeyOf(page.items.back());
    std::ranges::move(page.items, std::back_inserter(m_rows));
}

void WaitingList::finish(const Fetch &job)
{
    m_isUnfinished = false;
    const int count = static_cast<int>(m_rows.size());
    const int end = std::min(job.offset + job.limit, count);
    const bool hasMore = end < count || !m_cursor.isEmpty();
    job.done(Rows{.items = {m_rows.begin() + std::min(job.offset, end), m_rows.begin() + end},
                  .nextCursor = hasMore ? QString::number(end) : QString()});
}

} // namespace sb::console
