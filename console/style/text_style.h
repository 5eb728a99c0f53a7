// Font sizes and spacing.
#pragma once

#include <QLabel>
#include <QString>

namespace sb::console {

namespace spacing {

inline constexpr int half = 4;
inline constexpr int one = 8;
inline constexpr int two = 16;
inline constexpr int three = 24;
inline constexpr int four = 32;

} // namespace spacing

enum class TextRole {
    /// 20 pixels (relative to a 13-pixel body), for an object's title.
    Title,
    /// 16 pixels, for the title of a page or a dialog.
    Heading,
    /// 15 pixels, for text that a person wrote.
    Quote,
    Body,
    /// Body size in bold.
    Strong,
    /// Body size in a quieter colour.
    Muted,
    /// 12 pixels in a quieter colour.
    Small,
    /// Like Small, but bold, for a group's title.
    Section,
    Chip,
    /// Monospaced.
    Mono,
};

/// Size of the body text in pixels, unless the system's font is larger.
inline constexpr int bodyPixels = 13;

/// Scales a length in proportion to the system font.
[[nodiscard]] int scaled(int pixels);
[[nodiscard]] QFont fontOf(TextRole role);
/// Creates a label that never interprets its text as markup, because the text may come from other
/// users.
[[nodiscard]] QLabel *makeLabel(TextRole role, const QString &text = {}, QWidget *parent = nullptr);
void applyRole(QLabel &label, TextRole role);
/// Applies the style sheet again after a property used by its selectors has changed.
void restyle(QWidget &widget);

/// Applies a style sheet variant to a button or field: `primary`, `danger`, `link`, `quiet` or
/// `bad`. An empty string restores the default.
void setTone(QWidget &widget, const QString &tone);

/// Returns the number with the matching word form: `1 job`, `3 jobs`.
[[nodiscard]] QString counted(int number, const QString &one, const QString &many);

/// True if the character at `at` is invisible and no language needs it there. Such characters make
/// different names look the same. Line breaks and tabs don't count as hidden.
[[nodiscard]] bool isHidden(const QString &text, qsizetype at);
/// Returns the text with U+FFFD in place of each hidden character. The length stays the same.
[[nodiscard]] QString unhidden(const QString &text);
/// Makes untrusted text safe for one line. Hidden characters become visible and line breaks become
/// spaces. Right-to-left text cannot reorder the text around it.
[[nodiscard]] QString oneLine(const QString &text);

} // namespace sb::console
