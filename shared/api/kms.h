// Keys of the key service that protect stored data.
#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

/// The number of rows that are encrypted with the current key, and with older keys.
struct KeyCounts
{
    std::int64_t current = 0;
    std::int64_t outdated = 0;

    static constexpr auto fields()
    {
        return FieldList{field("current", &KeyCounts::current).readable(),
                         field("outdated", &KeyCounts::outdated).readable()};
    }
};

struct KmsStatus
{
    /// Key ID that new rows get.
    QString keyId = {};
    KeyCounts wraps = {};
    KeyCounts endpointTokens = {};
    /// Secrets of authenticator apps.
    KeyCounts secondFactors = {};
    /// There is only ever one fingerprint key.
    KeyCounts fingerprintKeys = {};
    /// Data keys that agents hold. They expire within 10 min, so they are not re-encrypted.
    KeyCounts issuedKeys = {};
    /// ID of the key that wraps the fingerprint key.
    QString fingerprintKeyId = {};

    static constexpr auto fields()
    {
        return FieldList{
            field("kms_key_id", &KmsStatus::keyId).readable(),
            field("wraps", &KmsStatus::wraps).readable(),
            field("endpoint_tokens", &KmsStatus::endpointTokens).readable(),
            field("second_factors", &KmsStatus::secondFactors).readable(),
            field("fingerprint_keys", &KmsStatus::fingerprintKeys).readable(),
            field("issued_data_keys", &KmsStatus::issuedKeys).readable(),
            field("fingerprint_kms_key_id", &KmsStatus::fingerprintKeyId).readableIfSet()};
    }
};

/// Result of one batch that was re-encrypted with the current key.
struct Rewrapped
{
    QString keyId = {};
    int wraps = 0;
    int endpointTokens = 0;
    int secondFactors = 0;
    int fingerprintKeys = 0;
    /// Rows that could not be decrypted and stay unchanged.
    int failed = 0;
    /// Start of the next batch, or empty after the last one.
    std::optional<QUuid> next = {};
    /// The number of rows that are still encrypted with older keys, either because they can't be
    /// decrypted, or because they were in use or being written during the run. Set only after the
    /// last batch.
    std::optional<std::int64_t> remaining = {};

    static constexpr auto fields()
    {
        return FieldList{field("kms_key_id", &Rewrapped::keyId).readable(),
                         field("wraps", &Rewrapped::wraps).readable(),
                         field("endpoint_tokens", &Rewrapped::endpointTokens).readable(),
                         field("second_factors", &Rewrapped::secondFactors).readable(),
                         field("fingerprint_keys", &Rewrapped::fingerprintKeys).readable(),
                         field("failed", &Rewrapped::failed).readable(),
                         field("next", &Rewrapped::next).readableIfSet(),
                         field("remaining", &Rewrapped::remaining).readableIfSet()};
    }
};

} // namespace sb::api
