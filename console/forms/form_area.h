// A scroll area for a form that may be taller than the screen. It matches the form's height where
// possible, and keeps the focused field visible.
#pragma once

#include <QBoxLayout>
#include <QScrollArea>

namespace sb::console {

class FormArea : public QScrollArea
{
    Q_OBJECT

public:
    explicit FormArea(QWidget *parent = nullptr);
    ~FormArea() override;

    /// Layout of the form.
    [[nodiscard]] QVBoxLayout &column() { return *m_column; }

    /// Returns the height at which the whole form is visible, for the given width.
    [[nodiscard]] int heightNeeded(int width) const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void follow(QWidget *focused);
    /// Shows the scroll bar only if the form does not fit without it.
    void offerScrollBar();
    /// Gives spare height to `column` if one of its items has a stretch factor. Otherwise, the
    /// space stays below the form.
    void shareFreeRoom();

    QVBoxLayout *m_whole;
    QVBoxLayout *m_column;
};

} // namespace sb::console
