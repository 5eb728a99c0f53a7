#include "shared/lock/kept_orders.h"

#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/core/private_file.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/lock/distrust.h"
#include "shared/lock/order_keys.h"
#include "shared/lock/own_locks.h"

#include <QDir>

namespace sb::lock {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString ordersFolder = u"orders"_s;

QString pathOfOrder(const QUuid &requestId)
{
    return u"%1/%2/%3"_s.arg(ownFolder(), ordersFolder, core::toText(requestId));
}

} // namespace

Result<void> prepareToKeep(core::Timestamp now)
{
    constexpr std::int64_t keptSeconds = 30 * 24 * 3600;
    if (const auto folder = makeOwnFolder(ordersFolder); !folder)
        return failure(folder);
    for (const QUuid &id : keptRequestIds()) {
        // Leave unreadable files alone. The error is reported when their own request is used.
        const auto kept = findKeptOrder(id);
        if (!kept || !*kept || (*kept)->order.until.plusSeconds(keptSeconds) >= now)
            continue;
        // Another of the user's programs may be deleting it at the same time, so a missing file
        // isn't an error.
        if (QFile file(pathOfOrder(id)); !file.remove() && file.exists())
            return failure(ErrorCode::InvalidValue,
                           u"Could not delete the old order %1: %2. Delete it manually, because it "
                           u"may contain a key."_s.arg(file.fileName(), file.errorString()));
    }
    return core::probePrivateFile(pathOfOrder(QUuid()), maxOrderBytes);
}

Result<void> keepOrder(const QUuid &requestId, const Order &order, const core::SecretBytes &down)
{
    const auto earlier = findKeptOrder(requestId);
    if (!earlier)
        return failure(earlier);
    if (auto fresh = checkNewId(*earlier, order); !fresh)
        return fresh;
    codec::JsonWriter json;
    json.beginObject()
        .field(u"order", QString::fromUtf8(toText(order)))
        .base64(u"down", viewOf(down))
        .endObject();
    QByteArray text = json.take();
    const core::SecretBytes content = core::SecretBytes::takeFrom(text);
    return core::writePrivateFile(pathOfOrder(requestId), viewOf(content));
}

Result<std::optional<KeptOrder>> findKeptOrder(const QUuid &requestId)
{
    const QString path = pathOfOrder(requestId);
    if (!QFileInfo::exists(path))
        return std::optional<KeptOrder>();
    const auto content = core::readPrivateFile(path);
    if (!content)
        return failure(content);
    if (const auto document = codec::JsonDocument::parseObject(viewOf(*content))) {
        codec::ObjectReader reader(document->root());
        const auto order = orderFrom(reader.requiredText(u"order").toUtf8());
        auto down = reader.base64(u"down");
        if (order && down)
            return std::optional(KeptOrder{.order = *order, .down = std::move(*down)});
    }
    return failure(ErrorCode::InvalidValue, u"The order in %1 is corrupted."_s.arg(path));
}

QList<QUuid> keptRequestIds()
{
    QList<QUuid> ids;
    for (const QString &name : QDir(ownFolder() + u'/' + ordersFolder).entryList(QDir::Files)) {
        if (const auto id = core::uuidFromText(name))
            ids.append(*id);
    }
    return ids;
}

Result<core::SecretBytes> openRevealed(const KeptOrder &kept, const QString &keyName,
                                       const core::SecretBytes &sealed)
{
    if (kept.down.isEmpty())
        return failure(ErrorCode::WrapConsumed,
                       u"This request's values have already been revealed."_s);
    if (!kept.order.readsAll && !kept.order.read.contains(keyName))
        return failure(ErrorCode::InvalidValue,
                       u"The server sent a value for %1, which the order did not request."_s.arg(
                           core::quoted(keyName)));
    return openValue(kept.down, keyName, viewOf(sealed));
}

} // namespace sb::lock
