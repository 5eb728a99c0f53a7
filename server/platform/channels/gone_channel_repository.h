// The gone_channels table: channels whose receiver no longer accepts messages.
#pragma once

#include "server/platform/database/transaction.h"

#include <QStringList>

namespace sb::storage {

namespace goneChannels {

/// Lets these channels receive messages again. Returns the ones that were marked as gone.
[[nodiscard]] QStringList resume(Transaction &tx, const QStringList &channels);

} // namespace goneChannels

} // namespace sb::storage
