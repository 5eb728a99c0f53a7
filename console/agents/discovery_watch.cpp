#include "console/agents/discovery_watch.h"

#include "console/agents/discover_dialog.h"
#include "console/pages/records.h"
#include "console/session/error_text.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::console {

using api::JobStatus;

namespace {

constexpr std::chrono::milliseconds firstPause(500);
constexpr std::chrono::milliseconds maxPause(10'000);
/// An agent that is online starts a job within seconds.
constexpr std::chrono::seconds startTime(15);

} // namespace

DiscoveryWatch::DiscoveryWatch(Session &session, Page &page)
    : QObject(&page), m_session(session), m_page(page)
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &DiscoveryWatch::poll);
}

void DiscoveryWatch::start()
{
    auto *dialog = new DiscoverDialog(m_session, m_page.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &DiscoverDialog::queued, this, &DiscoveryWatch::follow);
    dialog->open();
}

void DiscoveryWatch::startFor(const api::Store &store)
{
    m_session.apis().inventory.discoverStore(
        store, client::makeIdempotencyKey(), m_start, [this](const auto &job) {
            if (!job)
                return m_page.showNotice({.text = problemText(job.error()), .tone = Tone::Bad});
            follow(*job);
        });
}

void DiscoveryWatch::follow(const QUuid &job)
{
    // Cancel any running poll, so that an earlier discovery's result isn't mistaken for this one's.
    m_call.cancel();
    m_page.refresh();
    // Without this permission, the user can't read jobs, so there is nothing to poll.
    if (!m_session.may(model::permissions::agentList))
        return m_page.showNotice({.text = tr("Discovery queued. An agent will pick it up.")});
    m_page.showNotice({.text = tr("Searching…"), .tone = Tone::Info});
    m_job = job;
    m_timeout = QDeadlineTimer(startTime);
    m_pause.setInterval(firstPause);
    m_pause.start();
}

void DiscoveryWatch::poll()
{
    if (!m_session.isSignedIn())
        return;
    m_session.apis().inventory.job(m_job, m_call, [this](const auto &response) {
        if (response)
            return judge(*response);
        // The server may come back, so keep polling.
        if (response.error().isServerAway())
            return m_pause.start(maxPause);
        m_page.showNotice({.text = problemText(response.error()), .tone = Tone::Bad});
    });
}

void DiscoveryWatch::judge(const api::Job &job)
{
    const QString message = jobMessage(job);
    if (job.status == JobStatus::Queued || job.status == JobStatus::Claimed) {
        if (job.status == JobStatus::Queued && m_timeout.hasExpired()) {
            m_timeout = QDeadlineTimer(QDeadlineTimer::Forever);
            m_page.showNotice({.text = message.isEmpty()
                                           ? tr("Discovery has not started yet. It is waiting for "
                                                "an online agent that serves this provider.")
                                           : tr("Discovery is waiting: %1").arg(message),
                               .tone = Tone::Warning});
        }
        return m_pause.start(std::min(m_pause.intervalAsDuration() * 2, maxPause));
    }
    m_page.refresh();
    if (job.status == JobStatus::Succeeded)
        return m_page.showNotice(
            {.text = message.isEmpty() ? tr("Discovery finished.") : message,
             .tone = job.result && job.result->notListed > 0 ? Tone::Warning : Tone::Good});
    m_page.showNotice({.text = message.isEmpty() ? tr("Discovery failed.")
                                                 : tr("Discovery failed: %1").arg(message),
                       .tone = Tone::Bad});
}

} // namespace sb::console

#include "moc_discovery_watch.cpp"
