// A change that can be undone, for tests without a Vault.
#pragma once

#include "tests/support/broker/broker_fixture.h"
#include "tests/support/services/secret_rows.h"

namespace sb::test {

/// Makes the pending request one that an agent has written to Vault, from version 3 to 4.
inline void executeInVault(const BrokerFixture &fixture, const QString &id)
{
    // The Vault gets the name of the store that the request was for.
    fixture.sql(QByteArray(R"(
        INSERT INTO stores (name, provider_type, auto_discover, awaits_agent)
        SELECT cluster_name, 'vault', false, true FROM access_requests WHERE id = ':id' ON CONFLICT DO NOTHING;
        UPDATE access_requests SET status = 'executed', target_provider_type = 'vault', store_id = sb_store_called('vault', cluster_name),
                                   version_before = '3', version_after = '4', finished_at = now()
        WHERE id = ':id';
        UPDATE secrets s SET provider_type = 'vault', store_id = r.store_id FROM access_requests r WHERE r.id = ':id' AND s.id = r.secret_id;)")
                    .replace(":id", id.toLatin1()) +
                aliasDefaultStores);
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
