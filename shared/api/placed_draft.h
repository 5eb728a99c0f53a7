// The body of a preview.
#pragma once

#include "shared/api/secret_details.h"

namespace sb::api {

/// A draft along with the project and environment that the request would name. These select the
/// workflow for a secret that doesn't belong to any environment.
struct PlacedDraft : RequestDraft
{
    std::optional<QUuid> projectId = {};
    std::optional<QString> environment = {};

    bool operator==(const PlacedDraft &) const = default;

    static constexpr auto fields()
    {
        return RequestDraft::fields().with(
            field("project_id", &PlacedDraft::projectId).creatable(),
            field("environment", &PlacedDraft::environment).creatable());
    }
};

} // namespace sb::api
