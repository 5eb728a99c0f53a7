// Lines on a white ground, with a hairline between them.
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

    /// Shows the first 8 items and a button for the others, and then `rest`. Lines of `rest`
    /// without a text or cells are left out. Without any line, the card hides.
    void setLines(const std::vector<CardLine> &items, std::vector<CardLine> rest);
    /// Shows all items, or again only the first ones.
    void setUnfolded(bool isUnfolded);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showLines();
    /// Gives the first column of all lines one width.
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
