// Names of the objects in audit events, by ID. They come from the events themselves, and from the
// lists that the user may see.
#pragma once

#include "console/session/name_directory.h"
#include "shared/api/audit_event.h"

namespace sb::console {

class AuditNames : public QObject
{
    Q_OBJECT

public:
    /// `session` and `directory` must outlive this object.
    AuditNames(Session &session, NameDirectory &directory, QObject *parent);

    /// Takes the names that the events have, and fetches others. `events` is sorted, newest first.
    void learn(const std::vector<api::AuditEvent> &events);
    void learn(const std::vector<api::AuditActor> &actors);

    /// Returns the ID itself while its name is unknown.
    [[nodiscard]] QString nameOf(const QUuid &id) const;

Q_SIGNALS:
    /// Names have arrived that `directory` does not announce.
    void changed();

private:
    void fetchRequests();

    Session &m_session;
    NameDirectory &m_directory;
    CallSlot m_call{this};
    QHash<QUuid, QString> m_told;
    /// Requests that a call has searched. Some are too old, or not visible to the user.
    QSet<QUuid> m_searched;
};

} // namespace sb::console
