// A one-line label, styled as a heading by default, that is elided when it's too long. With word
// wrap, it behaves like an ordinary label.
#pragma once

#include <QLabel>

namespace sb::console {

class LineLabel final : public QLabel
{
    Q_OBJECT

public:
    explicit LineLabel(QWidget *parent = nullptr);

    /// Room for a few letters. The rest is cut.
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
};

} // namespace sb::console
