// A word on a coloured ground, and initials, a number or an icon in a circle.
#pragma once

#include "console/style/colours.h"

#include <optional>

#include <QLabel>

class QPainter;

namespace sb::console {

struct Chip
{
    QString text = {};
    /// A Warning or Bad chip also has a triangle.
    Tone tone = Tone::Neutral;

    bool operator==(const Chip &) const = default;
};

/// What stands before a row or a line: initials, a number or an icon.
struct Badge
{
    /// The circle has the initials of this name.
    QString person = {};
    /// The circle has this short text, such as a position.
    QString number = {};
    /// Icon name for console/style/icon.h.
    QString icon = {};
    /// Puts the icon into a circle of that colour.
    std::optional<Tone> tone = {};

    [[nodiscard]] bool isRound() const { return !person.isEmpty() || !number.isEmpty() || tone; }

    [[nodiscard]] bool isEmpty() const { return !isRound() && icon.isEmpty(); }

    bool operator==(const Badge &) const = default;
};

[[nodiscard]] QSize sizeOfChip(const Chip &chip);
/// `ground` is the colour behind the chip. A chip of the same colour gets that of a card.
void drawChip(QPainter &painter, const QRect &place, const Chip &chip, const QColor &ground = {});
void drawInitials(QPainter &painter, const QRect &place, const QString &name);
void drawBadge(QPainter &painter, const QRect &place, const Badge &badge,
               const QColor &ground = {});

class ChipLabel final : public QLabel
{
    Q_OBJECT

public:
    explicit ChipLabel(QWidget *parent = nullptr);

    /// A chip without a text hides the label.
    void setChip(const Chip &chip);

    [[nodiscard]] QSize sizeHint() const override { return sizeOfChip(m_chip); }

    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Chip m_chip;
};

} // namespace sb::console
