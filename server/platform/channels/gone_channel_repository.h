// Table gone_channels: channels whose receiver wants no more messages.
#pragma once

#include "server/platform/database/transaction.h"

#include <QStringList>

namespace sb::storage {

namespace goneChannels {

/// Lets these channels receive messages again. Returns those that were gone.
[[nodiscard]] QStringList resume(Transaction &tx, const QStringList &channels);

} // namespace goneChannels

} // namespace sb::storage
