// Line in the details of a request: the access that it asks for or uses, and the time that is left.
#pragma once

#include "console/session/session.h"

#include <QLabel>
#include <QPushButton>

namespace sb::console {

class RequestAccess : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive the widget.
    RequestAccess(Session &session, QWidget *parent);

    /// Hides the line for a request without access.
    void follow(const api::AccessRequest &request);

Q_SIGNALS:
    /// The user has tried to end the access.
    void changed();
    void firstWanted(const QUuid &id);

private:
    void confirmEnd();

    Session &m_session;
    api::AccessRequest m_request;
    QLabel *m_text;
    QPushButton *m_first;
    QPushButton *m_end;
};

} // namespace sb::console
