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

/// A check box. It is there if it has `toggle`.
struct Tick
{
    bool isSet = false;
    Callback toggle = {};

    /// A line stays the same when it is ticked.
    bool operator==(const Tick &other) const { return toggle == other.toggle; }
};

/// From left to right, a line has `tick`, `badge`, `lead`, `title` above `note`, `chip`, `text`,
/// `cells`, `aside`, `status` and `actions`. Or it has only `caption` above `text`.
struct CardLine
{
    /// Screen readers tell it before the text.
    QString name = {};
    Tick tick = {};
    Badge badge = {};
    /// The first column, which has one width in all lines.
    QString lead = {};
    /// Default: Mono in an item, otherwise Muted.
    std::optional<TextRole> leadRole = {};
    Sentence title = {};
    /// Grey, below `title`.
    Sentence note = {};
    Chip chip = {};
    /// Grey, unless it follows the `lead` of a line that is no item.
    Sentence text = {};
    /// Columns of equal width, which make the card a grid.
    std::vector<Cell> cells = {};
    /// Cells continue below after so many. With 0, all stand side by side, with hairlines between.
    int columns = 0;
    /// Small, at the right.
    QString aside = {};
    Chip status = {};
    std::vector<Action> actions = {};
    /// Says whose words `text` has. Web addresses in such a text are links.
    QString caption = {};

    bool operator==(const CardLine &) const = default;
};

/// Returns all texts of the line but its aside and its actions, for screen readers.
[[nodiscard]] QString spokenText(const CardLine &line);

class CardLineView final : public QFrame
{
public:
    CardLineView(const CardLine &line, bool isItem, QWidget *parent);

    [[nodiscard]] const CardLine &line() const { return m_line; }

    /// Takes the callbacks and the tick of a line that is equal.
    void renew(const CardLine &line);

    /// Null without a first column.
    [[nodiscard]] TextBlock *lead() const { return m_lead; }

private:
    /// `sentence` finds the text of the block in `m_line`.
    TextBlock *addBlock(const QString &name, TextRole role,
                        const std::function<Sentence()> &sentence);
    void addStart(QBoxLayout &layout, bool isItem);
    void addTexts(QBoxLayout &layout, bool isItem);
    void addCells(QBoxLayout &layout);
    void addEnd(QBoxLayout &layout);

    CardLine m_line;
    TextBlock *m_lead = nullptr;
    /// Each shows a part of `m_line` again.
    std::vector<std::function<void()>> m_renewals;
};

} // namespace sb::console
