// Lists of people, in the formats copied from email clients and spreadsheets.
#pragma once

#include "shared/api/invitation.h"
#include "shared/core/result.h"

#include <vector>

namespace sb::console {

/// Parses a list like `Ben Okafor <ben@example.org>; dora@example.org`, and returns each address
/// once. Fails if any words don't belong to an address. The addresses themselves are validated by
/// the server.
[[nodiscard]] core::Result<std::vector<api::Invitee>> readAddressList(const QString &text);
/// Formats `person` so that `readAddressList` can parse it.
[[nodiscard]] QString addressLine(const api::Invitee &person);

} // namespace sb::console
