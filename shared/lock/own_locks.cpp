#include "shared/lock/own_locks.h"

#include "shared/api/provider_types.h"
#include "shared/api/secret_name.h"
#include "shared/core/private_file.h"
#include "shared/core/system.h"
#include "shared/core/wording.h"
#include "shared/lock/lock_yaml.h"
#include "shared/lock/order_request.h"
#include "shared/lock/order_rules.h"

#include <algorithm>

#include <QDir>
#include <QJsonDocument>
#include <QStandardPaths>

namespace sb::lock {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString locksFolder = u"locks"_s;

QString pathOfLock(const LockFile &file)
{
    return u"%1/%2/%3.json"_s.arg(ownFolder(), locksFolder,
                                  QString::fromLatin1(file.agent.toHex()));
}

bool isReplacedBy(const LockFile &known, const LockFile &file)
{
    const auto isTakenOver = [&](const Place &old) {
        return std::ranges::any_of(file.places, [&](const Place &place) {
            return old.isLocked() && place.isLocked() && overlaps(old, place);
        });
    };
    return known.agent == file.agent || std::ranges::any_of(known.places, isTakenOver);
}

/// Normalizes a name to ignore the differences that people introduce by mistake: case, spaces and
/// slashes.
QString looseName(const QString &name)
{
    QStringList parts;
    const QString path = QDir::cleanPath(QString(name).replace(u'\\', u'/'));
    for (const QString &part : path.toCaseFolded().split(u'/', Qt::SkipEmptyParts))
        parts.append(part.trimmed());
    return parts.join(u'/') + (name.endsWith(u'/') ? u"/"_s : QString());
}

/// True if `typed` could refer to a secret in the place `where`. Its store and mount are unset if
/// the user didn't specify them.
bool mayMean(const api::Location &typed, const api::Location &where)
{
    const auto isSame = [](const std::optional<QString> &given, const std::optional<QString> &own) {
        return !given || looseName(*given + u'/') == looseName(own.value_or(QString()) + u'/');
    };
    const QString name = looseName(typed.effectiveRef);
    const QString prefix = looseName(where.effectiveRef);
    // Vault's own tools put the mount in front of the name, so users may do that too.
    const bool hasMountInFront =
        where.kvMount && name.startsWith(looseName(*where.kvMount + u'/') + prefix);
    return isSame(typed.providerType, where.providerType) &&
           isSame(typed.clusterName, where.clusterName) && isSame(typed.kvMount, where.kvMount) &&
           (typed.effectiveRef.startsWith(where.effectiveRef) || name.startsWith(prefix) ||
            hasMountInFront);
}

/// True if the location's store is `default`, even if it's spelled slightly differently. That name
/// says nothing about the store's name in a lock file: the agent may have none for it, or the store
/// may have been renamed.
bool namesDefaultStore(const api::Location &typed)
{
    return typed.clusterName &&
           api::isDefaultStore(looseName(*typed.clusterName + u'/').chopped(1));
}

/// True if any of the readings could be in the place. A lock file uses the agent's name for a
/// store. If the agent has none, the server may print any name for it, so we ignore the store in
/// that case.
bool mayNamePlace(const std::vector<api::Location> &readings, const api::Location &where)
{
    return std::ranges::any_of(readings, [&](api::Location reading) {
        if (!where.clusterName || namesDefaultStore(reading))
            reading.clusterName.reset();
        return mayMean(reading, where);
    });
}

/// Keeps only the matches in the store that the user specified, if there are any. Otherwise,
/// prefers those in a store without a name, because there is no other way to refer to them.
void keepClosestStore(std::vector<LockedSecret> &found, const std::optional<QString> &typed)
{
    for (const std::optional<QString> &store : {typed, std::optional<QString>()}) {
        const auto isElsewhere = [&](const LockedSecret &each) {
            return each.secret.clusterName != store;
        };
        if (!std::ranges::all_of(found, isElsewhere))
            std::erase_if(found, isElsewhere);
    }
}

bool isNameOf(const QString &name, const api::Location &secret)
{
    return std::ranges::any_of(readingsOfName(name), [&](const api::Location &reading) {
        return reading.providerType == secret.providerType &&
               reading.effectiveRef == secret.effectiveRef &&
               (!reading.clusterName || reading.clusterName == secret.clusterName) &&
               (!reading.kvMount || reading.kvMount == secret.kvMount);
    });
}

/// Returns an error that suggests updating the lock file. Usually, the file on this machine is just
/// older than the requester's.
core::Failure outdatedFile(const QString &why)
{
    return notInLock(
        why + u" Get the current lock file from the agent's operator, never from the server. Add "
              u"it with “sbctl lock add FILE”, or under “Locks…” in the console."_s);
}

Result<void> checkRequester(const LockFile &file, const Order &order, const QStringList &signatures)
{
    const auto signers = signersOf(file, order, signatures);
    if (signers)
        return {};
    // The server lists the requester's signature first. If that one is invalid, a newer lock file
    // wouldn't help.
    if (!verifySshSignature(signatures.value(0), toText(order)))
        return failure(signers);
    return outdatedFile(
        u"Your lock file does not allow %1 to request %2 with the key that signed this order. The "
        u"person, key or location may have been added recently."_s.arg(nameText(order.by),
                                                                       placeText(order.secret)));
}

bool isAnyInOtherStore(const std::vector<LockedSecret> &secrets,
                       const std::optional<QString> &store)
{
    return std::ranges::any_of(secrets, [&](const LockedSecret &each) {
        return each.secret.clusterName && each.secret.clusterName != store;
    });
}

} // namespace

