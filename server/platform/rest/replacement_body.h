// Bodies that set one part of an object.
#pragma once

#include "shared/codec/json_reader.h"

namespace sb::handlers {

/// Returns a reader for a body that sets one part of an object, such as `/status`. The client may
/// send the whole object as GET returned it. Only that part is used.
[[nodiscard]] codec::ObjectReader partReader(const codec::JsonDocument &body);

} // namespace sb::handlers
