#include "shared/lock/order_text.h"

#include "shared/core/wording.h"
#include "shared/lock/lock_file.h"

#include <algorithm>

#include <QDateTime>
#include <QLocale>

namespace sb::lock {

using namespace Qt::StringLiterals;

namespace {

QString orderTimeText(core::Timestamp time)
{
    return QLocale::c().toString(QDateTime::fromSecsSinceEpoch(time.seconds()),
                                 u"ddd yyyy-MM-dd HH:mm"_s);
}

QString keysText(QStringList keys)
{
    std::ranges::transform(keys, keys.begin(), nameText);
    return core::enumeration(keys);
}

QString actionOf(const Order &order)
{
    if (!order.undo.isEmpty())
        return u"Undo a change"_s;
    if (order.isRead())
        return u"Read "_s + (order.readsAll ? u"all keys"_s : keysText(order.read));
    return (order.keys() == order.remove ? u"Remove "_s : u"Change "_s) + keysText(order.keys());
}

} // namespace

QStringList linesOf(const Order &order)
{
    QStringList lines{u"%1 of %2 for %3, until %4."_s.arg(
        actionOf(order), placeText(order.secret), nameText(order.by), orderTimeText(order.until))};
    if (order.from > order.made)
        lines.append(u"Not before %1."_s.arg(orderTimeText(order.from)));
    for (const GeneratedKey &each : order.generate)
        lines.append(u"%1 gets %2 random characters from %3"_s.arg(
            nameText(each.key), QString::number(each.length), each.alphabet));
    if (!order.remove.isEmpty() && order.keys() != order.remove)
        lines.append(u"The change removes %1."_s.arg(keysText(order.remove)));
    for (const QString &line : order.why)
        lines.append(u"Why: "_s + line);
    return lines;
}

} // namespace sb::lock
