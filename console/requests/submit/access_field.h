// Choice of the time for which the requester of a read wants access.
#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include <QComboBox>

namespace sb::console {

/// Returns the usual durations in seconds and `chosen`, which sbctl may have set. 0 is one reveal.
[[nodiscard]] std::set<qint64> accessLengths(qint64 chosen);

class AccessField : public QComboBox
{
    Q_OBJECT

public:
    explicit AccessField(QWidget *parent = nullptr);

    /// None means one reveal.
    void setSeconds(std::optional<std::int64_t> seconds);
    [[nodiscard]] std::optional<std::int64_t> seconds() const;
    /// Offers no longer access than that. A longer choice returns when the limit is gone.
    void setLimit(std::optional<std::int64_t> seconds);
    /// Offers only durations, as a temporary database user needs, unless the limit allows none.
    void setDurationRequired(bool isRequired);

private:
    void fill();

    qint64 m_wanted = 0;
    std::optional<qint64> m_limit;
    bool m_isDurationRequired = false;
};

} // namespace sb::console
