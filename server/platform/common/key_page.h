// Keyset pagination for lists sorted by something other than time, such as the name.
#pragma once

#include <optional>
#include <vector>

#include <QString>
#include <QStringList>

namespace sb::domain {

enum class KeyKind { Text, Integer, Uuid };

struct KeyPageRequest
{
    /// 1 to 1,000.
    int limit = 100;
    /// The sort keys of the last row on the previous page.
    std::optional<QStringList> after = {};
    /// False if this API call has already loaded an earlier batch of the list.
    bool isFirstBatch = true;
};

template <typename T> struct KeyPage
{
    std::vector<T> items = {};
    /// The sort keys of the last row. Empty on the last page.
    std::optional<QStringList> next = {};
};

/// Returns opaque text for clients: a JSON array in base64url without padding.
QString encodeSortKeys(const QStringList &keys);
/// Returns std::nullopt if the text is malformed or the keys don't match `kinds`.
std::optional<QStringList> decodeSortKeys(QStringView text, const std::vector<KeyKind> &kinds);

} // namespace sb::domain
