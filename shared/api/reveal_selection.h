// Which values of a read request a reveal covers.
#pragma once

#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"

#include <span>
#include <vector>

#include <QStringList>
#include <QUuid>

namespace sb::api {

struct RevealSelection
{
    QUuid requestId = {};
    /// Empty for all of the request's keys.
    QStringList keys = {};
    /// True if the caller can decrypt the values of a signed order.
    bool isSealed = false;

    bool operator==(const RevealSelection &) const = default;
};

void writeSelections(codec::JsonWriter &json, QStringView name,
                     std::span<const RevealSelection> selections);

/// Reads the required member `name`. Errors are recorded in `reader`.
[[nodiscard]] std::vector<RevealSelection> readSelections(codec::ObjectReader &reader,
                                                          QStringView name);

} // namespace sb::api
