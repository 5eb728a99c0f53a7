// The rules for the types that a change specifies for its values.
#pragma once

#include "server/requests/submit/request_submission.h"

namespace sb::services {

/// Returns InvalidValue if the value isn't of its type, or if the store would alter it.
[[nodiscard]] core::Result<void> checkValueType(const Submission &submission,
                                                const SubmittedValue &value);

/// Returns AccessRequest::valueTypes for a validated submission. It omits the types that make no
/// difference to what is written, so that most copies work with any agent.
[[nodiscard]] QJsonObject valueTypesOf(const Submission &submission);

/// Checks a change that may create an unencrypted parameter. Returns InvalidValue unless each value
/// cites one that its requester revealed from an unencrypted parameter, with the same type and
/// length. The values themselves can't be compared, because a reveal deletes the original.
[[nodiscard]] core::Result<void> checkIsCopy(storage::Transaction &tx, const QUuid &requesterId,
                                             const Submission &submission);

/// Gives a correction the types of the values that it keeps. Returns InvalidValue if it would add
/// other values to a copy of an unencrypted parameter.
[[nodiscard]] core::Result<void> keepValueTypes(const api::AccessRequest &corrected,
                                                domain::AccessRequest &correction);

} // namespace sb::services
