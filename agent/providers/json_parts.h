// Accessors for the JSON responses of secret stores. They return an empty result if a member is
// missing or has the wrong type.
#pragma once

#include "shared/codec/json_reader.h"

#include <optional>
#include <vector>

#include <QString>
#include <QStringView>

namespace sb::agent {

[[nodiscard]] QString textIn(const std::optional<codec::JsonNode> &object, QStringView name);
[[nodiscard]] std::optional<codec::JsonNode> objectIn(const std::optional<codec::JsonNode> &object,
                                                      QStringView name);
[[nodiscard]] std::vector<codec::JsonNode> elementsIn(const std::optional<codec::JsonNode> &object,
                                                      QStringView name);

} // namespace sb::agent
