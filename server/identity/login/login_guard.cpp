#include "server/identity/login/login_guard.h"

#include "server/platform/common/address_block.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using storage::LoginAttemptKey;

namespace {

/// The origin of the counter that covers all addresses, as in sql/migrations/0029. It can't collide
/// with a real address.
const QString allAddresses = QStringLiteral("*");
const QString allCodes = QStringLiteral("*codes");

/// Returns the key for counting authenticator codes. An address with an earlier login has its own
/// count, which others can't use up.
LoginAttemptKey attemptKeyForCodes(const LoginAttemptKey &here, bool isKnown)
{
    return {here.subject, isKnown ? allCodes + u' ' + here.origin : allCodes};
}

} // namespace

GuardedLogin LoginGuard::count(storage::Transaction &tx, const QString &email,
                               const QString &address) const
{
    const LoginAttemptKey here{m_fingerprints.ofLoginSubject(email), addressBlock(address)};
    const LoginAttemptKey everywhere{here.subject, allAddresses};
    const bool isKnown = storage::login_counters::isKnown(tx, here);
    // Check the lock on all new addresses first. An attempt that it rejects is never verified, so
    // it must not count against the caller's own address.
    if (const auto seconds =
            isKnown ? std::nullopt : storage::login_counters::lockOf(tx, everywhere))
        return {.lockedSeconds = seconds};
    const auto own = storage::login_counters::raise(tx, here, lockRule);
    if (own.lockedSeconds || isKnown)
        return {.lockedSeconds = own.lockedSeconds, .locksAddress = own.isLocking};
    const auto all = storage::login_counters::raise(tx, everywhere, m_everywhere);
    return {.lockedSeconds = all.lockedSeconds,
            .locksAddress = own.isLocking,
            .locksStrangers = all.isLocking};
}

storage::CountedLogin LoginGuard::countCode(storage::Transaction &tx, const QString &email,
                                            const QString &address) const
{
    const LoginAttemptKey here{m_fingerprints.ofLoginSubject(email), addressBlock(address)};
    return storage::login_counters::raise(
        tx, attemptKeyForCodes(here, storage::login_counters::isKnown(tx, here)), codeRule);
}

void LoginGuard::takeBack(storage::Transaction &tx, const QString &email,
                          const QString &address) const
{
    const LoginAttemptKey here{m_fingerprints.ofLoginSubject(email), addressBlock(address)};
    storage::login_counters::takeBack(tx, here);
    if (!storage::login_counters::isKnown(tx, here))
        storage::login_counters::takeBack(tx, {here.subject, allAddresses});
}

void LoginGuard::takeBackCode(storage::Transaction &tx, const QString &email,
                              const QString &address) const
{
    const LoginAttemptKey here{m_fingerprints.ofLoginSubject(email), addressBlock(address)};
    storage::login_counters::takeBack(
        tx, attemptKeyForCodes(here, storage::login_counters::isKnown(tx, here)));
}

void LoginGuard::succeeded(storage::Transaction &tx, const QString &email,
                           const QString &address) const
{
    const LoginAttemptKey here{m_fingerprints.ofLoginSubject(email), addressBlock(address)};
    const bool wasKnown = storage::login_counters::isKnown(tx, here);
    // Update the row for this address first, in the same order as count(), to prevent deadlocks.
    storage::login_counters::rememberLogin(tx, here);
    // The counters that all new addresses share are only reset by the first login from an address.
    // Known addresses don't use them, and if routine logins reset them, they would never reach
    // their limit.
    storage::login_counters::forget(tx, attemptKeyForCodes(here, wasKnown));
    if (!wasKnown)
        storage::login_counters::forget(tx, {here.subject, allAddresses});
}

void LoginGuard::distrustOthers(storage::Transaction &tx, const QString &email,
                                const QString &address) const
{
    storage::login_counters::forgetLoginsElsewhere(
        tx, {m_fingerprints.ofLoginSubject(email), addressBlock(address)});
}

} // namespace sb::services
