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
/// Returns the follow-up calls for what can't be set at creation: an environment's targets and
/// watch.
[[nodiscard]] std::vector<StepCall> completionsOf(const ConfigState &state, const ConfigStep &step);
/// Returns the call that updates or deletes the object. `state` must know its id.
[[nodiscard]] StepCall changeOf(const ConfigState &state, const ConfigStep &step);

/// Combines the calls of several steps into one request body. Objects that don't exist yet get
/// placeholder IDs.
class StepScript
{
public:
    explicit StepScript(ConfigState state) : m_state(std::move(state)) {}

    /// Adds a step's calls. If `entityTag` is set, the step fails unless it matches the object's
    /// current ETag.
    void add(std::size_t index, const ConfigStep &step, const QByteArray &entityTag = {});

    /// Returns the request body, which consists of `members` plus the calls.
    [[nodiscard]] QByteArray body(QJsonObject members = {}) const;

    /// For each call, the index of the step that it belongs to.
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
