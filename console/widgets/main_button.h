// Button for the main action of a page, with the key Ctrl+N. A page has one blue button: this one,
// unless the details offer a next step with a blue button of their own.
#pragma once

#include <QPushButton>

namespace sb::console {

class MainButton final : public QPushButton
{
    Q_OBJECT

public:
    /// `what` is the tool tip.
    MainButton(const QString &text, const QString &what, QWidget &page);

protected:
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void followOthers();

    QWidget &m_page;
};

} // namespace sb::console
