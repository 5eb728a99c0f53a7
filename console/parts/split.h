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
    /// `detail` hides itself while it has no object. `notices` is placed below the list, where it
    /// can't shift any buttons.
    Split(QWidget &list, QWidget &detail, QWidget &notices, QWidget *parent);

    [[nodiscard]] bool showsList() const { return !m_isNarrow || !m_isAtDetail; }

    [[nodiscard]] bool showsDetail() const { return !m_isNarrow || m_isAtDetail; }

    /// In a narrow window, replaces the list with the detail pane and moves the focus there.
    void openDetail();

    /// The list's width. Long allows up to 451 pixels, and Short 400. Wide gives the list all the
    /// space except for the detail pane, which gets at least 419 pixels.
    enum class ListWidth { Long, Short, Wide };

    void setListWidth(ListWidth width) { m_listWidth = width; }

    /// Only needs room for either the list or the detail pane.
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Emitted when the user returns to the list, which should then get the focus.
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
