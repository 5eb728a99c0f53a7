// The test vectors of tests/contract/vectors.json, which all programs of the product share, and a
// random source that replays them.
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/crypto/random_source.h"

#include <QByteArray>
#include <QJsonArray>
#include <QJsonObject>
#include <QString>

namespace sb::test {

/// Returns one section of the file, e.g. `sealed_envelope`. SB_SOURCE_DIR locates the file. A
/// missing file or section aborts the test.
[[nodiscard]] QJsonObject cryptoVectors(const QString &section);
/// Decodes a member with standard base64 or hexadecimal digits.
[[nodiscard]] QByteArray fromBase64(const QJsonObject &object, const QString &member);
[[nodiscard]] QByteArray fromHex(const QJsonObject &object, const QString &member);

[[nodiscard]] core::SecretBytes secretOf(const QByteArray &bytes);
[[nodiscard]] QByteArray bytesOf(const core::SecretBytes &secret);
[[nodiscard]] QByteArray withFlippedBit(QByteArray bytes, qsizetype bit);

/// Returns `bytes` in order. Aborts the test if they run out.
class ScriptedRandom final : public crypto::RandomSource
{
public:
    explicit ScriptedRandom(QByteArray bytes) : m_bytes(std::move(bytes)) {}

    void fill(std::span<unsigned char> bytes) override;

    [[nodiscard]] bool isExhausted() const { return m_bytes.isEmpty(); }

private:
    QByteArray m_bytes;
};

} // namespace sb::test
