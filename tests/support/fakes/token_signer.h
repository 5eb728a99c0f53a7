// Signs tokens like an identity provider, with OpenSSL alone. Also makes the tokens that no client
// may accept.
#pragma once

#include <memory>

#include <QByteArray>
#include <QJsonObject>
#include <QString>

namespace sb::test {

/// Has one key for each algorithm. Their IDs are `<id>-RS256` and so on.
class TokenSigner
{
public:
    explicit TokenSigner(const QString &id = QStringLiteral("key"));
    TokenSigner(const TokenSigner &) = delete;
    TokenSigner &operator=(const TokenSigner &) = delete;
    ~TokenSigner();

    /// The public keys as a JWK set.
    [[nodiscard]] QByteArray keySet() const;
    /// Returns a compact JWS. `algorithm` is RS256, PS256, ES256 or EdDSA, `none`, or HS256 with
    /// the RSA key set as its secret. `header` adds or replaces members of the header, and
    /// removes those that are null.
    [[nodiscard]] QByteArray sign(const QJsonObject &claims, const QString &algorithm,
                                  const QJsonObject &header = {}) const;

private:
    struct Keys;
    QString m_id;
    std::unique_ptr<Keys> m_keys;
};

} // namespace sb::test