api::Location typedLocationOf(const api::AccessRequest &wanted)
{
    const QString &type = wanted.targetProviderType;
    const QString prefix = wanted.targetProviderConfig.value("kvPrefix"_L1).toString();
    // Apply the prefix even if the type is mistyped or doesn't support prefixes, because the user
    // still means a name under it.
    const bool isStray = !prefix.isEmpty() && !api::findProviderOption(type, u"kvPrefix");
    return api::locationOf(
        type, wanted.clusterName.value_or(QString()), wanted.targetProviderConfig,
        isStray ? prefix + u'/' + wanted.targetSecretRef : wanted.targetSecretRef);
}

std::vector<api::Location> readingsOfName(const QString &name)
{
    std::vector<api::Location> readings;
    const auto parts = api::readSecretName(name);
    if (!parts)
        return readings;
    const bool isType =
        parts->providerType.isEmpty() && parts->store && api::findProviderType(*parts->store);
    // A type's name normally means the type, because a store with that name is printed as
    // `TYPE/STORE`. But a store may be older than a type with `needsOwnStoreName`, so those
    // names can also mean a store.
    const bool isOnlyType = isType && !api::factsOf(*parts->store).needsOwnStoreName;
    const QString namedType = isOnlyType ? *parts->store : parts->providerType;
    for (const QString &type : api::providerTypeNames()) {
        if ((!namedType.isEmpty() && namedType != type) || (parts->mount && !api::hasMounts(type)))
            continue;
        const bool namesStore = !api::isEmpty(parts->store) && !(isType && parts->store == type);
        readings.push_back({.providerType = type,
                            .clusterName = namesStore ? parts->store : std::nullopt,
                            .kvMount = parts->mount,
                            .effectiveRef = api::foldedName(type, parts->path)});
    }
    return readings;
}

bool mayNameLockedSecret(const OwnLocks &locks, const QString &name)
{
    const auto readings = readingsOfName(name);
    return std::ranges::any_of(locks, [&](const LockFile &file) {
        return std::ranges::any_of(file.places, [&](const Place &place) {
            return place.isLocked() && mayNamePlace(readings, place.where);
        });
    });
}

QString ownFolder()
{
    QString settings = QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation);
    // Use the same folder as on Linux. Qt would choose ~/Library/Preferences.
    if (core::isMacOs) {
        const QString chosen = qEnvironmentVariable("XDG_CONFIG_HOME");
        settings = chosen.startsWith(u'/') ? chosen : QDir::homePath() + u"/.config"_s;
    }
    return settings + u"/secret-broker"_s;
}

