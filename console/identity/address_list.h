// Lists of people, as mail programs and spreadsheets copy them.
#pragma once

#include "shared/api/invitation.h"
#include "shared/core/result.h"

#include <vector>

namespace sb::console {

/// Reads `Ben Okafor <ben@example.org>; dora@example.org`, and returns each address once. Fails
/// for words that belong to no address. The server checks the addresses themselves.
[[nodiscard]] core::Result<std::vector<api::Invitee>> readAddressList(const QString &text);
/// Returns what `readAddressList` reads as this person.
[[nodiscard]] QString addressLine(const api::Invitee &person);

} // namespace sb::console
