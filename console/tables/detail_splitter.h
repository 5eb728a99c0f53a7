// Splitter with a list above the details of its selected row. Both get the height that they need if
// possible. Otherwise the details get up to half, and the list keeps some rows on a small screen. A
// position that the user has set stays.
#pragma once

#include "console/tables/table_panel.h"

#include <QSplitter>
#include <QTimer>

namespace sb::console {

class DetailSplitter : public QSplitter
{
    Q_OBJECT

public:
    explicit DetailSplitter(QWidget *parent = nullptr);

    /// Called once, before `setDetail`.
    void setList(TablePanel &list);
    /// Adds the details below the list. `state` is a stored position, or empty.
    void setDetail(QWidget &detail, const QByteArray &state);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void measure();
    void fit();

    TablePanel *m_list = nullptr;
    QWidget *m_detail = nullptr;
    bool m_isSetByUser = false;
    /// Number of rows for which the list has room.
    int m_rows = 0;
    /// Largest height that the content has needed, so that the list does not move with every row.
    int m_needed = 0;
    /// Width for which m_needed holds. Texts wrap at another width.
    int m_width = 0;
    /// Runs after the layout of the details, which know their height only then.
    QTimer m_measuring;
};

} // namespace sb::console
