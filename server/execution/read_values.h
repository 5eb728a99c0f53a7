// Checks and stores the values that an agent has read, whichever call brought them.
#pragma once

#include "server/platform/crypto/kms.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/access_request.h"
#include "shared/api/job.h"
#include "shared/api/value_type.h"

#include <span>
#include <vector>

namespace sb::services {

struct KeyOfRead
{
    QString name = {};
    /// The JSON pointer of the object that has the key in its `key_name`.
    QString pointer = {};
};

struct PlainValueOfRead
{
    KeyOfRead key = {};
    core::SecretBytes bytes = {};
    std::optional<api::ValueType> type = {};
};

/// Returns InvalidField if a name is unsupported, repeated or not part of the request, or if the
/// read would return too many keys.
[[nodiscard]] core::Result<void> checkKeysOfRead(storage::Transaction &tx,
                                                 const domain::AccessRequest &request,
                                                 const std::vector<KeyOfRead> &keys);

/// Stores the values under one data key, replacing earlier ones for the same keys, and returns the
/// IDs of their wraps. The caller must have locked the job, and checked its claim and the keys.
/// Returns InvalidField for a value that is too large, and Unavailable if the KMS is unavailable.
[[nodiscard]] core::Result<Audited<QList<QUuid>>>
storeValuesOfRead(storage::Transaction &tx, crypto::Kms &kms, const api::Job &job,
                  const domain::AccessRequest &request, std::span<const PlainValueOfRead> values);

} // namespace sb::services
