// The steps of a submission that depend on which keys are plain.
#pragma once

#include "server/requests/submit/request_submission.h"

namespace sb::services {

/// Returns the keys of a new change that `listed`, the list of its secret, makes plain.
[[nodiscard]] QStringList findListedKeys(storage::Transaction &tx,
                                         const domain::AccessRequest &change,
                                         const QStringList &listed);

/// Returns InvalidValue if the reason contains a new value that stays hidden.
[[nodiscard]] core::Result<void> checkReasonHasNoSecret(const Submission &submission,
                                                        const domain::AccessRequest &change);

/// Returns InvalidValue if a plain key's value is to be generated or asked for. Both promise that
/// the requester won't learn the value.
[[nodiscard]] core::Result<void> checkPlainValuesAreEntered(const Submission &submission,
                                                            const domain::AccessRequest &change);

/// Removes the keys from `plainKeys` whose values an undo or a correction takes from a request in
/// which they were hidden.
void keepEarlierValuesHidden(storage::Transaction &tx, const Submission &submission,
                             domain::AccessRequest &change);

} // namespace sb::services
