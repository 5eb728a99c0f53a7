#include "server/app/identity_routes.h"

#include "server/app/route_binding.h"
#include "server/identity/login/login_page.h"
#include "shared/contract/browser_routes.h"
#include "shared/contract/fresh_login_routes.h"
#include "shared/contract/routes.h"
#include "shared/contract/security_key_routes.h"
#include "shared/model/permission.h"

namespace sb::app {

using http::AuthClass;
using http::Idempotency;
using http::Method;
using http::WorkerPool;
namespace routes = contract::routes;
namespace names = contract::query_names;
namespace permissions = model::permissions;

namespace {

void addIdentity(http::RouteTable &table, const Handlers &all)
{
    using Auth = handlers::AuthHandler;
    table.push_back({.method = Method::Post,
                     .path = routes::login,
                     .auth = AuthClass::Public,
                     .handler = to(all.auth, &Auth::login),
                     .lane = WorkerPool::Password,
                     // An unauthenticated client can send this body, which only holds two short
                     // strings.
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Post,
                     .path = routes::freshLogin,
                     .auth = AuthClass::Session,
                     .handler = to(all.auth, &Auth::prove),
                     .lane = WorkerPool::Password,
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Post,
                     .path = routes::logout,
                     .auth = AuthClass::Session,
                     .handler = to(all.auth, &Auth::logout),
                     .duringPasswordChange = true,
                     .duringSecondFactorSetup = true});
    table.push_back({.method = Method::Post,
                     .path = routes::password,
                     .auth = AuthClass::Session,
                     .handler = to(all.auth, &Auth::changePassword),
                     .lane = WorkerPool::Password,
                     .bodyLimit = 64 * 1024,
                     .duringPasswordChange = true,
                     .duringSecondFactorSetup = true});
    table.push_back({.method = Method::Get,
                     .path = routes::me,
                     .handler = to(all.users, &handlers::UserHandler::me),
                     .duringPasswordChange = true,
                     .duringSecondFactorSetup = true});
    table.push_back({.method = Method::Get,
                     .path = routes::permissions,
                     .handler = to(all.permissions, &handlers::PermissionHandler::list),
                     .cacheControl = "private, max-age=300"});
    table.push_back({.method = Method::Get,
                     .path = routes::auditEvents,
                     .permission = permissions::auditRead,
                     .query = {names::actor, names::action, names::resource, names::correlationId,
                               names::since, names::until, names::limit, names::cursor},
                     .handler = to(all.auditEvents, &handlers::AuditEventHandler::list)});
    table.push_back({.method = Method::Get,
                     .path = routes::auditActors,
                     .permission = permissions::auditRead,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.auditEvents, &handlers::AuditEventHandler::listActors)});
    table.push_back({.method = Method::Get,
                     .path = routes::events,
                     .handler = to(all.events, &handlers::EventHandler::stream)});
}

void addSecondFactors(http::RouteTable &table, const Handlers &all)
{
    using Factors = handlers::SecondFactorHandler;
    table.push_back({.method = Method::Get,
                     .path = routes::secondFactor,
                     .auth = AuthClass::Session,
                     .handler = to(all.secondFactors, &Factors::get),
                     .duringSecondFactorSetup = true});
    const auto post = [&](const char *path, auto method, WorkerPool lane) {
        table.push_back({.method = Method::Post,
                         .path = path,
                         .auth = AuthClass::Session,
                         .handler = to(all.secondFactors, method),
                         .lane = lane,
                         .bodyLimit = 64 * 1024,
                         .duringSecondFactorSetup = true});
    };
    post(routes::secondFactor, &Factors::begin, WorkerPool::Password);
    post(routes::secondFactorConfirm, &Factors::confirm, WorkerPool::Normal);
    post(routes::secondFactorDisable, &Factors::disable, WorkerPool::Password);
    // Like setting a password, this helps to log in as the user.
    table.push_back({.method = Method::Delete,
                     .path = routes::userSecondFactor,
                     .auth = AuthClass::Session,
                     .permission = permissions::userEdit,
                     .handler = to(all.secondFactors, &Factors::reset)});
}

void addSecurityKeys(http::RouteTable &table, const Handlers &all)
{
    using Keys = handlers::SecurityKeyHandler;
    table.push_back({.method = Method::Get,
                     .path = routes::securityKeyPage,
                     .auth = AuthClass::Public,
                     .handler = to(all.securityKeys, &Keys::page),
                     .errorFormat = handlers::loginErrorPage,
                     .bodyLimit = 64 * 1024,
                     .anyQuery = true});
    table.push_back({.method = Method::Post,
                     .path = routes::securityKeys,
                     .auth = AuthClass::Session,
                     .handler = to(all.securityKeys, &Keys::begin),
                     .lane = WorkerPool::Password,
                     .bodyLimit = 64 * 1024});
    // The challenge from the call above stands for the person.
    table.push_back({.method = Method::Post,
                     .path = routes::securityKeyConfirm,
                     .auth = AuthClass::Public,
                     .handler = to(all.securityKeys, &Keys::add),
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Get,
                     .path = routes::securityKeyChallenge,
                     .auth = AuthClass::Public,
                     .handler = to(all.securityKeys, &Keys::challenge),
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Post,
                     .path = routes::securityKeyCode,
                     .auth = AuthClass::Public,
                     .handler = to(all.securityKeys, &Keys::logIn),
                     .bodyLimit = 64 * 1024});
}

/// The browser opens the GET routes.
void addProviderLogin(http::RouteTable &table, const Handlers &all)
{
    using Logins = handlers::OidcHandler;
    table.push_back({.method = Method::Get,
                     .path = routes::authMethods,
                     .auth = AuthClass::Public,
                     .handler = to(all.providerLogin, &Logins::methods),
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Get,
                     .path = routes::oidcStart,
                     .auth = AuthClass::Public,
                     .query = {names::challenge, names::port, names::state, names::program,
                               names::host, names::maxAge, names::returnTo},
                     .handler = to(all.providerLogin, &Logins::start),
                     .errorFormat = handlers::loginErrorPage,
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Get,
                     .path = routes::oidcCallback,
                     .auth = AuthClass::Public,
                     .handler = to(all.providerLogin, &Logins::callback),
                     .errorFormat = handlers::loginErrorPage,
                     .bodyLimit = 64 * 1024,
                     // Providers add parameters of their own.
                     .anyQuery = true});
    table.push_back({.method = Method::Get,
                     .path = routes::oidcResult,
                     .auth = AuthClass::Public,
                     .query = {names::outcome, names::program, names::host, names::reference},
                     .handler = to(all.providerLogin, &Logins::result),
                     .errorFormat = handlers::loginErrorPage,
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Post,
                     .path = routes::oidcToken,
                     .auth = AuthClass::Public,
                     .handler = to(all.providerLogin, &Logins::token),
                     .lane = WorkerPool::Password,
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Post,
                     .path = routes::oidcFreshLogin,
                     .auth = AuthClass::Session,
                     .handler = to(all.providerLogin, &Logins::prove),
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Post,
                     .path = routes::oidcLogout,
                     .auth = AuthClass::Public,
                     .handler = to(all.providerLogin, &Logins::logout),
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Get,
                     .path = routes::oidcEndSession,
                     .auth = AuthClass::Public,
                     .handler = to(all.providerLogin, &Logins::endSession),
                     .errorFormat = handlers::loginErrorPage,
                     .bodyLimit = 64 * 1024});
}

/// Logins of the pages, which get a cookie in place of the token.
void addBrowserLogins(http::RouteTable &table, const Handlers &all)
{
    const auto post = [&](const char *path, http::Handler handler) {
        table.push_back({.method = Method::Post,
                         .path = path,
                         .auth = AuthClass::Public,
                         .handler = std::move(handler),
                         .lane = WorkerPool::Password,
                         .bodyLimit = 64 * 1024});
    };
    post(routes::browserLogin, to(all.auth, &handlers::AuthHandler::browserLogin));
    post(routes::oidcBrowserLogin, to(all.providerLogin, &handlers::OidcHandler::browserLogin));
}

void addUsers(http::RouteTable &table, const Handlers &all)
{
    using Users = handlers::UserHandler;
    table.push_back({.method = Method::Get,
                     .path = routes::users,
                     .permission = permissions::userEdit,
                     .query = {names::email, names::limit, names::cursor},
                     .handler = to(all.users, &Users::list)});
    table.push_back({.method = Method::Get,
                     .path = routes::user,
                     .permission = permissions::userEdit,
                     .handler = to(all.users, &Users::get)});
    table.push_back({.method = Method::Post,
                     .path = routes::users,
                     .permission = permissions::userEdit,
                     .handler = to(all.users, &Users::create),
                     .lane = WorkerPool::Password,
                     .idempotency = Idempotency::Secret});
    // Like setting a password, a new address can help to log in as the user.
    table.push_back({.method = Method::Put,
                     .path = routes::user,
                     .auth = AuthClass::Session,
                     .permission = permissions::userEdit,
                     .handler = to(all.users, &Users::edit)});
    table.push_back({.method = Method::Put,
                     .path = routes::userEnabled,
                     .permission = permissions::userEdit,
                     .handler = to(all.users, &Users::setEnabled)});
    // API tokens may not change passwords, so this route requires a login session.
    table.push_back({.method = Method::Put,
                     .path = routes::userPassword,
                     .auth = AuthClass::Session,
                     .permission = permissions::userEdit,
                     .handler = to(all.users, &Users::setPassword),
                     .lane = WorkerPool::Password,
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Post,
                     .path = routes::userUnlock,
                     .permission = permissions::userEdit,
                     .handler = to(all.users, &Users::unlock)});

    // Whoever links an account decides who can log in as its owner, so this needs the same as
    // setting a password.
    using Identities = handlers::UserIdentityHandler;
    table.push_back({.method = Method::Get,
                     .path = routes::userIdentity,
                     .permission = permissions::userEdit,
                     .handler = to(all.userIdentities, &Identities::get)});
    table.push_back({.method = Method::Put,
                     .path = routes::userIdentity,
                     .auth = AuthClass::Session,
                     .permission = permissions::userEdit,
                     .handler = to(all.userIdentities, &Identities::link)});
    table.push_back({.method = Method::Delete,
                     .path = routes::userIdentity,
                     .permission = permissions::userEdit,
                     .handler = to(all.userIdentities, &Identities::unlink)});
}

void addTokensAndSessions(http::RouteTable &table, const Handlers &all)
{
    using Tokens = handlers::UserTokenHandler;
    // Users need no permission for their own tokens, so the service checks access.
    table.push_back({.method = Method::Get,
                     .path = routes::userTokens,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.userTokens, &Tokens::list)});
    table.push_back({.method = Method::Post,
                     .path = routes::userTokens,
                     .auth = AuthClass::Session,
                     .handler = to(all.userTokens, &Tokens::create),
                     .idempotency = Idempotency::Secret});
    table.push_back({.method = Method::Delete,
                     .path = routes::userToken,
                     .handler = to(all.userTokens, &Tokens::revoke)});
    table.push_back({.method = Method::Delete,
                     .path = routes::userTokens,
                     .handler = to(all.userTokens, &Tokens::revokeAll)});

