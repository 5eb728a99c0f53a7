// Tracks a discovery that the user started, and shows its outcome on the page.
#pragma once

#include "console/pages/record_page.h"
#include "shared/model/permission.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace sb::console {

class DiscoveryWatch : public QObject
{
    Q_OBJECT

public:
    /// Becomes a child of `page`. `session` must outlive it.
    DiscoveryWatch(Session &session, Page &page);

    /// Opens the dialog that starts a discovery.
    void start();
    /// Starts a discovery of `store`.
    void startFor(const api::Store &store);

private:
    void follow(const QUuid &job);
    void poll();
    void judge(const api::Job &job);

    Session &m_session;
    Page &m_page;
    client::CallSlot m_start{this};
    client::CallSlot m_call{this};
    QTimer m_pause;
    QUuid m_job;
    /// The deadline for an agent to start the job.
    QDeadlineTimer m_timeout;
};

/// Returns the “Discover secrets” action, which is the main action on pages that show discovery
/// results.
template <typename T> RecordAction<T> discovery(Session &session, Page &page)
{
    if (!session.may(model::permissions::jobCreate))
        return {};
    return {.name = QStringLiteral("discover"),
            .text = tr("&Discover secrets…"),
            .what = tr("List secret names. Values are never read."),
            .run = [watch = new DiscoveryWatch(session, page)](const T &) { watch->start(); }};
}

} // namespace sb::console
