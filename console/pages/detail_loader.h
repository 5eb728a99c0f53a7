// Loads what the detail of the selected object needs beyond its row. While an arrow key is held,
// the calls of only one object run at a time.
#pragma once

#include "console/session/error_text.h"
#include "shared/client/call_slot.h"

#include <any>
#include <map>

namespace sb::console {

template <typename V> struct Loaded
{
    /// Null until it has arrived. Valid only during the call of `sections`.
    const V *value = nullptr;
    /// What a section says in place of the value: `Loading…`, or the error. Empty with a value.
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
    /// `changed` shows the detail again, and so repeats the calls of `load`.
    explicit DetailLoader(const std::function<void()> &changed);

    /// Forgets the values if `id` is another object.
    void follow(const QString &id);
    /// The next `load` of each value calls again. The old value stays until the reply.
    void expire();

    /// Returns what is known under `key`. If that is missing or has expired, `call(context, done)`
    /// runs before `load` returns, or in a later `load`.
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

    /// Returns null if no call is needed, or if it must wait.
    [[nodiscard]] client::CallSlot *begin(const QString &key);
    void take(const QString &id, const QString &key, std::any value);
    void fail(const QString &id, const QString &key, const client::ApiError &error);
    [[nodiscard]] static QString textOf(const Entry &entry);

    QString m_id;
    std::map<QString, Entry> m_entries;
    /// The object for which the calls were made.
    QString m_calledId;
    std::map<QString, client::CallSlot *> m_calls;
    bool m_isSlow = false;
    QTimer m_notifyTimer;
};

} // namespace sb::console
