// Figures of the dashboard as a table, with one column for each figure. It is as high as its rows,
// so only the page scrolls.
#pragma once

#include "console/dashboard/dashboard_stats.h"

#include <QTableWidget>

namespace sb::console {

class FigureTable final : public QTableWidget
{
    Q_OBJECT

public:
    explicit FigureTable(QWidget *parent = nullptr);

    /// Shows figures whose counts have the same names. Days are shown newest first.
    void show(const std::vector<DashboardFigure> &figures);

    [[nodiscard]] QSize sizeHint() const override;

    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void changeEvent(QEvent *event) override;

private:
    void addRow(const QString &name, const QStringList &numbers);
    void fitColumns();
};

} // namespace sb::console
