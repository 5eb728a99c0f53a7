// A random value that the agent generates. Nobody else sees it.
#pragma once

#include <optional>

#include <QString>

namespace sb::api {

inline constexpr int minGeneratedLength = 8;
inline constexpr int maxGeneratedLength = 1024;

struct GeneratedValue
{
    int length = 32;
    /// The characters to choose from. If empty, letters and digits are used.
    QString alphabet = {};

    bool operator==(const GeneratedValue &) const = default;

    [[nodiscard]] QString alphabetOrDefault() const;
};

struct GeneratedFault
{
    /// `length` or `alphabet`.
    QString member = {};
    /// Such as `must have at least 10 characters`.
    QString rule = {};
};

/// Returns the first problem with the length or alphabet, if any. The limits keep people from
/// approving a weak password by mistake.
[[nodiscard]] std::optional<GeneratedFault> validateGenerated(int length, const QString &alphabet);

} // namespace sb::api
