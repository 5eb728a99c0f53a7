// What the server makes of a name that somebody has typed.
#pragma once

#include "shared/api/secret_details.h"

namespace sb::api {

struct ResolvedSecret
{
    /// As the server prints it.
    QString secretName = {};
    /// Without a store, it is the store without a name. A request says `unnamed_store` then.
    Location location = {};
    /// The environment that claims the secret, if the caller may request or list the secret.
    std::optional<QUuid> projectId = {};
    std::optional<QString> environment = {};
    /// Only if a discovery or request has named the secret, and the caller may list it.
    std::optional<QUuid> secretId = {};
    /// `Missing`: the store is known not to have it, so a change creates it. `Unknown`: the server
    /// does not know, or the caller may not.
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
