#include "server/inventory/discovery_limits.h"

#include "server/platform/common/location.h"
#include "shared/api/typed_input.h"
#include "shared/core/json_pointer.h"
#include "shared/crypto/sha256.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

core::Result<void> checkPlaceTotal(const QStringList &places, qsizetype maxCount,
                                   const QString &pointer)
{
    constexpr qsizetype maxMebibytes = 16;
    qsizetype bytes = 0;
    for (const QString &place : places)
        bytes += place.toUtf8().size();
    if (places.size() <= maxCount && bytes <= maxMebibytes * 1024 * 1024)
        return {};
    return core::failure(
        core::ErrorCode::InvalidField,
        u"must have at most %1 entries and %2 MiB in one discovery"_s.arg(maxCount).arg(
            maxMebibytes),
        pointer);
}

} // namespace

core::Result<void> checkPlaceTotals(const QStringList &listedOnly, const QStringList &notListed)
{
    if (const auto fits = checkPlaceTotal(listedOnly, maxListedFolders, u"/listed_only"_s); !fits)
        return core::failure(fits);
    return checkPlaceTotal(notListed, maxNotListed, u"/not_listed"_s);
}

std::vector<core::ErrorDetail> validateOptionSizes(const QJsonObject &config,
                                                   const QString &pointer)
{
    std::vector<core::ErrorDetail> faults;
    for (auto option = config.begin(); option != config.end(); ++option) {
        QString fault;
        if (option.value().isObject())
            fault = validateTags(option.value());
        else if (option.value().toString().toUtf8().size() > api::maxRefBytes)
            fault = u"must be at most %1 bytes"_s.arg(api::maxRefBytes);
        if (!fault.isEmpty())
            faults.push_back({core::jsonPointer(pointer, option.key()), fault});
    }
    return faults;
}

QString storedVersion(const QString &text)
{
    constexpr qsizetype maxVersionBytes = 512;
    const QByteArray bytes = text.toUtf8();
    return bytes.size() <= maxVersionBytes
               ? text
               : u"sha256:"_s + QString::fromLatin1(crypto::sha256(bytes).toHex());
}

} // namespace sb::domain
