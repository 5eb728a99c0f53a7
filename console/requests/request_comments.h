// The comments on a request, below a heading. Hidden while there are none.
#pragma once

#include "console/session/call_slot.h"
#include "console/session/session.h"

#include <QLabel>
#include <QVBoxLayout>
#include <QWidget>

namespace sb::console {

class RequestComments : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive the widget.
    explicit RequestComments(Session &session, QWidget *parent = nullptr);

    /// Fetches the comments if the request has more than are shown.
    void follow(const api::AccessRequest &request);

    /// Returns the text of a comment that is shown, or nothing.
    [[nodiscard]] QString textOf(const QUuid &id) const { return m_texts.value(id); }

Q_SIGNALS:
    void arrived();

private:
    void add(const api::Comment &comment);

    Session &m_session;
    CallSlot m_call{this};
    QUuid m_requestId;
    QHash<QUuid, QString> m_texts;
    std::vector<QWidget *> m_parts;
    /// Number of comments that are shown or on their way.
    int m_expected = 0;
    QLabel *m_heading;
    QVBoxLayout *m_column;
};

} // namespace sb::console
