#include "server/app/scim_services.h"

#include "server/app/oidc_services.h"

namespace sb::app {

using namespace Qt::StringLiterals;

ScimServices::ScimServices(const config::ServerConfig &config,
                           const services::UnitOfWork &unitOfWork, crypto::RandomSource &random,
                           const services::FailedAttempts &failedAttempts)
    : tokens(unitOfWork, random, failedAttempts),
      users(unitOfWork, {.accounts = accountRulesFrom(config),
                         .issuer = config.providerLogin.client.issuer,
                         .isSubject = config.providerLogin.externalIdClaim == "sub"_L1}),
      groups(unitOfWork), handler(users, groups, config.publicUrl), tokenHandler(tokens)
{}

} // namespace sb::app
