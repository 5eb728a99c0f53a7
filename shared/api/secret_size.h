// Computes a secret's size with its new values, in the form in which an agent writes it.
#pragma once

#include <string_view>
#include <vector>

#include <QString>

namespace sb::api {

/// A key that a patch sets.
struct NewValue
{
    QString key = {};
    std::string_view bytes = {};
    /// The length of a value that the caller can't see. Used instead of `bytes`.
    std::size_t unseenBytes = 0;
};

/// Returns an error if the values are too large for the store, regardless of what the secret
/// currently contains. An empty string means that they may fit.
[[nodiscard]] QString validateStoreSize(QStringView providerType,
                                        const std::vector<NewValue> &values);

} // namespace sb::api
