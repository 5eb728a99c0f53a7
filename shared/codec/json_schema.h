// JSON Schema for request and response bodies, as published in the API description. Only
// json_schema.cpp includes valijson's headers, because they are slow to compile.
#pragma once

#include "shared/codec/json_reader.h"

#include <memory>

#include <QByteArray>

namespace sb::codec {

/// A compiled schema. `check` may be called from several threads at once.
class JsonSchema
{
public:
    /// A `$ref` must refer to a part of the same schema. Throws std::invalid_argument for an
    /// invalid schema.
    explicit JsonSchema(const QByteArray &schemaJson);
    ~JsonSchema();
    JsonSchema(const JsonSchema &) = delete;
    JsonSchema &operator=(const JsonSchema &) = delete;

    /// Returns InvalidField with one ErrorDetail per error, without quoting values. Collects errors
    /// only in a second pass, because most bodies are valid.
    [[nodiscard]] core::Result<void> check(const JsonNode &node) const;

private:
    struct Compiled;
    std::unique_ptr<Compiled> m_compiled;
};

} // namespace sb::codec
