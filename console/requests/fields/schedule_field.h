// Field for the earliest time at which a change may be written. It shows how it interpreted the
// text.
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

    /// Returns the displayed time, or std::nullopt if the field is empty. It's only parsed on
    /// edits, so `22:00` doesn't roll over to tomorrow while the form is open.
    [[nodiscard]] const core::Result<std::optional<core::Timestamp>> &time() const
    {
        return m_time;
    }

    /// Returns a short summary for the header of a collapsed section, e.g. `right after approval`.
    [[nodiscard]] QString summary() const;

private:
    void read();

    QLineEdit *m_input;
    QLabel *m_meaning;
    core::Result<std::optional<core::Timestamp>> m_time;
};

} // namespace sb::console
