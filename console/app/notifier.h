// Decides which events get a desktop notification: requests that the user may decide, and the
// outcomes of the user's own requests. Notices never contain a value, key, justification or reason.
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
    /// The request to open on a click. If null, a click opens the inbox.
    QUuid requestId = {};
    /// Stays on screen until it is dismissed or withdrawn.
    bool isPersistent = false;
};

class Notifier : public QObject
{
    Q_OBJECT

public:
    /// `session` must outlive this object.
    explicit Notifier(Session &session, QObject *parent = nullptr);
    ~Notifier() override;

    /// Sets the number of requests waiting for the user. While live updates are unavailable, an
    /// increase triggers a notification.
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
    /// The requests in `m_due` that have had an event other than a comment.
    QSet<QUuid> m_changed;
    int m_waiting = -1;
};

/// Returns a label that explains why notifications are paused, `Locked` or `Signed out`, or an
/// empty string if the user is signed in.
[[nodiscard]] QString pauseLabelOf(Session::State state);

/// Returns the notice for a request, or std::nullopt if there is nothing to notify `user` about.
[[nodiscard]] std::optional<DesktopNotice> noticeOf(const api::AccessRequest &request,
                                                    const QUuid &user);

} // namespace sb::console
