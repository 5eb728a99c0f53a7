// Words of enums that never leave the server; see shared/api/words.h.
#pragma once

#include "shared/api/words.h"

namespace sb::domain {

using api::fromWord;
using api::toWord;
using api::wordOf;
using api::WordTable;

} // namespace sb::domain
