// Human-readable descriptions of an order. They are built from the order alone, never from anything
// that the server says.
#pragma once

#include "shared/lock/order.h"

namespace sb::lock {

/// Describes the order in lines of plain text. The first looks like `Change PASSWORD in vault eu
/// kv/prod/db for carl@example.org, valid until Mon 2027-01-11 09:00.` Times are local. The lines
/// of the justification come last.
[[nodiscard]] QStringList linesOf(const Order &order);

/// Returns the sentence to show next to the prompt or button, below everything that the requester
/// wrote: `Change PASSWORD in vault eu kv/prod/db for carl@example.org.` Names are escaped to
/// ASCII, and the sentence fits on a screen no matter what the order contains.
[[nodiscard]] QString summaryOf(const Order &order);
/// Like `summaryOf`, but for the order that an undo refers to.
[[nodiscard]] QString summaryOfUndone(const Order &undone);

/// Like placeText(), but for a confirmation prompt. Non-ASCII letters become escapes such as
/// `\u043e`, so that the name can't be made to look like another. A very long name is shortened in
/// the middle.
[[nodiscard]] QString exactPlaceText(const api::Location &secret);

} // namespace sb::lock
