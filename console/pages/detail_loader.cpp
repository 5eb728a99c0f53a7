#include "console/pages/detail_loader.h"

#include "console/style/tr.h"

#include <algorithm>

namespace sb::console {

DetailLoader::DetailLoader(const std::function<void()> &changed)
{
    m_notifyTimer.setSingleShot(true);
    m_notifyTimer.callOnTimeout(this, changed);
}

void DetailLoader::follow(const QString &id)
{
    if (std::exchange(m_id, id) != id)
        m_entries.clear();
}

void DetailLoader::expire()
{
    for (auto &[key, entry] : m_entries)
        entry.isCurrent = false;
}

client::CallSlot *DetailLoader::begin(const QString &key)
{
    Entry &entry = m_entries[key];
    if (entry.isCurrent)
        return nullptr;
    if (m_calledId != m_id) {
        // Let the calls for the previous object finish first, and only cancel them if they are
        // slow.
        if (!m_isSlow &&
            std::ranges::any_of(m_calls, [](const auto &call) { return call.second->isRunning(); }))
            return nullptr;
        for (const auto &[former, call] : std::exchange(m_calls, {})) {
            call->cancel();
            call->deleteLater();
        }
        m_calledId = m_id;
        m_isSlow = false;
    }
    client::CallSlot *&call = m_calls[key];
    if (!call) {
        call = new client::CallSlot(this);
        connect(call, &client::CallSlot::slowChanged, this, [this](bool isSlow) {
            m_isSlow = m_isSlow || isSlow;
            if (isSlow && m_calledId != m_id)
                m_notifyTimer.start();
        });
    }
    if (call->isRunning())
        return nullptr;
    entry.isCurrent = true;
    return call;
}

void DetailLoader::take(const QString &id, const QString &key, std::any value)
{
    if (id == m_id)
        m_entries[key] = {.value = std::move(value), .isCurrent = m_entries[key].isCurrent};
    m_notifyTimer.start();
}

void DetailLoader::fail(const QString &id, const QString &key, const client::ApiError &error)
{
    m_notifyTimer.start();
    // Cancelled calls can be ignored: a sign-in cancels them, and then refreshes the page.
    if (id != m_id || error.kind == client::ApiError::Kind::Cancelled)
        return;
    Entry &entry = m_entries[key];
    // Keep the old value if the server is unavailable, which the main window already reports.
    if (!error.isServerAway())
        entry.value.reset();
    entry.problem = problemText(error);
    entry.status = error.status;
}

QString DetailLoader::textOf(const Entry &entry)
{
    if (entry.value.has_value())
        return {};
    return entry.problem.isEmpty() ? console::tr("Loading…") : entry.problem;
}

} // namespace sb::console
