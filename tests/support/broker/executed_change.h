// A change that can be undone, for tests without a Vault.
#pragma once

#include "tests/support/broker/broker_fixture.h"

namespace sb::test {

/// Makes the pending request one that an agent has written to Vault, from version 3 to 4.
inline void executeInVault(const BrokerFixture &fixture, const QString &id)
{
    fixture.sql("UPDATE secrets SET provider_type = 'vault' WHERE id = (SELECT secret_id FROM "
                "access_requests WHERE id = '" +
                id.toLatin1() + "')");
    fixture.sql("UPDATE access_requests SET status = 'executed', target_provider_type = 'vault', "
                "version_before = '3', version_after = '4', finished_at = now() WHERE id = '" +
                id.toLatin1() + "'");
}

/// Lets a discovery report a later version of the request's secret.
inline void changeBehindTheServer(const BrokerFixture &fixture, const QString &id)
{
    fixture.sql(
        "UPDATE secrets SET status = 'present', version = '5', known_since = now() WHERE id = "
        "(SELECT secret_id FROM access_requests WHERE id = '" +
        id.toLatin1() + "')");
}

} // namespace sb::test
