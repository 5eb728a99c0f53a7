#include "shared/lock/order_text.h"

#include "shared/api/provider_types.h"
#include "shared/core/wording.h"
#include "shared/lock/lock_file.h"

#include <algorithm>
#include <functional>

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

/// Escapes everything except printable ASCII. `names` must come from nameText(), which has already
/// doubled any backslashes.
QString withEscapes(const QString &names)
{
    QString text;
    QChar previous;
    for (const QChar each : names) {
        // Escape repeated spaces too, because a long run of them could push the rest of the text to
        // the start of a new row.
        const bool isPlain = each == u' ' ? previous != u' ' : each > u' ' && each <= u'~';
        text += isPlain ? QString(each) : u"\\u%1"_s.arg(uint(each.unicode()), 4, 16, QChar(u'0'));
        previous = each;
    }
    return text;
}

QString exactText(const QString &names)
{
    constexpr qsizetype half = 80;
    const QString text = withEscapes(names);
    return text.size() <= 2 * half ? text : QString(text.first(half) + u'…' + text.last(half));
}

/// Lists as many keys as fit in about one row, and counts the rest.
QString fewKeysText(const QStringList &keys)
{
    QStringList named;
    qsizetype room = 100;
    for (const QString &key : keys) {
        if (const QString name = withEscapes(nameText(key)); name.size() <= room) {
            named.append(name);
            room -= name.size() + 2;
        }
    }
    if (const qsizetype others = keys.size() - named.size(); others > 0)
        named.append(u"%1 %2%3 (listed above)"_s.arg(QString::number(others),
                                                     named.isEmpty() ? QString() : u"more "_s,
                                                     others == 1 ? u"key"_s : u"keys"_s));
    return core::enumeration(named);
}

/// Returns the verb, the keys and the place.
QString actionOf(const Order &order, const QString &place,
                 const std::function<QString(const QStringList &)> &nameKeys)
{
    if (!order.undo.isEmpty())
        return u"Undo a change to "_s + place;
    const QStringList keys = order.keys();
    if (keys.size() == 1 && api::isValueKey(order.secret.providerType, keys.front()))
        return order.isRead()
                   ? QString(u"Read the whole secret "_s + place)
                   : u"Replace the whole secret %1, including all its keys,"_s.arg(place);
    if (order.isRead())
        return u"Read %1 in %2"_s.arg(order.readsAll ? u"all keys"_s : nameKeys(keys), place);
    if (keys == order.remove)
        return u"Remove %1 from %2"_s.arg(nameKeys(keys), place);
    if (order.remove.isEmpty())
        return u"Change %1 in %2"_s.arg(nameKeys(keys), place);
    // This relies on Order::keys() listing the removed keys last.
    return u"Change %1, and remove %2 from %3"_s.arg(
        nameKeys(keys.first(keys.size() - order.remove.size())), nameKeys(order.remove), place);
}

} // namespace

QStringList linesOf(const Order &order)
{
    QStringList lines{
        u"%1 for %2, valid until %3."_s.arg(actionOf(order, placeText(order.secret), keysText),
                                            nameText(order.by), orderTimeText(order.until))};
    if (order.from > order.made)
        lines.append(u"Not before %1."_s.arg(orderTimeText(order.from)));
    for (const GeneratedKey &each : order.generate)
        lines.append(u"Set %1 to %2 random characters from %3"_s.arg(
            nameText(each.key), QString::number(each.length), each.alphabet));
    for (const QString &line : order.why)
        lines.append(u"Reason: "_s + line);
    return lines;
}

QString summaryOf(const Order &order)
{
    return u"%1 for %2%3."_s.arg(
        actionOf(order, exactPlaceText(order.secret), fewKeysText), exactText(nameText(order.by)),
        order.from > order.made ? u", not before %1"_s.arg(orderTimeText(order.from)) : QString());
}

QString summaryOfUndone(const Order &undone)
{
    return u"Change to undo: "_s + summaryOf(undone);
}

QString exactPlaceText(const api::Location &secret)
{
    return exactText(placeText(secret));
}

} // namespace sb::lock
