// Test bench whose console reaches the server through a proxy that can fail or delay replies.
#pragma once

#include "tests/console/support/console_fixture.h"
#include "tests/console/support/scripted_broker.h"

namespace sb::test {

struct ProxiedFixture : ConsoleFixture
{
    ProxiedFixture()
    {
        const console::ConnectionProfile profile =
            store().save({.name = QStringLiteral("By proxy"), .server = proxy.server.url()});
        store().setLastUsedId(profile.id);
    }

    /// The proxy passes no events, so after this the console only learns what it asks for.
    void stopPolling()
    {
        session().findChild<QTimer *>(QStringLiteral("poll"))->blockSignals(true);
    }

    SpoilingProxy proxy{QUrl(broker.application->url())};
};

} // namespace sb::test
