// An icon in a tone's colour, which follows theme changes.
#pragma once

#include "console/style/colours.h"

#include <QLabel>

namespace sb::console {

class IconLabel final : public QLabel
{
    Q_OBJECT

public:
    /// `size` is in logical pixels.
    explicit IconLabel(int size, QWidget *parent = nullptr);

    /// `name` is an icon name for console/style/icon.h. Empty shows nothing.
    void showIcon(const QString &name, Tone tone);

protected:
    void changeEvent(QEvent *event) override;

private:
    void paintIcon();

    int m_size;
    QString m_name;
    Tone m_tone = Tone::Neutral;
};

/// Returns the icon for a message of that tone, e.g. `warning`.
[[nodiscard]] QString messageIcon(Tone tone);

} // namespace sb::console
