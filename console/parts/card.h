// Lines on a white ground, with a hairline between them.
#pragma once

#include "console/parts/chip.h"
#include "console/style/sentence.h"

#include <vector>

#include <QPushButton>
#include <QVBoxLayout>

namespace sb::console {

/// A line has `lead`, `chip`, `text` and `aside` side by side, or `caption` above `text`.
struct CardLine
{
    /// Screen readers tell it before the text.
    QString name = {};
    /// The first column. In an item it is a name in a monospaced font, otherwise a grey label.
    QString lead = {};
    Chip chip = {};
    Sentence text = {};
    /// Small, at the right.
    QString aside = {};
    /// Says whose words `text` has. Web addresses in such a text are links.
    QString caption = {};

    bool operator==(const CardLine &) const = default;
};

class Card final : public QFrame
{
    Q_OBJECT

public:
    explicit Card(QWidget *parent = nullptr);

    /// Shows the first 8 items and a button for the others, and then `rest`. Lines of `rest`
    /// without a text are left out. Without any line, the card hides.
    void show(const std::vector<CardLine> &items, std::vector<CardLine> rest);
    /// Shows all items, or again only the first ones.
    void setUnfolded(bool isUnfolded);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showLines();
    [[nodiscard]] QWidget *makeLine(const CardLine &line, bool isItem);
    /// Gives the first column of all lines one width.
    void alignLeads();

    QVBoxLayout *m_column;
    QFrame *m_more;
    QPushButton *m_showAll;
    std::vector<CardLine> m_items;
    std::vector<CardLine> m_rest;
    /// The widgets of the shown lines.
    std::vector<std::pair<CardLine, QWidget *>> m_shown;
    bool m_isUnfolded = false;
};

} // namespace sb::console
