// Buttons for the active column filters of a table. A click removes the filter.
#pragma once

#include "console/tables/table_filter_model.h"

#include <QHBoxLayout>
#include <QWidget>

namespace sb::console {

class FilterChips : public QWidget
{
    Q_OBJECT

public:
    /// `model` must outlive the widget.
    explicit FilterChips(TableFilterModel &model, QWidget *parent = nullptr);

private:
    void rebuild();

    TableFilterModel &m_model;
    QHBoxLayout *m_row;
};

} // namespace sb::console
