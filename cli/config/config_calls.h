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

/// The calls of several steps as the body of one request. Objects that do not exist yet have
/// made-up ids.
class StepScript
{
public:
    explicit StepScript(ConfigState state) : m_state(std::move(state)) {}

    /// With `entityTag`, the step fails if its object has another one.
    void add(std::size_t index, const ConfigStep &step, const QByteArray &entityTag = {});

    /// Adds the calls to `members`.
    [[nodiscard]] QByteArray body(QJsonObject members = {}) const;

    /// Index of the step of each call.
    [[nodiscard]] const std::vector<std::size_t> &steps() const { return m_steps; }

    [[nodiscard]] qsizetype bytes() const { return m_bytes; }

private:
    void addCall(std::size_t index, const StepCall &call, QJsonObject members = {});

    ConfigState m_state;
    QJsonArray m_calls;
    std::vector<std::size_t> m_steps;
    qsizetype m_bytes = 0;
};

} // namespace sb::cli
