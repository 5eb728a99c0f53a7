// A field for a date, which may be years ahead. Its value is the start of that day in the user's
// time zone.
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
    /// Returns std::nullopt if the field is empty or invalid.
    [[nodiscard]] std::optional<core::Timestamp> date() const;
    /// Returns an error message if the text isn't a valid date. An empty field is valid.
    [[nodiscard]] QString problem() const;

private:
    /// The timestamp passed to `setDate`. `date` returns it, including its time of day, as long as
    /// the field shows the same day.
    std::optional<core::Timestamp> m_given;
};

} // namespace sb::console
