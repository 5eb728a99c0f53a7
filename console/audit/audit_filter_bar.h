// The audit trail's search bar: a field with a chip for each filter, and the time period.
#pragma once

#include "console/parts/chip_field.h"
#include "console/session/session.h"
#include "shared/client/call_slot.h"

#include <QComboBox>
#include <QDateTimeEdit>

namespace sb::console {

class AuditFilterBar : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive this widget.
    AuditFilterBar(Session &session, QWidget *parent);

    [[nodiscard]] QLineEdit &line() { return m_field->line(); }

    /// Adds a person or agent to the suggestions. `name` is empty if only the address is known.
    void addActor(const api::AuditActor &actor, const QString &name = {});

    [[nodiscard]] client::AuditFilter filter() const;
    /// Returns the free text that rows must also contain. The server can't search for it, so it's
    /// matched locally.
    [[nodiscard]] QString words() const;
    /// Replaces all chips, and emits `changed`.
    void setFilter(const client::AuditFilter &filter);

    /// Returns e.g. `ann@example.org, Last 7 days`, or an empty string if there are no filters.
    [[nodiscard]] QString summary() const;

    enum class Field { Secret, Actor, Action, Resource, Correlation, Words };

    /// Adds a filter to the current ones and emits `changed`.
    void narrow(Field field, const QString &value);

Q_SIGNALS:
    void changed();
    /// Some suggestions couldn't be loaded.
    void failed(const client::ApiError &error);

private:
    [[nodiscard]] ChipChoice choiceOf(Field field, const QString &value) const;
    [[nodiscard]] ChipChoice chipOf(Field field) const;
    [[nodiscard]] ChipChoices offer(const QString &typed) const;
    void choose(const ChipChoice &choice);
    void fetchActors();
    void fetchNames();
    void fetchSecrets(const QString &search);
    void followCalls();
    void makePeriod();
    void followPeriod();

    Session &m_session;
    ChipField *m_field;
    QComboBox *m_period = new QComboBox(this);
    QDateTimeEdit *m_since = new QDateTimeEdit(this);
    QDateTimeEdit *m_until = new QDateTimeEdit(this);
    QMap<QString, ChipChoice> m_actors;
    /// The secrets found by the last search. There are too many to load them all.
    ChipChoices m_secrets;
    bool m_areActorsKnown = false;
    QTimer m_typing;
    client::CallSlot m_actorCall{this};
    client::CallSlot m_secretCall{this};
};

} // namespace sb::console
