// Orders and lock files of people whose keys follow from their names.
#pragma once

#include "shared/core/clock.h"
#include "shared/crypto/sha256.h"
#include "shared/lock/order_rules.h"

#include <QJsonArray>

namespace sb::test {

inline core::SecretBytes signingKeyOf(const QString &name)
{
    QByteArray seed = crypto::sha256(name.toUtf8());
    return core::SecretBytes::takeFrom(seed);
}

inline QString signatureOf(const QString &name, lock::Role role, const lock::Order &order)
{
    return lock::makeSshSignature(signingKeyOf(name), lock::nameSpaceOf(role), lock::toText(order));
}

inline const QByteArray lockedAgentKey =
    QByteArray::fromBase64("B6N8vBQgk8i3VdwbEOhstCY3StFqqFPtC9/AsrhtHHw=");

/// Locks `prod/` in the mount `kv` of the Vault without a name. `names` may do everything there.
inline QJsonObject lockFor(const QStringList &names, int approvals = 1)
{
    using namespace Qt::StringLiterals;
    QJsonObject people;
    for (const QString &name : names)
        people.insert(name + u"@example.org"_s,
                      lock::toText(lock::publicKeyOf(signingKeyOf(name))));
    const QJsonArray all = QJsonArray::fromStringList(people.keys());
    return {{u"agent"_s, QString::fromLatin1(lockedAgentKey.toBase64())},
            {u"people"_s, people},
            {u"places"_s, QJsonArray{QJsonObject{{u"provider_type"_s, u"vault"_s},
                                                 {u"kv_mount"_s, u"kv"_s},
                                                 {u"secret_ref_prefix"_s, u"prod/"_s},
                                                 {u"request"_s, all},
                                                 {u"approve"_s, all},
                                                 {u"emergency"_s, all},
                                                 {u"approvals"_s, approvals}}}}};
}

/// Removes the key K from `prod/db`, within the next hour.
inline lock::Order orderBy(const QString &name)
{
    using namespace Qt::StringLiterals;
    const auto now = core::Timestamp::fromSeconds(core::SystemClock().now().seconds());
    return {
        .agent = lockedAgentKey,
        .once = crypto::sha256(QUuid::createUuid().toByteArray()),
        .why = {u"rotation"_s},
        .by = name + u"@example.org"_s,
        .made = now,
        .from = now,
        .until = now.plusSeconds(3600),
        .secret = {.providerType = u"vault"_s, .kvMount = u"kv"_s, .effectiveRef = u"prod/db"_s},
        .remove = {u"K"_s}};
}

inline QJsonObject signedBodyOf(const QString &name, const lock::Order &order)
{
    using namespace Qt::StringLiterals;
    return {{u"order"_s, QString::fromUtf8(lock::toText(order))},
            {u"signature"_s, signatureOf(name, lock::Role::Request, order)}};
}

} // namespace sb::test
