// Caches the requests that await the user's decision, so that an event reloads only the requests
// for its secret. resources/web/waiting_list.js follows the same rules.
#pragma once

#include "console/session/event_effects.h"
#include "shared/client/request_api.h"

#include <QSet>

namespace sb::console {

class Session;

class WaitingList
{
public:
    using Rows = client::Page<api::AccessRequest>;

    /// `session` must outlive this object.
    explicit WaitingList(Session &session) : m_session(session) {}

    /// Returns whether the events may have changed the list.
    bool noteEvents(const ReceivedEvents &events);

    /// Makes the next fetch of the first page reload everything. Required when the filter changes.
    void invalidate() { m_needsFullReload = true; }

    /// Passes `done` the same rows as RequestApi::list would, but uses the cache's own cursors.
    /// Fetching the first page brings the cache up to date. Any fetch in progress is abandoned.
    void fetch(const client::RequestFilter &filter, const client::PageRequest &page,
               QObject *context, const client::ResponseCallback<Rows> &done);

private:
    struct Fetch
    {
        quint64 number = 0;
        client::RequestFilter filter = {};
        int offset = 0;
        int limit = 0;
        QObject *context = nullptr;
        client::ResponseCallback<Rows> done = {};
    };

    /// The server sorts by creation time and ID, descending.
    using SortKey = std::pair<core::Timestamp, QByteArray>;

    [[nodiscard]] static SortKey sortKeyOf(const api::AccessRequest &request);

    void callServer(const Fetch &job, const QString &secretId, const client::PageRequest &page,
                    const std::function<void(Rows)> &next);
    void reloadAll(const Fetch &job);
    void reloadSecrets(const Fetch &job, QStringList secretIds);
    void replaceRows(const QUuid &secretId, std::vector<api::AccessRequest> rows);
    /// Fetches older rows if the cache cannot fill the page.
    void fillPage(const Fetch &job);
    void append(Rows page);
    void finish(const Fetch &job);

    Session &m_session;
    /// All rows up to `m_cursor`, in the server's order.
    std::vector<api::AccessRequest> m_rows;
    /// Empty if the cache holds the whole list.
    QString m_cursor;
    SortKey m_cursorKey;
    QSet<QString> m_staleSecrets;
    bool m_needsFullReload = true;
    /// Set during a fetch, and stays set if it fails or is abandoned.
    bool m_isUnfinished = false;
    quint64 m_fetchCount = 0;
};

} // namespace sb::console
