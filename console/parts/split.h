// A list at the left, and the detail of its selected row at the right. A narrow window shows one of
// them at a time.
#pragma once

#include <QFrame>
#include <QGridLayout>
#include <QPushButton>

namespace sb::console {

class Split final : public QWidget
{
    Q_OBJECT

public:
    /// `detail` hides itself while it has no object. `notices` stands below the list, where it
    /// moves no button.
    Split(QWidget &list, QWidget &detail, QWidget &notices, QWidget *parent);

    [[nodiscard]] bool showsList() const { return !m_isNarrow || !m_isAtDetail; }

    [[nodiscard]] bool showsDetail() const { return !m_isNarrow || m_isAtDetail; }

    /// In a narrow window, the detail takes the place of the list, and gets the focus.
    void openDetail();

    /// The list has 451 pixels for long rows, 400 for short ones, or all but the detail's 419.
    enum class ListWidth { Long, Short, Wide };

    void setListWidth(ListWidth width) { m_listWidth = width; }

    /// Room for one of the two.
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// The list is back, and should get the focus.
    void returned();

protected:
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void closeDetail();
    void arrange();

    QWidget &m_list;
    QWidget &m_detail;
    QWidget &m_notices;
    QGridLayout *m_grid;
    QFrame *m_pane;
    QPushButton *m_back;
    ListWidth m_listWidth = ListWidth::Long;
    bool m_isNarrow = false;
    bool m_isAtDetail = false;
};

} // namespace sb::console
