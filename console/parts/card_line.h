// One line of a Card.
#pragma once

#include "console/parts/action.h"
#include "console/parts/chip.h"
#include "console/style/text_style.h"

#include <optional>
#include <vector>

#include <QBoxLayout>

namespace sb::console {

class TextBlock;

struct Cell
{
    /// Yes is a green check mark, and No a gray cross.
    enum class Check { None, Yes, No };

    Check check = Check::None;
    Sentence text = {};
    Chip chip = {};
    QString tip = {};

    bool operator==(const Cell &) const = default;
};

/// A check box, which is only shown if `toggle` is set.
struct Tick
{
    bool isSet = false;
    Callback toggle = {};

    /// Ignores `isSet`, so that ticking a line doesn't make it a different line.
    bool operator==(const Tick &other) const { return toggle == other.toggle; }
};

/// From left to right, a line has `tick`, `badge`, `lead`, `title` above `note`, `chip`, `text`,
/// `cells`, `aside`, `status` and `actions`. If `caption` is set, the line is a quote instead, and
/// only shows `caption` above `text`.
struct CardLine
{
    /// Screen readers announce this before the text.
    QString name = {};
    Tick tick = {};
    Badge badge = {};
    /// The first column, which has the same width in all lines.
    QString lead = {};
    /// The style of `lead`. Defaults to Mono for a card's items, and to Muted for its other lines.
    std::optional<TextRole> leadRole = {};
    Sentence title = {};
    /// Grey, below `title`.
    Sentence note = {};
    Chip chip = {};
    /// Shown in grey. The exception is a line that has a `lead` but isn't one of the card's items.
    Sentence text = {};
    /// Columns of equal width, which make the card a grid.
    std::vector<Cell> cells = {};
    /// The number of cells per row. With 0, all cells are in one row, separated by hairlines.
    int columns = 0;
    /// Small text on the right.
    QString aside = {};
    Chip status = {};
    std::vector<Action> actions = {};
    /// Names the author of `text`, which is then shown as a quote with clickable URLs.
    QString caption = {};

    bool operator==(const CardLine &) const = default;
};

/// Returns the line's texts for screen readers, except for its aside and actions.
[[nodiscard]] QString spokenText(const CardLine &line);

class CardLineView final : public QFrame
{
public:
    CardLineView(const CardLine &line, bool isItem, QWidget *parent);

    [[nodiscard]] const CardLine &line() const { return m_line; }

    /// Updates the callbacks and check state from a line that compares equal.
    void renew(const CardLine &line);

    /// Null if the line has no first column.
    [[nodiscard]] TextBlock *lead() const { return m_lead; }

private:
    /// Creates a text block. `sentence` returns its current text from `m_line`.
    TextBlock *addBlock(const QString &name, TextRole role,
                        const std::function<Sentence()> &sentence);
    void addStart(QBoxLayout &layout, bool isItem);
    void addTexts(QBoxLayout &layout, bool isItem);
    void addCells(QBoxLayout &layout);
    void addEnd(QBoxLayout &layout);

    CardLine m_line;
    TextBlock *m_lead = nullptr;
    /// Each function updates one widget from `m_line`.
    std::vector<std::function<void()>> m_renewals;
};

} // namespace sb::console
