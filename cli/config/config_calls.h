// The API calls that carry out a step.
#pragma once

#include "cli/config/config_state.h"

#include <vector>

namespace sb::cli {

struct StepCall
{
    QByteArray method = {};
    QString path = {};
    QJsonObject body = {};
};

[[nodiscard]] ObjectRoutes routesOf(StepObject object);

[[nodiscard]] StepCall creationOf(const ConfigState &state, const ConfigStep &step);
/// Returns the calls that add what the creation cannot set: the locations and the watch of an
/// environment.
[[nodiscard]] std::vector<StepCall> completionsOf(const ConfigState &state, const ConfigStep &step);
/// Returns the call that updates or deletes the object. `state` must know its id.
[[nodiscard]] StepCall changeOf(const ConfigState &state, const ConfigStep &step);

} // namespace sb::cli
