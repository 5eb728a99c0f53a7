// The colours of the light and dark themes, and of each tone. Colour is never the only signal: a
// tone always comes with a word or an icon. Text and field borders meet the contrast requirements
// of WCAG 2.2 AA.
#pragma once

#include <QColor>
#include <QPalette>
#include <QString>

namespace sb::console {

struct Colours
{
    QColor window = {};
    QColor surface = {};
    QColor alternate = {};
    QColor hover = {};
    /// Separates areas.
    QColor border = {};
    /// Edge of a field or button.
    QColor borderStrong = {};
    QColor text = {};
    QColor muted = {};
    QColor disabled = {};
    QColor accent = {};
    QColor accentHover = {};
    QColor accentText = {};
    QColor selection = {};
    QColor good = {};
    QColor goodBack = {};
    QColor amber = {};
    QColor amberBack = {};
    QColor bad = {};
    QColor badBack = {};
    QColor info = {};
    QColor infoBack = {};
};

[[nodiscard]] const Colours &lightColours();
[[nodiscard]] const Colours &darkColours();

/// True when the palette's text is lighter than its background.
[[nodiscard]] bool isDark(const QPalette &palette);
/// Returns the colours that belong to one of this module's palettes.
[[nodiscard]] const Colours &coloursFor(const QPalette &palette);

/// Returns the palette that the application uses now.
[[nodiscard]] QPalette currentPalette();
[[nodiscard]] const Colours &currentColours();

/// Bad is red, for errors, the `danger` level and deletes. Warning and Production are amber.
enum class Tone { Neutral, Muted, Info, Good, Warning, Bad, Production };

[[nodiscard]] QColor toneColour(Tone tone, const QPalette &palette);
[[nodiscard]] QColor toneBackground(Tone tone, const QPalette &palette);
/// Ranks Bad above Warning, and both above the other tones.
[[nodiscard]] int severityOf(Tone tone);
/// Returns the name used in style sheets: `info`, `good`, …
[[nodiscard]] QString toneName(Tone tone);

} // namespace sb::console
