#include "shared/lock/order_rules.h"

#include "shared/core/wording.h"

#include <algorithm>

namespace sb::lock {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;

namespace {

/// Returns the name of the role's list in a place.
QString listNameOf(Role role)
{
    if (role == Role::Request)
        return u"request"_s;
    return role == Role::Approve ? u"approve"_s : u"emergency"_s;
}

const QStringList &listOf(const Place &place, Role role)
{
    if (role == Role::Request)
        return place.request;
    return role == Role::Approve ? place.approve : place.emergency;
}

std::ptrdiff_t countIn(const std::vector<Signer> &signers, Role role)
{
    return std::ranges::count(signers, role, &Signer::role);
}

} // namespace

QString nameSpaceOf(Role role)
{
    return listNameOf(role) + u"@secret-broker"_s;
}

core::Failure notInLock(const QString &why)
{
    return failure(core::ErrorCode::NotInLock, why);
}

Result<Place> lockedPlaceOf(const LockFile &file, const Order &order)
{
    if (order.agent != file.agent)
        return notInLock(u"The order is for an agent with a different key."_s);
    const Place *place = file.placeOf(order.secret);
    if (!place || !place->isLocked())
        return notInLock(
            u"The lock file has no locked location for %1."_s.arg(placeText(order.secret)));
    return *place;
}

Result<void> checkMaySign(const Place &place, const Order &order, const QString &name, Role role)
{
    if (!listOf(place, role).contains(name))
        return notInLock(u"The lock file does not list %1 under “%2” for %3."_s.arg(
            core::quoted(name), listNameOf(role), placeText(place.where)));
    if (role == Role::Request && name != order.by)
        return notInLock(u"The order was created by %1, not %2."_s.arg(core::quoted(order.by),
                                                                       core::quoted(name)));
    if (role == Role::Approve && name == order.by)
        return notInLock(u"Requesters cannot approve their own orders for locked secrets."_s);
    return {};
}

Result<Signer> signerOf(const LockFile &file, const Order &order, const QString &signature)
{
    const auto place = lockedPlaceOf(file, order);
    if (!place)
        return failure(place);
    const auto signer = verifySshSignature(signature, toText(order));
    if (!signer)
        return notInLock(signer.error().message);
    const QString name = file.nameOf(signer->key);
    if (name.isEmpty())
        return notInLock(u"The lock file for %1 does not contain the key %2."_s.arg(
            placeText(place->where), toText(signer->key)));
    for (const Role role : {Role::Request, Role::Approve, Role::Emergency}) {
        if (signer->nameSpace != nameSpaceOf(role))
            continue;
        if (const auto may = checkMaySign(*place, order, name, role); !may)
            return failure(may);
        return Signer{.name = name, .role = role, .signature = signature};
    }
    return notInLock(u"The signature was created for a different purpose: %1."_s.arg(
        core::quoted(signer->nameSpace)));
}

Result<std::vector<Signer>> signersOf(const LockFile &file, const Order &order,
                                      const QStringList &signatures)
{
    constexpr qsizetype maxSignatures = 200;
    if (const auto place = lockedPlaceOf(file, order); !place)
        return failure(place);
    if (signatures.size() > maxSignatures)
        return notInLock(u"The order has more than 200 signatures."_s);
    std::vector<Signer> signers;
    QString firstFault;
    for (const QString &signature : signatures) {
        const auto signer = signerOf(file, order, signature);
        const auto isSame = [&](const Signer &other) {
            return other.name == signer->name && other.role == signer->role;
        };
        // Skip signatures that don't count, for example because the signer has since left. The
        // others are still valid.
        if (!signer && firstFault.isEmpty())
            firstFault = u' ' + signer.error().message;
        if (signer && std::ranges::none_of(signers, isSame))
            signers.push_back(*signer);
    }
    if (countIn(signers, Role::Request) == 0)
        return notInLock(u"The order has no valid signature from its requester, %1."_s.arg(
                             core::quoted(order.by)) +
                         firstFault);
    return signers;
}

Result<std::vector<Signer>> checkApproved(const LockFile &file, const Order &order,
                                          const QStringList &signatures)
{
    auto signers = signersOf(file, order, signatures);
    if (!signers || countIn(*signers, Role::Emergency) > 0)
        return signers;
    const int needed = lockedPlaceOf(file, order).value().approvals;
    const auto given = countIn(*signers, Role::Approve);
    if (given < needed)
        return notInLock(
            u"The order has %1 of the %2 valid approvals required by the lock file."_s.arg(given)
                .arg(needed));
    return signers;
}

} // namespace sb::lock
