// Loads the additional data that the detail pane needs for the selected object. Calls run for only
// one object at a time, even while the user holds down an arrow key.
#pragma once

#include "console/session/error_text.h"
#include "shared/client/call_slot.h"

#include <any>
#include <map>

namespace sb::console {

template <typename V> struct Loaded
{
    /// Null until the value has arrived. Only valid during the call to `sections`.
    const V *value = nullptr;
    /// The text to show instead of the value: `Loading…` or the error. Empty if there is a value.
    QString text = {};
    /// HTTP status of the error, or 0.
    int status = 0;

    explicit operator bool() const { return value != nullptr; }

    const V *operator->() const { return value; }

    const V &operator*() const { return *value; }
};

class DetailLoader final : public QObject
{
public:
    /// `changed` must redisplay the detail pane, which in turn calls `load` again.
    explicit DetailLoader(const std::function<void()> &changed);

    /// Discards the loaded values if `id` is a different object.
    void follow(const QString &id);
    /// Makes the next `load` of each value fetch it again. The old value is kept until the response
    /// arrives.
    void expire();

    /// Returns the cached value for `key`. If it's missing or expired, this starts `call(context,
    /// done)` to fetch it, or leaves that to a later `load` if the call has to wait.
    template <typename V, typename Call> Loaded<V> load(const QString &key, const Call &call)
    {
        if (client::CallSlot *slot = begin(key)) {
            QObject *context = slot->start();
            call(context, slot->ending<V>([this, key, id = m_id](client::ApiResult<V> response) {
                if (response)
                    take(id, key, std::move(*response));
                else
                    fail(id, key, response.error());
            }));
        }
        const Entry &entry = m_entries[key];
        return {std::any_cast<V>(&entry.value), textOf(entry), entry.status};
    }

private:
    struct Entry
    {
        std::any value = {};
        QString problem = {};
        int status = 0;
        bool isCurrent = false;
    };

    /// Returns the slot in which to start the call for `key`, or null if no call is needed or it
    /// has to wait.
    [[nodiscard]] client::CallSlot *begin(const QString &key);
    void take(const QString &id, const QString &key, std::any value);
    void fail(const QString &id, const QString &key, const client::ApiError &error);
    [[nodiscard]] static QString textOf(const Entry &entry);

    QString m_id;
    std::map<QString, Entry> m_entries;
    /// The object that `m_calls` were started for.
    QString m_calledId;
    std::map<QString, client::CallSlot *> m_calls;
    bool m_isSlow = false;
    QTimer m_notifyTimer;
};

} // namespace sb::console
