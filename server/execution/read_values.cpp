#include "server/execution/read_values.h"

#include "server/agents/job_repository.h"
#include "server/locks/lock_rules.h"
#include "server/platform/crypto/storage_envelope.h"
#include "server/requests/expiry.h"
#include "server/requests/key_rules.h"
#include "server/requests/request_audit.h"
#include "server/requests/values/secret_wrap_repository.h"

#include <algorithm>

#include <QSet>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;

namespace {

core::Failure invalidKey(const KeyOfRead &key, const QString &message)
{
    return failure(core::ErrorCode::InvalidField, message, key.pointer + u"/key_name"_s);
}

/// Returns new IDs in PostgreSQL's order. Wraps of one transaction are listed by ID, so this keeps
/// the keys in the order that the store has them.
QList<QUuid> ascendingIds(std::size_t count)
{
    QList<QUuid> ids(static_cast<qsizetype>(count));
    std::ranges::generate(ids, &QUuid::createUuid);
    std::ranges::sort(ids, std::less(), [](const QUuid &id) { return id.toRfc4122(); });
    return ids;
}

} // namespace

Result<void> checkKeysOfRead(storage::Transaction &tx, const domain::AccessRequest &request,
                             const std::vector<KeyOfRead> &keys)
{
    const bool isOfAllKeys = request.targetKeys.isEmpty();
    QSet<QString> all;
    if (isOfAllKeys) {
        for (const domain::SecretWrap &wrap : storage::wraps::listByRequest(tx, request.id))
            all.insert(wrap.keyName);
    }
    QSet<QString> sent;
    for (const KeyOfRead &key : keys) {
        if (const auto wellFormed = domain::checkPostedKeyName(key.name); !wellFormed)
            return invalidKey(key, wellFormed.error().message);
        if (!isOfAllKeys && !request.targetKeys.contains(key.name))
            return invalidKey(key, u"The request does not include this key."_s);
        if (sent.contains(key.name))
            return invalidKey(key, u"This key is listed twice."_s);
        sent.insert(key.name);
        all.insert(key.name);
        if (std::cmp_greater(all.size(), contract::maxKeysOfRead))
            return invalidKey(key, u"A read request can return at most 1,000 keys."_s);
    }
    return {};
}

Result<Audited<QList<QUuid>>> storeValuesOfRead(storage::Transaction &tx, crypto::Kms &kms,
                                                const api::Job &job,
                                                const domain::AccessRequest &request,
                                                std::span<const PlainValueOfRead> values)
{
    const qint64 ttlSeconds = domain::revealTtlSeconds(request.snapshot);
    const QList<QUuid> ids = ascendingIds(values.size());
    crypto::WrapSealer sealer(kms);
    std::vector<domain::SecretWrap> wraps;
    std::vector<AuditEvent> events;
    QStringList keys;
    for (const PlainValueOfRead &value : values) {
        if (value.bytes.size() > domain::maxValueBytes + domain::sealBytesOf(request))
            return invalidKey(value.key, u"A value cannot exceed 1 MiB."_s);
        const QUuid id = ids.at(keys.size());
        const QString &key = value.key.name;
        const auto envelope = sealer.seal({.wrapId = id, .requestId = request.id, .keyName = key},
                                          value.bytes.span());
        if (!envelope)
            return failure(envelope);
        wraps.push_back({.id = id,
                         .requestId = request.id,
                         .keyName = key,
                         .encryptedValue = envelope->ciphertext,
                         .nonce = envelope->nonce,
                         .dataKeyCiphertext = envelope->wrappedKey,
                         .kmsKeyId = envelope->kmsKeyId,
                         .byteLength = static_cast<int>(value.bytes.size()),
                         .type = value.type});
        events.push_back({.action = u"wrap.create"_s,
                          .resource = wrapResource(id),
                          .metadata = {{u"key_name"_s, key}, {u"ttl_seconds"_s, ttlSeconds}},
                          .correlationId = request.id});
        keys.append(key);
    }
    storage::wraps::supersede(tx, request.id, keys);
    storage::wraps::insert(tx, wraps, ttlSeconds);
    if (!job.claimUsed)
        storage::jobs::markUsed(tx, job.id);
    return Audited<QList<QUuid>>(ids, std::move(events));
}

} // namespace sb::services
