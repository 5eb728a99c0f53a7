// Counts and times the calls to a KMS.
#pragma once

#include "server/platform/crypto/kms.h"
#include "server/platform/metrics/metrics.h"

#include <limits>
#include <memory>

namespace sb::app {

class MeteredKms final : public crypto::Kms
{
    template <typename Call> auto timed(const char *operation, Call &&call)
    {
        const auto began = std::chrono::steady_clock::now();
        auto result = std::forward<Call>(call)();
        m_metrics.countKmsCall(operation, result.has_value(),
                               std::chrono::steady_clock::now() - began);
        noteAccessEnd();
        return result;
    }

    /// Updates the metric for when our access to the KMS expires. The readiness check calls the KMS
    /// often enough to keep it current.
    void noteAccessEnd()
    {
        const auto end = m_kms->accessEnd();
        m_metrics.setKmsAccessEnd(end ? double(end->seconds())
                                      : std::numeric_limits<double>::infinity());
    }

public:
    /// `metrics` must outlive this object.
    MeteredKms(std::unique_ptr<crypto::Kms> kms, metrics::Metrics &metrics)
        : m_kms(std::move(kms)), m_metrics(metrics)
    {}

    [[nodiscard]] core::Result<crypto::DataKey> generateDataKey() override
    {
        return timed("generate", [&] { return m_kms->generateDataKey(); });
    }

    [[nodiscard]] core::Result<core::SecretBytes> decryptDataKey(const QByteArray &wrapped,
                                                                 const QString &keyId) override
    {
        return timed("decrypt", [&] { return m_kms->decryptDataKey(wrapped, keyId); });
    }

    [[nodiscard]] QString currentKeyId() const override { return m_kms->currentKeyId(); }

    [[nodiscard]] QByteArray generationMark(const QByteArray &wrapped) const override
    {
        return m_kms->generationMark(wrapped);
    }

    [[nodiscard]] std::optional<core::Timestamp> accessEnd() const override
    {
        return m_kms->accessEnd();
    }

private:
    std::unique_ptr<crypto::Kms> m_kms;
    metrics::Metrics &m_metrics;
};

} // namespace sb::app
