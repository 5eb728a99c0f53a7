// Reads the certificates and private keys in PEM blocks with OpenSSL. Keys are never decrypted, and
// OpenSSL wipes them when they're freed.
#pragma once

#include "shared/core/timestamp.h"

#include <memory>
#include <openssl/x509.h>
#include <span>
#include <string_view>
#include <vector>

namespace sb::checks {

using PrivateKey = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;

struct PemCertificate
{
    std::unique_ptr<X509, decltype(&X509_free)> x509;
    core::Timestamp notBefore = {};
    core::Timestamp notAfter = {};
    bool isCa = false;
    /// Also true for a CA that names hosts, as `openssl req -x509` creates for a server.
    bool isLeaf = false;
};

struct PemContents
{
    std::vector<PemCertificate> certificates = {};
    /// A key is null if it's encrypted, unreadable or skipped.
    std::vector<PrivateKey> keys = {};
    bool hasUnreadableBlock = false;
    /// A block was too expensive to read, so nothing is known about it.
    bool hasSkippedBlock = false;

    [[nodiscard]] bool hasCertificateFor(const PrivateKey &key) const;
};

/// Each block runs from the start of its first line to the end of its last. The work is bounded
/// regardless of the input: at most 256 blocks and 4 private keys are read, of up to 16 KiB each.
[[nodiscard]] PemContents readPemBlocks(std::span<const std::string_view> blocks);

} // namespace sb::checks
