// Second factors and security keys that a test gives a user, without the console.
#pragma once

#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/authenticator_app.h"
#include "tests/support/fakes/soft_security_key.h"

namespace sb::test {

struct OwnFactor
{
    AuthenticatorApp app;
    QStringList recoveryCodes = {};
};

[[nodiscard]] OwnFactor enableSecondFactor(BrokerFixture &broker, const QString &name);
/// Pretends that no code was used yet, so that a test need not wait for the next one.
void forgetUsedCodes(const BrokerFixture &broker);

/// Gives the user a security key, and uses up a recovery code for that. The server needs `site` as
/// its public address.
[[nodiscard]] SoftSecurityKey addSecurityKey(BrokerFixture &broker, const QString &name,
                                             const QUrl &site, const QString &recoveryCode);
/// Returns the code that the page for security keys shows.
[[nodiscard]] QByteArray codeOf(BrokerFixture &broker, const SoftSecurityKey &key);

} // namespace sb::test
