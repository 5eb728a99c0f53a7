// Field for the time before which nothing is written. It says how it has understood the text.
#pragma once

#include "shared/core/result.h"
#include "shared/core/timestamp.h"

#include <optional>

#include <QLabel>
#include <QLineEdit>

namespace sb::console {

class ScheduleField : public QWidget
{
    Q_OBJECT

public:
    explicit ScheduleField(QWidget *parent = nullptr);

    [[nodiscard]] QLineEdit &input() { return *m_input; }

    void setTime(const std::optional<core::Timestamp> &time);

    /// Returns the time that the field shows, or none if it is empty. So `22:00` does not become
    /// tomorrow's while the form is open.
    [[nodiscard]] const core::Result<std::optional<core::Timestamp>> &time() const
    {
        return m_time;
    }

    /// Returns e.g. `right after approval`, for a fold.
    [[nodiscard]] QString summary() const;

private:
    void read();

    QLineEdit *m_input;
    QLabel *m_meaning;
    core::Result<std::optional<core::Timestamp>> m_time;
};

} // namespace sb::console
