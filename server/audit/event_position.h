// Position of a row in the audit trail: by transaction, then by row number. Readers that follow
// this order skip no row, even when transactions commit out of order.
#pragma once

#include <compare>
#include <optional>

#include <QString>
#include <QStringView>

namespace sb::domain {

struct EventPosition
{
    quint64 xid = 0;
    qint64 seq = 0;

    auto operator<=>(const EventPosition &) const = default;
};

/// Returns opaque text for clients, e.g. `7512-1093`.
QString toText(EventPosition position);
/// Returns nullopt when the text is malformed.
std::optional<EventPosition> eventPositionFromText(QStringView text);

} // namespace sb::domain
