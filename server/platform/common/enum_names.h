// Names for enums that never leave the server; see shared/api/enum_names.h.
#pragma once

#include "shared/api/enum_names.h"

namespace sb::domain {

using api::EnumNames;
using api::fromName;
using api::toName;

} // namespace sb::domain
