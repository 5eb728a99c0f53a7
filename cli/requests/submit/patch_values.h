// The new values of a patch, before they are sent.
#pragma once

#include "shared/client/request_api.h"
#include "shared/core/result.h"

#include <vector>

namespace sb::cli {

class PatchValues
{
public:
    /// Adds a key's value. If `value` is an error from reading it, returns that error. Returns
    /// InvalidValue if the key is empty or was already added.
    [[nodiscard]] core::Result<void> add(const QString &key, core::Result<core::SecretBytes> value);

    /// Adds a key whose value the agent generates. Returns InvalidValue if the key is empty or was
    /// already added.
    [[nodiscard]] core::Result<void> add(const QString &key, const api::GeneratedValue &value);

    /// Adds a key whose value someone else enters. Returns InvalidValue like `add`.
    [[nodiscard]] core::Result<void> ask(const QString &key, const api::ValueAsk &whom);

    /// Adds a key that keeps its value from the request being corrected.
    void keep(const QString &key) { m_all.push_back({.keyName = key, .isKept = true}); }

    /// Adds a key that is removed from the secret. Returns InvalidValue like `add`.
    [[nodiscard]] core::Result<void> remove(const QString &key);

    /// Returns a copy that also has the keys in `further`, with every value replaced by a
    /// placeholder.
    [[nodiscard]] PatchValues outline(const QStringList &further) const;

    [[nodiscard]] bool has(const QString &key) const;
    [[nodiscard]] QStringList keys() const;

    [[nodiscard]] const std::vector<client::PatchValue> &all() const { return m_all; }

private:
    [[nodiscard]] core::Result<void> checkKey(const QString &key) const;

    std::vector<client::PatchValue> m_all;
};

} // namespace sb::cli
