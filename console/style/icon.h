// The console's icons (resources/icons). They are drawn in the text colour, so one set works for
// both the light and dark themes.
#pragma once

#include "console/style/colours.h"

#include <optional>

#include <QIcon>
#include <QPixmap>
#include <QString>

namespace sb::console {

/// Returns the icon with that file name, e.g. `inbox`. Its colour is that of the tone. Without a
/// tone it follows the application's palette.
[[nodiscard]] QIcon icon(const QString &name, std::optional<Tone> tone = {});

/// `size` is in logical pixels, `ratio` is the screen's device pixel ratio.
[[nodiscard]] QPixmap iconPixmap(const QString &name, const QColor &colour, int size, qreal ratio);

} // namespace sb::console
