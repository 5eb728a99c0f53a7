// Finds common mistakes in a secret value. The server, sbctl and the console all run these checks.
// docs/reference/value-checks.md lists them.
#pragma once

#include "shared/api/value_findings.h"
#include "shared/core/secret_bytes.h"
#include "shared/core/timestamp.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace sb::checks {

/// Never change these numbers, because the server stores them.
enum class Trait {
    Empty = 0,
    Utf16 = 1,
    Binary = 2,
    TrailingLineBreak = 3,
    LeadingLineBreak = 4,
    OuterSpace = 5,
    InvisibleCharacters = 6,
    Quotes = 7,
    ByteOrderMark = 8,
    WindowsLineEndings = 9,
    Placeholder = 10,
    MalformedJson = 11,
    PemWithoutLineBreaks = 12,
    PemWithEscapedLineBreaks = 13,
    Certificate = 14,
    PemCutOff = 15,
    PemUnreadable = 16,
    PemPartlyChecked = 17,
    /// The result's `notAfter` comes from a CA in the chain.
    CaExpiresFirst = 18,
    KeyMismatch = 19,
    /// Unlike all other traits, this depends on the change's other values.
    KeyMismatchInChange = 20,
};

/// Everything that the checks learn about a value. It doesn't depend on the current time, so it can
/// be stored and evaluated later.
struct CheckResult
{
    /// One bit for each Trait.
    std::uint32_t traits = 0;
    /// With Trait::Certificate: its validity period.
    core::Timestamp notBefore = {};
    core::Timestamp notAfter = {};

    bool operator==(const CheckResult &) const = default;

    [[nodiscard]] bool has(Trait trait) const { return (traits & bitOf(trait)) != 0; }

    void set(Trait trait, bool isPresent = true) { traits |= isPresent ? bitOf(trait) : 0; }

private:
    static std::uint32_t bitOf(Trait trait) { return 1U << static_cast<unsigned>(trait); }
};

/// Runs every check, in time linear in the value's size.
[[nodiscard]] CheckResult inspect(const core::SecretBytes &value);

/// Describes a result, problems first. A certificate's dates are compared with `now`.
[[nodiscard]] std::vector<api::ValueFinding>
findingsOf(const QString &keyName, const CheckResult &result, core::Timestamp now);

/// Runs every check and describes the result. Findings never quote the value.
[[nodiscard]] std::vector<api::ValueFinding>
checkValue(const QString &keyName, const core::SecretBytes &value, core::Timestamp now);

/// Encodes a result for storage. Every result has the same size, so that the length of its
/// ciphertext reveals nothing.
[[nodiscard]] core::SecretBytes toBytes(const CheckResult &result);
/// Returns nullopt if `bytes` has the wrong size.
[[nodiscard]] std::optional<CheckResult> resultFrom(const core::SecretBytes &bytes);

} // namespace sb::checks
