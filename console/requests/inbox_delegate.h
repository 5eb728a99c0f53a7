// Draws a row of the inbox in two lines. The reason gives way to the person and the secret.
#pragma once

#include "console/requests/inbox_model.h"
#include "console/tables/table_view.h"

#include <QStyledItemDelegate>

namespace sb::console {

class InboxDelegate final : public QStyledItemDelegate
{
public:
    /// Becomes the delegate of `view`, which shows `model` through its filter.
    InboxDelegate(const InboxModel &model, TableView &view);

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    /// Asks for no width, because a row takes that of the list.
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option,
                                 const QModelIndex &index) const override;

private:
    const InboxModel &m_model;
    TableView &m_view;
};

} // namespace sb::console
