#include "shared/lock/order.h"

#include "shared/api/generated_value.h"
#include "shared/api/provider_types.h"
#include "shared/core/base64_text.h"
#include "shared/core/invisible_text.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/wording.h"
#include "shared/crypto/sha256.h"
#include "shared/crypto/x25519.h"

#include <algorithm>

#include <QHash>
#include <QRegularExpression>

namespace sb::lock {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString orderHeading = u"secret-broker order 1"_s;

/// The values of an order's lines, keyed by line name.
using OrderLines = QHash<QString, QStringList>;

/// Parses leniently, skipping whatever it can't read. The caller catches anything that was lost by
/// serializing the result and comparing the bytes.
Order orderIn(const OrderLines &lines)
{
    const auto text = [&](const QString &name) { return lines.value(name).value(0); };
    const auto textIfAny = [&](const QString &name) {
        return lines.contains(name) ? std::optional(text(name)) : std::nullopt;
    };
    const auto time = [&](const QString &name) {
        return core::timestampFromText(text(name)).value_or(core::Timestamp());
    };
    Order order{.agent = QByteArray::fromBase64(text(u"agent"_s).toLatin1()),
                .once = QByteArray::fromBase64(text(u"once"_s).toLatin1()),
                .why = lines.value(u"why"_s),
                .by = text(u"by"_s),
                .made = time(u"made"_s),
                .from = time(u"from"_s),
                .until = time(u"until"_s),
                .secret = {.providerType = text(u"provider"_s),
                           .clusterName = textIfAny(u"store"_s),
                           .kvMount = textIfAny(u"mount"_s),
                           .effectiveRef = text(u"secret"_s)},
                .set = lines.value(u"set"_s),
                .remove = lines.value(u"remove"_s),
                .read = lines.value(u"read"_s),
                .readsAll = lines.contains(u"read-all"_s),
                .undo = text(u"undo"_s)};
    for (const QString &line : lines.value(u"generate"_s))
        order.generate.push_back({.key = line.section(u' ', 2),
                                  .length = line.section(u' ', 0, 0).toInt(),
                                  .alphabet = line.section(u' ', 1, 1)});
    return order;
}

QString validateGenerated(const GeneratedKey &wanted)
{
    const auto fault = api::validateGenerated(wanted.length, wanted.alphabet);
    return fault ? u"The %1 of a random value %2."_s.arg(fault->member, fault->rule) : QString();
}

QString validateKeys(const Order &order)
{
    constexpr qsizetype maxKeys = 100;
    QStringList generated;
    for (const GeneratedKey &each : order.generate) {
        for (const QString &fault : {validateOrderText(each.key), validateGenerated(each)}) {
            if (!fault.isEmpty())
                return fault;
        }
        generated.append(each.key);
    }
    QStringList keys = order.keys();
    if (keys.size() > maxKeys)
        return u"It has more than 100 keys."_s;
    if (keys.removeDuplicates() > 0)
        return u"A key is listed twice."_s;
    for (const QStringList &list : {order.set, generated, order.remove, order.read}) {
        if (!std::is_sorted(list.begin(), list.end(), isKeyBefore))
            return u"Its keys are not sorted."_s;
    }
    // The whole-secret key must stand alone. Next to other keys, or in a removal, the agent would
    // treat it as an ordinary key.
    const bool isWhole =
        api::isValueKey(order.secret.providerType, api::valueKey) && keys.contains(api::valueKey);
    if (isWhole && (keys.size() > 1 || !order.remove.isEmpty()))
        return u"In this store, the key “value” represents the whole secret. It must be the only "
               u"key and cannot be removed."_s;
    return {};
}

QString validateOrder(const Order &order)
{
    static const QRegularExpression idForm(u"\\A([0-9a-f]{64})?\\z"_s);
    if (order.agent.size() != crypto::x25519KeyBytes || order.once.size() != crypto::x25519KeyBytes)
        return u"“agent” and “once” must be 32-byte keys."_s;
    if (order.made > order.from || order.from >= order.until ||
        order.until > order.from.plusSeconds(maxOrderSeconds))
        return u"It must start after it is created and end within 72 hours of that."_s;
    const api::Location &secret = order.secret;
    if (secret.effectiveRef != api::foldedName(secret.providerType, secret.effectiveRef))
        return u"In this store, the secret name must be lowercase."_s;
    const bool isChange =
        !order.set.isEmpty() || !order.generate.empty() || !order.remove.isEmpty();
    const QList<bool> kinds{isChange, !order.read.isEmpty(), order.readsAll, !order.undo.isEmpty()};
    if (kinds.count(true) != 1)
        return u"It must either change keys, read keys, read all, or undo an order."_s;
    if (!idForm.match(order.undo).hasMatch())
        return u"“undo” must be the ID of an order."_s;
    return validateKeys(order);
}

core::Failure invalidOrder(const QString &why)
{
    return failure(ErrorCode::InvalidValue, u"The order is not valid. "_s + why);
}

} // namespace

