// A scroll area that is as tall as its content if possible. It's only a tab stop when there is
// something to scroll, and then the arrow keys scroll it.
#pragma once

#include <QScrollArea>

namespace sb::console {

class ReadingArea : public QScrollArea
{
    Q_OBJECT

public:
    /// `name` is the accessible name. Takes ownership of `content`.
    ReadingArea(const QString &name, QWidget *content, QWidget *parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] int heightNeeded() const;
};

} // namespace sb::console
