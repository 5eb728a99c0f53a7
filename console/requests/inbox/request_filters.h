// The filters on the “All” tab. The server applies them.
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
    /// Applies the filters from a link's query, such as `status=failed&days=7`, and resets all
    /// other filters.
    void set(const QString &query);

Q_SIGNALS:
    /// The user has changed a filter.
    void changed();

private:
    void setDays(int days);

    QComboBox *m_whose;
    QComboBox *m_status;
    QComboBox *m_type;
    /// Only show requests from this many recent days. 0 shows all.
    int m_days = 0;
    /// A button that shows the days filter, and removes it when clicked.
    QPushButton *m_period;
};

} // namespace sb::console
