// Large button for something that may need action: an icon, a number with its meaning, and a
// detail.
#pragma once

#include "console/dashboard/dashboard_stats.h"
#include "console/widgets/icon_label.h"

#include <QPushButton>

namespace sb::console {

class TaskCard final : public QPushButton
{
    Q_OBJECT

public:
    explicit TaskCard(QWidget *parent = nullptr);

    void show(const DashboardTask &task);

    [[nodiscard]] const DashboardTask &shown() const { return m_task; }

    [[nodiscard]] QSize sizeHint() const override;

    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

private:
    DashboardTask m_task;
    IconLabel *m_icon;
    QLabel *m_text;
    QLabel *m_detail;
};

} // namespace sb::console
