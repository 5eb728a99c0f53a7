#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

/// The credential that an identity provider uses to manage users and groups over SCIM. It works
/// only on the SCIM routes.
struct ScimToken
{
    QUuid id = {};
    QString name = {};
    /// `user:<id>`.
    QString createdBy = {};
    core::Timestamp createdAt = {};
    std::optional<core::Timestamp> lastUsedAt = {};
    QJsonObject source = {};

    bool operator==(const ScimToken &) const = default;

    /// The token itself, which appears only in the response to creating it.
    static constexpr QLatin1StringView secretMember{"token"};

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &ScimToken::id).readable(),
            field("name", &ScimToken::name).readable().requiredToCreate().ofLength(1, 200),
            field("created_by", &ScimToken::createdBy).readableIfSet().titled("by"),
            field("created_at", &ScimToken::createdAt).readable(),
            field("last_used_at", &ScimToken::lastUsedAt).readableIfSet()};
    }
};

} // namespace sb::api
