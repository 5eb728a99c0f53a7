// The filters of the tab “All”. The server applies them.
#pragma once

#include "console/session/session.h"

#include <QComboBox>
#include <QPushButton>

namespace sb::console {

class RequestFilters final : public QWidget
{
    Q_OBJECT

public:
    RequestFilters(const Session &session, QWidget *parent);

    [[nodiscard]] client::RequestFilter filter() const;
    /// Sets the filters of a link, such as `status=failed&days=7`, and removes the others.
    void set(const QString &query);

Q_SIGNALS:
    /// The user has changed a filter.
    void changed();

private:
    void setDays(int days);

    QComboBox *m_whose;
    QComboBox *m_status;
    QComboBox *m_type;
    /// Only requests of that many last days. 0 shows all.
    int m_days = 0;
    /// Names the filter for days, and removes it.
    QPushButton *m_period;
};

} // namespace sb::console