Result<QString> makeOwnFolder(const QString &name)
{
    if (!QDir().mkpath(ownFolder()))
        return failure(ErrorCode::Unavailable,
                       u"Could not create the folder %1."_s.arg(ownFolder()));
    const QString path = ownFolder() + u'/' + name;
    if (const auto made = core::makePrivateDirectory(path); !made)
        return failure(made);
    return path;
}

Result<OwnLocks> readOwnLocks()
{
    const QDir folder(ownFolder() + u'/' + locksFolder);
    if (folder.exists() && !folder.isReadable())
        return failure(ErrorCode::Unavailable,
                       u"Could not read the lock files in %1."_s.arg(folder.path()));
    OwnLocks locks;
    for (const QString &name :
         folder.entryList({u"*.json"_s}, QDir::Files | QDir::System, QDir::Name)) {
        auto file = readLockFile(folder.filePath(name));
        if (!file)
            return failure(file);
        locks.push_back(std::move(*file));
    }
    return locks;
}

Result<void> addOwnLock(const LockFile &file)
{
    if (!file.hasLockedPlace())
        return failure(ErrorCode::InvalidValue,
                       u"This file has no locked locations, so only the agent needs it."_s);
    const auto known = readOwnLocks();
    if (!known)
        return failure(known);
    if (const auto folder = makeOwnFolder(locksFolder); !folder)
        return failure(folder);
    // Write the new file before removing the old ones, so that a crash can't leave a place without
    // a lock.
    if (auto written = core::writePrivateFile(
            pathOfLock(file), QJsonDocument(file.source).toJson(QJsonDocument::Compact));
        !written)
        return written;
    for (const LockFile &other : *known) {
        if (other.agent == file.agent || !isReplacedBy(other, file))
            continue;
        if (auto removed = removeOwnLock(other); !removed)
            return removed;
    }
    return {};
}

Result<void> removeOwnLock(const LockFile &file)
{
    QFile stored(pathOfLock(file));
    if (!stored.remove())
        return failure(ErrorCode::Unavailable,
                       u"Could not remove %1: %2."_s.arg(stored.fileName(), stored.errorString()));
    return {};
}

QStringList lossesOf(const OwnLocks &known, const LockFile &file)
{
    QStringList losses;
    for (const LockFile &old : known) {
        if (!isReplacedBy(old, file))
            continue;
        if (old.agent != file.agent)
            losses.append(
                u"The agent's key will change from %1 to %2. Anyone with the new key can read the "
                u"values you send."_s.arg(QString::fromLatin1(old.agent.toBase64()),
                                          QString::fromLatin1(file.agent.toBase64())));
        for (auto person = file.people.begin(); person != file.people.end(); ++person) {
            const auto isNew = [&](const SshKey &key) { return old.nameOf(key) != person.key(); };
            if (old.people.contains(person.key()) && std::ranges::any_of(*person, isNew))
                losses.append(u"%1 has a new key."_s.arg(nameText(person.key())));
        }
        for (const Place &place : old.places) {
            const Place *next = file.placeOf(place.where);
            if (place.isLocked() && (!next || !next->isLocked()))
                losses.append(u"Secrets in %1 will no longer be locked: the server will be able to "
                              u"see their values."_s.arg(placeText(place.where)));
        }
    }
    return losses;
}

