// Orders the rows of a Record by name.
#pragma once

#include "console/pages/record.h"

#include <algorithm>

namespace sb::console {

/// Wraps `list` so that it sorts the rows if they all arrive in one page. A longer list keeps the
/// server's order, because its rows would jump around with each new page.
template <typename T>
decltype(Record<T>::list) sortedByName(const decltype(Record<T>::list) &list,
                                       const std::function<QString(const T &)> &nameOfRow)
{
    return [list, nameOfRow](const client::PageRequest &page, QObject *context,
                             const client::ResponseCallback<client::Page<T>> &done) {
        const bool isFirst = page.cursor.isEmpty();
        list(page, context,
             [isFirst, nameOfRow, done](client::ApiResult<client::Page<T>> response) {
                 if (response && isFirst && response->nextCursor.isEmpty())
                     std::stable_sort(response->items.begin(), response->items.end(),
                                      [&](const T &left, const T &right) {
                                          return QString::localeAwareCompare(
                                                     nameOfRow(left).toCaseFolded(),
                                                     nameOfRow(right).toCaseFolded()) < 0;
                                      });
                 done(std::move(response));
             });
    };
}

} // namespace sb::console
