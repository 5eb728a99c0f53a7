#include "server/locks/reported_locks.h"

#include "server/locks/lock_repository.h"
#include "server/locks/lock_rules.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/crypto/sha256.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::Transaction;

Result<void> reportLock(const UnitOfWork &unitOfWork, const domain::CallContext &call,
                        const QJsonObject &content)
{
    const auto file = lock::lockFileFrom(content);
    if (!file)
        return failure(file);
    const QByteArray text = QJsonDocument(content).toJson(QJsonDocument::Compact);
    AuditEvent event{
        .action = u"agent.lock.set"_s,
        .resource = u"agent:"_s + core::toText(call.actor.id),
        .metadata = {{u"lock_sha256"_s, QString::fromLatin1(crypto::sha256(text).toHex())},
                     {u"people"_s, file->people.size()},
                     {u"locked_places"_s, static_cast<qint64>(std::ranges::count_if(
                                              file->places, &lock::Place::isLocked))}}};
    const auto stored = unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        const lock::LockFile before = storage::locks::findForUpdate(tx, call.actor.id);
        if (!storage::locks::store(tx, call.actor.id, *file))
            return MaybeAudited<bool>{};
        event.metadata.insert(u"keys_added_for"_s, QJsonArray::fromStringList(
                                                       domain::peopleWithOtherKeys(*file, before)));
        event.metadata.insert(
            u"keys_removed_for"_s,
            QJsonArray::fromStringList(domain::peopleWithOtherKeys(before, *file)));
        return MaybeAudited<bool>{.value = true, .events = {event}};
    });
    return stored ? Result<void>() : Result<void>(failure(stored));
}

Result<OrderTarget> checkSignature(Transaction &tx, const domain::Caller &caller,
                                   const lock::Order &order, const QString &signature,
                                   lock::Role role)
{
    const auto reported = storage::locks::findByKey(tx, order.agent, order.secret);
    if (!reported)
        return lock::notInLock(u"None of this store's agents has reported a lock file that "
                               u"contains the agent key in this order. Check that the agent is "
                               u"running with --lock and that you have its current lock file."_s);
    const auto signer = lock::signerOf(reported->file, order, signature);
    if (!signer)
        return failure(signer);
    if (signer->name != caller.email.toLower())
        return lock::notInLock(
            u"The lock file lists this key for %1, but you are logged in as %2."_s.arg(
                core::quoted(signer->name), core::quoted(caller.email)));
    if (signer->role != role)
        return lock::notInLock(
            u"The signature must use the namespace %1."_s.arg(lock::nameSpaceOf(role)));
    return OrderTarget{.agentId = reported->agentId,
                       .approvals = lock::lockedPlaceOf(reported->file, order).value().approvals};
}

} // namespace sb::services
