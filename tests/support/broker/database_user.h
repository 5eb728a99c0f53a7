// For tests of how clients show temporary database users.
#pragma once

#include "tests/support/broker/played_agent.h"

namespace sb::test {

/// Approves the request for a database user, and lets its job fail after it has created “dora-1”.
inline void leaveUnremovedUser(BrokerFixture &fixture)
{
    using namespace Qt::StringLiterals;
    PlayedAgent agent(fixture, {{u"provider_type"_s, u"vault-db"_s}}, {u"database_users"_s});
    fixture.approve(
        fixture.value("SELECT id FROM access_requests WHERE target_provider_type = 'vault-db'"));
    const QJsonObject job = agent.claim(u"read"_s);
    agent.call(job, u"database-user"_s,
               {{u"lease_id"_s, u"lease"_s}, {u"username"_s, u"dora-1"_s}, {u"seconds"_s, 600}});
    agent.fail(job, u"crashed"_s);
}

} // namespace sb::test
