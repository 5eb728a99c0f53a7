// Parses part of a response into an API object.
#pragma once

#include "cli/terminal/stop.h"
#include "shared/api/object_json.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace sb::cli {

/// Ends the command if `response` isn't a valid `Object`.
template <api::HasFields Object> Object parsed(const QJsonObject &response)
{
    const QByteArray json = QJsonDocument(response).toJson(QJsonDocument::Compact);
    const auto document =
        orStop(codec::JsonDocument::parse(json, json.size()), exit_codes::refused);
    return orStop(api::objectFrom<Object>(document.root()), exit_codes::refused);
}

} // namespace sb::cli
