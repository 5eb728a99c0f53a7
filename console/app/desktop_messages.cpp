#include "console/app/desktop_messages.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Notices that arrive within this time are shown together.
constexpr std::chrono::milliseconds gathering(600);
/// If more messages than this would be open, they are merged into one.
constexpr std::size_t maxMessages = 3;
constexpr std::size_t maxNamed = 4;

} // namespace

DesktopNotice summaryOf(const std::vector<DesktopNotice> &notices)
{
    if (notices.size() == 1)
        return notices.front();
    DesktopNotice summary{.title = counted(static_cast<int>(notices.size()), tr("new notification"),
                                           tr("new notifications"))};
    QStringList lines;
    for (std::size_t at = 0; at < std::min(maxNamed, notices.size()); ++at)
        lines.append(notices[notices.size() - 1 - at].title);
    if (notices.size() > maxNamed)
        lines.append(u"…"_s);
    summary.text = lines.join(u'\n');
    return summary;
}

DesktopMessages::DesktopMessages(QObject *parent) : QObject(parent)
{
    m_gather.setSingleShot(true);
    m_gather.setInterval(gathering);
    connect(&m_gather, &QTimer::timeout, this, &DesktopMessages::showPending);
}

DesktopMessages::~DesktopMessages()
{
    // Close the messages, because clicking them could no longer open anything.
    withdraw();
}

void DesktopMessages::showNotice(const DesktopNotice &notice)
{
    // A new notice replaces a pending notice about the same request.
    std::erase_if(m_due, [&](const DesktopNotice &due) {
        return !due.requestId.isNull() && due.requestId == notice.requestId;
    });
    m_due.push_back(notice);
    if (!m_gather.isActive())
        m_gather.start();
}

void DesktopMessages::showPending()
{
    std::vector<DesktopNotice> due = std::exchange(m_due, {});
    connectBus();
    if (!m_isConnected)
        return Q_EMIT undelivered(summaryOf(due));
    if (m_open.size() + due.size() <= maxMessages) {
        for (DesktopNotice &notice : due)
            show({.notices = {std::move(notice)}});
        return;
    }
    Message all;
    for (Message &open : std::exchange(m_open, {})) {
        std::move(open.notices.begin(), open.notices.end(), std::back_inserter(all.notices));
        close(open.id);
    }
    std::move(due.begin(), due.end(), std::back_inserter(all.notices));
    show(std::move(all));
}

void DesktopMessages::withdraw()
{
    ++m_epoch;
    m_gather.stop();
    m_due.clear();
    for (const Message &open : std::exchange(m_open, {}))
        close(open.id);
}

void DesktopMessages::invoked(uint id, const QString &action)
{
    const auto clicked = std::find_if(m_open.begin(), m_open.end(),
                                      [id](const Message &open) { return open.id == id; });
    // The service broadcasts each click to all of its clients, so ignore messages that aren't ours.
    if (clicked == m_open.end() || action != "default"_L1)
        return;
    const QUuid request = summaryOf(clicked->notices).requestId;
    m_open.erase(clicked);
    close(id);
    Q_EMIT requestWanted(request);
}

void DesktopMessages::closed(uint id, uint /*reason*/)
{
    std::erase_if(m_open, [id](const Message &open) { return open.id == id; });
}

void DesktopMessages::activationCame(uint id, const QString &token)
{
    // Wayland raises a window only with an activation token. Qt reads the token from this variable.
    if (std::ranges::contains(m_open, id, &Message::id))
        qputenv("XDG_ACTIVATION_TOKEN", token.toUtf8());
}

} // namespace sb::console

#include "moc_desktop_messages.cpp"
