// The body of a preview.
#pragma once

#include "shared/api/secret_details.h"

namespace sb::api {

/// A draft with the project and the environment that its request would name. They choose the
/// workflow of a secret that no environment owns.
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
