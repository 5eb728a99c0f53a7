// Finds secrets, requests, users and other objects for the command palette.
#pragma once

#include "console/app/command_palette.h"
#include "console/session/name_directory.h"

namespace sb::console {

class MainWindow;

class ObjectSearch final : public QObject
{
    Q_OBJECT

public:
    /// `palette` owns this object. `session` and `window` must outlive it.
    ObjectSearch(Session &session, MainWindow &window, CommandPalette &palette);

private:
    void follow();
    /// Fetches the names and the newest requests, once.
    void fetchLists();
    void fetchSecrets();
    /// Asks the server for what the newest requests can't provide: an older request's ID, or the
    /// name of a database user, which lists don't include.
    void searchRequests(const QString &cursor, int pagesLeft);
    void offer();
    /// Adds the request or secret that a pasted link or ID refers to.
    void collectLinked(std::vector<PaletteCommand> &found) const;
    /// Adds the first few matching `objects` to `found`. `titleOf` and `argumentOf` are each called
    /// with one object.
    template <typename Objects, typename Title, typename Argument>
    void collect(const QString &pageId, const Objects &objects, Title titleOf, Argument argumentOf,
                 std::vector<PaletteCommand> &found) const;

    Session &m_session;
    MainWindow &m_window;
    CommandPalette &m_palette;
    NameDirectory m_names;
    client::CallSlot m_requestCall{this};
    client::CallSlot m_secretCall{this};
    client::CallSlot m_searchCall{this};
    QTimer m_typing;
    std::vector<api::AccessRequest> m_requests;
    std::vector<api::DiscoveredSecret> m_secrets;
    /// The search text that `m_secrets` was fetched for.
    QString m_secretWords;
    std::vector<api::AccessRequest> m_foundRequests;
    QString m_problem;
    bool m_hasLists = false;
    /// The server's search stopped before it reached the oldest request.
    bool m_skippedOlderRequests = false;
};

} // namespace sb::console
