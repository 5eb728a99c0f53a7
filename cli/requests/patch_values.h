// The new values of a patch, before they are sent.
#pragma once

#include "shared/client/request_api.h"
#include "shared/core/result.h"

#include <vector>

namespace sb::cli {

class PatchValues
{
public:
    /// Adds the value of a key. `value` may be the error of reading it. Returns InvalidValue for a
    /// key without a name or with two values.
    [[nodiscard]] core::Result<void> add(const QString &key, core::Result<core::SecretBytes> value);

    /// Adds a key whose value the agent makes. Returns InvalidValue like the other one.
    [[nodiscard]] core::Result<void> add(const QString &key, const api::GeneratedValue &value);

    /// Adds a key whose value somebody else enters. Returns InvalidValue like the other ones.
    [[nodiscard]] core::Result<void> ask(const QString &key, const api::ValueAsk &whom);

    /// Adds a key that keeps the value that it has in the corrected request.
    void keep(const QString &key) { m_all.push_back({.keyName = key, .isKept = true}); }

    /// Adds a key that is removed from the secret. Returns InvalidValue like `add`.
    [[nodiscard]] core::Result<void> remove(const QString &key);

    /// Returns the same keys and those of `further`, with a placeholder for each value.
    [[nodiscard]] PatchValues outline(const QStringList &further) const;

    [[nodiscard]] bool has(const QString &key) const;
    [[nodiscard]] QStringList keys() const;

    [[nodiscard]] const std::vector<client::PatchValue> &all() const { return m_all; }

private:
    [[nodiscard]] core::Result<void> checkKey(const QString &key) const;

    std::vector<client::PatchValue> m_all;
};

} // namespace sb::cli
