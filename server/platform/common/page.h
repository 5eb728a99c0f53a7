// Keyset pagination: a page starts after a given (time, id) in the order of the list.
#pragma once

#include "shared/core/timestamp.h"

#include <optional>
#include <vector>

#include <QString>
#include <QUuid>

namespace sb::domain {

struct PageCursor
{
    core::Timestamp time = {};
    QUuid id = {};

    bool operator==(const PageCursor &) const = default;
};

struct PageRequest
{
    /// 1 to 1,000.
    int limit = 100;
    std::optional<PageCursor> after = {};
    /// False if this API call has already loaded an earlier batch of the list.
    bool isFirstBatch = true;
};

template <typename T> struct Page
{
    std::vector<T> items = {};
    /// Position of the last row. Empty on the last page.
    std::optional<PageCursor> next = {};
};

/// Returns opaque text for clients: 8 bytes of microseconds (big-endian) and the 16 bytes of the
/// id, in base64url without padding.
QString encodeCursor(const PageCursor &cursor);
/// Returns nullopt when the text is malformed.
std::optional<PageCursor> decodeCursor(QStringView text);

} // namespace sb::domain
