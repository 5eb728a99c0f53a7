// The order, which is the single text that people sign for a locked secret
// (docs/agent-protocol.md).
#pragma once

#include "shared/api/location.h"
#include "shared/core/result.h"
#include "shared/core/timestamp.h"

#include <vector>

#include <QByteArray>
#include <QStringList>

namespace sb::lock {

inline constexpr qsizetype maxOrderBytes = 64 * 1024;
/// The maximum time between `from` and `until`.
inline constexpr std::int64_t maxOrderSeconds = 72 * 3600;

struct GeneratedKey
{
    QString key = {};
    int length = 0;
    QString alphabet = {};

    bool operator==(const GeneratedKey &) const = default;
};

struct Order
{
    /// X25519 public keys: the agent's, and a one-time key that is generated for this order.
    QByteArray agent = {};
    QByteArray once = {};
    /// The lines of the justification.
    QStringList why = {};
    QString by = {};
    core::Timestamp made = {};
    core::Timestamp from = {};
    core::Timestamp until = {};
    api::Location secret = {};
    /// An order either changes keys, using these three lists, or has exactly one of `read`,
    /// `readsAll` and `undo`.
    QStringList set = {};
    std::vector<GeneratedKey> generate = {};
    QStringList remove = {};
    QStringList read = {};
    bool readsAll = false;
    /// The ID of the order to undo.
    QString undo = {};

    bool operator==(const Order &) const = default;

    [[nodiscard]] bool isRead() const { return readsAll || !read.isEmpty(); }

    /// Returns the keys of all four lists.
    [[nodiscard]] QStringList keys() const;
};

/// Parses and validates an order. Each order has exactly one valid text, so anything that isn't in
/// this canonical form fails with an explanation.
[[nodiscard]] core::Result<Order> orderFrom(const QByteArray &text);
/// Returns the canonical text, without validating the order.
[[nodiscard]] QByteArray toText(const Order &order);
/// Returns the SHA-256 of the text in hexadecimal.
[[nodiscard]] QString idOf(const Order &order);

/// Returns the reason why `text` can't be the value of a line in an order, or an empty string if it
/// can.
[[nodiscard]] QString validateOrderText(const QString &text);
/// Defines how an order's keys are sorted: by their UTF-8 bytes.
[[nodiscard]] bool isKeyBefore(const QString &left, const QString &right);

} // namespace sb::lock
