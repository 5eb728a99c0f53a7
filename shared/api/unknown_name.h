// The error message for an unknown enum name. It lists the valid names.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/core/wording.h"

namespace sb::api {

/// Returns `Unknown status “pendin”. Use pending, approved or rejected.`
template <NamedEnum Enum> QString unknownName(QStringView what, QStringView name)
{
    return core::unknownWord(what, name, allNames<Enum>());
}

} // namespace sb::api
