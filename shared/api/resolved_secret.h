// The server's interpretation of a secret name that a user typed.
#pragma once

#include "shared/api/secret_details.h"

namespace sb::api {

struct ResolvedSecret
{
    /// The name as the server prints it.
    QString secretName = {};
    Location location = {};
    /// The environment that claims the secret, if the caller may request or list the secret.
    std::optional<QUuid> projectId = {};
    std::optional<QString> environment = {};
    /// Set only if the secret is known from a discovery or request, and the caller may list it.
    std::optional<QUuid> secretId = {};
    /// `Missing` means that the store is known not to have the secret, so a change would create it.
    /// `Unknown` means that the server doesn't know whether it exists, or that the caller isn't
    /// allowed to find out.
    OpenEnum<SecretState> state = SecretState::Unknown;

    bool operator==(const ResolvedSecret &) const = default;

    static constexpr auto fields()
    {
        using R = ResolvedSecret;
        return FieldList{field("secret_name", &R::secretName).readable(),
                         field("location", &R::location).readable(),
                         field("project_id", &R::projectId).readableIfSet(),
                         field("environment", &R::environment).readableIfSet(),
                         field("secret_id", &R::secretId).readableIfSet(),
                         field("state", &R::state).readable()};
    }
};

} // namespace sb::api