QStringList Order::keys() const
{
    QStringList all = set;
    for (const GeneratedKey &each : generate)
        all.append(each.key);
    return all + remove + read;
}

Result<Order> orderFrom(const QByteArray &text)
{
    if (text.size() > maxOrderBytes)
        return invalidOrder(u"It is larger than 64 KiB."_s);
    const QStringList all = QString::fromUtf8(text).split(u'\n');
    if (all.front() != orderHeading)
        return invalidOrder(u"It does not begin with “%1”."_s.arg(orderHeading));
    OrderLines lines;
    for (const QString &line : all.mid(1, all.size() - 2)) {
        const QString name = line.section(u": "_s, 0, 0);
        const QString value = line.section(u": "_s, 1);
        if (const QString fault = validateOrderText(value); !fault.isEmpty())
            return invalidOrder(u"Line %1: %2"_s.arg(core::quoted(name), fault));
        lines[name].append(value);
    }
    Order order = orderIn(lines);
    if (toText(order) != text)
        return invalidOrder(
            u"A line is unrecognized, missing, repeated or not in canonical form."_s);
    if (const QString fault = validateOrder(order); !fault.isEmpty())
        return invalidOrder(fault);
    return order;
}

QByteArray toText(const Order &order)
{
    QByteArray text = orderHeading.toUtf8() + '\n';
    const auto add = [&](const char *name, const QByteArray &value) {
        text += name + ": "_ba + value + '\n';
    };
    const auto addEach = [&](const char *name, const QStringList &values) {
        for (const QString &value : values)
            add(name, value.toUtf8());
    };
    add("agent", core::toBase64(order.agent));
    add("once", core::toBase64(order.once));
    addEach("why", order.why);
    add("by", order.by.toUtf8());
    add("made", core::toTextTs(order.made));
    add("from", core::toTextTs(order.from));
    add("until", core::toTextTs(order.until));
    add("provider", order.secret.providerType.toUtf8());
    if (order.secret.clusterName)
        add("store", order.secret.clusterName->toUtf8());
    if (order.secret.kvMount)
        add("mount", order.secret.kvMount->toUtf8());
    add("secret", order.secret.effectiveRef.toUtf8());
    addEach("set", order.set);
    for (const GeneratedKey &each : order.generate)
        add("generate",
            u"%1 %2 %3"_s.arg(QString::number(each.length), each.alphabet, each.key).toUtf8());
    addEach("remove", order.remove);
    addEach("read", order.read);
    if (order.readsAll)
        add("read-all", "yes"_ba);
    if (!order.undo.isEmpty())
        add("undo", order.undo.toUtf8());
    return text;
}

QString idOf(const Order &order)
{
    return QString::fromLatin1(crypto::sha256(toText(order)).toHex());
}

QString validateOrderText(const QString &text)
{
    constexpr char32_t lineSeparator = 0x2028;
    constexpr char32_t paragraphSeparator = 0x2029;
    for (const char32_t character : text.toUcs4()) {
        if (QChar::category(character) == QChar::Other_Control || core::isInvisible(character) ||
            character == lineSeparator || character == paragraphSeparator)
            return u"Cannot sign text that contains an invisible character (U+%1)."_s.arg(
                QString::number(character, 16).toUpper().rightJustified(4, u'0'));
    }
    if (text.isEmpty() || text.trimmed() != text)
        return u"Text must not be empty, or start or end with a space."_s;
    return {};
}

bool isKeyBefore(const QString &left, const QString &right)
{
    return left.toUtf8() < right.toUtf8();
}

} // namespace sb::lock
