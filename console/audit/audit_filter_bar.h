// Filters of the audit trail. People, agents, actions and secrets are chosen by name. A filter
// applies after a pause in typing. A value that no event can have is marked and does not filter.
#pragma once

#include "console/forms/choice_field.h"
#include "shared/api/discovered_secret.h"
#include "shared/client/audit_event_api.h"

#include <QDateTimeEdit>
#include <QLabel>
#include <QLineEdit>

namespace sb::console {

class AuditFilterBar : public QWidget
{
    Q_OBJECT

public:
    explicit AuditFilterBar(QWidget *parent = nullptr);

    /// Adds people and agents to the choice.
    void addActors(const std::vector<api::AuditActor> &actors);
    /// Adds secrets to their choice.
    void addSecrets(const std::vector<api::DiscoveredSecret> &secrets);

    [[nodiscard]] client::AuditFilter filter() const;
    void setFilter(const client::AuditFilter &filter);

    /// Describes the current filters, e.g. `Who: ann@example.org, Last 7 days`. Empty without
    /// filters.
    [[nodiscard]] QString summary() const;

    /// Returns the displayed text about values that do not filter.
    [[nodiscard]] QString problem() const { return m_problem->text(); }

    enum class Field { Actor, Action, Resource, Correlation };

    /// Adds a filter to the current ones and emits `changed`.
    void narrow(Field field, const QString &value);

Q_SIGNALS:
    void changed();
    /// There are too many secrets to offer all, so the page searches for this text.
    void secretTyped(const QString &text);

private:
    void place(QWidget *field, int width, const QString &objectName, const QString &name,
               const QString &what);
    void makePeriod();
    void followPeriod();
    void showProblem();
    void announce();

    ChoiceField *m_actor;
    ChoiceField *m_action;
    ChoiceField *m_secret;
    /// Request ID, object, or both.
    QLineEdit *m_object;
    QComboBox *m_period;
    QDateTimeEdit *m_since;
    QDateTimeEdit *m_until;
    QLabel *m_problem;
    QTimer m_typing;
};

} // namespace sb::console
