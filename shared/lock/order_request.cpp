#include "shared/lock/order_request.h"

#include "shared/api/provider_types.h"
#include "shared/api/secret_name.h"

#include <algorithm>
#include <utility>

namespace sb::lock {

using namespace Qt::StringLiterals;

namespace {

/// True if the name has a store type in place of a store name. This is unambiguous, because a store
/// that is named after a type is always printed as `TYPE/STORE`.
bool hasOnlyStoreType(const api::NameParts &name)
{
    return name.providerType.isEmpty() && name.store && api::findProviderType(*name.store);
}

/// True if `name` can refer to the order's secret. The store's name isn't compared, because an
/// order uses the agent's name for the store.
bool mayBeNameOfOrdered(const QString &name, const api::Location &secret)
{
    const auto parts = api::readSecretName(name);
    if (!parts)
        return false;
    const QString type =
        hasOnlyStoreType(*parts) ? parts->store.value_or(QString()) : parts->providerType;
    return parts->path == secret.effectiveRef && (type.isEmpty() || type == secret.providerType) &&
           (!parts->mount || parts->mount == secret.kvMount);
}

} // namespace

api::AccessRequest requestOf(const Order &order)
{
    api::AccessRequest request;
    request.type = order.isRead() ? api::RequestType::Read : api::RequestType::Patch;
    request.justification = order.why.join(u'\n');
    request.targetProviderType = order.secret.providerType;
    if (order.secret.kvMount)
        request.targetProviderConfig.insert(u"kvMount"_s, *order.secret.kvMount);
    request.targetSecretRef = order.secret.effectiveRef;
    request.clusterName = order.secret.clusterName;
    request.targetKeys = order.keys();
    for (const GeneratedKey &each : order.generate)
        request.generatedValues.insert(
            each.key, QJsonObject{{u"length"_s, each.length}, {u"alphabet"_s, each.alphabet}});
    request.removedKeys = order.remove;
    if (order.from > order.made)
        request.notBefore = order.from;
    request.order = QString::fromUtf8(toText(order));
    return request;
}

api::Location shownLocationOf(const api::AccessRequest &request)
{
    return {.providerType = request.targetProviderType,
            .clusterName = request.clusterName,
            .kvMount = request.kvMount,
            .effectiveRef = request.effectiveRef};
}

QString titleNameOf(const api::AccessRequest &request)
{
    const auto parts = api::readSecretName(request.secretName);
    if (!request.isSigned() || !parts || !parts->store || hasOnlyStoreType(*parts) ||
        *parts->store == request.clusterName.value_or(QString()))
        return request.shownName();
    return api::writeSecretName({.providerType = request.targetProviderType,
                                 .store = request.clusterName.value_or(QString()),
                                 .mount = request.kvMount,
                                 .path = request.effectiveRef});
}

core::Result<void> checkMatchesOrder(const api::AccessRequest &unverified, const Order &order)
{
    const api::AccessRequest wanted = requestOf(order);
    const bool isUndo = !order.undo.isEmpty();
    const bool hasSameName =
        unverified.secretName.isEmpty() || mayBeNameOfOrdered(unverified.secretName, order.secret);
    const std::initializer_list<std::pair<QString, bool>> parts{
        {u"kind"_s, unverified.type == wanted.type && unverified.undoesId.has_value() == isUndo},
        {u"requester"_s, unverified.requesterEmail.toLower() == order.by},
        {u"reason"_s, unverified.justification == wanted.justification},
        {u"store"_s, unverified.targetProviderType == wanted.targetProviderType &&
                         unverified.clusterName == wanted.clusterName &&
                         unverified.targetProviderConfig == wanted.targetProviderConfig &&
                         unverified.kvMount == order.secret.kvMount},
        {u"secret"_s, unverified.targetSecretRef == wanted.targetSecretRef &&
                          unverified.effectiveRef == wanted.targetSecretRef && hasSameName},
        {u"keys"_s, (isUndo || unverified.targetKeys == wanted.targetKeys) &&
                        unverified.generatedValues == wanted.generatedValues &&
                        unverified.removedKeys == wanted.removedKeys},
        {u"time"_s, unverified.notBefore == wanted.notBefore}};
    for (const auto &[name, isSame] : parts) {
        if (!isSame)
            return core::failure(
                core::ErrorCode::InvalidValue,
                u"The request does not match its signed order (mismatched %1). Do not trust this "
                u"server, and notify your security team."_s.arg(name));
    }
    return {};
}

} // namespace sb::lock
