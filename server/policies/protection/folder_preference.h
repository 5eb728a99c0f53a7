// Lets a call that edits a rule leave protected folders unchanged, as `sbctl apply` needs.
#pragma once

#include "server/platform/rest/prefer_header.h"
#include "server/policies/protection/protection_following.h"

namespace sb::handlers {

[[nodiscard]] inline services::ProtectedFolders protectedFoldersOf(const http::Request &request)
{
    return preferenceOf(request, "keep-protections") ? services::ProtectedFolders::Keep
                                                     : services::ProtectedFolders::Follow;
}

} // namespace sb::handlers
