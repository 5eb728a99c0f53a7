// Details of routes that the route table lacks: summaries, bodies, responses, errors and their
// schemas. Read from description/*.json, one file per group of resources.
#pragma once

#include <map>
#include <vector>

#include <QByteArray>
#include <QJsonObject>
#include <QString>
#include <QStringList>

namespace sb::openapi {

struct Operation
{
    QString group = {};
    QString summary = {};
    /// Text that follows the summary. May be empty.
    QString notes = {};
    /// Name of the body's schema. Empty if the route reads no body.
    QString body = {};
    bool mayOmitBody = false;
    /// Maps each status to the name of the response's schema. `Name[]` means a list of `Name`, and
    /// an empty name means no content.
    std::map<int, QString> responses = {};
    /// One-line descriptions of 200 responses in other formats, by media type.
    std::map<QString, QString> otherMedia = {};
    /// Error codes specific to this route (docs/errors.md). Codes implied by its entry in the route
    /// table aren't repeated.
    QStringList errors = {};
    /// Responses have an ETag header.
    bool hasEntityTag = false;
    /// The route evaluates `If-Match`.
    bool takesIfMatch = false;
    /// Request headers specific to this route.
    QStringList headers = {};
    /// Descriptions of query parameters that override the shared ones in ApiDescription::query.
    QJsonObject query = {};
};

struct ApiDescription
{
    /// JSON Schemas by name. They refer to each other as `#/components/schemas/Name`.
    QJsonObject schemas = {};
    /// Shared descriptions of query parameters by name: objects with `description` and `schema`.
    QJsonObject query = {};
    /// Shared descriptions of request headers, in the same format as `query`.
    QJsonObject headers = {};
    /// Name and description of each group, in the order in which they appear on the API page.
    std::vector<std::pair<QString, QString>> groups = {};
    /// By `METHOD path`.
    std::map<QByteArray, Operation> operations = {};
};

/// Returns the description that is compiled into the program. Throws std::logic_error for a
/// malformed file or a duplicate definition.
[[nodiscard]] const ApiDescription &embeddedDescription();

/// Returns the schema `name` (or `Name[]`) as a separate document, with all schemas that it refers
/// to. Throws std::logic_error if there is no such schema.
[[nodiscard]] QJsonObject schemaDocument(const ApiDescription &description, const QString &name);

} // namespace sb::openapi
