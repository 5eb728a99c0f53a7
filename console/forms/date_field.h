// Field for a day, which may be years ahead. It stands for the start of that day by the user's
// clock.
#pragma once

#include "shared/core/timestamp.h"

#include <optional>

#include <QLineEdit>

namespace sb::console {

class DateField final : public QLineEdit
{
public:
    explicit DateField(QWidget *parent);

    void setDate(const std::optional<core::Timestamp> &time);
    /// Returns none if the field is empty or has a problem.
    [[nodiscard]] std::optional<core::Timestamp> date() const;
    /// Returns what is wrong with the text. An empty field has no problem.
    [[nodiscard]] QString problem() const;

private:
    /// Keeps its time of day as long as the field shows its day.
    std::optional<core::Timestamp> m_given;
};

} // namespace sb::console
