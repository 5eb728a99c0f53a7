// Makes the calls of the overview, each as often as its cost allows.
#pragma once

#include "console/overview/overview_facts.h"
#include "console/policies/rule_list.h"
#include "console/session/event_effects.h"
#include "shared/client/call_slot.h"

#include <map>

namespace sb::console {

class Session;

/// Subjects, such as `stores`, whose data is missing.
struct OverviewGaps
{
    QStringList loading = {};
    QStringList failed = {};
    /// The error of one of the failed calls.
    QString problem = {};
    QStringList tooOld = {};
    QStringList forbidden = {};

    /// Calls that the user may not make do not count.
    [[nodiscard]] bool isComplete() const
    {
        return loading.isEmpty() && failed.isEmpty() && tooOld.isEmpty();
    }
};

class OverviewLoader final : public QObject
{
    Q_OBJECT

public:
    /// Loads by itself only while `page` is visible. `session` outlives this.
    OverviewLoader(Session &session, QWidget &page);

    void loadAll();
    /// A series of changes causes one load. The rules are loaded only if the events can have
    /// changed them, or after five minutes.
    void follow(const ReceivedEvents &events);

    [[nodiscard]] const OverviewFacts &facts() const { return m_facts; }

    [[nodiscard]] OverviewGaps gaps() const;

Q_SIGNALS:
    void changed();

private:
    struct Call
    {
        QString subject = {};
        client::CallSlot *slot = nullptr;
        bool hasEnded = false;
        std::optional<client::ApiError> error = {};
    };

    /// Calls `method` with `arguments`, if the user has `permission`, and keeps the answer in
    /// `fact`. Afterwards `next` may start further calls.
    template <typename T, typename Method, typename... Arguments>
    void load(const QString &subject, const QString &permission, std::optional<T> &fact,
              void (OverviewLoader::*next)(), const Method &method, const Arguments &...arguments);
    void loadWork();
    void loadFigures();
    void loadLatest();
    void loadStores();
    void loadInvitations();
    void loadRules();
    void afterFigures();
    void afterLatest();
    void afterStores();
    void afterSecrets();
    void loadWhatIsDue();
    /// No event tells of a first heartbeat, or of a mail that has left.
    void poll();
    [[nodiscard]] bool mayLoad() const;
    [[nodiscard]] bool isRunning() const;

    Session &m_session;
    QWidget &m_page;
    OverviewFacts m_facts;
    /// By the address of the fact, and so in the order of the facts.
    std::map<const void *, Call> m_calls;
    /// Name of the time zone whose days the server counts.
    QString m_zone;
    bool m_asksForSummaries = true;
    bool m_hadNoSecrets = false;
    QTimer m_pause;
    bool m_isWorkDue = false;
    bool m_areRulesDue = false;
    CostlyLoad m_costly;
};

} // namespace sb::console
