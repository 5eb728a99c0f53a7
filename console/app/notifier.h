// Selects the events that deserve a desktop notification: requests that the user may decide, and
// the outcome of the user's own. Notices contain no value, key, justification or reason.
#pragma once

#include "console/session/session.h"

#include <deque>

#include <QHash>
#include <QObject>
#include <QSet>

namespace sb::console {

struct DesktopNotice
{
    QString title = {};
    QString text = {};
    /// Request that a click opens. Null opens the inbox.
    QUuid requestId = {};
    /// Stays on screen until it is dismissed or withdrawn.
    bool isPersistent = false;
};

class Notifier : public QObject
{
    Q_OBJECT

public:
    /// `session` outlives this.
    explicit Notifier(Session &session, QObject *parent = nullptr);
    ~Notifier() override;

    /// Number of requests that wait for the user. An increase is announced only while live updates
    /// are unavailable.
    void setWaiting(int count);

Q_SIGNALS:
    void noticeRaised(const sb::console::DesktopNotice &notice);

private:
    void consider(const client::ChangeNotice &notice);
    void fetchNext();
    void judge(const api::AccessRequest &request, bool hasChanged);
    void forget();

    Session &m_session;
    std::deque<QUuid> m_due;
    /// Context object of the running call. Deleting it cancels the call.
    QObject *m_call = nullptr;
    /// Last announced status of each request or set.
    QHash<QString, QString> m_announced;
    /// For each request, the comment event that hasn't been announced yet.
    QHash<QUuid, QJsonObject> m_commenters;
    /// Those of `m_due` to which more has happened than a comment.
    QSet<QUuid> m_changed;
    int m_waiting = -1;
};

/// Returns why no notifications arrive in this state: `Locked` or `Signed out`. Empty if signed in.
[[nodiscard]] QString pauseLabelOf(Session::State state);

/// Returns the notice for a request, or nothing when it does not concern `user`.
[[nodiscard]] std::optional<DesktopNotice> noticeOf(const api::AccessRequest &request,
                                                    const QUuid &user);

} // namespace sb::console
