// For tests of how clients show temporary database users.
#pragma once

#include "tests/support/broker/played_agent.h"

namespace sb::test {

/// Approves the request for a database user, and lets its job fail after it has created
/// “dora-x4k2m9qa”.
inline void leaveUnremovedUser(BrokerFixture &fixture)
{
    using namespace Qt::StringLiterals;
    PlayedAgent agent(fixture, {{u"provider_type"_s, u"vault-db"_s}}, {u"database_users"_s});
    fixture.approve(
        fixture.value("SELECT id FROM access_requests WHERE target_provider_type = 'vault-db'"));
    const QJsonObject job = agent.claim(u"read"_s);
    agent.call(
        job, u"database-user"_s,
        {{u"lease_id"_s, u"lease"_s}, {u"username"_s, u"dora-x4k2m9qa"_s}, {u"seconds"_s, 600}});
    agent.fail(job, u"crashed"_s);
}

/// Adds copies of that user, and marks the removal of all of them as failed.
inline void addFailedRemovals(BrokerFixture &fixture, int count)
{
    fixture.sql("INSERT INTO database_users (request_id, access_id, claim_id, store_id, username, "
                "lease_id, issuer, ends_at) "
                "SELECT request_id, access_id, gen_random_uuid(), store_id, 'dora-copy-' || n, "
                "lease_id, issuer, ends_at "
                "FROM database_users, generate_series(1, " +
                QByteArray::number(count) + ") n");
    fixture.sql("UPDATE database_users SET failed_removals = 1, removal_error = 'Vault could not "
                "revoke the lease.'");
}

} // namespace sb::test
