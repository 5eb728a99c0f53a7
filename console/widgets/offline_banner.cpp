#include "console/widgets/offline_banner.h"

#include "console/style/time_text.h"
#include "shared/core/clock.h"

namespace sb::console {

OfflineBanner::OfflineBanner(std::function<std::chrono::milliseconds()> untilRetry, QWidget *parent)
    : Banner(parent), m_untilRetry(std::move(untilRetry))
{
    m_timer.setInterval(std::chrono::milliseconds(500));
    connect(&m_timer, &QTimer::timeout, this, &OfflineBanner::tick);
}

void OfflineBanner::showOffline(core::Timestamp since, int status)
{
    m_since = since;
    m_status = status;
    m_timer.start();
    tick();
}

void OfflineBanner::showOnline()
{
    m_timer.stop();
    hide();
}

void OfflineBanner::tick()
{
    const auto age = std::chrono::seconds(core::SystemClock().now().seconds() - m_since.seconds());
    const auto left = std::chrono::ceil<std::chrono::seconds>(m_untilRetry());
    const QString next =
        left.count() > 0 ? tr("Retrying in %1.").arg(remainingText(left)) : tr("Retrying…");
    const QString what = m_status == 0 ? tr("Cannot reach the server.")
                         : m_status < 500
                             ? tr("A proxy responded instead of the server (%1).").arg(m_status)
                             : tr("The server is not available (%1).").arg(m_status);
    showMessage(Tone::Warning,
                tr("%1 The data shown is at least %2 old. %3")
                    .arg(what, remainingText(std::max(age, std::chrono::seconds(1))), next),
                tr("Retry now"));
}

} // namespace sb::console

#include "moc_offline_banner.cpp"
