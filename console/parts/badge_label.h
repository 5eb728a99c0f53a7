// A badge as a widget.
#pragma once

#include "console/parts/chip.h"

#include <QPainter>

namespace sb::console {

class BadgeLabel final : public QWidget
{
public:
    BadgeLabel(const Badge &badge, int side, QWidget *parent) : QWidget(parent), m_badge(badge)
    {
        setFixedSize(side, side);
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        drawBadge(painter, rect(), m_badge);
    }

private:
    Badge m_badge;
};

} // namespace sb::console
