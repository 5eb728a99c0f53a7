// Suggestions for the fields that limit a role or a rule to certain secrets.
#pragma once

#include "console/forms/scope_editor.h"
#include "console/session/name_directory.h"

namespace sb::console {

/// Suggests the known projects and environments. Call it again after NameDirectory::changed.
void offerPlaces(ScopeEditor &editor, const NameDirectory &names);

} // namespace sb::console
