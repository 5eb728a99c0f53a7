// Loads the overview's data from the server. Expensive calls are repeated less often than cheap
// ones.
#pragma once

#include "console/overview/overview_facts.h"
#include "console/policies/rule_list.h"
#include "console/session/event_effects.h"
#include "shared/client/call_slot.h"

#include <map>

namespace sb::console {

class Session;

/// The subjects, such as `stores`, whose data is missing, grouped by the reason.
struct OverviewGaps
{
    QStringList loading = {};
    QStringList failed = {};
    /// The error message from one of the failed calls.
    QString problem = {};
    QStringList forbidden = {};

    /// True if nothing is missing, apart from data that the user isn't allowed to see.
    [[nodiscard]] bool isComplete() const { return loading.isEmpty() && failed.isEmpty(); }
};

class OverviewLoader final : public QObject
{
    Q_OBJECT

public:
    /// Reloads automatically only while `page` is visible. `session` must outlive the loader.
    OverviewLoader(Session &session, QWidget &page);

    void loadAll();
    /// Reloads after server events, combining a burst of them into one load. The rules are only
    /// included if the events may have changed them, or if they were last loaded more than five
    /// minutes ago.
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

    /// Calls `method` with `arguments` if the user has `permission`, and stores the response in
    /// `fact`. Then calls `next`, which may start further calls.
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
    void afterStores();
    void afterSecrets();
    void loadWhatIsDue();
    /// Polls for changes that don't raise an event: an agent's first heartbeat, and an email being
    /// sent.
    void poll();
    [[nodiscard]] bool mayLoad() const;
    [[nodiscard]] bool isRunning() const;

    Session &m_session;
    QWidget &m_page;
    OverviewFacts m_facts;
    /// Keyed by the fact's address, so the calls are in the same order as the members of
    /// OverviewFacts.
    std::map<const void *, Call> m_calls;
    /// The time zone in which the server groups requests by day.
    QString m_zone;
    bool m_hadNoSecrets = false;
    QTimer m_pause;
    bool m_isWorkDue = false;
    bool m_areRulesDue = false;
    CostlyLoad m_costly;
};

} // namespace sb::console
