// The detail pane for one object: a scrolling headline, notes and sections, above a fixed footer.
#pragma once

#include "console/parts/headline.h"
#include "console/widgets/reading_area.h"

#include <QPushButton>

namespace sb::console {

class Detail : public QWidget
{
    Q_OBJECT

public:
    /// Wide enough for the buttons. The links can move to a row above them.
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    static constexpr int sideOfDetail = 28;

    /// `name` says what the object is, e.g. `Request`.
    Detail(const QString &name, QWidget *parent);

    [[nodiscard]] Headline &headline() { return *m_headline; }

    /// Layout for notes and sections, below the headline.
    [[nodiscard]] QVBoxLayout &sections() { return *m_sections; }

    void scrollToTop();

    /// These add a button to the footer: links on the left, and other buttons on the right. `name`
    /// is the object name, and `what` the tooltip.
    QPushButton *addLink(const QString &name, const QString &text, const QString &what);
    QPushButton *addButton(const QString &name, const QString &text, const QString &what);
    /// Moves `button` to the end of its group, which is either the links or the buttons.
    void moveToEnd(QPushButton &button);

    [[nodiscard]] int widthOfButtons() const { return m_buttons->sizeHint().width(); }

    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    Headline *m_headline;
    QVBoxLayout *m_sections;
    ReadingArea *m_area = nullptr;
    QFrame *m_footer;
    QBoxLayout *m_bar;
    QHBoxLayout *m_links;
    QHBoxLayout *m_buttons;
};

} // namespace sb::console
