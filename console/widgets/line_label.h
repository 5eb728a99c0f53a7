// One-line text, by default a heading, that ends with an ellipsis when it is too long. With
// word wrap, it is a usual label.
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
