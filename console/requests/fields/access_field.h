// The field in which the requester of a read chooses how long they want access.
#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include <QComboBox>

namespace sb::console {

/// Returns the standard durations in seconds, plus `chosen`, which may be a custom one from sbctl.
/// 0 means a single reveal.
[[nodiscard]] std::set<qint64> accessLengths(qint64 chosen);

class AccessField : public QComboBox
{
    Q_OBJECT

public:
    explicit AccessField(QWidget *parent = nullptr);

    /// std::nullopt means a single reveal.
    void setSeconds(std::optional<std::int64_t> seconds);
    [[nodiscard]] std::optional<std::int64_t> seconds() const;
    /// Limits the offered durations. If the user had selected a longer one, it's restored when the
    /// limit is lifted.
    void setLimit(std::optional<std::int64_t> seconds);
    /// Removes the “Single reveal” choice, because a temporary database user needs a duration. The
    /// choice stays if the limit allows nothing else.
    void setDurationRequired(bool isRequired);

private:
    void fill();

    qint64 m_wanted = 0;
    std::optional<qint64> m_limit;
    bool m_isDurationRequired = false;
};

} // namespace sb::console
