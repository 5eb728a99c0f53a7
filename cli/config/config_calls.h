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

    /// Returns the ID of the step's object, which is a placeholder if the script creates it.
    [[nodiscard]] QString idOf(const ConfigStep &step) const
    {
        return m_state.idOf(step.object, step.name);
    }

    /// Returns whether another step could exceed the server's limit of 4 MiB.
    [[nodiscard]] bool isFull() const { return m_bytes > 3 * 1024 * 1024; }

private:
    void addCall(std::size_t index, const StepCall &call, QJsonObject members = {});

    ConfigState m_state;
    QJsonArray m_calls;
    std::vector<std::size_t> m_steps;
    qsizetype m_bytes = 0;
};

} // namespace sb::cli
