// Sentences about several requests that are decided or created at once.
#pragma once

#include "console/texts/scope_text.h"
#include "shared/api/access_request.h"

#include <vector>

namespace sb::console {

/// Describes the effect of casting one more vote on each of the pending requests, and how many of
/// them have warnings.
[[nodiscard]] QString effectOfVotes(const std::vector<api::AccessRequest> &requests,
                                    api::Decision decision);
/// These describe what the user just did and what happens next. `requests` are as the server last
/// returned them.
[[nodiscard]] QString noticeOfVotes(const std::vector<api::AccessRequest> &requests);
[[nodiscard]] QString noticeOfSubmissions(const std::vector<api::AccessRequest> &requests);
/// Returns e.g. `change 10 secrets`.
[[nodiscard]] QString actionOfBatch(const std::vector<api::AccessRequest> &requests);
/// Returns e.g. `shop/staging`.
[[nodiscard]] QString environmentOf(const api::AccessRequest &request, const NameOf &projectName);
/// Like environmentOf(), but names the store for a set that has no environment.
[[nodiscard]] QString placeOfBatch(const api::AccessRequest &first, const NameOf &projectName);
/// Returns the requests' distinct reasons.
[[nodiscard]] QStringList reasonsOf(const std::vector<api::AccessRequest> &requests);
/// Lists the first few paths, followed by a count of the rest.
[[nodiscard]] QString someSecretsText(const QStringList &paths);

} // namespace sb::console