    using Sessions = handlers::UserSessionHandler;
    // As for tokens, the service checks access.
    table.push_back({.method = Method::Get,
                     .path = routes::userSessions,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.userSessions, &Sessions::list)});
    table.push_back({.method = Method::Delete,
                     .path = routes::userSessions,
                     .handler = to(all.userSessions, &Sessions::endOthers)});
    table.push_back({.method = Method::Delete,
                     .path = routes::userSession,
                     .handler = to(all.userSessions, &Sessions::end)});
}

void addRoles(http::RouteTable &table, const Handlers &all)
{
    using Roles = handlers::RoleHandler;
    // API tokens may edit roles, so that configuration can be kept as code. The service does not
    // let them add permissions to a role that a user holds, because that would grant permissions.
    table.push_back({.method = Method::Post,
                     .path = routes::roles,
                     .permission = permissions::roleEdit,
                     .handler = to(all.roles, &Roles::create),
                     .idempotency = Idempotency::Replay});
    table.push_back({.method = Method::Get,
                     .path = routes::roles,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.roles, &Roles::list)});
    table.push_back(
        {.method = Method::Get, .path = routes::role, .handler = to(all.roles, &Roles::get)});
    table.push_back({.method = Method::Put,
                     .path = routes::rolePermissions,
                     .permission = permissions::roleEdit,
                     .handler = to(all.roles, &Roles::setPermissions)});
    table.push_back({.method = Method::Delete,
                     .path = routes::role,
                     .permission = permissions::roleEdit,
                     .handler = to(all.roles, &Roles::remove)});

    using Grants = handlers::UserRoleHandler;
    // API tokens may revoke assignments but not create them.
    table.push_back({.method = Method::Post,
                     .path = routes::userRoles,
                     .auth = AuthClass::Session,
                     .permission = permissions::userRoleEdit,
                     .handler = to(all.userRoles, &Grants::create),
                     .idempotency = Idempotency::Replay});
    table.push_back({.method = Method::Get,
                     .path = routes::userRoles,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.userRoles, &Grants::list)});
    table.push_back({.method = Method::Delete,
                     .path = routes::userRole,
                     .permission = permissions::userRoleEdit,
                     .handler = to(all.userRoles, &Grants::remove)});
    table.push_back({.method = Method::Get,
                     .path = routes::userRolesOf,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.userRoles, &Grants::listOfUser)});

    using Groups = handlers::GroupRoleHandler;
    table.push_back({.method = Method::Post,
                     .path = routes::groupRoles,
                     .auth = AuthClass::Session,
                     .permission = permissions::userRoleEdit,
                     .handler = to(all.groupRoles, &Groups::create),
                     .idempotency = Idempotency::Replay});
    table.push_back({.method = Method::Get,
                     .path = routes::groupRoles,
                     .permission = permissions::userEdit,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.groupRoles, &Groups::list)});
    table.push_back({.method = Method::Delete,
                     .path = routes::groupRole,
                     .permission = permissions::userRoleEdit,
                     .handler = to(all.groupRoles, &Groups::remove)});
}

} // namespace

void addIdentityRoutes(http::RouteTable &table, const Handlers &handlers)
{
    addIdentity(table, handlers);
    addSecondFactors(table, handlers);
    addSecurityKeys(table, handlers);
    addProviderLogin(table, handlers);
    addBrowserLogins(table, handlers);
    addUsers(table, handlers);
    addTokensAndSessions(table, handlers);
    addRoles(table, handlers);
}

} // namespace sb::app
