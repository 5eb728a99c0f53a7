// The API calls that carry out a step.
#pragma once

#include "cli/config/config_state.h"

namespace sb::cli {

struct StepCall
{
    QByteArray method = {};
    QString path = {};
    QJsonObject body = {};
};

[[nodiscard]] ObjectRoutes routesOf(StepObject object);

[[nodiscard]] StepCall creationOf(const ConfigState &state, const ConfigStep &step);
/// Returns the call that adds what the creation cannot set: the locations of an environment.
[[nodiscard]] std::optional<StepCall> completionOf(const ConfigState &state,
                                                   const ConfigStep &step);
/// Returns the call that updates or deletes the object. `state` must know its id.
[[nodiscard]] StepCall changeOf(const ConfigState &state, const ConfigStep &step);

} // namespace sb::cli
