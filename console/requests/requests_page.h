// All requests that the user may see, and a button to create one.
#pragma once

#include "console/requests/request_list_page.h"

#include <QComboBox>

namespace sb::console {

class RequestsPage final : public RequestListPage
{
    Q_OBJECT

public:
    static PageInfo pageInfo();

    explicit RequestsPage(const PageContext &context, QWidget *parent = nullptr);

    void submit();
    /// Shows the request with that id, or filters the list: `status=failed&days=7`.
    void open(const QString &argument) override;

protected:
    [[nodiscard]] client::RequestFilter filter() const override;
    void showAll() override;
    void offerEmergencies(bool areThere) override;

private:
    void setDays(int days);

    QComboBox *m_status;
    QComboBox *m_type;
    QComboBox *m_whose;
    /// Only requests of that many last days. 0 shows all.
    int m_days = 0;
    /// Names the filter for days, and removes it.
    QPushButton *m_period;
    /// For those on call who have no inbox.
    QPushButton *m_emergencies;
};

} // namespace sb::console
