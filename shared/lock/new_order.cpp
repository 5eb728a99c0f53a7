#include "shared/lock/new_order.h"

#include "shared/api/secret_size.h"
#include "shared/api/store_rules.h"
#include "shared/checks/reason_check.h"
#include "shared/core/wording.h"
#include "shared/crypto/x25519.h"
#include "shared/lock/order_keys.h"
#include "shared/lock/order_request.h"

#include <algorithm>

namespace sb::lock {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

core::Failure notPossible(const QString &what)
{
    return failure(ErrorCode::InvalidValue, notPossibleText.arg(what));
}

QStringList justificationLinesOf(QString justification)
{
    QStringList lines;
    for (const QString &line : justification.replace(u'\r', u'\n').split(u'\n'))
        lines.append(line.simplified());
    lines.removeAll(QString());
    return lines;
}

/// Checks the store's size limit. We do this here because the server can't count the JSON escapes
/// in a sealed value.
QString validateSize(const Order &order, const std::vector<client::PatchValue> &values)
{
    std::vector<api::NewValue> written;
    for (const client::PatchValue &each : values) {
        const int generated = each.generate ? each.generate->length : 0;
        if (!each.isRemoved)
            written.push_back({.key = each.keyName,
                               .bytes = each.value.view(),
                               .unseenBytes = static_cast<std::size_t>(generated)});
    }
    return api::validateStoreSize(order.secret.providerType, written);
}

Result<void> addChanges(Order &order, const std::vector<client::PatchValue> &values)
{
    for (const client::PatchValue &each : values) {
        if (each.ask)
            return notPossible(u"Asking someone for a value"_s);
        if (each.isKept)
            return notPossible(u"Keeping the value of %1"_s.arg(core::quoted(each.keyName)));
        const QString fault = each.generate || each.isRemoved
                                  ? QString()
                                  : api::validateStoreValue(order.secret.providerType, each.keyName,
                                                            each.value, std::ssize(values));
        if (!fault.isEmpty())
            return failure(ErrorCode::InvalidValue, fault);
        if (each.generate)
            order.generate.push_back({.key = each.keyName,
                                      .length = each.generate->length,
                                      .alphabet = each.generate->alphabetOrDefault()});
        else
            (each.isRemoved ? order.remove : order.set).append(each.keyName);
    }
    if (const QString fault = validateSize(order, values); !fault.isEmpty())
        return failure(ErrorCode::InvalidValue, fault);
    std::ranges::sort(order.set, isKeyBefore);
    std::ranges::sort(order.generate, isKeyBefore, &GeneratedKey::key);
    std::ranges::sort(order.remove, isKeyBefore);
    return {};
}

Result<void> applyOptions(Order &order, const client::RequestDraft &draft,
                          const OrderOptions &options)
{
    if (draft.accessSeconds)
        return notPossible(u"Timed access"_s);
    if (api::isWholeValue(draft.targetProviderConfig))
        return notPossible(u"Replacing the whole secret"_s);
    if (options.values) {
        // The server can't see the values, so it can't check the reason itself.
        for (const client::PatchValue &each : *options.values) {
            if (const auto checked = checks::checkReason(draft.justification, each.value); !checked)
                return checked;
        }
        return addChanges(order, *options.values);
    }
    order.undo = options.undo;
    order.read = options.keys;
    std::ranges::sort(order.read, isKeyBefore);
    order.read.removeDuplicates();
    order.readsAll = options.undo.isEmpty() && options.keys.isEmpty();
    return {};
}

} // namespace

Result<QString> ownNameIn(const LockFile &file, const SshKey &ownKey)
{
    const QString name = file.nameOf(ownKey);
    if (name.isEmpty())
        return notInLock(u"Your key is not in the lock file. Ask the operator to add it, then add "
                         u"the updated file here. Your key: "_s +
                         toText(ownKey));
    return name;
}

Result<void> checkMaySign(const KnownOrder &known, const SshKey &ownKey, Role role,
                          core::Timestamp now)
{
    const auto name = ownNameIn(known.lock.file, ownKey);
    if (!name)
        return failure(name);
    if (now >= known.order.until)
        return failure(ErrorCode::NotPending, u"This order has expired."_s);
    return checkMaySign(known.lock.place, known.order, *name, role);
}

Result<NewOrder> makeOrder(const LockedSecret &locked, const SshKey &ownKey,
                           const client::RequestDraft &draft, const OrderOptions &options,
                           core::Timestamp now, crypto::RandomSource &random)
{
    const auto name = ownNameIn(locked.file, ownKey);
    if (!name)
        return failure(name);
    const crypto::X25519KeyPair once = crypto::makeX25519KeyPair(random);
    const auto made = core::Timestamp::fromSeconds(now.seconds());
    const auto from = core::Timestamp::fromSeconds(draft.notBefore.value_or(now).seconds());
    Order order{.agent = locked.file.agent,
                .once = once.publicKey,
                .why = justificationLinesOf(draft.justification),
                .by = *name,
                .made = made,
                .from = from,
                .until = from.plusSeconds(maxOrderSeconds),
                .secret = locked.secret};
    if (const auto may = checkMaySign(locked.place, order, *name, Role::Request); !may)
        return failure(may);
    if (const auto added = applyOptions(order, draft, options); !added)
        return failure(added);
    // Check that the order survives a round trip, because a name with a line break would add lines
    // that the user didn't intend.
    const auto again = orderFrom(toText(order));
    if (!again)
        return failure(again);
    if (*again != order)
        return failure(ErrorCode::InvalidValue,
                       u"A name contains a character that cannot be signed."_s);
    auto keys = keysOf(order, once.privateKey, order.agent);
    if (!keys)
        return failure(keys);
    client::SignedDraft body{.order = QString::fromUtf8(toText(order)), .rest = draft};
    if (draft.clusterName == order.secret.clusterName)
        body.rest.clusterName.reset();
    for (const QString &key : std::as_const(order.set)) {
        const auto value = std::ranges::find(*options.values, key, &client::PatchValue::keyName);
        body.sealedValues.insert(key, sealValue(keys->up, key, value->value));
    }
    return NewOrder{
        .order = std::move(order), .down = std::move(keys->down), .draft = std::move(body)};
}

} // namespace sb::lock
