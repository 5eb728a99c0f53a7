// Chips (a word on a coloured background) and badges (initials, a number or an icon in a circle).
#pragma once

#include "console/style/colours.h"

#include <optional>

#include <QLabel>

class QPainter;

namespace sb::console {

struct Chip
{
    QString text = {};
    /// A Warning or Bad chip also shows a warning triangle.
    Tone tone = Tone::Neutral;

    bool operator==(const Chip &) const = default;
};

/// The symbol at the start of a row or line: initials, a number or an icon.
struct Badge
{
    /// Shows this name's initials in the circle.
    QString person = {};
    /// Shows this short text, such as a position, in the circle.
    QString number = {};
    /// Icon name for console/style/icon.h.
    QString icon = {};
    /// If set, the icon is drawn in a circle of this tone.
    std::optional<Tone> tone = {};

    [[nodiscard]] bool isRound() const { return !person.isEmpty() || !number.isEmpty() || tone; }

    [[nodiscard]] bool isEmpty() const { return !isRound() && icon.isEmpty(); }

    bool operator==(const Badge &) const = default;
};

[[nodiscard]] QSize sizeOfChip(const Chip &chip);
/// `ground` is the background colour behind the chip. A chip that would blend into it uses the card
/// colour instead.
void drawChip(QPainter &painter, const QRect &place, const Chip &chip, const QColor &ground = {});
void drawInitials(QPainter &painter, const QRect &place, const QString &name);
void drawBadge(QPainter &painter, const QRect &place, const Badge &badge,
               const QColor &ground = {});

class ChipLabel final : public QLabel
{
    Q_OBJECT

public:
    explicit ChipLabel(QWidget *parent = nullptr);

    /// Shows `chip`, or hides the label if the chip has no text.
    void setChip(const Chip &chip);

    [[nodiscard]] QSize sizeHint() const override { return sizeOfChip(m_chip); }

    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Chip m_chip;
};

} // namespace sb::console
