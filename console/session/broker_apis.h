// Connection to one server with its typed API clients.
#pragma once

#include "shared/client/agent_registry_api.h"
#include "shared/client/audit_event_api.h"
#include "shared/client/gitops_api.h"
#include "shared/client/group_role_api.h"
#include "shared/client/inventory_api.h"
#include "shared/client/project_api.h"
#include "shared/client/request_api.h"
#include "shared/client/role_api.h"
#include "shared/client/rule_api.h"
#include "shared/client/second_factor_api.h"
#include "shared/client/user_api.h"
#include "shared/client/user_session_api.h"

namespace sb::console {

struct BrokerApis
{
    BrokerApis(const client::TransportSettings &settings, const QUrl &server)
        : http(settings), broker(http, server), requests(broker), agents(broker), audit(broker),
          roles(broker), users(broker), rules(broker), projects(broker), inventory(broker),
          gitops(broker), groupRoles(broker), secondFactor(broker), userSessions(broker)
    {}

    client::HttpClient http;
    client::BrokerClient broker;
    client::RequestApi requests;
    client::AgentRegistryApi agents;
    client::AuditEventApi audit;
    client::RoleApi roles;
    client::UserApi users;
    client::RuleApi rules;
    client::ProjectApi projects;
    client::InventoryApi inventory;
    client::GitopsApi gitops;
    client::GroupRoleApi groupRoles;
    client::SecondFactorApi secondFactor;
    client::UserSessionApi userSessions;
};

} // namespace sb::console
