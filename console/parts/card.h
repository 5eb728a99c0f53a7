// Lines on a white background, separated by hairlines.
#pragma once

#include "console/parts/card_line.h"

#include <vector>

#include <QPushButton>
#include <QVBoxLayout>

namespace sb::console {

class Card final : public QFrame
{
    Q_OBJECT

public:
    static constexpr std::size_t itemsAtFirst = 8;

    explicit Card(QWidget *parent = nullptr);

    /// Shows the first 8 `items`, a button that reveals the remaining items, and then the lines in
    /// `rest`. Lines in `rest` that have neither text nor cells are omitted. An empty card is
    /// hidden.
    void setLines(const std::vector<CardLine> &items, std::vector<CardLine> rest);
    /// Expands the card to show all items, or collapses it to the first few.
    void setUnfolded(bool isUnfolded);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showLines();
    /// Gives the first column the same width in all lines.
    void alignLeads();

    QVBoxLayout *m_column;
    QFrame *m_more;
    QPushButton *m_showAll;
    std::vector<CardLine> m_items;
    std::vector<CardLine> m_rest;
    std::vector<CardLineView *> m_shown;
    bool m_isUnfolded = false;
};

} // namespace sb::console
