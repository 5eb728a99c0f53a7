#pragma once

#include "server/identity/scim/scim_groups.h"
#include "server/identity/scim/scim_users.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

/// The routes below /api/v1/scim/v2. An ID that is no UUID is unknown, not malformed.
class ScimHandler
{
public:
    /// `server` is SB_PUBLIC_URL, or empty. The services must outlive this object.
    ScimHandler(const services::ScimUsers &users, const services::ScimGroups &groups,
                QString server)
        : m_users(users), m_groups(groups), m_server(std::move(server))
    {}

    [[nodiscard]] http::Response config(const http::Request &request) const;
    [[nodiscard]] http::Response resourceTypes(const http::Request &request) const;
    [[nodiscard]] http::Response resourceType(const http::Request &request) const;
    [[nodiscard]] http::Response schemas(const http::Request &request) const;
    [[nodiscard]] http::Response schema(const http::Request &request) const;

    [[nodiscard]] http::Response listUsers(const http::Request &request) const;
    [[nodiscard]] http::Response createUser(const http::Request &request) const;
    [[nodiscard]] http::Response getUser(const http::Request &request) const;
    /// Attributes that the body leaves out stay as they are.
    [[nodiscard]] http::Response replaceUser(const http::Request &request) const;
    [[nodiscard]] http::Response patchUser(const http::Request &request) const;
    [[nodiscard]] http::Response removeUser(const http::Request &request) const;

    /// The list has no members, because it would have no bound.
    [[nodiscard]] http::Response listGroups(const http::Request &request) const;
    [[nodiscard]] http::Response createGroup(const http::Request &request) const;
    [[nodiscard]] http::Response getGroup(const http::Request &request) const;
    /// Attributes that the body leaves out stay as they are.
    [[nodiscard]] http::Response replaceGroup(const http::Request &request) const;
    [[nodiscard]] http::Response patchGroup(const http::Request &request) const;
    [[nodiscard]] http::Response removeGroup(const http::Request &request) const;

private:
    /// Adds the address of a resource. `items` is the route of its list.
    [[nodiscard]] QJsonObject located(const char *items, QJsonObject resource) const;
    [[nodiscard]] QJsonArray located(const char *items, const QJsonArray &resources) const;
    [[nodiscard]] QJsonObject resourceOf(const domain::ScimUser &user) const;
    [[nodiscard]] QJsonObject resourceOf(const services::ScimGroups::WithMembers &found) const;

    const services::ScimUsers &m_users;
    const services::ScimGroups &m_groups;
    QString m_server;
};

} // namespace sb::handlers
