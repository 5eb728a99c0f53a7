// Plain text with ranges that are emphasized or are links. It's never parsed as markup, so
// user-supplied names need no escaping.
#pragma once

#include <functional>
#include <vector>

#include <QString>

namespace sb::console {

/// Alarm is red, Caution is amber, and Key is Mono in bold. List rows support neither of the last
/// two.
enum class Emphasis { None, Bold, Muted, Alarm, Caution, Link, Mono, Key };

/// What a link or button does. Two callbacks compare equal if both are set or both are empty. That
/// way, content that differs only in its callbacks counts as unchanged, and its widgets are reused
/// with the new functions.
struct Callback : std::function<void()>
{
    using std::function<void()>::function;

    Callback(std::function<void()> run) : std::function<void()>(std::move(run)) {}

    bool operator==(const Callback &other) const { return !*this == !other; }
};

struct Sentence
{
    struct Mark
    {
        qsizetype from = 0;
        qsizetype size = 0;
        Emphasis emphasis = Emphasis::None;
        /// Makes the range a link.
        Callback open = {};

        bool operator==(const Mark &) const = default;
    };

    Sentence() = default;

    Sentence(QString plain) : text(std::move(plain)) {}

    Sentence &add(const QString &part, Emphasis emphasis = Emphasis::None);
    /// Appends another sentence with its marks.
    Sentence &append(const Sentence &other);
    /// Appends a link, or plain text if `open` is empty. Use `Page::linkTo` to link to another
    /// page.
    Sentence &addLink(const QString &part, const Callback &open,
                      Emphasis emphasis = Emphasis::None);
    /// Appends `part`, separated from any earlier text by a dot. An empty part is skipped.
    Sentence &addItem(const QString &part, Emphasis emphasis = Emphasis::None);

    bool operator==(const Sentence &) const = default;

    QString text;
    std::vector<Mark> marks;
};

/// Returns the text with its first sentence in bold. A text with only one sentence stays plain.
[[nodiscard]] Sentence withBoldStart(const QString &text);
/// Applies `oneLine` to the text, and keeps the marks aligned with their words.
[[nodiscard]] Sentence inOneLine(Sentence sentence);

} // namespace sb::console
