#include "shared/lock/plain_values.h"

#include "shared/api/provider_types.h"
#include "shared/api/secret_name.h"
#include "shared/api/typed_input.h"
#include "shared/core/wording.h"
#include "shared/lock/order_request.h"
#include "shared/lock/order_text.h"

#include <algorithm>
#include <iterator>

namespace sb::lock {

using namespace Qt::StringLiterals;

namespace {

bool mayMeanLockedSecret(const OwnLocks &locks, api::Location named)
{
    const QStringList types =
        named.providerType.isEmpty() ? api::providerTypeNames() : QStringList{named.providerType};
    return std::ranges::any_of(types, [&](const QString &type) {
        named.providerType = type;
        const auto locked = findLockAt(locks, named);
        return !locked || *locked;
    });
}

bool standsFor(const OwnLocks &locks, const api::Location &named, const api::Location &secret)
{
    if (named == secret)
        return true;
    return !named.effectiveRef.isEmpty() &&
           api::foldedName(secret.providerType, named.effectiveRef) == secret.effectiveRef &&
           (named.providerType.isEmpty() || named.providerType == secret.providerType) &&
           (!named.clusterName || named.clusterName == secret.clusterName) &&
           (!named.kvMount || named.kvMount == secret.kvMount) &&
           !mayMeanLockedSecret(locks, named);
}

/// Returns the locked secrets that the name identifies without the server's help.
Secrets lockedSecretsNamed(const OwnLocks &locks, const QString &name)
{
    Secrets readings = readingsOfName(name);
    if (const auto parts = api::readSecretName(name)) {
        for (const api::NameParts &withMount : api::readTypedPath(*parts).withMount)
            std::ranges::move(readingsOfName(api::writeSecretName(withMount)),
                              std::back_inserter(readings));
    }
    Secrets found;
    for (const api::Location &reading : readings) {
        if (const auto locked = findLockAt(locks, reading); locked && *locked)
            found.push_back((*locked)->secret);
    }
    return found;
}

} // namespace

api::Location wantedSecretOf(const api::WantedValue &wanted)
{
    return {.providerType = wanted.providerType,
            .clusterName = wanted.clusterName,
            .kvMount = wanted.kvMount,
            .effectiveRef = wanted.effectiveRef};
}

bool carriesValue(const std::vector<client::PatchValue> &values)
{
    return std::ranges::any_of(values, [](const client::PatchValue &each) {
        return !each.generate && !each.isRemoved && !each.isKept && !each.ask;
    });
}

core::Result<Secrets> secretsToConfirm(const OwnLocks &locks, const Secrets &secrets,
                                       const Secrets &intended)
{
    Secrets open;
    if (locks.empty())
        return open;
    for (const api::Location &secret : secrets) {
        const auto locked = findLockAt(locks, secret);
        if (!locked)
            return core::failure(locked);
        // Normalize the location, because the server sends a missing store or mount as an empty
        // string.
        if (!*locked)
            open.push_back(typedLocationOf(requestOf({.secret = secret})));
    }
    if (!open.empty() && open.size() < secrets.size())
        return core::failure(
            core::ErrorCode::InvalidTarget,
            u"Only some of these secrets are locked, so the values would be exposed to the server. "
            u"Request the unlocked ones separately, with different values."_s);
    std::erase_if(open, [&](const api::Location &secret) {
        return std::ranges::any_of(
            intended, [&](const api::Location &named) { return standsFor(locks, named, secret); });
    });
    return open;
}

core::Result<Secrets> typedSecretsOf(const OwnLocks &locks, const QString &name,
                                     const api::Location &resolved)
{
    const auto locked = findLockAt(locks, resolved);
    if (!locked)
        return core::failure(locked);
    if (!*locked && !mayNameLockedSecret(locks, name))
        return readingsOfName(name);
    if (*locked && lockedSecretsNamed(locks, name) == Secrets{(*locked)->secret})
        return Secrets{(*locked)->secret};
    return core::failure(core::ErrorCode::InvalidTarget,
                         u"%1 may be a locked secret, so you must specify its store and mount "
                         u"rather than let the server choose."_s.arg(core::quoted(name)));
}

QString notLockedText(const api::Location &secret)
{
    return u"Not locked: %1. The server can see its values."_s.arg(exactPlaceText(secret));
}

} // namespace sb::lock
