// Services and handlers of SCIM.
#pragma once

#include "server/config/server_config.h"
#include "server/identity/scim/scim_handler.h"
#include "server/identity/scim/scim_token_handler.h"

namespace sb::app {

/// Members are constructed in this order, and later ones use earlier ones.
struct ScimServices
{
    /// The references must outlive this object.
    ScimServices(const config::ServerConfig &config, const services::UnitOfWork &unitOfWork,
                 crypto::RandomSource &random, const services::FailedAttempts &failedAttempts);
    ScimServices(const ScimServices &) = delete;
    ScimServices &operator=(const ScimServices &) = delete;

    services::ScimTokens tokens;
    services::ScimUsers users;
    services::ScimGroups groups;

    handlers::ScimHandler handler;
    handlers::ScimTokenHandler tokenHandler;
};

} // namespace sb::app