Result<std::optional<LockedSecret>> findLock(const OwnLocks &locks,
                                             const api::AccessRequest &wanted)
{
    const api::Location typed = typedLocationOf(wanted);
    const bool isDefault = namesDefaultStore(typed);
    std::vector<LockedSecret> found;
    QStringList names;
    for (const LockFile &file : locks) {
        for (const Place &place : file.places) {
            api::Location secret = typed;
            if (!typed.clusterName || isDefault)
                secret.clusterName = place.where.clusterName;
            if (!place.isLocked() || !mayMean(secret, place.where))
                continue;
            secret.kvMount = typed.kvMount ? typed.kvMount : place.where.kvMount;
            names.append(placeText(place.where));
            if (file.placeOf(secret) == &place)
                found.push_back({.file = file, .place = place, .secret = secret});
        }
    }
    if (names.isEmpty() && !locks.empty() && !api::isPlainPath(typed.effectiveRef) &&
        mayNameLockedSecret(locks, typed.effectiveRef))
        return failure(
            ErrorCode::InvalidTarget,
            u"The path %1 may refer to a locked secret, so nothing was sent. Specify its path, "
            u"store and mount separately."_s.arg(core::quoted(typed.effectiveRef)));
    if (names.isEmpty())
        return std::optional<LockedSecret>();
    keepClosestStore(found, typed.clusterName);
    // The user chose the default store, so we must not create an order for another one.
    if ((isDefault || wanted.unnamedStore.value_or(false)) &&
        isAnyInOtherStore(found, typed.clusterName))
        return failure(
            ErrorCode::InvalidTarget,
            u"This request is for the default store, but its path is locked in %1. If that is the "
            u"store you mean, specify it. Otherwise, an administrator must give your store another "
            u"name with “sbctl store rename”."_s.arg(core::alternatives(names)));
    if (found.size() == 1)
        return std::optional(std::move(found.front()));
    return failure(
        ErrorCode::InvalidTarget,
        found.empty()
            ? u"This name is similar to the locked location %1, so nothing was sent. Enter it as "
              u"it appears in the lock file, without the leading mount."_s.arg(names.front())
            : u"This secret may be in the locked location %1. Specify its store and mount."_s.arg(
                  core::alternatives(names)));
}

Result<std::optional<LockedSecret>> findLockAt(const OwnLocks &locks, const api::Location &secret)
{
    return findLock(locks, requestOf({.secret = secret}));
}

Result<void> checkNotLocked(const OwnLocks &locks, const api::Location &secret, const QString &what)
{
    const auto locked = findLockAt(locks, secret);
    if (!locked)
        return failure(locked);
    if (*locked)
        return failure(ErrorCode::SignatureRequired, notPossibleText.arg(what));
    return {};
}

bool mayBeLocked(const OwnLocks &locks, const api::AccessRequest &unverified)
{
    const auto target = findLock(locks, unverified);
    const auto shown = findLockAt(locks, shownLocationOf(unverified));
    return !target || *target || !shown || *shown ||
           (!unverified.secretName.isEmpty() &&
            !isNameOf(unverified.secretName, shownLocationOf(unverified)) &&
            mayNameLockedSecret(locks, unverified.secretName));
}

Result<std::optional<KnownOrder>> knownOrderOf(const OwnLocks &locks,
                                               const api::AccessRequest &unverified)
{
    if (unverified.order.isEmpty()) {
        if (mayBeLocked(locks, unverified))
            return failure(ErrorCode::SignatureRequired,
                           u"This secret is locked, but the request has no signed order. It must "
                           u"be recreated with sbctl or the console."_s);
        return std::optional<KnownOrder>();
    }
    const auto order = orderFrom(unverified.order.toUtf8());
    if (!order)
        return failure(order);
    const auto file = std::ranges::find(locks, order->agent, &LockFile::agent);
    if (file == locks.end())
        return outdatedFile(u"You don't have a lock file for this order's agent."_s);
    if (const auto known = checkRequester(*file, *order, unverified.signatures); !known)
        return failure(known);
    if (const auto same = checkMatchesOrder(unverified, *order); !same)
        return failure(same);
    return std::optional(KnownOrder{.order = *order,
                                    .lock = {.file = *file,
                                             .place = lockedPlaceOf(*file, *order).value(),
                                             .secret = order->secret}});
}

Result<Order> undoneOrderOf(const Order &undo, const api::AccessRequest &unverifiedUndone)
{
    auto order = orderFrom(unverifiedUndone.order.toUtf8());
    if (!order || idOf(*order) != undo.undo || order->secret != undo.secret)
        return failure(
            ErrorCode::InvalidValue,
            u"The server did not return the order being undone, so this undo cannot be signed."_s);
    return order;
}

} // namespace sb::lock
