#include "server/requests/values/reveal_page_rules.h"

#include "shared/core/wording.h"

#include <utility>

#include <QHash>
#include <QSet>

namespace sb::domain {

using namespace Qt::StringLiterals;

core::Result<std::vector<SecretWrap>>
selectWraps(const AccessRequest &request, std::vector<SecretWrap> wraps, const QStringList &keys)
{
    const auto missing = [&](const QString &pattern, const QString &detail) {
        return core::failure(core::ErrorCode::NotFound,
                             pattern.arg(core::quoted(request.shownName()), core::quoted(detail)));
    };
    if (wraps.empty() && (request.status != RequestStatus::Executed ||
                          (keys.isEmpty() && request.targetKeys.isEmpty())))
        return missing(u"The request for %1 has no values to reveal. Its status is %2."_s,
                       request.status.text());
    QSet<QString> found;
    for (const SecretWrap &wrap : wraps)
        found.insert(wrap.keyName);
    for (const QString &key : keys.isEmpty() ? request.targetKeys : keys) {
        if (!found.contains(key))
            return missing(request.targetKeys.isEmpty() || request.targetKeys.contains(key)
                               ? u"The agent did not find the key %2 in %1."_s
                               : u"The request for %1 does not include the key %2."_s,
                           key);
    }
    if (const QSet<QString> wanted(keys.begin(), keys.end()); !wanted.isEmpty())
        std::erase_if(wraps,
                      [&](const SecretWrap &wrap) { return !wanted.contains(wrap.keyName); });
    return wraps;
}

std::size_t revealPageSize(std::span<const SecretWrap> wraps)
{
    // Upper bounds for the JSON around a value and around a request's remaining keys.
    constexpr qsizetype bytesAroundValue = 320;
    constexpr qsizetype bytesAroundKeys = 128;
    qsizetype bytes = 0;
    QUuid request;
    for (const SecretWrap &wrap : wraps) {
        bytes +=
            wrap.keyName.toUtf8().size() + wrap.keyName.count(u'"') + wrap.keyName.count(u'\\') + 3;
        if (std::exchange(request, wrap.requestId) != wrap.requestId)
            bytes += bytesAroundKeys;
    }
    QSet<QByteArray> dataKeys;
    std::size_t size = 0;
    for (const SecretWrap &wrap : wraps) {
        const qsizetype inBase64 = (qsizetype{wrap.byteLength} + 2) / 3 * 4;
        bytes += bytesAroundValue + inBase64;
        dataKeys.insert(wrap.dataKeyCiphertext);
        if (size > 0 && (bytes > maxBytesOfRevealPage || dataKeys.size() > maxDataKeysOfRevealPage))
            break;
        ++size;
    }
    return size;
}

std::vector<api::RevealSelection> selectionsOf(std::span<const SecretWrap> wraps,
                                               std::span<const api::RevealSelection> selections)
{
    QHash<QUuid, QStringList> keys;
    for (const SecretWrap &wrap : wraps)
        keys[wrap.requestId].append(wrap.keyName);
    std::vector<api::RevealSelection> covering;
    for (const api::RevealSelection &selection : selections) {
        if (keys.contains(selection.requestId))
            covering.push_back({.requestId = selection.requestId,
                                .keys = keys.value(selection.requestId),
                                .isSealed = selection.isSealed});
    }
    return covering;
}

} // namespace sb::domain
