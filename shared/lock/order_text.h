// An order in words. They come from the order alone, never from the server.
#pragma once

#include "shared/lock/order.h"

namespace sb::lock {

/// Returns lines of plain text. The first is like `Change PASSWORD in vault eu kv/prod/db for
/// carl@example.org, valid until Mon 2027-01-11 09:00.` Times are local. Those of `why` come last.
[[nodiscard]] QStringList linesOf(const Order &order);

/// Returns the sentence that stands at the question or button, after everything that the requester
/// has written: `Change PASSWORD in vault eu kv/prod/db for carl@example.org.` It has only ASCII in
/// its names, and fits on a screen whatever the order has.
[[nodiscard]] QString summaryOf(const Order &order);
/// The same for the order that an undo names.
[[nodiscard]] QString summaryOfUndone(const Order &undone);

/// Like placeText(), for a question. A letter outside ASCII becomes an escape such as `\u043e`, so
/// that the name cannot look like another. A very long name loses its middle.
[[nodiscard]] QString exactPlaceText(const api::Location &secret);

} // namespace sb::lock
